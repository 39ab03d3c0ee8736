//! Compares a sweep with the plain simulation of its runs, in which their steps are only applied.
//!
//! Run manually with `cargo bench -p zablab-sim --bench sweep`.
#![expect(clippy::disallowed_types, reason = "benchmarks measure real time")]

use std::hint::black_box;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use zablab_sim::formats::zlab;
use zablab_sim::lab::Lab;
use zablab_sim::{Timeline, World, runs};

const ROUNDS: u32 = 50;
const WRITE: &str =
    "zablab script 2\nstart all\nadvance 1s\nc1: connect 1\nadvance 1s\nc1: create /a\n";

fn ask(lab: &mut Lab, mut request: Value) -> Value {
    request["v"] = 1.into();
    request["id"] = 1.into();
    serde_json::from_str(&lab.respond(&request).encode()).expect("a response is JSON")
}

fn data(response: &Value) -> Value {
    serde_json::from_str(response["data"].as_str().expect("the request is valid")).expect("JSON")
}

fn timeline_of(lab: &mut Lab, point: u64) -> Timeline {
    let other = data(&ask(lab, json!({ "do": "variant", "point": point, "as": "link" })));
    let run = zlab::from_text(other["link"].as_str().expect("a link")).expect("the link is valid");
    runs::open(&run).expect("the link opens").played.timeline
}

fn simulate(timeline: &Timeline) {
    let origin = timeline.origin();
    let mut world = World::new(origin.config().clone(), origin.bugs()).expect("valid disks");
    for step in timeline.steps(timeline.branch()) {
        black_box(world.execute(step));
    }
}

fn compare(fault: &str, topic: &Value) {
    let mut lab = Lab::new();
    let opened = ask(&mut lab, json!({ "do": "open", "played": format!("{WRITE}{fault}\n") }));
    let mut request = topic.clone();
    request["do"] = "vary".into();
    request["branch"] = 0.into();
    request["position"] = opened["view"]["length"].clone();
    request["max_steps"] = 100_000.into();

    let progress = data(&ask(&mut lab, request.clone()));
    assert_eq!(progress["is_done"], true);
    let count = progress["sweep"]["finished"].as_u64().expect("a count");
    let runs: Vec<Timeline> = (0..count).map(|point| timeline_of(&mut lab, point)).collect();

    let mut sweep_time = Duration::ZERO;
    let mut plain_time = Duration::ZERO;
    for _ in 0..ROUNDS {
        let start = Instant::now();
        black_box(ask(&mut lab, request.clone()));
        sweep_time += start.elapsed();

        let start = Instant::now();
        runs.iter().for_each(simulate);
        plain_time += start.elapsed();
    }
    println!(
        "{fault}, {topic}: {count} runs in {:.1?}, {:.2} times their plain simulation",
        sweep_time / ROUNDS,
        sweep_time.div_duration_f64(plain_time)
    );
}

fn main() {
    compare("crash 3", &json!({ "fault": 0 }));
    compare("isolate 3", &json!({ "fault": 0 }));
    compare("pause 3 for 11s", &json!({ "value": "sync-limit" }));
    compare("crash 2", &json!({ "value": "delay" }));
}
