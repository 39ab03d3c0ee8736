//! Tests the position of SYNC among the commits that a leader sends.

use zablab_core::request::{self, Origin};
use zablab_core::wire::client::OpCode;

use super::*;

/// A learner matches each packet to its session's oldest request. If the second COMMIT came first,
/// a write that follows the sync would never be answered.
#[test]
fn sync_precedes_later_commits_of_the_same_ack() {
    let (mut server, follower) = Server::established();
    let sync = request::Request {
        session: SessionId(7),
        cxid: Xid(1),
        op: OpCode::Sync,
        body: Request::Sync { path: "/".into() }.encode(),
        auth: Vec::new(),
        origin: Origin::ClientOf(ServerId(2)),
    };
    server.connect_client();
    server.bytes(follower, sync.to_packet().encode());
    server.connect_client();

    let sent = server.packet(follower, PacketKind::Ack, Zxid::new(Epoch(1), 2), None);
    assert_eq!(kinds(&sent, follower), [PacketKind::Commit, PacketKind::Sync, PacketKind::Commit]);
}
