//! `zablab-sim replay`: replays a `.zlab` or `.zrec` file and reports invariant violations.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use serde_json::json;
use zablab_sim::runs::{Replay, rerun};
use zablab_sim::{runs, trace_json};

use crate::input::{self, Input};
use crate::replay_recording::{self, violation_json};

/// Arguments of `replay`.
#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    /// Print every event as a JSON line.
    #[arg(long)]
    trace: bool,
    /// The `.zlab` or `.zrec` file.
    file: PathBuf,
}

/// Runs the `replay` command. Returns an error if the file cannot be read or replayed.
pub(crate) fn main(options: &Options) -> Result<ExitCode, String> {
    let at = |error: &dyn std::fmt::Display| format!("{}: {error}", options.file.display());
    if let Some(file) = replay_recording::read(&options.file) {
        return replay_recording::main(&file, options.json, options.trace).map_err(|why| at(&why));
    }
    let Input::Recording(run) = input::read(&options.file).map_err(|error| at(&error))? else {
        return Err(at(&"not a .zlab file: use `zablab-sim run` for a script"));
    };

    let converted = rerun::convert_run(&run);
    let opened = runs::open(converted.as_ref().unwrap_or(&run));
    let Replay { played, same, .. } = opened.map_err(|error| at(&error))?;
    let is_rerun = converted.is_some();

    if options.trace {
        for event in &played.events {
            print_line!("{}", trace_json::encode(event));
        }
    }
    if is_rerun {
        eprint_line!("{}", at(&rerun::NOTICE));
    } else if !same {
        eprint_line!("replay differs from the trace recorded by version {}", run.core);
    }

    let mut world = played.timeline.world().clone();
    let steps = world.steps();
    let ms = world.now().as_ms();
    let violation = world.finish().first().cloned();

    if options.json {
        let violation = violation.as_ref().map(violation_json);
        let same = same && !is_rerun;
        let mut result = json!({ "steps": steps, "ms": ms, "same": same, "violation": violation });
        if is_rerun {
            result["rerun"] = true.into();
        }
        print_line!("{result}");
    } else {
        print_line!("{steps} steps, {ms} ms simulated");
        match &violation {
            Some(violation) => print_line!("{violation}"),
            None => print_line!("no invariant violations"),
        }
    }
    Ok(ExitCode::from(u8::from(violation.is_some())))
}
