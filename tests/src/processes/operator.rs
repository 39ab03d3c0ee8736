//! What an operator does with the disk of a server: old files go, what was is looked up, and a
//! damaged directory is copied without its damage.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use super::control::Standalone;
use super::tools::{Folder, wait_for, zablab};

const FOR: Duration = Duration::from_secs(60);

/// The exit code of `zablab`, and what it printed to standard output.
fn run(command: &str, arguments: &[&Path], options: &[&str]) -> (Option<i32>, String) {
    let mut zablab = Command::new(zablab());
    let output = zablab.arg(command).args(arguments).args(options).output();
    let output = output.expect("the binary starts");
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

fn files(data: &Path, prefix: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(data.join("version-2")).expect("a server has made it");
    let paths = entries.map(|entry| entry.expect("a file").path());
    let is_one = |path: &PathBuf| {
        path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(prefix))
    };
    let mut files: Vec<PathBuf> = paths.filter(is_one).collect();
    files.sort();
    files
}

/// Beside a running server by command, and by itself at its next start.
#[test]
fn old_snapshots_and_logs_go_and_the_rest_is_enough() {
    let server = Standalone::new("snapCount=20\npreAllocSize=64\n");
    server.expect("start", 0);
    let data = server.folder.path().join("data");
    let creates: String = (0..300).map(|n| format!("create /n{n} {n}\n")).collect();
    server.cli(&creates);
    let many = wait_for(FOR, || Some(files(&data, "snapshot.")).filter(|files| files.len() > 8));
    let many = many.expect("there is one for at most twenty transactions").len();
    let (code, printed) = run("purge", &[&server.config()], &["--dry-run"]);
    assert_eq!(code, Some(0), "{printed}");
    assert!(printed.contains("would be removed; 3 snapshots stay"), "{printed}");
    assert!(files(&data, "snapshot.").len() >= many, "it only tells");
    let (code, printed) = run("purge", &[&data], &["--keep", "4"]);
    assert_eq!(code, Some(0), "{printed}");
    assert_eq!(files(&data, "snapshot.").len(), 4, "{printed}");
    assert_eq!(run("purge", &[&data], &["--keep", "2"]).0, Some(2));

    let more: String = (300..400).map(|n| format!("create /n{n} {n}\n")).collect();
    server.cli(&more);
    let text = fs::read_to_string(server.config()).expect("it is there");
    fs::write(server.config(), text + "autopurge.purgeInterval=1\n").expect("it can be written");
    server.expect("restart", 0);
    wait_for(FOR, || (files(&data, "snapshot.").len() == 3).then_some(())).expect("three stay");
    // Autopurge removes the logs after the snapshots; this command waits for its lock.
    assert_eq!(run("purge", &[&data], &[]).0, Some(0));
    let (code, printed) = run("dump", &[&data], &["--check"]);
    assert_eq!(code, Some(0), "{printed}");
    assert!(server.cli("get /n0\nget /n399\n").ends_with("0\n399\n"));
}

#[test]
fn what_was_can_be_looked_up_and_a_damaged_directory_is_copied() {
    // It goes after the server that runs in it at the end.
    let copies = Folder::new();
    let server = Standalone::new("preAllocSize=64\n");
    server.expect("start", 0);
    let data = server.folder.path().join("data");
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
        let (_, rest) = line.split_once("zxid ").expect("each line has one");
        rest.split_once(' ').expect("more follows").0.to_owned()
    };
    let (code, was) = run("dump", &[&data], &["--path", "/a", "--at", &zxid(lines[1]), "--json"]);
    assert_eq!(code, Some(0), "{was}");
    assert!(was.contains("\"data\":\"two\""), "{was}");
    let (code, was) = run("dump", &[&data], &["--path", "/a", "--at", &zxid(lines[2])]);
    assert_eq!((code, was.starts_with("there was no /a")), (Some(1), true), "{was}");

    // A bit of the last value changes.
    let log = files(&data, "log.").pop().expect("there is one");
    let mut bytes = fs::read(&log).expect("it is there");
    let at = bytes.windows(4).rposition(|window| window == b"four").expect("it was written");
    bytes[at] ^= 1;
    fs::write(&log, &bytes).expect("it can be written");
    let (code, checked) = run("dump", &[&data], &["--check", "--json"]);
    assert_eq!(code, Some(1), "{checked}");
    assert!(checked.contains("\"offset\":") && checked.contains("checksum"), "{checked}");
    server.expect("start", 1);
    let copy = copies.path().join("copy");
    let target = copy.to_str().expect("it is text");
    let (code, told) = run("dump", &[&data], &["--repair-to", target]);
    assert_eq!((code, told.contains("were left out")), (Some(1), true), "{told}");
    assert_eq!(fs::read(&log).expect("it is there"), bytes, "the original stays as it is");
    let text = fs::read_to_string(server.config()).expect("it is there");
    let text = text.replace(data.to_str().expect("it is text"), target);
    fs::write(server.config(), text).expect("it can be written");
    server.expect("start", 0);
    assert!(server.cli("get /a\n").ends_with("three\n"));
}
