//! `zablab-sim check`: bounded model checking that explores every schedule within the bounds.
#![expect(clippy::disallowed_types, reason = "reports the wall-clock time of the search")]

use std::process::ExitCode;
use std::time::Instant;

use clap::Args;
use zablab_sim::bugs::Bug;
use zablab_sim::check::{self, Bounds, Search};

use crate::{escaped, set_of};

/// Arguments of `check`.
#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Number of voting servers.
    #[arg(long, value_name = "N", default_value_t = Bounds::default().servers)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=9))]
    servers: u32,
    /// Maximum number of crashes. A crashed server may restart.
    #[arg(long, value_name = "N", default_value_t = Bounds::default().crashes)]
    crashes: u32,
    /// Highest epoch to explore.
    #[arg(long, value_name = "N", default_value_t = Bounds::default().epochs)]
    epochs: u32,
    /// Number of client writes.
    #[arg(long, value_name = "N", default_value_t = Bounds::default().writes)]
    writes: u32,
    /// Stop after this many states.
    #[arg(long, value_name = "N", default_value_t = Bounds::default().states, hide_default_value = true)]
    states: u64,
    /// Also explore the interleavings within elections. By default, each election runs to
    /// completion before any other step.
    #[arg(long)]
    whole_election: bool,
    /// Inject a known bug into the servers. Can be repeated.
    #[arg(long = "bug", value_name = "NAME")]
    bugs: Vec<Bug>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the `check` command.
pub(crate) fn main(options: &Options) -> ExitCode {
    let &Options { servers, crashes, epochs, writes, states, whole_election, json, .. } = options;
    let bugs = set_of(&options.bugs);
    let bounds = Bounds { servers, crashes, epochs, writes, states, coarse: !whole_election, bugs };
    let begin = Instant::now();
    let search = check::search(&bounds, |search| {
        if !json {
            eprintln!("{} states in {:.0} s", search.states, begin.elapsed().as_secs_f64());
        }
    });
    let seconds = begin.elapsed().as_secs_f64();
    match json {
        true => println!("{}", as_json(&bounds, &search, seconds)),
        false => print(&bounds, &search, seconds),
    }
    ExitCode::from(u8::from(search.failure.is_some()))
}

fn print(bounds: &Bounds, search: &Search, seconds: f64) {
    let Bounds { servers, crashes, epochs, writes, coarse, .. } = bounds;
    let election = if *coarse { "atomic elections" } else { "interleaved elections" };
    println!(
        "{servers} servers, {crashes} crashes, {epochs} epochs, {writes} writes, {election}, \
         clocks frozen"
    );
    let Search { states, transitions, known, cut, ends, depth, whole, failure } = search;
    println!(
        "{states} states in {seconds:.1} s; {transitions} transitions, {known} to known states"
    );
    println!("{cut} pruned at the epoch bound, {ends} terminal states; maximum depth: {depth}");
    match failure {
        Some((failure, steps)) => {
            println!("\n{failure}\nafter these {} steps:", steps.len());
            for (number, step) in steps.iter().enumerate() {
                println!("{:>6} {step:?}", number + 1);
            }
        }
        None if *whole => println!("search complete: no invariant violation within the bounds"),
        None => println!("state limit reached: no invariant violation found"),
    }
}

fn as_json(bounds: &Bounds, search: &Search, seconds: f64) -> String {
    let Search { states, transitions, known, cut, ends, depth, whole, failure } = search;
    let violation = failure.as_ref().map_or("null".to_owned(), |(failure, steps)| {
        format!("{{\"what\":\"{}\",\"steps\":{}}}", escaped(&failure.to_string()), steps.len())
    });
    format!(
        "{{\"servers\":{},\"crashes\":{},\"epochs\":{},\"writes\":{},\"coarse\":{},\
         \"states\":{states},\"transitions\":{transitions},\"known\":{known},\"cut\":{cut},\
         \"ends\":{ends},\"depth\":{depth},\"whole\":{whole},\"seconds\":{seconds:.1},\
         \"violation\":{violation}}}",
        bounds.servers, bounds.crashes, bounds.epochs, bounds.writes, bounds.coarse
    )
}
