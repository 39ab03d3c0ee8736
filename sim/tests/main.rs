//! The integration tests, in one binary so that generic code is compiled only once.

mod beliefs;
mod bug_definitions;
mod check;
mod corrected_runs;
mod counterexamples;
mod data_size;
mod defaults;
mod departures;
mod electors;
mod explain;
mod frames;
mod fuzz;
mod harms;
mod lab;
mod narrate;
mod pasted;
mod paxos;
mod paxos_by_hand;
mod random_runs;
mod recipes;
mod reconfig_restarts;
mod replay;
mod repository_scripts;
mod rerun;
mod run_command;
mod scripts;
mod support;
#[path = "../../tests/src/sweep.rs"]
#[allow(dead_code, reason = "other crates use the rest of the file")]
mod sweep;
mod timeline;
mod truth;
mod unreachable_winner;
mod unrelated_histories;
mod vary;
mod why;

/// The system's allocator would take a fifth of the tests' time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
