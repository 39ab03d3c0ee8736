//! `cargo xtask portable`: the checks for macOS and Windows, where the tools and Linux interfaces
//! that `cargo xtask test` needs are missing.

use crate::page::Edition;
use crate::progress::Progress;
use crate::shell::{Result, cargo, run};
use crate::{binary, os, page};

/// Builds the lab, runs the unit tests of the portable crates, and builds the server if it is
/// supported. The web UI build runs the WebAssembly module to record the lab's initial simulation.
pub fn portable() -> Result {
    page::build_edition(&Progress::new(), Edition::Local)?;
    let mut test = cargo();
    test.args(["test", "--quiet", "--locked", "--profile", "ci", "--lib", "--bins"]);
    run(test.args(["--package", "zablab-core", "--package", "zablab-sim", "--package", "xtask"]))?;
    match os::require_server_support() {
        Ok(()) => _ = binary::build("zablab")?,
        Err(unsupported) => println!("skipped: {unsupported}"),
    }
    Ok(())
}
