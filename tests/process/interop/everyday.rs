//! Tests basic operations with kazoo and `zkCli.sh`.

use std::time::Duration;

use zablab_harness::Ensemble;

use super::clients::{kazoo, zk_cli};

const TIMEOUT: Duration = Duration::from_secs(120);
const LESSON_SNIPPETS: &str = include_str!("../clients/lesson_snippets.zkcli");

/// Covers create, get, conditional set, children, watches, ephemeral and sequential znodes, and
/// multi.
#[test]
fn kazoo_basic_operations_work_on_ensemble() {
    let ensemble = Ensemble::supervised(3, &[]);
    kazoo("basics.py", &[&ensemble.all_hosts()], TIMEOUT);
}

#[test]
fn kazoo_basic_operations_work_on_standalone_server() {
    let ensemble = Ensemble::supervised(1, &[]);
    kazoo("basics.py", &[&ensemble.all_hosts()], TIMEOUT);
}

/// Covers the basic operations with `zkCli.sh`, whose `deleteall` uses a multi, and runs
/// the commands that the lessons show.
#[test]
fn zk_cli_basic_operations_work_on_ensemble() {
    let ensemble = Ensemble::supervised(3, &[]);
    let commands = [
        "create /cli one",
        "get /cli",
        "set -v 0 /cli two",
        "set -v 0 /cli three",
        "get -w /cli",
        "set /cli four",
        "create -e /cli/mine x",
        "create -s /cli/s- y",
        "create -s /cli/s- z",
        "ls -w /cli",
        "delete /cli/mine",
        "ls /cli",
        "get /none",
        "create /cli again",
        "stat /cli",
    ];
    let printed = zk_cli(&ensemble.all_hosts(), &commands);
    let expected = [
        "Created /cli",
        "one",
        "version No is not valid : /cli",
        "two",
        "WatchedEvent state:SyncConnected type:NodeDataChanged path:/cli",
        "Created /cli/mine",
        "Created /cli/s-0000000001",
        "Created /cli/s-0000000002",
        "[mine, s-0000000001, s-0000000002]",
        "WatchedEvent state:SyncConnected type:NodeChildrenChanged path:/cli",
        "[s-0000000001, s-0000000002]",
        "Node does not exist: /none",
        "Node already exists: /cli",
        "dataVersion = 2",
        "numChildren = 2",
    ];
    for line in expected {
        assert!(has_line(&printed, line), "{line:?} not found in\n{printed}");
    }

    let mut commands = vec!["sync /cli", "ls /cli", "deleteall /cli", "ls /"];
    commands.extend(LESSON_SNIPPETS.lines().filter(|l| !l.is_empty() && !l.starts_with('#')));
    let printed = zk_cli(&ensemble.all_hosts(), &commands);
    assert!(printed.contains("[s-0000000001, s-0000000002]"), "{printed}");
    assert!(printed.contains("[zookeeper]"), "{printed}");
    for line in LESSON_SNIPPETS.lines().filter_map(|line| line.strip_prefix("# → ")) {
        assert!(has_line(&printed, line), "{line:?} not found in\n{printed}");
    }
    // zkCli prints its usage after a command that it cannot parse.
    assert!(!printed.contains("ZooKeeper -server host:port"), "{printed}");
}

/// Returns true if zkCli printed `line`. Another thread prints each event, on a new line, and may
/// do so in the middle of a command's output.
fn has_line(printed: &str, line: &str) -> bool {
    let events = printed.lines().filter(|it| *it == "WATCHER::" || it.starts_with("WatchedEvent "));
    let rest = events.fold(printed.to_owned(), |rest, it| rest.replace(&format!("\n{it}\n"), ""));
    printed.lines().chain(rest.lines()).any(|it| it.trim_end() == line)
}
