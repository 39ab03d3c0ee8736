//! The codes of the messages in the events of a run.

use zablab_core::reason::Reason;

use crate::legacy::messages::stored_reason;
use crate::runs::runner::play;
use crate::script::parsing::parse::parse;

const CONNECTED: &str = "given servers 1\nstart 1\nrun for 1s\nc: connect 1\nrun for 1s";
const PAXOS: &str = "given paxos acceptors 3\ngiven paxos proposers 1";

/// Returns the codes in a script's run, and checks that their messages state the same ones.
fn reasons(script: &str) -> Vec<Reason> {
    let script = parse(&format!("zablab script 2\n{script}")).expect("the script is valid");
    let timeline = play(&script, false).expect("the script runs").timeline;
    let mut world = timeline.origin().clone();

    let mut reasons = Vec::new();
    for step in timeline.steps(timeline.branch()) {
        for event in world.execute(step) {
            if let Some(reason) = event.what.reason() {
                assert_eq!(stored_reason(&event.what.messages()[0].text), Some(reason));
                reasons.push(reason);
            }
        }
    }
    reasons
}

#[test]
fn a_halt_and_its_stop_have_the_code_of_the_disk_error() {
    for (fault, reason) in [("fail-disk", Reason::SyncFailed), ("fill-disk", Reason::DiskFull)] {
        let server = format!("{CONNECTED}\n{fault} 1\nc: create /a\nrun for 1s");
        assert_eq!(reasons(&server), [reason; 2]);

        let paxos = format!("{PAXOS}\n{fault} 1\nP1: propose \"v\"\nrun for 1s");
        assert_eq!(reasons(&paxos), [reason; 2]);
    }
}

#[test]
fn a_refused_client_has_the_code_of_its_server() {
    let looking = "given servers 3\nstart 1\nc: connect 1\nrun for 1s";
    assert_eq!(reasons(looking), [Reason::NotServing]);

    let too_large = format!("{CONNECTED}\nc: create /a bytes 1100000\nrun for 1s");
    assert_eq!(reasons(&too_large), [Reason::RequestTooLarge]);
}

#[test]
fn a_start_has_the_code_of_the_tolerated_damage() {
    let script = format!(
        "given snap-count 4\n{CONNECTED}\nc: create /n- sequential times 4\nrun for 1s\n\
         crash 1\nflip-byte 1 snapshot (1,3)\nstart 1"
    );
    assert_eq!(reasons(&script), [Reason::SnapshotSkipped]);
}
