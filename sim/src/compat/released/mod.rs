//! The types of version 0.3.0 that cannot gain a variant, the types that contain them, and the
//! functions on both. Each converts its arguments, calls its counterpart in [`crate::current`], and
//! converts the result.
//!
//! Nothing is added here: a new fault, command or event exists only in the current types.

pub mod actions;
pub mod ast;
pub(crate) mod check;
pub mod fault;
pub(crate) mod fuzz;
mod given;
mod methods;
pub(crate) mod narration;
pub mod parse;
pub(crate) mod recorded;
pub(crate) mod request;
pub mod rerun;
pub mod runner;
pub(crate) mod saved_run;
pub mod scheduler;
pub mod step;
pub mod timeline;
pub(crate) mod tools;
pub mod trace;
pub(crate) mod trace_json;
pub(crate) mod zlab;
