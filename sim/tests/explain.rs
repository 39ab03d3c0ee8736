//! `zablab-sim explain`, and the replays of logged elections. `LOG_RUNS` selects other runs.

use std::fs::File;

use serde_json::{Value, json};
use zablab_explain::{Reader, Report};

use crate::support::{finish, list, pin, play, save, simulator_command};

const RUNS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../explain/tests/runs");

/// Returns the exit code, standard output and standard error.
fn explain(arguments: &[&str], input: &str) -> (Option<i32>, String, String) {
    let input = File::open(save("input.log", input)).expect("the file exists");
    finish(simulator_command(&["explain"]).args(arguments).current_dir(RUNS).stdin(input))
}

/// Returns the number of replays, and how many of them lack a quorum.
fn check_replays(report: &Report) -> (usize, usize) {
    for replay in report.replays().filter(|it| it.has_quorum) {
        let mut script = replay.script;
        for vote in replay.votes {
            let sid = replay.ids.iter().position(|id| *id == vote.leader).expect("a server") + 1;
            let zxid = (vote.zxid >> 32, vote.zxid as u32);
            script += &format!(
                "expect vote({sid}) == ({sid},{zxid:?}) and current_epoch({sid}) == {}\n",
                vote.epoch
            );
        }
        script += &format!("run for 5s\nexpect leads({})\n", replay.winner);
        play(&script);
    }
    (report.replays().count(), report.replays().filter(|it| !it.has_quorum).count())
}

#[test]
fn replays_cast_the_logged_votes_and_elect_the_logged_leader() {
    let (mut total, mut incomplete) = (0, 0);
    for run in list(std::env::var_os("LOG_RUNS").unwrap_or(RUNS.into())) {
        let mut reader = Reader::default();
        for log in list(&run).into_iter().filter(|path| !path.ends_with("truth.json")) {
            reader.add(&mut File::open(log).expect("a log")).expect("readable");
        }
        let counts = check_replays(&Report::new(reader).expect("logs"));
        (total, incomplete) = (total + counts.0, incomplete + counts.1);
    }
    println!("{total} elections, {incomplete} without a quorum");
    assert!(total - incomplete >= 20);
}

#[test]
fn large_ids_and_zxids_replay() {
    let vote = |id, zxid, epoch| {
        format!(
            "[myid:11] INFO Notification: {id} (n.leader), {zxid} (n.zxid), 0x1 (n.round), LOOKING \
             (n.state), {id} (n.sid), {epoch} (n.peerEpoch) LOOKING (my state)\n"
        )
    };
    for zxid in ["0x1a00f00000", "0x1a00f00009", "0x1a00efff00", "0x1b00000000", "0x1b00000007"] {
        let log = vote(11, zxid, "0x1b") + &vote(12, "0x1a00f00000", "0x1a") + "INFO LEADING";
        let mut reader = Reader::default();
        reader.add(&mut log.as_bytes()).expect("readable");
        assert_eq!(check_replays(&Report::new(reader).expect("a log")), (1, 0));
    }
}

#[test]
fn json_has_epochs_and_pinned_findings_with_their_lines() {
    let logs = [1, 2, 3].map(|id| format!("3.9-restart-leader/zk{id}.log.gz"));
    let (code, output, _) = explain(&["--json", &logs[0], &logs[1], &logs[2]], "");
    assert_eq!(code, Some(0));
    let result: Value = serde_json::from_str(&output).expect("JSON");
    assert_eq!(result["epochs"], json!([{"epoch": 1, "leader": 3}, {"epoch": 2, "leader": 2}]));
    let findings = result["findings"].as_array().expect("a list");
    let texts = Vec::from_iter(findings.iter().filter_map(|it| it["text"].as_str()));
    pin("explain --json, the findings after a leader's restart", &texts.join("\n"));

    let finding = &result["findings"][0];
    assert_eq!(finding["kind"], "leader-stopped");
    assert!(finding["lines"][0]["text"].to_string().contains("Exception when following"));
}

#[test]
fn the_pinned_text_and_the_json_begin_with_the_worst_incident() {
    let logs = [1, 2, 3].map(|id| format!("3.9-wiped-majority/zk{id}.log.gz"));
    let run = |options: &[&str]| {
        let arguments = [options, &[&logs[0], &logs[1], &logs[2]]].concat();
        explain(&arguments, "").1
    };

    let result: Value = serde_json::from_str(&run(&["--json"])).expect("JSON");
    let incident = &result["incidents"][0];
    assert_eq!(
        (&incident["kind"], &incident["severity"]),
        (&json!("data-lost"), &json!("violation"))
    );
    assert!(incident["start"].is_string() && incident["duration_ms"].is_null(), "{incident}");
    pin("explain --json, the advice after a wiped majority", &incident["next"].to_string());

    let text = run(&[]);
    assert!(text.starts_with(result["summary"].as_str().expect("text")), "{text}");
    pin("explain, after a wiped majority", &text);
    assert!(!text.contains("[harmless") && run(&["--details"]).contains("[harmless"), "{text}");
}

#[test]
fn log_text_cannot_control_the_terminal() {
    let (_, text, _) =
        explain(&["-"], "WARN Failed to resolve address: {by}\x1b[2J\x07\u{9b}\u{202e}x");
    assert!(text.contains("{by}x"), "{text}");
    assert!(!text.contains(['\x1b', '\x07', '\u{9b}', '\u{202e}']), "{text:?}");
}

#[test]
fn other_input_exits_with_2_and_the_reason() {
    for (file, reason) in [("-", "found no ZooKeeper line"), ("absent", "cannot read absent")] {
        let (code, _, errors) = explain(&[file], "");
        assert!(code == Some(2) && errors.contains(reason), "{errors}");
    }
}

#[test]
fn text_counts_the_lines_that_it_omits() {
    let example = "../../../www/src/real/logs/example.log";
    let report: Value = serde_json::from_str(&explain(&["--json", example], "").1).expect("JSON");
    let findings = report["findings"].as_array().expect("a list");
    let lines = findings.iter().map(|finding| finding["lines"].as_array().expect("a list").len());
    let omitted = lines.max().expect("a finding") - 3;

    let (_, text, _) = explain(&["--details", example], "");
    assert!(text.contains(&format!("    --json prints {omitted} further lines.\n")), "{text}");
}
