//! The state that a simulation presets for a new leader. A real server has none.

use crate::server::Context;
use crate::tree::Database;
use crate::types::{Epoch, Zxid};

impl Context<'_> {
    /// Starts this server's first epoch as leader at the preset zxid counter, if there is one. A
    /// simulation can then show an overflow without four billion writes.
    pub(super) fn inject_first_counter(&mut self, epoch: Epoch) {
        let Some(counter) = self.handover.first_counter.take() else { return };
        let last_zxid = Zxid::new(epoch, counter);
        self.install_snapshot(Database { last_zxid, ..self.store.database().clone() });
    }
}
