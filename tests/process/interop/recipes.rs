//! Runs unmodified third-party clients and recipes against an ensemble.

use std::fmt::Write;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use zablab_harness::{Ensemble, TempDir, finish, root};

use super::clients::kazoo;
use super::commands;

const TIMEOUT: Duration = Duration::from_secs(120);

/// Covers locks, semaphores, barriers, elections, queues, counters, parties, watches, caches,
/// partitioners, ACLs, and pipelined reads, writes and syncs.
#[test]
fn kazoo_recipes_work() {
    let ensemble = Ensemble::start(3);
    let printed = kazoo("recipes.py", &[&ensemble.all_hosts()], TIMEOUT);
    assert!(printed.contains("\nunder_way "), "{printed}");
}

/// Compiles and runs the Apache Curator test program.
#[test]
fn curator_recipes_work() {
    let ensemble = Ensemble::start(3);
    let mut java = commands::curator();
    java.arg(root().join("tests/process/clients/Curator.java")).arg(ensemble.all_hosts());
    let printed = finish(java, "", TIMEOUT);
    assert!(printed.contains("all recipes"), "{printed}");
}

/// Runs the kazoo code from the course while sessions expire and replies are lost.
#[test]
fn kazoo_course_examples_tolerate_failures() {
    let ensemble = Ensemble::start(3);
    let printed = kazoo("lesson_snippets.py", &[&ensemble.all_hosts()], TIMEOUT);
    assert!(printed.contains("lesson snippets passed"), "{printed}");
    let printed = kazoo("production.py", &[&ensemble.all_hosts()], TIMEOUT);
    assert!(printed.contains("7 failures borne"), "{printed}");
}

#[test]
fn curator_course_examples_tolerate_failures() {
    let ensemble = Ensemble::start(3);
    let mut java = commands::curator();
    java.arg(root().join("tests/process/clients/Production.java")).arg(ensemble.all_hosts());
    let classes = TempDir::new();
    java.arg(root().join("tests/process/clients/LessonSnippets.java")).arg(classes.path());
    let printed = finish(java, "", TIMEOUT);
    assert!(printed.contains("lesson snippets passed"), "{printed}");
    assert!(printed.contains("6 failures borne"), "{printed}");
}

/// Tests the C client library through its command-line tool.
#[test]
fn c_client_basic_operations_work() {
    let cli = Path::new("/usr/lib/zookeeper/bin/cli_mt");
    assert!(
        cli.exists(),
        "cli_mt is missing; install it with: \
         apt-get install -y --no-install-recommends zookeeper-bin"
    );
    let ensemble = Ensemble::start(3);
    let commands = [
        "create /c",
        "set /c one",
        "get /c",
        "set /c two",
        "create +e /c/mine",
        "create +s /c/s-",
        "create +c /c/container",
        "ls2 /c",
        "sync /c",
        "delete /c/mine",
        "get /none",
        "quit",
    ];
    // `cli_mt` ignores commands until it is connected, and exits without waiting for replies.
    let mut script = String::from("(sleep 2");
    for command in commands {
        write!(script, "; echo '{command}'; sleep 0.3").expect("infallible");
    }
    write!(script, ") | {} {}", cli.display(), ensemble.all_hosts()).expect("infallible");
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", &script]);
    let printed = finish(shell, "", TIMEOUT);
    for expected in [
        "Watcher SESSION_EVENT state = CONNECTED_STATE",
        "\tname = /c",
        "one",
        "Watcher CHANGED_EVENT state = CONNECTED_STATE for path /c",
        "\tversion=2\taversion=0",
        "\tname = /c/mine",
        "\tname = /c/s-0000000001",
        "\tname = /c/container",
        "\ts-0000000001",
        "Watcher CHILD_EVENT state = CONNECTED_STATE for path /c",
        "/c/mine: rc = 0",
        "/none: rc = -101",
    ] {
        let found = printed.lines().any(|line| line.trim_end() == expected);
        assert!(found, "{expected:?} not found in\n{printed}");
    }
}
