//! The results of multi and multiRead. Source: Java's `MultiResponse`.

use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;

use super::{ResponseError, read_names};
use crate::types::Path;
use crate::wire::client::codes::OpCode;
use crate::wire::client::multi_header::{HEADER_LEN, read_header, write_end, write_header};
use crate::wire::jute::{Reader, Writer};
use crate::wire::records::Stat;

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

impl ReadResult {
    /// Returns the encoded size in bytes.
    pub(crate) fn encoded_len(&self) -> usize {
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
