//! Tests of the search for the value at which an answer changes.

use serde_json::{Value, json};
use zablab_sim::{runs, script};

use super::{WRITE, column, vary_json};
use crate::why::script_of;

const STALE_READ: &str = "zablab script 2; given established; c1: connect 1; c2: connect 2; \
    advance 1s; c1: create /a \"0\"; advance 1s; delay 3->2 #ms; c1: set /a \"1\"; advance 200ms; \
    c2: get /a; advance 5s";

/// Returns the only value at which the answer changes.
fn edge_of(result: &Value) -> u64 {
    let rows = result["values"].as_array().expect("a list");
    let edges: Vec<&Value> = rows.iter().filter(|row| row["is_edge"] == true).collect();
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
fn a_client_of_a_silent_leader_waits_however_short_the_outage_is() {
    let script = "zablab script 2; given established; c1: connect 3,1 timeout 30s; advance 1s; \
        pause 3; advance 25s";
    let result = vary_json(&[script], "--setting sync-limit");
    let first = &result["values"][0];
    assert!(first["measure_ms"].as_u64().is_some_and(|ms| ms < 3000), "{first}");
    assert!(first["client_wait_ms"].as_u64().is_some_and(|ms| ms > 19_000), "{first}");
    assert!(result["caveats"].to_string().contains("the model leaves out"), "{result}");
}

#[test]
fn the_timeouts_that_only_some_runs_use_have_their_edges() {
    let pause = "advance 1s; c1: pause for 50s; advance 55s";
    let greedy = "zablab script 2; given established; c1: connect 1 timeout 100s";
    let edge = edge_of(&vary_json(&[greedy, pause], "--setting max-session-timeout"));
    assert!((48_000..=52_000).contains(&edge), "{edge}");

    let locks = "c2: connect 2; advance 1s; c1: lock /l for 3s; advance 1s; c2: lock /l within 1s";
    let edge = edge_of(&vary_json(&[WRITE, locks, "advance 5s"], "--setting lock-timeout"));
    assert!((2000..2500).contains(&edge), "{edge}");

    let partition = "advance 1s; partition 1 from 3 for 5s; advance 1s; c1: create /b; advance 9s";
    let edge = edge_of(&vary_json(&[WRITE, partition], "--setting tcp-timeout --about request"));
    assert!((3000..=5000).contains(&edge), "{edge}");
}

#[test]
fn a_snapshot_must_cross_its_link_within_init_limit() {
    let script = "zablab script 2; given data-size 4MB; given link-speed 1Mbit/s; \
        given established 2,3; crash 3; start 1; advance 30s";
    // initLimit is 20 s.
    for (setting, expected) in [("data-size", 2_500_000), ("link-speed", 1_600_000)] {
        let edge = edge_of(&vary_json(&[script], &format!("--setting {setting} --about outage")));
        assert!(edge.abs_diff(expected) < expected / 20, "{setting}: {edge}");
    }
}

#[test]
fn the_interval_between_starts_lengthens_an_outage() {
    let script = "zablab script 2; given established; crash all; advance 1s; start all";
    let result = vary_json(&[script], "--setting start-interval");
    let outages = column(&result["values"], "measure_ms");
    // The last server starts 100 ms later, and still wins the election.
    assert_eq!(column(&result["values"], "value")[2], 100);
    assert_eq!(outages[2].as_u64(), outages[1].as_u64().map(|ms| ms + 100), "{result}");
}

#[test]
fn a_client_waits_for_its_first_connection_too() {
    let script = "zablab script 2; given data-size 1GB; given established; crash 1; wipe 1; \
        start 1; c1: connect 1; advance 30s";
    let result = vary_json(&[script], "--setting sync-limit");
    let last = result["values"].as_array().and_then(|rows| rows.last()).expect("a row");
    assert!(last["client_wait_ms"].as_u64().is_some_and(|ms| ms > 8000), "{last}");
}
