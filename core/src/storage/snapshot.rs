//! The snapshot format, used both for snapshot files and for the body of a SNAP transfer.
//!
//! Writes the ZooKeeper 3.9 format, which has three checksummed sections, and reads all formats
//! since 3.4. Snapshots written here are point-in-time, whereas ZooKeeper's may be fuzzy. The
//! driver handles compression. Source: ZooKeeper's `FileSnap`, `SnapStream`, `SerializeUtils` and
//! `DataTree.serialize`.

use alloc::vec::Vec;
use bytes::Bytes;
use simd_adler32::Adler32;

use super::read::{BufferedFile, ReadError};
use crate::limits::{JUTE_MAX_BUFFER_PEER, READ_LEN};
use crate::tree::{AclKey, DataTree, Database, LoadError, Znode};
use crate::txn::Acl;
use crate::types::{SessionId, WallMs, Zxid};
use crate::wire::jute::{JuteError, Reader, Writer};
use crate::wire::txn::DIGEST_VERSION;

/// The snapshot file header: magic `ZKSN`, version 2, database id -1.
const HEADER: [u8; 16] = *b"ZKSN\0\0\0\x02\xff\xff\xff\xff\xff\xff\xff\xff";
/// The path that terminates the znode list and each checksum.
const END: &str = "/";
/// The signature that terminates a SNAP transfer.
const SIGNATURE: &str = "BenWasHere";
/// The target chunk size in bytes. A large value can exceed it.
const CHUNK_LEN: usize = 64 << 10;
/// The encoded size of a session: id and timeout.
const SESSION_LEN: usize = 12;
/// The encoded size of the fields after a znode's data: ACL id and `StatPersisted`.
const ZNODE_TAIL_LEN: usize = 8 + 60;
/// The encoded size of a section trailer (seal): a checksum followed by [`END`].
pub(super) const SEAL_LEN: usize = 8 + 5;

/// Encodes the snapshot body in chunks: sessions, ACLs, znodes and the `/` terminator.
pub fn encode_body(state: &Database) -> impl Iterator<Item = Bytes> + '_ {
    let mut head = Some(encode_sessions_and_acls(state));
    let mut znodes = Some(state.tree.entries());
    core::iter::from_fn(move || {
        let mut out = head.take().unwrap_or_else(|| Writer::with_capacity(2 * CHUNK_LEN));
        let mut written = 0;
        let walk = znodes.as_mut()?;
        while written < CHUNK_LEN {
            let Some((path, znode)) = walk.next() else {
                out.ustring(END);
                znodes = None;
                break;
            };
            let path_len = path.parts().map(str::len).iter().sum();
            out.length(path_len);
            for part in path.parts() {
                out.raw(part.as_bytes());
            }
            write_znode(znode, &mut out);
            written += path_len + znode.data_len() + ZNODE_TAIL_LEN;
        }
        Some(out.finish())
    })
}

/// Encodes a SNAP transfer in chunks: the body followed by the `BenWasHere` signature.
pub fn encode_snap_stream(state: &Database) -> impl Iterator<Item = Bytes> + '_ {
    let mut signature = Writer::default();
    signature.ustring(SIGNATURE);
    encode_body(state).chain([signature.finish()])
}

/// Encodes a snapshot file in chunks.
pub fn encode_file(state: &Database) -> impl Iterator<Item = Bytes> + '_ {
    let mut pieces = [Bytes::from_static(&HEADER)].into_iter().chain(encode_body(state));
    let mut sum = Some(Adler32::new());
    core::iter::from_fn(move || {
        let Some(piece) = pieces.next() else {
            return sum.take().map(|sum| encode_trailer(state, sum));
        };
        if let Some(sum) = &mut sum {
            sum.write(&piece);
        }
        Some(piece)
    })
}

/// The decoded contents of a snapshot file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Snapshot {
    /// The tree and sessions. `last_zxid` is zero and must be set from the file name, because
    /// replay has to start there even if a fuzzy snapshot contains later changes.
    pub state: Database,
    /// The zxid and expected tree digest after replaying up to that zxid, if the file has them.
    pub digest: Option<(Zxid, u64)>,
}

/// An error from decoding a snapshot. Offsets are relative to the start of the file or body.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum SnapshotError {
    /// The header is not that of a version 2 snapshot.
    #[error("invalid snapshot header")]
    Header,
    /// The snapshot is truncated.
    #[error("the snapshot ends unexpectedly after {offset} bytes")]
    CutOff {
        /// The length in bytes.
        offset: u64,
    },
    /// A count or length is out of range.
    #[error("invalid length {length} in the snapshot at byte {offset}")]
    Length {
        /// The offset of the item that contains the length.
        offset: u64,
        /// The invalid value.
        length: i32,
    },
    /// A field cannot be decoded.
    #[error("invalid snapshot entry at byte {offset}: {error}")]
    Field {
        /// The offset of the item, to which the inner error's offset is relative.
        offset: u64,
        /// The decoding error.
        error: JuteError,
    },
    /// The znodes and ACLs do not form a valid tree.
    #[error("invalid snapshot entry at byte {offset}: {error}")]
    Tree {
        /// The offset of the item.
        offset: u64,
        /// The error from building the tree.
        error: LoadError,
    },
    /// A SNAP transfer does not end with `BenWasHere`.
    #[error("missing snapshot signature at byte {offset}")]
    Signature {
        /// The expected offset of the signature.
        offset: u64,
    },
    /// A checksum does not match the data.
    #[error("checksum mismatch at byte {offset}: stored 0x{written:x}, computed 0x{computed:x}")]
    Checksum {
        /// The offset of the checksum.
        offset: u64,
        /// The checksum stored in the file.
        written: u64,
        /// The checksum computed from the data.
        computed: u64,
    },
    /// A checksum is not followed by `/`, or there is data after the last one.
    #[error("invalid snapshot trailer at byte {offset}")]
    Seal {
        /// The offset of the invalid data.
        offset: u64,
    },
    /// The file could not be read or decompressed.
    #[error(transparent)]
    Read(#[from] ReadError),
}

/// Decodes a snapshot file incrementally. `read` returns `len` bytes at an offset, or fewer at end
/// of file.
///
/// # Errors
/// Returns a [`SnapshotError`] if the file is corrupt or cannot be read.
pub fn decode_file(
    read: impl FnMut(u64, usize) -> Result<Bytes, ReadError>,
) -> Result<Snapshot, SnapshotError> {
    let mut file = BufferedFile::new(read);
    let start = file.read_at(0, HEADER.len())?;
    if !start.starts_with(&HEADER[..8]) || start.len() < HEADER.len() {
        return Err(SnapshotError::Header);
    }

    let mut sum = Adler32::new();
    sum.write(&start[..HEADER.len()]);
    let mut at = HEADER.len() as u64;
    let mut body = BodyParser::new(at);
    let state = loop {
        let part = file.read_at(at, 1)?;
        if part.is_empty() {
            return Err(SnapshotError::CutOff { offset: at });
        }
        let mut rest = part.clone();
        let state = body.push(&mut rest)?;
        let taken = part.len() - rest.len();
        sum.write(&part[..taken]);
        at += taken as u64;
        if let Some(state) = state {
            break state;
        }
    };

    // A valid trailer is much shorter than this.
    let trailer = file.read_at(at, READ_LEN)?;
    let mut seals = TrailerReader { trailer, file_offset: at, at: 0, sum };
    seals.verify_section(0)?;
    let digest = match seals.rest().len() {
        0 => return Ok(Snapshot { state, digest: None }),
        // With `digest.enabled=false`, the last zxid is not preceded by a digest.
        left if left == 8 + SEAL_LEN => None,
        _ => seals.digest()?,
    };

    if !seals.rest().is_empty() {
        seals.verify_section(seals.at + 8)?;
    }
    if !seals.rest().is_empty() {
        return Err(SnapshotError::Seal { offset: seals.offset(seals.at) });
    }
    Ok(Snapshot { state, digest })
}

/// A streaming decoder for a SNAP transfer. Accepts arbitrary chunk boundaries and buffers at most
/// one incomplete item.
#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub struct SnapStreamDecoder {
    body: BodyParser,
    /// The decoded state, held until the signature arrives.
    state: Option<Database>,
    signature: ItemBuffer,
}

impl Default for SnapStreamDecoder {
    fn default() -> Self {
        SnapStreamDecoder {
            body: BodyParser::new(0),
            state: None,
            signature: ItemBuffer::default(),
        }
    }
}

impl SnapStreamDecoder {
    /// Consumes bytes from the front of `chunk`. Returns the state once `BenWasHere` has been read,
    /// leaving the next packet's bytes in `chunk`. The state's `last_zxid` is zero and must be set
    /// from the SNAP packet.
    ///
    /// # Errors
    /// On a [`SnapshotError`], the connection must be closed.
    pub fn push(&mut self, chunk: &mut Bytes) -> Result<Option<Database>, SnapshotError> {
        if self.state.is_none() {
            self.state = self.body.push(chunk)?;
        }
        if self.state.is_none() {
            return Ok(None);
        }

        let need = |_: &[u8]| Ok(4 + SIGNATURE.len());
        let Some(signature) = self.signature.next(chunk, need)? else { return Ok(None) };
        let right = Reader::new(signature, SIGNATURE.len()).ustring() == Ok(Some(SIGNATURE));
        if !right {
            return Err(SnapshotError::Signature { offset: self.body.offset });
        }
        Ok(self.state.take())
    }
}

/// Reassembles an item that may span several chunks. An item within a single chunk is not copied;
/// otherwise each byte is copied once.
#[derive(Clone, Debug, Default, Hash, PartialEq, Eq)]
struct ItemBuffer {
    pending: Vec<u8>,
}

impl ItemBuffer {
    /// Removes and returns the next item if it is complete. Given a prefix of the item, `min_len`
    /// returns a lower bound on its length; the item is complete when that bound is met.
    fn next(
        &mut self,
        chunk: &mut Bytes,
        need: impl Fn(&[u8]) -> Result<usize, SnapshotError>,
    ) -> Result<Option<Bytes>, SnapshotError> {
        if self.pending.is_empty() {
            let mut need_len = need(chunk)?;
            // Call `min_len` with ever longer prefixes until it returns the item's final length.
            while need_len <= chunk.len() {
                let again = need(&chunk[..need_len])?;
                if again == need_len {
                    return Ok(Some(chunk.split_to(need_len)));
                }
                need_len = again;
            }
        }

        loop {
            let need_len = need(&self.pending)?;
            if need_len == self.pending.len() {
                return Ok(Some(Bytes::from(core::mem::take(&mut self.pending))));
            }
            if chunk.is_empty() {
                return Ok(None);
            }
            let missing = (need_len - self.pending.len()).min(chunk.len());
            self.pending.extend_from_slice(&chunk.split_to(missing));
        }
    }
}

/// The section of the snapshot body that is being decoded.
#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq)]
enum Section {
    SessionCount,
    Sessions {
        left: u32,
    },
    AclCount,
    /// Expecting an ACL's id and entry count.
    AclHeader {
        left: u32,
    },
    AclEntries {
        left: u32,
        key: AclKey,
        entries: u32,
    },
    Znodes,
}

/// Decodes sessions, ACLs and znodes one item at a time.
#[derive(Clone, Debug, Hash, PartialEq, Eq)]
struct BodyParser {
    section: Section,
    item_buffer: ItemBuffer,
    /// The offset of the next item.
    offset: u64,
    /// The entries of the ACL that is being decoded.
    list: Vec<Acl>,
    state: Database,
}

impl BodyParser {
    fn new(offset: u64) -> BodyParser {
        BodyParser {
            section: Section::SessionCount,
            item_buffer: ItemBuffer::default(),
            offset,
            list: Vec::new(),
            state: Database { tree: DataTree::empty(), ..Database::default() },
        }
    }

    /// Consumes items from `chunk`, and returns the state after the `/` terminator.
    fn push(&mut self, chunk: &mut Bytes) -> Result<Option<Database>, SnapshotError> {
        loop {
            let section = self.section;
            let offset = self.offset;
            let item = self.item_buffer.next(chunk, |have| section.min_len(have, offset))?;
            let Some(item) = item else { return Ok(None) };
            let len = item.len() as u64;
            let ended = self.decode_item(item)?;
            self.offset += len;
            if ended {
                let finished = self.state.tree.finish_load();
                finished.map_err(|error| SnapshotError::Tree { offset, error })?;
                return Ok(Some(core::mem::take(&mut self.state)));
            }
        }
    }

    /// Decodes one item into the state. Returns true if it was the terminator.
    fn decode_item(&mut self, item: Bytes) -> Result<bool, SnapshotError> {
        let offset = self.offset;
        let mut input = Reader::new(item, JUTE_MAX_BUFFER_PEER);
        let field = |error| SnapshotError::Field { offset, error };
        match self.section {
            Section::SessionCount => {
                let left = count(input.int().map_err(field)?, offset)?;
                self.section = next_session_section(left);
            }
            Section::Sessions { left } => {
                let session = SessionId(input.long().map_err(field)?);
                self.state.sessions.insert(session, input.int().map_err(field)?);
                self.section = next_session_section(left - 1);
            }
            Section::AclCount => {
                let left = count(input.int().map_err(field)?, offset)?;
                self.section = next_acl_section(left);
            }
            Section::AclHeader { left } => {
                let key = AclKey(input.long().map_err(field)?);
                let entries = count(input.int().map_err(field)?, offset)?;
                self.section = Section::AclEntries { left, key, entries };
                self.finish_acl()?;
            }
            Section::AclEntries { left, key, entries } => {
                self.list.push(Acl::read(&mut input).map_err(field)?);
                self.section = Section::AclEntries { left, key, entries: entries - 1 };
                self.finish_acl()?;
            }
            Section::Znodes => return self.decode_znode(&mut input),
        }
        Ok(false)
    }

    /// Stores the current ACL once all its entries have been read.
    fn finish_acl(&mut self) -> Result<(), SnapshotError> {
        let Section::AclEntries { left, key, entries: 0 } = self.section else { return Ok(()) };
        let list = core::mem::take(&mut self.list);
        let loaded = self.state.tree.acls_mut().load(key, list);
        loaded.map_err(|error| SnapshotError::Tree { offset: self.offset, error })?;
        self.section = next_acl_section(left - 1);
        Ok(())
    }

    fn decode_znode(&mut self, input: &mut Reader) -> Result<bool, SnapshotError> {
        let offset = self.offset;
        let field = |error| SnapshotError::Field { offset, error };
        let path = input.non_null_java_string().map_err(field)?;
        if &*path == END {
            return Ok(true);
        }
        let znode = read_znode(input).map_err(field)?;
        let inserted = self.state.tree.insert_loaded(path, znode);
        inserted.map_err(|error| SnapshotError::Tree { offset, error })?;
        Ok(false)
    }
}

fn next_session_section(left: u32) -> Section {
    if left > 0 { Section::Sessions { left } } else { Section::AclCount }
}

fn next_acl_section(left: u32) -> Section {
    if left > 0 { Section::AclHeader { left } } else { Section::Znodes }
}

impl Section {
    /// Returns a lower bound on the next item's length, given its prefix; see [`ItemBuffer::next`].
    fn min_len(self, have: &[u8], offset: u64) -> Result<usize, SnapshotError> {
        // Returns a lower bound on the end offset of the length-prefixed buffer at `at`.
        let after_buffer = |at: usize| match read_length(have, at) {
            None => Ok(at + 4),
            Some(length) => Ok(at + 4 + buffer_len(length, offset)?),
        };
        match self {
            Section::SessionCount | Section::AclCount => Ok(4),
            Section::Sessions { left: _ } => Ok(SESSION_LEN),
            Section::AclHeader { left: _ } => Ok(8 + 4),
            Section::AclEntries { left: _, key: _, entries: _ } => {
                let scheme_end = after_buffer(4)?;
                if have.len() < scheme_end { Ok(scheme_end) } else { after_buffer(scheme_end) }
            }
            Section::Znodes => {
                let path_end = after_buffer(0)?;
                if have.len() < path_end {
                    return Ok(path_end);
                }
                if have.get(4..path_end) == Some(END.as_bytes()) {
                    return Ok(path_end);
                }
                let data_end = after_buffer(path_end)?;
                if have.len() < path_end + 4 { Ok(data_end) } else { Ok(data_end + ZNODE_TAIL_LEN) }
            }
        }
    }
}

fn read_length(have: &[u8], at: usize) -> Option<i32> {
    let bytes = have.get(at..)?.first_chunk::<4>()?;
    Some(i32::from_be_bytes(*bytes))
}

/// Validates a buffer's length prefix and returns its size, which is 0 for null.
fn buffer_len(length: i32, offset: u64) -> Result<usize, SnapshotError> {
    if length == -1 {
        return Ok(0);
    }
    let len = usize::try_from(length).ok().filter(|len| *len <= JUTE_MAX_BUFFER_PEER);
    len.ok_or(SnapshotError::Length { offset, length })
}

fn count(raw: i32, offset: u64) -> Result<u32, SnapshotError> {
    u32::try_from(raw).map_err(|_| SnapshotError::Length { offset, length: raw })
}

/// Verifies the snapshot trailer, in which each checksum covers all preceding bytes.
struct TrailerReader {
    trailer: Bytes,
    /// The file offset of the trailer.
    file_offset: u64,
    /// The offset within the trailer of the next section.
    at: usize,
    sum: Adler32,
}

impl TrailerReader {
    fn rest(&self) -> &[u8] {
        &self.trailer[self.at..]
    }

    fn offset(&self, at: usize) -> u64 {
        self.file_offset + at as u64
    }

    /// Verifies the checksum that follows the section ending at `end`.
    fn verify_section(&mut self, end: usize) -> Result<(), SnapshotError> {
        let cut_off = SnapshotError::CutOff { offset: self.offset(self.trailer.len()) };
        let part = self.trailer.get(self.at..end).ok_or(cut_off.clone())?;
        self.sum.write(part);
        let computed = self.sum.finish();

        let written = self.trailer[end..].first_chunk::<8>().ok_or(cut_off.clone())?;
        let written = u64::from_be_bytes(*written);
        let offset = self.offset(end);
        if written != u64::from(computed) {
            let computed = u64::from(computed);
            return Err(SnapshotError::Checksum { offset, written, computed });
        }

        let seal = self.trailer.get(end..end + SEAL_LEN).ok_or(cut_off)?;
        if seal != encode_section_checksum(computed) {
            return Err(SnapshotError::Seal { offset });
        }
        self.sum.write(seal);
        self.at = end + SEAL_LEN;
        Ok(())
    }

    /// Decodes the digest section: zxid, version and digest. Ignores older, string-valued digests
    /// and digests for zxid 0.
    fn digest(&mut self) -> Result<Option<(Zxid, u64)>, SnapshotError> {
        let offset = self.offset(self.at);
        let mut input = Reader::new(self.trailer.slice(self.at..), JUTE_MAX_BUFFER_PEER);
        let mut read = || {
            let zxid = Zxid::from_wire(input.long()?);
            if input.int()? < DIGEST_VERSION {
                input.ustring()?;
                return Ok((None, input.offset()));
            }
            let digest = input.long()? as u64;
            let digest = if zxid > Zxid::ZERO { Some((zxid, digest)) } else { None };
            Ok((digest, input.offset()))
        };

        let (digest, len) = read().map_err(|error| SnapshotError::Field { offset, error })?;
        self.verify_section(self.at + len)?;
        Ok(digest)
    }
}

fn encode_sessions_and_acls(state: &Database) -> Writer {
    let mut out = Writer::with_capacity(CHUNK_LEN);
    let as_count = |len: usize| i32::try_from(len).expect("session and ACL counts fit in i32");

    out.int(as_count(state.sessions.len()));
    for (session, timeout_ms) in state.sessions.iter() {
        out.long(session.0);
        out.int(*timeout_ms);
    }

    let acls = state.tree.acls();
    out.int(as_count(acls.len()));
    for (key, list) in acls.iter() {
        out.long(key.0);
        Acl::write_list(list, &mut out);
    }
    out
}

/// Encodes the fields of a znode that follow its path.
fn write_znode(znode: &Znode, out: &mut Writer) {
    out.buffer(znode.data.as_deref());
    out.long(znode.acl.0);
    out.long(znode.czxid.to_wire());
    out.long(znode.mzxid.to_wire());
    out.long(znode.ctime.0);
    out.long(znode.mtime.0);
    out.int(znode.version);
    out.int(znode.cversion);
    out.int(znode.aversion);
    out.long(znode.ephemeral_owner);
    out.long(znode.pzxid.to_wire());
}

/// Decodes the fields of a znode that follow its path. The data is copied so that a small znode
/// does not keep a whole chunk alive.
fn read_znode(input: &mut Reader) -> Result<Znode, JuteError> {
    Ok(Znode {
        data: input.buffer()?.map(|data| Bytes::copy_from_slice(&data)),
        acl: AclKey(input.long()?),
        czxid: Zxid::from_wire(input.long()?),
        mzxid: Zxid::from_wire(input.long()?),
        ctime: WallMs(input.long()?),
        mtime: WallMs(input.long()?),
        version: input.int()?,
        cversion: input.int()?,
        aversion: input.int()?,
        ephemeral_owner: input.long()?,
        pzxid: Zxid::from_wire(input.long()?),
        children: 0,
    })
}

/// Encodes the trailer: the digest and the last zxid, with a checksum before, between and after
/// them. `sum` covers all preceding bytes.
fn encode_trailer(state: &Database, mut sum: Adler32) -> Bytes {
    let zxid = state.last_zxid;
    let mut digest = Writer::default();
    digest.long(zxid.to_wire());
    digest.int(DIGEST_VERSION);
    // As in ZooKeeper, the empty state has no digest.
    digest.long(if zxid == Zxid::ZERO { 0 } else { state.tree.digest() as i64 });

    let mut last_zxid = Writer::default();
    last_zxid.long(zxid.to_wire());

    let mut out = Writer::default();
    for part in [Writer::default(), digest, last_zxid] {
        let part = part.finish();
        sum.write(&part);
        let seal = encode_section_checksum(sum.finish());
        sum.write(&seal);
        out.raw(&part);
        out.raw(&seal);
    }
    out.finish()
}

pub(super) fn encode_section_checksum(checksum: u32) -> [u8; SEAL_LEN] {
    let mut seal = [0; SEAL_LEN];
    seal[..8].copy_from_slice(&u64::from(checksum).to_be_bytes());
    seal[8..].copy_from_slice(b"\0\0\0\x01/");
    seal
}
