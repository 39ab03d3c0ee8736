//! Runs operations at the end of a recording, and groups them into steps.

use zablab_core::types::ServerId;

use super::markers::Markers;
use super::stop::Stop;
use crate::runs::rerun::corrections::CorrectionDetector;
use crate::runs::rerun::deleted_rules::Evidence;
use crate::runs::rerun::{corrections_since_0_3, corrections_since_0_5};
use crate::simulation::step::Step;
use crate::simulation::timeline::{BranchId, Timeline};
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;
use crate::simulation::world::recorded::Operation;

/// The number of steps at which the timeline is full. The page keeps a frame for each.
pub const STEPS_MAX: u64 = 100_000;
/// The number of operations at which the timeline is full. Each is stored for rewinding.
const OPERATIONS_MAX: usize = 1_000_000;
/// The maximum number of bytes that the replayed servers send, or read at startup.
const MOVED_BYTES_MAX: u64 = 1 << 30;

/// Receives each new step with the world after it and its trace events.
pub(crate) type Visitor<'a> = &'a mut dyn FnMut(&World, &Step, &[TraceEvent]);

/// The world at the end of the recording, which is independent of the timeline's position.
#[derive(Debug)]
pub(super) struct Head {
    pub(super) world: World,
    /// The operations since the last step. They emitted no events, and belong to the next step.
    silent: Vec<Operation>,
    /// The number of operations run so far.
    pub(super) operations: u64,
    /// The number of operations in the timeline's steps.
    pub(super) stored: usize,
    /// Explains a divergence of a recording that an earlier release has made.
    pub(super) corrections: CorrectionDetector,
    pub(super) corrections_since_0_3: corrections_since_0_3::Detector,
    pub(super) corrected_since_0_5: Evidence,
}

impl Head {
    pub(super) fn new(world: World) -> Head {
        Head {
            world,
            silent: Vec::new(),
            operations: 0,
            stored: 0,
            corrections: CorrectionDetector::default(),
            corrections_since_0_3: corrections_since_0_3::Detector::default(),
            corrected_since_0_5: Evidence::None,
        }
    }

    /// Returns true if the timeline must forget steps before another record is replayed.
    pub(super) fn is_full(&self, timeline: &Timeline) -> bool {
        timeline.len(BranchId::ROOT) as u64 >= STEPS_MAX || self.stored >= OPERATIONS_MAX
    }
}

/// Appends the steps of one record to a timeline.
pub(super) struct Follower<'a> {
    pub(super) head: &'a mut Head,
    pub(super) timeline: &'a mut Timeline,
    pub(super) visit: Visitor<'a>,
    pub(super) markers: &'a mut Markers,
    /// The server that the record belongs to, which is named if the replay diverges.
    pub(super) server: ServerId,
}

impl Follower<'_> {
    /// Returns the world after the last operation.
    pub(super) fn world(&self) -> &World {
        &self.head.world
    }

    /// Runs an operation. If it emits trace events, it ends a step.
    pub(super) fn run(&mut self, operation: Operation) -> Result<(), Stop> {
        let Head {
            world,
            silent,
            operations,
            stored,
            corrections,
            corrections_since_0_3,
            corrected_since_0_5,
        } = &mut *self.head;

        // The timeline forgets steps only between records, so the last one may overfill it.
        if self.timeline.len(BranchId::ROOT) as u64 >= 2 * STEPS_MAX {
            return Err(Stop::limit(STEPS_MAX, "steps of one record"));
        }
        if *stored + silent.len() >= 2 * OPERATIONS_MAX {
            return Err(Stop::limit(OPERATIONS_MAX as u64, "inputs at once"));
        }
        if world.moved_bytes() >= MOVED_BYTES_MAX {
            return Err(Stop::limit(MOVED_BYTES_MAX >> 20, "MiB of messages"));
        }

        *operations += 1;
        let step = world.run_operation(&operation);
        // A correction may be the reason why this very operation fails.
        *corrected_since_0_5 = corrections_since_0_5::observe(world).max(*corrected_since_0_5);
        let step = step.map_err(|it| Stop::diverged(self.server, it))?;
        silent.push(operation);

        if !world.new_events().is_empty() {
            let events = world.end_recorded_step();
            (self.visit)(world, &step, &events);
            self.markers.on_step(world, &events);
            corrections.observe(&events);
            corrections_since_0_3.observe(world, &events);
            *stored += silent.len();
            self.timeline.push_recorded(step, std::mem::take(silent).into(), world);
        }
        Ok(())
    }
}
