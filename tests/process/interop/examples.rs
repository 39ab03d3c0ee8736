//! Runs the programs in `docs/examples/` as their users do.
//!
//! In a short sweep, most flawed programs and the solutions of the exercises get only the faults
//! that expose the bugs. Otherwise `zablab explore` tries every fault.
//! `tests/manual` explores the counter exercise, as part of its tutorial.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};
use zablab_harness::{JVM_FLAGS, TempDir, Up, finish, root, zablab};

use super::commands;

const TIMEOUT: Duration = Duration::from_secs(600);
/// Debian's ZooKeeper package depends on JUnit.
const JUNIT_JARS: &str = "/usr/share/java/junit4.jar:/usr/share/java/hamcrest.jar";

fn example(path: &str) -> PathBuf {
    root().join("docs/examples").join(path)
}

fn read_example(path: &str) -> String {
    fs::read_to_string(example(path)).expect("the example exists")
}

fn write(dir: &TempDir, name: &str, text: &str) {
    fs::write(dir.path().join(name), text).expect("directory is writable");
}

fn copy_example(path: &str, dir: &TempDir) {
    let name = Path::new(path).file_name().expect("a file name");
    write(dir, &name.to_string_lossy(), &read_example(path));
}

/// Returns a command that runs `zablab` in `dir`, with `pytest` in its `PATH`.
fn zablab_in(dir: &TempDir) -> Command {
    let python = PathBuf::from(commands::kazoo_python().get_program());
    let own = python.parent().expect("a directory").to_owned();
    let inherited = std::env::var_os("PATH").unwrap_or_default();
    let path = std::env::join_paths([own].into_iter().chain(std::env::split_paths(&inherited)));
    let mut command = Command::new(zablab());
    command.current_dir(dir.path()).env("PATH", path.expect("a valid PATH"));
    command
}

fn explores_all() -> bool {
    !zablab_tests::sweep::is_short()
}

/// Runs `zablab explore`, and returns the message of each failure.
fn explore(dir: &TempDir, only: Option<&str>, test: &[&str]) -> Vec<String> {
    let mut command = zablab_in(dir);
    command.args(["explore", "--json"]).args(only.iter().flat_map(|rule| ["--only", rule]));
    let output = command.arg("--").args(test).output().expect("the binary starts");
    let report: Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    assert_eq!((&report["tried"], &report["withoutFaults"]), (&report["planned"], &json!(null)));
    let failures = report["failures"].as_array().expect("a list");
    // A busy machine can make a single run fail.
    let otherwise = if report["unconfirmed"] == json!([]) { 0 } else { 3 };
    let code = if failures.is_empty() { otherwise } else { 1 };
    assert_eq!(output.status.code(), Some(code), "{report}");
    failures.iter().map(|it| it["message"].as_str().expect("a string").to_owned()).collect()
}

/// Asserts that each fault makes the test fail with its message.
fn expect_bugs(dir: &TempDir, test: &[&str], bugs: &[(&str, &str)], searches: bool) {
    let found = match searches {
        true => explore(dir, None, test),
        false => bugs.iter().flat_map(|(fault, _)| explore(dir, Some(fault), test)).collect(),
    };
    for (_, expected) in bugs {
        assert!(found.iter().any(|message| message.contains(expected)), "{found:?}");
    }
}

fn check_exercise(name: &str, bugs: &[(&str, &str)]) {
    let dir = TempDir::new();
    let (starter, test) = (format!("{name}.py"), format!("test_{name}.py"));
    for file in ["conftest.py", &starter, &test] {
        copy_example(&format!("exercises/{file}"), &dir);
    }
    let mut up = zablab_in(&dir);
    up.args(["up", "--temporary", "--", "pytest"]);
    finish(&mut up, "", TIMEOUT);
    expect_bugs(&dir, &["pytest", &test], bugs, explores_all());

    // The later definitions replace the earlier ones.
    let parts =
        ["exercises", "exercises/solutions"].map(|it| read_example(&format!("{it}/{starter}")));
    write(&dir, &starter, &parts.concat());
    if zablab_tests::sweep::is_short() {
        for (fault, _) in bugs {
            assert_eq!(explore(&dir, Some(fault), &["pytest", &test]), [""; 0]);
        }
    } else {
        assert_eq!(explore(&dir, None, &["pytest", &test]), [""; 0]);
    }
}

#[test]
fn lock_exercise_fails_until_it_is_solved() {
    let bug = ("lose-reply B create /lock", "is still waiting for lock-0000000000");
    check_exercise("lock", &[bug]);
}

#[test]
fn master_exercise_fails_until_it_is_solved() {
    let bugs = [
        ("isolate B at A create /election/master", "there are two masters"),
        ("isolate D at D create /fencing/log/old-", "the old master wrote after the new one"),
    ];
    check_exercise("master", &bugs);
}

#[test]
fn bugs_of_the_current_kazoo_are_reproduced() {
    for (name, fault, message) in [
        ("barrier", "disconnect B at A delete /gate", "wait() misses the removal"),
        ("counter", "lose-reply B setData /visits", "one increment counted 2 times"),
        ("try_lock", "lose-request B delete /mutex", "the failed attempt left a znode"),
    ] {
        let test = example(&format!("library-bugs/kazoo_{name}.py"));
        let test = ["python", &test.to_string_lossy()];
        expect_bugs(&TempDir::new(), &test, &[(fault, message)], explores_all());
    }
}

#[test]
fn races_fail_until_they_are_fixed() {
    let program = example("client-tests/races.py");
    let (dir, program) = (TempDir::new(), program.to_string_lossy());
    for (name, fault, message) in [
        ("flag", "delay-request B setData /flag until C setData /flag", "two workers at once"),
        ("wakeup", "delay-request B 2nd exists /ready", "the waiter sleeps forever"),
        ("publish", "delay-request B getData /service until C create /service", "address is empty"),
        ("cleanup", "delay-request B create /jobs/one", "the job is lost"),
        ("revoke", "lag B at A delete /token", "a revoked token is accepted"),
    ] {
        let searches = explores_all() || name == "revoke";
        expect_bugs(&dir, &["python", &program, name], &[(fault, message)], searches);
        if searches {
            assert_eq!(explore(&dir, None, &["python", &program, name, "--fixed"]), [""; 0]);
        }
    }
}

#[test]
fn junit_example_fails_without_protection() {
    let java = commands::curator();
    let jars = java.get_args().last().expect("a class path").to_string_lossy();
    let class_path = format!(".:{JUNIT_JARS}:{jars}");
    let arguments = ["-cp", &class_path, "org.junit.runner.JUnitCore", "MemberTest"];
    let test = [&["java"][..], &JVM_FLAGS, &arguments].concat();
    let compile = |source: &str| {
        let dir = TempDir::new();
        write(&dir, "MemberTest.java", source);
        let mut javac = Command::new("javac");
        javac.args(JVM_FLAGS.map(|flag| format!("-J{flag}")));
        javac.args(["-cp", &class_path, "MemberTest.java"]).current_dir(dir.path());
        finish(&mut javac, "", TIMEOUT);
        dir
    };
    let source = read_example("client-tests/MemberTest.java");
    let bug = ("lose-reply B create /group", "members expected:<1> but was:<2>");
    expect_bugs(&compile(&source.replace(".withProtection()", "")), &test, &[bug], explores_all());
    assert_eq!(explore(&compile(&source), (!explores_all()).then_some(bug.0), &test), [""; 0]);
}

#[test]
fn kazoo_example_passes() {
    let dir = TempDir::new();
    copy_example("client-tests/test_kazoo.py", &dir);
    let mut up = zablab_in(&dir);
    up.args(["up", "--temporary", "--", "pytest"]);
    let printed = finish(&mut up, "", TIMEOUT);
    assert!(printed.contains("= 7 passed"), "{printed}");
}

#[test]
fn curator_example_passes() {
    let java = commands::curator();
    let mut up = Up::command(zablab(), 3, &["--temporary", "--"]);
    up.arg(java.get_program()).args(java.get_args());
    up.arg(example("client-tests/CuratorFaults.java"));
    let printed = finish(&mut up, "", TIMEOUT);
    assert!(printed.contains("all tests passed"), "{printed}");
}
