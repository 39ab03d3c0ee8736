//! Tests of the page's requests for sweeps and other reruns.

use serde_json::{Value, json};
use zablab_sim::lab::Lab;

use super::{WRITE, column};
use crate::support::{respond, script_of};
use crate::why::search_in_lab;

/// Plays a script, and returns the lab with the position at its end.
fn open(parts: &[&str]) -> (Lab, Value) {
    let mut lab = Lab::new();
    let response = respond(&mut lab, json!({ "do": "open", "played": script_of(parts) }));
    (lab, response["view"]["length"].clone())
}

fn data(lab: &mut Lab, request: Value) -> Value {
    let response = respond(lab, request);
    let text = response["data"].as_str().unwrap_or_else(|| panic!("{response}"));
    serde_json::from_str(text).expect("JSON")
}

fn sweep(lab: &mut Lab, end: &Value, mut request: Value, max_steps: u64) -> Value {
    request["do"] = "vary".into();
    request["branch"] = 0.into();
    request["position"] = end.clone();
    request["max_steps"] = max_steps.into();
    loop {
        let progress = data(lab, request.clone());
        if progress["is_done"] == true {
            return progress["sweep"].clone();
        }
        request["resume"] = true.into();
    }
}

#[test]
fn the_size_of_the_slices_does_not_change_a_sweep() {
    let (mut lab, end) = open(&[WRITE, "step 3; crash 3 for 1s"]);
    for topic in [json!({ "fault": 0 }), json!({ "fault": 0, "value": "duration" })] {
        assert_eq!(
            sweep(&mut lab, &end, topic.clone(), 37),
            sweep(&mut lab, &end, topic, 1_000_000)
        );
    }
}

#[test]
fn an_exchanged_fault_gives_the_bands_of_a_run_that_has_it() {
    let (mut lab, end) = open(&[WRITE, "crash 3; advance 12s; start 3"]);
    for (kind, server, faults) in [
        ("pause", 3, "pause 3; advance 12s; resume 3"),
        ("isolate", 1, "isolate 1; advance 12s; heal"),
        ("power-off", 1, "power-off 1; advance 12s; start 1"),
    ] {
        let topic = json!({ "fault": 0, "replace": { "kind": kind, "server": server } });
        let exchanged = sweep(&mut lab, &end, topic, 10_000);

        let (mut other, other_end) = open(&[WRITE, faults]);
        let written = sweep(&mut other, &other_end, json!({ "fault": 0 }), 10_000);
        for field in ["bands", "switches", "subject"] {
            assert_eq!(exchanged[field], written[field], "{kind}");
        }
    }
}

#[test]
fn the_offered_crash_gives_the_bands_of_a_run_that_has_it() {
    let (mut lab, end) = open(&[WRITE, "advance 1s"]);
    let offered = sweep(&mut lab, &end, json!({ "fault": 0 }), 10_000);
    assert_eq!(column(&offered["bands"], "tone"), json!(["absent", "uncertain", "ok"]));
    assert_eq!(offered["own"], Value::Null);

    let (mut other, other_end) = open(&[WRITE, "advance 1s; crash 3"]);
    assert_eq!(
        offered["bands"],
        sweep(&mut other, &other_end, json!({ "fault": 0 }), 10_000)["bands"]
    );
}

#[test]
fn a_watched_run_has_the_outcome_of_its_band() {
    let (mut lab, end) = open(&[WRITE, "advance 25ms; crash 3"]);
    let result = sweep(&mut lab, &end, json!({ "fault": 0 }), 10_000);
    assert_eq!(column(&result["bands"], "tone"), json!(["absent", "uncertain", "ok"]));

    let predicates =
        ["not exists(1, /a)", "exists(1, /a) and successes(c1) == 0", "successes(c1) == 1"];
    for (band, predicate) in result["bands"].as_array().expect("a list").iter().zip(predicates) {
        for point in [&band["first"], &band["last"]] {
            let picture =
                respond(&mut lab, json!({ "do": "variant", "point": point, "as": "picture" }));
            let time = &result["points"][point.as_u64().expect("an index") as usize]["value"];
            assert_eq!(&picture["frames"][0]["at_us"], time);

            data(&mut lab, json!({ "do": "variant", "point": point, "as": "branch" }));
            let answer = respond(&mut lab, json!({ "do": "check", "predicate": predicate }));
            assert_eq!(answer["value"], true, "{predicate}: {answer}");
        }
    }
}

#[test]
fn a_fault_on_an_idle_ensemble_can_be_moved_through_the_next_write() {
    for (wait, wanted, chosen, path) in [
        ("1s", "affected", "next", "/b"),
        ("1s", "previous", "previous", "/a"),
        ("25ms", "affected", "previous", "/a"),
        ("25ms", "next", "next", "/b"),
    ] {
        let rest = format!("advance {wait}; crash 3; advance 3s; c1: create /b");
        let (mut lab, end) = open(&[WRITE, &rest]);
        let result = sweep(&mut lab, &end, json!({ "fault": 0, "during": wanted }), 10_000);
        assert_eq!(result["during"], chosen);
        assert_eq!(column(&result["bands"], "tone"), json!(["absent", "uncertain", "ok"]));
        assert!(result["bands"][0]["facts"][0].to_string().contains(path), "{result}");
    }
}

#[test]
fn a_sweep_answers_the_question_of_the_chosen_harm() {
    let rest = "c1: create /e ephemeral; advance 1s; c1: pause for 20s; advance 25s; crash 2,3";
    let (mut lab, end) = open(&[WRITE, rest, "advance 5s"]);
    for (harm, question) in [("no-quorum ", "outage"), ("session-expired c0", "session")] {
        let topic = json!({ "fault": 0, "value": "duration", "harm": harm });
        assert_eq!(sweep(&mut lab, &end, topic, 100_000)["question"], question);
    }
}

#[test]
fn a_sweep_does_not_outlive_its_run() {
    let (mut lab, end) = open(&[WRITE, "crash 3"]);
    sweep(&mut lab, &end, json!({ "fault": 0 }), 10_000);
    let beyond = respond(&mut lab, json!({ "do": "variant", "point": 999, "as": "branch" }));
    assert!(beyond.to_string().contains("no such variant"), "{beyond}");

    respond(&mut lab, json!({ "do": "open", "script": "zablab script 2\ngiven servers 5" }));
    let stale = respond(&mut lab, json!({ "do": "variant", "point": 0, "as": "branch" }));
    assert!(stale.to_string().contains("no sweep"), "{stale}");
}

#[test]
fn a_run_without_a_cause_has_the_result_that_the_search_found() {
    let (mut lab, end) = open(&[
        "zablab script 2; given established; c1: connect 3; advance 1s; crash 1; c1: create /a",
        "advance 1s; crash 3; crash 2; wipe 2; start 2; start 1; advance 1s",
    ]);
    let explanation = search_in_lab(&mut lab, 0, &end);
    let suspects = explanation["suspects"].as_array().expect("a list");
    let causes: Vec<&Value> = suspects.iter().filter(|it| it["group"] == "alone").collect();
    assert!(causes.len() > 1, "{explanation}");

    for cause in causes {
        for form in ["link", "branch"] {
            let request = json!({
                "do": "without", "branch": 0, "position": end, "omit": cause["omit"], "as": form,
            });
            assert_eq!(cause["comparison"]["is_prevented"], true, "{cause}");
            assert_ne!(data(&mut lab, request)["ending"]["kind"], "write-lost", "{cause}");
        }
    }
}
