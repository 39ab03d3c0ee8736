//! Long recordings, of which the lab keeps a window, and the markers of a recording.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use zablab_core::recording::{Content, Record};
use zablab_core::types::ServerId;
use zablab_sim::lab::Lab;
use zablab_sim::recorded::{MarkerKind, STEPS_MAX, StopReason};
use zablab_sim::{EventKind, Host};

use super::damage::started_server;
use super::{decode, encode, fixture, released_directory, replay};
use crate::support::respond;

/// What the lab appended to `standalone` before there were windows: `crash all` after 20 steps.
const OLD_BRANCHES: &str = "\
    9QAACgEA0q5Divb1AAALowFaTEFCAQAAAOktz0sKwzAMBNC9TzEnCJacX4/jqE4TSG1w4i56+k6gCyGkeQj0\
    jcsRF9SWIc5KTfCddN6993ZPyrBjT/k6YQJTWID3dbABNsIm2Ax7MPIs5kIgFEIiNEIkVEImdEqn93cdOqVT\
    OqVTOqVTOqULdIEuqFtqzLa52K4Cnf4j1lre8IgX1Dur8dzA3upZKoRfbPd35mlj6EcdvJ9tTf3qft8pBdz2";

fn ask(lab: &mut Lab, request: Value) -> Value {
    let response = respond(lab, request);
    assert_eq!(response["ok"], true, "{response}");
    response
}

fn open(file: &[u8]) -> Lab {
    let mut lab = Lab::new();
    ask(&mut lab, json!({ "do": "open", "recording": "" }));
    let data = STANDARD.encode(file);
    ask(&mut lab, json!({ "do": "feed", "data": data, "max_steps": 0, "end": true }));
    lab
}

fn feed(lab: &mut Lab, max_steps: u64) -> Value {
    ask(lab, json!({ "do": "feed", "data": "", "max_steps": max_steps, "skip_frames": true }))
}

fn outline(response: &Value) -> Value {
    serde_json::from_str(response["data"].as_str().expect("an outline")).expect("it is JSON")
}

fn action(line: &str, at: &Record) -> Record {
    Record {
        server: ServerId(0),
        time_us: at.time_us,
        content: Content::Action { line: line.into() },
    }
}

#[test]
fn a_long_recording_is_replayed_to_its_end() {
    let mut records = started_server();
    let contents = [Content::Paused, Content::Resumed].into_iter().cycle();
    let record = |content| Record { server: ServerId(1), time_us: 0, content };
    records.extend(contents.take(STEPS_MAX as usize + 10).map(record));
    records.push(action("mark last", &records[0]));
    let file = encode(&records);
    let (replayed, _) = replay(&file);
    let steps = replayed.timeline.world().steps();
    assert_eq!(replayed.stop.reason, StopReason::End);
    assert!(steps > STEPS_MAX + 10 && (replayed.timeline.position() as u64) < STEPS_MAX);
    let (first, last) = (&replayed.markers[0], &replayed.markers[999]);
    assert_eq!((first.step, last.step, &*last.text), (steps - STEPS_MAX - 9, steps, "last"));
    assert_eq!(replayed.omitted_markers + 1000, STEPS_MAX / 2 + 6);

    let mut lab = open(&file);
    let full = feed(&mut lab, 2 * STEPS_MAX);
    assert_eq!(json!([outline(&full)["full"], full["view"]["length"]]), json!([true, STEPS_MAX]));
    ask(&mut lab, json!({ "do": "window", "from": STEPS_MAX - 5 }));
    let end = &feed(&mut lab, STEPS_MAX)["view"]["recording"];
    let expected = json!(["end", steps - STEPS_MAX + 5, format!("{:016x}", replayed.hash.value())]);
    assert_eq!(json!([end["stop"]["reason"], end["length"], end["hash"]]), expected);
}

#[test]
fn a_window_has_the_frames_and_the_saved_branches_of_its_steps() {
    let file = fixture("failover");
    let frames = |lab: &mut Lab, from: u64| {
        let request = json!({ "do": "frames", "branch": 0, "from": from, "to": from + 300 });
        let mut frames = ask(lab, request)["frames"].take();
        for frame in frames.as_array_mut().expect("a list") {
            frame["position"].take();
            // Beats depend on the steps before the window.
            frame["beat"].take();
        }
        frames
    };
    let mut lab = open(&file);
    feed(&mut lab, 1000);
    let expected = frames(&mut lab, 500);
    ask(&mut lab, json!({ "do": "act", "line": "start 1" }));
    let moved = ask(&mut lab, json!({ "do": "window", "from": 500 }));
    assert_eq!(moved["view"]["branches"].as_array().map(Vec::len), Some(1));
    assert!(frames(&mut lab, 0) == expected);

    ask(&mut lab, json!({ "do": "seek", "branch": 0, "position": 400 }));
    let before = ask(&mut lab, json!({ "do": "act", "line": "crash 1" }))["view"].take();
    let saved = ask(&mut lab, json!({ "do": "export", "as": "recording" }));
    let saved = STANDARD.decode(saved["data"].as_str().expect("records")).expect("base64");
    let file = [file, saved].concat();
    let window = outline(&feed(&mut open(&file), 10_000))["saved"].take();
    assert_eq!(window, json!([500, 500 + before["recording"]["length"].as_u64().expect("steps")]));

    let mut lab = open(&file);
    feed(&mut lab, 600);
    ask(&mut lab, json!({ "do": "window", "from": window[0], "to": window[1] }));
    let after = feed(&mut lab, 10_000)["view"].take();
    for field in ["branch", "position", "branches", "servers"] {
        assert_eq!(after[field], before[field], "{field}");
    }
}

#[test]
fn branches_that_were_saved_without_a_window_are_restored() {
    let recording = std::fs::read(released_directory().join("standalone.zrec")).expect("a file");
    let file = [recording, STANDARD.decode(OLD_BRANCHES).expect("base64")].concat();
    let view = feed(&mut open(&file), 1000)["view"].take();
    let found = json!([view["branch"], view["position"], view["recording"]["stop"]["reason"]]);
    assert_eq!(found, json!([1, 21, "end"]));
}

#[test]
fn a_mark_is_printable_text_and_takes_no_step() {
    let mut records = decode(&fixture("tiny"));
    let (unmarked, _) = replay(&encode(&records));
    let (middle, long) = (records.len() / 2, "界".repeat(300));
    for line in [&format!("mark {long}"), "mark 0x1", "mark <b>\x1b[2J\na 0x1 `b`", "marker"] {
        records.insert(middle, action(line, &records[middle]));
    }
    let (marked, _) = replay(&encode(&records));
    let texts: Vec<&str> = marked.markers.iter().map(|marker| &*marker.text).collect();
    assert_eq!(texts, ["<b>[2J a 0x1 `b`", "0x1", &format!("{}…", &long[..600])]);
    assert_eq!(marked.hash, unmarked.hash);
}

#[test]
fn an_isolated_client_receives_nothing_until_the_heal() {
    let mut records = decode(&fixture("tiny"));
    let (_, events) = replay(&encode(&records));
    let connected = events.iter().find_map(|event| match event.what {
        EventKind::ClientConnected { session, .. } => Some((session, event.at, event.host)),
        _ => None,
    });
    let (session, at, host) = connected.expect("a client connects");
    let is_later = |record: &Record| record.time_us > records[0].time_us + at.0;
    let next = records.iter().position(is_later).expect("the client sends a request");
    records.insert(next, action(&format!("isolate {session}"), &records[next]));
    let has_result = |records: &[Record]| {
        let (replayed, events) = replay(&encode(records));
        let marker = &replayed.markers[0];
        assert_eq!((marker.kind, marker.host), (MarkerKind::Isolate, host));
        assert!(matches!(host, Some(Host::Client(_))) && replayed.stop.reason == StopReason::End);
        let mut own = events.iter().filter(|event| event.host == host);
        own.any(|event| match &event.what {
            EventKind::ClientReturned { outcome, .. } => outcome.result.is_ok(),
            _ => false,
        })
    };
    assert!(!has_result(&records));
    records.insert(next + 1, action("heal", &records[next]));
    assert!(has_result(&records));
}
