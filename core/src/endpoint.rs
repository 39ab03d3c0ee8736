//! A whole server over bytes: what outlives its roles, its role, and the streams of its
//! connections.
//!
//! Not here: any decision.

use alloc::format;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use crate::config::{Config, Membership, Whitelist};
use crate::peer::Peer;
use crate::policy::Policy;
use crate::process::{Effect, Input, Out, Process};
use crate::server::Server;
use crate::server::history::History;
use crate::storage::Recovered;
use crate::streams::Streams;
use crate::trace::Role;
use crate::tree::Database;
use crate::types::{ConnId, ElectionEpoch, Mono, Now, Path, ServerId, SessionId, Zxid};
use crate::view::{Alarm, ClientTimes, ServerView, Stats};

/// A server.
#[derive(Clone, Debug, Hash)]
pub struct Endpoint {
    server: Server,
    peer: Peer,
    streams: Streams,
}

impl Endpoint {
    /// A server as it comes up: its place in the ensemble, its configuration, what recovery read
    /// from its disk, and the seed of its random numbers.
    pub fn new(
        membership: Membership,
        config: Config,
        recovered: Recovered,
        seed: u64,
    ) -> Endpoint {
        Endpoint::with_policy(membership, config, recovered, seed, Policy::CORRECT)
    }

    /// The same with other decisions than those of the protocol, for simulations.
    pub fn with_policy(
        membership: Membership,
        config: Config,
        recovered: Recovered,
        seed: u64,
        policy: Policy,
    ) -> Endpoint {
        let server = Server::new(membership, config, recovered, seed, policy);
        Endpoint { peer: Peer::new(&server), server, streams: Streams::default() }
    }

    /// Enables SASL for clients. `key` is the secret from which nonces are derived: 32 bytes from
    /// the operating system's random number generator, fresh for every start, because a repeated
    /// key lets a recorded login be replayed.
    ///
    /// Without a key, or with an all-zero key, every SASL login fails.
    pub fn set_nonce_key(&mut self, key: [u8; 32]) {
        self.server.clients.set_nonce_key(key);
    }

    /// Tells the server which four-letter words its driver executes. A word that is refused is
    /// passed on at once, without waiting for its argument.
    pub fn set_whitelist(&mut self, whitelist: &Whitelist) {
        self.streams.refuses_trace_mask = !whitelist.allows("stmk");
    }

    /// Who has changed what through this server.
    #[cfg(feature = "audit")]
    pub fn audit(&mut self) -> &mut crate::request::audit::Audit {
        &mut self.server.clients.audit
    }

    /// Begins with this election round instead of 0, as if it had voted before. Only before
    /// [`Input::Start`].
    pub fn preset_round(&mut self, round: ElectionEpoch) {
        self.peer.round = round;
    }

    /// Sets the zxid counter with which it first leads. Its history jumps there when it adopts the
    /// epoch, as if so many transactions had been, and learners follow by SNAP. For simulations
    /// that must see a counter run out.
    pub fn preset_counter(&mut self, counter: u32) {
        self.server.handover.first_counter = Some(counter);
    }

    /// Its tree and sessions, as of the last applied transaction.
    pub fn database(&self) -> &Database {
        self.server.store.database()
    }

    /// Who is in the ensemble as of now, and which ports this server has in it.
    pub fn membership(&self) -> &Membership {
        self.server.members.membership()
    }

    /// What each client's connection did last.
    pub fn client_times(&self) -> Vec<(ConnId, ClientTimes)> {
        self.server.clients.times()
    }

    /// Which sessions watch the data of which path here.
    pub fn data_watches(&self) -> Vec<(Path, Vec<SessionId>)> {
        self.server.clients.data_watches()
    }

    /// Counts the frames and times of each client's connection anew.
    pub fn reset_client_times(&mut self) {
        self.server.clients.reset_times();
    }

    /// Counts the frames of all clients, how long their requests take, and the sizes of proposals
    /// anew.
    pub fn reset_stats(&mut self) {
        let Stats { elections, proposals, commits, .. } = self.server.stats;
        let Stats { syncs_diff, syncs_trunc, syncs_snap, .. } = self.server.stats;
        self.server.stats = Stats {
            elections,
            proposals,
            commits,
            syncs_diff,
            syncs_trunc,
            syncs_snap,
            proposal_size_last: -1,
            proposal_size_min: -1,
            proposal_size_max: -1,
            ..Stats::default()
        };
    }

    /// How many syncs of learners wait here for a commit.
    pub fn pending_syncs(&self) -> usize {
        self.peer.pending_syncs()
    }

    /// Its decisions.
    pub fn policy(&self) -> &Policy {
        &self.server.policy
    }

    /// The recent end of its history: what is applied, and what is only in the log.
    pub fn history(&self) -> &History {
        self.server.store.history()
    }

    /// What it does.
    pub fn role(&self) -> Role {
        self.peer.role()
    }

    /// Whether it answers clients.
    pub fn is_serving(&self) -> bool {
        self.server.clients.is_serving()
    }

    /// The timers that are set, by its own clock.
    pub fn timers(&self) -> Vec<(Alarm, Mono)> {
        self.peer.timers(&self.server)
    }

    /// Whether its next timer brings it on by itself.
    pub fn goes_on_by_timer(&self) -> bool {
        self.peer.goes_on_by_timer()
    }

    /// The server that it follows, or leads as.
    pub fn leader(&self) -> Option<ServerId> {
        self.peer.leader(self.server.members.me())
    }

    /// The last transaction that it knows to be committed while it serves.
    pub fn committed(&self) -> Option<Zxid> {
        self.peer.committed(&self.server)
    }
}

impl Process for Endpoint {
    type Input = Input;
    type Effect = Effect;
    type View = ServerView;

    fn handle(&mut self, now: Now, input: Input, out: &mut Out<Effect>) {
        let seen = out.effects.len();
        let Endpoint { server, peer, streams } = self;
        let turn = &mut server.turn(now, out);
        peer.wake(turn);
        match input {
            Input::Start => peer.start(turn),
            Input::ConnUp { conn, port, remote, subject } => {
                streams.on_up(peer, turn, conn, port, (remote, subject));
            }
            Input::ConnDown { conn } => streams.on_down(peer, turn, conn),
            Input::Bytes { conn, chunk } => streams.on_bytes(peer, turn, conn, chunk),
            Input::Drained { conn, through } => peer.on_drained(turn, conn, through),
            Input::SnapshotSent { conn, whole } => peer.on_snapshot_sent(turn, conn, whole),
            Input::Datagram { from, bytes } => peer.on_datagram(turn, from, &bytes),
            Input::Tick => peer.on_tick(turn),
            Input::Persisted { through } => peer.on_persisted(turn, through),
            Input::PersistFailed { ticket, error } => peer.on_persist_failed(turn, ticket, &error),
            Input::Reloaded { ticket, recovered } => peer.on_reloaded(turn, ticket, *recovered),
            Input::LogRead { conn, part } => peer.on_log_read(turn, conn, part),
            Input::SnapshotDone { .. } | Input::SnapshotFailed { .. } => {
                turn.store.on_snapshot_ended();
            }
        }
        peer.keep_up(turn);
        streams.forget_disconnected(seen, turn.out);
        streams.resume_paused(peer, turn, seen);
        if let Some(what) = turn.store.take_broken() {
            // Nothing leaves that followed from it.
            turn.out.effects.truncate(seen);
            peer.halt(turn, format!("this server found that it broke the protocol: {what}"));
        }
    }

    fn deadline(&self) -> Option<Mono> {
        self.peer.deadline(&self.server)
    }

    fn view(&self) -> ServerView {
        self.peer.view(&self.server)
    }

    fn fingerprint(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}
