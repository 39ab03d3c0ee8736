//! Decides which failures a scenario explains, and which runs are needed to tell.
//!
//! A scenario explains a failure if the command fails with it more often than without it, by
//! Fisher's exact test. A race may fail in most undisturbed runs, so its order is also compared
//! with an order that has passed. Verdicts always use all runs so far.

use std::collections::{BTreeMap, VecDeque};

use serde::Serialize;

use super::cause::{Cause, Kind};
use super::plan::Trial;
use super::scenario::Scenario;
use crate::server::attach::pattern::Pattern;

/// The largest probability of chance that confirms a failure. 4 of 4 against 0 of 5 suffices.
const SIGNIFICANCE: f64 = 0.01;
/// The same for a failure that also occurs without faults, and so with many innocent scenarios.
const FLAKY_SIGNIFICANCE: f64 = 0.001;
/// The repeats that start together.
const BATCH: usize = 3;
const REPEATS_MAX: usize = 24;
const CONTROL_RUNS_MAX: usize = 40;
/// A scenario is given up if it has been repeated this many times for each of its failures.
const REPEATS_PER_FAILURE: usize = 6;
/// The number of faults, and of orders, that are repeated for a failure that remains unexplained.
const SUSPECTS_MAX: usize = 4;

/// An index into [`Evidence::causes`].
type CauseId = usize;

/// How many runs failed in some way.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Serialize)]
pub struct Rate {
    pub failed: usize,
    pub runs: usize,
}

impl Rate {
    /// Returns the probability that at least this many of all failures fall on these runs, if they
    /// are no different from the `control` runs.
    fn chance_against(self, control: Rate) -> f64 {
        let choose = |n: usize, k: usize| -> f64 {
            (0..k).map(|i| n.saturating_sub(i) as f64 / (i + 1) as f64).product()
        };
        let failed = self.failed + control.failed;
        let runs = self.runs + control.runs;
        let ways = |k| choose(failed, k) * choose(runs - failed, self.runs - k);
        (self.failed..=self.runs).map(ways).sum::<f64>() / choose(runs, self.runs)
    }

    fn exceeds(self, other: Rate) -> bool {
        self.failed * other.runs > other.failed * self.runs
    }
}

/// A scenario with which the command has failed in one way.
struct Suspect<R> {
    trial: Trial,
    cause_id: CauseId,
    cause: Cause,
    run: R,
    rate: Rate,
    /// The runs in an order that had passed before.
    other_order: Rate,
    repeats: usize,
    /// The checks that have not finished.
    pending: usize,
}

impl<R> Suspect<R> {
    /// Returns what separates this failure from others with its cause. The races are one group, and
    /// so are the faults whose error merely propagates.
    fn site(&self) -> (bool, Option<&Pattern>) {
        let is_race = self.trial.scenario.only_reorders();
        let is_specific = !is_race && self.cause.kind != Kind::UnhandledError;
        let request = if is_specific { self.trial.request.as_ref() } else { None };
        (is_race, request)
    }

    /// Returns whether this failure can stand for `other` in the report.
    fn covers(&self, other: &Suspect<R>) -> bool {
        self.cause_id == other.cause_id
            && (self.site() == other.site() || other.trial.scenario.fault_count() > 1)
    }

    /// Returns whether no number of further failures could confirm this one.
    fn is_inconclusive(&self) -> bool {
        self.cause.kind == Kind::Inconclusive
            || self.cause.must_always_occur && self.rate.failed < self.rate.runs
    }

    /// The mildest fault comes first, and of those the one that always fails.
    fn rank(&self) -> ((usize, u32), bool) {
        (self.trial.scenario.severity(), self.rate.failed < self.rate.runs)
    }
}

/// A run that a verdict needs.
#[derive(Clone)]
pub struct Check {
    pub trial: Trial,
    suspect: usize,
    is_other_order: bool,
}

/// The scenarios that make the command fail in the same way at the same request.
pub struct Group<'a, R> {
    /// The mildest scenario.
    pub scenario: &'a Scenario,
    pub cause: &'a Cause,
    pub run: &'a R,
    pub is_confirmed: bool,
    pub is_inconclusive: bool,
    pub rate: Rate,
    pub without_faults: Rate,
    pub others: Vec<&'a Scenario>,
}

/// The outcomes of all runs. `R` is what the report needs of a failed run.
pub struct Evidence<R> {
    /// Whether a failure counts without repeats, because the user has chosen its scenario.
    pub trusts_one_run: bool,
    causes: Vec<Cause>,
    suspects: Vec<Suspect<R>>,
    plain_runs: usize,
    /// The number of undisturbed runs that have been asked for.
    plain_runs_wanted: usize,
    /// The number of undisturbed runs with each cause, and the first of them.
    plain_failures: BTreeMap<CauseId, (usize, Cause, R)>,
    /// The orders in which the command has never failed.
    passing_orders: VecDeque<Scenario>,
}

impl<R> Default for Evidence<R> {
    fn default() -> Evidence<R> {
        Evidence {
            trusts_one_run: false,
            causes: Vec::new(),
            suspects: Vec::new(),
            plain_runs: 0,
            plain_runs_wanted: 0,
            plain_failures: BTreeMap::new(),
            passing_orders: VecDeque::new(),
        }
    }
}

impl<R> Evidence<R> {
    /// Adds the outcome of a run.
    pub fn add(&mut self, trial: &Trial, failure: Option<(Cause, R)>) {
        let scenario = &trial.scenario;
        self.plain_runs += usize::from(scenario.is_plain());

        let mut runs = 1;
        // An inconclusive run does not rule out another failure.
        let is_conclusive = failure.as_ref().is_none_or(|it| it.0.kind != Kind::Inconclusive);
        let is_affected = |it: &&mut Suspect<R>| {
            it.trial.scenario == *scenario && (is_conclusive || it.cause.kind == Kind::Inconclusive)
        };
        for suspect in self.suspects.iter_mut().filter(is_affected) {
            suspect.rate.runs += 1;
            let ignored = is_conclusive && suspect.cause.kind == Kind::Inconclusive;
            runs = suspect.rate.runs - if ignored { suspect.rate.failed } else { 0 };
        }

        let Some((cause, run)) = failure else {
            if scenario.only_reorders() && !scenario.is_plain() {
                self.add_passing_order(scenario.clone());
            }
            return;
        };

        self.passing_orders.retain(|other| other != scenario);
        let cause_id = self.causes.iter().position(|it| it.is_like(&cause)).unwrap_or_else(|| {
            self.causes.push(cause.clone());
            self.causes.len() - 1
        });

        let is_same =
            |it: &&mut Suspect<R>| it.cause_id == cause_id && it.trial.scenario == *scenario;
        if scenario.is_plain() {
            self.plain_failures.entry(cause_id).or_insert((0, cause, run)).0 += 1;
        } else if let Some(suspect) = self.suspects.iter_mut().find(is_same) {
            suspect.rate.failed += 1;
        } else {
            self.suspects.push(Suspect {
                trial: trial.clone(),
                cause_id,
                cause,
                run,
                rate: Rate { failed: 1, runs },
                other_order: Rate::default(),
                repeats: runs - 1,
                pending: 0,
            });
        }
    }

    /// Offers an order with which a race can be compared.
    pub fn add_passing_order(&mut self, scenario: Scenario) {
        if self.suspects.iter().all(|suspect| suspect.trial.scenario != scenario) {
            self.passing_orders.push_back(scenario);
        }
    }

    /// Records the end of a check, whose run must also be added.
    pub fn finish(&mut self, check: &Check, cause: Option<&Cause>) {
        let suspect = &mut self.suspects[check.suspect];
        suspect.pending -= 1;
        if check.is_other_order {
            suspect.other_order.runs += 1;
            suspect.other_order.failed +=
                usize::from(cause.is_some_and(|it| it.is_like(&suspect.cause)));
        }
    }

    fn plain_rate(&self, cause: CauseId) -> Rate {
        Rate { failed: self.plain_failures.get(&cause).map_or(0, |it| it.0), runs: self.plain_runs }
    }

    fn is_flaky(&self, cause: CauseId) -> bool {
        self.plain_failures.values().any(|(_, plain, _)| plain.has_error_of(&self.causes[cause]))
    }

    fn alike(&self, cause: CauseId) -> impl Iterator<Item = &Suspect<R>> {
        self.suspects.iter().filter(move |other| other.cause_id == cause)
    }

    fn is_significant(&self, suspect: &Suspect<R>) -> bool {
        let level = if self.is_flaky(suspect.cause_id) { FLAKY_SIGNIFICANCE } else { SIGNIFICANCE };
        let controls = [self.plain_rate(suspect.cause_id), suspect.other_order];
        suspect.rate.failed > BATCH
            && !suspect.is_inconclusive()
            && controls.iter().any(|it| suspect.rate.chance_against(*it) <= level)
    }

    /// Returns whether some scenario is known to cause a failure that never occurs by itself. All
    /// unhandled errors count as one failure here, wherever they are raised.
    fn is_established(&self, cause: CauseId) -> bool {
        let is_unhandled = |id: CauseId| self.causes[id].kind == Kind::UnhandledError;
        let is_alike = |id: CauseId| id == cause || is_unhandled(id) && is_unhandled(cause);
        !self.is_flaky(cause)
            && self.suspects.iter().any(|it| is_alike(it.cause_id) && self.is_significant(it))
    }

    fn is_confirmed(&self, suspect: &Suspect<R>) -> bool {
        if suspect.is_inconclusive() {
            return false;
        }
        self.trusts_one_run
            || suspect.rate.failed > 1
                && (self.is_significant(suspect) || self.is_established(suspect.cause_id))
    }

    /// Returns whether the same fault at the same request of the same session is known to fail.
    pub fn predicts(&self, trial: &Trial) -> bool {
        let [rule] = &trial.scenario.rules[..] else { return false };
        self.suspects.iter().any(|suspect| {
            let [known] = &suspect.trial.scenario.rules[..] else { return false };
            known.fault == rule.fault
                && (trial.scenario.removes_containers || !suspect.trial.scenario.removes_containers)
                && known.trigger.session == rule.trigger.session
                && known.trigger.pattern == rule.trigger.pattern
                && suspect.site() == (false, trial.request.as_ref())
                && self.is_confirmed(suspect)
        })
    }

    /// Returns whether further runs of a suspect could change the report.
    fn needs_repeats(&self, suspect: &Suspect<R>, has_time: bool) -> bool {
        let Suspect { cause_id, rate, repeats, .. } = *suspect;
        let is_flaky = self.is_flaky(cause_id);
        let (is_race, _) = suspect.site();
        let is_superseded = self.alike(cause_id).any(|other| {
            (is_flaky || other.covers(suspect))
                && other.rank() <= suspect.rank()
                && (other.pending > 0 || self.is_confirmed(other))
        });

        if suspect.is_inconclusive() {
            // The servers may restart faster next time, and leave the client enough time.
            return has_time && !is_flaky && self.alike(cause_id).all(|it| it.repeats == 0);
        }
        if is_superseded || !has_time && (rate.failed <= repeats || is_flaky && repeats == 0) {
            return false;
        }
        if self.is_established(cause_id) {
            return repeats < BATCH;
        }

        let examined = self.alike(cause_id).filter(|it| it.repeats > 0 && it.site().0 == is_race);
        let is_promising = if is_flaky && is_race && !self.passing_orders.is_empty() {
            rate.runs - rate.failed < BATCH && suspect.other_order.failed <= BATCH
        } else {
            rate.exceeds(self.plain_rate(cause_id))
        };
        is_promising
            && self.alike(cause_id).all(|other| other.pending == 0)
            && (repeats > 0 || !is_flaky || examined.count() < SUSPECTS_MAX)
            && repeats < REPEATS_MAX.min(REPEATS_PER_FAILURE * rate.failed)
            && (has_time || repeats < 2 * BATCH)
    }

    /// Returns the next runs for the mildest undecided suspect. After the end of the budget, only
    /// a suspect that has failed every time gets any.
    pub fn next_checks(&mut self, has_time: bool) -> Vec<Check> {
        let undecided =
            self.suspects.iter().enumerate().filter(|it| self.needs_repeats(it.1, has_time));
        let Some((index, suspect)) = undecided.min_by_key(|it| it.1.rank()) else {
            return Vec::new();
        };

        let check = |trial, is_other_order| Check { trial, suspect: index, is_other_order };
        let is_established = self.is_established(suspect.cause_id);
        let (is_race, _) = suspect.site();
        let repeats = if is_established && !is_race { 1 } else { BATCH };

        let mut checks = vec![check(suspect.trial.clone(), false); repeats];
        match self.passing_orders.front() {
            _ if is_established => {}
            Some(order) if is_race && self.is_flaky(suspect.cause_id) => {
                let trial = Trial { scenario: order.clone(), ..Trial::default() };
                checks.extend(vec![check(trial, true); BATCH]);
            }
            _ => {
                let started = self.plain_runs_wanted.max(self.plain_runs);
                let wanted = (2 * (suspect.repeats + BATCH) - 1).min(CONTROL_RUNS_MAX);
                // Some always run beside the first repeats, in case the machine is overloaded now.
                let count = wanted.saturating_sub(started).max(usize::from(suspect.repeats == 0));
                checks.extend(vec![check(Trial::default(), false); count]);
                self.plain_runs_wanted = started + count;
            }
        }

        self.suspects[index].repeats += repeats;
        self.suspects[index].pending = checks.len();
        checks
    }

    /// Returns the failures to report, without those that are as likely without their scenario.
    pub fn groups(&self) -> Vec<Group<'_, R>> {
        let mut suspects: Vec<_> =
            self.suspects.iter().map(|it| (self.is_confirmed(it), it)).collect();
        suspects.sort_by_key(|(is_confirmed, it)| (!is_confirmed, it.cause.kind, it.rank()));

        let mut groups: Vec<(&Suspect<R>, Group<'_, R>)> = Vec::new();
        for (is_confirmed, suspect) in suspects {
            let Suspect { trial: Trial { scenario, .. }, cause_id, cause, run, rate, .. } = suspect;
            let is_decided = cause.kind == Kind::Inconclusive
                && groups
                    .iter()
                    .any(|(_, it)| it.scenario == scenario && it.cause.has_error_of(cause));
            if is_decided || !is_confirmed && self.is_flaky(*cause_id) {
                continue;
            }

            let same_cause =
                groups.iter().position(|it| !is_confirmed && it.0.cause_id == *cause_id);
            if let Some(index) = groups.iter().position(|it| it.0.covers(suspect)).or(same_cause) {
                groups[index].1.others.push(scenario);
                continue;
            }

            let group = Group {
                scenario,
                cause,
                run,
                is_confirmed,
                is_inconclusive: suspect.is_inconclusive(),
                rate: *rate,
                without_faults: self.plain_rate(*cause_id),
                others: Vec::new(),
            };
            groups.push((suspect, group));
        }

        groups.into_iter().map(|(_, group)| group).collect()
    }

    /// Returns how many undisturbed runs failed, and one run for each cause.
    pub fn without_faults(&self) -> (Rate, Vec<(&Cause, &R)>) {
        let failed = self.plain_failures.values().map(|it| it.0).sum();
        let examples = self.plain_failures.values().map(|(_, cause, run)| (cause, run));
        (Rate { failed, runs: self.plain_runs }, examples.collect())
    }
}

#[cfg(test)]
mod tests;
