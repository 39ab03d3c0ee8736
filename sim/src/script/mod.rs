//! The scenario script language: parsing, printing and execution.
//!
//! `docs/reference/scripts.md` specifies the grammar. [`parse()`] parses scripts, `Display` prints
//! their lines, and [`predicate`] evaluates predicates. [`crate::runs`] plays a whole script.

pub(crate) mod execution;
pub(crate) mod parsing;
pub(crate) mod syntax;

#[cfg(test)]
mod tests;

pub(crate) use execution::execute_action::{
    ActionTarget, execute_action, execute_if_possible, faults_of,
};
pub use execution::failure::Failure;
pub(crate) use execution::failure::check_run_limits;
pub(crate) use execution::initial_state;
pub use execution::initial_state::InitialState;
pub(crate) use execution::initial_state::InitialStateError;
pub(crate) use execution::message_rules::{MessageRules, message_action};
pub use execution::milestone::{ForReader, Milestone};
pub(crate) use execution::scratch_run::{ScratchRun, StepObserver};
pub use execution::warnings::Warning;
pub(crate) use execution::warnings::is_futile;
pub use execution::{events, predicate, value};
pub(crate) use parsing::error::ParseError;
pub use parsing::parse::{parse, parse_action, split_comment};
pub(crate) use parsing::parse::{parse_predicate, parse_predict};
pub use parsing::{completion, suggest};
pub use syntax::actions::Action;
pub(crate) use syntax::args::parse_server_name;
pub use syntax::ast::{Command, Line, Script, exercise};
pub(crate) use syntax::fault_budget::{Allowance, FaultBudget, OverBudget};
pub(crate) use syntax::random_args::RandomArgs;
pub use syntax::report::Report;
pub(crate) use syntax::request_budget::RequestBudget;
pub(crate) use syntax::version::{Version, print_preamble};
pub use syntax::{actions, ast, vocabulary};

/// Maximum script size in bytes, a few hundred times the longest lesson.
pub(crate) const SCRIPT_LEN_MAX: usize = 256 << 10;
/// Maximum number of lines in a script.
pub const LINES_MAX: usize = 10_000;
/// Maximum line length in characters.
pub const LINE_LEN_MAX: usize = 1000;
/// Maximum nesting depth of a predicate, which prevents stack overflow.
pub const DEPTH_MAX: u32 = 32;
/// Maximum nesting depth of `all` and `any`. Each level repeats the work for every server.
pub(crate) const QUANTIFIER_DEPTH_MAX: usize = 4;
/// Maximum number of records in a `given log` range, and of repetitions of a client operation.
pub(crate) const REPEAT_MAX: u32 = 10_000;
/// Maximum size of a value written with `bytes N`. Exceeds the server's limit, so that scripts can
/// test it.
pub(crate) const VALUE_LEN_MAX: u32 = 2 << 20;
/// Maximum duration in microseconds (one hour).
pub(crate) const DURATION_MAX_US: u64 = 3_600_000_000;
/// Maximum number of records in all `given` lines, counting logs and the records that snapshots
/// cover.
pub(crate) const GIVEN_RECORDS_MAX: usize = 200_000;
/// Maximum number of client requests in a run.
pub const REQUESTS_MAX: u64 = 100_000;
/// Maximum total size in bytes of the paths and values in a run's client requests.
pub(crate) const REQUEST_BYTES_MAX: u64 = 32 << 20;
/// Maximum number of steps in a run, including those taken for predictions.
pub const STEPS_MAX: u64 = 2_000_000;
/// Maximum number of events in a run.
pub const EVENTS_MAX: u64 = 20_000_000;
/// Maximum number of bytes that a run's hosts send, plus those that its servers read at startup.
pub(crate) const MOVED_BYTES_MAX: u64 = 1 << 30;
/// The default session timeout that clients request, in milliseconds.
pub const SESSION_TIMEOUT_MS: u32 = 10_000;
/// The default offset for `flip-byte`. It falls inside a transaction, and inside the sessions or
/// the tree of a snapshot.
pub(crate) const FLIPPED_BYTE: u32 = 40;
/// Maximum length of a site name in characters.
pub(crate) const SITE_NAME_LEN_MAX: usize = 40;
/// Maximum number of servers in an ensemble.
pub const SERVERS_MAX: u32 = 9;
