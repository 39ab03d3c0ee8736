//! Errors that occur while running a syntactically valid script.

use zablab_core::types::ServerId;

use super::initial_state::InitialStateError;
use super::value::Value;
use crate::invariants::Violation;
use crate::script::syntax::args::SiteName;
use crate::script::{EVENTS_MAX, MOVED_BYTES_MAX, STEPS_MAX};
use crate::simulation::io::InitialDiskError;
use crate::simulation::world::World;

/// The reason that a script line failed.
#[derive(Debug, thiserror::Error)]
pub enum Failure {
    /// The `given` lines are inconsistent.
    #[error(transparent)]
    Start(#[from] InitialStateError),
    /// The `given` lines describe a disk state that no server could have written.
    #[error(transparent)]
    Disk(#[from] InitialDiskError),
    /// The line refers to a server that does not exist.
    #[error("there is no server {0}")]
    NoServer(ServerId),
    /// The line refers to a site that does not exist.
    #[error("there is no site {0}")]
    NoSite(SiteName),
    /// The line refers to a client or another process that does not exist.
    #[error("there is no {name}")]
    Unknown {
        /// A description of the missing process.
        name: String,
    },
    /// A question is about a harm that the run does not have.
    #[error("there is no harm {name}: this run has {count}")]
    NoHarm {
        /// The harm's number, or its id in quotes.
        name: String,
        /// The number of harms in the run.
        count: usize,
    },
    /// No matching message can be delivered or duplicated.
    #[error("no matching message is ready for delivery")]
    NoMessage,
    /// A torn write was requested while no write was in progress.
    #[error("cannot inject a torn write: no disk write is in progress")]
    NoWrite,
    /// An `expect` predicate is false.
    #[error("expectation failed{}", indented_lines(.values))]
    NotTrue {
        /// The value of each function call in the predicate.
        values: Vec<String>,
    },
    /// A `run until` predicate did not hold before the timeout.
    #[error("timed out waiting for the condition{}", indented_lines(.values))]
    NotReached {
        /// The value of each function call in the predicate.
        values: Vec<String>,
    },
    /// The event queue is empty, so the run cannot continue.
    #[error("no more steps are possible{}", indented_lines(.values))]
    Stuck {
        /// The value of each function call in the awaited predicate.
        values: Vec<String>,
    },
    /// Too few matching events occurred before the timeout.
    #[error("timed out after {seen} of {times} events")]
    Events {
        /// The number of matching events that occurred.
        seen: usize,
        /// The number of matching events required.
        times: u32,
    },
    /// The run exceeded the step limit.
    #[error("the run has more than {STEPS_MAX} steps")]
    TooLong,
    /// The run exceeded the event limit.
    #[error("the run has more than {EVENTS_MAX} events")]
    TooManyEvents,
    /// The run exceeded the limit on bytes sent and read from disk.
    #[error("the run sent or read more than {MOVED_BYTES_MAX} bytes")]
    TooManyBytes,
    /// A goal's predicate already held when the goal was declared.
    #[error("goal {name} is already satisfied when it is declared")]
    GoalTooEarly {
        /// The goal's name.
        name: String,
    },
    /// A goal was not reached before the next mark or the end of the script.
    #[error("goal {name} was not reached before the next `mark` line")]
    GoalMissed {
        /// The goal's name.
        name: String,
    },
    /// An `expect-unreached` line has no preceding goal, or the goal has been reached.
    #[error("no goal is still unreached")]
    NoUnreachedGoal,
    /// An action exceeds the `allow` line.
    #[error(transparent)]
    OverBudget(#[from] crate::script::syntax::fault_budget::OverBudget),
    /// A `predict` line maps no answer to the resulting value.
    #[error("the `predict` line defines no answer for the value {value}")]
    NoAnswer {
        /// The unmapped value.
        value: Value,
    },
    /// A command's output differs from the expected output.
    #[error("output mismatch, found:\n{}\nexpected:\n{}", .found.join("\n"), .expected.join("\n"))]
    Output {
        /// The output that the script expects.
        expected: Vec<String>,
        /// The actual output.
        found: Vec<String>,
    },
    /// An invariant was violated unexpectedly.
    #[error("{0}")]
    Broken(Violation),
    /// An expected invariant violation did not occur.
    #[error("expected a violation of invariant {id}, but none occurred")]
    NotBroken {
        /// The invariant id.
        id: String,
    },
}

/// Checks that the run is within its step, event and byte limits.
///
/// # Errors
/// Returns the limit that was reached.
pub(crate) fn check_run_limits(world: &World) -> Result<(), Failure> {
    if world.steps() >= STEPS_MAX {
        return Err(Failure::TooLong);
    }
    if world.event_count() >= EVENTS_MAX {
        return Err(Failure::TooManyEvents);
    }
    if world.moved_bytes() >= MOVED_BYTES_MAX {
        return Err(Failure::TooManyBytes);
    }
    Ok(())
}

fn indented_lines(values: &[String]) -> String {
    values.iter().fold(String::new(), |text, value| text + "\n  " + value)
}
