//! The committed state of the ensemble, against which the lab finds stale values and beliefs.
//!
//! It is derived from the servers and their events, and never affects a run.

use zablab_core::endpoint::Endpoint;
use zablab_core::trace::{Event, Role};
use zablab_core::tree::{Database, PageMap};
use zablab_core::types::{Epoch, ServerId, SessionId, Zxid};

use crate::invariants::Checker;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::sim_config::SimConfig;
use crate::simulation::trace::EventKind;

/// The facts that an observer of all servers would know.
#[derive(Clone, Debug)]
pub(crate) struct CommittedState {
    /// The state after the last committed transaction that any server has applied.
    pub(crate) database: Database,
    /// False if `database` is no longer updated.
    pub(super) tracks_database: bool,
    /// The latest established epoch and its leader.
    pub(crate) established: Option<(Epoch, ServerId)>,
    /// The servers that have been elected since then.
    elected: Vec<ServerId>,
    /// The last server that began to decide commits, and whether `database` comes from its history.
    latest_leader: Option<(ServerId, bool)>,
    owners: PageMap<SessionId, ClientId>,
    /// The sessions that a server has timed out, whether or not their closing was committed.
    timed_out: PageMap<SessionId, ()>,
}

impl CommittedState {
    pub(super) fn new(config: &SimConfig) -> CommittedState {
        let is_paxos = config.acceptors().next().is_some();
        CommittedState {
            database: if is_paxos { Database::default() } else { Database::initial() },
            tracks_database: true,
            established: None,
            elected: Vec::new(),
            latest_leader: None,
            owners: config.clients.iter().map(|(id, client)| (client.session, *id)).collect(),
            timed_out: PageMap::new(),
        }
    }

    /// Returns the client to which a session belongs or belonged.
    pub(crate) fn owner(&self, session: SessionId) -> Option<ClientId> {
        self.owners.get(&session).copied()
    }

    /// Forgets a session's client, whose id is given to another session.
    pub(super) fn forget_owner(&mut self, session: SessionId) {
        self.owners.remove(&session);
    }

    /// Returns true if a session has timed out and its end is committed.
    pub(crate) fn is_expired(&self, session: SessionId) -> bool {
        self.timed_out.contains_key(&session) && !self.database.sessions.contains_key(&session)
    }

    pub(super) fn on_event(&mut self, host: Option<Host>, event: &EventKind) {
        match (host, event) {
            (Some(Host::Client(id)), EventKind::ClientConnected { session, .. }) => {
                self.owners.insert(*session, id);
            }
            (Some(Host::Server(sid)), EventKind::Core(Event::RoleChanged { role, .. })) => {
                self.on_role(sid, *role);
            }
            (Some(Host::Server(sid)), EventKind::Core(Event::Established { epoch })) => {
                self.on_established(sid, *epoch);
            }
            (
                _,
                EventKind::Core(
                    Event::SessionExpired { session }
                    | Event::LocalSessionEnded { session, expired: true },
                ),
            ) => {
                self.timed_out.insert(*session, ());
            }
            _ => {}
        }
    }

    fn on_role(&mut self, sid: ServerId, role: Role) {
        match role {
            Role::Leading if !self.elected.contains(&sid) => self.elected.push(sid),
            Role::Standalone => self.latest_leader = Some((sid, false)),
            _ => {}
        }
    }

    fn on_established(&mut self, sid: ServerId, epoch: Epoch) {
        // Delayed ACKs can establish a leader that has been replaced. But after a loss of disks, a
        // leader that was elected later can have a lower epoch.
        if Some((epoch, sid)) > self.established || self.elected.contains(&sid) {
            self.established = Some((epoch, sid));
            self.latest_leader = Some((sid, false));
            self.elected.clear();
        }
    }

    /// Adopts a serving server's state if it is in the history of the latest leader. This replaces
    /// [`CommittedState::on_state`] once commits have been lost, so that there is no single order.
    pub(super) fn follow_latest_leader(&mut self, sid: ServerId, process: &Endpoint) {
        let Some((leader, is_followed)) = &mut self.latest_leader else { return };
        if !self.tracks_database || sid != *leader && process.leader() != Some(*leader) {
            return;
        }
        if !*is_followed || process.database().last_zxid > self.database.last_zxid {
            self.database = process.database().clone();
            *is_followed = true;
        }
    }

    /// Adopts a serving server's state if that state is newer and committed.
    pub(super) fn on_state(&mut self, checker: &Checker, sid: ServerId, database: &Database) {
        let known = self.database.last_zxid;
        let zxid = database.last_zxid;
        // Before the first transaction, a server's tree differs from the initial one in its
        // configuration znode.
        let is_newer = zxid > known || known == Zxid::ZERO;
        if self.tracks_database && is_newer && checker.is_committed(sid, zxid) {
            self.database = database.clone();
        }
    }
}
