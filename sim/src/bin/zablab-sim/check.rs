//! `zablab-sim check`: bounded model checking that explores every schedule within the bounds.
#![expect(clippy::disallowed_types, reason = "reports the wall-clock time of the search")]

use std::process::ExitCode;
use std::time::Instant;

use clap::Args;
use serde_json::{Value, json};
use zablab_core::injected_bugs::Bugs;
use zablab_sim::check::{self, Bounds, SearchResult};
use zablab_sim::script::actions::ClientNames;

use crate::failure_trace::print_steps;
use crate::{bug_set, round_seconds};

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
    #[arg(long = "max-states", value_name = "N")]
    #[arg(default_value_t = Bounds::default().states, hide_default_value = true)]
    states: u64,
    /// Also explore the interleavings within elections. By default, each election runs to
    /// completion before any other step.
    #[arg(long)]
    explore_elections: bool,
    /// Inject a known bug into the servers. Can be repeated.
    #[arg(long = "bug", value_name = "NAME")]
    bugs: Vec<Bugs>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the `check` command.
pub(crate) fn main(options: &Options) -> ExitCode {
    let &Options { servers, crashes, epochs, writes, states, explore_elections, json, .. } =
        options;
    let bugs = bug_set(&options.bugs);
    let bounds =
        Bounds { servers, crashes, epochs, writes, states, coarse: !explore_elections, bugs };

    let begin = Instant::now();
    let search = check::search(&bounds, |search| {
        if !json {
            eprint_line!("{} states in {:.0} s", search.states, begin.elapsed().as_secs_f64());
        }
    });
    let seconds = begin.elapsed().as_secs_f64();

    if json {
        print_line!("{}", to_json(&bounds, &search, seconds))
    } else {
        print_summary(&bounds, &search, seconds)
    }
    ExitCode::from(u8::from(search.failure.is_some()))
}

fn print_summary(bounds: &Bounds, search: &SearchResult, seconds: f64) {
    let Bounds { servers, crashes, epochs, writes, coarse, .. } = bounds;
    let election = if *coarse { "atomic elections" } else { "interleaved elections" };
    print_line!(
        "{servers} servers, {crashes} crashes, {epochs} epochs, {writes} writes, {election}, \
         clocks frozen"
    );

    let SearchResult { states, transitions, known, cut, ends, depth, whole, failure } = search;
    print_line!(
        "{states} states in {seconds:.1} s; {transitions} transitions, {known} to known states"
    );
    print_line!("{cut} pruned at the epoch bound, {ends} terminal states; maximum depth: {depth}");

    match failure {
        Some((failure, steps)) => {
            print_line!("\n{failure}\nafter these {} steps:", steps.len());
            print_steps(check::initial_world(bounds), steps, &ClientNames::new(), steps.len());
        }
        None if *whole => print_line!("search complete: no invariant violation within the bounds"),
        None => print_line!("state limit reached: no invariant violation found"),
    }
}

fn to_json(bounds: &Bounds, search: &SearchResult, seconds: f64) -> Value {
    let violation = search
        .failure
        .as_ref()
        .map(|(failure, steps)| json!({ "what": failure.to_string(), "steps": steps.len() }));
    json!({
        "servers": bounds.servers,
        "crashes": bounds.crashes,
        "epochs": bounds.epochs,
        "writes": bounds.writes,
        "coarse": bounds.coarse,
        "states": search.states,
        "transitions": search.transitions,
        "known": search.known,
        "cut": search.cut,
        "ends": search.ends,
        "depth": search.depth,
        "whole": search.whole,
        "seconds": round_seconds(seconds),
        "violation": violation,
    })
}
