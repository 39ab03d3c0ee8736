//! Tests of the control plane of `zablab up`.

mod client_faults;
mod gateway;
mod log_reader;
mod partitions;
mod recording;
mod replay;
mod security;
mod status;
mod supervisor;

use std::process::Command;

use zablab_harness::zablab;

/// Runs one command of `zablab cli`, which must succeed, and returns its output.
fn cli(hosts: &str, line: &str) -> String {
    let mut command = Command::new(zablab());
    command.args(["cli", "--server", hosts]).args(line.split(' '));
    let output = command.output().expect("the binary starts");
    assert!(output.status.success(), "{line}: {output:?}");
    String::from_utf8_lossy(&output.stdout).trim().into()
}
