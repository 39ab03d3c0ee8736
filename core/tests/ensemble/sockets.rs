//! Tests of a quorum port that cannot be opened, and of peers that advertise several addresses.

use super::*;

const LISTEN_FAILED: Input = Input::ListenFailed;

#[test]
fn a_leader_without_its_quorum_port_starts_an_election() {
    let mut server = Server::leading();
    let effects = server.handle_input(LISTEN_FAILED);
    assert_eq!(server.view().role, Role::Looking);
    assert!(server.events.contains(&Event::ListenFailed), "{:?}", server.events);
    let closes_port = |it: &Effect| matches!(it, Effect::Unlisten { port: PortKind::Quorum });
    assert!(effects.iter().any(closes_port), "{effects:?}");
}

#[test]
fn a_late_report_about_the_quorum_port_changes_no_other_state() {
    let (leader, _) = Server::established();
    let (follower, _) = Server::connected_to_leader();
    let (looking, _) = Server::start(3);
    for mut server in [leader, follower, looking] {
        let before = server.view();
        assert!(server.handle_input(LISTEN_FAILED).is_empty());
        assert_eq!(server.view(), before);
    }
}

#[test]
fn a_peer_is_dialed_back_at_every_address_that_it_advertises() {
    let at = |host: &str| HostPort { host: host.into(), port: 3888 };
    let (mut server, effects) = Server::start(3);
    for (conn, _) in dialed(&effects, PortKind::Election) {
        server.handle_input(Input::ConnDown { conn });
    }

    let conn = server.accept(PortKind::Election);
    let addresses = vec![at("0.0.0.0"), at("first"), at("second")];
    let effects = server.bytes(conn, InitialMessage::V2 { sid: ServerId(1), addresses }.encode());
    assert!(matches!(dialed(&effects, PortKind::Election)[..], [(_, "first")]), "{effects:?}");
    assert_eq!(server.endpoint.advertised_with(&at("first")), [at("first"), at("second")]);
    assert_eq!(server.endpoint.advertised_with(&at("two")), []);
}
