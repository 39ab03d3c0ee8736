//! The marks in the response that opens a played script.

use serde_json::{Value, json};
use zablab_sim::lab::Lab;

use crate::support::respond;

/// The partition and the held messages take several steps for one move.
const SCRIPT: &str = "zablab script 2\ngiven servers 3\nmark cold\nhold 1->2 *\nstart all\n\
    advance 1s\nmark question\npartition 3 from 1,2\nmark apart\nadvance 1s\nmark after\n";

fn play(script: &str) -> Value {
    respond(&mut Lab::new(), json!({ "do": "open", "played": script }))
}

/// Finds a mark's position by playing the lines before it.
fn expected_mark(name: &str) -> Value {
    let (before, _) = SCRIPT.split_once(&format!("mark {name}")).expect("the mark exists");
    json!([name, play(before)["view"]["length"]])
}

#[test]
fn a_played_script_has_its_marks_in_order() {
    let expected = ["cold", "question", "apart", "after"].map(expected_mark);
    assert_eq!(play(SCRIPT)["marks"], json!(expected));
    assert_eq!(play("zablab script 2\nstart all\n")["marks"], json!([]));
}

#[test]
fn an_exercise_has_no_marks_in_its_hidden_future() {
    let response =
        play(&SCRIPT.replace("given servers", "given title \"Who leads?\"\ngiven servers"));
    assert_eq!(response["marks"], json!(["cold", "question"].map(expected_mark)), "{response}");
}

#[test]
fn other_responses_have_no_marks() {
    let lab = &mut Lab::new();
    assert!(respond(lab, json!({ "do": "open", "played": SCRIPT }))["marks"].is_array());
    for request in [
        json!({ "do": "view" }),
        json!({ "do": "open", "played": "no such command" }),
        json!({ "do": "open", "script": SCRIPT }),
    ] {
        assert_eq!(respond(lab, request).get("marks"), None);
    }
}
