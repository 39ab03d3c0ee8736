//! `zablab cli` prints the same output as `zkCli.sh`.

use std::process::Command;
use std::time::Duration;

use zablab_harness::{Ensemble, finish, zablab};

use super::clients::zk_cli;

const COMMAND_TIMEOUT: Duration = Duration::from_secs(60);

/// The commands sent to both clients. The last ones delete everything, so that both clients start
/// from the same state. Commands whose usage or options differ between ZooKeeper versions are
/// omitted.
const COMMON: &[&str] = &[
    "create /c one",
    "create /c two",
    "create /c/b \"two words\"",
    "create -e /c/eph",
    "create /c/eph/x",
    "create -s /c/s- x",
    "create -c /c/container",
    "create -t 10000 /c/ttl x",
    "create -e -t 10000 /c/ttl x",
    "create /x/y z",
    "create /bad/",
    "create nopath",
    "ls /c",
    "ls -s /c",
    "ls -R /c",
    "ls /none",
    "get /c",
    "get -s /c",
    "get '/c/b'",
    "get /c/eph",
    "set /c 2",
    "set -s /c 3",
    "set -v 7 /c 3",
    "stat /c",
    "stat /none",
    "delete /c",
    "delete -v 9 /c/b",
    "delete /c/b",
    "deleteall /c/none",
    "sync /c",
    "addauth digest bob:x",
    "whoami",
    "create /c/mine d auth::cdra",
    "set /c/mine e",
    "getAcl /c/mine",
    "setAcl /c/mine world:anyone:cdrwa",
    "setAcl -v 8 /c/mine world:anyone:r",
    "setAcl -s /c/mine world:anyone:cdrwa",
    "setAcl -R /c world:anyone:cdrwa",
    "getAcl -s /c",
    "setquota -n 1 /c",
    "setquota -B 100 /c",
    "setquota -n 5 /c/eph",
    "setquota -n 0 /c",
    "listquota /c",
    "delquota -n /c",
    "listquota /c",
    "delquota /c",
    "delquota /c",
    "get -w /c",
    "set /c 4",
    "sync /c",
    "ls -w /c",
    "create /c/new",
    "sync /c",
    "addWatch /c",
    "set /c/new x",
    "sync /c",
    "removewatches /c",
    "sync /c",
    "removewatches /none",
    "config",
    "config -s",
    "getEphemerals",
    "getEphemerals /none",
    "getAllChildrenNumber /c",
    "printwatches",
    "printwatches off",
    "printwatches",
    "redo 0",
    "redo 999",
    "delete -z /c",
    "deleteall /c",
    "ls /",
    "history",
];

#[test]
fn output_matches_zk_cli() {
    let ensemble = Ensemble::start(3);
    let theirs = zk_cli(&ensemble.all_hosts(), COMMON);
    let mut client = Command::new(zablab());
    client.args(["cli", "--wait-for-connection", "--server", &ensemble.all_hosts()]);
    let ours = finish(&mut client, &(COMMON.join("\n") + "\nquit\n"), COMMAND_TIMEOUT);
    let (theirs, ours) = (CliOutput::read(&theirs), CliOutput::read(&ours));
    assert_eq!(theirs.results.join("\n"), ours.results.join("\n"));
    assert_eq!(theirs.events, ours.events);
    assert!(ours.results.len() > 100, "too few output lines");
    assert_eq!(ours.events.len(), 4);
}

/// A client's output, without the parts that vary between sessions.
struct CliOutput {
    results: Vec<String>,
    /// Watch events, kept separate because `zkCli.sh` prints them from another thread.
    events: Vec<String>,
}

impl CliOutput {
    fn read(text: &str) -> CliOutput {
        let (mut results, mut events) = (Vec::new(), Vec::new());
        for line in text.lines() {
            if line.starts_with("WatchedEvent") {
                // Since 3.9, the event also includes the zxid of the change.
                let event = line.split(" zxid: ").next().unwrap_or_default();
                if !event.contains("type:None") {
                    events.push(event.to_owned());
                }
            } else if !is_greeting(line) {
                results.push(normalize_line(line));
            }
        }
        CliOutput { results, events }
    }
}

fn is_greeting(line: &str) -> bool {
    const GREETINGS: [&str; 5] =
        ["SLF4J: ", "Connecting to ", "Welcome to ZooKeeper!", "JLine support", "WATCHER::"];
    line.is_empty() || GREETINGS.iter().any(|greeting| line.starts_with(greeting))
}

/// Removes Java class names, zxids and timestamps from `line`.
fn normalize_line(line: &str) -> String {
    let line = match line.strip_prefix("org.apache.commons.cli.") {
        Some(rest) => rest.split_once(": ").map_or(rest, |(_, message)| message),
        None => line,
    };
    match line.split_once(" = ") {
        Some((name @ ("ctime" | "mtime"), value)) => {
            // Both clients use the format `Sun Nov 22 21:19:21 UTC 2026`.
            let words: Vec<&str> = value.split(' ').collect();
            assert_eq!((words.len(), words[3].len()), (6, 8), "{line}");
            format!("{name} = some time")
        }
        Some((name @ ("cZxid" | "mZxid" | "pZxid"), value)) => {
            assert!(value.starts_with("0x"), "{line}");
            format!("{name} = some zxid")
        }
        _ => line.to_owned(),
    }
}
