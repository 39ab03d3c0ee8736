//! Finds and describes the idle periods of a run.

use serde::Serialize;
use zablab_core::types::MonoTime;

use super::interactive_run::InteractiveRun;
use crate::simulation::ids::{HalfConnectionId, Host};
use crate::simulation::step::Step;
use crate::simulation::timeline::BranchId;
use crate::simulation::world::World;

/// Consecutive steps that only exchange heartbeats and renew timers. No message is in flight before
/// the first one, or after the step that follows the last one.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct IdlePeriod {
    /// The position before the first step.
    pub(super) from: u64,
    /// The simulated time of each step since the previous one, in microseconds.
    gaps_us: Vec<u64>,
    /// The positions of the steps that neither send nor deliver a message.
    silent: Vec<u64>,
    /// The last delivery between each pair of hosts, including that of the following step.
    contacts: Vec<Contact>,
    /// The position of the step at which a wait begins, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub(super) quiet_from: Option<u64>,
}

/// The delivery of a heartbeat.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct Contact {
    from: Host,
    to: Host,
    at_us: MonoTime,
}

/// A branch of a run, read as a sequence of heartbeats and other steps.
#[derive(Clone, Copy)]
pub(super) struct Heartbeats<'a> {
    pub(super) run: &'a InteractiveRun,
    pub(super) branch: BranchId,
}

impl Heartbeats<'_> {
    /// Returns the last position up to `limit` that heartbeats alone lead to, and at which all of
    /// them have arrived. That is `from` if there is no later one.
    pub(super) fn last_rest(self, from: usize, limit: usize) -> usize {
        let mut rest = from;
        let mut in_flight = 0;
        for position in from + 1..=limit {
            let Some(sent) = self.sent(position) else { break };
            in_flight += i32::from(sent) - i32::from(self.delivered(position).is_some());
            if in_flight == 0 {
                rest = position;
            }
        }
        rest
    }

    /// Describes the steps between two positions, exclusive. `world` is the state at `from`.
    pub(super) fn period(self, world: &World, from: usize, to: usize) -> IdlePeriod {
        let mut gaps_us = Vec::new();
        let mut silent = Vec::new();
        let mut previous = world.now();
        for position in from + 1..to {
            gaps_us.push(self.time(position).0 - previous.0);
            previous = self.time(position);
            if self.sent(position) == Some(0) && self.delivered(position).is_none() {
                silent.push(position as u64);
            }
        }

        let mut lanes = Vec::new();
        let mut contacts = Vec::new();
        for position in (from + 1..=to).rev() {
            let Some(lane) = self.delivered(position) else { continue };
            if lanes.contains(&lane) {
                continue;
            }
            lanes.push(lane);
            if let Some(link) = world.net().link(lane.link) {
                contacts.push(Contact {
                    from: link.end(lane.to.other()).host,
                    to: link.end(lane.to).host,
                    at_us: self.time(position),
                });
            }
        }
        IdlePeriod { from: from as u64, gaps_us, silent, contacts, quiet_from: None }
    }

    /// Returns the number of heartbeats that the step to a position sent, if it did nothing else.
    pub(super) fn sent(self, position: usize) -> Option<u8> {
        self.run.step_info(self.branch, position)?.heartbeats_sent
    }

    /// Returns the half-connection on which the step that leads to a position delivers.
    fn delivered(self, position: usize) -> Option<HalfConnectionId> {
        match self.run.timeline.step_at(self.branch, position - 1)? {
            Step::Deliver { lane, .. } => Some(*lane),
            _ => None,
        }
    }

    fn time(self, position: usize) -> MonoTime {
        self.run.step_info(self.branch, position).map_or(MonoTime(0), |info| info.at)
    }
}
