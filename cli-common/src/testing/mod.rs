//! The checks that the programs' tests share: of a clap definition, and of a pinned output. They
//! panic on a violation.

mod help;
mod options;
pub mod pinned;
mod reference;

pub use help::check_overview;
pub use options::check_options;
pub use reference::{check_reference, render_reference};
