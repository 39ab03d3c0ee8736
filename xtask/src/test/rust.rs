//! The tasks that build, lint and test the Rust workspace.
//!
//! One cargo command compiles everything. The tasks then run the test binaries directly, so they do
//! not wait for cargo's lock on the target directory.

use std::path::PathBuf;
use std::process::Command;
use std::sync::OnceLock;

use super::part::Part;
use super::task::Context;
use crate::artifacts::{self, Executable, Kind};
use crate::shell::{Result, cargo, root};
use crate::wrapper;

/// The test target that starts server processes.
const PROCESS_TESTS: &str = "process";
/// The module of that target whose tests need Java or a third-party client.
const INTEROP_TESTS: &str = "interop::";
/// Compiling this test's client takes longer than testing all other clients, so CI leaves it out.
const RUST_CLIENT_TEST: &str = "interop::tokio_client::";

/// Larger ensembles take longer per schedule.
const FUZZ_RUNS: [FuzzRun; 3] = [
    FuzzRun { servers: 7, whole: 180, short: 180, coverage_min: 1, part: Part::Sample },
    FuzzRun { servers: 5, whole: 400, short: 80, coverage_min: 1, part: Part::Rest },
    FuzzRun { servers: 3, whole: 900, short: 180, coverage_min: 2, part: Part::Rest },
];

/// The schedules for one ensemble size.
struct FuzzRun {
    servers: u32,
    /// The number of schedules in the whole layer, and in the `part` of CI that runs them.
    whole: u32,
    short: u32,
    /// How often all schedules together must reach each coverage target.
    coverage_min: u32,
    part: Part,
}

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
    build.args(["--bins", "--tests", "--examples"]);
    if context.part == Part::Whole {
        build.arg("--all-targets");
    }

    let mut executables = artifacts::build(&mut build, |line| context.print(line))?;
    executables.sort_by(|a, b| (&a.package_dir, &a.name).cmp(&(&b.package_dir, &b.name)));
    EXECUTABLES.get_or_init(|| executables);
    Ok(())
}

/// Lints every target.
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

/// Runs random schedules with every fault. CI's are a window of those that the whole layer runs.
pub fn fuzz(context: &mut Context) -> Result {
    let simulator = simulator_binary()?;
    for FuzzRun { servers, whole, short, coverage_min, part } in FUZZ_RUNS {
        let runs = match context.part {
            Part::Whole => whole,
            selected if selected == part => short,
            Part::Sample | Part::Rest => continue,
        };
        let first_seed = 1 + context.rotation % (whole / runs) * runs;
        let coverage_min = if runs == whole { coverage_min } else { 0 };

        for defaults in ["zookeeper", "zablab"] {
            let mut fuzz = simulator.command();
            fuzz.args(["fuzz", "--faults", "everything", "--jobs", "2", "--defaults", defaults]);
            fuzz.args([format!("--servers={servers}"), format!("--min-coverage={coverage_min}")]);
            fuzz.args([format!("--seed={first_seed}"), format!("--runs={runs}")]);
            context.run(fuzz.arg("--out").arg(root().join("target")))?;
        }
    }
    Ok(())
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
    match context.part {
        Part::Sample | Part::Rest => arguments.extend(["--skip", RUST_CLIENT_TEST]),
        // The ignored tests start Java dozens of times, or wait for its timers.
        Part::Whole => arguments.push("--include-ignored"),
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
