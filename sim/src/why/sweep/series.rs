//! Makes the runs of a sweep, one after another.

use zablab_core::types::ServerId;

use super::SweepError;
use super::bands::Outcomes;
use super::edges::EdgeSearch;
use super::faults::{PlannedFault, ServerFault, ServerFaultKind};
use super::labels::points_of;
use super::moments::MovedFault;
use super::outcome::RunOutcome;
use super::result::{SweepPoint, SweepResult, Switches};
use super::trial::{Completion, Trial};
use super::values::{ChangedValue, Measure};
use super::variables::{Variable, VariableName};
use super::window::{MOMENTS_MAX, Window};
use crate::lab::frames::step_syntax::step_text;
use crate::script::{ActionTarget, Failure};
use crate::why::plan::Plan;
use crate::why::rerun::RecordedRerun;
use crate::why::simulation::Simulation;
use crate::why::wording::{self, Phrase};

/// Bounds the search in a run whose outcome changes with every value.
const EDGES_MAX: usize = 6;

#[derive(Debug)]
pub(super) struct Series {
    variation: Variation,
    /// The result without the outcomes.
    outline: SweepResult,
    outcomes: Outcomes,
    current: Option<Trial>,
    /// How many more edges may be searched for.
    edges_left: usize,
    search: Option<EdgeSearch>,
}

#[derive(Debug)]
enum Variation {
    Moment(Box<MovedFault>),
    Value(Box<ChangedValue>),
}

impl Series {
    pub(super) fn of_moments(
        plan: &Plan,
        fault: &PlannedFault,
        window: Window,
        replacement: Option<ServerFault>,
    ) -> Result<Series, SweepError> {
        let start = &window.start.simulation;
        let servers: Vec<ServerId> = start.world().nodes().map(|(sid, _)| sid).collect();
        let clients = start.clients().clone();
        let names = start.client_names();

        let mut outline =
            SweepResult::new(fault.candidate.phrase.clone(), points_of(plan, &window));
        if !fault.is_postponed {
            outline.own = window.own;
        }
        outline.action = Some(fault.text(plan, &names));
        outline.caveats.push(Phrase::new("sweep.moments"));
        if window.is_truncated {
            outline.caveats.push(Phrase::new("sweep.truncated").count(MOMENTS_MAX));
        }

        // A single server has no peers to be isolated from.
        let mut kinds = ServerFaultKind::ALL.to_vec();
        kinds.retain(|kind| *kind != ServerFaultKind::Isolate || servers.len() > 1);
        let original = ServerFault::from_steps(&fault.candidate.steps, &servers);
        let mut moved = MovedFault::new(plan, fault.clone(), window);
        if let Some(other) = replacement
            && replacement != original
        {
            if !servers.contains(&other.server) || !kinds.contains(&other.kind) {
                return Err(SweepError::Unknown("server"));
            }
            let steps = moved.replace(plan, other, &servers);
            outline.subject = wording::of_action(None, &steps, &clients).1;
            outline.action = steps.first().map(|step| step_text(step, &names));
            outline.own = None;
        }
        if let Some(ServerFault { kind, server }) = replacement.or(original) {
            outline.switches = Some(Switches { kinds, kind, servers, server });
        }
        Ok(Series::new(Variation::Moment(Box::new(moved)), outline))
    }

    pub(super) fn of_values(
        variable: Variable,
        fault: Option<PlannedFault>,
        measure: Measure,
        finds_edges: bool,
    ) -> Series {
        let points = variable.values.iter().copied().map(SweepPoint::new).collect();
        let mut outline = SweepResult::new(variable.label.clone(), points);
        outline.own = variable.values.iter().position(|value| Some(*value) == variable.own);
        outline.unit = Some(variable.unit());
        outline.measure = Some(measure);
        outline.caveats.push(Phrase::new("sweep.values"));
        if variable.name == VariableName::Servers {
            outline.caveats.push(Phrase::new("sweep.servers"));
        }
        let edges_left = if finds_edges && variable.unit() == "us" { EDGES_MAX } else { 0 };
        let variation = Variation::Value(Box::new(ChangedValue { variable, fault }));
        Series { edges_left, ..Series::new(variation, outline) }
    }

    fn new(variation: Variation, outline: SweepResult) -> Series {
        let outcomes = Outcomes::default();
        Series { variation, outline, outcomes, current: None, edges_left: 0, search: None }
    }

    pub(super) fn len(&self) -> usize {
        self.outline.points.len()
    }

    /// Continues while `budget` has steps left. Returns true once all runs have finished.
    pub(super) fn advance(&mut self, plan: &Plan, budget: &mut u64) -> bool {
        while self.outcomes.len() < self.len() {
            let index = self.outcomes.len();
            let value = self.outline.points[index].value;
            let Some((outcome, measure_us)) = self.run(plan, index, value, budget) else {
                return false;
            };
            self.outline.points[index].measure_us = measure_us;
            self.outcomes.insert(index, outcome);
        }
        self.find_edges(plan, budget)
    }

    /// Returns true once no edge is left to search for.
    fn find_edges(&mut self, plan: &Plan, budget: &mut u64) -> bool {
        while let Some(mut search) = self.search.take().or_else(|| self.next_search()) {
            while let Some(value) = search.next_value() {
                let Some((outcome, measure_us)) = self.run(plan, search.index, value, budget)
                else {
                    self.search = Some(search);
                    return false;
                };
                let has_changed =
                    self.outcomes.changes_at(search.index, outcome.clone(), &self.outline);
                let point = SweepPoint { measure_us, ..SweepPoint::new(value) };
                search.narrow(point, outcome, has_changed);
            }

            let EdgeSearch { index, found, .. } = search;
            if let Some((point, outcome)) = found {
                self.outline.points.insert(index, point);
                self.outline.own = self.outline.own.map(|own| own + usize::from(own >= index));
                self.outcomes.insert(index, outcome);
            }
            self.outline.points[index].is_edge = true;
        }
        true
    }

    fn next_search(&mut self) -> Option<EdgeSearch> {
        self.edges_left = self.edges_left.checked_sub(1)?;
        let SweepResult { bands, points, .. } = self.result();
        let band = bands.iter().skip(1).find(|band| !points[band.first].is_edge)?;
        Some(EdgeSearch::before(&points, band.first))
    }

    /// Continues the run for a moment's index, or for a value. Returns its outcome and its measure,
    /// or `None` if the budget is exhausted first.
    fn run(
        &mut self,
        plan: &Plan,
        index: usize,
        value: u64,
        budget: &mut u64,
    ) -> Option<(RunOutcome, Option<u64>)> {
        let Some(mut trial) = self.current.take().or_else(|| self.trial(plan, index, value).ok())
        else {
            return Some((RunOutcome::unknown("outcome.invalid"), None));
        };

        match trial.advance(plan, budget) {
            None => {
                self.current = Some(trial);
                None
            }
            Some(Completion::Impossible) => Some((RunOutcome::unknown("outcome.impossible"), None)),
            Some(Completion::TooLong) => Some((RunOutcome::unknown("outcome.tooLong"), None)),
            Some(Completion::Settled) => Some(self.examine(&trial.rerun.simulation)),
        }
    }

    fn trial(&mut self, plan: &Plan, index: usize, value: u64) -> Result<Trial, Failure> {
        match &mut self.variation {
            Variation::Moment(moved) => Ok(moved.trial(plan, index)),
            Variation::Value(changed) => changed.trial(plan, value),
        }
    }

    fn examine(&self, simulation: &Simulation) -> (RunOutcome, Option<u64>) {
        let measure_us = self.outline.measure.and_then(|it| it.read(simulation));
        let start = match &self.variation {
            Variation::Moment(moved) => Some(moved.window.start.simulation.world()),
            Variation::Value(_) => None,
        };
        (RunOutcome::of(simulation, start), measure_us)
    }

    pub(super) fn result(&self) -> SweepResult {
        let mut result = self.outline.clone();
        self.outcomes.describe(&mut result);
        result
    }

    pub(super) fn preview(&mut self, plan: &Plan, index: usize) -> Result<Simulation, Failure> {
        let mut trial = self.trial(plan, index, self.outline.points[index].value)?;
        if let Variation::Value(_) = self.variation {
            trial.finish(plan);
        }
        Ok(trial.rerun.simulation)
    }

    pub(super) fn record(&self, plan: &Plan, index: usize) -> Result<RecordedRerun, Failure> {
        let value = self.outline.points[index].value;
        let (given, mut trial) = match &self.variation {
            Variation::Moment(moved) => (plan.given.clone(), moved.recorded_trial(plan, index)?),
            Variation::Value(changed) => (changed.given(plan, value), changed.trial(plan, value)?),
        };
        trial.rerun.taken.get_or_insert_default();
        trial.finish(plan);
        Ok(RecordedRerun::new(plan, given, trial.rerun))
    }
}
