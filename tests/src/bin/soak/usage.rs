//! What the servers need: memory and open files must not grow from chapter to chapter.
//!
//! The tree of a run has always the same size, so they should need the same after each chapter,
//! when all is mended and the crowds have gone. The rule: what any server needs after the last
//! chapters is at most half more than after the first ones, and a little that does not matter.

use std::fs;

use crate::report::Report;
use crate::servers::Servers;

/// Chapters until it can be judged.
const CHAPTERS_MIN: usize = 6;
/// What does not matter: memory in KiB, and open files.
const FREE: Needs = Needs { memory: 32 << 10, files: 32 };

/// The most that any server needs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Needs {
    /// Resident memory in KiB.
    memory: u64,
    /// Open files and sockets.
    files: u64,
}

/// What was needed after each chapter.
#[derive(Default)]
pub struct Usage {
    chapters: Vec<Needs>,
}

impl Usage {
    /// Looks at all servers.
    pub fn look(&mut self, servers: &Servers, report: &Report) {
        let all = servers.zablab_pids().into_iter().filter_map(needs_of);
        let most = all.fold(Needs::default(), most);
        let Needs { memory, files } = most;
        report.say(format!("a Zablab server needs up to {} MiB and {files} files", memory >> 10));
        self.chapters.push(most);
    }

    /// Applies the rule.
    pub fn judge(&self, report: &Report) {
        let chapters = self.chapters.len();
        if chapters < CHAPTERS_MIN {
            return report.say(format!("{chapters} chapters are too few to judge what they need"));
        }
        let (first, last) = self.chapters.split_at(chapters / 2);
        let [first, last] =
            [first, last].map(|part| part.iter().copied().fold(Needs::default(), most));
        if grows(first.memory, last.memory, FREE.memory) {
            report.wrong(format!("memory grew from {} to {} KiB", first.memory, last.memory));
        }
        if grows(first.files, last.files, FREE.files) {
            report.wrong(format!("open files grew from {} to {}", first.files, last.files));
        }
    }
}

fn most(one: Needs, other: Needs) -> Needs {
    Needs { memory: one.memory.max(other.memory), files: one.files.max(other.files) }
}

fn grows(first: u64, last: u64, free: u64) -> bool {
    last > first + first / 2 + free
}

/// `None` if the process has just ended, or the system does not tell.
fn needs_of(pid: u32) -> Option<Needs> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let memory = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    let memory = memory.trim().strip_suffix(" kB")?.parse().ok()?;
    let files = fs::read_dir(format!("/proc/{pid}/fd")).ok()?.count() as u64;
    Some(Needs { memory, files })
}
