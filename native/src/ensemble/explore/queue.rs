//! The trials that have not run yet, and the count of those that have.

use std::collections::{BTreeMap, HashSet};

use serde::Serialize;

use super::plan::{Plan, Trial};
use super::scenario::Scenario;

/// The numbers of scenarios of one kind.
#[derive(Clone, Copy, Default, Debug, Serialize)]
pub struct Count {
    pub planned: usize,
    pub tried: usize,
}

/// The extent of a search.
#[derive(Clone, Default, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Coverage {
    pub faults: BTreeMap<&'static str, Count>,
    /// The faults that were skipped because another one has the same effect.
    pub equivalent: usize,
    /// The faults that were skipped because they would repeat a confirmed failure.
    pub already_found: usize,
}

impl Coverage {
    /// Returns the count that a scenario belongs to.
    pub fn of(&mut self, scenario: &Scenario) -> &mut Count {
        self.faults.entry(scenario.category()).or_default()
    }

    /// Returns the sum of all counts.
    pub fn total(&self) -> Count {
        let sum = |field: fn(&Count) -> usize| self.faults.values().map(field).sum();
        Count { planned: sum(|it| it.planned), tried: sum(|it| it.tried) }
    }
}

/// The trials, by rank and then by age.
#[derive(Default)]
pub struct Queue {
    trials: BTreeMap<(usize, usize), Trial>,
    seen: HashSet<Scenario>,
    pub coverage: Coverage,
}

impl Queue {
    /// Adds the trials that are new.
    pub fn extend(&mut self, plan: Plan) {
        self.coverage.equivalent += plan.equivalent;
        for trial in plan.trials {
            if self.seen.insert(trial.scenario.clone()) {
                self.coverage.of(&trial.scenario).planned += 1;
                self.trials.insert((trial.rank, self.seen.len()), trial);
            }
        }
    }

    /// Returns the scenarios that have not run yet.
    pub fn scenarios(&self) -> impl Iterator<Item = &Scenario> {
        self.trials.values().map(|trial| &trial.scenario)
    }

    /// Removes the next trial, and skips those whose result is known.
    pub fn pop(&mut self, is_known: impl Fn(&Trial) -> bool) -> Option<Trial> {
        loop {
            let (_, trial) = self.trials.pop_first()?;
            if !is_known(&trial) {
                return Some(trial);
            }
            self.coverage.of(&trial.scenario).planned -= 1;
            self.coverage.already_found += 1;
        }
    }
}
