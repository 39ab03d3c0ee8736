//! The result of the model checker, whose schedule consists of released steps.

use super::step::Step;
use crate::check::{Bounds, Exploration, explore};
use crate::compat::conversions::Convert;
use crate::fuzz::Failure;

/// The statistics and result of a search.
#[derive(Clone, Debug, Default)]
pub struct SearchResult {
    /// The number of distinct states visited.
    pub states: u64,
    /// The number of transitions taken.
    pub transitions: u64,
    /// The number of transitions that led to an already visited state.
    pub known: u64,
    /// The number of transitions pruned by the epoch bound.
    pub cut: u64,
    /// The length of the longest schedule.
    pub depth: usize,
    /// The number of terminal states.
    pub ends: u64,
    /// True if the bounded state space was explored completely.
    pub whole: bool,
    /// The first failure, and the schedule that reproduces it.
    pub failure: Option<(Failure, Vec<Step>)>,
}

/// Searches until the state space is exhausted, a failure is found, or the state limit is reached.
/// Calls `progress` every 65,536 states.
pub fn search(bounds: &Bounds, mut progress: impl FnMut(&SearchResult)) -> SearchResult {
    convert(&explore(bounds, |so_far| progress(&convert(so_far))))
}

fn convert(exploration: &Exploration) -> SearchResult {
    let Exploration { states, transitions, known, cut, depth, ends, whole, .. } = *exploration;
    let failure = exploration.failure.clone();
    let failure = failure.map(|(failure, steps)| (failure, Vec::from_released_input(steps)));
    SearchResult { states, transitions, known, cut, depth, ends, whole, failure }
}
