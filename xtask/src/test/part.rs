//! Divides the default layers into a quick sample and the rest.
//!
//! The two parts are complements by construction: a long test that is renamed joins the sample.
//! Both shorten the long sweeps: see `tests/src/sweep.rs` and `www/tests/support/part.ts`.

use crate::shell::Result;

/// The environment variable from which the tests read the part.
pub const VARIABLE: &str = "ZABLAB_TEST_PART";
/// A number that selects the cases of the short sweeps. `.ci/run` derives it from the commit.
pub const ROTATION_VARIABLE: &str = "ZABLAB_TEST_ROTATION";

/// Parts of the names of the Rust tests that the sample leaves out. Each plays all lessons, or
/// tries a great many cases.
const LONG_RUST_TESTS: &[&str] = &[
    "_have_zookeepers_outcomes",
    "a_thousand_seeds",
    "beliefs::large_tree",
    "check::explores_expected",
    "config::table::tests::only_supported_keys",
    "corrected_runs::a_link_is_rerun_only_if",
    "corrupted_recordings_do_not_panic",
    "departures::a_run_shows",
    "every_scenario_passes",
    "frames::facts::",
    "fuzz::correct_ensemble_survives_incidents",
    "fuzz::incidents_find_rare_bugs",
    "harms::measurements::",
    "harms::outages::",
    "lesson_directories_play",
    "linearizability::rejects_a_lost_write",
    "long_histories::large_diff",
    "naming_a_bug_suffices_to_find_it",
    "overload::bursts_",
    "reconfig_restarts::",
    "scripts::pinned_edges",
    "scripts::pinned_harms",
    "scripts::pinned_settings",
    "storage::recovers_all_synced_data",
    "storage::recovers_from_crash_before_every_file_operation",
    "the_core_agrees_with_a_naive_model",
    "truth::catalog::",
    "truth::every_",
    "truth::lines::the_lines_of",
    "vary::edges::",
    "vary::independent::",
    "why::every_demo",
];

/// The tests of a task that a command runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    Sample,
    Rest,
    Whole,
}

impl Part {
    /// Returns the value of [`VARIABLE`].
    pub fn name(self) -> &'static str {
        match self {
            Part::Sample => "sample",
            Part::Rest => "rest",
            Part::Whole => "whole",
        }
    }

    /// Returns the arguments that select this part of a Rust test binary.
    pub fn libtest_filters(self) -> Vec<&'static str> {
        match self {
            Part::Sample => LONG_RUST_TESTS.iter().flat_map(|name| ["--skip", name]).collect(),
            Part::Rest => LONG_RUST_TESTS.to_vec(),
            Part::Whole => Vec::new(),
        }
    }
}

/// Returns the value of [`ROTATION_VARIABLE`], which is 0 by default.
pub fn rotation() -> Result<u32> {
    let Ok(text) = std::env::var(ROTATION_VARIABLE) else { return Ok(0) };
    text.parse().map_err(|error| format!("invalid {ROTATION_VARIABLE} '{text}': {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rest_is_what_the_sample_leaves_out() {
        let sample = Part::Sample.libtest_filters();
        let skipped: Vec<&str> = sample.chunks(2).map(|pair| pair[1]).collect();
        assert_eq!(skipped, Part::Rest.libtest_filters());
    }
}
