//! A server whose recovery discarded transactions does not help to elect a leader that lacks them.

use zablab_core::storage::RecoverySummary;
use zablab_core::storage::mark::HistoryMark;

use super::member_lists::{LAST, history};
use super::*;

const DISCARDED: Zxid = Zxid::new(Epoch(1), 9);

/// Returns server 1, whose log ends at `LAST` and once reached `DISCARDED`.
fn damaged() -> Server {
    let (mut server, _) = Server::start(1);
    let config = ServerConfig::parse(ZOO_CFG, Some("1")).expect("valid zoo.cfg");
    server.endpoint = Endpoint::new(config.membership, config.core, history(None), 1);
    let mut summary = RecoverySummary::default();
    summary.discarded = Some(HistoryMark::new(Epoch(1), DISCARDED));
    server.endpoint.set_recovery_summary(summary);
    server.handle_input(Input::Start);
    assert!(server.events.contains(&Event::VoteWithheld { last: LAST, discarded: DISCARDED }));
    server
}

fn vote(state: PeerState, leader: i64, zxid: Zxid) -> Notification {
    let (election_epoch, peer_epoch) = (ElectionEpoch(1), Epoch(1));
    let vote = Vote { leader: ServerId(leader), zxid, election_epoch, peer_epoch };
    Notification::new(state, vote, Bytes::new())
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
    let names_candidate = |effects: &[Effect]| {
        let real = vote(PeerState::Looking, 2, LAST).encode();
        effects.iter().any(|effect| match effect {
            // Compare the state and the vote, between the frame length and the configuration.
            Effect::Send { message, .. } => message.clone().into_bytes()[4..40] == real[4..40],
            _ => false,
        })
    };
    let mut server = damaged();
    assert!(!names_candidate(&server.notify(2, &vote(PeerState::Looking, 2, LAST))));
    let abstention = Vote::without_candidate(ElectionEpoch(1));
    let abstention = Notification::new(PeerState::Looking, abstention, Bytes::new());
    assert!(names_candidate(&server.notify(3, &abstention)));
    assert_eq!(server.outcome(), None);
    server.notify(3, &vote(PeerState::Looking, 2, LAST));
    assert_eq!(server.outcome(), Some(2), "all voters agree");
}
