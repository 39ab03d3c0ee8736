//! Runs the same scripts with the real server's defaults and with ZooKeeper's.

use zablab_core::config::Defaults;
use zablab_core::injected_bugs::Bugs;
use zablab_sim::fuzz::{self, FaultSet, FuzzParams, WIPE_VOTER};
use zablab_sim::{runs, script};

/// Returns why a script fails with these defaults, if it does.
fn failure(text: &str, defaults: Defaults) -> Option<String> {
    let text = text.replacen('\n', &format!("\ngiven defaults {defaults}\n"), 1);
    let script = script::parse(&text).expect("the script parses");
    runs::play(&script, true).err().map(|error| error.to_string())
}

/// Asserts that a script passes with the real server's defaults, and fails with ZooKeeper's.
#[track_caller]
fn assert_prevented(text: &str, zookeepers_outcome: &str) {
    assert_eq!(failure(text, Defaults::Zablab), None);
    let error = failure(text, Defaults::ZooKeeper).expect("ZooKeeper's defaults fail");
    assert!(error.contains(zookeepers_outcome), "{error}");
}

#[test]
fn an_empty_voter_does_not_elect_an_incomplete_history() {
    assert_prevented(include_str!("scripts/defaults/wiped-voter.txt"), "Z11 violated");
    assert_prevented(include_str!("scripts/defaults/wiped-leader.txt"), "Z11 violated");
    assert_prevented(include_str!("scripts/defaults/growing-at-once.txt"), "is (1,2)");
}

#[test]
fn an_explicit_autocreate_skips_the_wait() {
    let script = include_str!("scripts/defaults/wiped-voter.txt");
    let script = script.replace("given servers 3", "given servers 3\ngiven autocreate on");
    assert!(failure(&script, Defaults::Zablab).is_some_and(|it| it.contains("Z11 violated")));
}

#[test]
fn new_voters_start_as_in_zookeeper() {
    for script in [
        include_str!("scripts/defaults/first-start.txt"),
        include_str!("scripts/defaults/growing-from-one.txt"),
    ] {
        assert_eq!(failure(script, Defaults::Zablab), None);
        assert_eq!(failure(script, Defaults::ZooKeeper), None);
    }
}

#[test]
fn standalone_data_is_not_overwritten() {
    assert_prevented(include_str!("scripts/defaults/standalone-data.txt"), "up(1) is true");
}

#[test]
fn standalone_data_survives_any_timing_of_the_start() {
    for seed in 1..=200 {
        let script = format!(
            "zablab script 2
            given servers 3
            given seed {seed}
            given jitter 300ms
            given log 1: (0,1)..(0,5)
            start 2,3
            run for {}ms
            start 1
            run for 3m
            expect not up(1) or all(s in 1..3: serving(s) and exists(s, /0-5))
            expect up(1) or count(SnapshotInstalled server=1) == 0 and count(Truncated server=1) == 0",
            400 + 5 * seed
        );
        assert_eq!(failure(&script, Defaults::Zablab), None, "seed {seed}");
    }
}

#[test]
fn a_write_with_a_reused_xid_gets_its_own_reply() {
    assert_prevented(include_str!("scripts/defaults/reused-xid.txt"), "result(c1) is OK");
    let lagging = include_str!("scripts/defaults/reused-xid-on-lagging-server.txt");
    assert_prevented(lagging, "result(c1) is OK");
}

#[test]
fn a_session_that_may_have_expired_is_not_confirmed() {
    let cut_off = include_str!("scripts/defaults/cut-off-servers.txt");
    assert_prevented(cut_off, "state(c1) is CONNECTED");
    assert_prevented(include_str!("scripts/defaults/paused-leader.txt"), "state(c1) is EXPIRED");
}

#[test]
fn a_server_backs_off_from_a_leader_that_it_refuses() {
    assert_prevented(include_str!("scripts/defaults/refused-leader.txt"), "why=OldEpoch");
}

#[test]
fn the_fuzzer_finds_the_loss_by_a_wiped_voter_only_with_zookeepers_defaults() {
    let bugs = Bugs::default();
    let faults = FaultSet::ALL.with(WIPE_VOTER);
    let failure =
        |seed, defaults| fuzz::run(FuzzParams { servers: 3, seed, bugs, faults, defaults }).failure;
    let loses_history =
        |seed: &u64| failure(*seed, Defaults::ZooKeeper).is_some_and(|it| it.name() == "Z11");
    let seed = (1..=400).find(loses_history).expect("a schedule loses a committed transaction");
    assert_eq!(failure(seed, Defaults::Zablab), None);
}
