//! A session that has timed out stays expired, whatever arrives before its end is applied.

use super::*;

fn ping(server: &mut Server) -> Vec<Effect> {
    server.bytes(CLIENT, encode_request(XID_PING, &Request::Ping))
}

/// The session's timeout of 10 s ends in the tick before 12 s.
#[test]
fn a_heartbeat_that_waited_through_a_pause_saves_no_overdue_session() {
    for (pause_ms, survives) in [(11_000, true), (13_000, false), (600_000, false)] {
        let mut server = Server::start();
        server.connect();
        server.now.mono = server.now.mono.plus_ms(pause_ms);
        let effects = ping(&mut server);
        assert_eq!(replies(&effects, CLIENT).len(), usize::from(survives), "{pause_ms} ms");
        if !survives {
            assert!(is_disconnected(&server.sync_disk(&effects), CLIENT));
        }
        assert_eq!(server.endpoint.database().sessions.len(), usize::from(survives));
    }
}

#[test]
fn requests_are_dropped_between_the_expiry_and_its_commit() {
    let mut server = Server::start();
    server.connect();
    server.now.mono = server.now.mono.plus_ms(12_000);
    let expired = server.handle_input(Input::Tick);
    for request in [Request::Ping, exists("/"), create("/a")] {
        let effects = server.bytes(CLIENT, encode_request(Xid(1), &request));
        assert!(effects.is_empty(), "{effects:?}");
    }
    assert!(is_disconnected(&server.sync_disk(&expired), CLIENT));
}
