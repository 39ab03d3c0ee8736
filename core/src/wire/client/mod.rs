//! The client protocol's records: handshake, requests, replies and watch events.
//!
//! Every message is a frame: an `int` length followed by a record. The connect request and response
//! have no header; all later messages do. Source: `zookeeper.jute`, modules
//! `org.apache.zookeeper.proto` and `data`.

mod codes;
mod connect;
mod multi_header;
mod password;
mod reply;
mod request;
mod sasl;

pub use codes::{AddWatchMode, CreateMode, ErrorCode, EventType, OpCode, WatcherType};
pub use connect::{ConnectRequest, ConnectResponse};
pub use password::{PASSWORD_LEN, session_password};
pub use reply::multi::{MultiResult, ReadResult};
pub(crate) use reply::reply_message;
pub use reply::{ClientInfo, ReplyHeader, Response, WatcherEvent, encode_event, encode_reply};
pub use request::multi::{MultiOp, ReadOp};
pub use request::{
    AuthRequest, CheckVersionRequest, CreateRequest, CreateTtlRequest, DeleteRequest,
    ReconfigRequest, Request, RequestError, RequestHeader, SetAclRequest, SetDataRequest,
    SetWatches, SetWatches2, encode_request,
};

pub use sasl::decode_sasl_token;
pub(crate) use sasl::encode_sasl_reply;

pub use super::records::Stat;

use crate::types::Xid;

/// The xid of a watch event.
pub const XID_EVENT: Xid = Xid(-1);
/// The xid of a ping and its reply.
pub const XID_PING: Xid = Xid(-2);
/// The xid of an auth request.
pub const XID_AUTH: Xid = Xid(-4);
/// The xid of a setWatches request.
pub const XID_SET_WATCHES: Xid = Xid(-8);
/// The SyncConnected state, which every watch event from a server carries.
pub const STATE_SYNC_CONNECTED: i32 = 3;
