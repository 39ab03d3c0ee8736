//! Converts stored scripts, links and `.zlab` files: their keywords and messages, and the runs that
//! depend on a deleted protocol rule or on behavior that has been corrected.
//!
//! This module changes only with a correction, because it describes released formats. Only the code
//! that reads those formats imports it, which `cargo xtask tidy` checks.

pub(crate) mod corrections;
pub(crate) mod corrections_since_0_3;
mod corrections_since_0_4;
pub(crate) mod deleted_rules;
mod joiners;
pub mod keywords;
pub(crate) mod messages;
mod player;
pub mod rerun;
mod retime;
