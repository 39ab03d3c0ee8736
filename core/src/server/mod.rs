//! What outlives a role, and the turn in which one input is worked on.
//!
//! [`store`] has disk, history and tree, [`members`] the ensemble, [`crate::request::clients`] the
//! connections of clients; each has one owner, [`Server`]. Whatever works on an input gets a
//! [`Turn`], which carries all of them, the time, and the way out. Not here: any decision of the
//! election or of Zab.

mod backoff;
pub mod durability;
pub mod handover;
pub mod history;
pub mod members;
pub mod store;
pub mod strangers;

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;

use crate::config::{Config, Membership};
use crate::policy::Policy;
use crate::prng::Prng;
use crate::process::{Effect, Out};
use crate::request::clients::{ClientRules, Clients, Scene};
use crate::request::sessions::SessionTracker;
use crate::request::syncs::WaitingSyncs;
use crate::storage::{Recovered, Write};
use crate::trace::{Event, Phase};
use crate::tree::Database;
use crate::txn::LogRecord;
use crate::types::{ConnId, Epoch, Now, ServerId, Ticket, Zxid};
use crate::view::Stats;
use crate::wire::election::Vote;
use crate::wire::quorum::RevalidateReply;
use handover::Handover;
use members::Members;
use store::{Done, Store};

/// The part of a server that outlives its roles.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    /// What it was told, and never changes.
    pub config: Config,
    /// Its decisions.
    pub policy: Policy,
    /// Who is in the ensemble.
    pub members: Members,
    /// Its disk, history and tree.
    pub store: Store,
    /// The connections of its clients.
    pub clients: Clients,
    /// What one role leaves to the next.
    pub handover: Handover,
    /// The vote that lookers are told.
    pub vote: Option<Vote>,
    /// Counters.
    pub stats: Stats,
    prng: Prng,
    /// How many connections it has opened.
    opened: u64,
}

/// Everything that one input is worked on with.
pub struct Turn<'a> {
    /// Both clocks.
    pub now: Now,
    /// As in [`Server`].
    pub config: &'a Config,
    /// As in [`Server`].
    pub policy: &'a Policy,
    /// As in [`Server`].
    pub members: &'a mut Members,
    /// As in [`Server`].
    pub store: &'a mut Store,
    /// As in [`Server`].
    pub clients: &'a mut Clients,
    /// As in [`Server`].
    pub handover: &'a mut Handover,
    /// As in [`Server`].
    pub vote: &'a mut Option<Vote>,
    /// As in [`Server`].
    pub stats: &'a mut Stats,
    /// Its random numbers.
    pub prng: &'a mut Prng,
    /// How many connections it has opened; each has its number for a name.
    pub opened: &'a mut u64,
    /// Where effects and events go.
    pub out: &'a mut Out<Effect>,
}

impl Server {
    /// As recovery found it.
    pub fn new(
        membership: Membership,
        config: Config,
        recovered: Recovered,
        seed: u64,
        policy: Policy,
    ) -> Server {
        let mut prng = Prng::new(seed);
        let clients = Clients::new(&config, &membership);
        let led_by = recovered.led_by.clone();
        let store = Store::new(&config, policy, recovered, &mut prng);
        let stats = Stats {
            proposal_size_last: -1,
            proposal_size_min: -1,
            proposal_size_max: -1,
            ..Stats::default()
        };
        Server {
            members: Members::new(membership, config.rules.reconfig, policy, led_by),
            config,
            policy,
            store,
            clients,
            handover: Handover::default(),
            vote: None,
            stats,
            prng,
            opened: 0,
        }
    }

    /// An input came in.
    pub fn turn<'a>(&'a mut self, now: Now, out: &'a mut Out<Effect>) -> Turn<'a> {
        Turn {
            now,
            config: &self.config,
            policy: &self.policy,
            members: &mut self.members,
            store: &mut self.store,
            clients: &mut self.clients,
            handover: &mut self.handover,
            vote: &mut self.vote,
            stats: &mut self.stats,
            prng: &mut self.prng,
            opened: &mut self.opened,
            out,
        }
    }
}

/// The way out.
impl Turn<'_> {
    /// Wants something done.
    pub fn push(&mut self, effect: Effect) {
        self.out.push(effect);
    }

    /// As [`Out::milestone`].
    pub fn milestone(&mut self, event: Event) {
        self.out.milestone(event);
    }

    /// As [`Out::event`].
    pub fn event(&mut self, make: impl FnOnce() -> Event) {
        self.out.event(make);
    }

    /// Makes a write durable, after all before it.
    pub fn persist(&mut self, write: Write) -> Ticket {
        self.store.persist(write, self.out)
    }

    /// A name for a connection of this server's own.
    pub fn take_conn(&mut self) -> ConnId {
        *self.opened += 1;
        ConnId::outgoing(*self.opened)
    }

    /// Stops at what must never be, before anything leaves that follows from it.
    pub fn must(&mut self, holds: bool, else_what: impl FnOnce() -> String) {
        self.store.must(holds, else_what);
    }
}

/// Protocol errors of other servers.
impl Turn<'_> {
    /// Whether this is a simulated server with a known bug. It neither tolerates irregular packets
    /// nor backs off, so that the invariants see the bug's consequences.
    pub(crate) fn plays_known_bug(&self) -> bool {
        !self.policy.checks_itself
    }

    /// Reports a packet that is skipped.
    pub(crate) fn report_ignored(&mut self, from: ServerId, phase: Phase, what: &str) {
        self.milestone(Event::UnexpectedPacket { from, phase, why: format!("{what}; ignored") });
    }

    /// Reports a packet that ends its connection. With `backs_off`, also delays the next
    /// synchronization with the sender.
    pub(crate) fn report_protocol_error(
        &mut self,
        from: ServerId,
        phase: Phase,
        what: &str,
        backs_off: bool,
    ) {
        if self.plays_known_bug() {
            return;
        }
        let mut why = format!("{what}; closing the connection");
        if backs_off {
            let ms = self.handover.backoff.record(from, self.now.mono, self.config);
            why = format!("{why} and backing off for {ms} ms");
        }
        self.milestone(Event::UnexpectedPacket { from, phase, why });
    }
}

/// What every role does to the history.
impl Turn<'_> {
    /// Clients are served from here on, in this epoch.
    pub fn enter_epoch(&mut self, epoch: Epoch) {
        self.store.enter_epoch(epoch);
        if let Some(vote) = self.vote {
            // All members report the same epoch, or nobody could join them (ZOOKEEPER-1732).
            vote.peer_epoch = epoch;
        }
        self.clients.start_serving();
    }

    /// Hands a transaction to the log.
    pub fn append(&mut self, record: LogRecord) -> Ticket {
        self.store.append(record, self.out)
    }

    /// Another state replaces this one, on disk and in memory.
    pub fn install(&mut self, state: Database) {
        self.persist(Write::InstallSnapshot { state: Box::new(state.clone()) });
        self.store.replace(state);
    }

    /// Applies what is committed, as far as it is durable here (ZOOKEEPER-4882). Each sync is
    /// answered in its place among these transactions: its client waits for answers in order.
    pub fn apply_through(
        &mut self,
        committed: Zxid,
        mut tracker: Option<&mut SessionTracker>,
        syncs: &mut WaitingSyncs,
    ) {
        let limit = committed.min(self.store.last_durable());
        loop {
            self.answer_syncs(syncs);
            let torn = (!self.policy.snapshot_holds_its_zxid)
                .then(|| self.store.database().sessions.clone());
            let Some(done) = self.store.apply_next(limit) else { break };
            let Done { header, op, ends_session, applied } = done;
            if let Some(sessions) = torn {
                let state = Database { sessions, ..self.store.database().clone() };
                self.store.take_snapshot_if_due(|_| state, self.config, self.prng, self.out);
            }
            if let Some(tracker) = tracker.as_deref_mut().filter(|_| ends_session) {
                tracker.remove(header.session);
            }
            let (zxid, session, error) = (header.zxid, header.session, applied.error);
            self.event(|| Event::Applied { zxid, op, session, error });
            let (clients, mut scene) = self.scene();
            clients.on_applied(&mut scene, &header, &applied);
        }
    }

    /// Answers the syncs of own clients that wait for nothing more. A transaction that is committed
    /// but not durable here is not applied yet, so its sync still waits.
    pub fn answer_syncs(&mut self, syncs: &mut WaitingSyncs) {
        let open = self.store.pending().front().map(LogRecord::zxid);
        while let Some((session, cxid)) = syncs.pop_before(open) {
            let (clients, mut scene) = self.scene();
            clients.on_synced(&mut scene, session, cxid);
        }
    }

    /// Asks for a background snapshot when enough has been applied since the last one. Only while
    /// all that is applied is committed.
    pub fn maybe_snapshot(&mut self) {
        self.store.take_snapshot_if_due(Database::clone, self.config, self.prng, self.out);
    }

    /// Counts a proposal of `size` bytes.
    pub fn count_proposal(&mut self, size: usize) {
        let size = i64::try_from(size).unwrap_or(i64::MAX);
        let stats = &mut self.stats;
        stats.proposals += 1;
        stats.proposal_size_last = size;
        let first = stats.proposal_size_min < 0;
        stats.proposal_size_min = if first { size } else { stats.proposal_size_min.min(size) };
        stats.proposal_size_max = stats.proposal_size_max.max(size);
    }
}

/// What clients are told.
impl Turn<'_> {
    /// The clients, and what every step of their service looks at.
    pub fn scene(&mut self) -> (&mut Clients, Scene<'_>) {
        let scene = Scene {
            now: self.now,
            database: self.store.database(),
            last_processed: self.store.last_processed(),
            rules: ClientRules {
                events_first: self.policy.events_precede_replies,
                tells_missed: self.policy.tells_what_was_missed,
                last_applied: self.policy.headers_say_last_applied,
            },
            stats: self.stats,
            out: self.out,
        };
        (self.clients, scene)
    }

    /// The leader said whether a session lives.
    pub fn on_revalidated(&mut self, reply: &RevalidateReply) {
        let (clients, mut scene) = self.scene();
        clients.on_revalidated(&mut scene, reply);
    }
}
