//! Tests the third-party `zookeeper-client` crate, including a leader failover.

use std::process::Stdio;
use std::time::Duration;

use zablab_harness::{ChildProcess, Ensemble};

use super::commands;

/// How long the client may take to exit after its last output.
const EXIT_TIMEOUT: Duration = Duration::from_secs(20);

/// Covers all kinds of znodes and watches, multi, ACLs, and the crate's lock recipe.
#[test]
fn rust_client_works_across_leader_failover() {
    let mut ensemble = Ensemble::start(3);
    let mut command = commands::tokio_client();
    command.arg(ensemble.all_hosts()).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut client = ChildProcess::start(&mut command);
    let mut said = Vec::new();
    // Every wait in the client has a timeout, so this loop terminates.
    for line in client.lines() {
        if line == "kill the leader" {
            let leader = ensemble.leader();
            ensemble.crash(leader);
            client.send("killed\n");
        }
        said.push(line);
    }
    assert_eq!(said, ["kill the leader", "all of it"]);
    client.finish(EXIT_TIMEOUT);
}
