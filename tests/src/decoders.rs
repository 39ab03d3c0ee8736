//! Fuzzing entry points for every decoder of untrusted input. Each function checks that arbitrary
//! bytes cause no panic and that accepted values round-trip.
//!
//! The property tests call them with a few thousand inputs, and the targets in `tests/fuzz` call
//! them indefinitely. Tests for rejected input are next to each decoder.

use bytes::Bytes;
use zablab_core::config::ServerConfig;
use zablab_core::limits::JUTE_MAX_BUFFER;
use zablab_core::paxos::message::Message;
use zablab_core::recording::{FILE_HEADER, Reader};
use zablab_core::storage::snapshot::{self, SnapStreamDecoder};
use zablab_core::storage::txnlog::{LogScanner, ScanResult};
use zablab_core::storage::{epoch, in_memory};
use zablab_core::types::Xid;
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, OpCode, ReplyHeader, Request, RequestHeader, Response,
    WatcherEvent, encode_request,
};
use zablab_core::wire::datagram::{AuthFastMessage, PollMessage};
use zablab_core::wire::election::{InitialMessage, Notification};
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{
    AckEpoch, LeaderInfo, LearnerInfo, PingData, QuorumPacket, RequestData, RevalidateReply,
    RevalidateRequest,
};
use zablab_core::wire::txn;
use zablab_sim::formats::zlab;
use zablab_sim::lab::messages;
use zablab_sim::{recorded, script};

/// A fuzz target's name and entry point.
pub type Decoder = (&'static str, fn(&[u8]));

/// All fuzzing entry points.
pub const ALL: &[Decoder] = &[
    ("client", client),
    ("peer", peer),
    ("election", election),
    ("txnlog", txnlog),
    ("snapshot", snapshot),
    ("config", config),
    ("trace", trace),
    ("recording", recording),
    ("server_log", server_log),
];

fn stream(bytes: &[u8]) -> FrameBuffer {
    let mut buffer = FrameBuffer::default();
    // Use two chunks, because decoding must not depend on how a stream is split.
    let (first, rest) = bytes.split_at(bytes.len() / 3);
    buffer.push(Bytes::copy_from_slice(first));
    buffer.push(Bytes::copy_from_slice(rest));
    buffer
}

/// Fuzzes the decoders for client requests and server replies.
pub fn client(bytes: &[u8]) {
    let mut frames = stream(bytes);
    while let Ok(Some(frame)) = frames.next_frame(JUTE_MAX_BUFFER) {
        client_frame(frame);
    }
    client_frame(Bytes::copy_from_slice(bytes));
}

fn client_frame(frame: Bytes) {
    if let Ok(connect) = ConnectRequest::decode(frame.clone()) {
        let again = ConnectRequest::decode(connect.encode().slice(4..));
        assert_eq!(again.as_ref(), Ok(&connect));
    }
    let _ = ConnectResponse::decode(frame.clone());
    if let Ok((header, body)) = RequestHeader::decode(frame.clone())
        && let Ok(request) = Request::decode(header.op, body)
    {
        let frame = encode_request(Xid(1), &request).slice(4..);
        let (header, body) = RequestHeader::decode(frame).expect("encoded value decodes");
        assert_eq!(Request::decode(header.op, body).as_ref(), Ok(&request));
    }
    if let Ok((_, body)) = ReplyHeader::decode(frame) {
        let _ = WatcherEvent::decode(body.clone());
        for op in OpCode::ALL {
            let _ = Response::decode(*op, body.clone());
        }
    }
}

/// Fuzzes the decoders for packets on the quorum port.
pub fn peer(bytes: &[u8]) {
    let mut packets = stream(bytes);
    while let Ok(Some(packet)) = QuorumPacket::decode(&mut packets) {
        let again = QuorumPacket::decode(&mut stream(&packet.encode()));
        assert_eq!(again, Ok(Some(packet.clone())));
        packet.data.into_iter().for_each(packet_data);
    }
    packet_data(Bytes::copy_from_slice(bytes));
}

fn packet_data(data: Bytes) {
    let _ = LearnerInfo::decode(data.clone());
    let _ = LeaderInfo::decode(data.clone());
    let _ = AckEpoch::decode(data.clone());
    let _ = PingData::decode(data.clone());
    let _ = RevalidateRequest::decode(data.clone());
    let _ = RevalidateReply::decode(data.clone());
    if let Ok(request) = RequestData::decode(data.clone()) {
        let _ = Request::decode(request.op, request.body);
    }
    transaction(data);
}

fn transaction(bytes: Bytes) {
    if let Ok(record) = txn::decode(bytes) {
        let again = txn::decode(txn::encode(&record.header, &record.txn, record.digest));
        let again = again.expect("encoded value decodes");
        assert_eq!((again.header, again.txn), (record.header, record.txn));
    }
}

/// Fuzzes the decoders for election and Paxos messages.
pub fn election(bytes: &[u8]) {
    let mut greeting = stream(bytes);
    let _ = InitialMessage::decode(&mut greeting);

    let mut notifications = stream(bytes);
    // Decoding can continue after a malformed notification.
    for _ in 0..bytes.len() {
        match Notification::decode(&mut notifications) {
            Ok(Some(notification)) if notification.version == Notification::VERSION => {
                let again = Notification::decode(&mut stream(&notification.encode()));
                assert_eq!(again, Ok(Some(notification)));
            }
            Ok(Some(_)) => {}
            Ok(None) | Err(_) => break,
        }
    }

    let datagram = Bytes::copy_from_slice(bytes);
    if let Ok(poll) = PollMessage::decode(&datagram) {
        assert_eq!(PollMessage::decode(&poll.encode()), Ok(poll));
    }
    if let Ok(push) = AuthFastMessage::decode(&datagram) {
        assert_eq!(AuthFastMessage::decode(&push.encode()), Ok(push));
    }
    if let Ok(message) = Message::decode(&datagram) {
        assert_eq!(Message::decode(&message.encode()), Ok(message));
    }
}

/// Fuzzes the decoders for transaction logs and epoch files.
pub fn txnlog(bytes: &[u8]) {
    let file = Bytes::copy_from_slice(bytes);
    transaction(file.clone());
    if let Ok(Some(mut scan)) = LogScanner::open(in_memory(file)) {
        while let Ok(ScanResult::Record(record)) = scan.next_record() {
            transaction(record.txn);
        }
    }
    let _ = epoch::decode(bytes);
}

/// Fuzzes the decoders for snapshot files and SNAP streams.
pub fn snapshot(bytes: &[u8]) {
    let _ = snapshot::decode_file(in_memory(Bytes::copy_from_slice(bytes)));
    let mut body = SnapStreamDecoder::default();
    let (first, rest) = bytes.split_at(bytes.len() / 2);
    for chunk in [first, rest] {
        if body.push(&mut Bytes::copy_from_slice(chunk)).is_err() {
            break;
        }
    }
}

/// Fuzzes the `zoo.cfg` parser. Any bytes after the first NUL are used as `myid`.
pub fn config(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let (zoo_cfg, myid) = match text.split_once('\0') {
        Some((zoo_cfg, myid)) => (zoo_cfg, Some(myid)),
        None => (text.as_ref(), None),
    };
    let _ = ServerConfig::parse(zoo_cfg, myid);
}

/// Fuzzes the decoders for the simulator's formats: runs, messages and scripts.
pub fn trace(bytes: &[u8]) {
    let _ = zlab::decode(bytes);
    let text = String::from_utf8_lossy(bytes);
    let _ = zlab::from_link(&text);
    if let Ok(request) = serde_json::from_str(&text) {
        let _ = messages::decode_request(&request);
    }

    for line in text.lines() {
        if let Ok(act) = script::parse_action(line) {
            assert_eq!(script::parse_action(&act.to_string()), Ok(act));
        }
    }
    let _ = script::parse(&text);
}

/// Fuzzes the reader and the replay of `.zrec` files.
pub fn recording(bytes: &[u8]) {
    for file in [bytes, &with_valid_checksums(bytes)] {
        let encoded = reencode_recording(file, file.len() / 3);
        assert_eq!(reencode_recording(file, 0), encoded, "chunks do not matter");
        assert_eq!(reencode_recording(&encoded, 0), encoded);
        let _ = recorded::replay(file, |_| {});
    }
}

/// Reads a recording in two chunks as far as it is valid, and encodes its records again.
fn reencode_recording(file: &[u8], split_at: usize) -> Vec<u8> {
    let mut reader = Reader::default();
    let mut encoded = FILE_HEADER.to_vec();
    for chunk in [&file[..split_at], &file[split_at..]] {
        reader.push(chunk);
        while let Ok(Some(record)) = reader.next_record() {
            record.encode(&mut encoded);
        }
    }
    encoded
}

/// Repairs the file header and the checksum of each record, so that mutations reach the decoder.
fn with_valid_checksums(file: &[u8]) -> Vec<u8> {
    let mut repaired = FILE_HEADER.to_vec();
    for record in file.split(|byte| *byte == 0xf5).skip(1) {
        let mut escaped = record.iter().copied().take_while(|byte| *byte != 0xf6);
        let unescape = || match escaped.next()? {
            0xf7 => escaped.next().map(|byte| byte | 0x80),
            byte => Some(byte),
        };
        let mut body: Vec<u8> = std::iter::from_fn(unescape).collect();
        body.truncate(body.len().saturating_sub(4));
        body.extend(crc32fast::hash(&body).to_be_bytes());
        repaired.push(0xf5);
        for byte in body {
            match byte {
                0xf5..=0xf7 => repaired.extend([0xf7, byte & 0x7f]),
                _ => repaired.push(byte),
            }
        }
        repaired.push(0xf6);
    }
    repaired
}

/// Fuzzes the reader of server logs, and the views that the page requests.
pub fn server_log(mut bytes: &[u8]) {
    let mut reader = zablab_explain::Reader::default();
    let read = reader.add(&mut bytes);
    let Ok(report) = read.and_then(|()| zablab_explain::Report::new(reader)) else { return };
    for position in report.summary.findings.iter().flat_map(|finding| &finding.evidence) {
        assert!(report.moment(*position, None).is_some());
    }
    for row in report.rows(0..100) {
        assert!(!row.text.contains(|c: char| c.is_control() && c != '\t'));
    }
    for replay in report.replays() {
        script::parse(&replay.script).expect("a replay is a valid script");
    }
}
