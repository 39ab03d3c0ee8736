//! Tracks the steps of a page build, and reports them in the terminal.

use std::process::Command;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

use crate::shell::{Result, run_merged};

/// The interval between reports of the steps that are still running.
const HEARTBEAT: Duration = Duration::from_secs(10);
/// The first words of cargo's status lines, which are summarized instead of printed.
const CARGO_STATUS: [&str; 6] =
    ["Blocking", "Compiling", "Downloaded", "Downloading", "Finished", "Updating"];

/// A step of the page build. The first three run in parallel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    Packages,
    Bindgen,
    Modules,
    Bundle,
}

impl Step {
    pub const ALL: [Step; 4] = [Step::Packages, Step::Bindgen, Step::Modules, Step::Bundle];

    fn name(self) -> &'static str {
        match self {
            Step::Packages => "npm packages",
            Step::Bindgen => "wasm-bindgen",
            Step::Modules => "simulator",
            Step::Bundle => "page",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum State {
    #[default]
    Waiting,
    Running,
    Done,
    Failed,
}

/// The current status of one build step.
#[derive(Clone, Debug, Default)]
pub struct Status {
    pub state: State,
    /// Cargo's latest status, such as "Compiling zablab-core".
    pub activity: String,
    /// All other output.
    pub log: String,
}

impl Status {
    /// Records a line of output, and returns whether the terminal should show it.
    fn record(&mut self, line: &str) -> bool {
        let words: Vec<&str> = line.split_whitespace().take(2).collect();
        if line.starts_with(' ') && words.first().is_some_and(|word| CARGO_STATUS.contains(word)) {
            self.activity = words.join(" ");
            return false;
        }
        // Vite follows each error with its own stack trace, which would hide the cause.
        if words.first() == Some(&"at") && line.contains("node_modules") {
            return false;
        }

        // After an error, cargo waits for its other jobs, which can take a long time.
        if line.starts_with("error") {
            self.state = State::Failed;
        }
        self.log.push_str(line);
        self.log.push('\n');
        true
    }
}

/// The state of a build, shared by its threads and the web server.
pub struct Progress {
    started: Instant,
    /// Whether the terminal shows only what the commands print, and not the steps.
    is_silent: bool,
    steps: Mutex<[Status; Step::ALL.len()]>,
}

impl Progress {
    pub fn new() -> Progress {
        Progress { started: Instant::now(), is_silent: false, steps: Mutex::default() }
    }

    pub fn silent() -> Progress {
        Progress { is_silent: true, ..Progress::new() }
    }

    /// Runs `work` as `step`, and records its outcome.
    pub fn step<T>(&self, step: Step, work: impl FnOnce() -> Result<T>) -> Result<T> {
        self.lock()[step as usize].state = State::Running;
        let result = work();
        let status = &mut self.lock()[step as usize];
        status.state = if result.is_ok() { State::Done } else { State::Failed };
        if let Err(error) = &result {
            status.log.push_str(error);
            self.print(&format!("{}: FAILED", step.name()));
        }
        result
    }

    /// Runs a command of `step`, and records its output.
    pub fn run(&self, step: Step, command: &mut Command) -> Result {
        run_merged(command, |line| {
            let line = strip_colors(line);
            if self.lock()[step as usize].record(&line) {
                eprintln!("{line}");
            }
        })
    }

    /// Runs `work`, and lists the running steps in the terminal at intervals.
    pub fn with_heartbeat<T>(&self, work: impl FnOnce() -> T) -> T {
        std::thread::scope(|scope| {
            let (_alive, ended) = mpsc::channel::<()>();
            scope.spawn(move || {
                while ended.recv_timeout(HEARTBEAT) == Err(RecvTimeoutError::Timeout) {
                    self.print_running();
                }
            });
            work()
        })
    }

    pub fn statuses(&self) -> Vec<(Step, Status)> {
        Step::ALL.into_iter().zip(self.lock().clone()).collect()
    }

    pub fn elapsed(&self) -> Duration {
        self.started.elapsed()
    }

    fn print_running(&self) {
        let mut running = Vec::new();
        for (step, Status { state, activity, .. }) in self.statuses() {
            match state {
                // Stop printing progress, so that the error stays visible.
                State::Failed => return,
                State::Running if activity.is_empty() => running.push(step.name().to_owned()),
                State::Running => running.push(format!("{} ({activity})", step.name())),
                State::Waiting | State::Done => {}
            }
        }
        self.print(&running.join(", "));
    }

    fn print(&self, message: &str) {
        if !self.is_silent {
            eprintln!("[{:>3} s] {message}", self.elapsed().as_secs());
        }
    }

    fn lock(&self) -> MutexGuard<'_, [Status; Step::ALL.len()]> {
        self.steps.lock().expect("no thread panics while it holds the lock")
    }
}

/// Removes ANSI color sequences, which the bundler emits even with `NO_COLOR`.
fn strip_colors(line: &str) -> String {
    let mut parts = line.split("\x1b[");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |plain, part| plain + part.split_once('m').map_or(part, |(_, text)| text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colors_are_removed() {
        assert_eq!(strip_colors("a \x1b[38;5;246mmain.ts\x1b[0m:16"), "a main.ts:16");
    }

    #[test]
    fn a_compiler_error_fails_the_step_before_cargo_exits() {
        let mut status = Status { state: State::Running, ..Status::default() };
        assert!(!status.record("   Compiling thiserror v2.0.21"));
        assert!(status.record("warning: unused variable: `error`"));
        assert_eq!((status.state, &*status.activity), (State::Running, "Compiling thiserror"));
        assert!(status.record("error[E0308]: mismatched types"));
        assert_eq!(status.state, State::Failed);
        assert_eq!(status.log.lines().count(), 2);
    }
}
