//! Decides what has become of each interrupted session, and of its connection, watches and locks.
//!
//! A client can be wrong about all of these, so they are taken from the network and the committed
//! state. None of this affects a run.

use zablab_core::client::SessionState;
use zablab_core::process::Process;
use zablab_core::types::{Path, ServerId, SessionId};

use super::World;
use super::claims::{ClaimZnode, Tenure, tenure};
use super::history::sessions::{Holdings, Interruption, LostSession, Recovery};
use crate::simulation::client::Client;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::link::EndState;

/// What has become of a session that has met an outage or lost its connection.
pub(crate) struct Fate<'a> {
    pub(crate) client: ClientId,
    pub(crate) outcome: SessionOutcome,
    /// What has been lost with the session, or else what has been kept.
    pub(crate) holdings: Holdings,
    /// A lock that an open session has lost without its client's knowledge.
    pub(crate) lost_lock: Option<&'a Path>,
    /// True if anything depended on the session when it was interrupted.
    pub(crate) had_holdings: bool,
    /// The length of a silence that the Java client would not have sat out.
    pub(crate) java_limit_ms: Option<u64>,
}

pub(crate) enum SessionOutcome {
    Lost(Awareness),
    /// The session exists, but has no connection.
    Disconnected {
        is_in_outage: bool,
    },
    /// The connection from before the outage is still open.
    StayedConnected,
    Reconnected(Recovery, Option<WatchOutcome>),
}

/// What a client knows about the loss of its session.
#[derive(Clone, Copy)]
pub(crate) enum Awareness {
    Unaware,
    Aware,
    HasNewSession,
}

/// What a client's library has done with its watches when it reconnected.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum WatchOutcome {
    SetAgain,
    Dropped,
}

impl World {
    /// Returns the decided fates. A client that has closed its session or crashed has none.
    pub(crate) fn fates(&self) -> impl Iterator<Item = Fate<'_>> {
        let interruptions = self.history.sessions.interruptions.iter();
        interruptions.filter_map(|(id, interruption)| self.fate_of(*id, interruption))
    }

    fn fate_of(&self, id: ClientId, event: &Interruption) -> Option<Fate<'_>> {
        let sessions = &self.history.sessions;
        let client = self.client(id)?;
        let contact = sessions.contacts.get(&id).filter(|it| it.session == event.session);
        let open_contact = if client.needs_session() { None } else { contact };

        let lost = sessions.lost.iter().rfind(|it| (it.client, it.session) == (id, event.session));
        let mut fate = match (lost, open_contact) {
            (Some(lost), _) => self.fate_of_lost_session(client, lost),
            (None, Some(_)) => self.fate_of_open_session(id, client, event)?,
            (None, None) => return None,
        };
        fate.java_limit_ms =
            event.java_limit_ms.or_else(|| open_contact?.exceeded_java_limit_ms(self.now));
        Some(fate)
    }

    fn fate_of_lost_session(&self, client: &Client, lost: &LostSession) -> Fate<'_> {
        let current = client.session().map(|it| it.view().session);
        let awareness = match current {
            Some(session) if session != lost.session && session != SessionId(0) => {
                Awareness::HasNewSession
            }
            Some(session) if session == lost.session && !client.needs_session() => {
                Awareness::Unaware
            }
            _ => Awareness::Aware,
        };

        // The znodes stay until a leader has committed the expiry.
        let remain = self.committed.database.tree.ephemerals_of(lost.session).next().is_some();
        Fate {
            client: lost.client,
            outcome: SessionOutcome::Lost(awareness),
            holdings: Holdings { ephemerals: lost.holdings.ephemerals && !remain, ..lost.holdings },
            lost_lock: None,
            had_holdings: lost.holdings != Holdings::default(),
            java_limit_ms: None,
        }
    }

    /// Returns `None` while the outcome is still open.
    fn fate_of_open_session<'a>(
        &'a self,
        id: ClientId,
        client: &'a Client,
        event: &Interruption,
    ) -> Option<Fate<'a>> {
        let server = self.server_at_other_end(id, client);
        // A local session is known to be there only while its client is connected.
        let is_known = self.committed.database.sessions.contains_key(&event.session)
            || event.is_local && event.recovery.is_some() && server.is_some();
        if !is_known {
            return None;
        }

        let had = event.holdings;
        let has_watches = client.session().is_some_and(|it| !it.view().watches.is_empty());
        let lost_lock = self.lost_lock(id, client, event.session);
        let mut holdings = Holdings {
            ephemerals: self.has_kept_ephemerals(event),
            watches: had.watches && has_watches,
            locks: had.locks && lost_lock.is_none() && self.has_kept_lock(id, client, event),
        };

        let outcome = match (server, event.recovery) {
            (None, _) => self.outlook(client, event.session)?,
            // A client can be connected to a server that is about to give up.
            (Some(server), _) if !self.follows_working_leader(server) => return None,
            (Some(_), None) => SessionOutcome::StayedConnected,
            (Some(_), Some(recovery)) if client.drops_watches() => {
                holdings.watches = false;
                SessionOutcome::Reconnected(recovery, had.watches.then_some(WatchOutcome::Dropped))
            }
            (Some(_), Some(recovery)) => {
                let watches = holdings.watches.then_some(WatchOutcome::SetAgain);
                SessionOutcome::Reconnected(recovery, watches)
            }
        };
        let had_holdings = had != Holdings::default();
        Some(Fate { client: id, outcome, holdings, lost_lock, had_holdings, java_limit_ms: None })
    }

    /// Returns `None` for a session that is about to expire, or whose client only reads.
    fn outlook(&self, client: &Client, session: SessionId) -> Option<SessionOutcome> {
        let sessions = &self.history.sessions;
        let is_in_outage = self.committing_leader().is_none();
        let took_over_at = sessions.last_takeover.map(|(at, _)| at);
        let is_timed_out =
            sessions.doomed.iter().any(|it| it.session == session && Some(it.at) >= took_over_at);
        let only_reads = matches!(client.state(), Some(SessionState::ConnectedReadOnly { .. }));
        if only_reads || is_timed_out && !is_in_outage {
            return None;
        }
        Some(SessionOutcome::Disconnected { is_in_outage })
    }

    /// Returns a client's server, if neither of them has closed or forgotten their connection.
    fn server_at_other_end(&self, id: ClientId, client: &Client) -> Option<ServerId> {
        let server = client.connected_server()?;
        let host = Host::Client(id);
        let mut halves =
            self.net.conns_of(host).into_iter().filter_map(|it| self.net.incoming_half(host, it));
        let is_open = halves.any(|half| {
            let end = self.net.link(half.link).map(|link| link.acceptor);
            end.is_some_and(|it| it.state == EndState::Open && it.conn.is_some())
        });
        if is_open { Some(server) } else { None }
    }

    fn follows_working_leader(&self, server: ServerId) -> bool {
        let Some(process) = self.node(server).and_then(|node| node.process()) else { return false };
        process.is_serving() && self.committing_leader() == Some(process.leader().unwrap_or(server))
    }

    /// Only a loss of history makes a znode vanish without a request to delete it.
    fn has_kept_ephemerals(&self, event: &Interruption) -> bool {
        let owned = self.committed.database.tree.ephemerals_of(event.session);
        let kept = owned.filter(|path| event.ephemerals.contains(path)).count();
        kept > 0 && (kept == event.ephemerals.len() || self.has_single_history())
    }

    /// A lock that the client has acquired since the interruption does not count.
    fn has_kept_lock(&self, id: ClientId, client: &Client, event: &Interruption) -> bool {
        client.claims().any(|(path, claim)| {
            let Some(shape) = ClaimZnode::from_verb(claim.verb) else { return false };
            let mut owned = self.committed.database.tree.ephemerals_of(event.session);
            claim.held
                && self.is_kept_lock(id, path, claim.verb)
                && owned.any(|it| shape.matches(path, it) && event.ephemerals.contains(it))
        })
    }

    fn lost_lock<'a>(
        &self,
        id: ClientId,
        client: &'a Client,
        session: SessionId,
    ) -> Option<&'a Path> {
        let (path, _) = client.claims().find(|(path, claim)| {
            let is_lost = |shape| tenure(self, client, session, shape, path) == Tenure::Lost;
            claim.held
                && self.is_kept_lock(id, path, claim.verb)
                && ClaimZnode::from_verb(claim.verb).is_some_and(is_lost)
        })?;
        Some(path)
    }
}
