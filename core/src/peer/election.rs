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
use crate::election::auth_fast::AuthFastElection;
use crate::election::connections::ElectionConnections;
use crate::election::fast::FastElection;
use crate::election::polling::{Candidate, PollingElection};
use crate::election::udp_messenger::UdpMessenger;
use crate::election::{Election, ElectionEffect, PeerVote};
use crate::limits::NOTIFICATION_QUEUE_LEN;
use crate::process::{Effect, Output};
use crate::server::Context;
use crate::sorted::SortedSet;
use crate::trace::{Event, Phase, Role, VoteOutcome};
use crate::types::{ConnId, ElectionEpoch, Epoch, MonoTime, ServerId, Zxid};
use crate::wire::datagram::{AuthFastMessage, PollMessage};
use crate::wire::election::{InitialMessage, Notification, PeerState, Vote};
use crate::zab::leader::Leader;
use crate::zab::learner::Learner;

/// The transport over which votes are exchanged.
#[derive(Clone, Debug, Hash)]
pub(super) enum ElectionTransport {
    /// No transport, because the server is standalone.
    Disabled,
    /// TCP connections between all servers.
    Tcp(ElectionConnections),
    /// Datagrams with acknowledgement and retransmission.
    Udp(UdpMessenger),
    /// Request and response datagrams.
    Polling,
}

impl ElectionTransport {
    pub(super) fn new(config: &Config, membership: &Membership) -> ElectionTransport {
        let Membership { me, ensemble, next, own, .. } = membership;
        let (Some(ensemble), Some(own)) = (ensemble, own) else {
            return ElectionTransport::Disabled;
        };
        match config.election {
            ElectionAlg::Fast => {
                ElectionTransport::Tcp(ElectionConnections::new(*me, own, ensemble, next.as_ref()))
            }
            ElectionAlg::Pushing { challenge } => {
                ElectionTransport::Udp(UdpMessenger::new(challenge))
            }
            ElectionAlg::Polling => ElectionTransport::Polling,
        }
    }

    /// Returns whether the transport uses TCP connections.
    pub(super) fn uses_connections(&self) -> bool {
        matches!(self, ElectionTransport::Tcp(_))
    }

    pub(super) fn deadline(&self) -> Option<MonoTime> {
        match self {
            ElectionTransport::Udp(messenger) => messenger.deadline(),
            ElectionTransport::Disabled
            | ElectionTransport::Tcp(_)
            | ElectionTransport::Polling => None,
        }
    }

    pub(super) fn on_timer(
        &mut self,
        now: MonoTime,
        round: ElectionEpoch,
        out: &mut Output<Effect>,
    ) {
        if let ElectionTransport::Udp(messenger) = self {
            messenger.on_timer(now, round, out);
        }
    }

    pub(super) fn on_drained(&mut self, conn: ConnId, through: u64, out: &mut Output<Effect>) {
        if let ElectionTransport::Tcp(connections) = self {
            connections.on_drained(conn, through, out);
        }
    }
}

/// Input from the election port.
impl Peer {
    /// Handles an established outgoing election connection.
    pub fn on_election_connected(&mut self, turn: &mut Context, conn: ConnId) {
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            connections.on_connected(conn, turn.out);
        }
    }

    /// Handles the initial message on an incoming election connection.
    pub fn on_initial_message(
        &mut self,
        turn: &mut Context,
        conn: ConnId,
        greeting: &InitialMessage,
    ) {
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            let allow_unknown = turn.members.accepts_unknown_peers();
            connections.on_initial_message(conn, greeting, allow_unknown, turn.opened, turn.out);
        }
    }

    /// Handles a closed election connection.
    pub fn on_election_disconnected(&mut self, turn: &mut Context, conn: ConnId) {
        let ElectionTransport::Tcp(connections) = &mut self.transport else { return };
        let Some(sid) = connections.on_disconnected(conn) else { return };
        turn.members.forget_peer_config(sid);
        if let RoleState::Looking(Election::Fast(election)) = &mut self.role {
            election.set_peer_quorums(turn.members.peer_configs().quorums());
            if !election.is_candidate_known() {
                // Restart the election, because the remaining peers may not know the candidate.
                self.start_election(turn);
            }
        }
    }

    /// Reports undecodable input on an election connection.
    pub fn on_election_error(&self, turn: &mut Context, conn: ConnId, what: &str, is_fatal: bool) {
        let ElectionTransport::Tcp(connections) = &self.transport else { return };
        let from = connections.peer_of(conn).unwrap_or(ServerId::NONE);
        match is_fatal {
            true => turn.report_protocol_error(from, Phase::Election, what, false),
            false => turn.report_ignored(from, Phase::Election, what),
        }
    }

    /// Handles a notification from a peer.
    pub fn on_notification(
        &mut self,
        turn: &mut Context,
        conn: ConnId,
        notification: &Notification,
    ) {
        let ElectionTransport::Tcp(connections) = &self.transport else { return };
        let Some(from) = connections.peer_of(conn) else { return };
        self.adopt_newer_configs(turn, notification);
        self.record_peer_config(turn, from, &notification.config);
        // ZooKeeper reports the round -1 under a designated leader (`QuorumPeer.updateVote`).
        let round = notification.vote.election_epoch.0.cast_signed().max(0).cast_unsigned();
        let vote = Vote { election_epoch: ElectionEpoch(round), ..notification.vote };
        let ballot = PeerVote { state: notification.state, vote };
        self.on_vote(turn, from, ballot);
        let is_voter = turn.members.quorums().is_voter(from);
        let both_look = ballot.state == PeerState::Looking && self.state() == PeerState::Looking;
        if both_look
            && !is_voter
            && !turn.may_have_lost_data()
            && counts_our_vote(turn, &notification.config)
        {
            self.apply_election_effects(turn, Vec::from([ElectionEffect::SendTo(from)]));
        }
    }

    /// Handles an election datagram. Invalid datagrams are dropped silently.
    pub fn on_datagram(&mut self, turn: &mut Context, from: ServerId, bytes: &Bytes) {
        // A server has no vote to report while it waits for its previous role's writes.
        let Some(vote) = *turn.vote else { return };
        let mine = PeerVote { state: self.state(), vote };
        match &mut self.transport {
            ElectionTransport::Polling => {
                if let Ok(poll) = PollMessage::decode(bytes) {
                    self.on_poll(turn, from, poll, mine);
                }
            }
            ElectionTransport::Udp(messenger) => {
                let Ok(push) = AuthFastMessage::decode(bytes) else { return };
                let now = turn.now.mono;
                if let Some(ballot) =
                    messenger.on_datagram(now, from, push, mine, turn.prng, turn.out)
                {
                    self.on_vote(turn, from, ballot);
                }
            }
            ElectionTransport::Disabled | ElectionTransport::Tcp(_) => {}
        }
    }

    fn on_poll(&mut self, turn: &mut Context, from: ServerId, poll: PollMessage, mine: PeerVote) {
        match poll {
            PollMessage::Ask { xid } => {
                let PeerVote { state, vote } = mine;
                let zxid = match state {
                    PeerState::Looking => vote.zxid,
                    _ => turn.store.last_logged(),
                };
                let vote = Vote { zxid, ..vote };
                turn.event(|| Event::NotificationSent { to: from, state, vote });
                let (sid, leader) = (turn.members.me(), vote.leader);
                let response = PollMessage::Answer { xid, sid, leader, zxid };
                turn.push(Effect::Datagram { to: from, bytes: response.encode() });
            }
            PollMessage::Answer { xid, sid, leader, zxid } => {
                if let RoleState::Looking(Election::Polling(election)) = &mut self.role {
                    let candidate = Candidate { zxid, leader };
                    let effects =
                        election.on_response(turn.now.mono, sid, xid, candidate, turn.out);
                    self.apply_election_effects(turn, effects);
                }
            }
        }
    }
}

/// Running an election.
impl Peer {
    /// Starts an election. The server's vote covers its whole log, committed or not.
    pub(super) fn start_election(&mut self, turn: &mut Context) {
        turn.store.fast_forward();
        if let Some(leader) = turn.handover.appointed.take() {
            return self.take_designated_role(turn, leader);
        }
        turn.stats.elections += 1;
        self.round.0 = self.round.max(self.dropped_round).0.saturating_add(1);
        self.enter_looking(turn);
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            for (sid, entry) in turn.members.former().flat_map(|former| &former.servers) {
                connections.add_unknown_peer(*sid, &entry.election);
            }
        }
        if !matches!(self.transport, ElectionTransport::Polling) {
            self.apply_election_effects(turn, Vec::from([ElectionEffect::SendToAll]));
        }
        while let Some((from, ballot)) = self.queued_votes.pop_front() {
            self.on_vote(turn, from, ballot);
        }
    }

    /// Returns the initial vote: for this server, or for no candidate if it is not a voter.
    fn initial_vote(&self, turn: &Context) -> Vote {
        match turn.effective_role() {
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
            PeerRole::Participant | PeerRole::Observer => Vote::without_candidate(self.round),
        }
    }

    fn enter_looking(&mut self, turn: &mut Context) {
        let (own, me) = (self.initial_vote(turn), turn.members.me());
        let quorums = turn.members.quorums().clone();
        turn.milestone(Event::RoleChanged { role: Role::Looking, leader: None });
        turn.milestone(Event::PhaseEntered { phase: Phase::Election });
        let now = turn.now.mono;
        self.role = RoleState::Looking(match turn.config.election {
            ElectionAlg::Fast => {
                let mut election = FastElection::start(me, quorums, own, now, turn.out);
                election.set_peer_quorums(turn.members.peer_configs().quorums());
                election.set_previous_quorums(
                    turn.members.epoch_configs().iter().map(Ensemble::quorums).collect(),
                );
                election.set_recover_dropped_votes(turn.config.recover_dropped_votes);
                Election::Fast(election)
            }
            ElectionAlg::Polling => {
                let xid = turn.prng.next_u64() as i32;
                let voters = quorums.voters().collect();
                Election::Polling(PollingElection::start(me, voters, own, xid, now, turn.out))
            }
            ElectionAlg::Pushing { .. } => {
                Election::Pushing(AuthFastElection::start(quorums, own, now, turn.out))
            }
        });
        *turn.vote = Some(own);
        self.prepare_read_only(turn);
    }

    fn on_vote(&mut self, turn: &mut Context, from: ServerId, ballot: PeerVote) {
        let effects = self.process_vote(turn, from, ballot);
        if matches!(self.role, RoleState::Looking(_)) {
            self.apply_election_effects(turn, effects);
        }
    }

    /// Processes a vote, from a peer or this server, according to the current role. Returns the
    /// resulting election effects.
    fn process_vote(
        &mut self,
        turn: &mut Context,
        from: ServerId,
        ballot: PeerVote,
    ) -> Vec<ElectionEffect> {
        let PeerVote { state, vote } = ballot;
        let now = turn.now.mono;
        match &mut self.role {
            RoleState::Looking(Election::Fast(_))
                if state == PeerState::Looking && turn.may_have_lost_data() =>
            {
                // A server that may have lost its data does not vote; it waits for a leader.
                let verdict = VoteOutcome::Ignored;
                turn.event(|| Event::NotificationReceived { from, state, vote, verdict });
            }
            RoleState::Looking(Election::Fast(election)) => {
                return election.on_notification(turn.policy, now, from, ballot, turn.out);
            }
            RoleState::Looking(Election::Pushing(election)) => {
                return election.on_notification(turn.policy, now, from, ballot, turn.out);
            }
            RoleState::Leading(_) | RoleState::Learning(_) => {
                // Over UDP no reply is needed, because the ACK already contained this server's
                // vote.
                let is_answered = state == PeerState::Looking && self.transport.uses_connections();
                let verdict =
                    if is_answered { VoteOutcome::Answered } else { VoteOutcome::Ignored };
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
                if self.queued_votes.len() >= NOTIFICATION_QUEUE_LEN {
                    self.queued_votes.pop_front();
                }
                self.queued_votes.push_back((from, ballot));
            }
            RoleState::Looking(Election::Polling(_))
            | RoleState::Standalone(_)
            | RoleState::Halted => {}
        }
        Vec::new()
    }

    pub(super) fn apply_election_effects(
        &mut self,
        turn: &mut Context,
        effects: Vec<ElectionEffect>,
    ) {
        // A poll can change the vote without producing any effect.
        self.publish_proposal(turn);
        let mut effects = VecDeque::from(effects);
        while let Some(effect) = effects.pop_front() {
            let Some(proposal) = self.publish_proposal(turn) else { return };
            match effect {
                ElectionEffect::SendToAll => {
                    // Execute the effects of this server's own vote before the remaining ones.
                    for effect in self.notify_voters(turn, proposal).into_iter().rev() {
                        effects.push_front(effect);
                    }
                    self.publish_proposal(turn);
                }
                ElectionEffect::SendTo(sid) => self.notify(turn, sid, proposal),
                ElectionEffect::Nudge if self.has_delivered() => {
                    effects.push_front(ElectionEffect::SendToAll)
                }
                ElectionEffect::Nudge => self.connect_all(turn),
                ElectionEffect::Poll { whom, xid } => {
                    let bytes = PollMessage::Ask { xid }.encode();
                    turn.push(Effect::Datagram { to: whom, bytes });
                }
                ElectionEffect::Elected(vote) => self.take_role(turn, vote),
            }
        }
    }

    /// Copies the election's proposal to the vote that this server reports, and returns it.
    fn publish_proposal(&mut self, turn: &mut Context) -> Option<Vote> {
        let RoleState::Looking(election) = &self.role else { return None };
        let proposal = election.proposal();
        self.round = proposal.election_epoch;
        *turn.vote = Some(proposal);
        Some(proposal)
    }

    /// Returns whether the send queue to at least one peer is empty.
    fn has_delivered(&self) -> bool {
        let ElectionTransport::Tcp(connections) = &self.transport else { return false };
        connections.has_delivered()
    }

    fn connect_all(&mut self, turn: &mut Context) {
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            connections.connect_all(turn.opened, turn.out);
        }
    }

    /// Sends `vote` to every voter and to every server in a peer's configuration, then counts it
    /// locally like any other vote.
    fn notify_voters(&mut self, turn: &mut Context, vote: Vote) -> Vec<ElectionEffect> {
        let (me, quorums) = (turn.members.me(), turn.members.quorums());
        let others = quorums.voters().chain(turn.members.peer_configs().server_ids());
        let others: SortedSet<ServerId> = others.filter(|sid| *sid != me).collect();
        for sid in others.iter().copied() {
            self.notify(turn, sid, vote);
        }
        if !turn.members.quorums().is_voter(me) {
            return Vec::new();
        }
        self.process_vote(turn, me, PeerVote { state: PeerState::Looking, vote })
    }

    fn notify(&mut self, turn: &mut Context, to: ServerId, vote: Vote) {
        let state = self.state();
        let config = match self.transport.uses_connections() {
            true => Bytes::from(self.advertised_config(turn).to_text()),
            false => Bytes::new(),
        };
        match &mut self.transport {
            ElectionTransport::Tcp(connections) => {
                turn.event(|| Event::NotificationSent { to, state, vote });
                let proposed = turn.members.next().filter(|_| state == PeerState::Looking);
                let next = proposed.map(|next| next.to_text().into()).unwrap_or_default();
                let message = Notification { next, ..Notification::new(state, vote, config) };
                connections.send(to, message.encode(), turn.opened, turn.out);
            }
            ElectionTransport::Udp(messenger) => {
                messenger.send(to, PeerVote { state, vote }, turn.now.mono, turn.out);
            }
            ElectionTransport::Disabled | ElectionTransport::Polling => {}
        }
    }

    /// Returns the configuration to include in notifications. If the local configuration does not
    /// list the leader, the leader's configuration is sent instead, so that peers can find its
    /// address.
    fn advertised_config<'a>(&self, turn: &'a Context) -> &'a Ensemble {
        let own = turn.members.ensemble();
        let RoleState::Learning(learner) = &self.role else { return own };
        match own.server_entry(turn.members.next(), learner.leader()) {
            Some(_) => own,
            None => turn.members.peer_configs().config_of(learner.leader()).unwrap_or(own),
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
    /// A proposed configuration is also adopted if it is newer than this server's last transaction.
    /// ZooKeeper does not do this, so servers that have seen the proposal and servers that have not
    /// can deadlock without a quorum.
    fn adopt_newer_configs(&mut self, turn: &mut Context, notification: &Notification) {
        if !turn.config.rules.reconfig || !matches!(self.role, RoleState::Looking(_)) {
            return;
        }
        let mut learned =
            parse_config(&notification.config).is_some_and(|config| turn.activate(config));
        let last_seen = turn.members.last_seen().version;
        let after = turn.store.last_logged().max(Zxid(last_seen));
        if let Some(next) =
            parse_config(&notification.next).filter(|next| Zxid(next.version) > after)
        {
            turn.set_last_seen_config(next);
            learned = true;
        }
        if learned {
            self.start_election(turn);
        }
    }

    /// Records the configuration that a peer includes in its notifications.
    fn record_peer_config(&mut self, turn: &mut Context, from: ServerId, config: &[u8]) {
        // Skip parsing in the common case that the configurations are identical.
        let is_identical = || config == turn.members.ensemble().to_text().as_bytes();
        if !turn.members.peer_configs().contains(from) && is_identical() {
            return;
        }
        if !turn.members.record_peer_config(from, parse_config(config)) {
            return;
        }
        let peer_configs = turn.members.peer_configs();
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            for sid in peer_configs.server_ids() {
                if let Some(line) = peer_configs.entry_of(sid) {
                    connections.add_unknown_peer(sid, &line.election);
                }
            }
        }
        if let RoleState::Looking(Election::Fast(election)) = &mut self.role {
            election.set_peer_quorums(peer_configs.quorums());
        }
    }

    /// Updates the election connections after a configuration change.
    pub(crate) fn update_election_connections(&mut self, turn: &mut Context) {
        let ElectionTransport::Tcp(connections) = &mut self.transport else { return };
        let Membership { ensemble, next, own, .. } = turn.members.membership();
        if let (Some(current), Some(own)) = (ensemble, own)
            && turn.config.rules.reconfig
            && connections.config_versions()
                != (current.version, next.as_ref().map(|next| next.version))
        {
            connections.reconfigure(own, current, next.as_ref(), turn.opened, turn.out);
        }
    }

    /// Takes a role under the leader designated by a reconfiguration, without an election.
    fn take_designated_role(&mut self, turn: &mut Context, leader: ServerId) {
        turn.milestone(Event::LeaderDesignated { leader });
        let zxid = turn.store.last_logged();
        let (election_epoch, peer_epoch) = (self.round, turn.store.epochs().current);
        self.begin_role(turn, Vote { leader, zxid, election_epoch, peer_epoch });
    }

    fn take_role(&mut self, turn: &mut Context, vote: Vote) {
        if turn.members.entry_of(vote.leader).is_none() && vote.leader != turn.members.me() {
            // The leader's address is unknown. Either it is outside the configuration and does not
            // advertise one, as before 3.5, or it has disconnected and the election must restart.
            match &self.role {
                RoleState::Looking(Election::Fast(election))
                    if !election.is_led_by(vote.leader) =>
                {
                    return self.start_election(turn);
                }
                _ => return,
            }
        }
        self.end_read_only(turn);
        turn.milestone(Event::Elected { vote });
        self.round = vote.election_epoch;
        self.begin_role(turn, vote);
    }

    fn begin_role(&mut self, turn: &mut Context, vote: Vote) {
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
fn counts_our_vote(turn: &Context, config: &[u8]) -> bool {
    let peer_config = parse_config(config).filter(|config| !config.servers.is_empty());
    peer_config.is_none_or(|config| config.is_voter(turn.members.me()))
}

fn parse_config(config: &[u8]) -> Option<Ensemble> {
    let config = Ensemble::parse_received(core::str::from_utf8(config).ok()?).ok()?;
    Some(config).filter(|config| !config.servers.is_empty())
}
