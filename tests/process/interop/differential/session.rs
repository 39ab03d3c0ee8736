//! A client that decides for itself when it sends, reads and reconnects.

use std::io::Write;
use std::net::TcpStream;

use bytes::Bytes;
use zablab_core::txn::{Acl, Id};
use zablab_core::types::{SessionId, Xid, Zxid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, CreateRequest, ReplyHeader, Request, SetDataRequest,
    encode_request,
};

use super::sockets::{Implementation, REPLY_TIMEOUT, read_frame};

/// A session and its current connection. Like kazoo, it starts each connection with the xid 1.
pub struct Session {
    program: Implementation,
    pub stream: TcpStream,
    request: ConnectRequest,
    last_xid: i32,
}

impl Session {
    /// Creates a session on the server at `port`.
    pub fn open(program: Implementation, port: u16, timeout_ms: i32) -> Session {
        let request = ConnectRequest {
            protocol_version: 0,
            last_zxid_seen: Zxid::ZERO,
            timeout_ms,
            session: SessionId(0),
            password: Some(Bytes::from_static(&[0; 16])),
            read_only: Some(false),
        };
        Session::connect(program, port, request)
    }

    /// Closes the connection, and resumes the session on the server at `port`.
    pub fn reconnect(self, port: u16) -> Session {
        drop(self.stream);
        Session::connect(self.program, port, self.request)
    }

    fn connect(program: Implementation, port: u16, request: ConnectRequest) -> Session {
        let mut stream = TcpStream::connect(("127.0.0.1", port)).expect("the server listens");
        stream.set_nodelay(true).expect("socket option is set");
        stream.set_read_timeout(Some(REPLY_TIMEOUT)).expect("socket option is set");
        stream.set_write_timeout(Some(REPLY_TIMEOUT)).expect("socket option is set");
        stream.write_all(&request.encode()).expect("the server reads");

        let frame = read_frame(&mut stream, program).expect("the server answers");
        let ConnectResponse { session, password, .. } =
            ConnectResponse::decode(frame).expect("a connect response");
        assert_ne!(session, SessionId(0), "{program:?}: the session has expired");
        let request = ConnectRequest { session, password, ..request };
        Session { program, stream, request, last_xid: 0 }
    }

    /// Sends a request without waiting for its reply.
    pub fn send(&mut self, request: &Request) {
        self.last_xid += 1;
        if let Err(error) = self.stream.write_all(&encode_request(Xid(self.last_xid), request)) {
            panic!("{:?} does not read request {}: {error}", self.program, self.last_xid);
        }
    }

    /// Returns the xid and the error code of the next reply.
    pub fn receive(&mut self) -> (i32, i32) {
        let frame = read_frame(&mut self.stream, self.program);
        let frame = frame.unwrap_or_else(|| panic!("{:?} closed the connection", self.program));
        let (header, _) = ReplyHeader::decode(frame).expect("each frame has a header");
        (header.xid.0, header.err)
    }

    /// Sends a request, and checks that it succeeds.
    pub fn call(&mut self, request: &Request) {
        self.send(request);
        assert_eq!(self.receive(), (self.last_xid, 0), "{:?}", self.program);
    }
}

pub fn create(path: &str) -> Request {
    let acl = vec![Acl { perms: 31, id: Id { scheme: "world".into(), id: "anyone".into() } }];
    Request::Create(CreateRequest { path: path.into(), data: None, acl, flags: 0 })
}

pub fn set_data(path: &str, size: usize) -> Request {
    let data = Some(Bytes::from(vec![7; size]));
    Request::SetData(SetDataRequest { path: path.into(), data, version: -1 })
}

pub fn get_data(path: &str) -> Request {
    Request::GetData { path: path.into(), watch: false }
}
