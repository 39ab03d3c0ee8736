//! Runs unmodified third-party clients and recipes against an ensemble.

use std::io::pipe;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use zablab_harness::{ChildProcess, Ensemble, TempDir, finish, root, spawn_line_reader};

use super::clients::kazoo;
use super::commands;

const TIMEOUT: Duration = Duration::from_secs(120);
/// The input of `cli_mt`, and the lines that each causes. The program ignores commands until it is
/// connected, and exits without waiting for replies.
const C_DIALOGUE: [(&str, &[&str]); 12] = [
    ("", &["Watcher SESSION_EVENT state = CONNECTED_STATE"]),
    ("create /c\n", &["\tname = /c"]),
    ("set /c one\n", &[]),
    ("get /c\n", &["one"]),
    ("set /c two\n", &["Watcher CHANGED_EVENT state = CONNECTED_STATE for path /c"]),
    ("create +e /c/mine\n", &["\tname = /c/mine"]),
    ("create +s /c/s-\n", &["\tname = /c/s-0000000001"]),
    ("create +c /c/container\n", &["\tname = /c/container"]),
    ("ls2 /c\n", &["\ts-0000000001", "\tversion=2\taversion=0"]),
    ("sync /c\n", &[]),
    (
        "delete /c/mine\n",
        &["Watcher CHILD_EVENT state = CONNECTED_STATE for path /c", "/c/mine: rc = 0"],
    ),
    ("get /none\n", &["/none: rc = -101"]),
];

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
    let printed = finish(&mut java, "", TIMEOUT);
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
    let printed = finish(&mut java, "", TIMEOUT);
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
    let (reader, writer) = pipe().expect("pipe is created");
    let mut command = Command::new(cli);
    command.arg(ensemble.all_hosts()).stdin(Stdio::piped()).stdout(Stdio::null());
    let mut client = ChildProcess::start(command.stderr(writer));
    let lines = spawn_line_reader(reader);

    let mut printed: Vec<String> = Vec::new();
    for (input, expected) in C_DIALOGUE {
        client.send(input);
        while !expected.iter().all(|line| printed.iter().any(|it| it.trim_end() == *line)) {
            let line = lines.recv_timeout(TIMEOUT);
            printed.push(line.unwrap_or_else(|_| panic!("{expected:?} not found in {printed:#?}")));
        }
    }

    client.send("quit\n");
    client.finish(TIMEOUT);
}
