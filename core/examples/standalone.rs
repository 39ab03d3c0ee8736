//! Drives a standalone server in memory: opens a session, creates a znode and reads it.
//!
//! Run with `cargo run -p zablab-core --example standalone`.

use std::collections::VecDeque;
use std::error::Error;

use bytes::Bytes;
use zablab_core::config::ServerConfig;
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::storage::Recovered;
use zablab_core::tree::Database;
use zablab_core::txn::{Acl, Id};
use zablab_core::types::{ConnId, MonoTime, Now, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, CreateMode, CreateRequest, ReplyHeader, Request, Response,
    encode_request,
};
use zablab_core::wire::frame::FrameBuffer;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The only client connection. The driver chooses the ids of incoming connections.
const CLIENT: ConnId = ConnId(1);
/// The clock is fixed here. A real driver reads its clocks and sends `Input::Tick` at the deadline.
const NOW: Now = Now { mono: MonoTime(0), wall: WallMs(0) };
const MAX_REPLY_LEN: usize = 1024;
/// READ, WRITE, CREATE, DELETE and ADMIN.
const ALL_PERMISSIONS: i32 = 31;

/// Stands in for the network and the disk.
struct Driver {
    server: Endpoint,
    /// The bytes that the server has sent to the client.
    replies: FrameBuffer,
}

impl Driver {
    /// Delivers an input and executes effects until the server is idle.
    fn deliver(&mut self, input: Input) -> Result<()> {
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            let mut out = Output::new(false);
            self.server.handle(NOW, input, &mut out);
            for effect in out.effects {
                match effect {
                    Effect::Send { message, .. } => self.replies.push(message.into_bytes()),
                    // A real driver writes and syncs first. The server holds its reply until then.
                    Effect::Persist { ticket, .. } => {
                        inputs.push_back(Input::Persisted { through: ticket });
                    }
                    Effect::Listen { .. } | Effect::Known { .. } => {}
                    other => return Err(format!("unsupported effect: {other:?}").into()),
                }
            }
        }
        Ok(())
    }

    /// Sends a frame from the client and returns the reply without its length prefix.
    fn exchange(&mut self, chunk: Bytes) -> Result<Bytes> {
        self.deliver(Input::Bytes { conn: CLIENT, chunk })?;
        Ok(self.replies.next_frame(MAX_REPLY_LEN)?.ok_or("the server did not reply")?)
    }

    /// Connects the client and opens a new session.
    fn connect(&mut self) -> Result<SessionId> {
        let remote = "127.0.0.1:40000".to_owned();
        let port = PortKind::Client;
        self.deliver(Input::ConnUp { conn: CLIENT, port, remote, subject: None })?;
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: Zxid::ZERO,
            timeout_ms: 10_000,
            session: SessionId(0),
            password: None,
            read_only: Some(false),
        };
        Ok(ConnectResponse::decode(self.exchange(request.encode())?)?.session)
    }

    /// Sends a request and decodes its response.
    fn call(&mut self, xid: Xid, request: &Request) -> Result<Response> {
        let (header, body) = ReplyHeader::decode(self.exchange(encode_request(xid, request))?)?;
        if header.err != 0 {
            return Err(format!("{:?} failed with error {}", request.op(), header.err).into());
        }
        Ok(Response::decode(request.op(), body)?)
    }
}

fn main() -> Result<()> {
    let config = ServerConfig::parse("dataDir=data\nclientPort=2181\n", None)?;
    let empty = Recovered::from_snapshot(Database::initial());
    let seed = 1;
    let server = Endpoint::new(config.membership, config.core, empty, seed);
    let mut driver = Driver { server, replies: FrameBuffer::default() };
    driver.deliver(Input::Start)?;
    println!("opened session {:#x}", driver.connect()?.0);

    let anyone = Id { scheme: "world".into(), id: "anyone".into() };
    let create = Request::Create(CreateRequest {
        path: "/greeting".into(),
        data: Some(Bytes::from("hello")),
        acl: vec![Acl { perms: ALL_PERMISSIONS, id: anyone }],
        flags: CreateMode::Persistent.to_wire(),
    });
    driver.call(Xid(1), &create)?;

    let read = Request::GetData { path: "/greeting".into(), watch: false };
    let Response::Data { data: Some(data), stat } = driver.call(Xid(2), &read)? else {
        return Err("/greeting has no data".into());
    };
    assert_eq!(data, "hello");
    println!("/greeting = {}, version {}", String::from_utf8_lossy(&data), stat.version);
    Ok(())
}
