//! Reads the logs of ZooKeeper 3.4 to 3.10 and of Zablab, and explains them.
//!
//! 1. `read` matches lines against a table of forms, and assigns the events to servers.
//! 2. `terms` divides each server's events by role, and `tally` recomputes its elections.
//! 3. `order` merges the logs by cause and time.
//! 4. `absences` finds when each server did not serve, and `episodes` groups those periods.
//! 5. `rules` derives the findings, and checks the history against ZooKeeper's guarantees.
//! 6. `incidents` gives each episode its cause, joins repetitions, and ranks the incidents.
//!
//! The results hold message keys and arguments. Their wording is in the page's `findings.json`.
//! This crate serves `zablab-sim explain` and the page, and has no stable API.
#![warn(unreachable_pub)]

mod absences;
mod captures;
mod chart;
mod client;
mod elections;
mod episodes;
mod event;
mod finding;
mod headline;
mod incidents;
mod kinds;
mod notice;
mod order;
mod read;
mod replay;
mod report;
mod rules;
mod sessions;
mod settings;
mod tally;
mod terms;
mod time;
#[cfg(test)]
mod typescript;
mod view;

pub use event::Vote;
pub use finding::{Arg, Args, Finding, Message};
pub use incidents::{Impact, Incident};
pub use kinds::Severity;
pub use read::{BYTES_MAX, Error, Reader, SkipReason, Skipped, Unrecognized};
pub use replay::Replay;
pub use report::{Epoch, Report, Summary};
pub use view::{Moment, Row};
