//! Abridged frames: what they leave out, and that the rest equals the complete frames.

use serde_json::{Value, json};
use zablab_sim::lab::Lab;

use crate::support::respond;

/// The pause ends in a timeout and an outage, which no event announces before they happen.
const SCRIPT: &str = "zablab script 2\ngiven servers 3\ngiven established\n\
    c1: connect 1\nadvance 30s\nc1: create /a\nadvance 30s\npause 3\nadvance 40s\n\
    resume 3\nadvance 30s\ncrash 1\ncrash 2\nadvance 60s\n";

fn frames_of(response: &Value) -> &[Value] {
    response["frames"].as_array().unwrap_or_else(|| panic!("no frames in {response}"))
}

/// Returns the lab and the complete frames of its run, from position 1 on.
fn played() -> (Lab, Vec<Value>) {
    let mut lab = Lab::new();
    let opened = respond(&mut lab, json!({"do": "open", "played": SCRIPT}));
    let request = json!({"do": "frames", "branch": 0, "from": 0, "to": opened["view"]["length"]});
    let frames = frames_of(&respond(&mut lab, request)).to_vec();
    (lab, frames)
}

/// Removes the parts that are sent as deltas. The page's tests compare those.
fn without_deltas(frame: &Value) -> Value {
    let mut frame = frame.clone();
    for part in ["servers", "clients", "sent", "situation"] {
        frame[part] = Value::Null;
    }
    frame
}

#[test]
fn only_heartbeats_are_left_out() {
    let (mut lab, complete) = played();
    let mut kept = Vec::new();
    while kept.last().is_none_or(|last: &Value| last["position"] != complete.len()) {
        let request = json!({
            "do": "frames", "branch": 0, "from": 0, "to": complete.len(),
            "abridge_from": 0, "resume": !kept.is_empty(),
        });
        kept.extend_from_slice(frames_of(&respond(&mut lab, request)));
    }
    assert!(kept.len() < complete.len() * 2 / 3, "{} of {}", kept.len(), complete.len());

    for frame in &complete {
        if let Some(abridged) = kept.iter().find(|it| it["position"] == frame["position"]) {
            assert_eq!(without_deltas(abridged), without_deltas(frame));
            continue;
        }
        assert!(frame["noise"] == true || frame["narration"] == json!([]), "{frame}");
        for field in ["situation", "ensemble", "summary", "mark", "faults", "action"] {
            assert!(frame[field].is_null(), "{field} in {frame}");
        }
    }
}

#[test]
fn frames_with_state_begin_with_every_server() {
    let (mut lab, complete) = played();
    let request = json!({"do": "frames", "branch": 0, "from": 100, "to": 120, "with_state": true});
    let response = respond(&mut lab, request);
    let (state, frames) = frames_of(&response).split_first().expect("a full frame");

    assert_eq!(state["position"], 100);
    assert_eq!(state["servers"].as_array().map(Vec::len), Some(3));
    assert!(frames.iter().map(without_deltas).eq(complete[100..120].iter().map(without_deltas)));
}

#[test]
fn a_range_beyond_the_branch_is_refused() {
    let (mut lab, complete) = played();
    let to = complete.len() + 1;
    let request = json!({"do": "frames", "branch": 0, "from": 0, "to": to, "abridge_from": 0});
    let message = format!("branch 0 has only {} steps", complete.len());
    assert_eq!(respond(&mut lab, request)["error"]["message"], message);
}
