//! The output and exit codes of `zablab-sim replay` for a recording.

use serde_json::Value;

use super::damage::diverging_records;
use super::{encode, fixture};
use crate::support::{save, simulator};

/// Replays a file, and returns the exit code, standard output and standard error.
fn run(name: &str, file: &[u8], flags: &[&str]) -> (Option<i32>, String, String) {
    simulator(&[&["replay"][..], flags, &[&*save(name, file)]].concat())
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
