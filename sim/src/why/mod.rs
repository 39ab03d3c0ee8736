//! Finds the causes of a run's ending by experiment: the run is repeated without one action, to see
//! whether the same harm still occurs.
//!
//! `plan` turns a run into timed operations, `rerun` repeats some of them, `experiment` looks for
//! the harm, and `strategy` chooses the experiments. The endings themselves are part of the lab's
//! frames. [`sweep`] uses the same plans and reruns to try a fault at every moment, or a setting
//! with every value.

mod account;
mod causes;
mod client_waits;
mod evidence;
mod experiment;
mod explanation;
mod futile_faults;
mod harm_choice;
mod observations;
mod plan;
mod readiness;
mod repetition;
mod rerun;
mod simulation;
mod source;
mod strategy;
pub mod sweep;
mod targets;
mod wording;

use crate::frames::EndingFrame;
use crate::script::{ActionTarget, Failure};
use crate::simulation::world::World;
use evidence::Evidence;
pub(crate) use experiment::observe;
use experiment::{Experiment, Outcome, Question};
pub use explanation::{Explanation, Suspect, Verdict};
pub use harm_choice::HarmChoice;
pub(crate) use plan::Numbered;
use plan::{Moment, Planner};
pub(crate) use repetition::Repetition;
use rerun::{Progress, Rerun};
pub(crate) use rerun::{RecordedRerun, TakenStep};
pub use source::Source;
use strategy::{Missing, Outcomes, Set};
pub use wording::Phrase;

/// A search makes at most this many reruns per candidate, and some more. Its time therefore grows
/// no faster than the actions times the steps.
const RERUNS_PER_CANDIDATE: usize = 4;
const EXTRA_RERUNS: usize = 100;
const RERUNS_MAX: usize = 500;
/// A rerun waits for a late harm for `syncLimit`, in which a failure is noticed, and this long.
const EXTRA_PATIENCE_US: u64 = 2_000_000;
const PATIENCE_MAX_US: u64 = 30_000_000;

/// Returns the worst harm of a finished run, without its causes.
pub fn ending_of(world: &World) -> Option<EndingFrame> {
    observe(world, true).1.harms().next().cloned()
}

/// Returns all harms of a finished run, worst first.
pub fn harms_of(world: &World) -> Vec<EndingFrame> {
    observe(world, true).1.harms().cloned().collect()
}

/// Explains the worst harm of a run.
///
/// # Errors
/// Fails if the initial state is invalid, or an action cannot be executed.
pub fn explain(source: Source) -> Result<Explanation, Failure> {
    explain_harm(source, HarmChoice::Worst)
}

/// Explains one harm of a run.
///
/// # Errors
/// Fails as [`explain`] does, and if the run does not have that harm.
pub fn explain_harm(source: Source, choice: HarmChoice) -> Result<Explanation, Failure> {
    let mut search = Search::new(source, choice, true)?;
    loop {
        if let Some(explanation) = search.advance(u64::MAX)? {
            return Ok(explanation);
        }
    }
}

/// A search for causes, which takes a limited number of steps at a time.
#[derive(Debug)]
pub(crate) struct Search {
    /// Once the plan is complete, this has the world at the end of the run.
    planner: Planner,
    choice: HarmChoice,
    checks_end: bool,
    /// Set once the plan is complete.
    question: Option<Question>,
    /// A rerun that finds out whether the harm is recent.
    calibration: Option<Rerun>,
    current: Option<(Set, Experiment)>,
    /// The first outcome of the current experiment, while it is repeated with the original leader.
    under_other_leader: Option<Outcome>,
    outcomes: Outcomes,
}

impl Search {
    /// `checks_end` includes the invariants that are checked only at the end of a run.
    pub(crate) fn new(
        source: Source,
        choice: HarmChoice,
        checks_end: bool,
    ) -> Result<Search, Failure> {
        Ok(Search {
            planner: source.into_planner()?,
            choice,
            checks_end,
            question: None,
            calibration: None,
            current: None,
            under_other_leader: None,
            outcomes: Outcomes::default(),
        })
    }

    /// Returns the number of reruns so far.
    pub(crate) fn rerun_count(&self) -> usize {
        self.outcomes.known.len()
    }

    /// Takes about `budget` steps. Returns the explanation once the search is over.
    pub(crate) fn advance(&mut self, mut budget: u64) -> Result<Option<Explanation>, Failure> {
        if self.question.is_none() {
            if !self.planner.advance(&mut budget)? {
                return Ok(None);
            }
            let explanation = self.without_causes()?;
            let Some(ending) = &explanation.ending else { return Ok(Some(explanation)) };
            self.begin(ending)?;
        }

        while budget > 0 {
            if self.calibration.is_some() {
                self.calibrate(&mut budget);
            } else if self.current.is_some() {
                self.continue_experiment(&mut budget);
            } else if let Some(explanation) = self.choose_experiment()? {
                return Ok(Some(explanation));
            }
        }
        Ok(None)
    }

    fn without_causes(&self) -> Result<Explanation, Failure> {
        let simulation = &self.planner.simulation;
        let (_, frames) = observe(simulation.world(), self.checks_end);
        Ok(Explanation {
            ending: self.choice.find(&frames)?,
            harms: frames.harms().cloned().collect(),
            client_fates: frames.client_fates().to_vec(),
            summary: Vec::new(),
            suspects: Vec::new(),
            caveats: Vec::new(),
            clients: simulation.client_names(),
            is_paxos: simulation.world().config().acceptors().next().is_some(),
        })
    }

    fn begin(&mut self, ending: &EndingFrame) -> Result<(), Failure> {
        let plan = &self.planner.plan;
        let timing = &self.planner.simulation.world().config().timing;
        let sync_limit_us = u64::from(timing.sync_limit) * u64::from(timing.tick_time_ms) * 1000;
        self.question = Some(Question {
            harm: ending.clone(),
            checks_end: self.checks_end,
            patience_us: (sync_limit_us + EXTRA_PATIENCE_US).min(PATIENCE_MAX_US),
        });

        self.outcomes.limit =
            (RERUNS_PER_CANDIDATE * plan.candidates.len() + EXTRA_RERUNS).min(RERUNS_MAX);
        self.calibration = Some(Rerun::without(plan, &[])?);
        Ok(())
    }

    /// Repeats the whole run, to show that it can be repeated. If the harm is there well before the
    /// end, the other reruns need not wait for it.
    fn calibrate(&mut self, budget: &mut u64) {
        let plan = &self.planner.plan;
        let Some((rerun, question)) = self.calibration.as_mut().zip(self.question.as_mut()) else {
            return;
        };

        // A stop between two operations would disturb the count of steps before the second one.
        let last_operation_us = plan.operations.last().map_or(0, |it| it.moment.at_us);
        let early_us = plan.end.at_us.saturating_sub(question.patience_us);
        if early_us > last_operation_us {
            let early = Moment::at(early_us);
            if rerun.advance(plan, early, budget) == Progress::OutOfBudget {
                return;
            }
            let (world, frames) = observe(rerun.simulation.world(), question.checks_end);
            if frames.has_harm(&world, &question.harm) {
                question.patience_us = 0;
            }
        }

        self.current = self.calibration.take().map(|it| (Vec::new(), Experiment::new(plan, it)));
    }

    fn continue_experiment(&mut self, budget: &mut u64) {
        let Some(((omitted, experiment), question)) =
            self.current.as_mut().zip(self.question.as_ref())
        else {
            return;
        };
        let plan = &self.planner.plan;
        let Some(outcome) = experiment.advance(plan, question, budget) else { return };

        // Faults name their servers by id, so a setting that changes who leads makes them hit other
        // roles. It is a cause only if the harm is also gone under the original leader, and not
        // merely shorter or later.
        let outcome = match (self.under_other_leader.take(), outcome) {
            (
                Some(_),
                Outcome::Persists
                | Outcome::Gone { shorter_by: Some(_), .. }
                | Outcome::Gone { later_by: Some(_), .. },
            ) => Outcome::Persists,
            (Some(first), _) => first,
            (None, gone @ Outcome::Gone { .. }) => {
                let original = self.planner.simulation.world();
                if let Some(rerun) = experiment.rerun.with_leader_of(original, plan, omitted) {
                    *experiment = Experiment::new(plan, rerun);
                    self.under_other_leader = Some(gone);
                    return;
                }
                gone
            }
            (None, outcome) => outcome,
        };
        self.outcomes.known.push((std::mem::take(omitted), outcome));
        self.current = None;
    }

    /// Starts the next experiment, or returns the explanation if none is missing.
    fn choose_experiment(&mut self) -> Result<Option<Explanation>, Failure> {
        let plan = &self.planner.plan;
        match strategy::analyze(plan, &self.outcomes) {
            Ok(findings) => {
                let world = self.planner.simulation.world();
                let mut explanation = self.without_causes()?;
                Evidence { plan, world, outcomes: &self.outcomes, findings }
                    .explain(&mut explanation);
                return Ok(Some(explanation));
            }
            Err(Missing(omitted)) => match Rerun::without(plan, &omitted) {
                Ok(rerun) => self.current = Some((omitted, Experiment::new(plan, rerun))),
                Err(_) => self.outcomes.known.push((omitted, Outcome::Invalid)),
            },
        }
        Ok(None)
    }
}

/// Repeats the search's experiment without the candidates in [`Suspect::omit`], so that the run
/// ends where the search has judged it. Returns `None` if there are no such candidates.
pub(crate) fn run_without(
    source: Source,
    choice: HarmChoice,
    omit: &[usize],
) -> Result<Option<RecordedRerun>, Failure> {
    let mut search = Search::new(source, choice, false)?;
    let mut budget = u64::MAX;
    search.planner.advance(&mut budget)?;
    if let Some(ending) = search.without_causes()?.ending {
        search.begin(&ending)?;
        search.calibrate(&mut budget);
    }

    let plan = &search.planner.plan;
    if omit.iter().any(|index| *index >= plan.candidates.len()) {
        return Ok(None);
    }
    let given = plan.given_without(omit);
    let mut rerun = Rerun::from_start(plan, &given, plan.operations_without(omit))?;
    rerun.taken = Some(Vec::new());

    let mut experiment = Experiment::new(plan, rerun);
    if let Some(question) = &search.question {
        experiment.advance(plan, question, &mut budget);
    } else {
        experiment.rerun.advance(plan, plan.end, &mut budget);
    }
    Ok(Some(RecordedRerun::new(plan, given, experiment.rerun)))
}
