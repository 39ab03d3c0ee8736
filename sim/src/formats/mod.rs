//! The simulator's external formats: `.zlab` files, share links and `zoo.cfg`.
//!
//! The formats are specified in `docs/reference/formats.md`. See [`crate::script`] for scripts.

pub mod input;
pub mod zlab;
pub(crate) mod zoo_cfg;
