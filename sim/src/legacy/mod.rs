//! Converts the keywords and messages of stored scripts, links and `.zlab` files.
//!
//! This module is frozen, because it describes released formats. Only the code that reads those
//! formats imports it, which `cargo xtask tidy` checks.

pub mod keywords;
pub(crate) mod messages;
