//! Runs a few random schedules as a smoke test. `zablab-sim fuzz` runs many more.

use zablab_core::config::Defaults;
use zablab_core::injected_bugs::{Bug, Bugs};
use zablab_sim::formats::zlab;
use zablab_sim::fuzz::{Failure, FaultSet, FuzzParams, FuzzReport, Kind};
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Payload, Request, Source};
use zablab_sim::{fuzz, runs};

fn plan(servers: u32, seed: u64) -> FuzzParams {
    FuzzParams {
        servers,
        seed,
        bugs: Bugs::default(),
        faults: FaultSet::ALL,
        defaults: Defaults::ZooKeeper,
    }
}

#[test]
fn correct_ensemble_passes_random_schedules() {
    for (servers, seeds) in [(1, 1..9), (3, 1..13), (5, 1..5), (7, 1..3)] {
        for seed in seeds {
            let report = fuzz::run(plan(servers, seed));
            let failure = report.failure.map(|failure| failure.to_string());
            assert_eq!(failure, None, "servers {servers} seed {seed}");
        }
    }
}

#[test]
fn correct_ensemble_survives_site_faults_and_durations() {
    let faults = "sites,all,durations".parse().expect("the fault names are valid");
    let mut coverage = fuzz::Coverage::default();
    for seed in 1..4 {
        let report = fuzz::run(FuzzParams { faults, ..plan(5, seed) });
        assert_eq!(report.failure, None, "seed {seed}");
        coverage.merge(&report.coverage);
        let file = report.schedule.to_zlab().expect("schedule exports");
        assert!(seed > 1 || runs::open(&file).expect("run opens").same);
    }
    assert!(coverage.hits(Kind::Sites) > 0 && coverage.hits(Kind::Durations) > 0);
}

/// In the first, a clock's drift changes while a new leader's snapshot is overdue. In the others, a
/// read and a write reuse the xid of a stalled write.
#[test]
fn correct_ensemble_survives_stalls_and_slow_snapshots() {
    let names = "all,one-way-firewall,stall-requests,data-size";
    let faults = names.parse().expect("the fault names are valid");
    for seed in [26_185, 23_353, 30_742] {
        assert_eq!(fuzz::run(FuzzParams { faults, ..plan(3, seed) }).failure, None, "seed {seed}");
    }
}

/// In the last two, a waiting write shares its xid with one of another connection, and follows one
/// that was lost with its learner.
#[test]
fn correct_ensemble_survives_backlogs() {
    let names = "crash,partition,reset,slow-disk,pause,power-off,backlog";
    let faults = names.parse().expect("the fault names are valid");
    for seed in (1..20).chain([134_012_327, 134_204_908]) {
        assert_eq!(fuzz::run(FuzzParams { faults, ..plan(3, seed) }).failure, None, "seed {seed}");
    }
}

#[test]
fn correct_ensemble_survives_incidents() {
    let names = [
        "damage-voter",
        "hang-disk",
        "interrupt-sync",
        "mistakes",
        "boundaries",
        "long-outage",
        "catch-up",
        "client-races",
        "firewall",
    ];
    for (index, name) in names.into_iter().enumerate() {
        assert!(!FaultSet::ALL.contains(Kind::Drawn(name)), "`all` must not select {name}");
        if !crate::sweep::includes(index) {
            continue;
        }
        let faults = FaultSet::ALL.without(Kind::ZooCfg).with(Kind::Drawn(name));
        let mut coverage = fuzz::Coverage::default();
        for (servers, seed) in (1..=12).map(|seed| (if seed > 10 { 5 } else { 3 }, seed)) {
            let report = fuzz::run(FuzzParams { faults, ..plan(servers, seed) });
            assert_eq!(report.failure, None, "{name}: servers {servers} seed {seed}");
            coverage.merge(&report.coverage);
            if seed <= 2 {
                let file = report.schedule.to_zlab().expect("schedule exports");
                let opened = runs::open(&file).expect("run opens");
                assert!(opened.same, "{name}: seed {seed}");
                assert_eq!(opened.played.timeline.world().violations(), []);
            }
        }
        assert!(coverage.hits(Kind::Drawn(name)) >= 6, "{name}");
    }
}

#[test]
fn recovers_from_log_holes_after_power_failure() {
    let faults = FaultSet::NONE.with(Kind::LoseSectors).with(Kind::PowerOff);
    let has_hole = |seed| {
        let report = fuzz::run(FuzzParams { faults, ..plan(3, seed) });
        assert_eq!(report.failure, None, "seed {seed}");
        report.coverage.hits(Kind::LogHole) > 0
    };
    assert_eq!((1..=200).filter(|seed| has_hole(*seed)).take(3).count(), 3);
}

#[test]
fn schedule_replays_deterministically() {
    let (report, again) = (fuzz::run(plan(3, 4)), fuzz::run(plan(3, 4)));
    assert_eq!(report.schedule, again.schedule);
    let mut world = report.schedule.world();
    for step in &report.schedule.steps {
        world.execute(step);
    }
    let taken = report.schedule.steps.len() as u64;
    assert_eq!(world.steps(), taken, "every step should be replayable");
}

/// Returns the failures that `bug` causes in 300 schedules. Config file changes are disabled
/// because schedules that contain them cannot be shrunk.
fn failures(bug: Bug, servers: u32) -> impl Iterator<Item = (FuzzReport, Failure)> {
    let (bugs, faults) = (Bugs::default().with(bug), FaultSet::ALL.without(Kind::ZooCfg));
    (1..=300).filter_map(move |seed| {
        let report = fuzz::run(FuzzParams { bugs, faults, ..plan(servers, seed) });
        let failure = report.failure.clone()?;
        Some((report, failure))
    })
}

/// Returns the first failing schedule for `bug`.
fn first_failure(bug: Bug, servers: u32) -> Option<(FuzzReport, Failure)> {
    failures(bug, servers).next()
}

#[test]
fn every_simple_bug_is_caught() {
    let caught = |bug, servers| first_failure(bug, servers).map(|(_, failure)| failure.name());
    assert_eq!(caught(Bug::AckBeforeFsync, 3), Some("L4"));
    assert_eq!(caught(Bug::NewLeaderAckBeforeFsync, 3), Some("L2"));
    assert_eq!(caught(Bug::EpochSentBeforeFsync, 3), Some("L1"));
    assert!(caught(Bug::HalfIsQuorum, 4).is_some());
}

/// Random faults alone almost never produce the orders that these bugs need.
#[test]
fn incidents_find_rare_bugs() {
    for (incident, bug, invariant) in [
        ("long-outage", Bug::VoteResetsTimer, "E5"),
        ("catch-up", Bug::OldLogKeptAfterSnap, "Z17"),
        ("client-races", Bug::TouchesWaitForPing, "K9"),
        ("boundaries", Bug::NoPauseDetection, "Q1"),
        ("boundaries", Bug::ZxidOutranksEpoch, "E2"),
    ] {
        let faults = FaultSet::NONE.with(Kind::Drawn(incident));
        let bugs = Bugs::default().with(bug);
        let mut failures = (1..=1000)
            .filter_map(|seed| fuzz::run(FuzzParams { bugs, faults, ..plan(3, seed) }).failure);
        assert!(failures.any(|failure| failure.name() == invariant), "{bug:?}");
    }
}

/// After an ignored failure, a server may use a file that its failed batch would have created.
#[test]
fn an_ignored_disk_failure_is_a_violation_and_not_a_panic() {
    let (bugs, faults) = (
        Bugs::default().with(Bug::FsyncErrorIgnored),
        FaultSet::ALL.with(Kind::Drawn("boundaries")),
    );
    let failure = (200_001..200_040)
        .find_map(|seed| fuzz::run(FuzzParams { bugs, faults, ..plan(3, seed) }).failure);
    assert_eq!(failure.map(|failure| failure.name()), Some("L4"));
}

#[test]
fn shrunk_failure_replays_in_cli_and_lab() {
    for bug in [Bug::EpochBeforeHistory, Bug::AckBeforeFsync, Bug::CommitAtNewLeader] {
        let (report, failure) = first_failure(bug, 3).expect("bug is detected");
        let short = fuzz::shrink(&report).expect("report has a failure").schedule;
        let (before, after) = (report.schedule.steps.len(), short.steps.len());
        assert!(after * 2 < before, "{bug:?}: {after} of {before} steps");
        let (again, at) = short.replay().expect("shrunk schedule still fails");
        assert_eq!((again.name(), at), (failure.name(), after), "{bug:?}");
        // Replay the file as the command line does.
        let file = zlab::encode(&short.to_zlab().expect("schedule exports")).expect("encodes");
        let opened = runs::open(&zlab::decode(&file).expect("decodes")).expect("run opens");
        assert!(opened.same, "{bug:?}");
        let broken = opened.played.timeline.world().violations();
        assert_eq!(broken.first().map(|violation| violation.invariant.id()), Some(failure.name()));
        // Replay the link as the web UI does.
        let link = zlab::to_link(&short.to_zlab().expect("schedule exports")).expect("encodes");
        let done = Lab::new().handle(Request::Open(Source::Zlab(link))).expect("run opens");
        assert_eq!(done.more, Payload::Value(true), "{bug:?}");
        assert_eq!(done.view.position, after as u64);
    }
}

#[test]
fn shrinks_failure_that_appears_after_healing() {
    let found = failures(Bug::AcksBeforeNewLeaderAck, 3).find_map(|(report, failure)| {
        let short = fuzz::shrink(&report).filter(|short| short.healing > 0)?;
        Some((report, failure, short))
    });
    let (report, failure, short) = found.expect("a failure appears only after healing");
    assert_eq!((failure.name(), short.failure.name()), ("E6", "E6"));
    let (before, after) = (report.schedule.steps.len(), short.schedule.steps.len());
    assert!(after * 2 < before, "{after} of {before} steps");
    let (again, at) = short.schedule.replay().expect("shrunk schedule still fails");
    assert_eq!((again.name(), at), ("E6", after));
}

/// Replays a schedule that the fuzzer once generated. No invariant may be violated, and all running
/// servers must end with the same state.
fn assert_converges(file: &[u8]) {
    let opened = runs::open(&zlab::decode(file).expect("decodes")).expect("run opens");
    assert!(opened.same, "the trace differs from the stored one");
    let mut world = opened.played.timeline.world().clone();
    assert_eq!(world.finish(), []);
    let states: Vec<_> =
        world.nodes().filter_map(|(_, node)| Some(node.process()?.database())).collect();
    assert!(states.len() > 1 && states.iter().all(|state| *state == states[0]));
}

/// In this schedule a follower's DIFF contains a reconfig that is older than the configuration in
/// NEWLEADER. `/zookeeper/config` must end up with the newer one, as on the other servers.
#[test]
fn older_reconfig_in_diff_does_not_overwrite_config_znode() {
    assert_converges(include_bytes!("schedules/older-reconfig-in-diff.zlab"));
}

/// In this schedule both followers lose power and elect a new leader. The old leader then proposes
/// to expire a session that has moved to them, and the session must survive.
#[test]
fn deposed_leader_cannot_expire_session() {
    assert_converges(include_bytes!("schedules/deposed-leader-expires-session.zlab"));
}

/// In this schedule a follower answers a ping just before the session's timeout, and its report
/// reaches the leader too late.
#[test]
fn expiry_may_race_with_report_of_follower() {
    assert_converges(include_bytes!("schedules/expiry-races-with-report.zlab"));
}

/// Server 2 has lost a write, and a server with its id then forwards another with the same xid.
#[test]
fn a_write_through_a_wrong_myid_is_not_taken_for_a_lost_one() {
    let run = zlab::decode(include_bytes!("wrong-myid-reuses-xid.zlab")).expect("decodes");
    let opened = runs::open(&run).expect("run opens");
    assert!(opened.same);
    assert_eq!(opened.played.timeline.world().violations(), []);
}
