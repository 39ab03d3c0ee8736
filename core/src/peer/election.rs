//! Drives leader election for a server: starts an election, exchanges votes and takes the resulting
//! role.
//!
//! The algorithms in [`crate::election`] make the decisions. This module carries out their effects
//! over the configured transport. Source: ZooKeeper's `QuorumPeer.run` and
//! `FastLeaderElection.Messenger`.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use bytes::Bytes;

use super::{Peer, RoleState};
use crate::config::{Config, ElectionAlg, Ensemble, Membership, PeerRole};
use crate::election::courier::Courier;
use crate::election::fast::FastElection;
use crate::election::mesh::Mesh;
use crate::election::polling::{Candidate, PollingElection};
use crate::election::pushing::PushingElection;
use crate::election::{Ballot, Election, ElectionEffect};
use crate::limits::NOTIFICATION_QUEUE_LEN;
use crate::process::{Effect, Out};
use crate::server::Turn;
use crate::sorted::SortedSet;
use crate::trace::{Event, Phase, Role, Verdict};
use crate::types::{ConnId, ElectionEpoch, Epoch, Mono, ServerId, Zxid};
use crate::wire::datagram::{Poll, Push};
use crate::wire::election::{InitialMessage, Notification, PeerState, Vote};
use crate::zab::leader::Leader;
use crate::zab::learner::Learner;

/// The transport over which votes are exchanged.
#[derive(Clone, Debug, Hash)]
pub(super) enum Carrier {
    /// No transport, because the server is standalone.
    Nothing,
    /// TCP connections between all servers.
    Mesh(Mesh),
    /// Datagrams with acknowledgement and retransmission.
    Courier(Courier),
    /// Request and response datagrams.
    Polls,
}

impl Carrier {
    pub(super) fn new(config: &Config, membership: &Membership) -> Carrier {
        let Membership { me, ensemble, next, own, .. } = membership;
        let (Some(ensemble), Some(own)) = (ensemble, own) else { return Carrier::Nothing };
        match config.election {
            ElectionAlg::Fast => Carrier::Mesh(Mesh::new(*me, own, ensemble, next.as_ref())),
            ElectionAlg::Pushing { challenge } => Carrier::Courier(Courier::new(challenge)),
            ElectionAlg::Polling => Carrier::Polls,
        }
    }

    /// Returns whether the transport uses TCP connections.
    pub(super) fn connects(&self) -> bool {
        matches!(self, Carrier::Mesh(_))
    }

    pub(super) fn deadline(&self) -> Option<Mono> {
        match self {
            Carrier::Courier(courier) => courier.deadline(),
            Carrier::Nothing | Carrier::Mesh(_) | Carrier::Polls => None,
        }
    }

    pub(super) fn on_timer(&mut self, now: Mono, round: ElectionEpoch, out: &mut Out<Effect>) {
        if let Carrier::Courier(courier) = self {
            courier.on_timer(now, round, out);
        }
    }

    pub(super) fn on_drained(&mut self, conn: ConnId, through: u64, out: &mut Out<Effect>) {
        if let Carrier::Mesh(mesh) = self {
            mesh.on_drained(conn, through, out);
        }
    }
}

/// Input from the election port.
impl Peer {
    /// Handles an established outgoing election connection.
    pub fn on_election_dialed(&mut self, turn: &mut Turn, conn: ConnId) {
        if let Carrier::Mesh(mesh) = &mut self.carrier {
            mesh.on_dialed(conn, turn.out);
        }
    }

    /// Handles the initial message on an incoming election connection.
    pub fn on_greeting(&mut self, turn: &mut Turn, conn: ConnId, greeting: &InitialMessage) {
        if let Carrier::Mesh(mesh) = &mut self.carrier {
            let strangers = turn.members.hears_strangers();
            mesh.on_greeting(conn, greeting, strangers, turn.opened, turn.out);
        }
    }

    /// Handles a closed election connection.
    pub fn on_election_down(&mut self, turn: &mut Turn, conn: ConnId) {
        let Carrier::Mesh(mesh) = &mut self.carrier else { return };
        let Some(sid) = mesh.on_down(conn) else { return };
        turn.members.forget_stranger(sid);
        if let RoleState::Looking(Election::Fast(election)) = &mut self.role {
            election.hear_of(turn.members.strangers().quorums());
            if !election.knows_its_candidate() {
                // The remaining peers may not know the candidate, so start over.
                self.look(turn);
            }
        }
    }

    /// Reports undecodable input on an election connection.
    pub fn on_election_error(&self, turn: &mut Turn, conn: ConnId, what: &str, is_fatal: bool) {
        let Carrier::Mesh(mesh) = &self.carrier else { return };
        let from = mesh.peer_of(conn).unwrap_or(ServerId::NOBODY);
        match is_fatal {
            true => turn.report_protocol_error(from, Phase::Election, what, false),
            false => turn.report_ignored(from, Phase::Election, what),
        }
    }

    /// Handles a notification from a peer.
    pub fn on_notification(&mut self, turn: &mut Turn, conn: ConnId, heard: &Notification) {
        let Carrier::Mesh(mesh) = &self.carrier else { return };
        let Some(from) = mesh.peer_of(conn) else { return };
        self.learn_configs(turn, heard);
        self.hear_config(turn, from, &heard.config);
        // ZooKeeper reports the round -1 under a designated leader (`QuorumPeer.updateVote`).
        let round = heard.vote.election_epoch.0.cast_signed().max(0).cast_unsigned();
        let vote = Vote { election_epoch: ElectionEpoch(round), ..heard.vote };
        let ballot = Ballot { state: heard.state, vote };
        self.on_ballot(turn, from, ballot);
        let is_voter = turn.members.quorums().is_voter(from);
        let both_look = ballot.state == PeerState::Looking && self.state() == PeerState::Looking;
        if both_look && !is_voter && !turn.is_amnesiac() && counts(turn, &heard.config) {
            self.answer(turn, Vec::from([ElectionEffect::SendTo(from)]));
        }
    }

    /// Handles an election datagram. Invalid datagrams are dropped silently.
    pub fn on_datagram(&mut self, turn: &mut Turn, from: ServerId, bytes: &Bytes) {
        // A server has no vote to report while it waits for its previous role's writes.
        let Some(vote) = *turn.vote else { return };
        let mine = Ballot { state: self.state(), vote };
        match &mut self.carrier {
            Carrier::Polls => {
                if let Ok(poll) = Poll::decode(bytes) {
                    self.on_poll(turn, from, poll, mine);
                }
            }
            Carrier::Courier(courier) => {
                let Ok(push) = Push::decode(bytes) else { return };
                let now = turn.now.mono;
                if let Some(ballot) = courier.on_push(now, from, push, mine, turn.prng, turn.out) {
                    self.on_ballot(turn, from, ballot);
                }
            }
            Carrier::Nothing | Carrier::Mesh(_) => {}
        }
    }

    fn on_poll(&mut self, turn: &mut Turn, from: ServerId, poll: Poll, mine: Ballot) {
        match poll {
            Poll::Ask { xid } => {
                let Ballot { state, vote } = mine;
                let zxid = match state {
                    PeerState::Looking => vote.zxid,
                    _ => turn.store.last_logged(),
                };
                let vote = Vote { zxid, ..vote };
                turn.event(|| Event::NotificationSent { to: from, state, vote });
                let (sid, leader) = (turn.members.me(), vote.leader);
                let response = Poll::Answer { xid, sid, leader, zxid };
                turn.push(Effect::Datagram { to: from, bytes: response.encode() });
            }
            Poll::Answer { xid, sid, leader, zxid } => {
                if let RoleState::Looking(Election::Polling(election)) = &mut self.role {
                    let candidate = Candidate { zxid, leader };
                    let asks = election.on_answer(turn.now.mono, sid, xid, candidate, turn.out);
                    self.answer(turn, asks);
                }
            }
        }
    }
}

/// Running an election.
impl Peer {
    /// Starts an election. The server's vote covers its whole log, committed or not.
    pub(super) fn look(&mut self, turn: &mut Turn) {
        turn.store.fast_forward();
        if let Some(leader) = turn.handover.appointed.take() {
            return self.take_appointed(turn, leader);
        }
        turn.stats.elections += 1;
        self.round.0 = self.round.max(self.dropped_round).0.saturating_add(1);
        self.enter_looking(turn);
        if let Carrier::Mesh(mesh) = &mut self.carrier {
            for (sid, entry) in turn.members.former().flat_map(|former| &former.servers) {
                mesh.know(*sid, &entry.election);
            }
        }
        if !matches!(self.carrier, Carrier::Polls) {
            self.answer(turn, Vec::from([ElectionEffect::SendToAll]));
        }
        while let Some((from, ballot)) = self.waiting.pop_front() {
            self.on_ballot(turn, from, ballot);
        }
    }

    /// Returns the initial vote: for this server, or for no candidate if it is not a voter.
    fn first_vote(&self, turn: &Turn) -> Vote {
        match turn.acts_as() {
            PeerRole::Participant if turn.members.has_vote() => Vote {
                leader: turn.members.me(),
                zxid: turn.store.last_logged(),
                election_epoch: self.round,
                peer_epoch: match turn.config.election {
                    ElectionAlg::Fast => turn.store.epochs().current,
                    // These algorithms do not transmit the epoch.
                    ElectionAlg::Polling | ElectionAlg::Pushing { .. } => Epoch(0),
                },
            },
            PeerRole::Participant | PeerRole::Observer => Vote::for_nobody(self.round),
        }
    }

    fn enter_looking(&mut self, turn: &mut Turn) {
        let (own, me) = (self.first_vote(turn), turn.members.me());
        let quorums = turn.members.quorums().clone();
        turn.milestone(Event::RoleChanged { role: Role::Looking, leader: None });
        turn.milestone(Event::PhaseEntered { phase: Phase::Election });
        let now = turn.now.mono;
        self.role = RoleState::Looking(match turn.config.election {
            ElectionAlg::Fast => {
                let mut election = FastElection::start(me, quorums, own, now, turn.out);
                election.hear_of(turn.members.strangers().quorums());
                election.come_from(turn.members.led_by().iter().map(Ensemble::quorums).collect());
                election.set_recover_dropped_votes(turn.config.recover_dropped_votes);
                Election::Fast(election)
            }
            ElectionAlg::Polling => {
                let xid = turn.prng.next_u64() as i32;
                let voters = quorums.voters().collect();
                Election::Polling(PollingElection::start(me, voters, own, xid, now, turn.out))
            }
            ElectionAlg::Pushing { .. } => {
                Election::Pushing(PushingElection::start(quorums, own, now, turn.out))
            }
        });
        *turn.vote = Some(own);
        self.prepare_read_only(turn);
    }

    fn on_ballot(&mut self, turn: &mut Turn, from: ServerId, ballot: Ballot) {
        let asks = self.judge(turn, from, ballot);
        if matches!(self.role, RoleState::Looking(_)) {
            self.answer(turn, asks);
        }
    }

    /// Processes a vote, from a peer or this server, according to the current role. Returns the
    /// resulting election effects.
    fn judge(&mut self, turn: &mut Turn, from: ServerId, ballot: Ballot) -> Vec<ElectionEffect> {
        let Ballot { state, vote } = ballot;
        let now = turn.now.mono;
        match &mut self.role {
            RoleState::Looking(Election::Fast(_))
                if state == PeerState::Looking && turn.is_amnesiac() =>
            {
                // A server that may have lost its data does not vote; it waits for a leader.
                let verdict = Verdict::Ignored;
                turn.event(|| Event::NotificationReceived { from, state, vote, verdict });
            }
            RoleState::Looking(Election::Fast(election)) => {
                return election.on_notification(turn.policy, now, from, ballot, turn.out);
            }
            RoleState::Looking(Election::Pushing(election)) => {
                return election.on_notification(turn.policy, now, from, ballot, turn.out);
            }
            RoleState::Leading(_) | RoleState::Learning(_) => {
                // With datagrams, the ACK has already carried this server's vote.
                let is_answered = state == PeerState::Looking && self.carrier.connects();
                let verdict = if is_answered { Verdict::Answered } else { Verdict::Ignored };
                turn.event(|| Event::NotificationReceived { from, state, vote, verdict });
                let is_voter = turn.members.quorums().is_voter(from);
                if is_answered && is_voter && turn.config.recover_dropped_votes {
                    self.dropped_round = self.dropped_round.max(vote.election_epoch);
                }
                if is_answered && let Some(vote) = *turn.vote {
                    self.notify(turn, from, vote);
                }
            }
            RoleState::New | RoleState::Settling { .. } => {
                if self.waiting.len() >= NOTIFICATION_QUEUE_LEN {
                    self.waiting.pop_front();
                }
                self.waiting.push_back((from, ballot));
            }
            RoleState::Looking(Election::Polling(_))
            | RoleState::Standalone(_)
            | RoleState::Halted => {}
        }
        Vec::new()
    }

    pub(super) fn answer(&mut self, turn: &mut Turn, asks: Vec<ElectionEffect>) {
        // A poll can change the vote without producing any effect.
        self.note_proposal(turn);
        let mut asks = VecDeque::from(asks);
        while let Some(ask) = asks.pop_front() {
            let Some(proposal) = self.note_proposal(turn) else { return };
            match ask {
                ElectionEffect::SendToAll => {
                    // The effects of this server's own vote run first.
                    for ask in self.notify_voters(turn, proposal).into_iter().rev() {
                        asks.push_front(ask);
                    }
                    self.note_proposal(turn);
                }
                ElectionEffect::SendTo(sid) => self.notify(turn, sid, proposal),
                ElectionEffect::Nudge if self.has_delivered() => {
                    asks.push_front(ElectionEffect::SendToAll)
                }
                ElectionEffect::Nudge => self.connect_all(turn),
                ElectionEffect::Poll { whom, xid } => {
                    let bytes = Poll::Ask { xid }.encode();
                    turn.push(Effect::Datagram { to: whom, bytes });
                }
                ElectionEffect::Elected(vote) => self.take_role(turn, vote),
            }
        }
    }

    /// Copies the election's proposal to the vote that this server reports, and returns it.
    fn note_proposal(&mut self, turn: &mut Turn) -> Option<Vote> {
        let RoleState::Looking(election) = &self.role else { return None };
        let proposal = election.proposal();
        self.round = proposal.election_epoch;
        *turn.vote = Some(proposal);
        Some(proposal)
    }

    /// Returns whether the send queue to at least one peer is empty.
    fn has_delivered(&self) -> bool {
        matches!(&self.carrier, Carrier::Mesh(mesh) if mesh.has_delivered())
    }

    fn connect_all(&mut self, turn: &mut Turn) {
        if let Carrier::Mesh(mesh) = &mut self.carrier {
            mesh.connect_all(turn.opened, turn.out);
        }
    }

    /// Sends `vote` to every voter and to every server in a peer's configuration, then counts it
    /// locally like any other vote.
    fn notify_voters(&mut self, turn: &mut Turn, vote: Vote) -> Vec<ElectionEffect> {
        let (me, quorums) = (turn.members.me(), turn.members.quorums());
        let others = quorums.voters().chain(turn.members.strangers().named());
        let others: SortedSet<ServerId> = others.filter(|sid| *sid != me).collect();
        for sid in others.iter().copied() {
            self.notify(turn, sid, vote);
        }
        if !turn.members.quorums().is_voter(me) {
            return Vec::new();
        }
        self.judge(turn, me, Ballot { state: PeerState::Looking, vote })
    }

    fn notify(&mut self, turn: &mut Turn, to: ServerId, vote: Vote) {
        let state = self.state();
        let config = match self.carrier.connects() {
            true => Bytes::from(self.goes_by(turn).to_text()),
            false => Bytes::new(),
        };
        match &mut self.carrier {
            Carrier::Mesh(mesh) => {
                turn.event(|| Event::NotificationSent { to, state, vote });
                let proposed = turn.members.next().filter(|_| state == PeerState::Looking);
                let next = proposed.map(|next| next.to_text().into()).unwrap_or_default();
                let message = Notification { next, ..Notification::new(state, vote, config) };
                mesh.send(to, message.encode(), turn.opened, turn.out);
            }
            Carrier::Courier(courier) => {
                courier.send(to, Ballot { state, vote }, turn.now.mono, turn.out);
            }
            Carrier::Nothing | Carrier::Polls => {}
        }
    }

    /// Returns the configuration to include in notifications. That is the leader's if the local one
    /// does not list the leader, because peers with the same file could not find it otherwise.
    fn goes_by<'a>(&self, turn: &'a Turn) -> &'a Ensemble {
        let own = turn.members.ensemble();
        let RoleState::Learning(learner) = &self.role else { return own };
        match own.line_of(turn.members.next(), learner.leader()) {
            Some(_) => own,
            None => turn.members.strangers().config_of(learner.leader()).unwrap_or(own),
        }
    }

    /// Returns the state that this server reports in notifications.
    fn state(&self) -> PeerState {
        match &self.role {
            RoleState::Leading(_) => PeerState::Leading,
            RoleState::Learning(learner) => match learner.role() {
                PeerRole::Participant => PeerState::Following,
                PeerRole::Observer => PeerState::Observing,
            },
            RoleState::New
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Standalone(_)
            | RoleState::Halted => PeerState::Looking,
        }
    }

    /// Adopts a newer configuration from a notification while LOOKING, and restarts the election. A
    /// configuration that is active on any server is committed.
    ///
    /// A proposed configuration is adopted too if it is newer than this server's whole history,
    /// which the server would have to follow anyway. ZooKeeper does not do this, so servers that
    /// have seen the proposal and servers that have not can deadlock without a quorum.
    fn learn_configs(&mut self, turn: &mut Turn, heard: &Notification) {
        if !turn.config.rules.reconfig || !matches!(self.role, RoleState::Looking(_)) {
            return;
        }
        let mut learned = parsed(&heard.config).is_some_and(|config| turn.activate(config));
        let last_seen = turn.members.last_seen().version;
        let after = turn.store.last_logged().max(Zxid(last_seen));
        if let Some(next) = parsed(&heard.next).filter(|next| Zxid(next.version) > after) {
            turn.see_config(next);
            learned = true;
        }
        if learned {
            self.look(turn);
        }
    }

    /// Records the configuration that a peer includes in its notifications.
    fn hear_config(&mut self, turn: &mut Turn, from: ServerId, config: &[u8]) {
        // Skip parsing in the common case that the configurations are identical.
        let says_the_same = || config == turn.members.ensemble().to_text().as_bytes();
        if !turn.members.strangers().knows(from) && says_the_same() {
            return;
        }
        if !turn.members.hear_config(from, parsed(config)) {
            return;
        }
        let strangers = turn.members.strangers();
        if let Carrier::Mesh(mesh) = &mut self.carrier {
            for sid in strangers.named() {
                if let Some(line) = strangers.line_of(sid) {
                    mesh.know(sid, &line.election);
                }
            }
        }
        if let RoleState::Looking(Election::Fast(election)) = &mut self.role {
            election.hear_of(strangers.quorums());
        }
    }

    /// Updates the election connections after a configuration change.
    pub(crate) fn keep_up(&mut self, turn: &mut Turn) {
        let Carrier::Mesh(mesh) = &mut self.carrier else { return };
        let Membership { ensemble, next, own, .. } = turn.members.membership();
        if let (Some(current), Some(own)) = (ensemble, own)
            && turn.config.rules.reconfig
            && mesh.knows() != (current.version, next.as_ref().map(|next| next.version))
        {
            mesh.reconfigure(own, current, next.as_ref(), turn.opened, turn.out);
        }
    }

    /// Takes a role under the leader designated by a reconfiguration, without an election.
    fn take_appointed(&mut self, turn: &mut Turn, leader: ServerId) {
        turn.milestone(Event::LeaderDesignated { leader });
        let zxid = turn.store.last_logged();
        let (election_epoch, peer_epoch) = (self.round, turn.store.epochs().current);
        self.begin_role(turn, Vote { leader, zxid, election_epoch, peer_epoch });
    }

    fn take_role(&mut self, turn: &mut Turn, vote: Vote) {
        if turn.members.entry_of(vote.leader).is_none() && vote.leader != turn.members.me() {
            // The leader's address is unknown. Either it is outside the configuration and does not
            // advertise one, as before 3.5, or it has disconnected and the election must restart.
            match &self.role {
                RoleState::Looking(Election::Fast(election))
                    if !election.is_led_by(vote.leader) =>
                {
                    return self.look(turn);
                }
                _ => return,
            }
        }
        self.end_read_only(turn);
        turn.milestone(Event::Elected { vote });
        self.round = vote.election_epoch;
        self.begin_role(turn, vote);
    }

    fn begin_role(&mut self, turn: &mut Turn, vote: Vote) {
        *turn.vote = Some(vote);
        if vote.leader == turn.members.me() {
            turn.milestone(Event::RoleChanged { role: Role::Leading, leader: Some(vote.leader) });
            self.role = RoleState::Leading(Leader::start(turn));
        } else {
            let learner = Learner::start(turn, vote.leader);
            self.enter(turn, RoleState::Learning(Box::new(learner)));
        }
    }
}

/// Returns whether a peer with configuration `config` counts this server's vote. Two servers that
/// do not count each other must not reply, or they would exchange replies forever.
fn counts(turn: &Turn, config: &[u8]) -> bool {
    let told = parsed(config).filter(|config| !config.servers.is_empty());
    told.is_none_or(|config| config.is_voter(turn.members.me()))
}

fn parsed(config: &[u8]) -> Option<Ensemble> {
    let config = Ensemble::parse_received(core::str::from_utf8(config).ok()?).ok()?;
    Some(config).filter(|config| !config.servers.is_empty())
}
