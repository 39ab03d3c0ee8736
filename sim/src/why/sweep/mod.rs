//! Repeats a run with one fault at every moment, or with one number at every value.
//!
//! `window` and `moments` make the runs for a fault, and `variables` and `values` those for a
//! number. Each `trial` runs until it has settled, and `outcome` examines it. `answers` compares
//! the runs in one `question`, and `bands` joins equal answers. `edges` finds the exact value at
//! which the answer changes, `omissions` keeps the runs whose times differ, and `timing` tries
//! each value with other start times of the faults.

mod answers;
mod bands;
mod calls;
mod edges;
mod faults;
mod labels;
mod moments;
mod offer;
mod omissions;
mod original_run;
mod outcome;
mod question;
mod result;
mod scale;
mod series;
mod settings;
mod starts;
mod timing;
mod transactions;
mod trial;
mod values;
mod variable_name;
mod variables;
mod window;
mod znodes;

use super::plan::{Plan, Planner};
use super::{RecordedRerun, Source};
use crate::script::{ActionTarget, Failure};
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::simulation::world::World;
use answers::Inquiry;
use bands::FaultNames;
use faults::PlannedFault;
pub(crate) use faults::ServerFault;
use offer::Offer;
pub use question::Question;
pub(crate) use result::During;
pub use result::{
    Band, DepartureRange, Limit, MovableFault, Note, OfferedQuestion, SweepPoint, SweepResult,
    Tone, Variables,
};
use series::{Draft, Series};
pub use values::Measure;
pub use variable_name::VariableName;
pub use variables::Variable;
use window::{Window, WindowSearch};
#[cfg(feature = "ts")]
pub(crate) use {faults::ServerFaultKind, result::Switches};

/// What a sweep varies.
#[derive(Clone, Copy, Debug, Default)]
pub struct Topic {
    /// An index in [`Variables::faults`].
    pub fault: Option<usize>,
    /// The number to vary, which belongs to `fault` if that is set. Without it, the fault is moved.
    pub value: Option<VariableName>,
    /// What to measure for each value. The default depends on the run.
    pub measure: Option<Measure>,
    /// What to find out about each run. The default depends on the harms of the original run.
    pub about: Option<Question>,
    /// The default is the previous request.
    pub(crate) during: Option<During>,
    /// Another fault to move instead.
    pub(crate) replace: Option<ServerFault>,
}

/// Why a sweep cannot be made.
#[derive(Debug, thiserror::Error)]
pub enum SweepError {
    /// The original run cannot be repeated.
    #[error(transparent)]
    Run(#[from] Failure),
    /// The request names something that does not exist.
    #[error("the run has no such {0}")]
    Unknown(&'static str),
}

/// Returns what can be varied in a run.
///
/// # Errors
/// Fails if the initial state is invalid, or an action cannot be executed.
pub fn variables(source: Source) -> Result<Variables, Failure> {
    let planner = complete_planner(source.clone())?;
    let mut offered = None;
    if let Some(Offer { source, request_position }) = Offer::find(&source, &planner) {
        let crash = movable_faults(&complete_planner(source)?).pop();
        offered = crash.map(|it| MovableFault { first: request_position, ..it });
    }

    let Planner { plan, simulation, .. } = &planner;
    let config = simulation.world().config();
    let planned = PlannedFault::all(plan);
    let values = Variable::all(plan, config, &planned);
    let suggested = settings::deciding_number(&outcome::harms_of(simulation.world()));
    let is_paxos = config.acceptors().next().is_some();
    let (faults, clients) = (movable_faults(&planner), simulation.client_names());
    Ok(Variables { faults, offered, values, suggested, clients, is_paxos })
}

fn complete_planner(source: Source) -> Result<Planner, Failure> {
    let mut planner = source.into_planner()?;
    let mut budget = u64::MAX;
    planner.advance(&mut budget)?;
    Ok(planner)
}

fn movable_faults(Planner { plan, simulation, .. }: &Planner) -> Vec<MovableFault> {
    let clients = simulation.client_names();
    let mut faults = Vec::new();
    for fault in PlannedFault::all(plan) {
        let (position, at_us) = fault.candidate.place.unwrap_or_default();
        let (keyword, head) = fault.short_names(&clients);
        faults.push(MovableFault {
            first: position - fault.candidate.steps.len().saturating_sub(1) as u64,
            position,
            at_us,
            phrase: fault.candidate.description(),
            action: fault.text(plan, &clients),
            keyword,
            head,
            line: fault.candidate.line,
        });
    }
    faults
}

/// Makes all runs of a sweep.
///
/// # Errors
/// Fails if the run cannot be repeated, or does not have the topic's fault or number.
pub fn run(source: Source, topic: Topic) -> Result<SweepResult, SweepError> {
    let mut sweep = Sweep::new(source, topic, None)?;
    sweep.advance(u64::MAX)?;
    Ok(sweep.result().expect("a sweep without a budget finishes"))
}

/// A sweep that takes a limited number of steps at a time.
#[derive(Debug)]
pub(crate) struct Sweep {
    source: Source,
    planner: Planner,
    topic: Topic,
    /// The id of the harm that the reader has chosen.
    harm: Option<String>,
    stage: Stage,
    /// True if the plan has the offered crash, which the run itself lacks.
    has_offer: bool,
    /// The chosen request, if there was a choice.
    during: Option<During>,
}

#[derive(Debug)]
enum Stage {
    Planning,
    FindingWindow(Box<PlannedFault>, Box<WindowSearch>),
    Running(Box<Series>),
}

impl Sweep {
    /// `harm` is the id of the harm to ask about, unless the topic has a question.
    pub(crate) fn new(
        source: Source,
        topic: Topic,
        harm: Option<String>,
    ) -> Result<Sweep, Failure> {
        let planner = source.clone().into_planner()?;
        let stage = Stage::Planning;
        Ok(Sweep { source, planner, topic, harm, stage, has_offer: false, during: None })
    }

    /// Takes about `budget` steps. Returns true once all runs have finished.
    pub(crate) fn advance(&mut self, mut budget: u64) -> Result<bool, SweepError> {
        loop {
            self.stage = match &mut self.stage {
                Stage::Planning => {
                    if !self.planner.advance(&mut budget)? {
                        return Ok(false);
                    }
                    if let Some(offer) = self.wanted_offer() {
                        self.planner = offer.source.into_planner()?;
                        self.has_offer = true;
                        continue;
                    }
                    self.begin()?
                }
                Stage::FindingWindow(fault, search) => {
                    let plan = &mut self.planner.plan;
                    let Some(window) = search.advance(plan, &mut budget) else { return Ok(false) };
                    let first = fault.operations.start;
                    if !window.has_scheduled_steps() {
                        fault.postpone(plan);
                    } else if !fault.is_postponed {
                        self.during = choose_request(plan, fault, &window, self.topic.during);
                    }
                    if fault.operations.start != first {
                        **search = WindowSearch::new(plan, fault.operations.start)?;
                        continue;
                    }
                    let draft = Draft::of_moments(plan, fault, window, self.topic.replace)?;
                    self.start_series(draft)?
                }
                Stage::Running(series) => {
                    return Ok(series.advance(&self.planner.plan, &mut budget));
                }
            };
        }
    }

    fn wanted_offer(&self) -> Option<Offer> {
        let count = PlannedFault::all(&self.planner.plan).len();
        if self.topic.value.is_some() || self.topic.fault != Some(count) {
            return None;
        }
        Offer::find(&self.source, &self.planner)
    }

    fn begin(&self) -> Result<Stage, SweepError> {
        let plan = &self.planner.plan;
        let faults = PlannedFault::all(plan);
        let fault = self.topic.fault.and_then(|index| faults.get(index)).cloned();
        let Some(name) = self.topic.value else {
            let fault = fault.ok_or(SweepError::Unknown("fault"))?;
            let search = WindowSearch::new(plan, fault.operations.start)?;
            return Ok(Stage::FindingWindow(Box::new(fault), Box::new(search)));
        };

        let end = self.planner.simulation.world();
        let mut variables = Variable::all(plan, end.config(), &faults);
        let index = variables.iter().position(|it| it.name == name && it.fault == self.topic.fault);
        let variable = variables.remove(index.ok_or(SweepError::Unknown("value"))?);
        let premises = variables.iter().filter_map(Variable::premise).collect();
        let measure = self.topic.measure.unwrap_or_else(|| Measure::default_for(name, plan, end));
        self.start_series(Draft::of_values(plan, variable, fault, measure, premises, end))
    }

    fn start_series(&self, draft: Draft) -> Result<Stage, SweepError> {
        let Planner { plan, simulation, .. } = &self.planner;
        let moves_fault = self.topic.value.is_none();
        let inquiry =
            Inquiry::new(simulation.world(), self.topic.about, self.harm.as_deref(), moves_fault);
        if self.topic.about.is_some_and(|question| !inquiry.allows(question)) {
            return Err(SweepError::Unknown("question"));
        }

        let clients = simulation.client_names();
        let mut all = Vec::new();
        for fault in PlannedFault::all(plan) {
            let candidate = plan.operations[fault.operations.start].candidate;
            all.push((candidate, fault.text(plan, &clients)));
        }
        // The candidates are still in the original order, even if a fault has been postponed.
        zablab_core::sorted::sort(&mut all);
        let moved = if moves_fault { self.topic.fault } else { None };
        let faults = FaultNames { all, moved };
        Ok(Stage::Running(Box::new(Series::new(draft, inquiry, faults))))
    }

    /// Returns the result so far, once the points are known.
    pub(crate) fn result(&self) -> Option<SweepResult> {
        match &self.stage {
            Stage::Running(series) => {
                let result = series.result();
                let own = result.own.filter(|_| !self.has_offer);
                Some(SweepResult { during: self.during, own, ..result })
            }
            Stage::Planning | Stage::FindingWindow(..) => None,
        }
    }

    /// Returns the world just after the moved fault, or at the end of the run with a value, and its
    /// position.
    pub(crate) fn preview(&mut self, point: usize) -> Result<(World, u64), SweepError> {
        let (plan, series) = self.series_with(point)?;
        let simulation = series.preview(plan, point)?;
        Ok((simulation.world().clone(), simulation.position))
    }

    /// Returns all steps of one run.
    pub(crate) fn record(&mut self, point: usize) -> Result<RecordedRerun, SweepError> {
        let (plan, series) = self.series_with(point)?;
        Ok(series.record(plan, point)?)
    }

    fn series_with(&mut self, point: usize) -> Result<(&Plan, &mut Series), SweepError> {
        match &mut self.stage {
            Stage::Running(series) if point < series.len() => Ok((&self.planner.plan, series)),
            _ => Err(SweepError::Unknown("variant")),
        }
    }
}

/// Moves a fault behind the next request, if that is wanted. `window` is the previous one's.
/// Returns `None` if there is no next request.
fn choose_request(
    plan: &mut Plan,
    fault: &mut PlannedFault,
    window: &Window,
    wanted: Option<During>,
) -> Option<During> {
    let request = fault.next_request(plan)?;
    let is_write = match plan.operations[request].steps.first() {
        Some(Step::Act { op, .. }) if let ClientOp::Request(request) = &**op => {
            request.op().is_write()
        }
        _ => false,
    };
    let is_next = match wanted {
        None | Some(During::Previous) => false,
        Some(During::Next) => true,
        Some(During::Affected) => is_write && window.precedes_fault(),
    };
    if !is_next {
        return Some(During::Previous);
    }

    while fault.operations.end <= request && fault.postpone(plan) {}
    Some(During::Next)
}
