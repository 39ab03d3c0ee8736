//! Runs tasks concurrently in dependency order.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use super::counts::Counts;
use super::task::{Context, Options, Task};

/// The result of a task.
pub struct Outcome<'a> {
    pub task: &'a Task,
    pub duration: Duration,
    pub counts: Counts,
    status: Status,
}

enum Status {
    Passed,
    Failed(String),
    /// The task did not run because this prerequisite did not pass.
    Skipped(&'static str),
}

impl Outcome<'_> {
    pub fn passed(&self) -> bool {
        matches!(self.status, Status::Passed)
    }

    pub fn error(&self) -> Option<&str> {
        match &self.status {
            Status::Failed(error) => Some(error),
            Status::Passed | Status::Skipped(_) => None,
        }
    }

    /// Describes the result in a few words.
    pub fn verdict(&self) -> String {
        match (&self.status, self.counts.skipped) {
            (Status::Passed, 0) => "ok".into(),
            (Status::Passed, skipped) => format!("ok, {skipped} skipped"),
            (Status::Failed(_), _) => "FAILED".into(),
            (Status::Skipped(prerequisite), _) => format!("skipped, needs {prerequisite}"),
        }
    }
}

/// Returns the wanted tasks and their prerequisites, in their original order.
///
/// `tasks` must list every task after its prerequisites.
pub fn select(tasks: &[Task], is_wanted: impl Fn(&Task) -> bool) -> Vec<&Task> {
    let mut selected: Vec<&Task> = Vec::new();
    for task in tasks.iter().rev() {
        let is_needed = selected.iter().any(|other| other.needs.contains(&task.name));
        if is_needed || is_wanted(task) {
            selected.push(task);
        }
    }
    selected.reverse();
    selected
}

/// Runs `tasks`, preferring earlier ones. At most `concurrency` run at a time, not counting setup
/// steps, which start as soon as they can.
pub fn run<'a>(tasks: &[&'a Task], concurrency: usize, options: Options) -> Vec<Outcome<'a>> {
    let mut waiting = tasks.to_vec();
    let mut running: Vec<&Task> = Vec::new();
    let mut outcomes: Vec<Outcome<'a>> = Vec::new();
    let (sender, finished) = mpsc::channel();

    std::thread::scope(|scope| {
        while outcomes.len() < tasks.len() {
            while let Some(index) = next_ready(&waiting, &running, concurrency) {
                let task = waiting.remove(index);
                running.push(task);
                let mut failed = outcomes.iter().filter(|outcome| !outcome.passed());
                let blocker = failed.find(|outcome| task.needs.contains(&outcome.task.name));
                let blocker = blocker.map(|outcome| outcome.task.name);
                let sender = sender.clone();
                scope.spawn(move || {
                    sender.send(
                        blocker.map_or_else(|| execute(task, options), |name| skip(task, name)),
                    )
                });
            }

            let outcome = finished.recv().expect("this thread holds a sender");
            println!("== {}: {}", outcome.task.name, outcome.verdict());
            running.retain(|task| task.name != outcome.task.name);
            outcomes.push(outcome);
        }
    });
    outcomes
}

/// Returns the index of the first waiting task that can start now.
fn next_ready(waiting: &[&Task], running: &[&Task], concurrency: usize) -> Option<usize> {
    let is_pending = |name: &&str| waiting.iter().chain(running).any(|task| task.name == *name);
    let has_capacity = running.iter().filter(|task| task.layer.is_some()).count() < concurrency;
    waiting.iter().position(|task| {
        (has_capacity || task.layer.is_none())
            && !task.needs.iter().chain(task.after).any(is_pending)
    })
}

fn execute(task: &Task, options: Options) -> Outcome<'_> {
    println!("== {}", task.name);
    let start = Instant::now();
    let mut context = Context::new(task.name, options);
    let result = catch_unwind(AssertUnwindSafe(|| (task.run)(&mut context)));

    let mut counts = context.counts;
    let status = match result.unwrap_or_else(|_| Err("the task panicked".into())) {
        Ok(()) => {
            // A check that reports no tests of its own counts as one.
            counts.passed = counts.passed.max(usize::from(task.layer.is_some()));
            Status::Passed
        }
        Err(error) => {
            // A test binary that crashes reports no failure itself.
            counts.failed = counts.failed.max(1);
            Status::Failed(error)
        }
    };
    Outcome { task, duration: start.elapsed(), counts, status }
}

fn skip<'a>(task: &'a Task, prerequisite: &'static str) -> Outcome<'a> {
    let counts = Counts { skipped: usize::from(task.layer.is_some()), ..Counts::default() };
    Outcome { task, duration: Duration::ZERO, counts, status: Status::Skipped(prerequisite) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::Edition;
    use crate::test::part::Part;

    const TASK: Task = Task {
        name: "",
        layer: Some("a"),
        needs: &[],
        after: &[],
        has_sample: false,
        run: |_| Ok(()),
    };
    const TASKS: &[Task] = &[
        Task { name: "tool", layer: None, ..TASK },
        Task { name: "build", layer: None, needs: &["tool"], run: |_| Err("no".into()), ..TASK },
        Task { name: "unit", needs: &["build"], ..TASK },
        Task { name: "late", layer: Some("b"), after: &["unit"], ..TASK },
        Task { name: "other", layer: Some("b"), ..TASK },
    ];

    fn tasks_of(layers: &[&str]) -> Vec<&'static Task> {
        select(TASKS, |task| task.layer.is_some_and(|layer| layers.contains(&layer)))
    }

    fn names(layers: &[&str]) -> Vec<&'static str> {
        tasks_of(layers).iter().map(|task| task.name).collect()
    }

    #[test]
    fn selects_prerequisites_transitively() {
        assert_eq!(names(&["a"]), ["tool", "build", "unit"]);
        assert_eq!(names(&["b"]), ["late", "other"]);
    }

    #[test]
    fn a_failure_skips_only_its_dependents() {
        let options = Options { page: Edition::Local, part: Part::Whole, rotation: 0 };
        let outcomes = run(&tasks_of(&["a", "b"]), 1, options);
        let ordered = outcomes.iter().filter(|outcome| outcome.task.name != "other");
        let verdicts: Vec<String> = ordered.map(Outcome::verdict).collect();
        assert_eq!(verdicts, ["ok", "FAILED", "skipped, needs build", "ok"]);
        let mut total = Counts::default();
        outcomes.iter().for_each(|outcome| total += outcome.counts);
        assert_eq!(total, Counts { passed: 2, failed: 1, skipped: 1 });
    }

    #[test]
    fn only_setup_steps_exceed_the_concurrency() {
        let tool = &TASKS[0];
        let late = &TASKS[3];
        let other = &TASKS[4];
        assert_eq!(next_ready(&[other], &[late], 2), Some(0));
        assert_eq!(next_ready(&[other], &[late], 1), None);
        assert_eq!(next_ready(&[other, tool], &[late], 1), Some(1));
    }
}
