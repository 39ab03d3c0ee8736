//! Nothing that the server stores keeps a receive buffer alive.

use zablab_core::limits::COPY_OUT_MAX;
use zablab_core::wire::client::MultiOp;
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{PacketKind, QuorumPacket};

use super::*;

/// Writes enough for the prepared tree to drop its values, but not for `committedLog` to do so.
fn write_elsewhere(server: &mut Server) {
    let data = Some(vec![0; 1_000_000].into());
    let request = Request::SetData(SetDataRequest { path: "/".into(), data, version: -1 });
    for _ in 0..5 {
        let written = server.bytes(CLIENT, encode_request(Xid(1), &request));
        server.sync_disk(&written);
    }
}

#[test]
fn a_large_proposal_has_its_own_allocation_however_it_arrives() {
    let len = COPY_OUT_MAX + 1;
    let packet = QuorumPacket::new(PacketKind::Proposal, Zxid(1), Some(vec![7; len].into()));
    let stream = Bytes::from(packet.encode().repeat(8));
    for chunk_len in [7, 1000, stream.len() / 8, 3 * len, stream.len()] {
        let mut buffer = FrameBuffer::default();
        let mut payloads = Vec::new();
        for chunk in stream.chunks(chunk_len) {
            buffer.push(stream.slice_ref(chunk));
            while let Some(decoded) = QuorumPacket::decode(&mut buffer).expect("a valid packet") {
                assert!(decoded == packet);
                payloads.extend(decoded.data);
            }
        }

        assert_eq!(payloads.len(), 8);
        for payload in payloads {
            assert!(payload.try_into_mut().is_ok_and(|it| it.capacity() < len * 5 / 4));
        }
    }
}

#[test]
fn no_value_shares_memory_with_its_receive_buffer_or_other_values() {
    for len in [1, 5000, COPY_OUT_MAX, COPY_OUT_MAX + 1, 500_000] {
        let data = Some(Bytes::from(Vec::from_iter((0..=250).cycle().take(len))));
        let set = SetDataRequest { path: "/a".into(), data: data.clone(), version: -1 };
        let Request::Create(empty) = create("/a") else { unreachable!() };
        let mut server = Server::start();
        server.connect();

        for request in [
            Request::Create(CreateRequest { data: data.clone(), ..empty }),
            Request::SetData(set.clone()),
            Request::Multi(vec![MultiOp::SetData(set)]),
        ] {
            let chunk = encode_request(Xid(1), &request);
            let written = server.bytes(CLIENT, chunk.clone());
            server.sync_disk(&written);
            let stored = &server.endpoint.database().tree.get("/a").expect("it exists").data;
            assert!(*stored == data);
            if let Request::Multi(_) = request {
                assert!(stored.as_ref().is_some_and(Bytes::is_unique), "{len} bytes");
            }

            write_elsewhere(&mut server);
            assert!(chunk.is_unique(), "{:?} of {len} bytes", request.op());
        }
    }
}

#[test]
fn an_incomplete_request_does_not_keep_its_chunk() {
    let mut server = Server::start();
    server.connect();
    let mut first = Bytes::from(encode_request(Xid(1), &exists("/a")).repeat(100));
    let rest = first.split_off(first.len() - 3).to_vec();
    assert_eq!(replies(&server.bytes(CLIENT, first.clone()), CLIENT).len(), 99);
    assert!(first.is_unique());
    assert_eq!(replies(&server.bytes(CLIENT, rest.into()), CLIENT).len(), 1);
}
