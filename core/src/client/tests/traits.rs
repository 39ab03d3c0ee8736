//! Tests of the traits that change how a session reconnects.

use super::*;
use crate::wire::client::OpCode;

impl Fixture {
    /// Creates a fixture with a trait. Its session has two servers, and has used xid 1 to set a
    /// watch on `/a`.
    fn watching_with(added: ReconnectTrait) -> Fixture {
        let mut fixture = Fixture::connected(2);
        fixture.session.add_trait(added);
        fixture.submit(1, exists("/a"));
        fixture.reply(1, 5, ErrorCode::NoNode.to_wire(), &Response::Empty);
        fixture
    }

    /// Ends the current connection or attempt. Returns the calls that fail because of that.
    fn lose_connection(&mut self) -> Vec<u64> {
        let mut failed = Vec::new();
        for effect in self.down() {
            match effect {
                Effect::Connect { conn, .. } => self.conn = conn,
                Effect::Returned { call, result, .. } => {
                    assert_eq!(result, Err(CallError::ConnectionLoss));
                    failed.push(call.0);
                }
                _ => {}
            }
        }
        failed
    }

    /// Reconnects with a queued sync, and returns what is sent after the handshake.
    fn reconnect_with_sync(&mut self) -> Vec<(i32, OpCode)> {
        self.lose_connection();
        self.submit(9, sync("/a"));
        opcodes(&self.complete_handshake(SESSION))
    }
}

fn opcodes(effects: &[Effect]) -> Vec<(i32, OpCode)> {
    sent(effects).iter().map(|(xid, request)| (*xid, request.op())).collect()
}

#[test]
fn restarts_xids() {
    let sent = Fixture::watching_with(ReconnectTrait::RestartXids).reconnect_with_sync();
    assert_eq!(sent, [(XID_SET_WATCHES.0, OpCode::SetWatches), (1, OpCode::Sync)]);
}

#[test]
fn drops_watches() {
    let sent = Fixture::watching_with(ReconnectTrait::DropWatches).reconnect_with_sync();
    assert_eq!(sent, [(2, OpCode::Sync)]);
}

#[test]
fn restores_watches_late() {
    let mut fixture = Fixture::watching_with(ReconnectTrait::LateWatches);
    assert_eq!(fixture.reconnect_with_sync(), [(2, OpCode::Sync), (3, OpCode::SetWatches)]);
    assert_eq!(sent(&fixture.submit(10, sync("/b"))), [(4, sync("/b"))]);

    assert_eq!(fixture.reply(2, 5, 0, &synced("/a")), [returned(9, Some(5), Ok(synced("/a")))]);
    assert_eq!(fixture.reply(3, 5, 0, &Response::Empty), []);
    assert_eq!(fixture.reply(4, 5, 0, &synced("/b")), [returned(10, Some(5), Ok(synced("/b")))]);
}

#[test]
fn fails_unsent_requests_after_an_attempt_or_a_round() {
    let failures_per_attempt = |added| {
        let mut fixture = Fixture::watching_with(added);
        fixture.lose_connection();
        fixture.submit(9, sync("/a"));
        [fixture.lose_connection(), fixture.lose_connection()]
    };
    assert_eq!(failures_per_attempt(ReconnectTrait::FailUnsent), [vec![9], vec![]]);
    assert_eq!(failures_per_attempt(ReconnectTrait::FailUnsentAfterRound), [vec![], vec![9]]);
}

#[test]
fn holds_requests_until_the_credentials_are_accepted() {
    let mut fixture = Fixture::watching_with(ReconnectTrait::AwaitAuth);
    let auth = AuthRequest { scheme: "digest".into(), auth: Some(Bytes::from_static(b"a:b")) };
    fixture.submit(2, Request::Auth(auth));
    fixture.reply(XID_AUTH.0, 0, 0, &Response::Empty);

    let restored = [(XID_AUTH.0, OpCode::Auth), (XID_SET_WATCHES.0, OpCode::SetWatches)];
    assert_eq!(fixture.reconnect_with_sync(), restored);
    assert_eq!(fixture.submit(10, sync("/b")), []);
    let effects = fixture.reply(XID_AUTH.0, 0, 0, &Response::Empty);
    assert_eq!(sent(&effects), [(2, sync("/a")), (3, sync("/b"))]);
}
