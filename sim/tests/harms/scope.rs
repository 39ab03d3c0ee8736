//! Tests that a statement claims no more time, hosts or directions than it is true of.

use serde_json::json;
use zablab_core::types::ServerId;
use zablab_sim::frames::FrameBuilder;
use zablab_sim::frames::sentence::Statement;
use zablab_sim::simulation::ids::Host;

use super::{START, ending_text, harm_of};
use crate::frames::{initial_world, steps_of};
use crate::why::{lines_in, script_of, why_command, why_json};

const FIVE: &str = "zablab script 2; given servers 5; given established";

#[test]
fn a_duel_depends_on_the_commands_without_which_a_value_is_chosen() {
    let text = script_of(&[
        "zablab script 2; given paxos acceptors 3; given paxos proposers 2",
        "P1: prepare \"x\"; advance 100ms; P2: prepare \"y\"; advance 100ms",
        "P1: accept; advance 100ms; P1: prepare \"x\"; advance 100ms; P2: accept; advance 100ms",
        "P2: prepare \"y\"; advance 100ms; P1: accept; advance 2s",
    ]);
    let prepares = ["P1: prepare \"x\"", "P2: prepare \"y\""].repeat(2);
    assert_eq!(lines_in(&text, &why_json(&text)["causes"]), prepares);
}

#[test]
fn a_proposer_that_retries_has_no_count_of_answers() {
    let result = why_json(&script_of(&[
        "zablab script 2; given paxos acceptors 5; given paxos proposers 2",
        "crash A3; crash A4; crash A5; P1: propose \"x\"; advance 10s",
    ]));
    let expected = "P1 needs answers from 3 of the 5 acceptors. A3, A4 and A5 are down.";
    assert!(ending_text(&result).ends_with(expected), "{result:#}");
}

#[test]
fn a_server_that_does_not_lead_is_not_called_unreachable() {
    let result = why_json(&script_of(&[
        FIVE,
        "a: connect 1,2,3,4,5; b: connect 4,5,3; advance 1s; a: create /k \"0\"; advance 1s",
        "crash 1; slow-disk 2 50ms; advance 2s; partition 5->3; advance 1s; fill-disk 4",
        "a: set /k \"1\"; b: set /k \"2\"; advance 40s",
    ]));
    let expected = "join S5. S5 is not LEADING. S5's messages to S3 are blocked.";
    assert!(ending_text(&result).contains(expected), "{result:#}");
}

#[test]
fn a_follower_awaits_its_timeout_only_if_it_hears_nothing() {
    for (fault, key) in [
        ("hold 1->3 PING", "wait.unheard"),
        ("partition 1->3", "wait.unheard"),
        ("hold 3->1 PING", "wait.timeout"),
        ("partition 3->1", "wait.timeout"),
    ] {
        assert_eq!(
            final_wait(&[START, fault, "advance 3s"], ServerId(1))[0].sentence.key(),
            key,
            "{fault}"
        );
    }
}

#[test]
fn a_later_outage_does_not_deny_an_earlier_reconnection() {
    let run = [START, "crash 1; advance 5s; start 1; advance 5s; pause 3 for 1s; advance 3s"];
    assert_eq!(why_json(&script_of(&run))["clients"][0], "C1 kept its session.");
}

#[test]
fn a_cut_in_one_direction_names_that_direction() {
    for (fault, expected) in [
        ("partition 2->c2", "Messages from S2 to C2 were blocked"),
        ("partition c2->2", "Messages from C2 to S2 were blocked"),
        ("partition c2 from 2", "Traffic between C2 and S2 was blocked"),
    ] {
        let result = why_json(&script_of(&[START, fault, "advance 30s"]));
        assert_eq!(result["causes"][0]["text"], json!(expected), "{result:#}");
    }
}

#[test]
fn a_server_is_left_out_of_a_serving_ensemble_only_after_its_outage() {
    let run = [START, "isolate 1; advance 15s; crash 2 for 10s; advance 30s"];
    assert_eq!(harm_of(&run, "cut-off")["from_ms"], harm_of(&run, "no-quorum")["to_ms"]);
}

#[test]
fn a_server_with_an_old_configuration_lacks_the_votes_of_its_own_voters() {
    let run = [
        "zablab script 2; given servers 5; given reconfig on; given skip-acl on; given established",
        "a: connect 1,2,3; advance 1s; isolate 4; a: reconfig members 1,2,5; advance 3s",
        "crash 5; advance 5s; power-off 2; advance 5s",
    ];
    let reasons = final_wait(&run, ServerId(4));
    assert!(reasons.iter().any(|it| it.sentence.key() == "cause.partition"), "{reasons:?}");
}

#[test]
fn a_halt_that_has_cost_the_quorum_does_not_claim_that_one_remained() {
    let run = [START, "crash 1; fail-disk 2; c2: create /x; advance 20s; start 1; advance 20s"];
    let harm = harm_of(&run, "halted");
    assert!(!harm["text"].as_str().expect("a text").contains("quorum"), "{harm:#}");
}

#[test]
fn a_leader_that_leaves_because_of_its_own_disk_has_missed_no_deadline_for_acks() {
    let run = [
        START,
        "slow-disk 3 30s; c1: create /a; advance 2s; partition 1->3; advance 3s; c2: create /b",
        "advance 20s; heal; slow-disk 3 1ms; advance 20s",
    ];
    let (_, output) = why_command(&script_of(&run), &[]);
    assert!(output.contains("leaves its role if that takes too long"), "{output}");
    assert!(!output.contains("applies a commit"), "{output}");
}

/// Returns what a server waits for at the end of a run, followed by the reasons.
fn final_wait(parts: &[&str], server: ServerId) -> Vec<Statement> {
    let text = script_of(parts);
    let (mut world, names) = initial_world(&text);
    let mut builder = FrameBuilder::new(&world, 0, &names);
    let mut situation = None;
    for step in &steps_of(&text) {
        let events = world.execute(step);
        situation = builder.frame_of_step(&world, step, &events).situation.or(situation);
    }
    let waits = situation.expect("a situation").waits.clone();
    let wait = waits.iter().find(|it| it.host == Host::Server(server));
    wait.expect("the server waits").reasons.iter().map(|it| it.item.clone()).collect()
}
