//! Runs one sequence of the soak test's `surroundings` plan, on Zablab alone.

use std::process::Command;

use zablab_harness::{Finished, TempDir, build, capture, zablab};

/// ZooKeeper shows no symptom in this sequence.
#[test]
fn an_ensemble_survives_packet_loss_and_a_stepped_clock() {
    let folder = TempDir::new();
    let mut soak = Command::new(build(&["--workspace", "--bin", "soak"]).join("soak"));
    soak.args(["--plan", "surroundings", "--reference", "none", "--sequences", "1"]);
    soak.args(["--seed", "8", "--binary"]).arg(zablab());
    soak.arg("--folder").arg(folder.path().join("runs"));
    let Finished { code, stdout: printed, .. } = capture(&mut soak);
    if let Some(line) = printed.lines().find(|line| line.contains("cannot create a sandbox")) {
        eprintln!("skipped: {line}");
        return;
    }
    assert_eq!(code, Some(0), "{printed}");
    assert!(printed.contains("clock stepped backwards 1"), "{printed}");
}
