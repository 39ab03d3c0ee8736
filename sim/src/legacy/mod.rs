//! The keywords and messages of earlier releases, which stored scripts and runs contain.
//!
//! This module changes only with a correction, because it describes released formats. Only the code
//! that reads those formats imports it, which `cargo xtask tidy` checks.

pub mod keywords;
pub(crate) mod messages;
