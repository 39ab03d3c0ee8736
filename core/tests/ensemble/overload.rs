//! A leader under more writes than its disk or its thread can take.

use zablab_core::request::{Origin, Request as Forwarded};
use zablab_core::wire::client::SetDataRequest;

use super::*;

/// A leader with a stalled disk, whose followers acknowledge every proposal at once.
struct Import {
    leader: Server,
    followers: [ConnId; 2],
    /// The xid of each proposal so far.
    proposed: Vec<i32>,
    /// The number of proposals before each reply to a sync.
    synced: Vec<usize>,
    unsynced: Vec<WriteSeq>,
    last_xid: i32,
}

impl Import {
    fn begin() -> Import {
        let (mut leader, [one, two]) = Server::with_both_followers();
        leader.disk_stalled = true;
        let mut import = Import {
            leader,
            followers: [one, two],
            proposed: Vec::new(),
            synced: Vec::new(),
            unsynced: Vec::new(),
            last_xid: 0,
        };
        import.forward(&Request::CreateSession { timeout_ms: 1_000_000 });
        import
    }

    fn forward(&mut self, request: &Request) {
        self.last_xid += 1;
        let cxid = Xid(self.last_xid);
        let forwarded = Forwarded {
            session: SessionId(7),
            cxid,
            op: request.op(),
            body: encode_request(cxid, request).slice(12..),
            auth: Vec::new(),
            origin: Origin::ClientOf(ServerId(1)),
        };
        let effects = self.leader.bytes(self.followers[0], forwarded.to_packet().encode());
        self.acknowledge(&effects);
    }

    fn acknowledge(&mut self, effects: &[Effect]) {
        for effect in effects {
            if let Effect::Persist { ticket, .. } = effect {
                self.unsynced.push(*ticket);
            }
        }
        for packet in packets(effects, self.followers[0]) {
            if packet.kind == PacketKind::Sync {
                self.synced.push(self.proposed.len());
            }
            let (PacketKind::Proposal, Some(data)) = (packet.kind, packet.data) else { continue };
            self.proposed.push(txn::decode(data).expect("a transaction").header.cxid.0);
            for conn in self.followers {
                let effects = self.leader.packet(conn, PacketKind::Ack, packet.zxid, None);
                self.acknowledge(&effects);
            }
        }
    }

    /// Completes an fsync of up to `count` writes, which takes three seconds.
    fn fsync(&mut self, count: usize) {
        self.leader.wait_ms(3000);
        let batch = self.unsynced.drain(..count.min(self.unsynced.len()));
        let through = batch.max().expect("a pending write");
        let effects = self.leader.handle_input(Input::Persisted { through });
        self.acknowledge(&effects);
    }
}

fn write(len: usize) -> Request {
    let data = Some(vec![0; len].into());
    Request::SetData(SetDataRequest { path: "/".into(), data, version: -1 })
}

#[test]
fn an_import_waits_for_the_leaders_disk_and_keeps_its_order() {
    let mut import = Import::begin();
    (1..10_000).for_each(|_| import.forward(&write(1)));
    import.forward(&Request::Sync { path: "/".into() });
    assert_eq!(import.proposed.len(), 2000);

    while !import.unsynced.is_empty() {
        import.fsync(1000);
        assert!(import.unsynced.len() <= 2000 && import.leader.view().serving);
    }
    assert!(import.proposed.into_iter().eq(1..=10_000));
    assert_eq!(import.synced, [10_000]);
}

#[test]
fn large_writes_wait_at_the_size_of_two_batches() {
    let mut import = Import::begin();
    (0..70).for_each(|_| import.forward(&write(512 << 10)));
    assert_eq!(import.proposed.len(), 1 + 64);
    import.fsync(32);
    assert_eq!(import.proposed.len(), 1 + 70);
}

fn keep_alive(server: &mut Server, conn: ConnId) -> Vec<Effect> {
    let mut out = Output::new(false);
    server.endpoint.keep_alive(server.now, conn, &mut out);
    server.events.extend(out.events);
    out.effects
}

#[test]
fn servers_that_are_behind_ping_each_other_only_during_broadcast() {
    let (mut leader, two) = Server::established();
    let unknown = leader.accept(PortKind::Quorum);
    assert!(keep_alive(&mut leader, unknown).is_empty());
    assert_eq!(kinds(&keep_alive(&mut leader, two), two), [PacketKind::Ping]);

    let (mut follower, conn) = Server::synchronizing();
    follower.packet(conn, PacketKind::NewLeader, BEGIN, None);
    assert!(keep_alive(&mut follower, conn).is_empty());
    follower.packet(conn, PacketKind::UpToDate, QuorumPacket::NO_ZXID, None);
    assert_eq!(kinds(&keep_alive(&mut follower, conn), conn), [PacketKind::Ping]);
}

#[test]
fn a_waiting_client_keeps_its_session_unless_the_leader_pauses() {
    let (mut leader, two) = Server::established();
    leader.connect_client_for(4000);
    let client = ConnId(leader.last_conn_id);
    let has_expired =
        |it: &Server| it.events.iter().any(|event| matches!(event, Event::SessionExpired { .. }));
    for _ in 0..20 {
        leader.packet(two, PacketKind::Ack, FIRST, None);
        keep_alive(&mut leader, client);
        leader.wait_ms(1000);
    }
    assert!(!has_expired(&leader));

    leader.now.mono = leader.now.mono.plus_ms(8000);
    keep_alive(&mut leader, client);
    assert!(has_expired(&leader));
}

#[test]
fn a_piece_ends_with_a_packet_wherever_the_last_chunk_ended() {
    let touched = PingData { touched: vec![(SessionId(7), 4000)] }.encode();
    let packet = QuorumPacket::new(PacketKind::Ping, BEGIN, Some(touched)).encode();
    for buffered in 0..packet.len() {
        let (mut leader, two) = Server::established();
        let mut chunk = Bytes::from(packet.repeat(3));
        leader.bytes(two, chunk.split_to(buffered));
        let ends =
            [1, 2, 4].map(|count| buffered + leader.endpoint.packets_len(two, &chunk, count));
        let counts = if buffered == 0 { [1, 2, 3] } else { [1; 3] };
        assert_eq!(ends, counts.map(|count| count * packet.len()));
    }
}
