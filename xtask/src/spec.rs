//! `cargo xtask spec`: checks runs against Apache's TLA+ specification of Zab (`tests/spec`).

use std::process::Command;

use crate::shell::Result;
use crate::{binary, os};

/// Builds the checker, and runs it with `arguments`.
pub fn spec(arguments: &[String]) -> Result {
    let checker = binary::build("spec")?;
    let error = os::exec(Command::new(&checker).args(arguments));
    Err(format!("cannot run {checker}: {error}"))
}
