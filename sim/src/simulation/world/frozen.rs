//! Frozen-clock execution for the model checker. Time does not pass, so two schedules that produce
//! the same servers, disks and messages reach the same state.
//!
//! A server's clock advances only when one of its timers fires, and exactly to that deadline.

use std::hash::{Hash, Hasher};

use zablab_core::process::Process;
use zablab_core::types::MonoTime;

use super::World;
use crate::simulation::fingerprint::Fnv;
use crate::simulation::ids::Host;
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;

/// The frozen global time. It is large enough that advancing a server's clock cannot underflow.
const FROZEN_AT: MonoTime = MonoTime(1 << 50);

impl World {
    /// Freezes the global clock. Must be called before any server starts.
    pub(crate) fn freeze(&mut self) {
        self.now = FROZEN_AT;
    }

    /// Applies a step without advancing global time. A server's timer fires immediately, with the
    /// server's clock set to its deadline.
    pub(crate) fn apply_frozen(&mut self, step: &Step) -> Vec<TraceEvent> {
        if let Step::Tick { host: Host::Server(sid) } = step
            && let Some(node) = self.nodes.get_mut(sid)
            && let Some(timer) = node.timer
        {
            node.clock.skip(timer.due.0.saturating_sub(self.now.0));
            self.mark_dirty(Host::Server(*sid));
            self.finish_step();
        }
        let events = self.execute(step);
        debug_assert_eq!(self.now, FROZEN_AT, "time advanced in a frozen world");
        events
    }

    /// Hashes the state that determines a frozen world's future, including the invariant checker's.
    /// It excludes global time and the global step, message and connection counters, which depend
    /// on the path.
    pub(crate) fn frozen_fingerprint(&self) -> u64 {
        let mut hasher = Fnv::default();
        for (sid, node) in &self.nodes {
            (sid, &node.disk, node.is_up()).hash(&mut hasher);
            if let Some(running) = node.running.server() {
                running.process.fingerprint(&mut hasher);
                (&running.io, &running.listening, running.accepted).hash(&mut hasher);
                node.clock.read(self.now).mono.hash(&mut hasher);
            }
        }

        for (id, client) in &self.clients {
            (id, client.state()).hash(&mut hasher);
        }
        self.net.hash_in_flight(&mut hasher);
        self.checker.hash(&mut hasher);
        hasher.finish()
    }
}
