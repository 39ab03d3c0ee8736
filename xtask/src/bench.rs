//! `cargo xtask bench`: the core's hot functions, by their instructions or by the clock.

use std::fs;
use std::process::Command;

use crate::apt::apt;
use crate::binary::built_by;
use crate::shell::{Result, cargo, output, run, succeeds};

/// Operations of an iteration, as in `tests/bench/benches/hot/main.rs`.
const BATCH: u64 = 1000;

/// Counts the instructions of all benches, or of those with a word in their names. After `--time`,
/// the arguments are Criterion's.
pub fn bench(arguments: &[String]) -> Result {
    match arguments {
        [time, rest @ ..] if time == "--time" => run(benches("bench").arg("--").args(rest)),
        [word] if !word.starts_with('-') => count(word),
        [] => count(""),
        _ => Err("usage: cargo xtask bench [NAME] | --time [arguments of Criterion]".into()),
    }
}

/// Lints the benches without compiling them or Criterion.
pub fn lint() -> Result {
    run(benches("clippy").args([
        "--quiet",
        "--profile",
        "ci",
        "--no-deps",
        "--",
        "--deny=warnings",
    ]))
}

fn benches(command: &str) -> Command {
    let mut cargo = cargo();
    cargo.args([command, "--locked", "--package", "zablab-bench", "--bench", "hot"]);
    cargo.args(["--features", "criterion"]);
    cargo
}

fn count(word: &str) -> Result {
    if !succeeds(Command::new("valgrind").arg("--version")) {
        apt(&["valgrind"], "what counts instructions")?;
    }
    let mut build = benches("bench");
    build.arg("--no-run");
    let program = built_by(build, "hot")?;
    let list = output(Command::new(&program).arg("--list"))?;
    let names = list.lines().filter_map(|line| line.strip_suffix(": benchmark"));
    let names: Vec<&str> = names.filter(|name| name.contains(word)).collect();
    if names.is_empty() {
        return Err(format!("no bench has {word:?} in its name"));
    }
    for name in names {
        println!("{name:<20}{:>8} instructions", instructions(&program, name)? / BATCH);
    }
    Ok(())
}

/// Of one iteration: without `--bench`, Criterion runs a bench once.
fn instructions(program: &str, name: &str) -> Result<u64> {
    let file = format!("{program}.{}.callgrind", name.replace('/', "-"));
    let mut valgrind = Command::new("valgrind");
    valgrind.args(["--quiet", "--tool=callgrind", "--toggle-collect=hot::measured*"]);
    output(valgrind.arg(format!("--callgrind-out-file={file}")).args([program, "--exact", name]))?;
    let profile = fs::read_to_string(&file).map_err(|error| format!("{file}: {error}"))?;
    let total = profile.lines().find_map(|line| line.strip_prefix("totals: ")?.parse().ok());
    total.filter(|total| *total > 0).ok_or_else(|| format!("{file} counts no instructions"))
}
