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

use super::{Peer, RoleState, old_revisions};
use crate::config::{Config, ElectionAlg, Ensemble, HostPort, Membership, PeerRole};
use crate::election::auth_fast::AuthFastElection;
use crate::election::connections::ElectionConnections;
use crate::election::fast::FastElection;
use crate::election::polling::{Candidate, PollingElection};
use crate::election::udp_messenger::UdpMessenger;
use crate::election::{Election, ElectionEffect, PeerVote};
use crate::injected_bugs::ExtraBug;
use crate::limits::NOTIFICATION_QUEUE_LEN;
use crate::process::Effect;
use crate::server::Context;
use crate::trace::{Event, Phase, Role, VoteOutcome};
use crate::types::{ConnId, ElectionEpoch, Epoch, MonoTime, ServerId};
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
}

impl Peer {
    /// See [`ElectionConnections::advertised_with`].
    pub(crate) fn advertised_with(&self, first: &HostPort) -> &[HostPort] {
        let ElectionTransport::Tcp(connections) = &self.transport else { return &[] };
        connections.advertised_with(first)
    }
}

/// Input from the election port.
impl Peer {
    /// Handles an established outgoing election connection.
    pub fn on_election_connected(&mut self, ctx: &mut Context, conn: ConnId) {
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            connections.on_connected(conn, ctx.out);
        }
    }

    /// Handles the initial message on an incoming election connection.
    pub fn on_initial_message(
        &mut self,
        ctx: &mut Context,
        conn: ConnId,
        initial: &InitialMessage,
    ) {
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            let allow_unknown = ctx.members.accepts_unknown_peers();
            connections.on_initial_message(conn, initial, allow_unknown, ctx.opened, ctx.out);
        }
    }

    /// Handles a closed election connection.
    pub fn on_election_disconnected(&mut self, ctx: &mut Context, conn: ConnId) {
        let ElectionTransport::Tcp(connections) = &mut self.transport else { return };
        let Some(sid) = connections.on_disconnected(conn) else { return };
        ctx.members.forget_peer_config(sid);
    }

    /// Reports undecodable input on an election connection.
    pub fn on_election_error(&self, ctx: &mut Context, conn: ConnId, what: &str, is_fatal: bool) {
        let ElectionTransport::Tcp(connections) = &self.transport else { return };
        let from = connections.peer_of(conn).unwrap_or(ServerId::NONE);
        match is_fatal {
            true => ctx.report_protocol_error(from, Phase::Election, what, false),
            false => ctx.report_ignored(from, Phase::Election, what),
        }
    }

    /// Handles a notification from a peer.
    pub fn on_notification(
        &mut self,
        ctx: &mut Context,
        conn: ConnId,
        notification: &Notification,
    ) {
        let ElectionTransport::Tcp(connections) = &mut self.transport else { return };
        let Some(from) = connections.peer_of(conn) else { return };
        self.adopt_newer_configs(ctx, notification);
        // Skip parsing in the common case that the configurations are identical.
        let differs = ctx.members.ensemble_text() != &notification.config;
        ctx.compare_member_lists(
            from,
            differs.then(|| parse_config(&notification.config)).flatten(),
        );
        // ZooKeeper reports the round -1 under a designated leader (`QuorumPeer.updateVote`).
        let round = notification.vote.election_epoch.0.cast_signed().max(0).cast_unsigned();
        let vote = Vote { election_epoch: ElectionEpoch(round), ..notification.vote };
        let ballot = PeerVote { state: notification.state, vote };
        self.on_vote(ctx, from, ballot);
        let is_voter = ctx.members.quorums().is_voter(from);
        let both_look = ballot.state == PeerState::Looking && self.state() == PeerState::Looking;
        if both_look
            && !is_voter
            && !ctx.may_have_lost_data()
            && peer_counts_local_vote(ctx, &notification.config)
        {
            self.apply_election_effects(ctx, Vec::from([ElectionEffect::SendTo(from)]));
        }
    }

    /// Handles an election datagram. Invalid datagrams are dropped silently.
    pub fn on_datagram(&mut self, ctx: &mut Context, from: ServerId, bytes: &Bytes) {
        // Datagrams are dropped while a server waits for its previous role's writes.
        let Some(vote) = *ctx.vote else { return };
        let own_vote = PeerVote { state: self.state(), vote };
        match &mut self.transport {
            ElectionTransport::Polling => {
                if let Ok(poll) = PollMessage::decode(bytes) {
                    self.on_poll(ctx, from, poll, own_vote);
                }
            }
            ElectionTransport::Udp(messenger) => {
                let Ok(push) = AuthFastMessage::decode(bytes) else { return };
                let now = ctx.now.mono;
                if let Some(ballot) =
                    messenger.on_datagram(now, from, push, own_vote, ctx.prng, ctx.out)
                {
                    self.on_vote(ctx, from, ballot);
                }
            }
            ElectionTransport::Disabled | ElectionTransport::Tcp(_) => {}
        }
    }

    fn on_poll(
        &mut self,
        ctx: &mut Context,
        from: ServerId,
        poll: PollMessage,
        own_vote: PeerVote,
    ) {
        match poll {
            PollMessage::Ask { xid } => {
                let PeerVote { state, vote } = own_vote;
                let zxid = match state {
                    PeerState::Looking => vote.zxid,
                    _ => ctx.store.last_zxid(),
                };
                let vote = Vote { zxid, ..vote };
                ctx.event(|| Event::NotificationSent { to: from, state, vote });
                let (sid, leader) = (ctx.members.me(), vote.leader);
                let response = PollMessage::Answer { xid, sid, leader, zxid };
                ctx.push(Effect::Datagram { to: from, bytes: response.encode() });
            }
            PollMessage::Answer { xid, sid, leader, zxid } => {
                if let RoleState::Looking(Election::Polling(election)) = &mut self.role {
                    let candidate = Candidate { zxid, leader };
                    let effects = election.on_response(ctx.now.mono, sid, xid, candidate, ctx.out);
                    self.apply_election_effects(ctx, effects);
                }
            }
        }
    }
}

/// Running an election.
impl Peer {
    /// Starts an election. The server's vote covers its whole log, committed or not.
    pub(super) fn start_election(&mut self, ctx: &mut Context) {
        ctx.store.fast_forward();
        if let Some(leader) = ctx.handover.appointed.take() {
            return self.take_designated_role(ctx, leader);
        }
        ctx.stats.elections += 1;
        self.round.0 = self.dropped_votes.start_election(self.round).0.saturating_add(1);
        self.enter_looking(ctx);
        if !matches!(self.transport, ElectionTransport::Polling) {
            self.apply_election_effects(ctx, Vec::from([ElectionEffect::SendToAll]));
        }
        while let Some((from, ballot)) = self.queued_votes.pop_front() {
            self.on_vote(ctx, from, ballot);
        }
    }

    /// Returns the initial vote: for this server, or for no candidate if it is not a voter.
    fn initial_vote(&self, ctx: &Context) -> Vote {
        // A voter of only the proposed configuration is not a candidate (`getInitId`).
        let is_candidate = ctx.members.is_voter() || old_revisions::is_proposed_candidate(ctx);
        match ctx.effective_role() {
            PeerRole::Participant if is_candidate => Vote {
                leader: ctx.members.me(),
                zxid: ctx.store.last_zxid(),
                election_epoch: self.round,
                peer_epoch: match ctx.config.election {
                    ElectionAlg::Fast => ctx.store.epochs().current,
                    // These algorithms do not transmit the epoch.
                    ElectionAlg::Polling | ElectionAlg::Pushing { .. } => Epoch(0),
                },
            },
            PeerRole::Participant | PeerRole::Observer => Vote::without_candidate(self.round),
        }
    }

    fn enter_looking(&mut self, ctx: &mut Context) {
        let (own, me) = (self.initial_vote(ctx), ctx.members.me());
        let quorums = ctx.members.quorums().clone();
        ctx.milestone(Event::RoleChanged { role: Role::Looking, leader: None });
        ctx.milestone(Event::PhaseEntered { phase: Phase::Election });
        let now = ctx.now.mono;
        self.role = RoleState::Looking(match ctx.config.election {
            ElectionAlg::Fast => {
                let mut election = FastElection::start(me, quorums, own, now, ctx.out);
                election.has_cyclic_order = ctx.has_extra_bug(ExtraBug::CyclicVoteOrder);
                Election::Fast(election)
            }
            ElectionAlg::Polling => {
                let xid = ctx.prng.next_u64() as i32;
                let voters = quorums.voters().collect();
                Election::Polling(PollingElection::start(me, voters, own, xid, now, ctx.out))
            }
            ElectionAlg::Pushing { .. } => {
                Election::Pushing(AuthFastElection::start(quorums, own, now, ctx.out))
            }
        });
        *ctx.vote = Some(own);
        self.prepare_read_only(ctx);
    }

    fn on_vote(&mut self, ctx: &mut Context, from: ServerId, ballot: PeerVote) {
        let effects = self.process_vote(ctx, from, ballot);
        self.apply_election_effects(ctx, effects);
    }

    /// Processes a vote, from a peer or this server, according to the current role. Returns the
    /// resulting election effects.
    fn process_vote(
        &mut self,
        ctx: &mut Context,
        from: ServerId,
        ballot: PeerVote,
    ) -> Vec<ElectionEffect> {
        let PeerVote { state, vote } = ballot;
        let now = ctx.now.mono;
        match &mut self.role {
            // A server that may have lost its data does not vote; it waits for a leader.
            RoleState::Looking(Election::Fast(_))
                if state == PeerState::Looking && ctx.may_have_lost_data() =>
            {
                let verdict = VoteOutcome::Ignored;
                ctx.milestone(Event::NotificationReceived { from, state, vote, verdict });
            }
            RoleState::Looking(Election::Fast(election)) => {
                if !ctx.config.revision.matches_zookeeper() {
                    return self.dropped_votes.on_notification(ctx, election, from, ballot);
                }
                return election.on_notification(ctx.bugs(), now, from, ballot, ctx.out);
            }
            RoleState::Looking(Election::Pushing(election)) => {
                return election.on_notification(ctx.bugs(), now, from, ballot, ctx.out);
            }
            RoleState::Leading(_)
            | RoleState::Learning(_)
            | RoleState::Settling { previous: Some(_), .. } => {
                // Over UDP, the ACK has already carried this server's vote.
                let is_answered = state == PeerState::Looking && self.transport.uses_connections();
                let verdict =
                    if is_answered { VoteOutcome::Answered } else { VoteOutcome::Ignored };
                ctx.milestone(Event::NotificationReceived { from, state, vote, verdict });
                if is_answered
                    && let Some(own) = ctx.vote.or(self.previous_vote().map(|it| it.vote))
                {
                    self.dropped_votes.on_answered(ctx, from, vote);
                    self.notify(ctx, from, own);
                }
            }
            RoleState::Settling { .. } => {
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
        ctx: &mut Context,
        effects: Vec<ElectionEffect>,
    ) {
        let mut effects = VecDeque::from(effects);
        // Publishing comes first, because a poll can change the vote without any effect.
        while let Some(proposal) = self.publish_proposal(ctx)
            && let Some(effect) = effects.pop_front()
        {
            match effect {
                ElectionEffect::SendToAll => {
                    // Execute the effects of this server's own vote before the remaining ones.
                    for effect in self.notify_voters(ctx, proposal).into_iter().rev() {
                        effects.push_front(effect);
                    }
                }
                ElectionEffect::SendTo(sid) => self.notify(ctx, sid, proposal),
                ElectionEffect::Nudge if self.has_delivered() => {
                    effects.push_front(ElectionEffect::SendToAll)
                }
                ElectionEffect::Nudge => self.connect_all(ctx),
                ElectionEffect::Poll { whom, xid } => {
                    let bytes = PollMessage::Ask { xid }.encode();
                    ctx.push(Effect::Datagram { to: whom, bytes });
                }
                ElectionEffect::Elected(vote) => self.take_role(ctx, vote),
            }
        }
    }

    /// Copies the election's proposal to the vote that this server reports, and returns it.
    fn publish_proposal(&mut self, ctx: &mut Context) -> Option<Vote> {
        let RoleState::Looking(election) = &self.role else { return None };
        let proposal = election.proposal();
        self.round = proposal.election_epoch;
        *ctx.vote = Some(proposal);
        Some(proposal)
    }

    /// Returns whether the send queue to at least one peer is empty.
    fn has_delivered(&self) -> bool {
        let ElectionTransport::Tcp(connections) = &self.transport else { return false };
        connections.has_delivered()
    }

    fn connect_all(&mut self, ctx: &mut Context) {
        if let ElectionTransport::Tcp(connections) = &mut self.transport {
            connections.connect_all(ctx.opened, ctx.out);
        }
    }

    /// Sends `vote` to every other voter, then counts it locally like any other vote.
    fn notify_voters(&mut self, ctx: &mut Context, vote: Vote) -> Vec<ElectionEffect> {
        let me = ctx.members.me();
        let others: Vec<ServerId> = ctx.members.quorums().voters().filter(|it| *it != me).collect();
        for sid in others {
            self.notify(ctx, sid, vote);
        }
        if !ctx.members.quorums().is_voter(me) {
            return Vec::new();
        }
        self.process_vote(ctx, me, PeerVote { state: PeerState::Looking, vote })
    }

    fn notify(&mut self, ctx: &mut Context, to: ServerId, vote: Vote) {
        let state = self.state();
        match &mut self.transport {
            ElectionTransport::Tcp(connections) => {
                ctx.event(|| Event::NotificationSent { to, state, vote });
                let next = old_revisions::proposed_config_to_send(ctx, state);
                let config = ctx.members.ensemble_text().clone();
                let message = Notification { next, ..Notification::new(state, vote, config) };
                connections.send(to, message.encode(), ctx.opened, ctx.out);
            }
            ElectionTransport::Udp(messenger) => {
                messenger.send(to, PeerVote { state, vote }, ctx.now.mono, ctx.out);
            }
            ElectionTransport::Disabled | ElectionTransport::Polling => {}
        }
    }

    fn previous_vote(&self) -> Option<PeerVote> {
        if let RoleState::Settling { previous, .. } = self.role { previous } else { None }
    }

    /// Returns the state that this server reports in notifications.
    pub(super) fn state(&self) -> PeerState {
        match self.role() {
            Role::Leading => PeerState::Leading,
            Role::Following => PeerState::Following,
            Role::Observing => PeerState::Observing,
            Role::Settling if let Some(previous) = self.previous_vote() => previous.state,
            Role::Settling | Role::Looking | Role::Standalone | Role::Halted => PeerState::Looking,
        }
    }

    /// Adopts a newer configuration from a notification while LOOKING, and restarts the election. A
    /// configuration that is active on any server is committed.
    fn adopt_newer_configs(&mut self, ctx: &mut Context, notification: &Notification) {
        if !ctx.config.rules.reconfig || !matches!(self.role, RoleState::Looking(_)) {
            return;
        }
        let mut learned =
            parse_config(&notification.config).is_some_and(|config| ctx.activate(config));
        learned |= old_revisions::adopt_proposed_config(ctx, parse_config(&notification.next));
        if learned {
            self.start_election(ctx);
        }
    }

    /// Updates the election connections after a configuration change.
    pub(crate) fn update_election_connections(&mut self, ctx: &mut Context) {
        let ElectionTransport::Tcp(connections) = &mut self.transport else { return };
        let Membership { ensemble, next, own, .. } = ctx.members.membership();
        if let (Some(current), Some(own)) = (ensemble, own)
            && ctx.config.rules.reconfig
            && connections.config_versions()
                != (current.version, next.as_ref().map(|next| next.version))
        {
            connections.reconfigure(own, current, next.as_ref(), ctx.opened, ctx.out);
        }
    }

    /// Takes a role under the leader designated by a reconfiguration, without an election.
    fn take_designated_role(&mut self, ctx: &mut Context, leader: ServerId) {
        ctx.milestone(Event::LeaderDesignated { leader });
        let zxid = ctx.store.last_zxid();
        let (election_epoch, peer_epoch) = (self.round, ctx.store.epochs().current);
        self.begin_role(ctx, Vote { leader, zxid, election_epoch, peer_epoch });
    }

    fn take_role(&mut self, ctx: &mut Context, vote: Vote) {
        self.end_read_only(ctx);
        ctx.milestone(Event::Elected { vote });
        self.round = vote.election_epoch;
        self.begin_role(ctx, vote);
    }

    fn begin_role(&mut self, ctx: &mut Context, vote: Vote) {
        *ctx.vote = Some(vote);
        if vote.leader == ctx.members.me() {
            ctx.milestone(Event::RoleChanged { role: Role::Leading, leader: Some(vote.leader) });
            self.role = RoleState::Leading(Leader::start(ctx));
        } else {
            let learner = Learner::start(ctx, vote.leader);
            self.enter_role(ctx, RoleState::Learning(Box::new(learner)));
        }
    }
}

/// Returns whether a peer with configuration `config` counts this server's vote. Two servers that
/// do not count each other must not reply, or they would exchange replies forever.
fn peer_counts_local_vote(ctx: &Context, config: &[u8]) -> bool {
    parse_config(config).is_none_or(|config| config.is_voter(ctx.members.me()))
}

/// Parses a configuration that a peer has sent. Returns `None` if it is invalid or empty.
fn parse_config(config: &[u8]) -> Option<Ensemble> {
    let config = Ensemble::parse_received(core::str::from_utf8(config).ok()?).ok()?;
    Some(config).filter(|config| !config.servers.is_empty())
}
