//! `cargo xtask test`: everything that must hold before a change is taken, in layers.
//!
//! A layer that fails does not hide what the later ones would say, except that nothing is tested
//! that does not build. Each layer's seconds are printed, so that growth is seen when it happens.

use std::path::Path;
use std::process::Command;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use crate::shell::{Result, cargo, run, run_lines};
use crate::{bench, binary, install, page, tidy, wasm};

/// The tests of the binary itself, a layer of their own.
const PROCESS_TESTS: &str = "processes::";

/// For each size of an ensemble: schedules, and how often everything that they are meant to meet
/// must have happened. Larger ensembles take longer.
const SCHEDULES: [(&str, &str, &str); 3] =
    [("3", "1200", "2"), ("5", "600", "1"), ("7", "250", "1")];

/// What the layers of one budget may take together on two idle cores.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Budget {
    Build,
    Tests,
}

impl Budget {
    const ALL: [Budget; 2] = [Budget::Build, Budget::Tests];

    fn name(self) -> &'static str {
        match self {
            Budget::Build => "build",
            Budget::Tests => "tests",
        }
    }

    fn minutes(self) -> u64 {
        match self {
            Budget::Build => 12,
            Budget::Tests => 16,
        }
    }
}

/// Tests that ran.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Counts {
    passed: usize,
    failed: usize,
}

struct Layer {
    name: &'static str,
    budget: Budget,
    /// True if others ran meanwhile: its time is theirs, too.
    beside: bool,
    took: Duration,
    counts: Counts,
    error: Option<String>,
}

/// The layers so far.
struct Report {
    layers: Vec<Layer>,
}

/// Runs all layers, then prints what each took and what failed.
pub fn test() -> Result {
    let mut report = Report { layers: Vec::new() };
    report.check("tools", Budget::Build, install::rust_components);
    // Downloading and unpacking leaves the processors to the compiler.
    let installing = Beside::begin("install", Budget::Build, install::install);
    // Most of it is one crate after the other: half of two processors.
    let tidying = Beside::begin("tidy", Budget::Build, tidy::tidy);
    report.check("fmt", Budget::Build, || run(cargo().args(["fmt", "--all", "--check"])));
    let is_built = report.check("build", Budget::Build, || run(&mut build()));
    tidying.end(&mut report);
    installing.end(&mut report);
    // So is this, and so are the tests: a program with one long test leaves a processor idle.
    let building = Beside::begin("wasm", Budget::Build, wasm::build);
    if is_built {
        report.tests("tests", &mut tests(&["--", "--skip", PROCESS_TESTS]));
        report.check("fuzz", Budget::Tests, fuzz);
    }
    // One at a time: each starts a whole ensemble, and starved servers would time out. What goes on
    // beside them takes one processor.
    let one_by_one = ["--lib", PROCESS_TESTS, "--", "--test-threads", "1"];
    let processes = is_built.then(|| Beside::begin_tests("process", tests(&one_by_one)));
    let has_module = building.end(&mut report);
    let has_page = has_module && build_page(&mut report);
    report.check("benches", Budget::Build, bench::lint);
    if let Some(processes) = processes {
        processes.end(&mut report);
    }
    if has_module {
        test_page(&mut report, has_page);
    }
    report.print()
}

/// A layer that runs beside others.
struct Beside(JoinHandle<Layer>);

impl Beside {
    fn begin(name: &'static str, budget: Budget, run: fn() -> Result) -> Beside {
        println!("== {name}, beside the next ones");
        Beside(std::thread::spawn(move || Layer::check(name, budget, run)))
    }

    fn begin_tests(name: &'static str, mut command: Command) -> Beside {
        println!("== {name}, beside the next ones");
        Beside(std::thread::spawn(move || Layer::tests(name, &mut command)))
    }

    /// Waits for it, and says whether it passed.
    fn end(self, report: &mut Report) -> bool {
        let layer = self.0.join().expect("a failure is a value, not a panic");
        report.add(Layer { beside: true, ..layer })
    }
}

/// The page around its module; false if it did not come about.
fn build_page(report: &mut Report) -> bool {
    report.check("types", Budget::Build, || run(page::npm().args(["run", "--silent", "check"])));
    report.tests("model", page::npm().args(["run", "--silent", "test", "--", "--maxWorkers=1"]));
    report.check("bundle", Budget::Build, page::bundle)
}

/// What a reader does with the page, and the module by itself.
fn test_page(report: &mut Report, has_page: bool) {
    if has_page {
        let mut embedded = tests(&["--features", "zablab/page", "--bin", "zablab", "page::"]);
        // The whole program is compiled once more for these few.
        embedded.args(["--config", "profile.ci.package.zablab.opt-level=0"]);
        report.tests("embedded", &mut embedded);
        report.check("size", Budget::Tests, page::size);
        report.tests("browser", page::npm().args(["run", "--silent", "test:browser"]));
    }
}

/// Cargo with the linter as the compiler of this workspace, which it also is: `cargo clippy` would
/// read everything once more, dependencies too, and takes half as long as the build.
///
/// Warnings are errors here, and only here: while one writes, they are not.
fn linting_cargo() -> Command {
    let mut cargo = cargo();
    cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver").env("CLIPPY_ARGS", "--deny=warnings");
    cargo
}

/// Compiles and lints everything but what needs Criterion.
fn build() -> Command {
    let mut build = linting_cargo();
    build.args(["build", "--quiet", "--locked", "--profile", "ci", "--workspace", "--all-targets"]);
    build
}

/// Always the whole workspace: with other packages selected, cargo would give shared dependencies
/// other features and compile them again.
fn tests(arguments: &[&str]) -> Command {
    let mut test = linting_cargo();
    test.args(["test", "--quiet", "--locked", "--profile", "ci", "--no-fail-fast", "--workspace"]);
    test.args(arguments);
    test
}

/// Random schedules on three, five and seven servers, on two cores; the same ones in every run.
fn fuzz() -> Result {
    let simulator = binary::build_with(linting_cargo(), "zablab-sim")?;
    let out = Path::new(&simulator).parent().ok_or("a program is in a folder")?;
    SCHEDULES.into_iter().try_for_each(|(servers, runs, at_least)| {
        let mut fuzz = Command::new(&simulator);
        fuzz.args(["fuzz", "--servers", servers, "--runs", runs, "--at-least", at_least]);
        run(fuzz.args(["--jobs", "2", "--out"]).arg(out))
    })
}

impl Report {
    /// Runs a layer that is one check, and says whether it passed.
    fn check(&mut self, name: &'static str, budget: Budget, run: impl FnOnce() -> Result) -> bool {
        println!("== {name}");
        self.add(Layer::check(name, budget, run))
    }

    /// Runs a layer of test programs.
    fn tests(&mut self, name: &'static str, command: &mut Command) {
        println!("== {name}");
        self.add(Layer::tests(name, command));
    }

    /// Says whether it passed.
    fn add(&mut self, layer: Layer) -> bool {
        if let Some(error) = &layer.error {
            println!("{error}");
        }
        let passed = layer.error.is_none();
        self.layers.push(layer);
        passed
    }

    fn print(&self) -> Result {
        println!();
        let mut all = Counts::default();
        for Layer { name, took, counts, error, .. } in &self.layers {
            let verdict = if error.is_some() { "FAILED" } else { "ok" };
            println!("{name:<8} {:>7.1} s  {verdict}", took.as_secs_f64());
            all.add(*counts);
        }
        for budget in Budget::ALL {
            self.compare(budget);
        }
        // Failures are named once more, where a reader of a long log looks first.
        for Layer { name, error, .. } in &self.layers {
            if let Some(error) = error {
                println!("{name}: {error}");
            }
        }
        println!("{} passed, {} failed", all.passed, all.failed);
        if all.failed == 0 { Ok(()) } else { Err("the tests failed".to_owned()) }
    }

    fn compare(&self, budget: Budget) {
        let layers = self.layers.iter().filter(|layer| layer.budget == budget && !layer.beside);
        let took: Duration = layers.map(|layer| layer.took).sum();
        let (name, minutes) = (budget.name(), budget.minutes());
        if took > Duration::from_secs(60 * minutes) {
            let seconds = took.as_secs();
            println!(
                "warning: {name} took {seconds} s, its budget on 2 idle cores is {minutes} min"
            );
        }
    }
}

impl Layer {
    fn check(name: &'static str, budget: Budget, run: impl FnOnce() -> Result) -> Layer {
        let began = Instant::now();
        let error = run().err();
        let passed = error.is_none();
        let counts = Counts { passed: usize::from(passed), failed: usize::from(!passed) };
        Layer { name, budget, beside: false, took: began.elapsed(), counts, error }
    }

    /// Shows what the programs print, and counts their tests.
    fn tests(name: &'static str, command: &mut Command) -> Layer {
        let began = Instant::now();
        let mut counts = Counts::default();
        let result = run_lines(command, |line| {
            println!("{line}");
            counts.add(count(line));
        });
        // A layer is chosen by a name, which may have become another one.
        let is_empty = counts == Counts::default();
        let error = result.err().or_else(|| is_empty.then(|| "no test ran".to_owned()));
        // A test program that crashes, or does not compile, counts no failed test itself.
        if error.is_some() && counts.failed == 0 {
            counts.failed = 1;
        }
        Layer { name, budget: Budget::Tests, beside: false, took: began.elapsed(), counts, error }
    }
}

impl Counts {
    fn add(&mut self, other: Counts) {
        self.passed += other.passed;
        self.failed += other.failed;
    }
}

/// The numbers in the closing line of a test program.
fn count(line: &str) -> Counts {
    let line = line.trim();
    let rust = line.strip_prefix("test result: ");
    let page = line.strip_prefix("Tests ").filter(|counts| counts.ends_with(')'));
    let Some(result) = rust.or(page) else {
        return Counts::default();
    };
    let words = result.split([' ', '.', ';', '|']).filter(|word| !word.is_empty());
    let words: Vec<&str> = words.collect();
    let number = |kind: &str| {
        let pair = words.windows(2).find(|pair| pair[1] == kind);
        pair.and_then(|pair| pair[0].parse().ok()).unwrap_or(0)
    };
    Counts { passed: number("passed"), failed: number("failed") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn closing_lines_are_counted() {
        let line = "test result: FAILED. 12 passed; 3 failed; 1 ignored; 0 measured; 4 filtered \
                    out; finished in 0.02s";
        assert_eq!(count(line), Counts { passed: 12, failed: 3 });
        assert_eq!(count("test other ... ok"), Counts::default());
        let page = "      Tests  2 failed | 11 passed (13)";
        assert_eq!(count(page), Counts { passed: 11, failed: 2 });
        assert_eq!(count(" Test Files  1 passed (1)"), Counts::default());
    }
}
