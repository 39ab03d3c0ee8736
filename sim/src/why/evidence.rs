//! The runs and findings from which the causes are chosen and explained.

use super::experiment::Outcome;
use super::plan::{Candidate, Plan};
use super::reading::Reading;
use super::strategy::{Findings, Outcomes, union};
use crate::simulation::world::World;

/// Everything that a finished search knows.
pub(super) struct Evidence<'a> {
    pub(super) plan: &'a Plan,
    /// The world at the end of the run.
    pub(super) world: &'a World,
    /// The harm's measurement in the run itself.
    pub(super) original: &'a Reading,
    pub(super) outcomes: &'a Outcomes,
    pub(super) findings: Findings,
}

impl Evidence<'_> {
    pub(super) fn outcome_without(&self, omitted: &[usize]) -> Option<&Outcome> {
        self.outcomes.get(&union(omitted, &self.findings.always_omitted))
    }

    pub(super) fn reading_without(&self, omitted: &[usize]) -> Option<&Reading> {
        self.outcome_without(omitted)?.reading()
    }

    pub(super) fn joined(&self, parts: &[usize]) -> Candidate {
        let mut joined = self.plan.candidates[parts[0]].clone();
        for part in parts[1..].iter().map(|index| &self.plan.candidates[*index]) {
            joined.phrase.merge(&part.phrase);
            joined.targets.extend(&part.targets);
            joined.steps.extend_from_slice(&part.steps);
            joined.futile_steps.extend_from_slice(&part.futile_steps);
            joined.place = part.place;
        }
        joined
    }
}
