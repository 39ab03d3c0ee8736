//! Runs the first election before a run begins, for `given established`.

use super::World;
use crate::simulation::io::InitialDiskError;
use crate::simulation::scheduler::Fifo;
use crate::simulation::step::Step;

/// The most steps that establishing may take. Nine servers need about a thousand.
const STEPS_MAX: u64 = 20_000;
/// The most steps spent on messages and writes that are still pending once all servers serve. With
/// a short tick, a heartbeat is always in flight.
const SETTLING_STEPS_MAX: u64 = 200;

impl World {
    /// Runs until every running server serves clients, then discards the events and restarts the
    /// step count. The clock keeps the elapsed time.
    pub(super) fn establish(&mut self) -> Result<(), InitialDiskError> {
        while !self.is_every_server_serving() {
            if self.steps >= STEPS_MAX {
                return Err(InitialDiskError::NotEstablished);
            }
            let step = Fifo.next_step(&self.event_queue).ok_or(InitialDiskError::NotEstablished)?;
            self.execute(&step);
        }

        for _ in 0..SETTLING_STEPS_MAX {
            let is_idle =
                self.event_queue.iter().all(|entry| matches!(Step::from(entry), Step::Tick { .. }));
            match Fifo.next_step(&self.event_queue) {
                Some(step) if !is_idle => self.execute(&step),
                _ => break,
            };
        }

        self.steps = 0;
        self.next_event = 0;
        self.events.clear();
        self.history.service.forget_outages();
        Ok(())
    }

    fn is_every_server_serving(&self) -> bool {
        let mut started = self.config.servers.iter().filter(|(_, it)| it.up && it.paxos.is_none());
        started.all(|(sid, _)| self.view(*sid).is_some_and(|view| view.serving))
    }
}
