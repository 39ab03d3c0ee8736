//! The simulator's external formats: JSON trace lines, `.zlab` files and share links.
//!
//! The formats are specified in `docs/reference/formats.md`. See [`crate::script`] for scripts.

pub mod input;
/// Encodes trace events as JSON lines and hashes traces. [`zablab_core::json`] defines which
/// integers are encoded as strings.
pub mod trace_json {
    pub use crate::trace_json::*;
}
pub mod zlab;
pub(crate) mod zoo_cfg;

#[doc(hidden)]
pub use crate::compat::formats::*;
#[doc(hidden)]
#[allow(deprecated)]
pub use crate::compat::messages;
