//! Tests that captions and endings name the departures from ZooKeeper that they depend on.

use serde_json::json;
use zablab_core::departure::Departure;
use zablab_sim::frames::FrameBuilder;
use zablab_sim::lab::transcript::{Outcome, Transcript};
use zablab_sim::script;

use crate::frames::{initial_world, steps_of};
use crate::support::{messages, read, repository, save, script_of, simulator};
use crate::truth::statements;

const DECISION: &str = include_str!("../../docs/develop/decisions/0015-departures.md");
const CONNECTED: &str = "given servers 3; given established; c1: connect 1 timeout 40s; advance 1s";

/// The sections that no run can show. "Departures in the lab" gives the reasons.
const UNMARKED: [&str; 5] = [
    "a-busy-server-extends-its-timeouts",
    "a-background-snapshot-yields-to-the-log",
    "votes-do-not-restart-the-longest-resend-timer",
    "some-log-records-are-copied",
    "departures-in-tls-between-servers",
];
/// The headings that describe no departure themselves.
const OTHER_HEADINGS: [&str; 4] = [
    "safer-defaults",
    "departures-that-avoid-a-bug-in-zookeeper",
    "departures-for-faulty-disks-pauses-and-special-settings",
    "departures-in-the-lab",
];

/// Returns a script whose lines are separated by semicolons.
fn lines(parts: &[&str]) -> String {
    script_of(&[&["zablab script 2"], parts].concat())
}

fn scenario(name: &str) -> String {
    read(repository(&format!("lessons/scenarios/{name}.txt")))
}

/// Returns true if a statement or a harm names a departure, in the JSON that the page receives.
fn is_shown(departure: Departure, script: &str) -> bool {
    let (mut world, names) = initial_world(script);
    let mut builder = FrameBuilder::new(&world, 0, &names);
    steps_of(script).iter().any(|step| {
        let events = world.execute(step);
        let frame = builder.frame_of_step(&world, step, &events);
        let mut harms = frame.situation.iter().flat_map(|it| it.harms());
        let is_named = statements(&frame).any(|it| it.departure() == Some(departure))
            || harms.any(|it| it.departures.contains(&departure));
        is_named && json!(frame).to_string().contains(departure.anchor())
    })
}

fn in_ending(script: &str) -> Vec<Departure> {
    let script = script::parse(script).expect("the script is valid");
    match Transcript::from_script(&script).expect("the script runs").outcome {
        Outcome::Ending(ending, _) => ending.departures,
        other => panic!("the run has no ending: {other:?}"),
    }
}

#[test]
fn every_section_of_the_decision_is_a_departure_or_is_known_to_be_unmarked() {
    let anchor = |heading: &str| {
        let letters = heading.to_lowercase().replace(['`', '\'', ','], "");
        letters.trim_start_matches(['#', ' ']).replace(' ', "-")
    };
    let mut sections: Vec<String> =
        DECISION.lines().filter(|line| line.starts_with("##")).map(anchor).collect();
    sections.retain(|it| !UNMARKED.contains(&&**it) && !OTHER_HEADINGS.contains(&&**it));

    let anchors: Vec<&str> = Departure::ALL.iter().map(|it| it.anchor()).collect();
    assert_eq!(sections, anchors);
    let messages = messages("endings");
    for anchor in anchors {
        assert!(messages.contains_key(&format!("departure.{anchor}")), "{anchor}");
    }
}

#[test]
fn a_run_shows_the_departure_that_it_meets() {
    let cases = [
        (Departure::ObserverVote, include_str!("scripts/departure-observer-old-leader.txt").into()),
        (Departure::SnapForGap, include_str!("scripts/departure-log-gap.txt").into()),
        (Departure::LateSnapshot, lines(&[CONNECTED, "crash 3; advance 2s"])),
        (Departure::ShortRetry, scenario("availability/blocked-quorum-port")),
        (
            Departure::StaleAck,
            lines(&[
                "given servers 5; given established; c: connect 5 timeout 40s; advance 1s",
                "hold 5->2 PROPOSAL; hold 5->3 PROPOSAL; hold 5->4 PROPOSAL; c: create /a",
                "advance 1s; reset 1 5; hold 5->1 PROPOSAL; advance 1s; release 5->2; advance 6s",
            ]),
        ),
        (
            Departure::RaisedEpoch,
            lines(&[
                "given log 1: (2,1); given current-epoch 1: 1; given accepted-epoch 1: 2; start 1",
            ]),
        ),
        (Departure::PendingReconfig, include_str!("scripts/departure-locked-out.txt").into()),
        (Departure::PendingReconfig, include_str!("scripts/departure-early-activation.txt").into()),
        (Departure::PendingReconfig, include_str!("scripts/departure-removed-quorum.txt").into()),
        (Departure::PendingReconfig, include_str!("scripts/departure-old-quorum-epoch.txt").into()),
        (Departure::EarlyTouch, lines(&[CONNECTED, "advance 3s; c1: get /; advance 1s"])),
        (Departure::PauseDetection, scenario("epochs/paused-leader")),
        (Departure::DurableApply, scenario("availability/hung-leader-disk")),
        (Departure::DurableApply, scenario("broadcast/slow-leader-disk")),
        (
            Departure::EarlyTimer,
            lines(&["given established; slow-disk all 7s; c: connect 1 timeout 4s; advance 9s"]),
        ),
        (Departure::FailedWrite, scenario("storage/fsync-failure")),
        (Departure::LostTransactions, scenario("storage/damaged-log-refuses-start")),
        (Departure::EmptyVoter, scenario("storage/wiped-server-abstains")),
        (Departure::ZeroWeight, include_str!("scripts/weights.txt").into()),
        (
            Departure::Backpressure,
            lines(&[
                CONNECTED,
                "c1: create /a bytes 500000; advance 1s; c1: get /a times 20; c1: pause for 5s",
                "advance 60s",
            ]),
        ),
        (Departure::RefusedStart, scenario("storage/disk-full")),
    ];
    let missing = cases.iter().filter(|(wanted, it)| !is_shown(*wanted, it));
    assert_eq!(missing.collect::<Vec<&(Departure, String)>>(), Vec::<&(_, _)>::new());
}

#[test]
fn ordinary_faults_mark_no_ending() {
    for faults in [
        "crash 2,3; advance 30s",
        // The followers replace a ZooKeeper leader too.
        "c1: create /a; pause 3 for 15s; advance 30s",
        // ZooKeeper refuses a wrong checksum too.
        "c1: create /n- sequential times 5; advance 1s; crash 2; flip-byte 2 record (1,3); start 2",
        // The outage is over before the disk fails.
        "c1: create /a; crash 2,3 for 9s; advance 20s; fail-disk 2; c1: create /b; advance 1s; \
         start 2; advance 2s",
        // The halted server has recovered before the next fault.
        "fail-disk 2; c1: create /a; advance 1s; start 2; advance 2s; crash 2,3; advance 30s",
    ] {
        assert_eq!(in_ending(&lines(&[CONNECTED, faults])), [], "{faults}");
    }
}

#[test]
fn an_ending_names_the_departure_behind_it() {
    for (departure, faults) in [
        (Departure::FailedWrite, "fail-disk 2; c1: create /a; advance 1s; crash 3; advance 9s"),
        (Departure::DurableApply, "slow-disk 1 8s; c1: create /a; advance 7s"),
        (Departure::PauseDetection, "pause all for 15s; advance 1s; c1: create /a; advance 30s"),
    ] {
        assert_eq!(in_ending(&lines(&[CONNECTED, faults])), [departure], "{faults}");
    }
}

#[test]
fn only_the_bands_that_meet_a_departure_name_it() {
    let script = lines(&[CONNECTED, "pause all for 9s; advance 1s; c1: get /; advance 30s"]);
    let path = save("departure-in-a-sweep.txt", script);
    let (_, output, _) =
        simulator(&["vary", &path, "--setting", "sync-limit", "--about", "leader", "--json"]);

    let json: serde_json::Value = serde_json::from_str(&output).expect("it prints JSON");
    let values = json["values"].as_array().expect("a sweep has values");
    let named = |value: Option<&serde_json::Value>| value.expect("a run")["departures"].to_string();
    assert_eq!(named(values.first()), format!("[{:?}]", Departure::PauseDetection.anchor()));
    assert_eq!(named(values.last()), "[]");
}
