//! The replay of a recording delivers messages one at a time, although the real server may have
//! read several at once. Both must produce the same bytes and writes.

use proptest::prelude::*;
use zablab_core::recording::Check;

use super::*;

/// Returns a follower, its connection to the leader, and the zxids that the leader may commit next.
/// Each of those opens the session of a client whose next request is already waiting.
fn follower_with_waiting_clients(clients: u32) -> (Server, ConnId, Vec<Zxid>) {
    let (mut server, leader) = Server::serving_follower();
    let zxids: Vec<Zxid> = (1..=clients).map(|counter| Zxid::new(Epoch(1), counter)).collect();
    for zxid in &zxids {
        let sent = packets(&server.connect_client(), leader);
        let id = sent[0].data.as_ref().and_then(|data| data.first_chunk::<8>());
        let session = SessionId(i64::from_be_bytes(*id.expect("request should have a session id")));
        server.propose_session(leader, *zxid, session);
        server.bytes(ConnId(server.last_conn_id), encode_request(XID_PING, &Request::Ping));
    }
    (server, leader, zxids)
}

/// Returns the check value of delivering `chunks` to a copy of the server.
fn check_value(server: &Server, conn: ConnId, chunks: &[Bytes]) -> u32 {
    let (mut endpoint, mut out) = (server.endpoint.clone(), Output::new(false));
    for chunk in chunks {
        endpoint.handle(server.now, Input::Bytes { conn, chunk: chunk.clone() }, &mut out);
    }
    let mut check = Check::default();
    out.effects.iter().for_each(|effect| check.add(effect));
    check.finish()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn splitting_a_chunk_between_messages_changes_no_output(
        clients in 1_u32..6,
        choices in proptest::collection::vec(0..3, 1..12),
        is_leader_silent: bool,
    ) {
        let (mut server, leader, zxids) = follower_with_waiting_clients(clients);
        if is_leader_silent {
            server.wait_ms(2000);
        }
        let (mut uncommitted, mut last) = (zxids.into_iter(), clients);
        let mut packet = |choice| match (choice == 0).then(|| uncommitted.next()).flatten() {
            Some(zxid) => QuorumPacket::new(PacketKind::Commit, zxid, None),
            None if choice == 1 => QuorumPacket::new(PacketKind::Ping, BEGIN, None),
            None => {
                last += 1;
                let (zxid, session) = (Zxid::new(Epoch(1), last), SessionId(last.into()));
                let header = TxnHeader { session, cxid: Xid(0), zxid, time: WallMs(1) };
                let record = txn::encode(&header, &Txn::CreateSession { timeout_ms: 4000 }, None);
                QuorumPacket::new(PacketKind::Proposal, zxid, Some(record))
            }
        };
        let messages: Vec<Bytes> = choices.into_iter().map(|it| packet(it).encode()).collect();
        let whole = check_value(&server, leader, &[messages.concat().into()]);
        prop_assert_ne!(whole, 0);
        prop_assert_eq!(check_value(&server, leader, &messages), whole);
    }
}
