//! Faults with a duration, which end by themselves.
//!
//! Faults on the same target last until the last of them ends, and a fault without a duration never
//! ends. An earlier repair cancels the scheduled one.

use zablab_core::types::{MonoTime, ServerId};

use super::World;
use crate::simulation::fault::{Fault, FaultEffect};

impl World {
    /// Returns the effects of the active temporary faults with their end times, oldest first.
    pub fn temporary_effects(&self) -> &[(FaultEffect, MonoTime)] {
        &self.fault_schedule.temporary
    }

    /// Returns the time at which an effect ends, if it is active and temporary.
    pub fn effect_end(&self, effect: FaultEffect) -> Option<MonoTime> {
        self.temporary_effects().iter().find(|(other, _)| *other == effect).map(|(_, end)| *end)
    }

    /// Injects a fault and schedules its repair.
    pub(super) fn inject_temporary(&mut self, fault: Fault, duration_us: u64) {
        let end = MonoTime(self.now.0.saturating_add(duration_us));
        let end_of = |effect| {
            if self.is_in_effect(effect) {
                self.effect_end(effect).map(|earlier| (effect, earlier.max(end)))
            } else {
                Some((effect, end))
            }
        };
        let ends: Vec<_> = fault.effects().filter_map(end_of).collect();

        self.inject_until(fault, Some(end));
        self.fault_schedule.temporary.extend(ends);
        self.cancel_repairs(None);
    }

    /// Cancels the repairs of the effects that have ended, and of those that `fault` has just made
    /// permanent.
    pub(super) fn cancel_repairs(&mut self, fault: Option<Fault>) {
        if self.fault_schedule.temporary.is_empty() {
            return;
        }
        let mut temporary = std::mem::take(&mut self.fault_schedule.temporary);
        temporary.retain(|&(effect, _)| {
            let mut permanent = fault.into_iter().flat_map(Fault::effects);
            self.is_in_effect(effect) && !permanent.any(|other| other == effect)
        });
        self.fault_schedule.temporary = temporary;
        self.queue_next_fault();
    }

    /// Repairs all temporary faults that end at `end`. A partition therefore heals in one step.
    pub(super) fn repair_temporary_faults(&mut self, end: MonoTime) {
        while let Some(index) = self.temporary_effects().iter().position(|(_, at)| *at == end) {
            let (effect, _) = self.fault_schedule.temporary.remove(index);
            self.inject(match effect {
                FaultEffect::Paused(host) => Fault::Resume { host },
                FaultEffect::Down(server) => Fault::Start { server },
                FaultEffect::PortBlocked(server, port) => Fault::UnblockPort { server, port },
                FaultEffect::Blocked(from, to) => {
                    if self.effect_end(FaultEffect::Blocked(to, from)) == Some(end) {
                        Fault::Heal { a: from, b: to }
                    } else {
                        Fault::HealOneWay { from, to }
                    }
                }
            });
        }
        while let Some(repair) = self.lasting_faults.repair_due_at(end) {
            self.inject(repair);
        }
        self.queue_next_fault();
    }

    fn is_in_effect(&self, effect: FaultEffect) -> bool {
        let is_down = |sid: ServerId| self.node(sid).is_some_and(|node| !node.is_up());
        match effect {
            FaultEffect::Paused(host) => self.net.is_paused(host),
            FaultEffect::Down(sid) => is_down(sid),
            FaultEffect::Blocked(from, to) => self.net.is_link_blocked(from, to),
            FaultEffect::PortBlocked(server, port) => self.net.is_port_blocked(server, port),
        }
    }
}
