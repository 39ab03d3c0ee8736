//! The output and exit codes of `zablab-sim replay` for a recording.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::damage::diverging_records;
use super::{encode, fixture};

/// Replays a file, and returns the exit code, standard output and standard error.
fn run(name: &str, file: &[u8], flags: &[&str]) -> (Option<i32>, String, String) {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, file).expect("the file is written");
    let mut command = Command::new(env!("CARGO_BIN_EXE_zablab-sim"));
    let output =
        command.arg("replay").args(flags).arg(path).output().expect("the simulator starts");
    let text = |bytes| String::from_utf8(bytes).expect("the output is UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
fn a_complete_replay_succeeds() {
    let (code, output, _) = run("complete.zrec", &fixture("tiny"), &["--trace"]);
    assert_eq!(code, Some(0), "{output}");
    assert!(output.contains(r#""event":"Established""#), "{output}");
    assert!(output.ends_with("\nno invariant violations\n"), "{output}");
}

#[test]
fn faults_are_listed() {
    let (_, output, _) = run("faults.zrec", &fixture("failover"), &[]);
    assert!(output.contains("\nat 1242 ms: kill server 3\n"), "{output}");
    let (_, output, _) = run("faults.zrec", &fixture("failover"), &["--json"]);
    let result: Value = serde_json::from_str(&output).expect("the output is JSON");
    assert_eq!(result["markers"][0]["kind"], "kill");
}

#[test]
fn a_divergence_is_a_failed_check() {
    let (records, index) = diverging_records();
    let (code, output, _) = run("diverging.zrec", &encode(&records), &["--json"]);
    let result: Value = serde_json::from_str(&output).expect("the output is JSON");
    assert_eq!((code, &result["same"]), (Some(1), &Value::Bool(false)));
    assert_eq!(result["stop"]["reason"], "diverged");
    assert_eq!(result["stop"]["server"], records[index].server.0);
}

#[test]
fn an_unreadable_file_is_an_invalid_argument() {
    let file = fixture("tiny");
    let (code, output, errors) = run("truncated.zrec", &file[..file.len() / 2], &[]);
    assert_eq!(code, Some(2));
    assert!(
        output.contains(" steps, ") && errors.contains("truncated.zrec: the recording is trunc")
    );
    let (code, _, errors) = run("later.zrec", b"ZREC\x63", &[]);
    assert_eq!(code, Some(2));
    assert!(errors.contains("format version 99"), "{errors}");
}
