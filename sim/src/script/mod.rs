//! The scenario script: text in, a checked run out.
//!
//! Grammar and meaning: `docs/formats.md`, section 1. [`mod@parse`] reads, `Display` writes,
//! [`predicate`] evaluates what must be true, [`run`] plays a script on a [`crate::World`].
//! Not here: prose and pictures of a lesson; they hang on a script's marks.

mod acting;
pub mod acts;
mod args;
pub mod ast;
mod client_act;
mod client_ops;
mod demand;
mod error;
pub mod events;
mod failure;
mod field_words;
pub mod given;
mod lex;
mod lot;
mod milestone;
pub mod parse;
mod parse_client;
mod parse_predicate;
mod phrases;
pub mod predicate;
mod print;
mod reconfig;
mod recording;
mod rules;
pub mod run;
pub mod value;
pub mod vocabulary;

#[cfg(test)]
mod tests;

pub(crate) use acting::{Actor, carry_out, faults_of};
pub use ast::{Command, Line, Predicate, Script};
pub(crate) use demand::Demand;
pub use error::ParseError;
pub use failure::Failure;
pub(crate) use failure::check_length;
pub use given::{Start, StartError};
pub(crate) use lot::Lot;
pub use milestone::{ForReader, Milestone};
pub use parse::{parse, parse_act, parse_predicate, parse_predict};
pub(crate) use recording::run_of;
pub use recording::{Opened, open, record};
pub(crate) use rules::MessageRules;
pub(crate) use run::{Driver, Picker, Player, moves_of};
pub use run::{Played, RunError, play, play_with_fingerprints, rewrite, trace_hash};

/// The first line of every script.
pub const HEADER: &str = "zablab script 1";
/// Bytes of a script: some hundred times the longest lesson.
pub const SCRIPT_LEN_MAX: usize = 256 << 10;
/// Lines of a script.
pub const LINES_MAX: usize = 10_000;
/// Characters of a line.
pub const LINE_LEN_MAX: usize = 1000;
/// Nesting of a predicate: deeper ones would only exhaust the stack.
pub const DEPTH_MAX: u32 = 32;
/// Records of one `given log` range, and repetitions of one client operation.
pub const REPEAT_MAX: u32 = 10_000;
/// The longest value that a client may write by its size: some more than a server takes.
pub const VALUE_LEN_MAX: u32 = 2 << 20;
/// The longest duration, in microseconds: one hour.
pub const DURATION_MAX_US: u64 = 3_600_000_000;
/// Records that all `given` lines ask for: those of each log, and those that a snapshot sums up.
pub const GIVEN_RECORDS_MAX: usize = 200_000;
/// Requests of all clients of a run.
pub const REQUESTS_MAX: u64 = 100_000;
/// Bytes of paths and values in them: some tens of the largest that a server takes.
pub const REQUEST_BYTES_MAX: u64 = 32 << 20;
/// Steps of one run, those of its predictions included.
pub const STEPS_MAX: u64 = 2_000_000;
/// Events of one run.
pub const EVENTS_MAX: u64 = 20_000_000;
/// Bytes that the hosts of one run send, and that its servers read when they start.
pub const MOVED_BYTES_MAX: u64 = 1 << 30;
/// The session timeout that a client asks for if its line names none, in ms.
pub const SESSION_TIMEOUT_MS: u32 = 10_000;
/// The byte that `flip-byte` means if its line names none: inside a transaction, and inside the
/// sessions or the tree of a snapshot.
pub const FLIPPED_BYTE: u32 = 40;
/// Servers of an ensemble.
pub const SERVERS_MAX: u32 = 9;
