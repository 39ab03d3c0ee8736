//! Appends a recording of real servers to the first branch of a run, as its bytes arrive.
//!
//! The branch is a window of the recording. When it is full, the replay waits until the page moves
//! the window forward.

pub(super) mod saved_branches;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use zablab_core::sorted::SortedMap;
use zablab_core::types::MonoTime;

use super::interactive_run::InteractiveRun;
use super::messages::{
    Payload, Problem, ProblemKind, RecordingOutline, RecordingView, WindowRequest,
};
use super::run_error;
use crate::frames::{Frame, FrameBuilder};
use crate::invariants::Invariant;
use crate::recorded::Replayer;
use crate::runs::runner::{SchedulingState, ScriptScheduler};
use crate::script::MessageRules;
use crate::script::syntax::ast::SchedulerKind;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::timeline::BranchId;
use crate::simulation::world::recorded::REAL_CLIENTS_MAX;
use crate::trace_json::to_text;
use saved_branches::SavedBranches;

/// The number of operations that count as one step towards the work limit of a request. Most steps
/// have three, but inputs without effects add operations and no steps.
const OPERATIONS_PER_STEP: u64 = 16;

/// The replay of a recording that may still be growing.
#[derive(Debug, Default)]
pub(super) struct Feed {
    replayer: Replayer,
    /// The builder at the end of the first branch, unless frames were skipped.
    frame_builder: Option<FrameBuilder>,
    /// The time of the last step.
    until: MonoTime,
    /// True if the last request left records to replay.
    is_pending: bool,
    /// The clients that have sent credentials so far.
    credentials: Vec<Option<Host>>,
    /// The saved branches of the file, while they belong to another window.
    saved: Option<SavedBranches>,
    /// Identifies the last outline that the page received.
    reported: (u64, bool, u64, bool, bool),
}

impl Feed {
    /// Adds the next bytes of the recording, in base64. Creates the run as soon as its first record
    /// is complete, and then returns its initial frame.
    pub(super) fn push(
        &mut self,
        run: &mut Option<InteractiveRun>,
        data: &str,
        is_last: bool,
    ) -> Result<Option<Frame>, Problem> {
        let bytes = STANDARD.decode(data).map_err(|_| Problem {
            kind: ProblemKind::Request,
            ..run_error("the bytes of a recording must be in base64")
        })?;
        self.replayer.push(&bytes, is_last);
        if run.is_some() {
            return Ok(None);
        }
        let Some(world) = self.replayer.open() else { return Ok(None) };

        self.is_pending = true;
        let scheduler = ScriptScheduler::new(SchedulerKind::Fifo, 0);
        let scheduling = SchedulingState { scheduler, rules: MessageRules::default() };
        let new = InteractiveRun::new(Vec::new(), world, Vec::new(), SortedMap::new(), scheduling);
        let run = run.insert(new);
        // Reserve the real clients' ids, so that a client that a branch adds never takes one.
        run.add_clients((1..=REAL_CLIENTS_MAX).map(|id| Host::Client(ClientId(id)).to_string()));
        Ok(Some(run.initial_frame()))
    }

    /// Replays whole records until it has taken `max_steps` steps. Returns their frames, if wanted.
    /// At the end of a saved file, restores its simulated branches and moves to its cursor.
    pub(super) fn advance(
        &mut self,
        run: &mut InteractiveRun,
        max_steps: u64,
        with_frames: bool,
    ) -> Vec<Frame> {
        let start = run.timeline.len(BranchId::ROOT);
        if !with_frames {
            self.frame_builder = None;
        } else if self.frame_builder.is_none() {
            run.timeline.replay(BranchId::ROOT, start, start, |world, _, _| {
                self.frame_builder = Some(run.frame_builder_at(world, start));
            });
        }

        let mut frames = Vec::new();
        let mut steps = Vec::new();
        let mut hash = run.hash_at(BranchId::ROOT, start);
        let mut work_left = max_steps.saturating_mul(OPERATIONS_PER_STEP);
        self.is_pending = true;
        while self.is_pending && work_left > 0 && (steps.len() as u64) < max_steps {
            let work = self.replayer.advance(&mut run.timeline, &mut |world, step, events| {
                hash = hash.with_events(events);
                steps.push((hash, world.now()));
                if let Some(clients) = world.real_clients() {
                    self.credentials.clone_from(&clients.authenticated);
                }
                frames.extend(
                    self.frame_builder.as_mut().map(|it| it.frame_of_step(world, step, events)),
                );
            });
            self.is_pending = work.is_some();
            work_left = work_left.saturating_sub(work.unwrap_or(0));
            let verified = run.timeline.len(BranchId::ROOT) - start;
            frames.truncate(verified);
            steps.truncate(verified);
        }

        for (hash, at) in steps {
            run.push_recorded_step(hash);
            self.until = at;
        }
        for client in &self.replayer.markers.names {
            let name = match client.is_reused {
                true => Host::Client(client.id).to_string(),
                false => client.name.to_ascii_lowercase(),
            };
            if run.rename_client(client.id, name) {
                self.frame_builder = None;
            }
        }

        if !self.is_pending
            && self.replayer.stop().is_some()
            && let Err(problem) = self.restore_saved_branches(run)
        {
            run.jump(BranchId::ROOT, 0);
            self.replayer.reject_saved_branches(&format!("invalid branches: {}", problem.message));
        }
        frames
    }

    fn restore_saved_branches(&mut self, run: &mut InteractiveRun) -> Result<(), Problem> {
        if let Some(bytes) = self.replayer.take_saved_branches() {
            self.saved = SavedBranches::decode(&bytes)?;
        }
        let from = run.timeline.origin().steps();
        if let Some(saved) = self.saved.take_if(|saved| saved.window().0 == from)
            && !saved.restore(run)?
        {
            self.replayer.report_rerun_branches();
        }
        Ok(())
    }

    /// Moves the window forward, and returns its first frame.
    pub(super) fn move_window(&mut self, run: &mut InteractiveRun, to: WindowRequest) -> Frame {
        let count = to.from.saturating_sub(run.timeline.origin().steps());
        let count = count.min(run.timeline.len(BranchId::ROOT) as u64) as usize;
        run.forget_recorded_steps(&mut self.replayer, count);
        self.replayer.last_step = to.to;
        self.frame_builder = None;
        self.is_pending = true;
        run.initial_frame()
    }

    /// Returns the outline, if it has changed since the last call.
    pub(super) fn changed_outline(&mut self, run: Option<&InteractiveRun>) -> Payload {
        let Some(timeline) = run.map(|run| &run.timeline) else { return Payload::Nothing };
        let from = timeline.origin().steps();
        let full = self.replayer.overflow(timeline).is_some();
        let markers = &self.replayer.markers;
        let saved = self.saved.as_ref().map(|it| it.window());
        let rest = self.replayer.rest();
        let state = (from, full, markers.revision, saved.is_some(), rest.is_some());
        if std::mem::replace(&mut self.reported, state) == state {
            return Payload::Nothing;
        }
        let outline = RecordingOutline {
            from,
            full,
            markers: &markers.list,
            omitted: markers.omitted,
            saved,
            rest,
        };
        Payload::Data(to_text(&outline))
    }

    pub(super) fn view(&self, run: Option<&InteractiveRun>) -> RecordingView {
        let length = run.map_or(0, |run| run.timeline.len(BranchId::ROOT));
        let hash = run.map(|run| run.hash_at(BranchId::ROOT, length)).unwrap_or_default();
        let unchecked = Invariant::ALL.iter().filter(|it| !it.is_checked_in_recordings());
        let overflow = run.and_then(|run| self.replayer.overflow(&run.timeline));
        RecordingView {
            bytes: self.replayer.received(),
            pending: self.is_pending,
            length: length as u64,
            until_us: self.until,
            started_ms: run.map_or(0, |run| run.timeline.origin().config().timing.wall.0),
            hash: format!("{:016x}", hash.value()),
            simulated: run.is_some_and(|run| run.timeline.branch() != BranchId::ROOT),
            unchecked: unchecked.map(|invariant| invariant.id()).collect(),
            credentials: self.credentials.clone(),
            stop: overflow.or_else(|| self.replayer.stop().cloned()),
        }
    }
}
