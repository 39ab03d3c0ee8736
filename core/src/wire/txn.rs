//! The encoding of transactions, as stored in the log and sent in a PROPOSAL.
//!
//! A transaction consists of a header, a body and, since 3.6, the digest of the resulting tree.
//! Unknown trailing bytes are preserved in [`LogRecord::encoded`], which is what servers forward.
//! See [`crate::storage::txnlog`] for the log's file format. Source:
//! `SerializeUtils.deserializeTxn`; `zookeeper.jute`, module `org.apache.zookeeper.txn`.

use alloc::vec::Vec;
use bytes::Bytes;

use super::client::OpCode;
use super::jute::{JuteError, Reader, Writer};
use crate::limits::JUTE_MAX_BUFFER_PEER;
use crate::txn::{Acl, CreateKind, CreateTxn, LogRecord, Txn, TxnHeader};
use crate::types::{Path, SessionId, WallMs, Xid, Zxid};

/// The version of the digest algorithm. Digests of other versions are ignored.
pub const DIGEST_VERSION: i32 = 2;
/// The size of the header including the type, in bytes.
const HEADER_LEN: usize = 32;
/// The size of the digest including its version, in bytes.
const DIGEST_LEN: usize = 12;

/// An error from decoding a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, thiserror::Error)]
pub enum TxnError {
    /// The transaction is malformed.
    #[error("malformed transaction: {0}")]
    Malformed(#[from] JuteError),
    /// The transaction type is unknown.
    #[error("unknown transaction type {op}")]
    UnknownType {
        /// The unknown type.
        op: i32,
    },
    /// A closeSession transaction lists an empty path.
    #[error("closeSession transaction contains an empty path")]
    EmptyPath,
    /// A multi contains a transaction type that is not allowed there.
    #[error("transaction type {op} is not allowed in a multi")]
    BadPart {
        /// The invalid type.
        op: i32,
    },
}

/// Encodes a transaction.
///
/// # Panics
/// If a multi contains an operation that is not allowed there.
pub fn encode(header: &TxnHeader, txn: &Txn, digest: Option<u64>) -> Bytes {
    // A buffer that has had to grow would keep up to twice its length in `committedLog`.
    let mut out = Writer::with_capacity(encoded_len(txn));

    out.long(header.session.0);
    out.int(header.cxid.0);
    out.long(header.zxid.to_wire());
    out.long(header.time.0);
    out.int(txn.op().to_wire());

    write(txn, &mut out);
    if let Some(digest) = digest {
        out.int(DIGEST_VERSION);
        out.long(digest as i64);
    }
    out.finish()
}

/// Returns `txn` with values that are slices of its encoding. Slices of its request would keep the
/// client's whole receive buffer alive.
pub(crate) fn with_values_from(mut txn: Txn, encoded: &Bytes) -> Txn {
    match &mut txn {
        Txn::Create(CreateTxn { path, data: Some(data), .. })
        | Txn::SetData { path, data: Some(data), .. } => {
            let start = HEADER_LEN + 4 + path.len() + 4;
            *data = encoded.slice(start..start + data.len());
            txn
        }
        Txn::Multi(_) => decode(encoded.clone()).map_or(txn, |record| record.txn),
        _ => txn,
    }
}

/// Returns the length of [`encode`]'s result with a digest, without encoding anything.
pub fn encoded_len(txn: &Txn) -> usize {
    HEADER_LEN + body_len(txn) + DIGEST_LEN
}

fn body_len(txn: &Txn) -> usize {
    let buffer = |data: &Option<Bytes>| 4 + data.as_ref().map_or(0, Bytes::len);
    match txn {
        Txn::CreateSession { .. } | Txn::Error(_) => 4,
        Txn::CloseSession { paths: None } => 0,
        Txn::CloseSession { paths: Some(paths) } => {
            4 + paths.iter().map(|path| 4 + path.len()).sum::<usize>()
        }
        Txn::Create(CreateTxn { path, data, acl, kind, .. }) => {
            let rest = match kind {
                CreateKind::Create | CreateKind::Create2 => 1 + 4,
                CreateKind::Container => 4,
                CreateKind::Ttl(_) => 4 + 8,
            };
            4 + path.len() + buffer(data) + 4 + Acl::list_len(acl) + rest
        }
        Txn::Delete { path, .. } => 4 + path.len(),
        Txn::SetData { path, data, .. } => 4 + path.len() + buffer(data) + 4,
        Txn::SetAcl { path, acl, .. } => 4 + path.len() + 4 + Acl::list_len(acl) + 4,
        Txn::Check { path, .. } => 4 + path.len() + 4,
        Txn::Multi(parts) => 4 + parts.iter().map(|part| 8 + body_len(part)).sum::<usize>(),
    }
}

/// Rewrites the `create2` operations of a multi as `create`. Returns `None` if there are none.
///
/// Both types have the same record and effect. ZooKeeper before 3.8.2 silently stops applying a
/// multi at a `create2` part (ZOOKEEPER-4026).
pub fn without_create2_parts(encoded: &Bytes) -> Option<Bytes> {
    if *encoded.get(HEADER_LEN - 4..HEADER_LEN)? != OpCode::Multi.to_wire().to_be_bytes() {
        return None;
    }
    let mut input = Reader::new(encoded.slice(HEADER_LEN..), JUTE_MAX_BUFFER_PEER);
    let mut patched = None;
    for _ in 0..input.int().ok()? {
        let at = HEADER_LEN + input.offset();
        if input.int().ok()? == OpCode::Create2.to_wire() {
            let bytes = patched.get_or_insert_with(|| encoded.to_vec());
            bytes[at..at + 4].copy_from_slice(&OpCode::Create.to_wire().to_be_bytes());
        }
        input.buffer().ok()?;
    }
    patched.map(Bytes::from)
}

/// Encodes a transaction and returns it together with its bytes.
///
/// # Panics
/// If a multi contains an operation that is not allowed there.
pub fn record(header: TxnHeader, txn: Txn, digest: Option<u64>) -> LogRecord {
    let encoded = encode(&header, &txn, digest);
    LogRecord { header, txn, digest, encoded }
}

/// Decodes a transaction. The decoded buffers share the memory of `bytes`.
///
/// # Errors
/// [`TxnError`] if the transaction is malformed or has an unknown type.
pub fn decode(bytes: Bytes) -> Result<LogRecord, TxnError> {
    let mut input = Reader::new(bytes.clone(), JUTE_MAX_BUFFER_PEER);
    let session = SessionId(input.long()?);
    let cxid = Xid(input.int()?);
    let zxid = Zxid::from_wire(input.long()?);
    let time = WallMs(input.long()?);
    let op = input.int()?;
    let txn = read(op, &mut input)?;
    let digest = read_digest(&mut input)?;
    let header = TxnHeader { session, cxid, zxid, time };
    Ok(LogRecord { header, txn, digest, encoded: bytes })
}

impl Txn {
    /// Returns the transaction's opcode.
    pub fn op(&self) -> OpCode {
        match self {
            Txn::CreateSession { .. } => OpCode::CreateSession,
            Txn::CloseSession { .. } => OpCode::CloseSession,
            Txn::Error(_) => OpCode::Error,
            Txn::Create(create) => match create.kind {
                CreateKind::Create => OpCode::Create,
                CreateKind::Create2 => OpCode::Create2,
                CreateKind::Container => OpCode::CreateContainer,
                CreateKind::Ttl(_) => OpCode::CreateTtl,
            },
            Txn::Delete { container: false, .. } => OpCode::Delete,
            Txn::Delete { container: true, .. } => OpCode::DeleteContainer,
            Txn::SetData { reconfig: false, .. } => OpCode::SetData,
            Txn::SetData { reconfig: true, .. } => OpCode::Reconfig,
            Txn::SetAcl { .. } => OpCode::SetAcl,
            Txn::Check { .. } => OpCode::Check,
            Txn::Multi(_) => OpCode::Multi,
        }
    }

    /// Returns whether this transaction is allowed inside a multi.
    pub(crate) fn is_multi_part(&self) -> bool {
        is_allowed_in_multi(self.op())
    }
}

fn write(txn: &Txn, out: &mut Writer) {
    match txn {
        Txn::CreateSession { timeout_ms } => out.int(*timeout_ms),
        Txn::CloseSession { paths: Some(paths) } => {
            out.vector(paths, |out, path| out.ustring(path));
        }
        Txn::CloseSession { paths: None } => {}
        Txn::Error(code) => out.int(*code),
        Txn::Create(create) => write_create(create, out),
        Txn::Delete { path, container: _ } => out.ustring(path),
        Txn::SetData { path, data, version, reconfig: _ } => {
            out.ustring(path);
            out.buffer(data.as_deref());
            out.int(*version);
        }
        Txn::SetAcl { path, acl, version } => {
            out.ustring(path);
            Acl::write_list(acl, out);
            out.int(*version);
        }
        Txn::Check { path, version } => {
            out.ustring(path);
            out.int(*version);
        }
        Txn::Multi(parts) => out.vector(parts, |out, part| {
            assert!(part.is_multi_part());
            out.int(part.op().to_wire());
            let mut data = Writer::default();
            write(part, &mut data);
            out.buffer(Some(&data.finish()));
        }),
    }
}

fn write_create(create: &CreateTxn, out: &mut Writer) {
    out.ustring(&create.path);
    out.buffer(create.data.as_deref());
    Acl::write_list(&create.acl, out);
    match create.kind {
        CreateKind::Create | CreateKind::Create2 => {
            out.boolean(create.ephemeral);
            out.int(create.parent_cversion);
        }
        CreateKind::Container => out.int(create.parent_cversion),
        CreateKind::Ttl(ttl_ms) => {
            out.int(create.parent_cversion);
            out.long(ttl_ms);
        }
    }
}

fn read(op: i32, input: &mut Reader) -> Result<Txn, TxnError> {
    let code = OpCode::from_wire(op).ok_or(TxnError::UnknownType { op })?;
    let txn = match code {
        OpCode::CreateSession => Txn::CreateSession { timeout_ms: input.int()? },
        OpCode::CloseSession => Txn::CloseSession { paths: read_ephemeral_paths(input)? },
        OpCode::Error => Txn::Error(input.int()?),
        OpCode::Create => Txn::Create(read_create(CreateKind::Create, input)?),
        OpCode::Create2 => Txn::Create(read_create(CreateKind::Create2, input)?),
        OpCode::CreateContainer => Txn::Create(read_create(CreateKind::Container, input)?),
        OpCode::CreateTtl => {
            // The time to live is the record's last field.
            let create = read_create(CreateKind::Ttl(0), input)?;
            Txn::Create(CreateTxn { kind: CreateKind::Ttl(input.long()?), ..create })
        }
        OpCode::Delete | OpCode::DeleteContainer => Txn::Delete {
            path: input.non_null_java_string()?,
            container: code == OpCode::DeleteContainer,
        },
        OpCode::SetData | OpCode::Reconfig => Txn::SetData {
            path: input.non_null_java_string()?,
            data: input.buffer()?,
            version: input.int()?,
            reconfig: code == OpCode::Reconfig,
        },
        OpCode::SetAcl => Txn::SetAcl {
            path: input.non_null_java_string()?,
            acl: Acl::read_list(input)?,
            version: input.int()?,
        },
        OpCode::Check => Txn::Check { path: input.non_null_java_string()?, version: input.int()? },
        OpCode::Multi => Txn::Multi(read_multi(input)?),
        OpCode::Exists
        | OpCode::GetData
        | OpCode::GetAcl
        | OpCode::GetChildren
        | OpCode::Sync
        | OpCode::Ping
        | OpCode::GetChildren2
        | OpCode::CheckWatches
        | OpCode::RemoveWatches
        | OpCode::MultiRead
        | OpCode::Auth
        | OpCode::SetWatches
        | OpCode::Sasl
        | OpCode::GetEphemerals
        | OpCode::GetAllChildrenNumber
        | OpCode::SetWatches2
        | OpCode::AddWatch
        | OpCode::WhoAmI => return Err(TxnError::UnknownType { op }),
    };
    Ok(txn)
}

fn read_create(kind: CreateKind, input: &mut Reader) -> Result<CreateTxn, JuteError> {
    let path = input.non_null_java_string()?;
    let data = input.buffer()?;
    let acl = Acl::read_list(input)?;
    let ephemeral = match kind {
        CreateKind::Create | CreateKind::Create2 => input.boolean()?,
        CreateKind::Container | CreateKind::Ttl(_) => false,
    };
    // Before 3.4, a create record ended here (CreateTxnV0).
    let is_v0 = kind == CreateKind::Create && input.remaining() == 0;
    let parent_cversion = if is_v0 { -1 } else { input.int()? };
    Ok(CreateTxn { path, data, acl, kind, ephemeral, parent_cversion })
}

/// Reads the ephemeral paths of a closeSession. Before 3.6, and with
/// `closeSessionTxn.enabled=false`, the list is absent and only a digest may follow. A digest
/// cannot be mistaken for a list: its version 2 would be the count, and two nonempty paths need
/// more than its 8 bytes.
fn read_ephemeral_paths(input: &mut Reader) -> Result<Option<Vec<Path>>, TxnError> {
    if input.remaining() == 0 {
        return Ok(None);
    }
    let is_digest = input.remaining() == DIGEST_LEN && input.clone().int()? == DIGEST_VERSION;
    if is_digest {
        return Ok(None);
    }

    let paths = input.vector(4, Reader::non_null_java_string)?.unwrap_or_default();
    if paths.iter().any(|path| path.is_empty()) {
        return Err(TxnError::EmptyPath);
    }
    Ok(Some(paths))
}

fn read_multi(input: &mut Reader) -> Result<Vec<Txn>, TxnError> {
    // Check each operation's type before decoding it, so that input cannot cause deep recursion.
    let parts = input.vector(8, |input| {
        let op = input.int()?;
        let offset = input.offset();
        let data = input.buffer()?.ok_or(JuteError::Null { offset })?;
        Ok((op, data))
    })?;
    let mut txns = Vec::new();
    for (op, data) in parts.unwrap_or_default() {
        if !OpCode::from_wire(op).is_some_and(is_allowed_in_multi) {
            return Err(TxnError::BadPart { op });
        }
        txns.push(read(op, &mut Reader::new(data, JUTE_MAX_BUFFER_PEER))?);
    }
    Ok(txns)
}

fn is_allowed_in_multi(op: OpCode) -> bool {
    matches!(
        op,
        OpCode::Create
            | OpCode::Create2
            | OpCode::CreateContainer
            | OpCode::CreateTtl
            | OpCode::Delete
            | OpCode::SetData
            | OpCode::Check
            | OpCode::Error
    )
}

/// Reads the digest, if it is present and has the known version.
fn read_digest(input: &mut Reader) -> Result<Option<u64>, JuteError> {
    if input.remaining() < DIGEST_LEN {
        return Ok(None);
    }
    let version = input.int()?;
    let digest = input.long()?;
    if version == DIGEST_VERSION { Ok(Some(digest as u64)) } else { Ok(None) }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADER: TxnHeader =
        TxnHeader { session: SessionId(5), cxid: Xid(6), zxid: Zxid(7), time: WallMs(8) };

    fn create(parent_cversion: i32) -> CreateTxn {
        CreateTxn {
            path: Path::from("/a"),
            data: None,
            acl: Vec::new(),
            kind: CreateKind::Create,
            ephemeral: true,
            parent_cversion,
        }
    }

    #[test]
    fn decodes_pre_3_4_create_without_parent_cversion() {
        let now = encode(&HEADER, &Txn::Create(create(3)), None);
        let record = decode(now.slice(..now.len() - 4)).expect("valid CreateTxnV0");
        assert_eq!(record.txn, Txn::Create(create(-1)));
        assert_eq!(record.encoded, now[..now.len() - 4]);
        let cut = decode(now.slice(..now.len() - 1));
        assert!(matches!(cut, Err(TxnError::Malformed(JuteError::Short { need: 4, .. }))));
    }

    #[test]
    fn decodes_close_session_without_paths() {
        let bare = encode(&HEADER, &Txn::CloseSession { paths: None }, None);
        assert_eq!(bare.len(), HEADER_LEN);
        for digest in [None, Some(0), Some(u64::MAX)] {
            let encoded = encode(&HEADER, &Txn::CloseSession { paths: None }, digest);
            let record = decode(encoded).expect("valid transaction");
            assert_eq!((record.txn, record.digest), (Txn::CloseSession { paths: None }, digest));
        }
    }

    #[test]
    fn rejects_empty_path_in_close_session() {
        // Two empty paths would be indistinguishable from a digest.
        let mut bytes = encode(&HEADER, &Txn::CloseSession { paths: None }, None).to_vec();
        bytes.extend([0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0]);
        assert_eq!(decode(Bytes::from(bytes)), Err(TxnError::EmptyPath));
    }

    #[test]
    fn preserves_but_ignores_unknown_digest_version() {
        let mut bytes = encode(&HEADER, &Txn::Error(-101), Some(9)).to_vec();
        bytes[HEADER_LEN + 7] = 3;
        let record = decode(Bytes::from(bytes.clone())).expect("valid transaction");
        assert_eq!((record.digest, record.encoded), (None, Bytes::from(bytes)));
    }

    #[test]
    fn rejects_nested_multi() {
        let mut bytes = encode(&HEADER, &Txn::Multi(alloc::vec![Txn::Error(0)]), None).to_vec();
        bytes[HEADER_LEN + 4..HEADER_LEN + 8].copy_from_slice(&14_i32.to_be_bytes());
        assert_eq!(decode(Bytes::from(bytes)), Err(TxnError::BadPart { op: 14 }));
    }

    #[test]
    fn rejects_unknown_type() {
        let mut bytes = encode(&HEADER, &Txn::Error(0), None).to_vec();
        bytes[HEADER_LEN - 4..HEADER_LEN].copy_from_slice(&99_i32.to_be_bytes());
        assert_eq!(decode(Bytes::from(bytes)), Err(TxnError::UnknownType { op: 99 }));
    }
}
