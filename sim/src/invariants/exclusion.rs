//! Restricts the invariants to the correctly configured servers, from revision 3 on.
//!
//! A server whose member list contains no quorum of the ensemble can lead alone and commit a
//! history of its own, which no protocol can prevent. The checker ignores such a server and the
//! replies that it sends. Every invariant still holds for the intact majority, so following the
//! excluded server or discarding a write for it is a violation.
//!
//! A server with a wrong `myid` is also ignored, because its peers know it by another id. Its
//! replies are still checked. If it becomes the leader, the committed order is unknown from then
//! on, and only the copies of deleted records are checked.

use zablab_core::client::CallId;
use zablab_core::config::Membership;
use zablab_core::sorted::SortedSet;
use zablab_core::trace::Event;
use zablab_core::types::ServerId;

use super::Checker;
use crate::simulation::ids::LinkId;

/// The reason why the invariants do not apply to a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) enum Exclusion {
    /// The server's member list contains no quorum of the ensemble.
    MemberList,
    /// The server runs with another server's id.
    Myid,
}

/// Tracks the replies that come from outside the ensemble.
#[derive(Clone, Debug, Default)]
pub(super) struct ForeignReplies {
    /// The client connections that a server with a wrong member list accepted.
    links: SortedSet<LinkId>,
    /// The calls that were answered on those connections.
    pub(super) calls: SortedSet<CallId>,
    /// True while a client handles input from one of those connections.
    pub(super) is_receiving: bool,
}

impl Checker {
    /// Called before [`Checker::on_start`], to decide whether the new process is checked.
    /// `may_change` is true if reconfiguration is enabled.
    pub(crate) fn on_membership(
        &mut self,
        id: ServerId,
        membership: &Membership,
        may_change: bool,
    ) {
        if !self.has_extended_faults || self.report.is_recording {
            return;
        }

        let shadow_state = &self.shadow_state;
        let listed =
            if may_change { None } else { membership.ensemble.as_ref().map(|it| it.quorums()) };
        let is_short = listed.is_some_and(|listed| {
            !shadow_state.is_quorum(listed.voters().collect::<Vec<_>>().into_iter())
        });

        // Without an intact majority, a short list rebuilds the ensemble from its survivors.
        let others = shadow_state.quorums.voters().filter(|other| *other != id);
        let intact: Vec<ServerId> = others.filter(|other| shadow_state.is_intact(*other)).collect();

        if membership.me != id {
            self.shadow_state.excluded.insert(id, Exclusion::Myid);
        } else if is_short && shadow_state.is_quorum(intact.into_iter()) {
            self.shadow_state.excluded.insert(id, Exclusion::MemberList);
        } else {
            self.shadow_state.end_exclusion(id);
        }
    }

    /// Returns the reason why the invariants do not apply to a server, if there is one.
    pub(crate) fn exclusion(&self, server: ServerId) -> Option<Exclusion> {
        self.shadow_state.excluded.get(&server).copied()
    }

    pub(super) fn is_excluded(&self, server: ServerId) -> bool {
        self.exclusion(server).is_some()
    }

    /// Handles an event of an excluded server.
    pub(super) fn on_excluded_event(&mut self, server: ServerId, event: &Event) {
        self.origins.on_excluded_event(event);
        self.report.lacks_order |= matches!(event, Event::EpochProposed { .. })
            && self.exclusion(server) == Some(Exclusion::Myid);
    }

    /// Called when a server accepts a client's connection.
    pub(crate) fn on_client_accepted(&mut self, server: ServerId, link: LinkId) {
        if self.exclusion(server) == Some(Exclusion::MemberList) {
            self.foreign.links.insert(link);
        }
    }

    /// Called with a connection before its client handles input from it, then with `None`.
    pub(crate) fn set_client_link(&mut self, link: Option<LinkId>) {
        self.foreign.is_receiving = link.is_some_and(|link| self.foreign.links.contains(&link));
        self.report.has_foreign_replies |= self.foreign.is_receiving;
    }

    /// Returns true if a server outside the ensemble answered this call.
    pub(crate) fn is_foreign_call(&self, call: CallId) -> bool {
        self.foreign.calls.contains(&call)
    }
}
