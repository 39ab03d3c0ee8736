//! Executes the actions of a script on a world, and evaluates its predicates.

pub mod events;
pub(crate) mod execute_action;
pub(crate) mod failure;
pub(crate) mod initial_state;
pub(crate) mod message_rules;
pub(crate) mod milestone;
pub mod predicate;
pub(crate) mod scratch_run;
pub mod value;
pub(crate) mod warnings;
