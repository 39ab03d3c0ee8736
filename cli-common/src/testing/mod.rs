//! The checks that each program's tests apply to its clap definition. They panic on a violation.

mod help;
mod options;
mod reference;

pub use help::check_overview;
pub use options::check_options;
pub use reference::{check_reference, render_reference};
