//! Compares real servers with ZooKeeper's stored transcripts (`tests/transcripts`).

use std::process::Command;

use zablab_harness::{TempDir, build, zablab};

/// These sequences include five servers, DIFF from the log, TRUNC and SNAP.
#[test]
fn servers_have_zookeepers_outcomes() {
    let folder = TempDir::new();
    let mut soak = Command::new(build(&["--workspace", "--bin", "soak"]).join("soak"));
    soak.args(["--plan", "outcomes", "--seed", "18", "--sequences", "3", "--binary"]).arg(zablab());
    let output =
        soak.arg("--folder").arg(folder.path().join("runs")).output().expect("soak starts");
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{printed}");
    assert_eq!(printed.matches(": same ").count(), 3, "{printed}");
}
