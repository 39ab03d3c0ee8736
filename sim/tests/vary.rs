//! Tests of sweeps, through `zablab-sim vary`.

mod edges;
mod independent;
mod plotted;
mod questions;
mod requests;

use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};

use serde_json::{Value, json};

use crate::why::script_of;

const WRITE: &str = "zablab script 2; given established; c1: connect 1; advance 1s; c1: create /a";
const PAXOS: &str = "zablab script 2; given paxos acceptors 3; given paxos proposers 2";

/// Runs `zablab-sim vary` on a script, and returns its exit code and its output.
fn vary(parts: &[&str], flags: &str) -> (Option<i32>, String) {
    static FILE_COUNT: AtomicU32 = AtomicU32::new(0);
    let number = FILE_COUNT.fetch_add(1, Ordering::Relaxed);
    let path = format!("{}/vary-{}-{number}.txt", env!("CARGO_TARGET_TMPDIR"), std::process::id());
    std::fs::write(&path, script_of(parts)).expect("the file is written");

    let mut command = Command::new(env!("CARGO_BIN_EXE_zablab-sim"));
    let output = command.args(["vary", &path]).args(flags.split(' ')).output().expect("starts");
    let text = [output.stdout, output.stderr].concat();
    (output.status.code(), String::from_utf8_lossy(&text).into_owned())
}

fn vary_json(parts: &[&str], flags: &str) -> Value {
    let (code, output) = vary(parts, &format!("{flags} --json"));
    assert_eq!(code, Some(0), "{output}");
    serde_json::from_str(&output).expect(&output)
}

fn column(rows: &Value, field: &str) -> Value {
    rows.as_array().expect("a list").iter().map(|row| row[field].clone()).collect()
}

#[test]
fn a_moment_at_which_the_fault_has_no_effect_has_no_outcome() {
    let bands =
        &vary_json(&[WRITE, "advance 25ms; crash 2; wipe 2; start 2"], "--fault 2")["bands"];
    assert_eq!(bands[0]["text"], "The fault is not possible here.", "{bands:#}");
}

#[test]
fn answers_that_alternate_without_a_harm_have_no_threshold() {
    let start = "zablab script 2; given paxos acceptors 5; given paxos proposers 2; crash 5";
    let faults = "pause 4 for 30s; partition 3->P1; partition P2->2";
    let proposals = "P1: propose \"x\"; P2: propose \"y\"; advance 20s";
    let result = vary_json(&[start, faults, proposals], "--setting duration --fault 2");
    assert!(result["values"].to_string().contains("“y” is chosen"), "{result:#}");
    assert!(!result["conclusion"].to_string().contains("From"), "{result:#}");
}

#[test]
fn a_leader_crash_during_a_write_has_three_bands_wherever_the_script_has_it() {
    for rest in ["crash 3", "advance 25ms; crash 3; advance 5s", "advance 9s; crash 3; step 2"] {
        let bands = &vary_json(&[WRITE, rest], "--fault 1")["bands"];
        let start = bands[0]["start_ms"].as_u64().expect("a time");
        assert_eq!(column(bands, "start_ms"), json!([start, start + 20, start + 41]), "{rest}");
        assert_eq!(
            column(bands, "after"),
            json!(["C1 sends create /a", "S3 sends PROPOSAL", "S3 sends COMMIT"])
        );
        let texts = [
            "/a does not exist. C1 gets CONNECTIONLOSS.",
            "/a exists. C1 gets CONNECTIONLOSS.",
            "/a exists. C1 gets OK.",
        ];
        assert_eq!(column(bands, "text"), json!(texts));
    }
}

#[test]
fn only_an_acknowledgment_before_fsync_gives_a_red_band() {
    let red = |bug: &str| {
        let parts = ["given fsync-time 80ms", bug, WRITE, "power-off all; start 1,2"];
        column(&vary_json(&parts, "--fault 1 --about request")["bands"], "breaks_guarantee")
    };
    assert_eq!(red("given bug M32"), json!([false, true, false]));
    assert_eq!(red(""), json!([false, false, false]));
}

#[test]
fn the_leader_is_the_outcome_if_nothing_else_differs() {
    // The pause gives every run an outage.
    let pause = "advance 5s; pause all for 4s; advance 10s";
    let result =
        vary_json(&["zablab script 2; start all; step 5; crash 3 for 2s", pause], "--line 4");
    let texts = column(&result["bands"], "text").to_string();
    assert!(texts.contains("S1 leads.") && texts.contains("S2 leads."), "{texts}");
}

#[test]
fn a_fault_before_all_activity_is_tried_during_the_next_request() {
    let rest = "isolate P1; P1: propose \"x\"; advance 1s; P2: propose \"y\"";
    let result = vary_json(&[PAXOS, rest], "--fault 1");
    let texts = column(&result["bands"], "text").to_string();
    assert!(texts.starts_with("[\"“y” is chosen.") && texts.contains("“x” is chosen."), "{texts}");
}

#[test]
fn the_length_of_an_outage_does_not_divide_a_band() {
    let rest = "advance 1s; crash 2,3 for 9s; advance 1s; c1: create /b";
    let values =
        &vary_json(&[WRITE, rest], "--fault 1 --setting duration --about outage")["values"];
    assert_ne!(values[5]["measure_ms"], values[6]["measure_ms"]);
    assert_eq!(values[5]["text"], values[6]["text"]);
}

#[test]
fn a_line_without_a_fault_is_refused_with_the_lines_that_have_one() {
    for line in [0, 1, 4, 5, 7, 99] {
        let (code, output) = vary(&[WRITE, "crash 3; start 3"], &format!("--line {line}"));
        assert_eq!(code, Some(2));
        assert!(output.contains(&format!("line {line} injects no fault")), "{output}");
        assert!(output.contains("--line 6  (crash 3)"), "{output}");
    }
}

#[test]
fn a_keyword_selects_the_only_such_fault() {
    let parts = [WRITE, "pause 1; advance 1s; slow-disk 3 1s; advance 1s; c1: pause"];
    assert_eq!(
        vary_json(&parts, "--fault slow-disk --setting slow-disk"),
        vary_json(&parts, "--fault 2 --setting disk-latency")
    );

    for (keyword, problem) in [("pause", "are 2 `pause` faults"), ("wipe", "no `wipe` fault")] {
        let (code, output) = vary(&parts, &format!("--fault {keyword}"));
        assert_eq!(code, Some(2));
        assert!(output.contains(problem) && output.contains("--line 6  (pause 1)"), "{output}");
    }
}

#[test]
fn only_the_values_of_the_run_are_offered() {
    for (parts, flags) in [
        ([PAXOS, "crash 1"], "--setting sync-limit"),
        ([WRITE, "crash 1"], "--setting duration --fault 1"),
        ([WRITE, "isolate 1"], "--setting servers"),
        ([WRITE, "fill-disk all"], "--setting servers"),
        ([WRITE, "slow-disk all 4s"], "--setting disk-latency"),
        (["zablab script 2", "start all"], "--setting session-timeout"),
    ] {
        let (code, output) = vary(&parts, flags);
        assert_eq!(code, Some(2), "{output}");
        assert!(output.contains("cannot vary") && output.contains("--setting delay"), "{output}");
    }
}

#[test]
fn a_pause_stops_writes_until_it_ends_or_sync_limit_passes() {
    for pause in ["pause 3 for 5s", "pause 3; advance 5s; resume 3"] {
        let parts = [WRITE, "advance 1s", pause];
        let by_limit = &vary_json(&parts, "--setting sync-limit")["values"];
        assert!(by_limit[0]["measure_ms"].as_u64().is_some_and(|ms| ms < 3000), "{by_limit}");
        assert_eq!(by_limit[0]["text"], "There is a new election.");
        assert_eq!(by_limit[9]["measure_ms"], 5000);
        assert_eq!(by_limit[9]["text"], "The leader stays.");

        let by_length = &vary_json(&parts, "--setting duration --fault 1 --about leader")["values"];
        for row in &by_length.as_array().expect("a list")[..4] {
            assert_eq!(row["measure_ms"], row["value"], "{pause}");
        }
        assert_eq!(by_length[9]["text"], "There is a new election.");
    }
}

#[test]
fn a_write_takes_six_delays_and_one_fsync_however_slowly_the_ensemble_starts() {
    let script = "zablab script 2; start all; run until serving(1) and serving(2) within 9s; \
        c1: connect 1; run until state(c1) == CONNECTED within 9s; c1: create /a";
    for (setting, factor, rest) in [("delay", 6, 1), ("disk-latency", 1, 60)] {
        let result = vary_json(&[script], &format!("--setting {setting}"));
        for row in result["values"].as_array().expect("a list") {
            assert_eq!(row["measure_ms"], row["value"].as_u64().expect("a time") * factor + rest);
        }
    }
}

#[test]
fn it_takes_five_servers_to_tolerate_two_crashes() {
    let script = "zablab script 2; start 1..3; advance 2s; crash 1,2";
    let values = &vary_json(&[script], "--setting servers")["values"];
    assert_eq!(column(values, "value"), json!([2, 3, 4, 5, 6, 7]));
    assert_eq!(column(values, "measure_ms"), json!([null, null, null, 0, 0, 0]));
}
