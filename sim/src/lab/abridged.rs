//! Abridged frames, with which the page loads a long run.
//!
//! Most steps of a long run are heartbeats, and most of any other frame repeats the previous
//! one. With the field `abridge_from`, the requests `advance` and `frames` leave
//! out both. The page asks for the heartbeats when it shows them.

use serde::Serialize;
use zablab_core::types::MonoTime;

use super::beats::{LONG_RUN_SPACING, Steps};
use super::deltas::{DeltaEncoder, Deltas};
use super::idle_periods::{Heartbeats, IdlePeriod};
use super::interactive_run::InteractiveRun;
use super::messages::{FramesRequest, Payload, Problem};
use super::{Lab, Output, resolve_position, run_error};
use crate::frames::{Frame, FrameBuilder, has_messages_in_flight};
use crate::simulation::timeline::BranchId;
use crate::simulation::world::World;
use crate::trace_json::to_text;

/// The number of frames after which a response to `frames` ends, so that the page can index them
/// while the next ones are built. Larger responses would also enlarge the module's memory for good.
const FRAMES_PER_RESPONSE: usize = 250;
/// Leaving out fewer steps would cost more than their frames do.
const PERIOD_STEPS_MIN: usize = 12;

/// What a response has left out, as JSON in `data`.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct Abridgement {
    /// The steps without frames. The frame after a period has every server that changed in it.
    periods: Vec<IdlePeriod>,
    /// The parts of the frames that repeat earlier frames of the response.
    deltas: Deltas,
}

/// A position of a branch, with the world at it. It spares the next request a replay.
#[derive(Debug)]
pub(super) struct Bookmark {
    branch: BranchId,
    position: usize,
    world: World,
}

impl Lab {
    pub(super) fn advance_abridged(
        &mut self,
        until: MonoTime,
        max_steps: u64,
        abridge_from: u64,
    ) -> Result<Output, Problem> {
        let run = self.open_run()?;
        let position = run.timeline.position();
        let world = run.timeline.world().clone();

        // Where an idle period ends is known only after its steps have been taken.
        run.suspend_frames();
        let advanced = run.advance(until, max_steps);
        run.resume_frames();
        advanced?;

        let start = Bookmark { branch: run.timeline.branch(), position, world };
        let mut abridger = Abridger::new(run, start, abridge_from);
        abridger.read(run.timeline.position(), usize::MAX);
        let (steps, end) = abridger.finish();
        Ok(self.abridged_output(end.branch, steps, 1))
    }

    /// The frames may end before the range does. Without `abridge_from`, they begin with a full
    /// frame and have no idle periods.
    pub(super) fn frames_abridged(&mut self, request: &FramesRequest) -> Result<Output, Problem> {
        let run = self.run.as_ref().ok_or_else(|| run_error("no run is open"))?;
        let (branch, to) = resolve_position(run, request.branch, request.to)?;
        let abridge_from = request.abridge_from;
        let position = match &self.bookmark {
            Some(last) if request.resume && abridge_from.is_some() => last.position.min(to),
            _ => request.from.min(request.to) as usize,
        };
        let world = match self.bookmark.take() {
            Some(mut last) if last.branch == branch && last.position <= position => {
                run.timeline.fast_forward(&mut last.world, branch, last.position..position);
                last.world
            }
            _ => run.timeline.world_at(branch, position),
        };

        let start = Bookmark { branch, position, world };
        let mut abridger = Abridger::new(run, start, abridge_from.unwrap_or(u64::MAX));
        if abridge_from.is_none() {
            abridger.push(abridger.builder.frame_of_state(&abridger.at.world, &[]));
        }
        abridger.read(to, FRAMES_PER_RESPONSE);

        let (steps, end) = abridger.finish();
        self.bookmark = Some(Box::new(end));
        Ok(self.abridged_output(branch, steps, LONG_RUN_SPACING))
    }

    fn abridged_output(&mut self, branch: BranchId, steps: Collected, spacing: usize) -> Output {
        let Collected { mut frames, mut periods, mut encoder } = steps;
        // Beats depend on the situations, so those are encoded last.
        self.link_frames(Steps { branch, frames: &mut frames, periods: &mut periods, spacing });
        encoder.encode_situations(&mut frames);

        let abridgement = Abridgement { periods, deltas: encoder.deltas };
        Output { frames, more: Payload::Data(to_text(&abridgement)) }
    }
}

/// What has been read for a response.
#[derive(Default)]
struct Collected {
    frames: Vec<Frame>,
    periods: Vec<IdlePeriod>,
    encoder: DeltaEncoder,
}

/// Replays a branch, and collects its frames and idle periods.
struct Abridger<'a> {
    run: &'a InteractiveRun,
    at: Bookmark,
    builder: FrameBuilder,
    steps: Collected,
    /// An earlier position with its world, which is nearer than the run's checkpoints.
    checkpoint: Option<(usize, World)>,
    /// The first position at which a period may begin.
    next_attempt: usize,
    /// The most steps that the next period may have. Halving it finds a change that no event shows,
    /// such as a wait that becomes an outage.
    period_steps_max: Option<usize>,
}

impl<'a> Abridger<'a> {
    fn new(run: &'a InteractiveRun, at: Bookmark, abridge_from: u64) -> Abridger<'a> {
        Abridger {
            run,
            builder: run.frame_builder_at(&at.world, at.position).abridged(),
            at,
            steps: Collected::default(),
            checkpoint: None,
            next_attempt: usize::try_from(abridge_from).unwrap_or(usize::MAX),
            period_steps_max: None,
        }
    }

    /// Reads up to position `to`, or until there are about `frames_max` frames.
    fn read(&mut self, to: usize, frames_max: usize) {
        while self.at.position < to {
            // The steps of one action are narrated together, so they must share a response.
            let next = self.run.step_info(self.at.branch, self.at.position + 1);
            if self.steps.frames.len() >= frames_max && next.is_some_and(|info| info.auto) {
                return;
            }
            match self.idle_until(to) {
                Some(end) => self.try_to_skip(end),
                None => self.take_step(),
            }
        }
    }

    fn take_step(&mut self) {
        let Bookmark { branch, position, world } = &mut self.at;
        let events = self.run.timeline.repeat_step(world, *branch, *position);
        let step = self.run.timeline.step_at(*branch, *position).expect("the branch has the step");
        *position += 1;
        let frame = self.builder.frame_of_step(world, step, &events);
        self.push(frame);
    }

    /// Returns the position of the frame that would follow an idle period that begins here.
    fn idle_until(&self, to: usize) -> Option<usize> {
        let from = self.at.position;
        if from < self.next_attempt
            || self.heartbeats().sent(from + 1).is_none()
            || has_messages_in_flight(&self.at.world)
        {
            return None;
        }

        let limit = self.period_steps_max.map_or(to, |steps| to.min(from + steps));
        let end = self.heartbeats().last_rest(from, limit);
        if end - from < PERIOD_STEPS_MIN {
            return None;
        }
        Some(end)
    }

    /// Leaves out the steps before `end`, unless more than timers differ there.
    fn try_to_skip(&mut self, end: usize) {
        let timeline = &self.run.timeline;
        let Bookmark { branch, position: from, .. } = self.at;
        let period = self.heartbeats().period(&self.at.world, from, end);
        // A copy is costly, so each attempt has its own only after one has failed.
        if self.checkpoint.is_none() || self.period_steps_max.is_some() {
            self.checkpoint = Some((from, self.at.world.clone()));
        }

        timeline.fast_forward(&mut self.at.world, branch, from..end - 1);
        let events = timeline.repeat_step(&mut self.at.world, branch, end - 1);
        let step = timeline.step_at(branch, end - 1).expect("the branch has the step");
        if let Some(frame) =
            self.builder.frame_after_idling(&self.at.world, end as u64, step, &events)
        {
            self.steps.periods.push(period);
            self.push(frame);
            self.at.position = end;
            self.period_steps_max = self.period_steps_max.map(|steps| (2 * steps).min(end));
            return;
        }

        let (position, world) = self.checkpoint.take().expect("it was set above");
        self.at.world = world;
        timeline.fast_forward(&mut self.at.world, branch, position..from);
        self.builder = self.run.frame_builder_at(&self.at.world, from).abridged();
        let half = (end - from) / 2;
        if half >= 2 * PERIOD_STEPS_MIN {
            self.period_steps_max = Some(half);
        } else {
            self.period_steps_max = Some(4 * PERIOD_STEPS_MIN);
            self.next_attempt = end;
        }
    }

    fn heartbeats(&self) -> Heartbeats<'a> {
        Heartbeats { run: self.run, branch: self.at.branch }
    }

    /// Adds the builder's last frame.
    fn push(&mut self, mut frame: Frame) {
        self.steps.encoder.encode(&mut frame, &self.builder);
        self.steps.frames.push(frame);
    }

    fn finish(self) -> (Collected, Bookmark) {
        (self.steps, self.at)
    }
}
