//! The records of client requests.

pub(super) mod multi;

use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use self::multi::{MultiOp, ReadOp, read_multi, read_multi_read, write_multi, write_multi_read};
use super::codes::{ErrorCode, OpCode};
use super::reply::read_names;
use crate::limits::JUTE_MAX_BUFFER_MAX;
use crate::txn::Acl;
use crate::types::{Path, Xid, Zxid};
use crate::wire::jute::{JuteError, Reader, Writer};

/// The header of every request except the connect request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct RequestHeader {
    /// The request id, which the client increments.
    pub xid: Xid,
    /// The opcode, see [`OpCode`].
    pub op: i32,
}

impl RequestHeader {
    /// Splits a frame into header and body.
    ///
    /// # Errors
    /// [`JuteError`] if the frame is shorter than a header.
    pub fn decode(frame: Bytes) -> Result<(RequestHeader, Bytes), JuteError> {
        let mut input = Reader::new(frame, JUTE_MAX_BUFFER_MAX);
        let header = RequestHeader { xid: Xid(input.int()?), op: input.int()? };
        Ok((header, input.rest()))
    }
}

/// A client request. Bytes after the last field are ignored, as in Java.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Request {
    /// Creates a session. Sent by a learner to the leader, never by a client.
    CreateSession {
        /// The negotiated timeout in ms.
        timeout_ms: i32,
    },
    /// Closes the session.
    CloseSession,
    /// Creates a znode and returns its path.
    Create(CreateRequest),
    /// Creates a znode and returns its path and stat.
    Create2(CreateRequest),
    /// Deletes a znode.
    Delete(DeleteRequest),
    /// Sets a znode's data.
    SetData(SetDataRequest),
    /// Checks a znode's version. Rejected outside a multi.
    Check(CheckVersionRequest),
    /// Sets a znode's ACL.
    SetAcl(SetAclRequest),
    /// Creates a container and returns its path and stat.
    CreateContainer(CreateRequest),
    /// Creates a TTL znode and returns its path and stat.
    CreateTtl(CreateTtlRequest),
    /// Reaps an empty container or expired TTL znode. Issued by the leader, never by a client.
    DeleteContainer {
        /// The znode's path.
        path: Path,
    },
    /// Executes several writes atomically.
    Multi(Vec<MultiOp>),
    /// Executes several reads, each with its own result.
    MultiRead(Vec<ReadOp>),
    /// Reconfigures the ensemble, and returns the new configuration and its stat.
    Reconfig(ReconfigRequest),
    /// Returns a znode's stat.
    Exists {
        /// The znode's path.
        path: Path,
        /// Whether to set a watch, even if the znode does not exist.
        watch: bool,
    },
    /// Returns a znode's data and stat.
    GetData {
        /// The znode's path.
        path: Path,
        /// Whether to set a data watch.
        watch: bool,
    },
    /// Returns a znode's ACL and stat.
    GetAcl {
        /// The znode's path.
        path: Path,
    },
    /// Returns the names of a znode's children.
    GetChildren {
        /// The znode's path.
        path: Path,
        /// Whether to set a child watch.
        watch: bool,
    },
    /// Returns the names of a znode's children and its stat.
    GetChildren2 {
        /// The znode's path.
        path: Path,
        /// Whether to set a child watch.
        watch: bool,
    },
    /// Returns the paths of the session's ephemeral znodes.
    GetEphemerals {
        /// A string prefix that the paths must have. Empty or `/` matches all.
        prefix: Path,
    },
    /// Returns the number of descendants of a znode.
    GetAllChildrenNumber {
        /// The znode's path.
        path: Path,
    },
    /// Returns the connection's authenticated identities.
    WhoAmI,
    /// Adds credentials to the connection.
    Auth(AuthRequest),
    /// Waits until the server has applied all transactions committed so far.
    Sync {
        /// A path that is echoed in the reply. The znode need not exist.
        path: Path,
    },
    /// A heartbeat that keeps the session alive.
    Ping,
    /// Restores watches after a reconnect.
    SetWatches(SetWatches),
    /// Restores watches after a reconnect, including persistent ones.
    SetWatches2(SetWatches2),
    /// Sets a persistent watch.
    AddWatch {
        /// The path to watch. The znode need not exist.
        path: Path,
        /// The watch mode, see [`super::AddWatchMode`].
        mode: i32,
    },
    /// Checks whether a watch exists.
    CheckWatches {
        /// The watched path.
        path: Path,
        /// The kind of watch, see [`super::WatcherType`].
        kind: i32,
    },
    /// Removes watches.
    RemoveWatches {
        /// The watched path.
        path: Path,
        /// The kind of watch, see [`super::WatcherType`].
        kind: i32,
    },
}

/// The fields common to all create requests.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct CreateRequest {
    /// The requested path, without a sequence number.
    pub path: Path,
    /// The initial data. A null buffer is distinct from an empty one.
    pub data: Option<Bytes>,
    /// The znode's ACL.
    pub acl: Vec<Acl>,
    /// The kind of znode; see [`super::CreateMode`].
    pub flags: i32,
}

/// A request to delete a znode.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct DeleteRequest {
    /// The znode's path.
    pub path: Path,
    /// The expected version, or -1 for any.
    pub version: i32,
}

/// A request to set a znode's data.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SetDataRequest {
    /// The znode's path.
    pub path: Path,
    /// The new data. A null buffer is distinct from an empty one.
    pub data: Option<Bytes>,
    /// The expected version, or -1 for any.
    pub version: i32,
}

/// A request to check a znode's version.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct CheckVersionRequest {
    /// The znode's path.
    pub path: Path,
    /// The expected version, or -1 for any.
    pub version: i32,
}

/// A request to set a znode's ACL.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SetAclRequest {
    /// The znode's path.
    pub path: Path,
    /// The new ACL.
    pub acl: Vec<Acl>,
    /// The expected `aversion`, or -1 for any.
    pub version: i32,
}

/// A request to create a TTL znode.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct CreateTtlRequest {
    /// The common create fields. The flags must select a TTL mode.
    pub create: CreateRequest,
    /// The time to live in ms.
    pub ttl_ms: i64,
}

/// A request that adds credentials to a connection.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct AuthRequest {
    /// The authentication scheme.
    pub scheme: String,
    /// The credentials, in the scheme's format.
    pub auth: Option<Bytes>,
}

/// A reconfiguration request, either incremental or with a complete new membership.
#[derive(Clone, PartialEq, Eq, Debug, Hash, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReconfigRequest {
    /// The servers to add or change, as comma-separated `server.N=...` entries.
    pub joining: Option<String>,
    /// The comma-separated ids of the servers to remove.
    pub leaving: Option<String>,
    /// The complete new membership, separated by commas or newlines. Overrides the fields above.
    pub new_members: Option<String>,
    /// The expected configuration version, or -1 for any.
    pub from_config: i64,
}

/// The watches that a client had on its previous connection.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SetWatches {
    /// The last zxid that the client has seen.
    pub relative_zxid: Zxid,
    /// Watches set by getData, or by exists on an existing znode.
    pub data_watches: Vec<Path>,
    /// Watches set by exists on a missing znode.
    pub exist_watches: Vec<Path>,
    /// Watches set by getChildren.
    pub child_watches: Vec<Path>,
}

/// A [`SetWatches`] request extended with persistent watches.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SetWatches2 {
    /// The one-shot watches.
    pub once: SetWatches,
    /// Watches set by addWatch in persistent mode.
    pub persistent_watches: Vec<Path>,
    /// Watches set by addWatch in persistent recursive mode.
    pub recursive_watches: Vec<Path>,
}

/// An error from decoding a request body.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum RequestError {
    /// The opcode is unknown. The server replies `Unimplemented` and closes the connection.
    #[error("unknown opcode {op}")]
    Unimplemented {
        /// The unknown opcode.
        op: i32,
    },
    /// The body is malformed. The server replies `MarshallingError` and keeps the connection.
    #[error("malformed request body: {0}")]
    Malformed(#[from] JuteError),
    /// A multi contains an operation that is not allowed. The server replies `MarshallingError`.
    #[error("opcode {op} is not allowed in a multi")]
    BadMultiOp {
        /// The opcode of that operation.
        op: i32,
    },
}

impl RequestError {
    /// Returns the error code to send to the client.
    pub(crate) fn code(&self) -> ErrorCode {
        match self {
            RequestError::Unimplemented { .. } => ErrorCode::Unimplemented,
            RequestError::Malformed(_) | RequestError::BadMultiOp { .. } => {
                ErrorCode::MarshallingError
            }
        }
    }
}

/// Encodes a request as a length-prefixed frame.
pub fn encode_request(xid: Xid, request: &Request) -> Bytes {
    let mut out = Writer::frame(128);
    out.int(xid.0);
    out.int(request.op().to_wire());
    request.write(&mut out);
    out.finish_frame()
}

impl Request {
    /// Decodes the body of a request with opcode `op`.
    ///
    /// # Errors
    /// [`RequestError`] if the opcode is unknown or the body is malformed.
    pub fn decode(op: i32, body: Bytes) -> Result<Request, RequestError> {
        let code = OpCode::from_wire(op).ok_or(RequestError::Unimplemented { op })?;
        let mut input = Reader::new(body, JUTE_MAX_BUFFER_MAX);
        let input = &mut input;
        let request = match code {
            OpCode::CreateSession => Request::CreateSession { timeout_ms: input.int()? },
            OpCode::CloseSession => Request::CloseSession,
            OpCode::Create => Request::Create(CreateRequest::read(input)?),
            OpCode::Create2 => Request::Create2(CreateRequest::read(input)?),
            OpCode::Delete => Request::Delete(DeleteRequest::read(input)?),
            OpCode::SetData => Request::SetData(SetDataRequest::read(input)?),
            OpCode::Check => Request::Check(CheckVersionRequest::read(input)?),
            OpCode::Multi => Request::Multi(read_multi(input)?),
            OpCode::Exists => Request::Exists { path: input.text()?, watch: input.boolean()? },
            OpCode::GetData => Request::GetData { path: input.text()?, watch: input.boolean()? },
            OpCode::GetAcl => Request::GetAcl { path: input.text()? },
            OpCode::GetChildren => {
                Request::GetChildren { path: input.text()?, watch: input.boolean()? }
            }
            OpCode::GetChildren2 => {
                Request::GetChildren2 { path: input.text()?, watch: input.boolean()? }
            }
            OpCode::Sync => Request::Sync { path: input.text()? },
            OpCode::Ping => Request::Ping,
            OpCode::SetWatches => Request::SetWatches(SetWatches::read(input)?),
            OpCode::SetWatches2 => Request::SetWatches2(SetWatches2::read(input)?),
            OpCode::SetAcl => Request::SetAcl(SetAclRequest::read(input)?),
            OpCode::CreateContainer => Request::CreateContainer(CreateRequest::read(input)?),
            OpCode::CreateTtl => Request::CreateTtl(CreateTtlRequest::read(input)?),
            OpCode::DeleteContainer => Request::DeleteContainer { path: input.text()? },
            OpCode::MultiRead => Request::MultiRead(read_multi_read(input)?),
            OpCode::GetEphemerals => Request::GetEphemerals { prefix: input.text()? },
            OpCode::GetAllChildrenNumber => Request::GetAllChildrenNumber { path: input.text()? },
            OpCode::WhoAmI => Request::WhoAmI,
            OpCode::Auth => Request::Auth(AuthRequest::read(input)?),
            OpCode::AddWatch => Request::AddWatch { path: input.text()?, mode: input.int()? },
            OpCode::CheckWatches => {
                Request::CheckWatches { path: input.text()?, kind: input.int()? }
            }
            OpCode::RemoveWatches => {
                Request::RemoveWatches { path: input.text()?, kind: input.int()? }
            }
            OpCode::Reconfig => Request::Reconfig(ReconfigRequest::read(input)?),
            OpCode::Error | OpCode::Sasl => {
                return Err(RequestError::Unimplemented { op });
            }
        };
        Ok(request)
    }

    /// Encodes the body alone, as a learner forwards it to the leader.
    pub fn encode(&self) -> Bytes {
        let mut out = Writer::with_capacity(128);
        self.write(&mut out);
        out.finish()
    }

    /// Returns the request's opcode.
    pub fn op(&self) -> OpCode {
        match self {
            Request::CreateSession { .. } => OpCode::CreateSession,
            Request::CloseSession => OpCode::CloseSession,
            Request::Create(_) => OpCode::Create,
            Request::Create2(_) => OpCode::Create2,
            Request::Delete(_) => OpCode::Delete,
            Request::SetData(_) => OpCode::SetData,
            Request::Check(_) => OpCode::Check,
            Request::Multi(_) => OpCode::Multi,
            Request::Exists { .. } => OpCode::Exists,
            Request::GetData { .. } => OpCode::GetData,
            Request::GetAcl { .. } => OpCode::GetAcl,
            Request::GetChildren { .. } => OpCode::GetChildren,
            Request::GetChildren2 { .. } => OpCode::GetChildren2,
            Request::Sync { .. } => OpCode::Sync,
            Request::Ping => OpCode::Ping,
            Request::SetWatches(_) => OpCode::SetWatches,
            Request::SetWatches2(_) => OpCode::SetWatches2,
            Request::SetAcl(_) => OpCode::SetAcl,
            Request::CreateContainer(_) => OpCode::CreateContainer,
            Request::CreateTtl(_) => OpCode::CreateTtl,
            Request::DeleteContainer { .. } => OpCode::DeleteContainer,
            Request::MultiRead(_) => OpCode::MultiRead,
            Request::GetEphemerals { .. } => OpCode::GetEphemerals,
            Request::GetAllChildrenNumber { .. } => OpCode::GetAllChildrenNumber,
            Request::WhoAmI => OpCode::WhoAmI,
            Request::Auth(_) => OpCode::Auth,
            Request::AddWatch { .. } => OpCode::AddWatch,
            Request::CheckWatches { .. } => OpCode::CheckWatches,
            Request::RemoveWatches { .. } => OpCode::RemoveWatches,
            Request::Reconfig(_) => OpCode::Reconfig,
        }
    }

    /// Returns the path that the request targets, or `None` if it has none or several.
    pub fn path(&self) -> Option<&Path> {
        match self {
            Request::Create(create)
            | Request::Create2(create)
            | Request::CreateContainer(create)
            | Request::CreateTtl(CreateTtlRequest { create, .. }) => Some(&create.path),
            Request::SetAcl(set) => Some(&set.path),
            Request::Delete(delete) => Some(&delete.path),
            Request::SetData(set) => Some(&set.path),
            Request::Check(check) => Some(&check.path),
            Request::Exists { path, .. }
            | Request::GetData { path, .. }
            | Request::GetAcl { path }
            | Request::GetChildren { path, .. }
            | Request::GetChildren2 { path, .. }
            | Request::GetAllChildrenNumber { path }
            | Request::DeleteContainer { path }
            | Request::AddWatch { path, .. }
            | Request::CheckWatches { path, .. }
            | Request::RemoveWatches { path, .. }
            | Request::Sync { path } => Some(path),
            Request::CreateSession { .. }
            | Request::CloseSession
            | Request::Multi(_)
            | Request::MultiRead(_)
            | Request::GetEphemerals { .. }
            | Request::WhoAmI
            | Request::Auth(_)
            | Request::Ping
            | Request::Reconfig(_)
            | Request::SetWatches(_)
            | Request::SetWatches2(_) => None,
        }
    }

    fn write(&self, out: &mut Writer) {
        match self {
            Request::CreateSession { timeout_ms } => out.int(*timeout_ms),
            Request::CloseSession | Request::Ping | Request::WhoAmI => {}
            Request::Create(create)
            | Request::Create2(create)
            | Request::CreateContainer(create) => create.write(out),
            Request::CreateTtl(ttl) => ttl.write(out),
            Request::SetAcl(set) => set.write(out),
            Request::Auth(auth) => auth.write(out),
            Request::Delete(delete) => delete.write(out),
            Request::SetData(set) => set.write(out),
            Request::Reconfig(reconfig) => reconfig.write(out),
            Request::Check(check) => check.write(out),
            Request::Multi(ops) => write_multi(ops, out),
            Request::MultiRead(ops) => write_multi_read(ops, out),
            Request::Exists { path, watch }
            | Request::GetData { path, watch }
            | Request::GetChildren { path, watch }
            | Request::GetChildren2 { path, watch } => {
                out.ustring(path);
                out.boolean(*watch);
            }
            Request::GetAcl { path }
            | Request::GetAllChildrenNumber { path }
            | Request::GetEphemerals { prefix: path }
            | Request::DeleteContainer { path }
            | Request::Sync { path } => out.ustring(path),
            Request::AddWatch { path, mode: kind }
            | Request::CheckWatches { path, kind }
            | Request::RemoveWatches { path, kind } => {
                out.ustring(path);
                out.int(*kind);
            }
            Request::SetWatches(watches) => watches.write(out),
            Request::SetWatches2(watches) => watches.write(out),
        }
    }
}

impl CreateRequest {
    pub(super) fn read(input: &mut Reader) -> Result<CreateRequest, JuteError> {
        Ok(CreateRequest {
            path: input.text()?,
            data: input.buffer()?,
            acl: Acl::read_list(input)?,
            flags: input.int()?,
        })
    }

    pub(super) fn write(&self, out: &mut Writer) {
        out.ustring(&self.path);
        out.buffer(self.data.as_deref());
        Acl::write_list(&self.acl, out);
        out.int(self.flags);
    }
}

impl DeleteRequest {
    pub(super) fn read(input: &mut Reader) -> Result<DeleteRequest, JuteError> {
        Ok(DeleteRequest { path: input.text()?, version: input.int()? })
    }

    pub(super) fn write(&self, out: &mut Writer) {
        out.ustring(&self.path);
        out.int(self.version);
    }
}

impl SetDataRequest {
    pub(super) fn read(input: &mut Reader) -> Result<SetDataRequest, JuteError> {
        Ok(SetDataRequest { path: input.text()?, data: input.buffer()?, version: input.int()? })
    }

    pub(super) fn write(&self, out: &mut Writer) {
        out.ustring(&self.path);
        out.buffer(self.data.as_deref());
        out.int(self.version);
    }
}

impl CheckVersionRequest {
    pub(super) fn read(input: &mut Reader) -> Result<CheckVersionRequest, JuteError> {
        Ok(CheckVersionRequest { path: input.text()?, version: input.int()? })
    }

    pub(super) fn write(&self, out: &mut Writer) {
        out.ustring(&self.path);
        out.int(self.version);
    }
}

impl SetWatches {
    fn read(input: &mut Reader) -> Result<SetWatches, JuteError> {
        Ok(SetWatches {
            relative_zxid: Zxid::from_wire(input.long()?),
            data_watches: read_names(input)?,
            exist_watches: read_names(input)?,
            child_watches: read_names(input)?,
        })
    }

    fn write(&self, out: &mut Writer) {
        out.long(self.relative_zxid.to_wire());
        for list in [&self.data_watches, &self.exist_watches, &self.child_watches] {
            out.vector(list, |out, path| out.ustring(path));
        }
    }
}

impl SetWatches2 {
    fn read(input: &mut Reader) -> Result<SetWatches2, JuteError> {
        Ok(SetWatches2 {
            once: SetWatches::read(input)?,
            persistent_watches: read_names(input)?,
            recursive_watches: read_names(input)?,
        })
    }

    fn write(&self, out: &mut Writer) {
        self.once.write(out);
        for list in [&self.persistent_watches, &self.recursive_watches] {
            out.vector(list, |out, path| out.ustring(path));
        }
    }
}

impl SetAclRequest {
    fn read(input: &mut Reader) -> Result<SetAclRequest, JuteError> {
        Ok(SetAclRequest {
            path: input.text()?,
            acl: Acl::read_list(input)?,
            version: input.int()?,
        })
    }

    fn write(&self, out: &mut Writer) {
        out.ustring(&self.path);
        Acl::write_list(&self.acl, out);
        out.int(self.version);
    }
}

impl CreateTtlRequest {
    pub(super) fn read(input: &mut Reader) -> Result<CreateTtlRequest, JuteError> {
        Ok(CreateTtlRequest { create: CreateRequest::read(input)?, ttl_ms: input.long()? })
    }

    pub(super) fn write(&self, out: &mut Writer) {
        self.create.write(out);
        out.long(self.ttl_ms);
    }
}

impl ReconfigRequest {
    fn read(input: &mut Reader) -> Result<ReconfigRequest, JuteError> {
        let mut text = || Ok::<_, JuteError>(input.ustring()?.map(String::from));
        let joining = text()?;
        let leaving = text()?;
        let new_members = text()?;
        Ok(ReconfigRequest { joining, leaving, new_members, from_config: input.long()? })
    }

    fn write(&self, out: &mut Writer) {
        for text in [&self.joining, &self.leaving, &self.new_members] {
            match text {
                Some(text) => out.ustring(text),
                None => out.buffer(None),
            }
        }
        out.long(self.from_config);
    }
}

impl AuthRequest {
    /// Decodes the request, skipping the unused `type` field.
    fn read(input: &mut Reader) -> Result<AuthRequest, JuteError> {
        input.int()?;
        Ok(AuthRequest { scheme: String::from(&*input.text()?), auth: input.buffer()? })
    }

    fn write(&self, out: &mut Writer) {
        out.int(0);
        out.ustring(&self.scheme);
        out.buffer(self.auth.as_deref());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decode_errors_map_to_error_codes() {
        let unknown = Request::decode(999, Bytes::new()).expect_err("unknown opcode");
        assert_eq!(unknown.code(), ErrorCode::Unimplemented);
        let short = Request::decode(1, Bytes::new()).expect_err("empty create body");
        assert_eq!(short.code(), ErrorCode::MarshallingError);
        let read = [0, 0, 0, 4, 0, 0xff, 0xff, 0xff, 0xff];
        let part = Request::decode(14, Bytes::copy_from_slice(&read));
        let part = part.expect_err("read inside a multi");
        assert_eq!(part, RequestError::BadMultiOp { op: 4 });
        assert_eq!(part.code(), ErrorCode::MarshallingError);
    }
}
