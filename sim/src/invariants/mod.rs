//! The protocol invariants, checked after every step of a simulation.
//!
//! The simulator calls the hooks of [`Checker`] in event order, and the checker collects the
//! violations. It relies on trace events and disk writes instead of the servers' own state, so a
//! server bug cannot hide itself. The only server state that it reads is the data trees, to compare
//! them. Each hook costs a few lookups. The checker is cloned and rewound together with its world;
//! a clone's size is linear in the number of transactions.
//!
//! There is one module per family of invariants: `local` (L: each server against its own disk),
//! `broadcast` and `streams` (Z: all servers together), `election` (E), `liveness` (time-based),
//! `clients`, `replies`, `prefixes`, `reads`, `reaping` and `acl` (K: what clients see), `watches`
//! (W: notifications) and `trees` (Z16: replica state).
//!
//! They share the state in `shadow` and `origins`, and keep any extra
//! state themselves. `paxos` (X) has its own state and hooks. `oracle` has independent
//! implementations of the vote order, the quorum rule and the ACL check. `applying` and `pauses`
//! limit how long a slow disk or a pause may leave a server with stale data, and `exclusion`
//! decides which misconfigured servers are not checked. `copies` lets the lab ask which servers
//! store a transaction. Properties that depend on wall-clock time are not checked.
//!
//! Sources: Junqueira, Reed and Serafini 2011, and Apache ZooKeeper's TLA+ specifications.

mod acl;
mod applying;
mod broadcast;
mod catalog;
mod clients;
mod copies;
mod discovery;
mod election;
mod exclusion;
mod histories;
mod livelock;
mod liveness;
mod local;
mod oracle;
mod origins;
mod pauses;
mod paxos;
mod pending_map;
mod prefixes;
mod reads;
mod reaping;
mod replies;
mod shadow;
mod streams;
#[cfg(test)]
mod tests;
mod trees;
mod watches;

use std::fmt;
use std::hash::{Hash, Hasher};

use zablab_core::client::{CallError, CallId};
use zablab_core::config::{ElectionAlg, Membership, Precautions};
use zablab_core::paxos::{Ballot, DurableState, Proposal, Value};
use zablab_core::quorum::Quorums;
use zablab_core::sorted::SortedSet;
use zablab_core::storage::{Recovered, Write};
use zablab_core::trace::Event;
use zablab_core::tree::Database;
use zablab_core::types::{Epochs, MonoTime, Path, ServerId, SessionId, WriteSeq, Zxid};
use zablab_core::wire::client::{Request, WatcherType};

use crate::simulation::client::{Call, Outcome};
use crate::simulation::disk::DeletedRecord;
use crate::simulation::ids::ClientId;
use applying::ApplyChecker;
use broadcast::BroadcastChecker;
use clients::ClientChecker;
use election::ElectionChecker;
use exclusion::ForeignReplies;
use histories::History;
use liveness::LivenessChecker;
use origins::OriginTracker;
pub(crate) use paxos::AcceptorFault;
use prefixes::PrefixChecker;
use reaping::ReapingChecker;
use replies::ReplyChecker;
use shadow::ShadowState;
use streams::StreamChecker;
use trees::TreeChecker;
use watches::WatchChecker;

pub use catalog::Invariant;
pub(crate) use copies::TransactionId;
pub(crate) use exclusion::Exclusion;
pub(crate) use liveness::{NON_VOTER_JOIN_MS, TimeLimits};

/// A violation of an invariant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    /// The violated invariant.
    pub invariant: Invariant,
    /// The simulation step, as passed to [`Checker::begin_step`].
    pub step: u64,
    /// The servers involved. The violation was detected on the first of these servers.
    pub servers: Vec<ServerId>,
    /// A one-sentence description of the two conflicting observations.
    pub explanation: String,
    /// The event that revealed the violation, and its server. `None` if a disk write, a client call
    /// or a timeout revealed it.
    pub shown_by: Option<Box<(ServerId, Event)>>,
    /// The missing or misplaced transaction, if the event does not identify it.
    pub record: Option<Zxid>,
    /// How an acceptor violated X1.
    pub(crate) acceptor_fault: Option<AcceptorFault>,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} violated at step {}: {}", self.invariant, self.step, self.explanation)
    }
}

/// Collects the first violation of each invariant.
#[derive(Clone, Debug, Default)]
struct ViolationLog {
    step: u64,
    found: Vec<Violation>,
    /// True in a run that began with a recording of real servers.
    is_recording: bool,
    /// True during an event of a server that is catching up on transactions from before the
    /// recording. Their order is unknown.
    lacks_history: bool,
    /// True once a client has talked to an excluded server. Its history then mixes two ensembles.
    has_foreign_replies: bool,
    /// True once a server with a wrong `myid` has led the ensemble. Its commits are unknown.
    lacks_order: bool,
}

impl ViolationLog {
    fn violation<const N: usize>(
        &mut self,
        invariant: Invariant,
        servers: [ServerId; N],
        explanation: String,
    ) {
        self.add(invariant, &servers, None, explanation);
    }

    /// Records a violation that concerns a specific missing or misplaced transaction.
    fn violation_at(
        &mut self,
        invariant: Invariant,
        servers: &[ServerId],
        zxid: Zxid,
        why: String,
    ) {
        self.add(invariant, servers, Some(zxid), why);
    }

    fn add(
        &mut self,
        invariant: Invariant,
        servers: &[ServerId],
        record: Option<Zxid>,
        explanation: String,
    ) {
        let is_checked = match invariant {
            // Z17 names a record only if it was deleted without a copy.
            _ if self.lacks_order => invariant == Invariant::Z17 && record.is_some(),
            Invariant::Z3 | Invariant::Z4 => !self.lacks_history,
            Invariant::W1 | Invariant::W2 | Invariant::W3 if self.has_foreign_replies => false,
            _ if self.has_foreign_replies && invariant.is_checked_at_end() => false,
            _ => !self.is_recording || invariant.is_checked_in_recordings(),
        };
        if is_checked && self.found.iter().all(|violation| violation.invariant != invariant) {
            self.found.push(Violation {
                invariant,
                step: self.step,
                servers: servers.to_vec(),
                explanation,
                shown_by: None,
                record,
                acceptor_fault: None,
            });
        }
    }

    /// Attributes all violations after the first `known` to this event.
    fn set_triggering_event(&mut self, known: usize, server: ServerId, event: &Event) {
        for violation in &mut self.found[known..] {
            violation.shown_by = Some(Box::new((server, event.clone())));
        }
    }
}

/// Checks all invariants over one run.
///
/// Hooks must be called in event order. Within one server step, writes
/// ([`Checker::on_persist_issued`]) come before events ([`Checker::on_event`]).
/// [`Checker::on_durable`] must be called before the server is notified.
#[derive(Clone, Debug)]
pub struct Checker {
    shadow_state: ShadowState,
    broadcast: BroadcastChecker,
    clients: ClientChecker,
    origins: OriginTracker,
    replies: ReplyChecker,
    prefixes: PrefixChecker,
    reaping: ReapingChecker,
    /// True once a leader's request pipeline has stalled. As in ZooKeeper, a session's move or a
    /// znode's expiry can then overtake the requests in it.
    has_stalled_pipeline: bool,
    /// The writes that were answered with another write's result, within the limit that K7 exempts.
    misanswered: SortedSet<CallId>,
    elections: ElectionChecker,
    streams: StreamChecker,
    trees: TreeChecker,
    watches: WatchChecker,
    liveness: LivenessChecker,
    applying: ApplyChecker,
    pauses: pauses::PauseChecker,
    discovery: discovery::DiscoveryChecker,
    paxos: paxos::PaxosChecker,
    foreign: ForeignReplies,
    /// True if the fault model is that of revision 3 or later.
    has_extended_faults: bool,
    report: ViolationLog,
}

impl Checker {
    /// Creates a checker for an ensemble with these voters. Any other server is an observer.
    pub(crate) fn new(quorums: Quorums, limits: TimeLimits) -> Self {
        Checker {
            shadow_state: ShadowState::new(quorums),
            broadcast: BroadcastChecker::default(),
            clients: ClientChecker::default(),
            origins: OriginTracker::default(),
            replies: ReplyChecker::default(),
            prefixes: PrefixChecker::default(),
            reaping: ReapingChecker::default(),
            has_stalled_pipeline: false,
            misanswered: SortedSet::new(),
            elections: ElectionChecker::default(),
            streams: StreamChecker::default(),
            trees: TreeChecker::default(),
            watches: WatchChecker::default(),
            liveness: LivenessChecker::new(limits),
            applying: ApplyChecker::new(limits),
            pauses: pauses::PauseChecker::new(limits),
            discovery: discovery::DiscoveryChecker::default(),
            paxos: paxos::PaxosChecker::default(),
            foreign: ForeignReplies::default(),
            has_extended_faults: false,
            report: ViolationLog::default(),
        }
    }

    /// Sets the ensemble's election algorithm.
    #[must_use]
    pub(crate) fn with_election(mut self, election: ElectionAlg) -> Self {
        self.shadow_state.election = election;
        self
    }

    /// Sets the rules with which the servers promise more than ZooKeeper, or wait where it does
    /// not.
    #[must_use]
    pub(crate) fn with_precautions(mut self, precautions: Precautions) -> Self {
        self.clients.set_sync_quorum(precautions.sync_quorum);
        self.replies.syncs_on_resume = precautions.syncs_on_resume;
        self.shadow_state.precautions = precautions;
        self
    }

    /// Sets whether the fault model includes hung disks and operator mistakes.
    #[must_use]
    pub(crate) fn with_extended_faults(mut self, has_extended_faults: bool) -> Self {
        self.has_extended_faults = has_extended_faults;
        self
    }

    /// Sets whether a server forgets the pending writes of a closed connection, so that the
    /// session's next read may overtake them.
    #[must_use]
    pub(crate) fn with_forgotten_writes(mut self, forgets_writes: bool) -> Self {
        self.replies.allows_overtaking = forgets_writes;
        self
    }

    /// Stops checking the invariants that a recording of real servers cannot decide.
    pub(crate) fn restrict_to_recording(&mut self) {
        self.report.is_recording = true;
    }

    /// Sets the Paxos acceptors.
    #[must_use]
    pub(crate) fn with_acceptors(mut self, acceptors: impl Iterator<Item = ServerId>) -> Self {
        self.paxos.set_acceptors(acceptors);
        self
    }

    /// Returns the chosen Paxos value: the one that a majority of acceptors has accepted in a
    /// single ballot, even if no process has learned it.
    pub fn chosen(&self) -> Option<&Value> {
        self.paxos.chosen()
    }

    /// Returns true if majorities of Paxos acceptors have accepted different values.
    pub(crate) fn has_chosen_two_values(&self) -> bool {
        self.paxos.has_chosen_two_values()
    }

    /// Iterates over the ballots that a majority of Paxos acceptors has accepted, oldest first.
    pub fn chosen_ballots(&self) -> impl ExactSizeIterator<Item = Ballot> {
        self.paxos.chosen_ballots()
    }

    /// Iterates over the chosen proposals, oldest first, each with the number of its acceptors.
    pub(crate) fn chosen_proposals(&self) -> impl Iterator<Item = (&Proposal, usize)> {
        self.paxos.chosen_proposals()
    }

    /// Returns the acceptors that have accepted a proposal at any time.
    pub(crate) fn acceptors_of(&self, proposal: &Proposal) -> Vec<ServerId> {
        self.paxos.acceptors_of(proposal)
    }

    /// Returns the first violation of each invariant, in order of detection.
    pub(crate) fn violations(&self) -> &[Violation] {
        &self.report.found
    }

    /// Hashes the checker state that affects future verdicts, excluding the time-based and Paxos
    /// invariants and the queues in `replies`, which mirror those of the servers.
    pub(crate) fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Checker { shadow_state, broadcast, clients, elections, streams, .. } = self;
        shadow_state.hash(hasher);
        broadcast.hash(hasher);
        clients.hash(shadow_state, hasher);
        elections.hash(hasher);
        streams.hash(hasher);
        (&self.trees, &self.watches).hash(hasher);
    }

    /// Returns true if a write was answered with the result of an older write that had the same
    /// xid, as ZooKeeper would answer it too. The write's own outcome is then unknown.
    pub fn is_misanswered(&self, call: CallId) -> bool {
        self.misanswered.contains(&call)
    }

    /// Returns the number of committed transactions.
    pub fn committed_count(&self) -> usize {
        self.shadow_state.committed_len()
    }

    /// Returns the last transaction of a server that reports `zxid`, which may be `(e,0)`.
    pub(crate) fn last_transaction(&self, zxid: Zxid) -> Zxid {
        self.shadow_state.histories.last_transaction(zxid)
    }

    /// Returns true if a server's log is committed up to and including `zxid`.
    pub fn is_committed(&self, server: ServerId, zxid: Zxid) -> bool {
        self.log_prefix_through(server, zxid)
            .is_some_and(|history| self.shadow_state.is_committed(history))
    }

    /// Returns the number of known transactions before `zxid` in a server's log.
    pub(crate) fn count_before(&self, server: ServerId, zxid: Zxid) -> usize {
        let history = self.log_prefix_through(server, zxid);
        history.map_or(0, |history| self.shadow_state.histories.len(history).saturating_sub(1))
    }

    /// Returns a server's log up to `zxid`, or `None` if the server is unknown or lacks that zxid.
    fn log_prefix_through(&self, server: ServerId, zxid: Zxid) -> Option<History> {
        if !self.shadow_state.has_server(server) {
            return None;
        }
        self.shadow_state.log_prefix_through(server, zxid)
    }

    /// Returns the first durable transaction at or after `zxid` on a server's disk.
    pub fn first_durable_from(&self, server: ServerId, zxid: Zxid) -> Option<Zxid> {
        if !self.shadow_state.has_server(server) {
            return None;
        }

        let histories = &self.shadow_state.histories;
        let mut history = self.shadow_state.server(server).durable.history;
        let mut first = None;
        while history != History::EMPTY && histories.last(history) >= zxid {
            first = Some(histories.last(history));
            history = histories.parent(history);
        }
        first
    }

    /// Returns the quorums of the active configuration.
    pub fn quorums(&self) -> &Quorums {
        &self.shadow_state.quorums
    }

    /// Returns true if the servers in `up` can elect a leader without any others.
    pub(crate) fn can_lead(&self, up: &[ServerId]) -> bool {
        self.shadow_state.can_lead(up.iter().copied())
    }

    /// Returns the epochs on the server's disk.
    pub(crate) fn durable_epochs(&self, server: ServerId) -> Epochs {
        self.shadow_state.durable_epochs(server)
    }

    /// Returns true if the server's recovery must match its recorded writes. This is false before
    /// its first start, and after its disk was tampered with.
    pub(crate) fn is_disk_trusted(&self, server: ServerId) -> bool {
        self.shadow_state.has_server(server) && self.shadow_state.server(server).known
    }

    /// Returns true if the server's disk was corrupted since it was last wiped. Recovery does not
    /// read every file, so the damage can stop the server long after a successful start.
    pub(crate) fn is_disk_damaged(&self, server: ServerId) -> bool {
        self.shadow_state.has_server(server) && self.shadow_state.server(server).is_damaged
    }

    /// Sets the step number for violations that the following hooks report.
    pub(crate) fn begin_step(&mut self, step: u64) {
        self.report.step = step;
    }

    /// Reports the current time, and the time since which no step has run significantly late. The
    /// latter matters because a paused server cannot notice its timeouts.
    pub(crate) fn on_time(&mut self, now: MonoTime, on_time_since: MonoTime) {
        self.liveness.on_time(now, on_time_since);
        self.applying.on_time(now, on_time_since);
        self.pauses.on_time(now);
    }

    /// Called after [`Checker::on_time`] with the last time at which a step ran late. Unlike the
    /// time given there, it does not advance merely because some host is paused.
    pub(crate) fn set_last_late_step(&mut self, at: MonoTime) {
        self.liveness.set_last_late_step(at);
    }

    /// Called when a fault stalls a leader's request pipeline.
    pub(crate) fn on_pipeline_stalled(&mut self, leader: ServerId) {
        self.has_stalled_pipeline = true;
        self.set_stalled(leader, true);
    }

    /// Records that a leader holds requests back, or has processed all waiting requests.
    pub(crate) fn set_stalled(&mut self, leader: ServerId, is_stalled: bool) {
        self.origins.set_stalled(leader, is_stalled);
    }

    /// Called periodically while communication between servers is disrupted.
    pub(crate) fn on_disruption(&mut self) {
        self.liveness.on_disruption();
    }

    /// Called periodically with the start of the current stable period, in which all messages
    /// arrive promptly and no server starts or stops.
    pub(crate) fn on_stable(&mut self, since: MonoTime) {
        self.applying.check(&self.shadow_state, &mut self.report);
        // A server with a wrong id can keep the id's owner out of the ensemble.
        if self.shadow_state.excluded.values().all(|why| *why != Exclusion::Myid) {
            self.liveness.on_stable(&self.shadow_state, since, &mut self.report);
        }
    }

    /// Returns whether a running server is in the election livelock that E6 tolerates.
    pub(crate) fn is_livelocked(&self, server: ServerId) -> bool {
        self.liveness.is_livelocked(server)
    }

    /// Called when a server starts, with its recovered state. Any state is valid at the first
    /// start. Later it must be consistent with the writes before the crash (Z17).
    pub(crate) fn on_start(&mut self, server: ServerId, recovered: &Recovered) {
        if self.is_excluded(server) {
            return;
        }

        self.liveness.on_up(server);
        let explained = self.shadow_state.start(server, recovered);
        local::check_start(&self.shadow_state, server, &mut self.report);
        ClientChecker::check_recovered_ephemerals(server, &recovered.database, &mut self.report);
        self.broadcast.on_recovered(
            &self.shadow_state,
            server,
            explained,
            recovered,
            &mut self.report,
        );
    }

    /// Called with the configuration that a server starts with.
    pub(crate) fn on_config(
        &mut self,
        server: ServerId,
        membership: &Membership,
        may_change: bool,
    ) {
        if !self.is_excluded(server) {
            self.shadow_state.on_config(server, membership, may_change);
        }
    }

    /// Called when a running server receives the result of a `Reload`.
    pub(crate) fn on_reload(&mut self, server: ServerId, recovered: &Recovered) {
        if self.is_excluded(server) {
            return;
        }
        self.shadow_state.register(server);
        let explained = self.shadow_state.reload(server, recovered);
        self.broadcast.on_recovered(
            &self.shadow_state,
            server,
            explained,
            recovered,
            &mut self.report,
        );
    }

    /// Called when a server issues a write (`Effect::Persist`).
    pub(crate) fn on_persist_issued(&mut self, server: ServerId, ticket: WriteSeq, write: &Write) {
        if self.is_excluded(server) {
            return;
        }
        self.shadow_state.register(server);
        self.broadcast.before_write(&self.shadow_state, server, write, &mut self.report);
        // A real server may be configured to delete containers that were never used.
        if !self.has_stalled_pipeline && !self.report.is_recording {
            self.reaping.before_write(&self.shadow_state, server, write, &mut self.report);
        }
        if let Some(conflict) = self.shadow_state.issue(server, ticket, write) {
            self.broadcast.report_log_conflict(
                &self.shadow_state,
                server,
                conflict,
                &mut self.report,
            );
        }
    }

    /// Called when a server's writes up to `through` have become durable.
    pub(crate) fn on_durable(&mut self, server: ServerId, through: WriteSeq) {
        if self.is_excluded(server) {
            return;
        }
        while let Some(change) = self.shadow_state.mark_next_durable(server, through) {
            local::check_durable_change(&self.shadow_state, server, change, &mut self.report);
            self.broadcast.on_durable(&self.shadow_state, server, change, &mut self.report);
        }
    }

    /// Called when a server continues after its writes up to `through` failed, which only an
    /// injected bug does.
    pub(crate) fn on_failed(&mut self, server: ServerId, through: WriteSeq) {
        self.shadow_state.fail(server, through);
    }

    /// Called when a server process ends. The next [`Checker::on_start`] reveals which writes
    /// survived.
    pub(crate) fn on_crash(&mut self, server: ServerId) {
        self.liveness.on_down(server);
        self.shadow_state.crash(server);
    }

    /// Called when a stopped server's disk is wiped. This is outside Zab's fault model, so the lost
    /// transactions still count as stored.
    pub(crate) fn on_wiped(&mut self, server: ServerId) {
        let is_remedy = self.is_excluded(server) || self.is_disk_damaged(server);
        self.shadow_state.end_exclusion(server);
        self.shadow_state.wipe(server);
        if is_remedy && self.has_extended_faults {
            self.shadow_state.forget_promise(server);
        }
    }

    /// Called when a server has deleted a durable log record that no other file contains (Z17).
    pub(crate) fn on_record_deleted(&mut self, server: ServerId, record: &DeletedRecord) {
        let DeletedRecord { file, zxid } = record;
        let why = format!("server {server} deleted {zxid:?} from {file} without keeping a copy");
        self.report.violation_at(Invariant::Z17, &[server], *zxid, why);
    }

    /// Called when a byte on a disk is corrupted. Recovery may then find less than was durable, and
    /// the lost transactions still count as stored. The recovered data must still be intact.
    pub(crate) fn on_damaged(&mut self, server: ServerId) {
        self.shadow_state.damage(server);
    }

    /// Called when a stopped server's disk is restored from a backup. This is outside Zab's fault
    /// model, so the lost transactions and promises still count as stored.
    pub(crate) fn on_replaced(&mut self, server: ServerId) {
        self.shadow_state.replace(server);
    }

    /// Called for each trace event of a server.
    pub(crate) fn on_event(&mut self, server: ServerId, event: &Event) {
        if self.is_excluded(server) {
            return self.on_excluded_event(server, event);
        }

        self.shadow_state.register(server);
        let known = self.report.found.len();
        self.report.lacks_history =
            self.report.is_recording && self.shadow_state.is_before_known_history(server);

        // These checks compare the event with the state before it.
        local::on_event(&self.shadow_state, server, event, &mut self.report);
        self.broadcast.before_event(&self.shadow_state, server, event, &mut self.report);
        self.check_requests(server, event);
        self.elections.on_event(&self.shadow_state, server, event, &mut self.report);
        self.streams.on_event(&self.shadow_state, server, event, &mut self.report);
        self.liveness.on_event(&self.shadow_state, server, event, &mut self.report);
        if self.has_extended_faults {
            self.applying.on_event(&self.shadow_state, server, event);
            self.pauses.on_event(&self.shadow_state, server, event, &mut self.report);
            let state = &self.shadow_state;
            let broadcast = &self.broadcast;
            self.discovery.on_event(state, broadcast, server, event, &mut self.report);
        }

        self.shadow_state.on_event(server, event);
        self.broadcast.after_event(&self.shadow_state, server, event, &mut self.report);

        self.report.lacks_history = false;
        self.report.set_triggering_event(known, server, event);
    }

    /// Follows the clients' requests, and checks their transactions and replies.
    fn check_requests(&mut self, server: ServerId, event: &Event) {
        // A recording has no end, and neither K2 nor K7 is checked in it.
        if !self.report.is_recording {
            if let Some(write) = self.origins.on_event(server, event) {
                self.replies.on_submitted(&self.origins, server, write);
            }
            self.replies.on_event(&self.origins, server, event, &mut self.report);
            if !self.has_stalled_pipeline && !self.replies.allows_overtaking {
                self.prefixes.on_event(&self.origins, server, event, &mut self.report);
            }
        }
        let Checker { clients, shadow_state, origins, report, .. } = self;
        clients.before_event(shadow_state, origins, server, event, report);
    }

    /// Called when a Paxos process starts, with its durable state.
    pub(crate) fn on_paxos_start(&mut self, process: ServerId, state: &DurableState) {
        self.paxos.on_start(process, state, &mut self.report);
    }

    /// Called when a Paxos process issues a write.
    pub(crate) fn on_paxos_issued(
        &mut self,
        process: ServerId,
        ticket: WriteSeq,
        state: &DurableState,
    ) {
        self.paxos.on_write_issued(process, ticket, state);
    }

    /// Called when a Paxos process's writes up to `through` have become durable.
    pub(crate) fn on_paxos_durable(&mut self, process: ServerId, through: WriteSeq) {
        self.paxos.durable(process, through);
    }

    /// Called for each trace event of a Paxos process.
    pub(crate) fn on_paxos_event(&mut self, process: ServerId, event: &Event) {
        let known = self.report.found.len();
        self.paxos.on_event(process, event, &mut self.report);
        self.report.set_triggering_event(known, process, event);
    }

    /// Called with a server's state after it has applied a transaction or started serving.
    pub(crate) fn on_state(&mut self, server: ServerId, database: &Database) {
        if !self.is_excluded(server) {
            self.trees.check_state(&self.shadow_state, server, database, &mut self.report);
        }
    }

    /// Called when a client sends a request.
    pub(crate) fn on_client_call(&mut self, client: ClientId, call: CallId, request: &Request) {
        self.clients.on_call(client, call, request);
        self.watches.on_call(client, call, request);
    }

    /// Called when a client is reset and has no session or watches.
    pub(crate) fn on_client_reset(&mut self, client: ClientId) {
        self.watches.on_client_reset(client);
    }

    /// Called when a client may send requests before it restores its watches.
    pub(crate) fn on_watches_delayed(&mut self, client: ClientId) {
        self.watches.on_delayed(client);
    }

    /// Called when a client has established or resumed a session.
    pub(crate) fn on_client_connected(&mut self, client: ClientId, session: SessionId) {
        self.clients.on_connected(client, session);
        self.watches.on_connected(client);
    }

    /// Called when a client's call returns.
    pub(crate) fn on_client_return(&mut self, client: ClientId, call: CallId, outcome: &Outcome) {
        if self.foreign.is_receiving {
            self.foreign.calls.insert(call);
            return;
        }

        // The other invariants must not take another write's result for this one's.
        let unknown = Outcome { zxid: None, result: Err(CallError::ConnectionLoss) };
        let mut outcome = outcome;
        if let (Some(session), Some(zxid)) = (self.clients.session_of_write(call), outcome.zxid)
            && self.replies.is_misdirected(session, zxid)
        {
            self.misanswered.insert(call);
            outcome = &unknown;
        }
        self.clients.on_return(&self.shadow_state, call, outcome, &mut self.report);
        self.watches.on_return(client, call, outcome, &mut self.report);
    }

    /// Called when a client receives a watch notification. `zxid` is the notification's zxid, and
    /// `watchers` are the calls that set the triggered watches.
    pub(crate) fn on_client_event(
        &mut self,
        client: ClientId,
        path: &Path,
        zxid: Option<Zxid>,
        watchers: &[CallId],
    ) {
        self.watches.on_notification(client, path, zxid, watchers, &mut self.report);
    }

    /// Called when a client has removed watches without contacting a server.
    pub(crate) fn on_watches_removed(&mut self, client: ClientId, path: &Path, kind: WatcherType) {
        self.watches.on_removed(client, path, kind);
    }

    /// Checks the read invariants over all client calls, at the end of the run.
    pub(crate) fn check_reads<'a>(&mut self, calls: impl Iterator<Item = &'a Call>) {
        let calls = calls.filter(|call| !self.misanswered.contains(&call.id));
        reads::check_at_end(calls, &mut self.report);
    }

    /// Checks the ACL invariant over all clients and their calls, at the end of the run.
    pub(crate) fn check_acls<'a>(&mut self, clients: impl Iterator<Item = (ClientId, &'a [Call])>) {
        acl::check_at_end(clients, &self.misanswered, &mut self.report);
    }

    /// Runs the end-of-run checks, which recompute the incrementally checked properties from
    /// scratch.
    pub(crate) fn on_end(&mut self) {
        self.broadcast.check_at_end(&self.shadow_state, &mut self.report);
        self.watches.check_at_end(&mut self.report);
    }
}
