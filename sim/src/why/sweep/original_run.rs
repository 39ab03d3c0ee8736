//! What a run uses, which decides the numbers that can be varied in it.

use crate::simulation::data_size::DataSize;
use crate::simulation::fault::{Fault, FaultEffect};
use crate::simulation::op::ClientOp;
use crate::simulation::sim_config::{SimConfig, Timing};
use crate::simulation::step::Step;
use crate::why::plan::Plan;

/// The run whose numbers are listed.
#[derive(Debug)]
pub(super) struct OriginalRun<'a> {
    pub(super) plan: &'a Plan,
    pub(super) config: &'a SimConfig,
}

impl OriginalRun<'_> {
    pub(super) fn timing(&self) -> &Timing {
        &self.config.timing
    }

    pub(super) fn is_zookeeper(&self) -> bool {
        self.config.acceptors().next().is_none()
    }

    pub(super) fn is_ensemble(&self) -> bool {
        self.is_zookeeper() && !self.config.standalone
    }

    pub(super) fn data_size(&self) -> Option<DataSize> {
        self.config.data_size()
    }

    pub(super) fn tick_us(&self) -> u64 {
        u64::from(self.timing().tick_time_ms) * 1000
    }

    /// Returns the shortest and the longest session timeout that the servers grant.
    pub(super) fn session_limits_us(&self) -> (u64, u64) {
        session_limits_us(self.timing())
    }

    /// Returns the limits that follow from the run's `tickTime` alone.
    pub(super) fn default_session_limits_us(&self) -> (u64, u64) {
        session_limits_us(&Timing { tick_time_ms: self.timing().tick_time_ms, ..Timing::default() })
    }

    pub(super) fn requested_timeouts_us(&self) -> Vec<u64> {
        let timeouts = self.client_operations().filter_map(|op| match op {
            ClientOp::Connect { timeout_ms, .. } => Some(u64::from(*timeout_ms) * 1000),
            _ => None,
        });
        timeouts.collect()
    }

    /// Returns true if a fault keeps TCP packets from arriving.
    pub(super) fn loses_packets(&self) -> bool {
        let is_blocking =
            |effect| matches!(effect, FaultEffect::Blocked(..) | FaultEffect::PortBlocked(..));
        let loses = |fault: Fault| {
            matches!(fault, Fault::PowerOff { .. } | Fault::PacketLoss { .. })
                || fault.effects().any(is_blocking)
        };
        self.is_zookeeper() && self.steps().filter_map(Step::fault).any(loses)
    }

    fn steps(&self) -> impl Iterator<Item = &Step> {
        self.plan.operations.iter().flat_map(|it| &it.steps)
    }

    pub(super) fn client_operations(&self) -> impl Iterator<Item = &ClientOp> {
        self.steps().filter_map(|step| match step {
            Step::Act { op, .. } => Some(&**op),
            _ => None,
        })
    }
}

fn session_limits_us(timing: &Timing) -> (u64, u64) {
    let (min_ms, max_ms) = timing.session_timeouts_ms();
    let min_us = u64::from(min_ms.unsigned_abs()) * 1000;
    (min_us, min_us.max(u64::from(max_ms.unsigned_abs()) * 1000))
}
