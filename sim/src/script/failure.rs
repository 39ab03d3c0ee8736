//! What may go wrong in a line of a script that can be read.

use super::given::StartError;
use super::value::Value;
use super::{EVENTS_MAX, MOVED_BYTES_MAX, STEPS_MAX};
use crate::invariants::Violation;
use crate::io::GivenDiskError;
use crate::world::World;

/// What may go wrong in a line.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Failure {
    /// The start makes no sense.
    #[error(transparent)]
    Start(#[from] StartError),
    /// No server could have left such a disk.
    #[error(transparent)]
    Disk(#[from] GivenDiskError),
    /// A line names a server or client that there is not.
    #[error("there is no {name}")]
    Unknown {
        /// What it names.
        name: String,
    },
    /// There is no message to deliver.
    #[error("no such message is in front on its way")]
    NoMessage,
    /// There is no write to tear.
    #[error("its disk is not writing")]
    NoWrite,
    /// A predicate is not true.
    #[error("not true{}", listed(.values))]
    NotTrue {
        /// The functions in it, with their values.
        values: Vec<String>,
    },
    /// A predicate did not become true.
    #[error("not reached in time{}", listed(.values))]
    NotReached {
        /// The functions in it, with their values.
        values: Vec<String>,
    },
    /// Nothing can happen any more.
    #[error("nothing can happen any more{}", listed(.values))]
    Stuck {
        /// The functions in the awaited predicate, with their values.
        values: Vec<String>,
    },
    /// Events did not happen often enough.
    #[error("{seen} of {times} events happened in time")]
    Events {
        /// How many did.
        seen: usize,
        /// How many should have.
        times: u32,
    },
    /// The run is too long.
    #[error("more than {STEPS_MAX} steps")]
    TooLong,
    /// Too much happens in the run.
    #[error("more than {EVENTS_MAX} events")]
    TooManyEvents,
    /// The run moves too much.
    #[error("more than {MOVED_BYTES_MAX} bytes were sent, or read from disks")]
    TooManyBytes,
    /// A goal was true already.
    #[error("the goal {name} is reached before anything was done for it")]
    GoalTooEarly {
        /// Its name.
        name: String,
    },
    /// A goal was not reached in its part of the script.
    #[error("the goal {name} is not reached before the next mark")]
    GoalMissed {
        /// Its name.
        name: String,
    },
    /// The value of a prediction has no answer.
    #[error("no answer for the value {value}")]
    NoAnswer {
        /// The value.
        value: Value,
    },
    /// The output is another one.
    #[error("the output is\n{}\nand not\n{}", .found.join("\n"), .expected.join("\n"))]
    Output {
        /// What the script says.
        expected: Vec<String>,
        /// What it is.
        found: Vec<String>,
    },
    /// An invariant is broken.
    #[error("{0}")]
    Broken(Violation),
    /// An invariant that should break did not.
    #[error("invariant {id} was not broken")]
    NotBroken {
        /// Its id.
        id: String,
    },
}

/// Whether a run may go on.
///
/// # Errors
/// Which limit it has reached.
pub(crate) fn check_length(world: &World) -> Result<(), Failure> {
    match world {
        _ if world.steps() >= STEPS_MAX => Err(Failure::TooLong),
        _ if world.event_count() >= EVENTS_MAX => Err(Failure::TooManyEvents),
        _ if world.moved_bytes() >= MOVED_BYTES_MAX => Err(Failure::TooManyBytes),
        _ => Ok(()),
    }
}

fn listed(values: &[String]) -> String {
    values.iter().fold(String::new(), |text, value| text + "\n  " + value)
}
