//! Tests that a harm's history has what a reader needs, and a comparison what it measured.

use serde_json::{Value, json};

use super::{START, explain_harm};
use crate::why::{account_in, lines_in, script_of, why_command, why_json};

/// Explains the first harm of a kind.
fn explain_kind(text: &str, kind: &str) -> Value {
    let harms = why_json(text)["harms"].clone();
    let index = harms.as_array().expect("a list").iter().position(|it| it["kind"] == kind);
    explain_harm(text, index.unwrap_or_else(|| panic!("{harms:#}")) + 1)
}

#[test]
fn a_history_tells_what_was_awaited_and_what_ended_the_wait() {
    for (actions, kind, parts) in [
        (
            "power-off 3; advance 20s",
            "no-leader",
            &["their syncLimit timers run", "time out waiting for S3", "S2 starts serving"][..],
        ),
        (
            "crash 1; advance 2s; pause 2 for 30s; advance 90s",
            "no-quorum",
            &["S2 is paused", "S2 resumes", "timer for resending its vote runs", "starts serving"],
        ),
        (
            "stall-requests 3; advance 5s; crash 1,3; advance 5s",
            "no-quorum",
            &["S3 still sends heartbeats", "S1 and S3 crash"],
        ),
        (
            "advance 5s; isolate 3; advance 15s",
            "session-expired",
            &[
                "last moves the deadline",
                "A partition",
                "has no working quorum",
                "no heartbeat before",
            ],
        ),
        ("hold 1->3 PING; advance 30s", "session-expired", &["its messages do not reach S3"]),
        (
            "c3: connect 1 timeout 40s; advance 1s; crash 1 for 9s; advance 15s",
            "cannot-connect",
            &["C3 loses its connection", "S1 is down", "C3 connects to S1"],
        ),
        (
            "c1: move-to 3; advance 2s; isolate 3; c1: create /a; advance 30s",
            "write-failed",
            &["C1 calls create /a", "CONNECTIONLOSS", "C1's create /a is lost"],
        ),
        (
            "stall-requests 3 for 25s; c1: create /a; advance 45s",
            "write-failed",
            &["CONNECTIONLOSS", "C1's create /a is rejected", "SESSIONMOVED"],
        ),
        (
            "c2: create /a; advance 1s; delay 3->1 2s; c2: set /a \"x\"; advance 500ms; \
             c1: get /a; advance 3s",
            "stale-read",
            &["C2 calls setData /a", "S3 commits", "C1 calls getData /a"],
        ),
        (
            "crash 1; advance 2s; c2: create /a; advance 1s; crash 2,3; wipe 2; start 1,2; \
             advance 3s; start 3; advance 3s",
            "write-lost",
            &["S2 and S3 have a copy", "is wiped", "S3 has a copy", "wins", "No server has a copy"],
        ),
    ] {
        let account = account_in(&explain_kind(&script_of(&[START, actions]), kind));
        let mut rest = &account[..];
        for part in parts {
            let found =
                rest.find(part).unwrap_or_else(|| panic!("no {part:?} in order: {account}"));
            rest = &rest[found..];
        }
    }
}

#[test]
fn the_fault_that_ends_an_outage_is_a_remedy_and_no_cause() {
    let text = script_of(&[START, "stall-requests 3; advance 20s; crash 3; advance 10s"]);
    let result = explain_kind(&text, "no-leader");
    assert_eq!(lines_in(&text, &result["causes"]), ["stall-requests 3"]);
    assert_eq!(lines_in(&text, &result["remedies"]), ["crash 3"]);
    assert_eq!(
        result["remedies"][0]["details"],
        json!(["Without it: still not over after 180 s."])
    );
}

#[test]
fn a_rerun_in_which_an_own_rule_acts_is_marked() {
    let text = script_of(&[START, "slow-disk 1 3s; slow-disk 2 4s; c1: create /a; advance 20s"]);
    let result = explain_kind(&text, "request-delayed");
    assert!(result["irrelevant"].to_string().contains("waits for its own disk"), "{result:#}");
}

#[test]
fn a_refusal_to_start_does_not_cite_the_rule_of_another_server() {
    let faults = "fail-disk 3; c1: create /a; advance 2s; crash 1; flip-byte 1 current-epoch at 0";
    let text = script_of(&["given servers 5", START, faults, "start 1; advance 9s"]);
    let result = explain_kind(&text, "start-refused");
    assert_eq!(result["ending"]["departures"], json!([]));
}

#[test]
fn the_command_prints_the_other_reruns_on_request() {
    let text = script_of(&[START, "jump-clock 1 5s; power-off 3; advance 20s"]);
    let same = "Without it: the same, 10.";
    assert!(!why_command(&text, &[]).1.contains(same));
    assert!(why_command(&text, &["--details"]).1.contains(same));
}

#[test]
fn a_crash_is_told_once() {
    let text = script_of(&[START, "c1: create /a; advance 15ms; crash 2,3; advance 9s"]);
    let account = account_in(&explain_kind(&text, "no-quorum"));
    assert_eq!(account.matches("crash").count(), 1, "{account}");
}

#[test]
fn of_equal_requests_the_slow_one_is_measured() {
    let text = script_of(&[START, "slow-disk 1,2 4s; c1: set / \"x\" times 3; advance 20s"]);
    let result = explain_kind(&text, "request-delayed");
    assert!(account_in(&result).contains("wait 8.1 s"), "{result:#}");
    assert!(result["measured"].to_string().contains("OK after 8.1 s"), "{result:#}");
}

#[test]
fn a_server_that_joins_after_the_end_is_measured_until_then() {
    let text = script_of(&[START, "isolate 1 for 30s; advance 20s"]);
    let measured = explain_kind(&text, "cut-off")["measured"].to_string();
    assert!(measured.contains("if the run goes on") && !measured.contains("still"), "{measured}");
}

#[test]
fn a_fact_has_the_whole_period_in_which_it_was_true() {
    let text = script_of(&[START, "crash 1; advance 3s; crash 2 for 9s; advance 20s"]);
    let result = explain_kind(&text, "no-quorum");
    let rows = result["history"].as_array().expect("a list");
    let row = rows.iter().find(|it| it["text"] == "S1 is down.").expect("a row");
    assert_eq!([&row["from_ms"], &row["to_ms"]], [1362, 24_362], "{result:#}");
}

#[test]
fn an_outage_names_the_snapshots_that_it_waits_for() {
    let sizes = "given data-size 4GB; given link-speed 100Mbit/s";
    let faults = "crash 1; wipe 1; start 1; advance 25s; crash 2; advance 50s";
    let account = account_in(&explain_kind(&script_of(&[sizes, START, faults]), "retry-loop"));
    for part in ["S1 needs 320 s to receive a snapshot", "S3 needs 20 s to write a snapshot"] {
        assert!(account.contains(part), "{account}");
    }
}

#[test]
fn an_expiry_lasts_until_its_znode_is_deleted() {
    let faults = "c1: create /e \"x\" ephemeral; advance 1s; stall-requests 3 for 25s; \
                  c1: pause for 14s; advance 40s";
    let account = account_in(&explain_kind(&script_of(&[START, faults]), "session-expired"));
    assert!(account.contains("applies the end of C1's session"), "{account}");
}

#[test]
fn an_expiry_after_a_pause_does_not_cite_the_reports_that_waited() {
    let client = "c3: connect 1 timeout 5s; advance 1s; pause 3 for 8s; advance 25s";
    let output = why_command(&script_of(&[START, client]), &[]).1;
    assert!(output.contains("no heartbeat before") && !output.contains("own rule"), "{output}");
}

#[test]
fn a_cause_before_the_harm_is_in_its_history() {
    let text = script_of(&[START, "crash 1; advance 9s; crash 2 for 9s; advance 20s"]);
    let history = explain_kind(&text, "no-quorum")["history"].to_string();
    assert!(history.contains("S1 crashes"), "{history}");
}

#[test]
fn a_fault_has_no_period_that_is_only_that_of_a_wait() {
    let faults = "packet-loss 5->1 60; delay 5->2 3s; firewall 3->5; pause 4 for 20s; advance 60s";
    let result = explain_harm(&script_of(&["given servers 5", START, faults]), 1);
    let rows = result["history"].as_array().expect("a list");
    let texts: Vec<&str> = rows.iter().filter_map(|it| it["text"].as_str()).collect();
    assert!(texts.iter().any(|it| it.contains("S5's messages to S2")), "{result:#}");
    assert!(!texts.iter().any(|it| it.starts_with("S5's messages to S2 take")), "{result:#}");
}

#[test]
fn an_expiry_without_a_quorum_names_who_has_logged_it() {
    let client = "c3: connect 1,2,3,4,5 timeout 8s; advance 1s; c3: lock /l; advance 1s";
    let faults = "crash 2; partition 1->5; partition 3->5; advance 30s";
    let text = script_of(&["given servers 5", START, client, faults]);
    let account = account_in(&explain_harm(&text, 2));
    assert!(account.contains("S1, S3 and S4 log 1:"), "{account}");
}

#[test]
fn an_outage_after_a_reconfig_names_the_voters() {
    let settings = "given servers 5; given reconfig on; given skip-acl on";
    let faults = "c1: reconfig leaving 2,3; advance 5s; crash 1,4; advance 20s";
    let account = account_in(&explain_kind(&script_of(&[settings, START, faults]), "no-quorum"));
    assert!(account.contains("the voters are now S1, S4 and S5"), "{account}");
}
