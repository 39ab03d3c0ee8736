//! Tests that a harm names what has brought it about, and nothing that only happened beside it.

use serde_json::{Value, json};

use super::{START, ending_text, explain_harm, harm_of};
use crate::why::{lines_in, script_of, why_command, why_json};

fn text_of(harm: &Value) -> &str {
    harm["text"].as_str().expect("a text")
}

#[test]
fn an_outage_does_not_cut_short_the_time_without_a_connection() {
    let run = [
        "zablab script 2; given established; crash 1; c1: connect 1; advance 8s",
        "crash 2; advance 30s; start 1; advance 5s",
    ];
    let harm = harm_of(&run, "cannot-connect");
    assert!(harm["to_ms"].as_u64() > Some(38_000), "{harm:#}");
}

#[test]
fn a_server_that_halts_beside_a_harm_lends_it_no_departure() {
    let lock = "c1: lock /l; advance 1s; c2: lock /l; advance 1s; c1: pause";
    for fault in ["fill-disk 1", "fill-disk 3"] {
        let run = [START, lock, fault, "c2: create /x; advance 20s"];
        assert_ne!(harm_of(&run, "halted")["departures"], json!([]));
        assert_eq!(harm_of(&run, "two-holders")["departures"], json!([]), "{fault}");
        assert_eq!(harm_of(&run, "session-expired")["departures"], json!([]), "{fault}");
    }

    let run = [
        "zablab script 2; given servers 5; given established; c1: connect 2; advance 1s",
        "fill-disk 1; c1: create /x; advance 2s; power-off 5; advance 20s",
    ];
    assert_eq!(harm_of(&run, "no-leader")["departures"], json!([]));
}

#[test]
fn a_fault_that_prolongs_an_outage_is_a_cause_and_says_by_how_much() {
    let text = script_of(&[START, "slow-disk 1 2s; power-off 3; advance 40s"]);
    let result = why_json(&text);
    assert!(ending_text(&result).contains("for 14.3 s"), "{result:#}");
    assert_eq!(lines_in(&text, &result["causes"]), ["slow-disk 1 2s", "power-off 3"]);
    assert_eq!(result["causes"][0]["details"], json!(["Without it: 10.3 s instead of 14.3 s."]));
}

#[test]
fn a_failed_pipeline_does_not_hide_a_later_failure() {
    let text = script_of(&[
        START,
        "pause 1; c1: create /a sequential times 40; advance 12s",
        "isolate c2; c2: create /b; advance 7s; heal; advance 5s",
    ]);
    let harms = why_json(&text)["harms"].to_string();
    assert!(harms.contains("C2's create /b took effect, although"), "{harms}");
}

#[test]
fn a_client_that_an_outage_has_disconnected_does_not_share_an_earlier_harm() {
    let run =
        [START, "c3: connect 1 timeout 40s; advance 1s; crash 1; advance 5s; crash 2; advance 10s"];
    let harm = harm_of(&run, "cannot-connect");
    assert!(text_of(&harm).starts_with("C3 has lost its connection"), "{harm:#}");
    assert!(!text_of(&harm).contains("C1"), "{harm:#}");
}

#[test]
fn a_fault_that_ends_a_connection_is_a_cause_even_if_another_would_have_ended_it_later() {
    let text = script_of(&[
        "zablab script 2; given established; a: connect 1,2,3; b: connect 2,3,1; advance 1s",
        "a: create /k \"0\"; advance 1s; slow-disk 1 8s; slow-disk 2 3s; a: set /k \"1\"",
        "b: set /k \"2\"; advance 1s; crash 2 for 4s; delay 3->2 200ms; advance 40s",
    ]);
    let result = explain_harm(&text, 2);
    assert!(ending_text(&result).starts_with("B's setData /k"), "{result:#}");
    assert!(lines_in(&text, &result["causes"]).contains(&"crash 2 for 4s"), "{result:#}");
}

#[test]
fn faults_that_each_suffice_share_one_result() {
    let text = script_of(&[
        "zablab script 2; given servers 5; given established; a: connect 1,2; b: connect 3,4",
        "advance 1s; a: lock /l; advance 1s; b: lock /l; advance 1s; partition 1->5",
        "partition 2->5; advance 3s; crash 4 for 30s; a: create /x; advance 8s",
        "a: pause for 25s; slow-disk 3 200ms; advance 50s",
    ]);
    let result = explain_harm(&text, 3);
    let causes = ["partition 1->5", "partition 2->5", "a: pause for 25s"];
    assert_eq!(lines_in(&text, &result["causes"]), causes);
    assert_eq!(result["causes"][2]["details"], json!(["Without it: the same, 1."]));
    assert_eq!(result["joint"], json!(["Without all 3: none at 64.4 s."]));
}

#[test]
fn a_proposer_has_lost_its_messages_whether_or_not_it_crashes_later() {
    let start = "zablab script 2; given paxos acceptors 3; given paxos proposers 1; \
                 P1: prepare \"x\"; advance 100ms; crash A2; crash A3; P1: accept; advance 1s";
    for rest in ["start A2; start A3", "crash P1; start A2; start A3", "crash P1"] {
        let harm = harm_of(&[start, rest, "advance 10s"], "nothing-chosen");
        assert!(text_of(&harm).contains("last messages to A2 and A3 were lost"), "{harm:#}");
    }
}

#[test]
fn an_expiry_names_the_watches_that_it_has_ended() {
    for (read, had_watch) in [("a: get /k watch", true), ("a: get /k", false)] {
        let run = [
            "zablab script 2; given established; a: connect 1,2,3; b: connect 2; advance 1s",
            "a: create /k; advance 1s",
            read,
            "advance 1s; a: disconnect; b: set /k \"1\"; advance 16s; a: connect 1,2,3; advance 5s",
        ];
        let harm = harm_of(&run, "session-expired");
        assert_eq!(text_of(&harm).contains("A's watches ended"), had_watch, "{harm:#}");
    }
}

#[test]
fn an_outage_of_only_short_stages_has_causes() {
    let text = script_of(&[
        "zablab script 2; given group 1: 1; given group 2,3: 2; start all; advance 2s",
        "crash 2; advance 1s; crash all; start 2,3; advance 2s; start all; advance 5s",
    ]);
    let result = explain_harm(&text, 1);
    assert!(ending_text(&result).contains("could not commit any write for 3."), "{result:#}");
    assert_ne!(result["causes"], json!([]), "{result:#}");
}

#[test]
fn a_shared_result_names_its_faults_if_there_are_other_causes() {
    let start = "zablab script 2; given established; crash 1; advance 1s; isolate 2; advance 1s";
    let (_, output) = why_command(&script_of(&[start, "pause 2; advance 2s"]), &[]);
    let joint = "(line 5); S2 was paused (line 7)\n    Without both: 0 s.";
    assert!(output.contains(joint), "{output}");
}

#[test]
fn a_crash_that_does_harm_of_its_own_is_not_merged_with_the_damage_that_it_allows() {
    let text = script_of(&[
        START,
        "crash 2; advance 1s; crash 1; advance 20s; flip-byte 1 current-epoch at 0; start 1",
        "advance 10s; start 2; advance 10s",
    ]);
    let damage = "flip-byte 1 current-epoch at 0";
    assert_eq!(lines_in(&text, &explain_harm(&text, 1)["causes"]), [damage]);
    let outage = explain_harm(&text, 2);
    assert_eq!(lines_in(&text, &outage["causes"]), [damage, "crash 2", "crash 1"]);
}

#[test]
fn a_lasting_harm_is_not_dated_from_an_earlier_one_of_another_host() {
    let disks = "fill-disk 1; c2: create /a; advance 4s; fill-disk 2; c2: create /b; advance 1s";
    let start = "zablab script 2; given servers 5; given established; c2: connect 5; advance 1s";
    let halted = harm_of(&[start, disks], "halted");
    assert!(text_of(&halted).starts_with("S1 and S2 halted"), "{halted:#}");
    assert!(halted["from_ms"].as_u64() > Some(5000), "{halted:#}");

    let offline =
        harm_of(&[START, "isolate c2; advance 12s; isolate c1; advance 12s"], "cannot-connect");
    assert!(text_of(&offline).starts_with("C1 has lost its connection"), "{offline:#}");
    assert!(offline["from_ms"].as_u64() > Some(13_000), "{offline:#}");
}

#[test]
fn an_empty_queue_is_not_blamed_on_a_client_that_has_other_work() {
    let run = [START, "c2: create /other; advance 1s; c2: crash; c1: take /q; advance 20s"];
    assert_eq!(why_json(&script_of(&run))["harms"], json!([]));
}
