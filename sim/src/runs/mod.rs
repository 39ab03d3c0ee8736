//! Plays whole scripts and stored runs, and converts those of earlier releases.

pub mod rerun;
pub(crate) mod runner;
pub(crate) mod saved_run;

pub use runner::{
    CompletedRun, LenientRun, RunError, play, play_leniently, play_with_fingerprints,
    play_with_warnings, rewrite, trace_hash,
};
pub use saved_run::{Replay, open, record};
