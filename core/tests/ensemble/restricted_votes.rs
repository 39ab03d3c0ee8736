//! A server whose recovery discarded transactions does not help to elect a leader that lacks them.

use std::collections::BTreeMap;

use zablab_core::storage::RecoverySummary;
use zablab_core::storage::mark::HistoryMark;

use super::member_lists::{LAST, history};
use super::*;

const DISCARDED: Zxid = Zxid::new(Epoch(1), 9);

/// Server 1, whose log ends at `LAST` and once reached `DISCARDED`.
struct Damaged {
    server: Server,
    /// Each peer's election connection, and the number of bytes sent on it.
    links: BTreeMap<i64, (ConnId, u64)>,
}

impl Damaged {
    fn connect(&mut self, from: i64) {
        let conn = self.server.accept(PortKind::Election);
        self.links.insert(from, (conn, 0));
        self.receive(conn, initial_message(from, &format!("host{from}")));
    }

    fn notify(&mut self, from: i64, notification: &Notification) -> Vec<Effect> {
        self.receive(self.links[&from].0, notification.encode())
    }

    /// Also reports all output as flushed, so that the next notification is sent at once.
    fn receive(&mut self, conn: ConnId, bytes: Bytes) -> Vec<Effect> {
        let mut effects = self.server.bytes(conn, bytes);
        for (link, sent) in self.links.values_mut() {
            let mut flushed = 0;
            while flushed < effects.len() {
                for effect in &effects[flushed..] {
                    if let Effect::Send { conn, message } = effect
                        && conn == link
                    {
                        *sent += message.size() as u64;
                    }
                }
                flushed = effects.len();
                effects.extend(
                    self.server.handle_input(Input::Drained { conn: *link, through: *sent }),
                );
            }
        }
        effects
    }

    /// Connects to the leader that `elected` dials, and returns the currentEpoch in its ACKEPOCH.
    fn promise(&mut self, elected: &[Effect]) -> Option<Epoch> {
        let [(conn, _)] = dialed(elected, PortKind::Quorum)[..] else { panic!("{elected:?}") };
        self.server.open_connection(conn, PortKind::Quorum);
        let info = LeaderInfo { protocol_version: PROTOCOL_VERSION }.encode();
        let epoch = Zxid::new(Epoch(2), 0);
        let effects = self.server.packet(conn, PacketKind::LeaderInfo, epoch, Some(info));
        let ack = packets(&effects, conn).pop().expect("ACKEPOCH");
        AckEpoch::decode(ack.data.expect("data")).expect("valid ACKEPOCH").current_epoch
    }

    fn outcome(&mut self) -> Option<i64> {
        self.server.outcome()
    }
}

/// Both peers have sent a first message, so their next ones are known to be current.
fn damaged() -> Damaged {
    let (mut server, _) = Server::start(1);
    let config = ServerConfig::parse(ZOO_CFG, Some("1")).expect("valid zoo.cfg");
    server.endpoint = Endpoint::new(config.membership, config.core, history(None), 1);
    let mut summary = RecoverySummary::default();
    summary.discarded = Some(HistoryMark::new(Epoch(1), DISCARDED));
    server.endpoint.set_recovery_summary(summary);
    server.handle_input(Input::Start);
    assert!(server.events.contains(&Event::VoteWithheld { last: LAST, discarded: DISCARDED }));
    let mut damaged = Damaged { server, links: BTreeMap::new() };
    let no_vote = Vote::without_candidate(ElectionEpoch(0));
    for from in [2, 3] {
        damaged.connect(from);
        damaged.notify(from, &Notification::new(PeerState::Following, no_vote, Bytes::new()));
    }
    damaged
}

fn vote(state: PeerState, leader: i64, zxid: Zxid) -> Notification {
    let (election_epoch, peer_epoch) = (ElectionEpoch(1), Epoch(1));
    let vote = Vote { leader: ServerId(leader), zxid, election_epoch, peer_epoch };
    Notification::new(state, vote, Bytes::new())
}

/// Returns whether any notification among `effects` proposes a server.
fn names_candidate(effects: &[Effect]) -> bool {
    effects.iter().any(|effect| match effect {
        // The candidate's id follows the frame length and the state.
        Effect::Send { message, .. } => message.clone().into_bytes()[8..15] == [0; 7],
        _ => false,
    })
}

#[test]
fn a_quorum_is_enough_only_for_a_candidate_with_the_discarded_transactions() {
    for (zxid, leader) in [(LAST, None), (Zxid(DISCARDED.0 - 1), None), (DISCARDED, Some(2))] {
        let mut server = damaged();
        server.notify(2, &vote(PeerState::Looking, 2, zxid));
        assert_eq!(server.outcome(), leader, "{zxid}");
    }
}

#[test]
fn its_own_vote_does_not_confirm_a_leader() {
    let mut server = damaged();
    server.notify(2, &vote(PeerState::Looking, 2, LAST));
    server.notify(2, &vote(PeerState::Leading, 2, LAST));
    assert_eq!(server.outcome(), None);
    server.notify(3, &vote(PeerState::Following, 2, LAST));
    assert_eq!(server.outcome(), Some(2), "a quorum without this server has elected it");
}

#[test]
fn it_names_no_candidate_until_all_voters_take_part() {
    let mut server = damaged();
    assert!(!names_candidate(&server.notify(2, &vote(PeerState::Looking, 2, LAST))));
    let abstention = Vote::without_candidate(ElectionEpoch(1));
    let abstention = Notification::new(PeerState::Looking, abstention, Bytes::new());
    assert!(names_candidate(&server.notify(3, &abstention)));
    assert_eq!(server.outcome(), None);
    server.notify(3, &vote(PeerState::Looking, 2, LAST));
    assert_eq!(server.outcome(), Some(2), "all voters agree");
}

#[test]
fn votes_from_before_its_restart_do_not_make_it_the_leader() {
    let stale = [
        (PeerState::Following, Zxid::new(Epoch(0), 3)),
        (PeerState::Following, LAST),
        (PeerState::Looking, DISCARDED),
    ];
    for (state, zxid) in stale {
        let mut server = damaged();
        for _ in 0..2 {
            server.notify(2, &vote(state, 1, zxid));
            server.notify(3, &vote(state, 1, zxid));
            assert_eq!(server.outcome(), None, "{state:?} {zxid}");
        }
    }
}

/// Otherwise the other servers would keep electing a server that cannot accept.
#[test]
fn a_new_round_waits_for_all_voters_again() {
    let mut server = damaged();
    let older = Zxid(LAST.0 - 1);
    assert!(!names_candidate(&server.notify(2, &vote(PeerState::Looking, 2, older))));
    assert!(names_candidate(&server.notify(3, &vote(PeerState::Looking, 3, older))));
    let mut next_round = vote(PeerState::Looking, 2, older);
    next_round.vote.election_epoch = ElectionEpoch(2);
    assert!(!names_candidate(&server.notify(2, &next_round)));
}

#[test]
fn a_voter_that_decides_before_the_last_vote_arrives_still_counts() {
    let mut server = damaged();
    server.notify(2, &vote(PeerState::Looking, 1, LAST));
    server.notify(2, &vote(PeerState::Following, 1, LAST));
    server.notify(3, &vote(PeerState::Looking, 1, LAST));
    assert_eq!(server.outcome(), Some(1));
}

#[test]
fn a_repeated_vote_of_a_settled_server_does_not_count() {
    for is_answered_last in [false, true] {
        let mut server = damaged();
        let mut answers =
            [(2, vote(PeerState::Following, 3, LAST)), (3, vote(PeerState::Looking, 1, LAST))];
        answers.rotate_left(is_answered_last.into());
        server.notify(2, &vote(PeerState::Looking, 1, LAST));
        for (from, notification) in &answers {
            server.notify(*from, notification);
        }
        assert_eq!(server.outcome(), None, "{is_answered_last}");
    }
}

#[test]
fn the_first_vote_on_a_connection_counts_only_if_it_is_cast_again_in_a_later_round() {
    let in_round = |round| {
        let mut notification = vote(PeerState::Looking, 3, LAST);
        notification.vote.election_epoch = ElectionEpoch(round);
        notification
    };
    let mut server = damaged();
    for round in [1, 7] {
        server.notify(3, &in_round(round));
        server.connect(2);
        server.notify(2, &in_round(round));
        assert_eq!(server.outcome(), None, "round {round}");
    }
    server.notify(3, &in_round(8));
    server.notify(2, &in_round(8));
    assert_eq!(server.outcome(), Some(3));
}

/// The other servers would ignore a withheld vote, and stay in the old round.
#[test]
fn the_round_after_a_repeated_vote_does_not_wait_for_all_voters_again() {
    let mut server = damaged();
    server.notify(3, &vote(PeerState::Looking, 3, LAST));
    server.connect(2);
    assert!(names_candidate(&server.notify(2, &vote(PeerState::Looking, 3, LAST))));
}

/// Its own LOOKING vote may have made the others lead and follow, although one of them is ahead.
#[test]
fn its_ackepoch_counts_only_for_a_leader_that_it_could_have_elected() {
    for (zxid, counts) in [(LAST, false), (DISCARDED, true)] {
        let mut server = damaged();
        server.notify(2, &vote(PeerState::Following, 3, zxid));
        let elected = server.notify(3, &vote(PeerState::Leading, 3, zxid));
        assert_eq!(server.promise(&elected).is_some(), counts, "{zxid}");
    }
    let mut server = damaged();
    server.notify(2, &vote(PeerState::Looking, 3, LAST));
    server.notify(3, &vote(PeerState::Looking, 3, LAST));
    let elected = server.server.wait_ms(200);
    assert!(server.promise(&elected).is_some(), "all voters agree");
}

/// Otherwise the sender stays in its round, and a quorum with this server has no leader.
#[test]
fn a_candidate_with_the_discarded_transactions_is_adopted_from_an_older_round() {
    let in_round = |round, zxid| {
        let mut notification = vote(PeerState::Looking, 2, zxid);
        notification.vote.election_epoch = ElectionEpoch(round);
        notification
    };
    let mut server = damaged();
    server.notify(2, &in_round(5, Zxid(LAST.0 - 1)));
    assert!(!names_candidate(&server.notify(2, &in_round(1, LAST))));
    assert!(names_candidate(&server.notify(2, &in_round(1, DISCARDED))));
    assert_eq!(server.outcome(), None, "the old vote does not count");
    server.notify(2, &in_round(5, DISCARDED));
    assert_eq!(server.outcome(), Some(2));
}
