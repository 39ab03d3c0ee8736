//! Checks the value at which an answer changes against runs without a sweep.

use serde_json::{Value, json};
use zablab_sim::{runs, script};

use super::{column, rows, vary_json};
use crate::support::{pin, script_of};

const STALE_READ: &str = "zablab script 2; given established; c1: connect 1; c2: connect 2; \
    advance 1s; c1: create /a \"0\"; advance 1s; delay 3->2 #ms; c1: set /a \"1\"; advance 200ms; \
    c2: get /a; advance 5s";

fn row(result: &Value, value: u64) -> &Value {
    rows(result).iter().find(|row| row["value"] == value).expect("the value is shown")
}

/// Returns the only value at which the answer changes.
fn edge_of(result: &Value) -> u64 {
    let edges: Vec<&Value> = rows(result).iter().filter(|row| row["is_edge"] == true).collect();
    assert_eq!(edges.len(), 1, "{result}");
    edges[0]["value"].as_u64().expect("a whole number")
}

/// Plays a script without a sweep, and returns true if a condition holds at its end.
fn holds(parts: &[&str], condition: &str) -> bool {
    let text = format!("{}expect {condition}\n", script_of(parts));
    runs::play(&script::parse(&text).expect(&text), false).is_ok()
}

#[test]
fn an_edge_far_below_the_own_value_is_exact_and_has_round_values_around_it() {
    let result = vary_json(&[&STALE_READ.replace('#', "3000")], "--fault 1 --setting delay");
    let values = [50, 100, 150, 170, 200, 250, 300, 350, 400, 450, 500, 3000];
    assert_eq!(column(&result["values"], "value"), json!(values));

    let edge = edge_of(&result);
    let is_stale =
        |ms: u64| holds(&[&STALE_READ.replace('#', &ms.to_string())], "value(c2) == \"0\"");
    assert!(is_stale(edge) && !is_stale(edge - 1));
}

#[test]
fn an_edge_far_above_the_own_value_is_found() {
    let script = "given init-limit 2; given sync-limit 20; given established; crash 1,3; start 1; \
        slow-disk 1 24s";
    let result = vary_json(&["zablab script 2", script, "advance 60s"], "--setting init-limit");
    assert_eq!(result["about"], "outage");

    let recovers = |ticks: u64| {
        let script = script.replace("init-limit 2", &format!("init-limit {ticks}"));
        holds(&["zablab script 2", &script, "advance 200s"], "serving(1)")
    };
    let edge = edge_of(&result);
    assert!(edge > 10 && recovers(edge) && !recovers(edge - 1), "{result}");
}

#[test]
fn the_pinned_safe_timeout_holds_at_every_start_time_and_a_shorter_one_does_not() {
    let script = |timeout_ms: u64, shift_ms: u64| {
        let wait_ms = 160 + shift_ms;
        format!(
            "zablab script 2; given established; c1: connect 1 timeout {timeout_ms}ms; \
             advance 1s; c1: create /a; advance {wait_ms}ms; pause 3 for 8s; advance 20s"
        )
    };
    let keeps_session =
        |timeout_ms, shift_ms| holds(&[&script(timeout_ms, shift_ms)], "state(c1) == CONNECTED");
    let result = vary_json(&[&script(5000, 0)], "--setting session-timeout --about session");
    pin(
        "vary, for a timeout that is safe from 12 s on",
        result["conclusion"].as_str().expect("a text"),
    );
    assert!((0..12_000).step_by(250).all(|shift_ms| keeps_session(12_000, shift_ms)));

    let kept = (0..55).filter(|index| keeps_session(10_000, index * 182)).count() as u64;
    let (harmed, tried) = (&row(&result, 10_000)["harmed"], &row(&result, 10_000)["start_times"]);
    assert!(
        *tried == 55 && harmed.as_u64().is_some_and(|it| (it + kept).abs_diff(55) < 4),
        "{result}"
    );

    let edge = rows(&result).iter().find(|row| row["is_edge"] == true).expect("an edge");
    assert!(edge["changes_if_later_ms"].is_u64(), "{result}");
    for row in rows(&result) {
        let Some(shift_ms) = row["changes_if_later_ms"].as_u64() else { continue };
        let timeout_ms = row["value"].as_u64().expect("a time");
        assert_ne!(keeps_session(timeout_ms, 0), keeps_session(timeout_ms, shift_ms), "{row}");
        assert!(timeout_ms < 14_000, "{row}");
    }
}
