//! `zablab-sim explain`, and the replays of logged elections. `LOG_RUNS` selects other runs.

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};
use zablab_explain::{Reader, Report};

use crate::support::play;

const RUNS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../explain/tests/runs");

fn list(directory: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(directory).expect("a directory").map(|it| it.expect("a file").path());
    paths.filter(|path| !path.ends_with("truth.json")).collect()
}

fn explain(arguments: &[&str], input: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_zablab-sim"));
    command.arg("explain").args(arguments).current_dir(RUNS);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the binary starts");
    child.stdin.take().expect("a pipe").write_all(input.as_bytes()).expect("it reads");
    child.wait_with_output().expect("it ends")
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
    for run in list(Path::new(&std::env::var_os("LOG_RUNS").unwrap_or(RUNS.into()))) {
        let mut reader = Reader::default();
        for log in list(&run) {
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
fn json_has_epochs_and_findings_with_their_lines() {
    let logs = [1, 2, 3].map(|id| format!("3.9-restart-leader/zk{id}.log.gz"));
    let output = explain(&["--json", &logs[0], &logs[1], &logs[2]], "");
    assert_eq!(output.status.code(), Some(0));
    let result: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(result["epochs"], json!([{"epoch": 1, "leader": 3}, {"epoch": 2, "leader": 2}]));
    assert!(result.to_string().contains("S2 won the election, because its id is higher"));
    let finding = &result["findings"][0];
    assert_eq!(finding["kind"], "leader-stopped");
    assert!(finding["text"].to_string().contains("Its connection to S1 and S2 closed"));
    assert!(finding["lines"][0]["text"].to_string().contains("Exception when following"));
}

#[test]
fn the_terminal_and_json_begin_with_the_worst_incident() {
    let logs = [1, 2, 3].map(|id| format!("3.9-wiped-majority/zk{id}.log.gz"));
    let run = |options: &[&str]| {
        let arguments = [options, &[&logs[0], &logs[1], &logs[2]]].concat();
        String::from_utf8(explain(&arguments, "").stdout).expect("UTF-8")
    };

    let result: Value = serde_json::from_str(&run(&["--json"])).expect("JSON");
    let incident = &result["incidents"][0];
    assert_eq!(
        (&incident["kind"], &incident["severity"]),
        (&json!("data-lost"), &json!("violation"))
    );
    assert!(incident["start"].is_string() && incident["duration_ms"].is_null(), "{incident}");
    assert!(incident["next"].to_string().contains("copy the data directories"), "{incident}");

    let text = run(&[]);
    assert!(text.starts_with(result["summary"].as_str().expect("text")), "{text}");
    assert!(text.starts_with("Data was lost") && !text.contains("[harmless"), "{text}");
    assert!(run(&["--details"]).contains("[harmless"));
}

#[test]
fn log_text_cannot_control_the_terminal() {
    let output = explain(&["-"], "WARN Failed to resolve address: {by}\x1b[2J\x07\u{9b}\u{202e}x");
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    assert!(
        text.contains("The name {by}x did not resolve.\n  What happened: A server found"),
        "{text}"
    );
    assert!(text.chars().all(|c| c == '\n' || (' '..='~').contains(&c)), "{text}");
}

#[test]
fn other_input_exits_with_2_and_the_reason() {
    for (file, reason) in [("-", "found no ZooKeeper line"), ("absent", "cannot read absent")] {
        let output = explain(&[file], "");
        assert_eq!(output.status.code(), Some(2));
        assert!(String::from_utf8_lossy(&output.stderr).contains(reason));
    }
}

#[test]
fn text_counts_the_lines_that_it_omits() {
    let example = "../../../www/src/real/logs/example.log";
    let report: Value =
        serde_json::from_slice(&explain(&["--json", example], "").stdout).expect("JSON");
    let findings = report["findings"].as_array().expect("a list");
    let lines = findings.iter().map(|finding| finding["lines"].as_array().expect("a list").len());
    let omitted = lines.max().expect("a finding") - 3;

    let text = String::from_utf8(explain(&["--details", example], "").stdout).expect("UTF-8");
    assert!(text.contains(&format!("    --json prints {omitted} further lines.\n")), "{text}");
}
