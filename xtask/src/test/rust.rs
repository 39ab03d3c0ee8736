//! The tasks that build, lint and test the Rust workspace.
//!
//! One cargo command compiles everything. The tasks then run the test binaries directly, so they do
//! not wait for cargo's lock on the target directory.

use std::path::PathBuf;
use std::process::Command;
use std::sync::OnceLock;

use super::artifacts::{Executable, Kind};
use super::part::Part;
use super::task::Context;
use crate::shell::{Result, cargo, root, run_merged};
use crate::wrapper;

/// The test target that starts server processes.
const PROCESS_TESTS: &str = "process";
/// The module of that target whose tests need Java or a third-party client.
const INTEROP_TESTS: &str = "interop::";
/// Compiling this test's client takes longer than testing all other clients, so CI leaves it out.
const RUST_CLIENT_TEST: &str = "interop::tokio_client::";

/// The output of [`build`].
static EXECUTABLES: OnceLock<Vec<Executable>> = OnceLock::new();

/// Returns a cargo command for the whole workspace. Selecting fewer packages would change the
/// features of shared dependencies and compile them again.
pub fn workspace(subcommand: &str) -> Command {
    let mut command = cargo();
    command.args([subcommand, "--quiet", "--locked", "--profile", "ci", "--workspace"]);
    wrapper::enable(&mut command);
    command
}

/// Compiles every target. CI leaves out the benchmarks, which no test runs and Clippy checks.
pub fn build(context: &mut Context) -> Result {
    let mut build = workspace("build");
    build.args(["--bins", "--tests", "--examples", "--message-format=json-render-diagnostics"]);
    if context.part == Part::Whole {
        build.arg("--all-targets");
    }

    let mut executables = Vec::new();
    run_merged(&mut build, |line| {
        if line.starts_with('{') {
            executables.extend(Executable::parse(line));
        } else {
            context.print(line);
        }
    })?;

    executables.sort_by(|a, b| (&a.package_dir, &a.name).cmp(&(&b.package_dir, &b.name)));
    EXECUTABLES.get_or_init(|| executables);
    Ok(())
}

/// Lints every target. This also checks the released API, by compiling `tests/api`.
pub fn clippy(context: &mut Context) -> Result {
    let mut clippy = cargo();
    // With the profile of the tests, build scripts and procedural macros are already compiled.
    clippy.args(["clippy", "--quiet", "--locked", "--profile", "ci", "--workspace"]);
    context.run(clippy.args(["--all-targets", "--", "--deny=warnings"]))
}

fn executables(kind: Kind) -> impl Iterator<Item = &'static Executable> {
    let all = EXECUTABLES.get().expect("the task needs `build`");
    all.iter().filter(move |executable| executable.kind == kind)
}

/// Returns the path of the `zablab` binary.
pub fn server_binary() -> Result<&'static PathBuf> {
    let server = executables(Kind::Binary).find(|binary| binary.name == "zablab");
    Ok(&server.ok_or("cargo did not build zablab")?.path)
}

/// Returns the `zablab-sim` binary.
pub fn simulator_binary() -> Result<&'static Executable> {
    let simulator = executables(Kind::Binary).find(|binary| binary.name == "zablab-sim");
    simulator.ok_or("cargo did not build zablab-sim".into())
}

fn test_command(tests: &Executable, arguments: &[&str]) -> Command {
    let mut command = tests.command();
    // Process tests call cargo to build the server, and must find it up to date.
    wrapper::enable(&mut command).arg("--quiet").args(arguments);
    command
}

fn is_simulator_test(tests: &Executable) -> bool {
    ["sim", "wasm"].iter().any(|dir| tests.package_dir.ends_with(dir)) || tests.name == "lessons"
}

/// Runs the tests of the core, the server and the tools.
pub fn unit(context: &mut Context) -> Result {
    let selected = executables(Kind::Tests)
        .filter(|tests| !is_simulator_test(tests) && tests.name != PROCESS_TESTS);
    let filters = context.part.libtest_filters();
    context.run_tests(selected.map(|tests| {
        let mut command = test_command(tests, &filters);
        // The server's ignored tests are those that need root.
        if tests.name == "zablab" && crate::apt::is_root() {
            command.arg("--include-ignored");
        }
        command
    }))
}

/// Runs the tests of the simulator, and the scenario scripts.
pub fn simulator(context: &mut Context) -> Result {
    let selected = executables(Kind::Tests).filter(|tests| is_simulator_test(tests));
    let filters = context.part.libtest_filters();
    context.run_tests(selected.map(|tests| test_command(tests, &filters)))
}

/// Runs the doctests and the examples.
pub fn examples(context: &mut Context) -> Result {
    context.run(workspace("test").args(["--doc", "--no-fail-fast"]))?;
    for example in executables(Kind::Example) {
        context.run(&mut example.command())?;
        context.counts.passed += 1;
    }
    Ok(())
}

/// Runs the same random schedules every time, with every fault.
pub fn fuzz(context: &mut Context) -> Result {
    let simulator = simulator_binary()?;
    fuzz_runs(context.part).iter().try_for_each(|(servers, runs, at_least)| {
        let mut fuzz = simulator.command();
        fuzz.args(["fuzz", "--servers", servers, "--runs", runs, "--min-coverage", at_least]);
        context.run(
            fuzz.args(["--faults", "everything", "--jobs", "2", "--out"])
                .arg(root().join("target")),
        )
    })
}

/// Returns the ensemble size, the number of schedules, and the minimum count for each coverage
/// target. Larger ensembles take longer per schedule.
fn fuzz_runs(part: Part) -> &'static [(&'static str, &'static str, &'static str)] {
    match part {
        Part::Sample => &[("7", "180", "1")],
        Part::Rest => &[("5", "80", "0"), ("3", "180", "0")],
        Part::Whole => &[("7", "180", "1"), ("5", "380", "1"), ("3", "880", "2")],
    }
}

/// These tests mostly wait for timers, so their number of threads does not depend on the cores.
pub fn process(context: &mut Context) -> Result {
    let mut arguments = context.part.libtest_filters();
    arguments.extend(["--skip", INTEROP_TESTS, "--test-threads", "3"]);
    context.run_tests([process_tests(&arguments)?])
}

pub fn interop(context: &mut Context) -> Result {
    // With more threads, Java servers could be starved and time out.
    let mut arguments = vec![INTEROP_TESTS, "--test-threads", "2"];
    if context.part != Part::Whole {
        arguments.extend(["--skip", RUST_CLIENT_TEST]);
    }
    context.run_tests([process_tests(&arguments)?])
}

fn process_tests(arguments: &[&str]) -> Result<Command> {
    let tests = executables(Kind::Tests).find(|tests| tests.name == PROCESS_TESTS);
    Ok(test_command(tests.ok_or("cargo did not build the process tests")?, arguments))
}

/// Tests the server's static file handler with the built page embedded in it.
pub fn embedded_page(context: &mut Context) -> Result {
    let mut test = workspace("test");
    test.args(["--features", "zablab/page", "--example", "embedded_page"]);
    context.run_tests([test])
}
