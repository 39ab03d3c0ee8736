//! Tests of the question that a sweep answers, and of what it says beside the answer.

use serde_json::json;

use super::{PAXOS, WRITE, column, vary, vary_json};

#[test]
fn a_lost_session_is_the_question_even_if_an_earlier_write_is_interrupted() {
    let parts = [WRITE, "advance 1s; isolate c1 for 20s; advance 25s"];
    let result = vary_json(&parts, "--fault 1");
    assert_eq!(result["question"], "Does a client lose its session?");
    assert_eq!(column(&result["bands"], "text"), json!(["C1 loses its session."]));
    assert!(vary(&parts, "--fault 1").1.contains("Also try --about request"));
}

#[test]
fn a_harm_of_all_runs_is_said_once() {
    let parts = [WRITE, "advance 25ms; crash 3; advance 3s; crash 1 keep all; start 3; advance 5s"];
    let result = vary_json(&parts, "--fault 1 --about request");
    let unable = "C1 is still unable to connect, 44 s or more after the last action";
    assert_eq!(result["shared"], json!(["C1 loses its session", unable]));
    assert_eq!(result["notes"], json!([]));
    let texts = [
        "/a does not exist. C1 gets CONNECTIONLOSS.",
        "/a exists. C1 gets CONNECTIONLOSS.",
        "/a exists. C1 gets OK.",
    ];
    assert_eq!(column(&result["bands"], "text"), json!(texts));
}

#[test]
fn a_later_write_does_not_hide_what_became_of_the_interrupted_one() {
    let rest = "advance 1s; c1: set /a \"1\"; crash 3; advance 5s; c1: set /a \"2\"; advance 1s";
    let texts = [
        "The write has no effect. C1 gets CONNECTIONLOSS.",
        "The write takes effect. C1 gets CONNECTIONLOSS.",
        "The write takes effect. C1 gets OK.",
    ];
    assert_eq!(column(&vary_json(&[WRITE, rest], "--fault 1")["bands"], "text"), json!(texts));
}

#[test]
fn a_label_names_its_transaction_if_the_sweep_spans_several() {
    let script = "zablab script 2; given established; c1: connect 1,2; c1: create /a; advance 5s";
    let labels = [
        "C1 queues create /a until it is connected",
        "S3 sends COMMIT (1:1, createSession)",
        "S3 sends PROPOSAL (1:2, create /a)",
        "S3 sends COMMIT (1:2, create /a)",
    ];
    let bands = &vary_json(&[script, "crash 3"], "--fault 1")["bands"];
    assert_eq!(column(bands, "after"), json!(labels));
}

#[test]
fn a_later_fault_that_hits_another_role_is_pointed_out() {
    let rest = "advance 1s; pause 3 for 8s; advance 13s; pause 3 for 12s; advance 13s";
    let result = vary_json(&[WRITE, rest], "--setting sync-limit --about leader");
    let text = "“pause 3 for 12s” no longer hits the leader";
    assert_eq!(result["notes"][0], json!({ "first": 0, "last": 2, "text": text }));
}

#[test]
fn a_question_about_another_protocol_is_refused() {
    let (code, output) = vary(&[PAXOS, "crash 1"], "--fault 1 --about session");
    assert_eq!(code, Some(2));
    assert!(output.contains("the run has no such question"), "{output}");
}

#[test]
fn a_session_is_lost_with_the_transaction_that_has_created_it() {
    let run = "zablab script 2; given established; a: connect 3; crash 1; advance 1s; crash 2,3; \
               wipe 2; start 1,2; advance 3s";
    let result = vary_json(&[run], "--fault 1 --about session");
    assert!(result["bands"][0]["text"].to_string().contains("A loses its session."), "{result}");
}

#[test]
fn the_value_of_a_later_write_is_no_answer_about_a_failed_one() {
    let rest = "advance 1s; crash 3; c1: set /a \"1\"; advance 5s; c1: set /a \"2\"; advance 1s";
    let result = vary_json(&[WRITE, rest], "--setting sync-limit --about request");
    assert_eq!(result["values"][0]["text"], "The write has no effect. C1 gets CONNECTIONLOSS.");
}
