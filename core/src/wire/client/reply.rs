//! The records of replies and watch events.

pub(super) mod multi;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;

use self::multi::{
    MultiResult, ReadResult, read_multi_read_results, read_results, write_multi_read_results,
    write_results,
};
use super::codes::{ErrorCode, EventType, OpCode};
use super::{STATE_SYNC_CONNECTED, XID_EVENT};
use crate::limits::{JUTE_MAX_BUFFER_MAX, JUTE_MAX_BUFFER_PEER};
use crate::txn::{Acl, Id};
use crate::types::{Path, Xid, Zxid};
use crate::wire::jute::{JuteError, Reader, Writer};
use crate::wire::message::Message;
use crate::wire::records::Stat;

/// The header of every reply except the connect response.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct ReplyHeader {
    /// The request's xid, or [`XID_EVENT`] for a watch event.
    pub xid: Xid,
    /// The server's last processed zxid. For a watch event, the zxid of the change (since 3.9).
    pub zxid: Zxid,
    /// The [`ErrorCode`], or 0 on success.
    pub err: i32,
}

impl ReplyHeader {
    /// Splits a frame into header and body.
    ///
    /// # Errors
    /// [`JuteError`] if the frame is shorter than a header.
    pub fn decode(frame: Bytes) -> Result<(ReplyHeader, Bytes), JuteError> {
        let mut input = Reader::new(frame, JUTE_MAX_BUFFER_PEER);
        let header = ReplyHeader {
            xid: Xid(input.int()?),
            zxid: Zxid::from_wire(input.long()?),
            err: input.int()?,
        };
        Ok((header, input.rest()))
    }

    pub(super) fn write(&self, out: &mut Writer) {
        out.int(self.xid.0);
        out.long(self.zxid.to_wire());
        out.int(self.err);
    }
}

/// The body of a reply.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Response {
    /// No body. Used for errors, delete, ping, closeSession, auth and watch requests except
    /// addWatch.
    Empty,
    /// The reply to create.
    Create {
        /// The created path, including any sequence number.
        path: Path,
    },
    /// The reply to create2, createContainer and createTTL.
    Create2 {
        /// The created path, including any sequence number.
        path: Path,
        /// The new znode's stat.
        stat: Stat,
    },
    /// The reply to exists, setData and setACL.
    Stat(Stat),
    /// The reply to getData and reconfig.
    Data {
        /// The znode's data. A null buffer is distinct from an empty one.
        data: Option<Bytes>,
        /// The znode's stat.
        stat: Stat,
    },
    /// The reply to getACL.
    Acl {
        /// The znode's ACL.
        acl: Vec<Acl>,
        /// The znode's stat.
        stat: Stat,
    },
    /// The reply to getChildren: the children's names, unordered.
    Children(Vec<Arc<str>>),
    /// The reply to getChildren2.
    Children2 {
        /// The children's names, unordered.
        children: Vec<Arc<str>>,
        /// The parent's stat.
        stat: Stat,
    },
    /// The reply to sync.
    Sync {
        /// The path from the request.
        path: Path,
    },
    /// The reply to getEphemerals: the paths, unordered.
    Paths(Vec<Path>),
    /// The reply to getAllChildrenNumber.
    Number(i32),
    /// The reply to whoAmI.
    Identities(Vec<ClientInfo>),
    /// The reply to addWatch, always 0.
    Code(i32),
    /// The reply to multi. Either all results are successes or all are errors.
    Multi(Vec<MultiResult>),
    /// The reply to multiRead.
    MultiRead(Vec<ReadResult>),
}

/// An authenticated identity of a connection, without its credentials.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClientInfo {
    /// The authentication scheme.
    pub scheme: String,
    /// The username within that scheme.
    pub user: String,
}

/// The body of a watch event.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct WatcherEvent {
    /// The event type, see [`EventType`].
    pub kind: i32,
    /// The connection state, always [`STATE_SYNC_CONNECTED`].
    pub state: i32,
    /// The path of the znode.
    pub path: Path,
}

/// Encodes a reply as a length-prefixed frame.
///
/// # Panics
/// If an error reply has a body.
pub fn encode_reply(xid: Xid, zxid: Zxid, err: i32, body: &Response) -> Bytes {
    reply_message(xid, zxid, err, body).into_bytes()
}

/// Encodes a reply as a [`Message`], without copying large data.
pub(crate) fn reply_message(xid: Xid, zxid: Zxid, err: i32, body: &Response) -> Message {
    assert!(err == ErrorCode::Ok.to_wire() || *body == Response::Empty);
    let mut out = Writer::frame(16 + body.len_hint());
    ReplyHeader { xid, zxid, err }.write(&mut out);
    body.write(&mut out);
    out.into_frame()
}

/// Encodes a watch event as a length-prefixed frame. `zxid` identifies the change (since 3.9).
pub fn encode_event(zxid: Zxid, event: &WatcherEvent) -> Bytes {
    let mut out = Writer::frame(32 + event.path.len());
    ReplyHeader { xid: XID_EVENT, zxid, err: 0 }.write(&mut out);
    out.int(event.kind);
    out.int(event.state);
    out.ustring(&event.path);
    out.finish_frame()
}

impl WatcherEvent {
    /// Creates an event with the SyncConnected state.
    pub fn new(kind: EventType, path: Path) -> WatcherEvent {
        WatcherEvent { kind: kind.to_wire(), state: STATE_SYNC_CONNECTED, path }
    }

    /// Decodes the body of a watch event.
    ///
    /// # Errors
    /// [`JuteError`] if the body is malformed.
    pub fn decode(body: Bytes) -> Result<WatcherEvent, JuteError> {
        let mut input = Reader::new(body, JUTE_MAX_BUFFER_MAX);
        Ok(WatcherEvent { kind: input.int()?, state: input.int()?, path: input.text()? })
    }
}

/// An error from decoding a response body.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum ResponseError {
    /// The body is malformed.
    #[error("malformed response body: {0}")]
    Malformed(#[from] JuteError),
    /// The operation has no known response format.
    #[error("cannot decode a response to operation {op:?}")]
    UnknownOp {
        /// The operation's opcode.
        op: OpCode,
    },
    /// A multi response contains an invalid result type.
    #[error("invalid result type {op} in multi response")]
    BadMultiResult {
        /// The invalid type.
        op: i32,
    },
}

impl Response {
    /// Decodes the body of a successful reply to operation `op`.
    ///
    /// # Errors
    /// [`ResponseError`] if the body is malformed or the operation has no known response.
    pub fn decode(op: OpCode, body: Bytes) -> Result<Response, ResponseError> {
        let mut input = Reader::new(body, JUTE_MAX_BUFFER_PEER);
        let input = &mut input;
        let response = match op {
            OpCode::CloseSession
            | OpCode::Delete
            | OpCode::Ping
            | OpCode::Auth
            | OpCode::CheckWatches
            | OpCode::RemoveWatches
            | OpCode::SetWatches
            | OpCode::SetWatches2 => Response::Empty,
            OpCode::Create => Response::Create { path: input.text()? },
            OpCode::Create2 | OpCode::CreateContainer | OpCode::CreateTtl => {
                Response::Create2 { path: input.text()?, stat: Stat::read(input)? }
            }
            OpCode::Exists | OpCode::SetData | OpCode::SetAcl => Response::Stat(Stat::read(input)?),
            OpCode::GetData | OpCode::Reconfig => {
                Response::Data { data: input.buffer()?, stat: Stat::read(input)? }
            }
            OpCode::GetAcl => {
                Response::Acl { acl: Acl::read_list(input)?, stat: Stat::read(input)? }
            }
            OpCode::GetChildren => Response::Children(read_names(input)?),
            OpCode::GetChildren2 => {
                Response::Children2 { children: read_names(input)?, stat: Stat::read(input)? }
            }
            OpCode::Sync => Response::Sync { path: input.text()? },
            OpCode::GetEphemerals => Response::Paths(read_names(input)?),
            OpCode::GetAllChildrenNumber => Response::Number(input.int()?),
            OpCode::WhoAmI => Response::Identities(
                input.vector(Id::LEN_MIN, ClientInfo::read)?.unwrap_or_default(),
            ),
            OpCode::AddWatch => Response::Code(input.int()?),
            OpCode::Multi => Response::Multi(read_results(input)?),
            OpCode::MultiRead => Response::MultiRead(read_multi_read_results(input)?),
            OpCode::Error
            | OpCode::CreateSession
            | OpCode::Check
            | OpCode::DeleteContainer
            | OpCode::Sasl => return Err(ResponseError::UnknownOp { op }),
        };
        Ok(response)
    }

    fn write(&self, out: &mut Writer) {
        match self {
            Response::Empty => {}
            Response::Create { path } | Response::Sync { path } => out.ustring(path),
            Response::Create2 { path, stat } => {
                out.ustring(path);
                stat.write(out);
            }
            Response::Stat(stat) => stat.write(out),
            Response::Data { data, stat } => {
                out.shared_buffer(data.as_ref());
                stat.write(out);
            }
            Response::Acl { acl, stat } => {
                Acl::write_list(acl, out);
                stat.write(out);
            }
            Response::Children(children) => {
                out.vector(children, |out, name| out.ustring(name));
            }
            Response::Children2 { children, stat } => {
                out.vector(children, |out, name| out.ustring(name));
                stat.write(out);
            }
            Response::Paths(paths) => out.vector(paths, |out, path| out.ustring(path)),
            Response::Number(number) | Response::Code(number) => out.int(*number),
            Response::Identities(infos) => out.vector(infos, |out, info| {
                out.ustring(&info.scheme);
                out.ustring(&info.user);
            }),
            Response::Multi(results) => write_results(results, out),
            Response::MultiRead(results) => write_multi_read_results(results, out),
        }
    }

    /// Estimates the encoded size, so that a large response needs only one allocation.
    fn len_hint(&self) -> usize {
        match self {
            Response::Data { data, .. } => Writer::capacity_for(data.as_ref()) + 4 + Stat::LEN,
            Response::Children(children)
            | Response::Paths(children)
            | Response::Children2 { children, .. } => {
                children.iter().map(|name| 4 + name.len()).sum::<usize>() + 4 + Stat::LEN
            }
            Response::MultiRead(results) => {
                results.iter().map(ReadResult::encoded_len).sum::<usize>() + Stat::LEN
            }
            Response::Empty
            | Response::Create { .. }
            | Response::Create2 { .. }
            | Response::Stat(_)
            | Response::Acl { .. }
            | Response::Sync { .. }
            | Response::Number(_)
            | Response::Code(_)
            | Response::Identities(_)
            | Response::Multi(_) => 2 * Stat::LEN,
        }
    }
}

impl ClientInfo {
    fn read(input: &mut Reader) -> Result<ClientInfo, JuteError> {
        let Id { scheme, id: user } = Id::read(input)?;
        Ok(ClientInfo { scheme: scheme.into(), user: user.into() })
    }
}

pub(super) fn read_names(input: &mut Reader) -> Result<Vec<Arc<str>>, JuteError> {
    Ok(input.vector(4, Reader::text)?.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failed_multi_matches_recorded_bytes() {
        let results = [0, -103, -2].map(MultiResult::Error).to_vec();
        let frame = encode_reply(Xid(4), Zxid(9), 0, &Response::Multi(results));
        let (_, body) = ReplyHeader::decode(frame.slice(4..)).expect("valid header");
        let recorded: [&[u8]; 4] = [
            &[0xff, 0xff, 0xff, 0xff, 0, 0, 0, 0, 0, 0, 0, 0, 0],
            &[0xff, 0xff, 0xff, 0xff, 0, 0xff, 0xff, 0xff, 0x99, 0xff, 0xff, 0xff, 0x99],
            &[0xff, 0xff, 0xff, 0xff, 0, 0xff, 0xff, 0xff, 0xfe, 0xff, 0xff, 0xff, 0xfe],
            &[0xff, 0xff, 0xff, 0xff, 1, 0xff, 0xff, 0xff, 0xff],
        ];
        assert_eq!(body, recorded.concat());
    }
}
