//! The records of multi and multiRead: a list of operations and their results.
//!
//! Source: Java's `MultiOperationRecord`, `MultiResponse`.

use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;

use super::codes::OpCode;
use super::reply::{ResponseError, read_names};
use super::request::{
    CheckVersionRequest, CreateRequest, CreateTtlRequest, DeleteRequest, Request, RequestError,
    SetDataRequest,
};
use crate::types::Path;
use crate::wire::jute::{JuteError, Reader, Writer};
use crate::wire::records::Stat;

/// The size of the `MultiHeader` before each operation and at the end: type, done flag and error.
const HEADER_LEN: usize = 9;

/// One operation of a multi.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MultiOp {
    /// Creates a znode and returns its path.
    Create(CreateRequest),
    /// Creates a znode and returns its path and stat.
    Create2(CreateRequest),
    /// Deletes a znode.
    Delete(DeleteRequest),
    /// Sets a znode's data.
    SetData(SetDataRequest),
    /// Checks a znode's version.
    Check(CheckVersionRequest),
    /// Creates a container and returns its path and stat.
    CreateContainer(CreateRequest),
    /// Creates a TTL znode and returns its path and stat.
    CreateTtl(CreateTtlRequest),
}

/// One operation of a multiRead.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadOp {
    /// Returns a znode's data and stat.
    GetData {
        /// The znode's path.
        path: Path,
        /// Whether to set a data watch.
        watch: bool,
    },
    /// Returns the names of a znode's children.
    GetChildren {
        /// The znode's path.
        path: Path,
        /// Whether to set a child watch.
        watch: bool,
    },
}

/// The result of one operation of a multi.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MultiResult {
    /// The result of a create.
    Create {
        /// The created path, including any sequence number.
        path: Path,
    },
    /// The result of a create2, createContainer or createTTL.
    Create2 {
        /// The created path, including any sequence number.
        path: Path,
        /// The new znode's stat.
        stat: Stat,
    },
    /// The result of a delete.
    Delete,
    /// The result of a setData.
    SetData {
        /// The znode's updated stat.
        stat: Stat,
    },
    /// The result of a version check.
    Check,
    /// An error code of a failed multi: 0 for the operations before the failing one, its own code
    /// for that one, and `RuntimeInconsistency` for the rest.
    Error(i32),
}

/// The result of one operation of a multiRead. Operations fail independently.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadResult {
    /// The result of a getData.
    Data {
        /// The znode's data. A null buffer is distinct from an empty one.
        data: Option<Bytes>,
        /// The znode's stat.
        stat: Stat,
    },
    /// The result of a getChildren: the children's names, unordered.
    Children(Vec<Arc<str>>),
    /// The error code of a failed operation.
    Error(i32),
}

impl MultiOp {
    /// Returns the operation's opcode.
    pub fn op(&self) -> OpCode {
        match self {
            MultiOp::Create(_) => OpCode::Create,
            MultiOp::Create2(_) => OpCode::Create2,
            MultiOp::Delete(_) => OpCode::Delete,
            MultiOp::SetData(_) => OpCode::SetData,
            MultiOp::Check(_) => OpCode::Check,
            MultiOp::CreateContainer(_) => OpCode::CreateContainer,
            MultiOp::CreateTtl(_) => OpCode::CreateTtl,
        }
    }

    /// Returns the path that the operation targets.
    pub fn path(&self) -> &Path {
        match self {
            MultiOp::Create(create)
            | MultiOp::Create2(create)
            | MultiOp::CreateContainer(create)
            | MultiOp::CreateTtl(CreateTtlRequest { create, .. }) => &create.path,
            MultiOp::Delete(delete) => &delete.path,
            MultiOp::SetData(set) => &set.path,
            MultiOp::Check(check) => &check.path,
        }
    }
}

impl ReadResult {
    /// Returns the encoded size in bytes.
    pub fn encoded_len(&self) -> usize {
        let body_len = match self {
            ReadResult::Data { data, .. } => 4 + data.as_ref().map_or(0, Bytes::len) + Stat::LEN,
            ReadResult::Children(names) => {
                4 + names.iter().map(|name| 4 + name.len()).sum::<usize>()
            }
            ReadResult::Error(_) => 4,
        };
        HEADER_LEN + body_len
    }
}

impl From<MultiOp> for Request {
    /// Converts the operation into a standalone request.
    fn from(op: MultiOp) -> Request {
        match op {
            MultiOp::Create(create) => Request::Create(create),
            MultiOp::Create2(create) => Request::Create2(create),
            MultiOp::Delete(delete) => Request::Delete(delete),
            MultiOp::SetData(set) => Request::SetData(set),
            MultiOp::Check(check) => Request::Check(check),
            MultiOp::CreateContainer(create) => Request::CreateContainer(create),
            MultiOp::CreateTtl(create) => Request::CreateTtl(create),
        }
    }
}

impl From<ReadOp> for Request {
    /// Converts the operation into a standalone request.
    fn from(op: ReadOp) -> Request {
        match op {
            ReadOp::GetData { path, watch } => Request::GetData { path, watch },
            ReadOp::GetChildren { path, watch } => Request::GetChildren { path, watch },
        }
    }
}

/// Reads a `MultiHeader` and returns the next opcode, or `None` at the end. Each call consumes
/// input, so a loop over a bounded frame terminates.
fn read_header(input: &mut Reader) -> Result<Option<i32>, JuteError> {
    let (op, done, _) = (input.int()?, input.boolean()?, input.int()?);
    Ok((!done).then_some(op))
}

fn write_header(op: OpCode, err: i32, out: &mut Writer) {
    out.int(op.to_wire());
    out.boolean(false);
    out.int(err);
}

fn write_end(out: &mut Writer) {
    out.int(-1);
    out.boolean(true);
    out.int(-1);
}

pub(super) fn read_multi(input: &mut Reader) -> Result<Vec<MultiOp>, RequestError> {
    let mut ops = Vec::new();
    while let Some(op) = read_header(input)? {
        ops.push(match op {
            1 => MultiOp::Create(CreateRequest::read(input)?),
            2 => MultiOp::Delete(DeleteRequest::read(input)?),
            5 => MultiOp::SetData(SetDataRequest::read(input)?),
            13 => MultiOp::Check(CheckVersionRequest::read(input)?),
            15 => MultiOp::Create2(CreateRequest::read(input)?),
            19 => MultiOp::CreateContainer(CreateRequest::read(input)?),
            21 => MultiOp::CreateTtl(CreateTtlRequest::read(input)?),
            _ => return Err(RequestError::BadMultiOp { op }),
        });
    }
    Ok(ops)
}

pub(super) fn write_multi(ops: &[MultiOp], out: &mut Writer) {
    for op in ops {
        write_header(op.op(), -1, out);
        match op {
            MultiOp::Create(create)
            | MultiOp::Create2(create)
            | MultiOp::CreateContainer(create) => create.write(out),
            MultiOp::CreateTtl(ttl) => ttl.write(out),
            MultiOp::Delete(delete) => delete.write(out),
            MultiOp::SetData(set) => set.write(out),
            MultiOp::Check(check) => check.write(out),
        }
    }
    write_end(out);
}

pub(super) fn read_multi_read(input: &mut Reader) -> Result<Vec<ReadOp>, RequestError> {
    let mut ops = Vec::new();
    while let Some(op) = read_header(input)? {
        ops.push(match op {
            4 => ReadOp::GetData { path: input.text()?, watch: input.boolean()? },
            8 => ReadOp::GetChildren { path: input.text()?, watch: input.boolean()? },
            _ => return Err(RequestError::BadMultiOp { op }),
        });
    }
    Ok(ops)
}

pub(super) fn write_multi_read(ops: &[ReadOp], out: &mut Writer) {
    for op in ops {
        let (op, path, watch) = match op {
            ReadOp::GetData { path, watch } => (OpCode::GetData, path, watch),
            ReadOp::GetChildren { path, watch } => (OpCode::GetChildren, path, watch),
        };
        write_header(op, -1, out);
        out.ustring(path);
        out.boolean(*watch);
    }
    write_end(out);
}

pub(super) fn read_results(input: &mut Reader) -> Result<Vec<MultiResult>, ResponseError> {
    let mut results = Vec::new();
    while let Some(op) = read_header(input)? {
        results.push(match op {
            1 => MultiResult::Create { path: input.text()? },
            2 => MultiResult::Delete,
            5 => MultiResult::SetData { stat: Stat::read(input)? },
            13 => MultiResult::Check,
            15 => MultiResult::Create2 { path: input.text()?, stat: Stat::read(input)? },
            -1 => MultiResult::Error(input.int()?),
            _ => return Err(ResponseError::BadMultiResult { op }),
        });
    }
    Ok(results)
}

pub(super) fn write_results(results: &[MultiResult], out: &mut Writer) {
    for result in results {
        let (op, err) = match result {
            MultiResult::Create { .. } => (OpCode::Create, 0),
            MultiResult::Create2 { .. } => (OpCode::Create2, 0),
            MultiResult::Delete => (OpCode::Delete, 0),
            MultiResult::SetData { .. } => (OpCode::SetData, 0),
            MultiResult::Check => (OpCode::Check, 0),
            MultiResult::Error(err) => (OpCode::Error, *err),
        };
        write_header(op, err, out);
        match result {
            MultiResult::Create { path } => out.ustring(path),
            MultiResult::Create2 { path, stat } => {
                out.ustring(path);
                stat.write(out);
            }
            MultiResult::SetData { stat } => stat.write(out),
            MultiResult::Delete | MultiResult::Check => {}
            MultiResult::Error(err) => out.int(*err),
        }
    }
    write_end(out);
}

pub(super) fn read_multi_read_results(
    input: &mut Reader,
) -> Result<Vec<ReadResult>, ResponseError> {
    let mut results = Vec::new();
    while let Some(op) = read_header(input)? {
        results.push(match op {
            4 => ReadResult::Data { data: input.buffer()?, stat: Stat::read(input)? },
            8 => ReadResult::Children(read_names(input)?),
            -1 => ReadResult::Error(input.int()?),
            _ => return Err(ResponseError::BadMultiResult { op }),
        });
    }
    Ok(results)
}

pub(super) fn write_multi_read_results(results: &[ReadResult], out: &mut Writer) {
    for result in results {
        match result {
            ReadResult::Data { data, stat } => {
                write_header(OpCode::GetData, 0, out);
                out.buffer(data.as_deref());
                stat.write(out);
            }
            ReadResult::Children(children) => {
                write_header(OpCode::GetChildren, 0, out);
                out.vector(children, |out, name| out.ustring(name));
            }
            ReadResult::Error(err) => {
                write_header(OpCode::Error, *err, out);
                out.int(*err);
            }
        }
    }
    write_end(out);
}
