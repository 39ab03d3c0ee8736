//! `cargo xtask soak`: runs real servers under load and faults (`tests/src/bin/soak`).

use std::process::Command;

use crate::binary;
use crate::shell::{Result, run};

/// Builds the server and the soak test, and runs the test with `arguments`.
pub fn soak(arguments: &[String]) -> Result {
    let server = binary::build("zablab")?;
    let soak = binary::build("soak")?;
    run(Command::new(soak).args(["--binary", &server]).args(arguments))
}
