//! Checks that the servers' memory use and open file count do not grow over a run.
//!
//! The tree size is constant, so usage should be stable after each phase, once faults are cleared
//! and burst clients are gone. Peak usage in the second half of the run may exceed the peak in the
//! first half by at most 50% plus a fixed allowance.

use std::fs;

use crate::report::Report;
use crate::servers::Servers;

/// The minimum number of phases needed for the check.
const CHAPTERS_MIN: usize = 6;
/// The fixed allowance for memory in KiB and for open files.
const FREE: Needs = Needs { memory: 32 << 10, files: 32 };

/// The resources used by a server process.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Needs {
    /// Resident memory in KiB.
    memory: u64,
    /// Open files and sockets.
    files: u64,
}

/// The peak resource usage after each phase.
#[derive(Default)]
pub struct Usage {
    chapters: Vec<Needs>,
}

impl Usage {
    /// Records the peak usage across all Zablab servers.
    pub fn look(&mut self, servers: &Servers, report: &Report) {
        let all = servers.zablab_pids().into_iter().filter_map(needs_of);
        let most = all.fold(Needs::default(), max_usage);
        let Needs { memory, files } = most;
        report.say(format!("peak usage per server: {} MiB, {files} open files", memory >> 10));
        self.chapters.push(most);
    }

    /// Reports a failure if usage grew beyond the allowed margin.
    pub fn judge(&self, report: &Report) {
        let chapters = self.chapters.len();
        if chapters < CHAPTERS_MIN {
            return report.say(format!("skipping the leak check: only {chapters} phases ran"));
        }
        let (first, last) = self.chapters.split_at(chapters / 2);
        let [first, last] =
            [first, last].map(|part| part.iter().copied().fold(Needs::default(), max_usage));
        if grows(first.memory, last.memory, FREE.memory) {
            report.wrong(format!("memory grew from {} to {} KiB", first.memory, last.memory));
        }
        if grows(first.files, last.files, FREE.files) {
            report.wrong(format!("open files grew from {} to {}", first.files, last.files));
        }
    }
}

fn max_usage(one: Needs, other: Needs) -> Needs {
    Needs { memory: one.memory.max(other.memory), files: one.files.max(other.files) }
}

fn grows(first: u64, last: u64, free: u64) -> bool {
    last > first + first / 2 + free
}

/// Returns the usage of process `pid`, or `None` if it has exited or procfs is unavailable.
fn needs_of(pid: u32) -> Option<Needs> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let memory = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    let memory = memory.trim().strip_suffix(" kB")?.parse().ok()?;
    let files = fs::read_dir(format!("/proc/{pid}/fd")).ok()?.count() as u64;
    Some(Needs { memory, files })
}
