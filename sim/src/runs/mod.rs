//! Plays whole scripts and stored runs, and converts those of earlier releases.

pub(crate) mod rerun;
pub(crate) mod runner;
pub(crate) mod saved_run;
