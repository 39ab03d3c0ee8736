//! Tests of the values that a sweep shows, and of the marks beside them.

use serde_json::{Value, json};
use zablab_sim::{runs, script};

use super::{PAXOS, WRITE, vary, vary_json};
use crate::why::script_of;

/// The winner of an election loses power, while its followers are connecting to it.
const UNREACHABLE_WINNER: &str = "zablab script 2; given init-limit 150; given servers 5; \
    given established; advance 2s; crash 5; \
    run until role(1) == FOLLOWING and leader(1) == 4 within 5s; power-off 4; advance 80s";
const CONNECT_TIMER: &str = "three-timers-start-or-end-earlier";

fn rows(result: &Value) -> &[Value] {
    result["values"].as_array().expect("a list")
}

fn row(result: &Value, value: u64) -> &Value {
    rows(result).iter().find(|row| row["value"] == value).expect("the value is shown")
}

#[test]
fn runs_with_the_same_answer_are_shown_if_their_times_differ() {
    let result = vary_json(&[UNREACHABLE_WINNER], "--setting init-limit");
    let outage_ms = |ticks| row(&result, ticks)["measure_ms"].as_u64().expect("the outage ends");
    assert!(outage_ms(1) < 3000 && outage_ms(150) > 75_000, "{result}");
    assert!((20_000..21_000).contains(&outage_ms(10)), "{result}");

    // Only the plateau is due to the limit on connection attempts.
    assert_eq!(row(&result, 10)["run_departures"], json!([]));
    assert_eq!(row(&result, 150)["run_departures"], json!([CONNECT_TIMER]));
}

#[test]
fn runs_with_the_same_times_are_left_out() {
    let result = vary_json(&[WRITE, "advance 1s; crash 1; advance 1s"], "--setting sync-limit");
    // The ten round values, and the largest that was tried.
    assert_eq!(rows(&result).len(), 11, "{result}");
}

#[test]
fn the_default_of_every_setting_is_shown() {
    for (given, setting, default) in [
        ("given sync-limit 90", "sync-limit", 5),
        ("given init-limit 90", "init-limit", 10),
        ("given tick 9s", "tick-time", 2000),
        ("given delay 90ms", "delay", 10),
        ("given fsync-time 90ms", "disk-latency", 1),
        ("", "session-timeout", 10_000),
    ] {
        let rest = "given established; c1: connect 1 timeout 33s; advance 2s";
        let result = vary_json(&["zablab script 2", given, rest], &format!("--setting {setting}"));
        let defaults = rows(&result).iter().filter(|row| row["is_default"] == true);
        assert_eq!(
            Vec::from_iter(defaults.map(|row| &row["value"])),
            [&json!(default)],
            "{setting}"
        );
    }
}

#[test]
fn a_result_of_the_disk_rule_says_that_zookeeper_can_differ() {
    let rest = "advance 1s; slow-disk 3 30s; c1: create /b; advance 35s";
    let (_, output) = vary(&[WRITE, rest], "--fault 1 --setting disk-latency");
    let warning =
        "ZooKeeper's result can differ. Zablab's own rule: a server waits for its own disk";
    assert!(output.contains("new election") && output.contains(warning), "{output}");
}

#[test]
fn a_timeout_that_is_only_just_enough_fails_if_the_pause_begins_later() {
    let script = |timeout_ms: u64, shift_ms: u64| {
        let wait_ms = 160 + shift_ms;
        format!(
            "zablab script 2; given established; c1: connect 1 timeout {timeout_ms}ms; \
             advance 1s; c1: create /a; advance {wait_ms}ms; pause 3 for 8s; advance 20s"
        )
    };
    let keeps_session = |timeout_ms, shift_ms| {
        let text = script_of(&[&script(timeout_ms, shift_ms), "expect state(c1) == CONNECTED"]);
        runs::play(&script::parse(&text).expect(&text), false).is_ok()
    };
    let result = vary_json(&[&script(5000, 0)], "--setting session-timeout --about session");
    let conclusion = result["conclusion"].as_str().expect("a text");
    assert!(conclusion.starts_with("From 12 s on, at every start time"), "{result}");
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

#[test]
fn a_safe_timeout_does_not_depend_on_when_the_client_connected() {
    for connect_ms in [1, 900, 1500] {
        let script = format!(
            "zablab script 2; given established; advance {connect_ms}ms; c1: connect 1; \
             advance 200ms; c1: lock /l; advance 1200ms; c1: pause for 5384ms; advance 20s"
        );
        let (_, output) = vary(&[&script], "--setting session-timeout --about session");
        assert!(output.contains("From 8 s on, at every start time"), "{output}");
        assert!(output.contains("the length of C1's pause is 5.384 s"), "{output}");
    }
}

#[test]
fn a_server_that_waits_to_resend_its_vote_is_not_left_out() {
    let script = "zablab script 2; given servers 5; given reconfig on; given skip-acl on; \
        given established; a: connect 1,2; advance 1s; crash 3; a: reconfig leaving 4; \
        advance 3s; crash 2 for 20s; advance 3s; a: create /x; advance 50s";
    let (_, output) = vary(&[script], "--line 11 --setting duration --about server");
    assert!(output.contains("joins it later") && !output.contains("S4 is left out"), "{output}");
}

#[test]
fn a_measurement_that_is_not_over_says_for_how_long_it_was_watched() {
    let script =
        "zablab script 2; given established; crash 1; advance 3s; pause 2 for 14s; advance 30s";
    let result = vary_json(&[script], "--fault 2 --setting duration --about outage");
    assert!(rows(&result).iter().all(|row| row["measure_ms"].is_u64()), "{result}");

    let (_, output) = vary(&[script, "crash 2"], "--setting sync-limit --about outage");
    assert!(output.contains("unable to commit, 150 s or more after the last action"), "{output}");
    assert!(output.contains("not yet after"), "{output}");
}

#[test]
fn a_run_without_a_write_has_no_latency() {
    let parts = [WRITE, "advance 1s; slow-disk 1 2s; advance 5s"];
    let (_, output) = vary(&parts, "--fault 1 --setting disk-latency --measure latency");
    assert!(output.contains("nothing to measure") && !output.contains("not yet"), "{output}");
}

#[test]
fn the_size_of_a_quorum_needs_no_margin() {
    let script = "zablab script 2; start 1..3; advance 2s; crash 1,2";
    let (_, output) = vary(&[script], "--setting servers");
    assert!(output.contains("changes at 5") && !output.contains("timing"), "{output}");
}

#[test]
fn the_headline_names_the_values_with_the_least_harm() {
    let script = "zablab script 2; given sync-limit 2; given established; advance 1s; crash 1; \
        slow-disk 2 5s; advance 12s; start 1; advance 30s";
    let result = vary_json(&[script], "--fault 2 --setting disk-latency --about outage");
    let conclusion = result["conclusion"].as_str().expect("a text");
    assert!(conclusion.starts_with("Up to ") && conclusion.ends_with("has no outage"), "{result}");
    assert_eq!(row(&result, 10_000)["harmed"], row(&result, 10_000)["start_times"]);
    assert!(result.to_string().contains("Slow writes that still commit"), "{result}");

    let duel = "slow-disk 1 2s; crash 2; P1: propose \"x\"; advance 50ms; P2: propose \"y\"";
    let (_, output) = vary(&[PAXOS, duel], "--fault 1 --setting disk-latency --about chosen");
    assert!(!output.contains("was tried: No value is chosen"), "{output}");
    assert!(output.contains("not yet after") && !output.contains("no reply"), "{output}");
}

#[test]
fn the_counts_and_notes_of_a_value_say_which_start_times_they_cover() {
    let script = "zablab script 2; given established; c1: connect 1 timeout 6s; c2: connect 2; \
        advance 1s; pause 3 for 8s; advance 20s";
    let flags = "--fault 1 --setting duration --about";
    let result = vary_json(&[script], &format!("{flags} session"));
    let texts = || rows(&result).iter().filter_map(|row| row["text"].as_str());
    assert!(texts().any(|it| it.contains(" at another ")), "{result}");
    assert!(texts().all(|it| it.matches("start times").count() <= 1), "{result}");

    let (_, output) = vary(&[script], &format!("{flags} leader"));
    assert!(output.contains(", with this run's start time: C1"), "{output}");
}

#[test]
fn a_run_continues_until_its_clients_are_back_after_a_long_outage() {
    let script = "zablab script 2; given established; a: connect 1,2; a: create /e; advance 1s; \
        block-port 1,2 election for 40s; crash 3; advance 1s; a: set /e \"2\"; advance 60s";
    let (_, output) = vary(&[script], "--fault 1 --setting duration");
    assert!(output.contains("A client's wait") && !output.contains("not yet"), "{output}");
}
