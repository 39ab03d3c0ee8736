//! Tests of data directory maintenance: purging old files, inspecting history, and repairing a
//! corrupt directory into a copy.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use zablab_harness::{Standalone, TempDir, capture, data_files, wait_for, wait_until, zablab};

const TIMEOUT: Duration = Duration::from_secs(60);

/// Runs a `zablab` command and returns its exit code and standard output.
fn run(command: &str, arguments: &[&Path], options: &[&str]) -> (Option<i32>, String) {
    let output = capture(Command::new(zablab()).arg(command).args(arguments).args(options));
    (output.code, output.stdout)
}

/// Covers both the `purge` command on a running server and autopurge at startup.
#[test]
fn purge_removes_old_files_and_keeps_recoverable_state() {
    let server = Standalone::started("snapCount=20\npreAllocSize=64\n");
    let data = server.path("data");
    let creates: String = (0..300).map(|n| format!("create /n{n} {n}\n")).collect();
    server.cli(&creates);
    let many =
        wait_for(TIMEOUT, || Some(data_files(&data, "snapshot.")).filter(|files| files.len() > 8));
    let many = many.expect("snapshots should accumulate").len();
    let (code, printed) = run("purge", &[&server.config()], &["--dry-run"]);
    assert_eq!(code, Some(0), "{printed}");
    assert!(printed.contains("would be removed; keeping 3 snapshots"), "{printed}");
    assert!(data_files(&data, "snapshot.").len() >= many, "dry run should not delete files");
    let (code, printed) = run("purge", &[&data], &["--keep", "4"]);
    assert_eq!(code, Some(0), "{printed}");
    assert_eq!(data_files(&data, "snapshot.").len(), 4, "{printed}");
    assert_eq!(run("purge", &[&data], &["--keep", "2"]).0, Some(2));

    let more: String = (300..400).map(|n| format!("create /n{n} {n}\n")).collect();
    server.cli(&more);
    server.append_config("autopurge.purgeInterval=1\n");
    server.expect("restart", 0);
    assert!(wait_until(TIMEOUT, || data_files(&data, "snapshot.").len() == 3), "3 snapshots");
    // Autopurge removes the logs after the snapshots; this command waits for its lock.
    assert_eq!(run("purge", &[&data], &[]).0, Some(0));
    let (code, printed) = run("dump", &[&data], &["--check"]);
    assert_eq!(code, Some(0), "{printed}");
    assert!(server.cli("get /n0\nget /n399\n").ends_with("0\n399\n"));
}

#[test]
fn dump_shows_history_and_repairs_corrupt_directory() {
    // Declared first so that it is dropped after the server that later runs in it.
    let copies = TempDir::new();
    let server = Standalone::started("preAllocSize=64\n");
    let data = server.path("data");
    server.cli("create /a one\nset /a two\ndelete /a\ncreate /a three\ncreate /b four\n");
    server.expect("stop", 0);

    let (code, history) = run("dump", &[&data], &["--path", "/a"]);
    assert_eq!(code, Some(0), "{history}");
    let changes = ["created \"one\"", "data set \"two\"", "deleted", "created \"three\""];
    let lines: Vec<&str> = history.lines().collect();
    assert_eq!(lines.len(), changes.len(), "{history}");
    for (line, change) in lines.iter().zip(changes) {
        assert!(line.contains(change), "{line}: {change}");
    }
    let zxid = |line: &str| {
        let (_, rest) = line.split_once("zxid ").expect("line has a zxid");
        rest.split_once(' ').expect("text follows the zxid").0.to_owned()
    };
    let (code, was) = run("dump", &[&data], &["--path", "/a", "--at", &zxid(lines[1]), "--json"]);
    assert_eq!(code, Some(0), "{was}");
    assert!(was.contains("\"data\":\"two\""), "{was}");
    let (code, was) = run("dump", &[&data], &["--path", "/a", "--at", &zxid(lines[2])]);
    assert_eq!((code, was.starts_with("/a did not exist")), (Some(1), true), "{was}");

    // Flip one bit in the last value.
    let log = data_files(&data, "log.").pop().expect("a log exists");
    let mut bytes = fs::read(&log).expect("file exists");
    let at = bytes.windows(4).rposition(|window| window == b"four").expect("value is logged");
    bytes[at] ^= 1;
    fs::write(&log, &bytes).expect("file is writable");
    let (code, checked) = run("dump", &[&data], &["--check", "--json"]);
    assert_eq!(code, Some(1), "{checked}");
    assert!(checked.contains("\"offset\":") && checked.contains("checksum"), "{checked}");
    server.expect("start", 1);
    let copy = copies.path().join("copy");
    let target = copy.to_str().expect("UTF-8 path");
    let (code, output) = run("dump", &[&data], &["--repair-to", target]);
    assert_eq!((code, output.contains("were left out")), (Some(1), true), "{output}");
    assert_eq!(fs::read(&log).expect("file exists"), bytes, "original log changed");
    let text = fs::read_to_string(server.config()).expect("file exists");
    let text = text.replace(data.to_str().expect("UTF-8 path"), target);
    fs::write(server.config(), text).expect("file is writable");
    server.expect("start", 0);
    assert!(server.cli("get /a\n").ends_with("three\n"));
}
