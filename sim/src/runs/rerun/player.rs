//! Replays every branch of a stored run, including steps that no longer apply.

use zablab_core::sorted::{SortedMap, SortedSet};

use super::corrections::CorrectionDetector;
use super::deleted_rules::{Detector, Evidence, has_proposal_in_election};
use super::joiners::JoinerDetector;
use super::{corrections_since_0_3, corrections_since_0_4, corrections_since_0_5};
use crate::formats::zlab::BranchPosition;
use crate::formats::zlab::moves::Move;
use crate::formats::zlab::run::RecordedRun;
use crate::runs::runner::ScriptScheduler;
use crate::script::syntax::ast::{Given, Script};
use crate::script::{
    ActionTarget, Failure, InitialState, MessageRules, ScratchRun, StepObserver, check_run_limits,
    execute_if_possible,
};
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;
use crate::trace_json::TraceHash;

/// Plays the moves of a stored run. It is copied where a branch forks.
pub(in crate::runs) type Player = ScratchRun<Replay>;

/// The state of a replay besides its world.
#[derive(Clone, Debug)]
pub(in crate::runs) struct Replay {
    scheduler: ScriptScheduler,
    detector: Detector,
    joiners: JoinerDetector,
    corrections: CorrectionDetector,
    corrections_since_0_3: corrections_since_0_3::Detector,
    /// The strongest evidence of a deleted rule since this field was last reset.
    pub(super) evidence: Evidence,
    /// The same for behavior that has been corrected.
    pub(super) corrected: Evidence,
    /// The part of `corrected` that release 0.3.0 had too.
    pub(super) corrected_since_0_3: Evidence,
    /// The part of that which release 0.5.0 had too.
    pub(super) corrected_since_0_5: Evidence,
    /// Whether an action could not be executed as it was stored.
    pub(super) has_altered_action: bool,
    pub(super) hash: TraceHash,
}

impl Player {
    /// Creates the initial state of `run` with the settings `given`.
    pub(in crate::runs) fn new(given: &[Given], run: &RecordedRun) -> Result<Player, Failure> {
        let script = Script::of_run(given, run.actions());
        let start = InitialState::new(&script).map_err(|(_, error)| error)?;

        let scheduler = ScriptScheduler::new(start.chooser, start.given.seed);
        let mut world = World::new(start.given, start.bugs)?;
        let observer = Replay {
            hash: TraceHash::new(world.revision()).with_events(&world.drain_events()),
            detector: Detector::new(&world),
            joiners: JoinerDetector::new(&world),
            corrections: CorrectionDetector::default(),
            corrections_since_0_3: corrections_since_0_3::Detector::default(),
            evidence: Evidence::None,
            corrected: Evidence::None,
            corrected_since_0_3: Evidence::None,
            corrected_since_0_5: Evidence::None,
            has_altered_action: false,
            scheduler,
        };
        Ok(Player { world, clients: start.clients, rules: MessageRules::default(), observer })
    }

    /// Plays one position of a move. A move that is not possible has no effect.
    pub(in crate::runs) fn play(&mut self, unit: &Move) -> Result<(), Failure> {
        check_run_limits(&self.world)?;
        match unit {
            Move::Auto(_) => {
                let step = self.observer.scheduler.choose(self.world.event_queue());
                if let Some(step) = step {
                    self.apply(&step);
                }
            }
            Move::Act(action) => {
                let action = action.clone();
                let executed = execute_if_possible(self, &action)?;
                self.observer.has_altered_action |= executed != Some(action);
            }
            Move::Step(exact) => self.apply(&Step::from(*exact)),
        }
        Ok(())
    }
}

impl StepObserver for Replay {
    fn on_step(&mut self, _: Step, world: &World, events: &[TraceEvent]) {
        if !world.revision().matches_zookeeper() {
            self.evidence = self.evidence.max(self.detector.observe(world, events));
        } else {
            if has_proposal_in_election(world) {
                self.evidence = self.evidence.max(Evidence::Possible);
            }
            let since_0_5 = corrections_since_0_5::observe(world);
            self.corrected_since_0_5 = self.corrected_since_0_5.max(since_0_5);
            let since_0_3 = self.corrections_since_0_3.observe(world, events).max(since_0_5);
            self.corrected_since_0_3 = self.corrected_since_0_3.max(since_0_3);
            self.corrected = self.corrected.max(since_0_3).max(self.corrections.observe(events));
            self.corrected = self.corrected.max(corrections_since_0_4::observe(world));
        }
        self.evidence = self.evidence.max(self.joiners.observe(world, events));
        self.hash = self.hash.with_events(events);
    }
}

/// The next thing on a branch.
#[derive(Clone, Copy)]
pub(in crate::runs) enum Visit<'a> {
    /// A branch begins.
    Branch,
    /// One position of a move, which begins at this place.
    Unit(BranchPosition, &'a Move),
    /// A fork point, the cursor, or the end of the branch.
    Place(BranchPosition),
}

/// Visits the branches in order. Each begins with a copy of the state at its fork point.
pub(in crate::runs) fn walk<S: Clone>(
    run: &RecordedRun,
    initial: &S,
    mut visit: impl FnMut(&mut S, Visit<'_>) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let forks: SortedSet<_> = run.branches.iter().filter_map(|it| it.from).collect();
    let mut states: SortedMap<BranchPosition, S> = SortedMap::new();

    for (index, branch) in run.branches.iter().enumerate() {
        let mut state = branch.from.and_then(|it| states.get(&it)).unwrap_or(initial).clone();
        visit(&mut state, Visit::Branch)?;
        let mut units = branch.moves.iter().flat_map(|it| (0..it.units()).map(move |_| it));

        for position in 0.. {
            let place = BranchPosition { branch: index, position };
            let next = units.next();
            let is_fork = forks.contains(&place);
            let is_told = index == 0 && run.story.as_ref().is_some_and(|it| it.refers_to(position));
            if is_fork || is_told || place == run.cursor || next.is_none() {
                visit(&mut state, Visit::Place(place))?;
            }
            if is_fork {
                states.insert(place, state.clone());
            }

            let Some(unit) = next else { break };
            visit(&mut state, Visit::Unit(place, unit))?;
        }
    }
    Ok(())
}
