//! As in ZooKeeper, a server answers every peer, but elects and follows only the voters in its own
//! `zoo.cfg`, at the addresses given there.

use zablab_core::config::Ensemble;

use super::*;

/// The last zxid of the server under test.
const LAST: Zxid = Zxid::new(Epoch(1), 5);
const THREE: &[i64] = &[1, 2, 3];
const FIVE: &[i64] = &[1, 2, 3, 4, 5];

fn lines(voters: &[i64]) -> String {
    voters.iter().map(|sid| format!("server.{sid}=host{sid}:2888:3888\n")).collect()
}

fn list(voters: &[i64]) -> Ensemble {
    Ensemble::parse(&lines(voters)).expect("valid configuration")
}

fn versioned(voters: &[i64], version: Zxid) -> Ensemble {
    Ensemble { version: version.0, ..list(voters) }
}

fn ids(sids: &[i64]) -> Vec<ServerId> {
    sids.iter().copied().map(ServerId).collect()
}

/// Returns a vote whose history is more recent than that of the server under test.
fn vote_for(leader: i64) -> Vote {
    let (election_epoch, peer_epoch) = (ElectionEpoch(1), Epoch(7));
    Vote { leader: ServerId(leader), zxid: FIRST, election_epoch, peer_epoch }
}

fn hosts(effects: &[Effect], kind: PortKind) -> Vec<&str> {
    dialed(effects, kind).into_iter().map(|(_, host)| host).collect()
}

impl Server {
    /// Starts server `me` with a history, and with `more` after the usual `zoo.cfg`.
    fn with_history(me: u32, more: &str) -> Server {
        let state = Recovered::from_snapshot(Database { last_zxid: LAST, ..Database::initial() });
        Server::start_on(state, &format!("{ZOO_CFG}{more}"), me).0
    }

    /// Delivers a notification on a new connection from `from`, which advertises `host`.
    fn notify(&mut self, from: i64, host: &str, notification: &Notification) -> Vec<Effect> {
        let conn = self.accept(PortKind::Election);
        let effects = self.bytes(conn, initial_message(from, host));
        let sent = effects.iter().map(|effect| match effect {
            Effect::Send { message, .. } => message.size() as u64,
            _ => 0,
        });
        // A link sends its next notification only once the previous one has been flushed.
        self.handle_input(Input::Drained { conn, through: sent.sum() });
        self.bytes(conn, notification.encode())
    }

    /// Delivers a vote for `leader` from a server with this configuration.
    fn hear(&mut self, from: i64, state: PeerState, leader: i64, config: &Ensemble) -> Vec<Effect> {
        let notification = Notification::new(state, vote_for(leader), config.to_text().into());
        self.notify(from, &format!("host{from}"), &notification)
    }

    /// Waits for the election to end, and returns the leader.
    fn outcome(&mut self) -> Option<i64> {
        self.wait_ms(1000);
        self.view().leader.map(|leader| leader.0)
    }

    /// Returns the peer and its voters for each warning about differing lists.
    fn warnings(&self) -> Vec<(i64, Vec<ServerId>)> {
        let warnings = self.events.iter().filter_map(|event| match event {
            Event::MemberListDiffers { peer, peer_voters, .. } => {
                Some((peer.0, peer_voters.clone()))
            }
            _ => None,
        });
        warnings.collect()
    }
}

#[test]
fn a_leader_with_a_shortened_list_needs_a_quorum_of_the_local_one() {
    for mut server in [Server::with_history(1, ""), Server::start(1).0] {
        server.hear(3, PeerState::Leading, 3, &list(&[3]));
        assert_eq!(server.outcome(), None);
        server.hear(2, PeerState::Following, 3, &list(THREE));
        assert_eq!(server.outcome(), Some(3));
    }
}

/// Server 5 may be a removed server that has restarted with its old `zoo.cfg`.
#[test]
fn an_unlisted_server_is_neither_elected_nor_followed() {
    use PeerState::{Following, Leading, Looking};
    for (own_state, others_state) in [(Looking, Looking), (Leading, Following)] {
        let mut server = Server::with_history(1, "");
        server.hear(5, own_state, 5, &list(FIVE));
        for peer in [2, 3, 4] {
            server.hear(peer, others_state, 5, &list(FIVE));
        }
        assert_eq!(server.outcome(), None);
        assert_eq!(server.view().vote.map(|vote| vote.leader), Some(ServerId(1)));
        server.hear(2, Looking, 2, &list(THREE));
        assert_eq!(server.outcome(), Some(2), "two of three voters are still a quorum");
    }
}

#[test]
fn unlisted_servers_do_not_count_for_a_listed_leader() {
    let mut server = Server::with_history(1, "");
    server.hear(3, PeerState::Leading, 3, &list(FIVE));
    for peer in [4, 5] {
        server.hear(peer, PeerState::Following, 3, &list(FIVE));
    }
    assert_eq!(server.outcome(), None);
}

/// The peers may be a copy of the ensemble on other machines, which uses the same ids.
#[test]
fn the_leader_is_dialed_only_at_its_configured_address() {
    let mut server = Server::with_history(1, "");
    let mut effects = Vec::new();
    for (from, state) in [(2, PeerState::Following), (3, PeerState::Leading)] {
        effects = server.hear(from, state, 3, &list(THREE));
    }
    let mut attempts = Vec::new();
    while server.view().role == Role::Following {
        for (conn, host) in dialed(&effects, PortKind::Quorum) {
            attempts.push(host.to_owned());
            server.handle_input(Input::ConnDown { conn });
        }
        effects = server.wait_ms(1000);
    }
    assert!(attempts.len() > 1 && attempts.iter().all(|host| host == "three"), "{attempts:?}");
}

#[test]
fn an_advertised_address_is_used_only_to_call_back() {
    let (mut server, effects) = Server::start(3);
    for (conn, _) in dialed(&effects, PortKind::Election) {
        server.handle_input(Input::ConnDown { conn });
    }
    // Server 1 has moved, and server 0 is not listed.
    for sid in [1, 0, 1] {
        let conn = server.accept(PortKind::Election);
        let effects = server.bytes(conn, initial_message(sid, "moved"));
        let [(conn, "moved")] = dialed(&effects, PortKind::Election)[..] else {
            panic!("{effects:?}")
        };
        server.open_connection(conn, PortKind::Election);
        server.handle_input(Input::ConnDown { conn });
    }
    assert_eq!(hosts(&server.wait_ms(60_000), PortKind::Election), ["one", "two"]);
}

#[test]
fn a_new_server_with_a_wildcard_address_is_answered_on_its_own_connection() {
    for wildcard in ["0.0.0.0", "::"] {
        for mut server in [Server::established().0, Server::start(3).0] {
            let config = list(FIVE).to_text().into();
            let vote = Notification::new(PeerState::Looking, vote_for(5), config);
            let effects = server.notify(5, wildcard, &vote);
            assert_eq!(count_replies(&effects, ConnId(server.last_conn_id)), 1, "{effects:?}");
        }
    }
}

#[test]
fn a_lower_id_with_a_wildcard_address_is_called_back_only_if_it_is_listed() {
    let (mut server, effects) = Server::start(3);
    for (conn, _) in dialed(&effects, PortKind::Election) {
        server.handle_input(Input::ConnDown { conn });
    }
    for (sid, expected) in [(1, &["one"][..]), (0, &[])] {
        let conn = server.accept(PortKind::Election);
        let effects = server.bytes(conn, initial_message(sid, "0.0.0.0"));
        assert_eq!(closed_connections(&effects), [conn]);
        assert_eq!(hosts(&effects, PortKind::Election), expected);
    }
}

#[test]
fn two_of_three_voters_establish_an_epoch_without_the_demoted_ones() {
    let observers = "server.4=four:2888:3888:observer\nserver.5=five:2888:3888:observer\n";
    let mut server = Server::leading_with(&format!("{ZOO_CFG}{observers}"));
    let conn = server.sync_learner(2);
    server.packet(conn, PacketKind::Ack, BEGIN, None);
    assert!(server.endpoint.is_serving());
}

#[test]
fn a_server_with_weight_0_is_not_elected_even_if_its_own_list_has_no_weights() {
    let mut server = Server::with_history(1, "group.1=1:2:3\nweight.3=0\n");
    server.hear(3, PeerState::Looking, 3, &list(THREE));
    server.hear(2, PeerState::Looking, 3, &list(THREE));
    assert_eq!(server.outcome(), None);
    server.hear(2, PeerState::Looking, 2, &list(THREE));
    assert_eq!(server.outcome(), Some(2));
}

#[test]
fn other_voters_groups_or_weights_cause_one_warning() {
    let cases = [
        (lines(FIVE), Some(FIVE)),
        (lines(THREE) + "group.1=1:2\ngroup.2=3\n", Some(THREE)),
        (lines(THREE) + "group.1=1:2:3\nweight.3=2\n", Some(THREE)),
        // Addresses and observers do not affect quorums.
        (lines(THREE) + "server.4=four:2888:3888:observer\n", None),
    ];
    for (text, voters) in cases {
        let mut server = Server::with_history(1, "");
        let config = Ensemble::parse(&text).expect("valid configuration");
        for _ in 0..2 {
            server.hear(2, PeerState::Looking, 2, &config);
        }
        assert_eq!(server.warnings(), Vec::from_iter(voters.map(|it| (2, ids(it)))), "{text}");
    }
}

#[test]
fn an_elected_leader_with_another_list_is_followed_with_a_warning() {
    let (mut server, conn) = Server::synchronizing();
    let config = Some(list(FIVE).to_text().into());
    let sent = server.packet(conn, PacketKind::NewLeader, BEGIN, config);
    assert_eq!(kinds(&sent, conn), [PacketKind::Ack]);
    assert_eq!(server.warnings(), [(3, ids(FIVE))]);
}

#[test]
fn a_dynamic_configuration_with_a_higher_version_is_adopted() {
    for (theirs, is_adopted) in [(BEGIN, false), (Zxid::new(Epoch(7), 0), true)] {
        let mut server = Server::with_history(1, "reconfigEnabled=true\n");
        server.hear(2, PeerState::Observing, 2, &versioned(THREE, FIRST));
        // Adopting the configuration restarts the election.
        for _ in 0..2 {
            server.hear(5, PeerState::Leading, 5, &versioned(&[1, 4, 5], theirs));
            server.hear(4, PeerState::Following, 5, &versioned(&[1, 4, 5], theirs));
        }
        assert_eq!(server.outcome(), is_adopted.then_some(5));
        assert_eq!(server.warnings(), []);
    }
}

#[test]
fn a_proposed_configuration_in_a_vote_is_ignored() {
    let (active, next) = (versioned(THREE, BEGIN), versioned(FIVE, Zxid::new(Epoch(1), 6)));
    let mut server = Server::with_history(1, "reconfigEnabled=true\n");
    let plain = Notification::new(PeerState::Looking, vote_for(3), active.to_text().into());
    server.notify(3, "three", &Notification { next: next.to_text().into(), ..plain });
    assert_eq!(server.endpoint.membership().next, None);
}
