//! `cargo xtask calibrate`: compares the outage that the lab's timeline reports after a leader
//! failure with the outage of three real servers that have the same `zoo.cfg`.
//!
//! This is a benchmark, so run it on a quiet machine. It fails if a difference exceeds the
//! tolerance.
#![forbid(unsafe_code)]

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use zablab_core::config::Revision;
use zablab_harness::{STARTUP_TIMEOUT, Servers, TempDir};
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{FramesRequest, Request, Source};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const TICK_TIMES_MS: [u32; 2] = [2000, 500];
const INIT_LIMIT: u32 = 10;
const SYNC_LIMIT: u32 = 5;
/// Each fault's signal and script action.
const FAULTS: [(&str, &str); 2] = [("KILL", "crash 3 keep all"), ("STOP", "pause 3")];
/// The number of real ensembles per case. Their median is compared.
const ROUNDS: usize = 5;
/// A difference is acceptable if it is within either of these.
const TOLERANCE_SHARE: f64 = 0.2;
const TOLERANCE_MS: f64 = 300.0;

fn main() -> ExitCode {
    let Some(binary) = std::env::args_os().nth(1).map(PathBuf::from) else {
        eprintln!("usage: calibrate ZABLAB_BINARY");
        return ExitCode::from(2);
    };
    match compare(&binary) {
        Ok(true) => return ExitCode::SUCCESS,
        Ok(false) => eprintln!("a simulated outage is outside the tolerance"),
        Err(error) => eprintln!("cannot calibrate: {error}"),
    }
    ExitCode::FAILURE
}

/// Prints one table row per case. Returns true if all cases are within the tolerance.
fn compare(binary: &Path) -> Result<bool> {
    println!("| `tickTime` | Signal | Real median (range) | Simulated | Difference |");
    println!("| ---: | --- | ---: | ---: | ---: |");

    let mut is_calibrated = true;
    for tick_ms in TICK_TIMES_MS {
        for (signal, action) in FAULTS {
            let rounds = (0..ROUNDS).map(|_| real_outage_ms(binary, tick_ms, signal));
            let mut real = rounds.collect::<Result<Vec<f64>>>()?;
            real.sort_by(f64::total_cmp);
            let low = real[0];
            let median = real[ROUNDS / 2];
            let high = real[ROUNDS - 1];
            let simulated = simulated_outage_ms(tick_ms, action)?;
            let difference = simulated - median;
            println!(
                "| {tick_ms} | SIG{signal} | {median:.0} ms ({low:.0}–{high:.0}) | \
                 {simulated:.0} ms | {difference:+.0} ms |"
            );
            is_calibrated &= difference.abs() <= TOLERANCE_MS.max(TOLERANCE_SHARE * median);
        }
    }
    Ok(is_calibrated)
}

/// Returns the length of the timeline's outage band for a fault that directly follows a write.
fn simulated_outage_ms(tick_ms: u32, action: &str) -> Result<f64> {
    let revision = Revision::LATEST.number();
    let script = format!(
        "zablab script 2\ngiven revision {revision}\ngiven tick {tick_ms}ms\n\
         given init-limit {INIT_LIMIT}\ngiven sync-limit {SYNC_LIMIT}\nstart all\n\
         run until leads(3) and all(s in all: serving(s)) within 10s\nc: connect 1\nrun for 1s\n\
         c: create /a\nrun until successes(c) == 1 within 1s\n{action}\nrun for 30s\n"
    );

    let mut lab = Lab::new();
    let mut ask = |ask| lab.handle(ask).map_err(|it| it.message);
    let length = ask(Request::Open(Source::Played(script)))?.view.length;
    let frames = ask(Request::Frames(FramesRequest::new(0, 0, length)))?.frames;

    let mut states = frames.iter().filter_map(|it| Some((it.at_us, it.ensemble.as_ref()?)));
    let mut next = |available: bool| {
        let change = states.find(|(_, ensemble)| ensemble.available == available);
        change.map(|(at, _)| at.0).ok_or("the simulated ensemble has no complete outage")
    };
    // The outage follows the first period of availability.
    next(true)?;
    let start_us = next(false)?;
    let end_us = next(true)?;
    Ok((end_us - start_us) as f64 / 1000.0)
}

/// Signals the leader of a new ensemble while clients write through its followers. Returns the
/// longest time between two acknowledged writes.
fn real_outage_ms(binary: &Path, tick_ms: u32, signal: &str) -> Result<f64> {
    let folder = TempDir::new();
    let settings = format!("tickTime={tick_ms}\ninitLimit={INIT_LIMIT}\nsyncLimit={SYNC_LIMIT}\n");
    let mut servers = Servers::new(binary, folder.path(), 3, &settings)?;
    let members = servers.ids();
    servers.start_ensemble(&members)?;
    if !servers.wait_until_all_serving(STARTUP_TIMEOUT) {
        return Err(format!("the servers elected no leader within {STARTUP_TIMEOUT:?}").into());
    }

    let leader = servers.leader().ok_or("the leader has stepped down")?;
    let pid = servers.pid(leader).ok_or("the leader has exited")?;
    let followers = servers.hosts(members.into_iter().filter(|id| *id != leader));

    // The benchmark sends the signal itself, once its clients are writing.
    let output = Command::new(binary)
        .args(["bench", "failover", "--connections", "2", "--duration", "0.5", "--keep"])
        .args(["--json", "--server", &followers, "--command"])
        .arg(format!("kill -{signal} {pid}"))
        .output()?;

    let report = String::from_utf8_lossy(&output.stdout);
    let outage = report.split_once("\"outage_ms\":");
    match outage.and_then(|(_, rest)| rest.split([',', '}']).next()?.trim().parse().ok()) {
        Some(outage_ms) if output.status.success() => Ok(outage_ms),
        _ => {
            let errors = String::from_utf8_lossy(&output.stderr);
            Err(format!("`zablab bench failover` failed: {report}{errors}").into())
        }
    }
}
