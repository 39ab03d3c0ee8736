//! `cargo xtask planted [NAME...]`: measures how soon the fuzzer finds each planted mistake and
//! each known bug. Every search uses the same options, whatever it looks for.

mod mistakes;

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use crate::shell::{Result, at, root};

const FIRST_SEEDS: [u64; 3] = [1, 100_001, 200_001];
/// The CPU time after which a search gives up, in seconds.
const BUDGET_S: f64 = 60.0;
/// The batches that a search takes turns with: servers, faults and number of schedules.
const BATCHES: [(&str, &str, u64); 13] = [
    ("3", "all,boundaries", 20),
    ("3", "boundaries", 40),
    ("3", "client-races", 20),
    ("3", "catch-up", 40),
    ("3", "long-outage", 20),
    ("3", "damage-voter", 50),
    ("3", "interrupt-sync,fail-disk,fill-disk", 20),
    ("4", "firewall", 30),
    ("3", "all,hang-disk,interrupt-sync,mistakes", 10),
    ("3", "hang-disk", 20),
    ("4", "all", 10),
    ("5", "all", 10),
    ("5", "catch-up", 10),
];

/// Searches for the named mistakes and bugs, or for all mistakes. Fails if a search finds nothing.
pub fn planted(names: &[String]) -> Result {
    let mistakes = mistakes::load()?;
    let all: Vec<String> = mistakes.iter().map(|mistake| mistake.name.clone()).collect();
    if let Some(name) = names.iter().find(|it| !all.contains(it) && !it.starts_with('M')) {
        return Err(format!("unknown mistake '{name}', expected a bug's id or {}", all.join(", ")));
    }

    let directory = root().join("target/planted");
    let simulator = mistakes::build_simulator(&mistakes, &directory)?;

    let mut missed = 0;
    for name in if names.is_empty() { &all } else { names } {
        let fuzzer = || {
            let mut command = Command::new(&simulator);
            command.args(["fuzz", "--jobs", "1"]).current_dir(&directory);
            match all.iter().position(|it| it == name) {
                Some(index) => command.env(mistakes::SWITCH, index.to_string()),
                None => command.args(["--bug", name]),
            };
            command
        };
        for seed in FIRST_SEEDS {
            let found = search(fuzzer, seed)?;
            missed += usize::from(found.is_none());
            println!("{name} from {seed}: {}", found.as_deref().unwrap_or("missed"));
        }
    }

    if missed == 0 { Ok(()) } else { Err(format!("{missed} searches found nothing")) }
}

/// Returns the time, options and description of the first failure within the budget.
fn search(fuzzer: impl Fn() -> Command, first_seed: u64) -> Result<Option<String>> {
    let start = children_cpu_seconds()?;
    for (turn, (servers, faults, runs)) in (0..).zip(BATCHES.into_iter().cycle()) {
        // Each batch counts its own seeds, so that resizing one leaves the others' schedules alone.
        let seed = first_seed + turn / BATCHES.len() as u64 * runs;
        let options = format!("--servers {servers} --faults {faults} --seed {seed} --runs {runs}");
        let failure = first_failure(fuzzer().args(options.split(' ')))?;
        let seconds = children_cpu_seconds()? - start;
        if seconds > BUDGET_S {
            break;
        }
        if let Some(failure) = failure {
            return Ok(Some(format!("{seconds:.1} s, {servers} servers, {faults}, {failure}")));
        }
    }
    Ok(None)
}

/// Runs the fuzzer until it reports a failure, without waiting for it to shrink the schedule.
fn first_failure(fuzzer: &mut Command) -> Result<Option<String>> {
    let failed = |error| format!("cannot run the fuzzer: {error}");
    let mut child = fuzzer.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().map_err(failed)?;
    let mut errors = String::new();
    for line in BufReader::new(child.stderr.take().expect("stderr is piped")).lines() {
        let line = line.map_err(failed)?;
        if let Some(failure) = line.strip_suffix("; shrinking the schedule") {
            child.kill().and_then(|()| child.wait()).map_err(failed)?;
            return Ok(Some(failure.to_owned()));
        }
        errors.extend([&line, "\n"]);
    }
    if child.wait().map_err(failed)?.success() { Ok(None) } else { Err(errors) }
}

/// Returns the CPU time of the finished child processes: `cutime` and `cstime` in proc_pid_stat(5).
fn children_cpu_seconds() -> Result<f64> {
    const TICKS_PER_SECOND: f64 = 100.0;
    let path = Path::new("/proc/self/stat");
    let stat = fs::read_to_string(path).map_err(at(path))?;
    let ticks = stat.split(' ').skip(15).take(2).map(str::parse::<f64>);
    let ticks = ticks.sum::<std::result::Result<f64, _>>();
    Ok(ticks.map_err(|error| format!("{}: {error}", path.display()))? / TICKS_PER_SECOND)
}
