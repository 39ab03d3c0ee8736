//! Tests that a statement claims no more time, hosts or directions than it is true of.

use zablab_core::types::ServerId;
use zablab_sim::frames::FrameBuilder;
use zablab_sim::frames::sentence::Statement;
use zablab_sim::simulation::ids::Host;
use zablab_sim::why;

use crate::frames::{initial_world, steps_of};
use crate::support::{play_any, script_of};

const START: &str =
    "zablab script 2; given established; c1: connect 1,2,3; c2: connect 2; advance 1s";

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
fn a_server_is_left_out_of_a_serving_ensemble_only_after_its_outage() {
    let run = [START, "isolate 1; advance 15s; crash 2 for 10s; advance 30s"];
    let harms = why::harms_of(play_any(&script_of(&run)).timeline.world());
    let harm = |kind| harms.iter().find(|it| it.kind == kind).expect(kind);
    assert_eq!(Some(harm("cut-off").from_us), harm("no-quorum").to_us);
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
