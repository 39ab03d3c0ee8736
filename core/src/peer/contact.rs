//! Measures how long a server has had no sign of a quorum. The clients' side of this rule is in
//! `request::clients::contact`.
//!
//! A leader hears the voters itself. A learner relies on the packets that a leader sends only while
//! it has a quorum: a commit needs one, and the pings stop without one (`zab::leader::timer`).

use super::{Peer, RoleState, elapsed_ms, old_revisions};
use crate::server::{Context, Server};
use crate::types::MonoTime;
use crate::wire::quorum::PacketKind;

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
            RoleState::Learning(it) if old_revisions::trusts_any_packet(ctx) => it.last_heard(),
            RoleState::Learning(_) => self.last_contact,
            _ => ctx.now.mono,
        };
        let silence_ms = elapsed_ms(self.last_contact, ctx);
        ctx.clients.on_silence(ctx.config, silence_ms, ctx.out);
    }

    /// Notes a packet from this learner's leader.
    pub(super) fn note_contact(&mut self, ctx: &Context, kind: PacketKind) {
        use PacketKind::{Commit, CommitAndActivate, Inform, InformAndActivate, Ping, UpToDate};

        let shows_quorum = matches!(
            kind,
            Ping | UpToDate | Commit | Inform | CommitAndActivate | InformAndActivate
        );
        if shows_quorum
            && ctx.config.precautions.requires_contact
            && !old_revisions::trusts_any_packet(ctx)
        {
            self.last_contact = ctx.now.mono;
        }
    }

    /// Returns whether this server may confirm a session with this timeout now.
    pub(super) fn can_confirm_session(&self, ctx: &Context, timeout_ms: i32) -> bool {
        let is_learner = matches!(self.role, RoleState::Learning(_));
        !ctx.config.precautions.requires_contact
            || (is_learner && old_revisions::trusts_any_packet(ctx))
            || elapsed_ms(self.last_contact, ctx) < ctx.config.silence_limit_ms(timeout_ms)
    }

    /// Returns when the first client is disconnected, unless a packet arrives.
    pub(super) fn contact_deadline(&self, server: &Server) -> Option<MonoTime> {
        let (RoleState::Leading(_) | RoleState::Learning(_)) = self.role else { return None };
        Some(self.last_contact.plus_ms(server.clients.silence_limit_ms(&server.config)?))
    }
}
