//! `cargo xtask startup`: measures how long `zablab up --temporary` takes to serve, and starts many
//! ensembles at once to check that they share no port.
//!
//! This is a benchmark, so run it on a quiet machine. It fails if a median exceeds its goal.
#![forbid(unsafe_code)]

use std::collections::BTreeSet;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::{ExitCode, Stdio};
use std::time::{Duration, Instant};

use zablab_harness::Up;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Each ensemble size, and the time in which it must serve.
const GOALS: [(u16, Duration); 2] = [(1, Duration::from_millis(200)), (3, Duration::from_secs(1))];
const ROUNDS: usize = 21;
const CONCURRENT_ENSEMBLES: usize = 20;
/// Prints the client, quorum and election ports, and keeps the ensemble until the input ends.
const PRINT_PORTS: &str = r#"
    echo "$ZABLAB_SERVERS" $(grep '^server' "${ZABLAB_CONTROL%/*}/server-1/zoo.cfg"); cat"#;

fn main() -> ExitCode {
    let Some(binary) = std::env::args_os().nth(1).map(PathBuf::from) else {
        eprintln!("usage: startup ZABLAB_BINARY");
        return ExitCode::from(2);
    };
    match measure(&binary).and_then(|is_fast| start_concurrently(&binary).map(|()| is_fast)) {
        Ok(true) => return ExitCode::SUCCESS,
        Ok(false) => eprintln!("a median exceeds its goal"),
        Err(error) => eprintln!("{error}"),
    }
    ExitCode::FAILURE
}

/// Prints one table row per ensemble size. Returns true if all medians meet their goals.
fn measure(binary: &Path) -> Result<bool> {
    println!("| Servers | Median (range) | Goal |\n| ---: | ---: | ---: |");
    let mut is_fast = true;
    for (servers, goal) in GOALS {
        let mut times = Vec::new();
        for _ in 0..ROUNDS {
            let started = Instant::now();
            let mut ensemble = start_ensemble(binary, servers)?;
            wait_for_ports(&mut ensemble)?;
            times.push(started.elapsed());
        }
        times.sort();
        let [low, median, high] = [0, ROUNDS / 2, ROUNDS - 1].map(|at| times[at].as_millis());
        println!("| {servers} | {median} ms ({low}–{high}) | {} ms |", goal.as_millis());
        is_fast &= median <= goal.as_millis();
    }
    Ok(is_fast)
}

fn start_concurrently(binary: &Path) -> Result<()> {
    let started = Instant::now();
    let ensembles = (0..CONCURRENT_ENSEMBLES).map(|_| start_ensemble(binary, 3));
    let mut ensembles = ensembles.collect::<Result<Vec<Up>>>()?;
    let mut ports = BTreeSet::new();
    for ensemble in &mut ensembles {
        ports.extend(wait_for_ports(ensemble)?);
    }

    let count = ports.len();
    let expected = 9 * ensembles.len();
    let ms = started.elapsed().as_millis();
    println!("\n{CONCURRENT_ENSEMBLES} ensembles at once: {count} distinct ports, after {ms} ms");
    if count != expected {
        return Err(format!("expected {expected} distinct ports").into());
    }
    Ok(())
}

fn start_ensemble(binary: &Path, servers: u16) -> Result<Up> {
    let mut command = Up::command(binary, servers, &["--temporary", "--", "sh", "-c", PRINT_PORTS]);
    Ok(Up::spawn(command.stdin(Stdio::piped()).stderr(Stdio::piped()))?)
}

/// Waits until the command runs, and returns the servers' ports.
fn wait_for_ports(ensemble: &mut Up) -> Result<Vec<u16>> {
    let line = ensemble.next_line()?;
    Ok(line.split([':', ',', ' ']).filter_map(|word| word.parse().ok()).collect())
}
