//! The outcome of a sequence on one ensemble, and the comparison of Zablab's with ZooKeeper's.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::{Deserialize, Serialize};

use super::steps::Role;

const MISSING: &str = "a server lacks writes of step";

/// Something that went wrong. Episodes and steps are counted from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Symptom {
    /// The server exited on its own in this episode.
    Exited(usize, Role),
    /// The writes of this step were not acknowledged.
    Unavailable(usize),
    /// The server did not serve at the end of this episode.
    Down(usize, Role),
    /// A serving server lacks an acknowledged write of this step.
    Missing(usize),
    /// At least half of the serving servers lack an acknowledged write of this step.
    Lost(usize),
    /// Zablab did not recover with all writes in this episode after a refusal and its remedy.
    NoRecovery(usize),
}

impl fmt::Display for Symptom {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Symptom::Exited(episode, role) => write!(out, "{role:?} exited in episode {episode}"),
            Symptom::Unavailable(step) => write!(out, "step {step} was not acknowledged"),
            Symptom::Down(episode, role) => write!(out, "{role:?} is down after episode {episode}"),
            Symptom::Missing(step) => write!(out, "{MISSING} {step}"),
            Symptom::Lost(step) => write!(out, "the ensemble lost writes of step {step}"),
            Symptom::NoRecovery(episode) => write!(out, "no full recovery in episode {episode}"),
        }
    }
}

/// The refusals to run that `docs/develop/decisions/0015-departures.md` lists. They excuse an exit
/// or an outage until the remedy is applied, but never a lost write.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Refusal {
    /// A server whose synced log was damaged exits with code 3, and leaves its logs and snapshots
    /// unchanged. The remedy is to resynchronize it.
    DamagedLog,
    /// A server whose disk is completely full or read-only exits, and names that error. The remedy
    /// is to repair the disk and start the server.
    FailedWrite,
    /// A server whose disk is completely full exits at startup with code 3, and names the space
    /// that recovery needs. The remedy is to free that space.
    NoSpace,
    /// An empty voter waits for a member that is down, and names it. The remedy is to start that.
    EmptyVoter,
}

impl Refusal {
    /// Returns the name of the refusal's counter in the report.
    pub fn counter(self) -> &'static str {
        match self {
            Refusal::DamagedLog => "refusals of a damaged log",
            Refusal::FailedWrite => "exits after a failed write",
            Refusal::NoSpace => "refusals of a full disk",
            Refusal::EmptyVoter => "waits of an empty voter",
        }
    }
}

/// The circumstances of a symptom.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Context {
    /// The episode in which the symptom first appeared.
    pub episode: usize,
    /// The refusal that explains the symptom, if any.
    pub refusal: Option<Refusal>,
    /// Details for the reader, which are not compared.
    pub detail: String,
}

/// What a sequence did to one ensemble.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// The number of episodes that ran. A sequence ends early if a server stays down.
    pub episodes: usize,
    /// Everything that went wrong.
    pub symptoms: BTreeMap<Symptom, Context>,
}

impl Outcome {
    /// Records `symptom` in the current episode, unless it has already appeared.
    pub fn record(&mut self, symptom: Symptom, refusal: Option<Refusal>, detail: String) {
        let context = Context { episode: self.episodes, refusal, detail };
        self.symptoms.entry(symptom).or_insert(context);
    }

    /// Records the reads at the end of an episode. `ids` is in the order of [`Role::ALL`], and
    /// `missing` has, for each serving server, those of `batches` in which it lacks a write.
    pub fn record_reads(
        &mut self,
        ids: [u16; 3],
        batches: &[usize],
        missing: &BTreeMap<u16, BTreeSet<usize>>,
    ) {
        for (role, id) in Role::ALL.into_iter().zip(ids) {
            if !missing.contains_key(&id) {
                self.record(Symptom::Down(self.episodes, role), None, format!("server {id}"));
            }
        }

        let serving: Vec<u16> = missing.keys().copied().collect();
        for batch in batches {
            let lacking: Vec<_> = serving.iter().filter(|id| missing[id].contains(batch)).collect();
            let detail = format!("servers {lacking:?} of {serving:?}");
            let is_lost = 2 * lacking.len() >= serving.len();
            if is_lost || !lacking.is_empty() {
                self.record(Symptom::Missing(*batch), None, detail.clone());
            }
            if is_lost {
                self.record(Symptom::Lost(*batch), None, detail);
            }
        }
    }

    /// Checks that the remedy for a refusal restores every write, whatever ZooKeeper does.
    pub fn check_recovery(&mut self) {
        let episode = self.episodes;
        let current = || self.symptoms.iter().filter(|(_, it)| it.episode == episode);
        // No wait can restore the writes that were only on wiped disks.
        let promises_recovery = |refusal| refusal != Refusal::EmptyVoter;
        let has_refused = current().any(|(_, it)| it.refusal.is_some_and(promises_recovery));
        let failure = current().find(|(symptom, context)| {
            context.refusal.is_none() && !matches!(symptom, Symptom::Unavailable(_))
        });
        if let Some((symptom, _)) = failure
            && has_refused
        {
            self.record(Symptom::NoRecovery(episode), None, symptom.to_string());
        }
    }

    /// Returns true if a server did not serve at the end of an episode.
    pub fn has_server_down(&self) -> bool {
        self.symptoms.keys().any(|symptom| matches!(symptom, Symptom::Down(..)))
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.symptoms.is_empty() {
            return writeln!(out, "     no symptoms");
        }
        for (symptom, Context { refusal, detail, .. }) in &self.symptoms {
            let refusal = refusal.map(|it| format!(" (allowed: {it:?})")).unwrap_or_default();
            writeln!(out, "     {symptom}{refusal}: {detail}")?;
        }
        Ok(())
    }
}

/// What ZooKeeper did in one or more runs of a sequence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reference {
    /// The number of episodes that every run reached.
    pub episodes: usize,
    /// The symptoms of any run, as text.
    pub symptoms: BTreeSet<String>,
}

impl Reference {
    /// Combines ZooKeeper's `outcomes`.
    pub fn new(outcomes: &[Outcome]) -> Reference {
        let symptoms = outcomes.iter().flat_map(|outcome| outcome.symptoms.keys());
        Reference {
            episodes: outcomes.iter().map(|outcome| outcome.episodes).min().unwrap_or(0),
            symptoms: symptoms.map(Symptom::to_string).collect(),
        }
    }

    /// Returns the symptoms of `zablab` that ZooKeeper did not show and no refusal explains.
    pub fn differences(&self, zablab: &Outcome) -> Vec<Symptom> {
        let unexplained = self.extra(zablab).filter(|(_, context)| context.refusal.is_none());
        unexplained.map(|(symptom, _)| *symptom).collect()
    }

    /// Returns the refusals that caused a symptom that ZooKeeper did not show.
    pub fn refusals(&self, zablab: &Outcome) -> BTreeSet<Refusal> {
        self.extra(zablab).filter_map(|(_, context)| context.refusal).collect()
    }

    /// Returns true if a server lacked an acknowledged write in any run.
    pub fn has_missing_writes(&self) -> bool {
        self.symptoms.iter().any(|symptom| symptom.starts_with(MISSING))
    }

    fn extra<'a>(&self, zablab: &'a Outcome) -> impl Iterator<Item = (&'a Symptom, &'a Context)> {
        zablab.symptoms.iter().filter(|(symptom, context)| {
            let is_comparable = context.episode < self.episodes;
            matches!(symptom, Symptom::NoRecovery(_))
                || (is_comparable && !self.symptoms.contains(&symptom.to_string()))
        })
    }
}

/// The result of comparing all runs of a sequence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// Zablab was never worse than ZooKeeper.
    Same,
    /// Zablab was worse in only one of several runs.
    Unconfirmed,
    /// Zablab was worse in at least two runs, or in the only one.
    Different,
}

/// Judges Zablab's `outcomes`. A symptom counts only if no run of ZooKeeper showed it.
pub fn judge(outcomes: &[Outcome], reference: &Reference) -> Verdict {
    match outcomes.iter().filter(|outcome| !reference.differences(outcome).is_empty()).count() {
        0 => Verdict::Same,
        1 if outcomes.len() > 1 => Verdict::Unconfirmed,
        _ => Verdict::Different,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOST: Symptom = Symptom::Lost(2);

    fn outcome(symptoms: &[Symptom], refusal: Option<Refusal>) -> Outcome {
        let context = Context { episode: 0, refusal, detail: String::new() };
        Outcome {
            episodes: 1,
            symptoms: symptoms.iter().map(|it| (*it, context.clone())).collect(),
        }
    }

    /// Judges the symptoms of each run.
    fn verdict(zablab: &[&[Symptom]], zookeeper: &[&[Symptom]]) -> Verdict {
        let outcomes =
            |runs: &[&[Symptom]]| runs.iter().map(|it| outcome(it, None)).collect::<Vec<_>>();
        judge(&outcomes(zablab), &Reference::new(&outcomes(zookeeper)))
    }

    #[test]
    fn only_symptoms_that_zookeeper_lacks_are_differences() {
        assert_eq!(verdict(&[&[LOST]], &[&[]]), Verdict::Different);
        assert_eq!(verdict(&[&[LOST]], &[&[Symptom::Lost(3)]]), Verdict::Different);
        assert_eq!(verdict(&[&[Symptom::Down(0, Role::Low)]], &[&[LOST]]), Verdict::Different);
        assert_eq!(verdict(&[&[LOST]], &[&[LOST]]), Verdict::Same);
        assert_eq!(verdict(&[&[]], &[&[LOST]]), Verdict::Same);
    }

    #[test]
    fn a_difference_must_recur_and_never_appear_in_zookeeper() {
        assert_eq!(verdict(&[&[LOST], &[], &[LOST]], &[&[], &[], &[]]), Verdict::Different);
        assert_eq!(verdict(&[&[LOST], &[], &[]], &[&[], &[], &[]]), Verdict::Unconfirmed);
        assert_eq!(verdict(&[&[LOST], &[LOST]], &[&[], &[LOST]]), Verdict::Same);
    }

    #[test]
    fn a_refusal_is_counted_only_if_zookeeper_starts() {
        let exit = [Symptom::Exited(0, Role::Low)];
        let zablab = outcome(&exit, Some(Refusal::DamagedLog));
        let starts = Reference::new(&[outcome(&[], None)]);
        assert_eq!(starts.differences(&zablab), []);
        assert_eq!(starts.refusals(&zablab), BTreeSet::from([Refusal::DamagedLog]));
        assert!(Reference::new(&[outcome(&exit, None)]).refusals(&zablab).is_empty());
    }

    #[test]
    fn a_failed_write_excuses_the_exit_but_no_later_loss_or_outage() {
        let exit = Symptom::Exited(0, Role::Low);
        let after_exit = |missing: &[(u16, &[usize])]| {
            let missing = missing.iter().map(|(id, it)| (*id, it.iter().copied().collect()));
            let mut zablab = Outcome::default();
            zablab.record(exit, Some(Refusal::FailedWrite), String::new());
            zablab.record_reads([3, 1, 2], &[2], &missing.collect());
            zablab.check_recovery();
            Reference::new(&[outcome(&[], None)]).differences(&zablab)
        };
        let failed = Symptom::NoRecovery(0);
        assert_eq!(after_exit(&[(1, &[]), (2, &[]), (3, &[])]), []);
        assert_eq!(after_exit(&[(2, &[]), (3, &[])]), [Symptom::Down(0, Role::Low), failed]);
        assert_eq!(after_exit(&[(1, &[2]), (2, &[]), (3, &[])]), [Symptom::Missing(2), failed]);
    }

    #[test]
    fn only_a_failed_recovery_counts_in_an_episode_that_zookeeper_did_not_reach() {
        let reference = Reference { episodes: 0, symptoms: BTreeSet::new() };
        let zablab = outcome(&[LOST, Symptom::NoRecovery(0)], None);
        assert_eq!(reference.differences(&zablab), [Symptom::NoRecovery(0)]);
    }
}
