//! Partitions between real servers.

use serde_json::{Value, json};
use zablab_core::types::ServerId;
use zablab_harness::{Ensemble, cli};
use zablab_sim::{Host, runs, script};

/// With this tick, a server gives up on a silent peer after one second.
const SHORT_TICK: [&str; 2] = ["--tick-time", "200ms"];

#[test]
fn isolated_leader_steps_down_and_follows_after_heal() {
    let ensemble = Ensemble::supervised(3, &SHORT_TICK);
    let control = ensemble.control();
    let old = control.leader();
    control.perform("isolate leader");
    control.perform("wait");
    let new = control.leader();
    assert_ne!(new, old);
    control.wait_for_server(old, "/state/role", "Looking");
    cli(&ensemble.hosts([new]), "create /during partition");

    // The partition also applies to a new process.
    control.perform(&format!("kill {old}"));
    control.perform(&format!("start {old}"));
    cli(&ensemble.hosts([new]), "set /during restart");
    let isolated = control.server(old);
    assert_eq!(isolated["state"]["role"], "Looking", "{isolated}");
    assert_eq!(isolated["state"]["vote"]["leader"], old, "{isolated}");

    control.perform("heal");
    control.perform("wait");
    assert_eq!(control.server(old)["state"]["role"], "Following");
    assert_eq!(cli(&ensemble.hosts([old]), "get /during"), "restart");
}

#[test]
fn server_that_resumes_during_a_partition_receives_nothing() {
    let ensemble = Ensemble::supervised(3, &[]);
    let control = ensemble.control();
    let (leader, follower) = (control.leader(), ensemble.follower());
    let last_logged = |id| control.server(id)["state"]["lastLogged"].take();
    let before = last_logged(follower);
    control.perform(&format!("pause {follower}"));
    control.perform(&format!("partition leader->{follower}"));
    cli(&ensemble.hosts([leader]), "create /a");
    control.perform(&format!("resume {follower}"));
    cli(&ensemble.hosts([leader]), "create /b");
    assert_eq!(last_logged(follower), before);

    control.perform(&format!("heal leader->{follower}"));
    control.perform("wait");
    assert_ne!(last_logged(follower), before);
    assert_eq!(last_logged(follower), last_logged(leader));
}

/// Runs a simulator script, and returns the blocked links and the servers that are down.
fn simulate(text: &str) -> (Value, Vec<bool>) {
    let script = script::parse(text).expect("a valid script");
    let run = runs::play(&script, false).expect("the script runs");
    let world = run.timeline.world();
    let host = |id| Host::Server(ServerId(id));
    let links = (1..=3).flat_map(|from| (1..=3).map(move |to| (from, to)));
    let blocked = links.filter(|(from, to)| world.net().is_link_blocked(host(*from), host(*to)));
    let blocked = blocked.map(|(from, to)| json!({ "from": from, "to": to })).collect();
    (blocked, (1..=3).map(|id| world.role(ServerId(id)).is_none()).collect())
}

#[test]
fn shared_actions_mean_the_same_as_in_scripts() {
    let ensemble = Ensemble::supervised(3, &[]);
    let control = ensemble.control();
    let mut text = "zablab script 2\ngiven servers 3\nstart all\n".to_owned();
    for action in [
        "partition 1 from 2,3",
        "heal 3 from 1",
        "partition 2->3",
        "heal 2 -> 1",
        "heal",
        "partition 1..2 from 2..3",
        "heal voters from all",
        "isolate 1 , 3",
        "pause 1..2",
        "resume 1,2",
        "crash 1,3",
        "start 3",
        "crash 2..3",
    ] {
        let resolved = control.perform(action).replace("kill", "crash");
        script::parse_action(&resolved).expect("the resolved action is valid in a script");
        text += &format!("{action}\n");
        let mut status = control.status();
        let down = (0..3).map(|index| status["servers"][index]["process"] == "down").collect();
        assert_eq!((status["blocked"].take(), down), simulate(&text), "{action}");
    }
    for action in [
        "crash",
        "start 1 2",
        "pause 3..1",
        "resume 1,",
        "partition 1",
        "partition 1 2",
        "partition 1,2->3",
        "heal 1 from",
        "isolate",
    ] {
        assert!(script::parse_action(action).is_err(), "{action}");
        control.expect_fault(action, 2, "invalid action");
    }
}
