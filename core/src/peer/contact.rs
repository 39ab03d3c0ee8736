//! Measures how long a learner has not heard from its leader, or a leader from a quorum. The
//! clients' side of this rule is in `request::clients::contact`.

use super::{Peer, RoleState, elapsed_ms};
use crate::server::{Context, Server};
use crate::types::MonoTime;

impl Peer {
    /// Disconnects the clients whose sessions may have expired. Must be called before every input.
    pub(crate) fn check_contact(&mut self, ctx: &mut Context) {
        let is_recent = elapsed_ms(self.last_contact, ctx) < ctx.config.half_tick_ms();
        if !ctx.config.precautions.requires_contact || is_recent {
            return;
        }

        self.last_contact = match &self.role {
            _ if !ctx.clients.is_serving() => ctx.now.mono,
            RoleState::Leading(leader) => leader.last_quorum_contact(ctx).max(self.last_contact),
            RoleState::Learning(learner) => learner.last_heard(),
            _ => ctx.now.mono,
        };
        let silence_ms = elapsed_ms(self.last_contact, ctx);
        ctx.clients.on_silence(ctx.config, silence_ms, ctx.out);
    }

    /// Returns whether this server may confirm a session with this timeout now.
    pub(super) fn can_confirm_session(&self, ctx: &Context, timeout_ms: i32) -> bool {
        !ctx.config.precautions.requires_contact
            || elapsed_ms(self.last_contact, ctx) < ctx.config.silence_limit_ms(timeout_ms)
    }

    /// Returns when the first client is disconnected, unless a packet arrives.
    pub(super) fn contact_deadline(&self, server: &Server) -> Option<MonoTime> {
        let (RoleState::Leading(_) | RoleState::Learning(_)) = self.role else { return None };
        Some(self.last_contact.plus_ms(server.clients.silence_limit_ms(&server.config)?))
    }
}
