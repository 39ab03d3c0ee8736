//! Runs the same scripts with the real server's defaults and with ZooKeeper's.

use std::fs;

use zablab_core::config::{Defaults, DefaultsRevision};
use zablab_core::injected_bugs::Bugs;
use zablab_sim::formats::zlab;
use zablab_sim::fuzz::{self, FaultSet, FuzzParams, WIPE_VOTER};
use zablab_sim::recorded::{self, StopReason};
use zablab_sim::script::ast::Given;
use zablab_sim::{runs, script};

use crate::support::{read, repository};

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

/// Asserts that a script passes with the real server's defaults, and fails with those of 0.7.0.
#[track_caller]
fn assert_corrected(text: &str, first_outcome: &str) {
    assert_eq!(failure(text, Defaults::Zablab), None);
    let first = text.replacen('\n', "\ngiven defaults-revision 1\n", 1);
    let error = failure(&first, Defaults::Zablab).expect("the first revision fails");
    assert!(error.contains(first_outcome), "{error}");
}

#[test]
fn an_empty_voter_does_not_elect_an_incomplete_history() {
    assert_prevented(include_str!("scripts/defaults/wiped-voter.txt"), "Z11 violated");
    assert_prevented(include_str!("scripts/defaults/wiped-leader.txt"), "Z11 violated");
    assert_prevented(include_str!("scripts/defaults/growing-at-once.txt"), "is (1,2)");
}

#[test]
fn an_empty_voter_counts_only_current_votes() {
    assert_corrected(include_str!("scripts/defaults/repeated-vote.txt"), "violated");
}

#[test]
fn an_empty_voter_waits_only_to_protect_data() {
    for script in [
        include_str!("scripts/defaults/votes-for-lost-history.txt"),
        include_str!("scripts/defaults/stopped-weightless-voter.txt"),
        include_str!("scripts/defaults/one-of-four-stopped.txt"),
    ] {
        assert_corrected(script, "serving");
    }
    assert_prevented(include_str!("scripts/defaults/two-empty-of-five.txt"), "Elected");
}

#[test]
fn an_empty_member_does_not_enter_read_only_mode() {
    assert_corrected(include_str!("scripts/defaults/empty-read-only.txt"), "ReadOnlyBegan");
}

#[test]
fn a_leader_without_a_quorum_confirms_no_session_through_a_learner() {
    assert_corrected(include_str!("scripts/defaults/deposed-leaders-learners.txt"), "CONNECTED");
    let outage = include_str!("scripts/defaults/quorum-returns.txt");
    assert_eq!(failure(outage, Defaults::Zablab), None);
}

#[test]
fn a_pause_extends_a_session_by_at_most_its_length() {
    assert_corrected(include_str!("scripts/defaults/paused-standalone.txt"), "/lock");
}

#[test]
fn waiting_syncs_share_a_transaction() {
    assert_corrected(include_str!("scripts/defaults/shared-syncs.txt"), "last_logged");
}

#[test]
fn syncs_cause_no_snapshot() {
    let syncs = "c1: sync /\nrun for 1s\n".repeat(20);
    let script = format!(
        "zablab script 2
        given servers 3
        given snap-count 10
        given established
        c1: connect 1
        {syncs}
        expect last_logged(1) == (1,21) and count(SnapshotWritten server=1) == 0"
    );
    assert_corrected(&script, "SnapshotWritten");
}

#[test]
fn a_stored_run_of_0_7_0_keeps_its_rules() {
    let stored = read(repository("tests/released/237b6ca97/defaults.txt"));
    assert_eq!(stored.lines().count(), 10);
    for line in stored.lines() {
        let (name, link) = line.split_once(' ').expect("a name and a link");
        let run = zlab::from_link(link).expect("the link is valid");
        assert!(runs::open(&run).expect("the run opens").same, "{name}");
        assert_eq!(zlab::to_link(&run).as_deref(), Ok(link), "{name}");
    }
}

#[test]
fn a_recording_of_0_7_0_keeps_its_rules() {
    let file = fs::read(repository("tests/released/237b6ca97/wiped-voter.zrec")).expect("a file");
    let replay = recorded::replay(&file, |_| {}).expect("the recording opens");
    assert_eq!(replay.stop.reason, StopReason::End);
}

#[test]
fn a_new_stored_run_keeps_the_latest_rules() {
    let text = include_str!("scripts/defaults/shared-syncs.txt");
    for setting in ["defaults zablab", "sync-quorum on"] {
        let text = text.replacen('\n', &format!("\ngiven {setting}\n"), 1);
        let script = script::parse(&text).expect("the script parses");
        let run = runs::record(&script, &runs::play(&script, true).expect("the script passes"));
        let stored = zlab::from_link(&zlab::to_link(&run).expect("a link")).expect("a link");
        assert_eq!(stored, run);
        assert!(runs::open(&stored).expect("the run opens").same);
    }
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
    for seed in crate::sweep::few_seeds(200).map(|index| index + 1) {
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

#[test]
fn the_fuzzer_finds_the_loss_and_the_stall_of_the_first_revision() {
    let bugs = Bugs::default();
    let faults: FaultSet = "wipe-voter".parse().expect("the fault name is valid");
    let plan = |seed| FuzzParams { servers: 3, seed, bugs, faults, defaults: Defaults::Zablab };
    let first_revision = [Given::DefaultsRevision(DefaultsRevision::First)];

    // These seeds have failed, so trying them first shortens the search.
    for (invariant, likely_seed) in [("Z11", 172), ("E5", 203)] {
        let fails = |seed: &u64| {
            let failure = fuzz::run_with_settings(plan(*seed), &first_revision).failure;
            failure.is_some_and(|it| it.name() == invariant)
        };
        let seed = [likely_seed].into_iter().chain(1..=600).find(fails).expect(invariant);
        assert_eq!(fuzz::run(plan(seed)).failure, None, "seed {seed}");
    }
}
