//! A server with a history follows only a leader that a quorum of its own or its recorded member
//! list supports.

use zablab_core::config::Ensemble;

use super::*;

/// The last zxid of the server under test.
pub(super) const LAST: Zxid = Zxid::new(Epoch(1), 5);

fn list(voters: &[i64]) -> Ensemble {
    let line = |sid: &i64| format!("server.{sid}=host{sid}:2888:3888\n");
    Ensemble::parse(&voters.iter().map(line).collect::<String>()).expect("valid configuration")
}

fn versioned(voters: &[i64], version: Zxid) -> Ensemble {
    Ensemble { version: version.0, ..list(voters) }
}

/// Returns the recovered state of a server whose last leader had the list `recorded`, if any.
pub(super) fn history(recorded: Option<&[i64]>) -> Recovered {
    let state = Recovered::from_snapshot(Database { last_zxid: LAST, ..Database::initial() });
    Recovered { led_by: recorded.map(list).into_iter().collect(), ..state }
}

fn ids(sids: &[i64]) -> Vec<ServerId> {
    sids.iter().copied().map(ServerId).collect()
}

impl Server {
    /// Starts server 1 with a history and an established dynamic configuration.
    fn with_dynamic_config() -> Server {
        let zoo_cfg = format!("{ZOO_CFG}reconfigEnabled=true\n");
        let (mut server, _) = Server::start_on(history(None), &zoo_cfg, 1);
        server.hear(2, PeerState::Observing, 2, &versioned(&[1, 2, 3], BEGIN));
        server
    }

    /// Elects server 3, and follows it up to a NEWLEADER with this configuration.
    fn receive_newleader(&mut self, config: &Ensemble) -> ConnId {
        let (election_epoch, peer_epoch) = (ElectionEpoch(9), Epoch(1));
        let vote = Vote { leader: ServerId(3), zxid: LAST, election_epoch, peer_epoch };
        self.notify(3, &Notification::new(PeerState::Looking, vote, Bytes::new()));
        let (conn, _) = dialed(&self.wait_ms(1000), PortKind::Quorum)[0];
        self.open_connection(conn, PortKind::Quorum);
        let epoch = Zxid::new(Epoch(2), 0);
        let info = LeaderInfo { protocol_version: PROTOCOL_VERSION };
        self.packet(conn, PacketKind::LeaderInfo, epoch, Some(info.encode()));
        self.packet(conn, PacketKind::Diff, LAST, None);
        self.packet(conn, PacketKind::NewLeader, epoch, Some(config.to_text().into()));
        conn
    }

    /// Delivers a notification on a new connection from `from`.
    pub(super) fn notify(&mut self, from: i64, notification: &Notification) -> Vec<Effect> {
        let conn = self.accept(PortKind::Election);
        let effects = self.bytes(conn, initial_message(from, &format!("host{from}")));
        let sent = effects.iter().map(|effect| match effect {
            Effect::Send { message, .. } => message.size() as u64,
            _ => 0,
        });
        // A link sends its next notification only once the previous one has been flushed.
        self.handle_input(Input::Drained { conn, through: sent.sum() });
        self.bytes(conn, notification.encode())
    }

    /// Delivers a vote for `leader` in a later epoch, from a server with this configuration.
    fn hear(&mut self, from: i64, state: PeerState, leader: i64, config: &Ensemble) {
        let (election_epoch, peer_epoch) = (ElectionEpoch(1), Epoch(7));
        let vote = Vote { leader: ServerId(leader), zxid: FIRST, election_epoch, peer_epoch };
        self.notify(from, &Notification::new(state, vote, config.to_text().into()));
    }

    fn has_ignored(&self, peer: i64, peer_voters: &[i64]) -> bool {
        let (peer_voters, own_voters) = (ids(peer_voters), ids(&[1, 2, 3]));
        self.events.contains(&Event::PeerIgnored { peer: ServerId(peer), peer_voters, own_voters })
    }

    /// Waits for the election to end, and returns the leader.
    pub(super) fn outcome(&mut self) -> Option<i64> {
        self.wait_ms(1000);
        self.view().leader.map(|leader| leader.0)
    }
}

#[test]
fn a_server_whose_list_lacks_a_quorum_is_ignored_in_every_state() {
    for recorded in [None, Some(&[1, 2, 3][..])] {
        for voters in [&[3][..], &[3, 8, 9]] {
            for state in [PeerState::Leading, PeerState::Looking] {
                let (mut server, _) = Server::start_on(history(recorded), ZOO_CFG, 1);
                server.hear(3, state, 3, &list(voters));
                // A second server, such as one that has lost its disk, relays the vote.
                server.hear(2, PeerState::Looking, 3, &list(&[1, 2, 3]));
                assert_eq!(server.outcome(), None, "{recorded:?} {voters:?} {state:?}");
                assert!(server.has_ignored(3, voters));
            }
        }
    }
}

#[test]
fn a_longer_list_needs_a_quorum_of_the_recorded_one() {
    let five = list(&[1, 2, 3, 4, 5]);
    let (mut server, _) = Server::start_on(history(Some(&[1, 2, 3])), ZOO_CFG, 1);
    server.hear(5, PeerState::Leading, 5, &five);
    server.hear(4, PeerState::Following, 5, &five);
    server.hear(3, PeerState::Following, 5, &five);
    assert_eq!(server.outcome(), None);
    assert!(server.has_ignored(5, &[1, 2, 3, 4, 5]));
    server.hear(2, PeerState::Following, 5, &five);
    assert_eq!(server.outcome(), Some(5));
}

#[test]
fn a_new_server_joins_an_ensemble_of_one() {
    let (mut server, _) = Server::start(1);
    server.hear(3, PeerState::Leading, 3, &list(&[3]));
    assert_eq!(server.outcome(), Some(3));
}

#[test]
fn a_separately_created_dynamic_configuration_is_not_adopted() {
    for (theirs, is_adopted) in [(Zxid::new(Epoch(7), 0), false), (Zxid::new(Epoch(7), 3), true)] {
        let mut server = Server::with_dynamic_config();
        server.hear(3, PeerState::Leading, 3, &versioned(&[3], theirs));
        assert_eq!(server.outcome(), is_adopted.then_some(3));
        assert_eq!(server.has_ignored(3, &[3]), !is_adopted);
    }
}

#[test]
fn a_peer_passes_on_a_proposal_unless_it_begins_a_separate_ensemble() {
    let (own, next) = (versioned(&[1, 2, 3], BEGIN), versioned(&[3], Zxid::new(Epoch(7), 0)));
    for (active, is_adopted) in [(&own, true), (&list(&[3]), false)] {
        let zoo_cfg = format!("{ZOO_CFG}reconfigEnabled=true\n");
        let unversioned = Server::start_on(history(None), &zoo_cfg, 1).0;
        for mut server in [unversioned, Server::with_dynamic_config()] {
            let vote = Vote::without_candidate(ElectionEpoch(1));
            let plain = Notification::new(PeerState::Looking, vote, active.to_text().into());
            server.notify(3, &Notification { next: next.to_text().into(), ..plain });
            server.hear(2, PeerState::Observing, 2, &own);
            server.hear(3, PeerState::Leading, 3, &next);
            assert_eq!(server.outcome(), is_adopted.then_some(3));
        }
    }
}

/// As in ZooKeeper's `ReconfigRecoveryTest`, which writes the version `200000000` by hand.
#[test]
fn a_proposed_configuration_whose_activation_was_missed_is_adopted() {
    let version = Zxid::new(Epoch(2), 0);
    for (voters, is_adopted) in [([1, 4, 5], true), ([4, 5, 6], false)] {
        let mut server = Server::with_dynamic_config();
        let conn = server.receive_newleader(&versioned(&[1, 4, 5], version));
        server.handle_input(Input::ConnDown { conn });
        server.wait_ms(1000);
        server.hear(5, PeerState::Leading, 5, &versioned(&voters, version));
        server.hear(4, PeerState::Following, 5, &versioned(&voters, version));
        assert_eq!(server.outcome(), is_adopted.then_some(5));
    }
}

#[test]
fn newleader_with_a_foreign_list_is_refused() {
    let (mut server, _) = Server::start_on(history(Some(&[1, 2, 3])), ZOO_CFG, 1);
    server.receive_newleader(&list(&[3]));
    assert!(server.has_ignored(3, &[3]));
    assert_eq!((server.view().role, server.view().epochs.current), (Role::Looking, Epoch(1)));
}

#[test]
fn a_candidate_that_turns_out_to_be_foreign_loses_the_vote() {
    let five = format!("{ZOO_CFG}server.4=four:2888:3888\nserver.5=five:2888:3888\n");
    let (mut server, _) = Server::start_on(history(None), &five, 1);
    let candidate = |server: &Server| server.view().vote.map(|vote| vote.leader.0);
    server.hear(5, PeerState::Looking, 5, &list(&[1, 2, 3, 4, 5]));
    assert_eq!(candidate(&server), Some(5));
    server.hear(5, PeerState::Leading, 5, &list(&[5]));
    assert_eq!(candidate(&server), Some(1));
}

#[test]
fn survivors_with_a_shorter_list_do_not_vote_for_a_lost_server_that_returns() {
    let seven = list(&[1, 2, 3, 4, 5, 6, 7]);
    let (mut server, _) = Server::start_on(history(Some(&[1, 2, 3])), ZOO_CFG, 1);
    server.hear(7, PeerState::Looking, 7, &seven);
    server.hear(2, PeerState::Looking, 7, &list(&[1, 2, 3]));
    assert_eq!(server.outcome(), None);
    assert_eq!(server.view().vote.map(|vote| vote.leader), Some(ServerId(1)));
}

#[test]
fn a_listed_voter_makes_the_servers_of_its_longer_list_electable() {
    let seven = list(&[1, 2, 3, 4, 5, 6, 7]);
    let (mut server, _) = Server::start_on(history(Some(&[1, 2, 3])), ZOO_CFG, 1);
    server.hear(7, PeerState::Looking, 7, &seven);
    server.hear(2, PeerState::Looking, 7, &seven);
    assert_eq!(server.outcome(), Some(7));
}

#[test]
fn empty_servers_of_a_much_longer_list_are_told_of_the_history() {
    let (mut server, _) = Server::start_on(history(Some(&[1, 2, 3])), ZOO_CFG, 1);
    let (election_epoch, peer_epoch) = (ElectionEpoch(1), Epoch(0));
    let vote = Vote { leader: ServerId(7), zxid: Zxid::ZERO, election_epoch, peer_epoch };
    let config = list(&[1, 2, 3, 4, 5, 6, 7]).to_text().into();
    let effects = server.notify(7, &Notification::new(PeerState::Looking, vote, config));
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Send { .. })), "{effects:?}");
}

#[test]
fn a_restarted_peer_is_dialed_at_the_address_that_worked() {
    let (mut server, _) = Server::start(3);
    for _ in 0..3 {
        let knock = server.accept(PortKind::Election);
        let effects = server.bytes(knock, initial_message(1, "moved"));
        let [(conn, "moved")] = dialed(&effects, PortKind::Election)[..] else {
            panic!("{effects:?}")
        };
        server.open_connection(conn, PortKind::Election);
        server.handle_input(Input::ConnDown { conn });
    }
}

#[test]
fn a_moved_peer_is_dialed_at_its_new_address_although_the_old_one_accepts_connections() {
    let (mut server, _) = Server::start(3);
    let connect = |server: &mut Server, effects: Vec<Effect>| {
        let dials = dialed(&effects, PortKind::Election);
        let (conn, host) = dials.into_iter().find(|(_, host)| *host != "two").expect("a dial");
        server.open_connection(conn, PortKind::Election);
        server.handle_input(Input::ConnDown { conn });
        host.to_owned()
    };
    let knock = |server: &mut Server| {
        let conn = server.accept(PortKind::Election);
        let effects = server.bytes(conn, initial_message(1, "moved"));
        connect(server, effects)
    };
    assert_eq!(knock(&mut server), "moved");
    let effects = server.wait_ms(60_000);
    assert_eq!(connect(&mut server, effects), "one");
    assert_eq!(knock(&mut server), "moved");
}

#[test]
fn an_address_that_was_advertised_by_mistake_is_not_used_forever() {
    let (mut server, _) = Server::start(1);
    let impostor = server.accept(PortKind::Election);
    server.bytes(impostor, initial_message(3, "two"));
    server.handle_input(Input::ConnDown { conn: impostor });
    let mut hosts = Vec::new();
    for _ in 0..2 {
        let mut effects = server.wait_ms(60_000);
        effects.retain(|effect| matches!(effect, Effect::Connect { .. }));
        let [(conn, host)] = dialed(&effects, PortKind::Election)[..] else {
            panic!("{effects:?}")
        };
        hosts.push(host.to_owned());
        server.open_connection(conn, PortKind::Election);
        server.handle_input(Input::ConnDown { conn });
    }
    assert_eq!(hosts, ["two", "three"]);
}

#[test]
fn a_foreign_follower_counts_for_a_leader_that_is_already_elected() {
    let (mut server, _) = Server::start_on(history(Some(&[1, 2, 3])), ZOO_CFG, 1);
    server.hear(2, PeerState::Following, 3, &list(&[2]));
    server.hear(3, PeerState::Leading, 3, &list(&[1, 2, 3]));
    assert_eq!(server.outcome(), None);
    server.hear(2, PeerState::Following, 3, &list(&[2]));
    assert_eq!(server.outcome(), Some(3));
}
