//! Loads recorded connections and determines the zxid at which each request was answered.

use std::collections::{BTreeMap, VecDeque};
use std::fs;
use std::path::{Path, PathBuf};

use bytes::{Buf, BufMut, Bytes, BytesMut};
use zablab_core::types::{ServerId, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, MultiResult, OpCode, ReadResult, ReplyHeader, Request,
    RequestHeader, Response, Stat, XID_EVENT, encode_request,
};
use zablab_tests::workload::ClientMessage;

/// Requests that got a closed connection instead of a reply, with the zxids of their transactions.
const UNANSWERED: [(&str, Xid, Zxid); 1] = [("10-follower", Xid(5), Zxid(0x1_0000_0007))];

/// A recorded client connection.
pub struct Recording {
    /// The file name without its extension.
    pub name: &'static str,
    /// The connect request, including its length prefix.
    pub connect: Bytes,
    /// The requests that follow the connect request, in order.
    pub requests: VecDeque<RecordedRequest>,
    /// All replies and watch events, without length prefixes.
    pub received: Vec<Bytes>,
    /// True if the server closed the connection. If false, the client may simply have left first.
    pub is_ended: bool,
}

/// A recorded request.
pub struct RecordedRequest {
    /// The xid of the request.
    pub xid: Xid,
    /// The decoded request.
    pub ask: ClientMessage,
    /// The encoded request, including its length prefix.
    pub frame: Bytes,
    /// The point in the history at which the request was answered.
    pub when: ReplyPoint,
}

/// The point in the transaction history at which a request was answered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReplyPoint {
    /// The request became the transaction with this zxid.
    Write(Zxid),
    /// The request was a read, served when this was the last zxid.
    Read(Zxid),
    /// The request was answered immediately, without a zxid.
    Now,
}

impl Recording {
    /// Loads the recording `name` from `folder`.
    pub fn load(folder: &str, name: &'static str) -> Recording {
        let folder = vector(folder);
        let read = |ending: &str| fs::read(folder.join(format!("{name}.{ending}"))).expect(name);
        let transcript = String::from_utf8(read("txt")).expect("UTF-8 transcript");
        let mut sent = frames(read("c2s.bin"));
        let received: Vec<Bytes> = frames(read("s2c.bin")).into();
        let connect = framed(&sent.pop_front().expect("a connect request"));
        let reads_only = received.first().is_some_and(|frame| {
            let response = ConnectResponse::decode(frame.clone()).expect("a connect response");
            response.read_only == Some(true)
        });
        let replies = received.iter().skip(1).map(header);
        let mut replies = replies.filter(|header| header.xid != XID_EVENT);
        let requests = sent.into_iter().map(|frame| {
            let (request, body) = RequestHeader::decode(frame.clone()).expect("a request");
            let is_unanswered = |row: &&(_, _, _)| (row.0, row.1) == (name, request.xid);
            let when = match (replies.next(), UNANSWERED.iter().find(is_unanswered)) {
                (Some(reply), None) => {
                    assert_eq!(reply.xid, request.xid, "{name}");
                    let op = OpCode::from_wire(request.op);
                    ReplyPoint::of(reply.zxid, !reads_only && op.is_some_and(OpCode::is_write))
                }
                (None, Some((_, _, zxid))) => ReplyPoint::Write(*zxid),
                (reply, _) => panic!("{name} {}: answered by {reply:?}", request.xid),
            };
            let ask = ask(request.op, body);
            RecordedRequest {
                xid: request.xid,
                ask,
                frame: upgrade_remove_watches(name, &frame),
                when,
            }
        });
        let requests: VecDeque<RecordedRequest> = requests.collect();
        let closes = requests
            .back()
            .is_some_and(|last| matches!(last.ask, ClientMessage::Request(Request::CloseSession)));
        let is_ended = closes || transcript.contains("EOFError");
        Recording { name, connect, requests, received, is_ended }
    }

    /// Returns the server id and clock value encoded in the session id, or `None` if this
    /// connection did not create a session.
    pub fn origin(&self) -> Option<(ServerId, WallMs)> {
        let request = ConnectRequest::decode(self.connect.slice(4..)).expect("a connect request");
        let SessionId(given) = session(self.received.first()?);
        let clock = given >> 16 & 0xff_ffff_ffff;
        (request.session == SessionId(0)).then_some((ServerId(given >> 56), WallMs(clock)))
    }

    /// Returns the zxid of the first remaining request that has one.
    pub fn first_zxid(&self) -> Option<Zxid> {
        self.requests.iter().find_map(|request| match request.when {
            ReplyPoint::Write(zxid) | ReplyPoint::Read(zxid) => Some(zxid),
            ReplyPoint::Now => None,
        })
    }

    /// Adds the transaction timestamps from the recorded stats to `times`.
    pub fn add_times(&self, times: &mut BTreeMap<Zxid, WallMs>) {
        let asks: BTreeMap<Xid, &ClientMessage> =
            self.requests.iter().map(|it| (it.xid, &it.ask)).collect();
        for frame in self.received.iter().skip(1) {
            let (header, body) = ReplyHeader::decode(frame.clone()).expect("a reply");
            let op = asks.get(&header.xid).and_then(|ask| OpCode::from_wire(ask.op()));
            let response = op.filter(|_| header.err == 0).map(|op| Response::decode(op, body));
            let Some(Ok(response)) = response else { continue };
            for stat in stats(&response) {
                times.entry(stat.czxid).or_insert(stat.ctime);
                times.entry(stat.mzxid).or_insert(stat.mtime);
            }
        }
    }
}

impl ReplyPoint {
    fn of(zxid: Zxid, is_write: bool) -> ReplyPoint {
        match zxid {
            Zxid(0 | u64::MAX) => ReplyPoint::Now,
            zxid if is_write => ReplyPoint::Write(zxid),
            zxid => ReplyPoint::Read(zxid),
        }
    }
}

/// Returns the path of a file or directory under `vectors/`.
pub fn vector(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors").join(name)
}

/// Decodes the header of a reply or watch event.
pub fn header(frame: &Bytes) -> ReplyHeader {
    ReplyHeader::decode(frame.clone()).expect("a reply").0
}

/// Returns the session id in a connect response.
fn session(frame: &Bytes) -> SessionId {
    ConnectResponse::decode(frame.clone()).expect("a connect response").session
}

fn frames(stream: Vec<u8>) -> VecDeque<Bytes> {
    let mut stream = Bytes::from(stream);
    let mut frames = VecDeque::new();
    while !stream.is_empty() {
        let length = stream.get_u32() as usize;
        frames.push_back(stream.split_to(length));
    }
    frames
}

fn framed(payload: &Bytes) -> Bytes {
    let mut frame = BytesMut::new();
    frame.put_u32(payload.len() as u32);
    frame.put_slice(payload);
    frame.freeze()
}

fn ask(op: i32, body: Bytes) -> ClientMessage {
    match (Request::decode(op, body.clone()), OpCode::from_wire(op)) {
        (Ok(request), _) => ClientMessage::Request(request),
        (Err(_), Some(op)) => ClientMessage::Malformed(op, body),
        (Err(_), None) => ClientMessage::Unknown(op),
    }
}

/// Rewrites one recorded removeWatches for 3.9, where a persistent watch has its own watcher type.
/// In 3.8.0 it was removed with the child type.
fn upgrade_remove_watches(name: &str, frame: &Bytes) -> Bytes {
    let (request, body) = RequestHeader::decode(frame.clone()).expect("a request");
    if (name, request.xid) != ("02-watches", Xid(14)) {
        return framed(frame);
    }
    let Ok(Request::RemoveWatches { path, kind: 1 }) = Request::decode(request.op, body) else {
        panic!("expected removeWatches of type 1");
    };
    encode_request(request.xid, &Request::RemoveWatches { path, kind: 4 })
}

fn stats<'a>(response: &'a Response) -> Vec<&'a Stat> {
    match response {
        Response::Create2 { stat, .. }
        | Response::Stat(stat)
        | Response::Data { stat, .. }
        | Response::Acl { stat, .. }
        | Response::Children2 { stat, .. } => vec![stat],
        Response::Multi(results) => {
            let stat = |result: &'a MultiResult| match result {
                MultiResult::Create2 { stat, .. } | MultiResult::SetData { stat } => Some(stat),
                _ => None,
            };
            results.iter().filter_map(stat).collect()
        }
        Response::MultiRead(results) => {
            let stat = |result: &'a ReadResult| match result {
                ReadResult::Data { stat, .. } => Some(stat),
                _ => None,
            };
            results.iter().filter_map(stat).collect()
        }
        _ => Vec::new(),
    }
}
