//! Checks that the servers' memory use and open file count do not grow over a run.
//!
//! The tree size is constant, so usage should be stable after each phase, once faults are cleared
//! and burst clients are gone. Peak usage in the second half of the run may exceed the peak in the
//! first half by at most 50% plus a fixed allowance.

use std::fs;

use zablab_harness::{Servers, memory_kib};

use crate::report::Report;

/// The minimum number of phases needed for the check.
const PHASES_MIN: usize = 6;
/// The fixed allowance for memory in KiB and for open files.
const ALLOWANCE: Resources = Resources { memory: 32 << 10, files: 32 };

/// The resources used by a server process.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Resources {
    /// Resident memory in KiB.
    memory: u64,
    /// Open files and sockets.
    files: u64,
}

/// The peak resource usage after each phase.
#[derive(Default)]
pub struct Usage {
    phases: Vec<Resources>,
}

impl Usage {
    /// Records the peak usage across all Zablab servers.
    pub fn sample(&mut self, servers: &Servers, report: &Report) {
        let zablab = servers.running().into_iter().filter(|id| servers.is_zablab(*id));
        let all = zablab.filter_map(|id| process_resources(servers.pid(id)?));
        let most = all.fold(Resources::default(), max_usage);
        let Resources { memory, files } = most;
        report.log(format!("peak usage per server: {} MiB, {files} open files", memory >> 10));
        self.phases.push(most);
    }

    /// Reports a failure if usage grew beyond the allowed margin.
    pub fn check_for_leaks(&self, report: &Report) {
        let phases = self.phases.len();
        if phases < PHASES_MIN {
            return report.log(format!("skipping the leak check: only {phases} phases ran"));
        }

        let (first, last) = self.phases.split_at(phases / 2);
        let [first, last] =
            [first, last].map(|part| part.iter().copied().fold(Resources::default(), max_usage));
        if exceeds_margin(first.memory, last.memory, ALLOWANCE.memory) {
            report.record_failure(format!(
                "memory grew from {} to {} KiB",
                first.memory, last.memory
            ));
        }
        if exceeds_margin(first.files, last.files, ALLOWANCE.files) {
            report
                .record_failure(format!("open files grew from {} to {}", first.files, last.files));
        }
    }
}

fn max_usage(one: Resources, other: Resources) -> Resources {
    Resources { memory: one.memory.max(other.memory), files: one.files.max(other.files) }
}

fn exceeds_margin(first: u64, last: u64, free: u64) -> bool {
    last > first + first / 2 + free
}

/// Returns the usage of process `pid`, or `None` if it has exited or procfs is unavailable.
fn process_resources(pid: u32) -> Option<Resources> {
    let memory = memory_kib(pid, "VmRSS")?;
    let files = fs::read_dir(format!("/proc/{pid}/fd")).ok()?.count() as u64;
    Some(Resources { memory, files })
}
