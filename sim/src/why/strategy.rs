//! Decides which experiments to run, and which of them to show. A harm is "gone" here if a rerun has
//! much less of it.
//!
//! 1. Each fault, bug and setting is left out alone. If the harm is gone, it is *needed*.
//! 2. All other faults are left out together. If the harm is gone then, some of them can replace
//!    each other. Chunks of them are removed, as in [`crate::fuzz::shrink`], until a smallest set
//!    remains that is *enough*. Further sets are found by leaving out one member of each known set.
//! 3. A needed fault on several servers is left out on one server at a time.
//! 4. Ordinary actions are left out in chunks, because there can be thousands. If they are few and
//!    no fault is to blame, each is left out alone.
//!
//! The search must be able to pause, so [`analyze`] runs no experiment itself. It returns the first
//! one whose outcome it lacks, and is called again when that is known.

use super::experiment::Outcome;
use super::plan::Plan;
use super::wording::Class;

/// A reader cannot take in more alternatives than this.
const ALTERNATIVES_MAX: usize = 12;
/// Up to this many ordinary actions can be left out one at a time.
const SINGLE_REQUESTS_MAX: usize = 50;

/// The indices of some candidates, in ascending order.
pub(super) type Set = Vec<usize>;

/// The experiment that the analysis needs next: a rerun without these candidates.
pub(super) struct Missing(pub(super) Set);

/// The outcomes so far.
#[derive(Debug, Default)]
pub(super) struct Outcomes {
    pub(super) known: Vec<(Set, Outcome)>,
    /// The number of experiments after which all others count as unknown.
    pub(super) limit: usize,
}

#[derive(Debug, Default)]
pub(super) struct Findings {
    /// The hand-picked steps, if they make no difference. Every rerun then leaves them out.
    pub(super) always_omitted: Set,
    /// The candidates without which the harm does not occur, including ordinary ones.
    pub(super) needed: Set,
    /// For a needed fault on several servers, the parts that are needed, if the others are not.
    pub(super) narrowed: Vec<(usize, Set)>,
    /// The sets of which any one is enough, together with `needed`.
    pub(super) alternatives: Vec<Set>,
    /// The other faults, without any one of which the harm remains.
    pub(super) irrelevant: Set,
    /// The candidates without which a hand-picked step is impossible, and the harm is gone.
    pub(super) unfollowed: Set,
    /// The candidates that were not examined, or whose rerun was too long.
    pub(super) unexamined: Set,
    /// True if there may be further alternatives or ordinary actions that are needed.
    pub(super) is_incomplete: bool,
}

struct Analysis<'a> {
    plan: &'a Plan,
    outcomes: &'a Outcomes,
    findings: Findings,
}

pub(super) fn analyze(plan: &Plan, outcomes: &Outcomes) -> Result<Findings, Missing> {
    let mut analysis = Analysis { plan, outcomes, findings: Findings::default() };

    // Hand-picked steps make every other rerun fragile, so they go first.
    let picks = analysis.of_class(&[Class::Pick]);
    if !picks.is_empty() && analysis.persists_without(&picks)? {
        analysis.findings.irrelevant.extend(&picks);
        analysis.findings.always_omitted = picks;
    }

    let replaceable = analysis.leave_out_each()?;
    analysis.find_alternatives(&replaceable)?;
    for index in analysis.findings.needed.clone() {
        analysis.narrow(index)?;
    }
    analysis.find_needed_requests()?;
    Ok(analysis.findings)
}

impl Outcomes {
    pub(super) fn get(&self, omitted: &[usize]) -> Option<&Outcome> {
        self.known.iter().find(|(set, _)| set == omitted).map(|(_, outcome)| outcome)
    }
}

impl Analysis<'_> {
    fn of_class(&self, classes: &[Class]) -> Set {
        let all = 0..self.plan.candidates.len();
        all.filter(|index| classes.contains(&self.plan.candidates[*index].class)).collect()
    }

    fn outcome_without(&self, omitted: &[usize]) -> Result<Outcome, Missing> {
        let omitted = union(omitted, &self.findings.always_omitted);
        match self.outcomes.get(&omitted) {
            Some(outcome) => Ok(outcome.clone()),
            None if self.outcomes.known.len() >= self.outcomes.limit => Ok(Outcome::Unknown),
            None => Err(Missing(omitted)),
        }
    }

    fn persists_without(&mut self, omitted: &[usize]) -> Result<bool, Missing> {
        let outcome = self.outcome_without(omitted)?;
        self.findings.is_incomplete |= matches!(outcome, Outcome::Unknown);
        Ok(matches!(outcome, Outcome::Persists(_)))
    }

    /// Leaves out each suspect alone. Returns those without which the harm remains.
    fn leave_out_each(&mut self) -> Result<Set, Missing> {
        let suspects = self.of_class(&[Class::Bug, Class::Fault, Class::Pick, Class::Setting]);
        let mut replaceable = Vec::new();
        for index in difference(&suspects, &self.findings.always_omitted) {
            let class = self.plan.candidates[index].class;
            let outcome = self.outcome_without(&[index])?;
            let findings = &mut self.findings;
            match outcome {
                Outcome::Persists(_) => replaceable.push(index),
                // Without a bug, the servers are expected to send other messages.
                Outcome::Reduced { has_missed_pick: true, .. } if class != Class::Bug => {
                    findings.unfollowed.push(index);
                }
                Outcome::Reduced { .. } => findings.needed.push(index),
                Outcome::Unknown => findings.unexamined.push(index),
                Outcome::Invalid => {}
            }
        }
        Ok(replaceable)
    }

    fn find_alternatives(&mut self, replaceable: &[usize]) -> Result<(), Missing> {
        // A setting is rarely an alternative, and often needs another to be valid.
        let settings = self.of_class(&[Class::Setting]);
        let mut pool = difference(replaceable, &settings);
        if self.findings.needed.is_empty() && self.persists_without(&pool)? {
            pool = replaceable.to_vec();
        }

        let follows_picks = self.of_class(&[Class::Pick]) != self.findings.always_omitted;
        if !follows_picks && !self.persists_without(&pool)? && !self.findings.is_incomplete {
            self.find_sufficient_sets(&pool)?;
        }

        let involved = union(&self.findings.alternatives.concat(), &[]);
        self.outcome_without(&involved)?;
        let irrelevant = difference(&difference(replaceable, &settings), &involved);
        self.findings.irrelevant = union(&self.findings.irrelevant, &irrelevant);
        Ok(())
    }

    /// Finds the smallest subsets of `pool` that are enough for the harm.
    fn find_sufficient_sets(&mut self, pool: &[usize]) -> Result<(), Missing> {
        // Each of these sets has a member of every known alternative.
        let mut blockers: Vec<Set> = vec![Vec::new()];
        let mut refuted = 0;
        while let Some(blocker) = blockers.get(refuted).cloned() {
            if !self.persists_without(&blocker)? {
                refuted += 1;
                continue;
            }
            if self.findings.alternatives.len() == ALTERNATIVES_MAX {
                self.findings.is_incomplete = true;
                break;
            }

            let mut omitted = blocker.clone();
            self.remove_chunks(&difference(pool, &blocker), &mut omitted)?;
            let found = difference(pool, &omitted);
            // An empty set would contradict the rerun without the whole pool. After an unknown
            // outcome, the set may have members that make no difference.
            if found.is_empty() || self.findings.is_incomplete {
                break;
            }
            blockers = extend_blockers(&blockers, &found);
            refuted = 0;
            self.findings.alternatives.push(found);
        }
        zablab_core::sorted::sort(&mut self.findings.alternatives);
        Ok(())
    }

    /// Adds as much of `chunk` to `omitted` as the harm survives. Later actions go first.
    fn remove_chunks(&mut self, chunk: &[usize], omitted: &mut Set) -> Result<(), Missing> {
        let both = union(omitted, chunk);
        if self.persists_without(&both)? {
            *omitted = both;
        } else if chunk.len() > 1 {
            let (earlier, later) = chunk.split_at(chunk.len() / 2);
            self.remove_chunks(later, omitted)?;
            self.remove_chunks(earlier, omitted)?;
        }
        Ok(())
    }

    /// Finds out whether only some parts of a needed fault matter.
    fn narrow(&mut self, whole: usize) -> Result<(), Missing> {
        let parts = &self.plan.candidates[whole].parts;
        let mut needed = Vec::new();
        for &part in parts {
            if !self.persists_without(&[part])? {
                needed.push(part);
            }
        }

        let others = difference(parts, &needed);
        if needed.is_empty() || others.is_empty() || !self.persists_without(&others)? {
            return Ok(());
        }
        if matches!(self.outcome_without(&needed)?, Outcome::Reduced { has_missed_pick: false, .. })
        {
            self.findings.irrelevant = union(&self.findings.irrelevant, &others);
            self.findings.narrowed.push((whole, needed));
        }
        Ok(())
    }

    /// Two actions of a chunk can cancel each other out, which hides both. That matters if no fault
    /// is to blame, because the ordinary actions are then the causes.
    fn find_needed_requests(&mut self) -> Result<(), Missing> {
        let ordinary = self.of_class(&[Class::Ordinary]);
        let is_faultless = self.findings.needed.is_empty() && self.findings.alternatives.is_empty();
        if is_faultless && ordinary.len() <= SINGLE_REQUESTS_MAX {
            return ordinary.iter().try_for_each(|index| self.find_needed_among(&[*index]));
        }
        self.find_needed_among(&ordinary)
    }

    fn find_needed_among(&mut self, chunk: &[usize]) -> Result<(), Missing> {
        if chunk.is_empty() {
            return Ok(());
        }
        match self.outcome_without(chunk)? {
            Outcome::Persists(_)
            | Outcome::Invalid
            | Outcome::Reduced { has_missed_pick: true, .. } => {}
            Outcome::Unknown => self.findings.is_incomplete = true,
            Outcome::Reduced { .. } if chunk.len() == 1 => self.findings.needed.push(chunk[0]),
            Outcome::Reduced { .. } => {
                let (earlier, later) = chunk.split_at(chunk.len() / 2);
                self.find_needed_among(earlier)?;
                self.find_needed_among(later)?;
            }
        }
        Ok(())
    }
}

/// Returns the smallest sets that contain one of `blockers` and a member of `found` (Berge's
/// algorithm for the transversals of a hypergraph).
fn extend_blockers(blockers: &[Set], found: &[usize]) -> Vec<Set> {
    let mut extended: Vec<Set> = Vec::new();
    for blocker in blockers {
        for member in found {
            let is_blocked = blocker.iter().any(|it| found.contains(it));
            let larger = if is_blocked { blocker.clone() } else { union(blocker, &[*member]) };
            if !extended.iter().any(|known| difference(known, &larger).is_empty()) {
                extended.retain(|known| !difference(&larger, known).is_empty());
                extended.push(larger);
            }
        }
    }
    extended
}

pub(super) fn union(one: &[usize], other: &[usize]) -> Set {
    let mut both = [one, other].concat();
    zablab_core::sorted::sort(&mut both);
    both.dedup();
    both
}

/// `removed` must be in ascending order.
fn difference(all: &[usize], removed: &[usize]) -> Set {
    all.iter().copied().filter(|index| removed.binary_search(index).is_err()).collect()
}
