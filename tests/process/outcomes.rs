//! Compares real servers with ZooKeeper's stored transcripts (`tests/transcripts`).

use std::process::Command;

use zablab_harness::{TempDir, build, zablab};

/// These sequences include five servers, DIFF from the log, TRUNC and SNAP.
#[test]
fn servers_have_zookeepers_outcomes() {
    assert_same_as_zookeeper("replication", 18, 3);
}

/// In this sequence, a paused leader expires short sessions and keeps the others. It has no slow
/// disk, which would need the permission to attach `strace`.
#[test]
fn sessions_on_servers_have_zookeepers_outcomes() {
    assert_same_as_zookeeper("sessions", 11, 1);
}

fn assert_same_as_zookeeper(family: &str, first_seed: u64, count: usize) {
    let folder = TempDir::new();
    let mut soak = Command::new(build(&["--workspace", "--bin", "soak"]).join("soak"));
    soak.args(["--plan", "outcomes", "--family", family, "--binary"]).arg(zablab());
    soak.args(["--seed", &first_seed.to_string(), "--sequences", &count.to_string()]);
    let output =
        soak.arg("--folder").arg(folder.path().join("runs")).output().expect("soak starts");
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{printed}");
    assert_eq!(printed.matches(": same ").count(), count, "{printed}");
}
