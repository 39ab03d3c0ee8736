//! Tests that captions and endings name the departures from ZooKeeper that they depend on.

use zablab_core::departure::Departure;
use zablab_sim::lab::messages::Source;
use zablab_sim::lab::transcript::{Outcome, Transcript};
use zablab_sim::script;

use crate::support::{frames, open, read, repository, save, simulator};

const DECISION: &str = include_str!("../../docs/develop/decisions/0015-departures.md");
const MESSAGES: &str = include_str!("../../messages/en/endings.json");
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
    format!("zablab script 2; {}\n", parts.join("; ")).replace("; ", "\n")
}

fn scenario(name: &str) -> String {
    read(repository(&format!("lessons/scenarios/{name}.txt")))
}

/// Returns the names of all departures in the frames that the page receives.
fn in_frames(script: &str) -> Vec<&'static str> {
    let (mut lab, opened) = open(Source::Played(script.to_owned()));
    let rest = frames(&mut lab, 0, 0, opened.view.length);
    let json = serde_json::to_string(&rest).expect("frames can be serialized");
    Departure::ALL.iter().map(|it| it.anchor()).filter(|it| json.contains(it)).collect()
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
    for anchor in anchors {
        assert!(MESSAGES.contains(&format!("\"departure.{anchor}\"")), "{anchor}");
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
    let missing = cases.iter().filter(|(wanted, it)| !in_frames(it).contains(&wanted.anchor()));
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

#[test]
fn an_outage_that_ends_with_a_network_repair_says_that_tcp_recovers_later() {
    for (faults, is_early) in [
        ("firewall 1->2; crash 3; advance 30s; heal", true),
        ("firewall 1->2 for 30s; crash 3; advance 30s", true),
        ("partition 1 from 2; crash 3; advance 30s; heal 1 from 2", true),
        ("block-port all quorum; advance 20s; unblock-port all quorum", true),
        // A proxy that resumes forwarding needs no retransmission.
        ("partition 1->2; crash 3; advance 30s; heal", false),
        ("firewall 1->2 for 2s; advance 9s; crash 2,3; advance 9s; start 3", false),
    ] {
        let path = save("early-recovery.txt", lines(&[CONNECTED, faults, "advance 40s"]));
        let (_, told, _) = simulator(&["run", &path, "--narrate"]);

        assert!(told.contains("could not commit any write for"), "{faults}: {told}");
        assert_eq!(told.contains("its next retransmission"), is_early, "{faults}: {told}");
    }
}
