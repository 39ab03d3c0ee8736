//! Joins neighboring runs with the same outcome, and says of each band what distinguishes it.

use super::outcome::RunOutcome;
use super::result::{Band, SweepResult, Tone};
use crate::why::wording::Phrase;

/// The outcomes of the finished runs.
#[derive(Clone, Debug, Default)]
pub(super) struct Outcomes {
    distinct: Vec<RunOutcome>,
    /// For each run, its index in `distinct`.
    runs: Vec<usize>,
}

impl Outcomes {
    pub(super) fn len(&self) -> usize {
        self.runs.len()
    }

    pub(super) fn insert(&mut self, index: usize, outcome: RunOutcome) {
        let known = self.distinct.iter().position(|other| *other == outcome);
        self.runs.insert(index, known.unwrap_or(self.distinct.len()));
        if known.is_none() {
            self.distinct.push(outcome);
        }
    }

    /// Returns true if one more run at `index` would begin a band.
    pub(super) fn changes_at(&self, index: usize, run: RunOutcome, outline: &SweepResult) -> bool {
        let (mut outcomes, mut result) = (self.clone(), outline.clone());
        outcomes.insert(index, run);
        outcomes.describe(&mut result);
        result.bands.iter().any(|band| band.first == index)
    }

    /// Adds the bands to a result, and the summary once all its points have been run.
    pub(super) fn describe(&self, result: &mut SweepResult) {
        result.finished = self.runs.len();
        if let Some(first) = self.known().next()
            && self.known().all(|it| it.ending == first.ending && !it.breaks_guarantee)
            && self.known().all(|it| it.main_fact_count > 0 || it.leader.is_some())
        {
            result.shared_ending = first.ending.clone();
        }

        let mut kinds: Vec<Band> = Vec::new();
        for outcome in &self.distinct {
            let mut band = self.band_of(outcome, result);
            let same = kinds.iter().find(|it| it.facts == band.facts && it.ending == band.ending);
            let unused = kinds.iter().map(|it| it.outcome + 1).max().unwrap_or(0);
            band.outcome = same.map_or(unused, |it| it.outcome);
            kinds.push(band);
        }

        for (index, kind) in self.runs.iter().map(|run| &kinds[*run]).enumerate() {
            match result.bands.last_mut() {
                Some(band) if band.outcome == kind.outcome => band.last = index,
                _ => result.bands.push(Band { first: index, last: index, ..kind.clone() }),
            }
        }
        if result.finished == result.points.len() {
            self.summarize(result);
        }
    }

    fn known(&self) -> impl Iterator<Item = &RunOutcome> {
        self.distinct.iter().filter(|outcome| outcome.tone != Tone::Unknown)
    }

    fn band_of(&self, outcome: &RunOutcome, result: &SweepResult) -> Band {
        let ending = if result.shared_ending.is_some() { None } else { outcome.ending.clone() };
        let (main, others) = outcome.facts.split_at(outcome.main_fact_count);
        let is_special = |fact: &&Phrase| !self.known().all(|it| it.facts.contains(fact));
        let mut facts: Vec<Phrase> =
            main.iter().chain(others.iter().filter(is_special)).cloned().collect();

        // The leader explains the measure of a value. Among moments, it matters if nothing else
        // does.
        let is_uniform =
            self.known().all(|it| it.facts == outcome.facts && it.ending == outcome.ending);
        let has_rival = self.known().any(|it| it.leader != outcome.leader);
        let is_blank = facts.is_empty() && ending.is_none();
        let is_about_leader = has_rival && (is_uniform || result.measure.is_some());
        let avoids_harm = outcome.is_healthy && self.known().any(|it| it.ending.is_some());
        if is_blank && avoids_harm && !is_about_leader {
            facts.push(Phrase::new("outcome.healthy"));
        } else if let Some(leader) = &outcome.leader
            && (is_about_leader || is_blank)
        {
            facts.insert(0, leader.clone());
        }

        let tone = match outcome.tone {
            Tone::Unknown => Tone::Unknown,
            _ if outcome.breaks_guarantee => Tone::Broken,
            _ if ending.is_some() => Tone::Harm,
            _ if is_about_leader => Tone::Neutral,
            tone => tone,
        };
        Band { first: 0, last: 0, outcome: 0, tone, ending, facts }
    }

    /// Claims nothing about the runs that were impossible or too long.
    fn summarize(&self, result: &mut SweepResult) {
        let count = |matches: fn(&RunOutcome) -> bool| {
            self.runs.iter().filter(|run| matches(&self.distinct[**run])).count()
        };
        let known = count(|it| it.tone != Tone::Unknown);
        let broken = count(|it| it.breaks_guarantee);
        let risky = count(|it| it.has_risk);

        result.summary = Some(if broken > 0 {
            Phrase::new("sweep.broken").count(known).value(&broken)
        } else if risky > 0 {
            Phrase::new("sweep.risky").count(known).value(&risky)
        } else if count(|it| it.tone == Tone::Uncertain) > 0 {
            Phrase::new("sweep.noLoss").count(known)
        } else {
            Phrase::new("sweep.safe").count(known)
        });
        if broken > 0 && risky > 0 {
            result.caveats.push(Phrase::new("sweep.risky").count(known).value(&risky));
        }
    }
}
