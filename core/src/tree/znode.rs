//! The stored form of a znode, and its conversion to a `Stat`.
//!
//! Source: Java's `DataNode`, `StatPersisted`, `EphemeralType`.

use bytes::Bytes;

use super::acl_cache::AclKey;
use crate::types::{SessionId, WallMs, Zxid};
use crate::wire::client::Stat;

/// A znode. The path is not stored here, because it is the znode's key in the tree.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Znode {
    /// The znode's data. A null buffer is distinct from an empty one.
    pub data: Option<Bytes>,
    /// The key of the znode's ACL.
    pub acl: AclKey,
    /// The zxid that created the znode.
    pub czxid: Zxid,
    /// The zxid that last modified the data.
    pub mzxid: Zxid,
    /// The zxid that last created or deleted a child.
    pub pzxid: Zxid,
    /// The creation time.
    pub ctime: WallMs,
    /// The time of the last data modification.
    pub mtime: WallMs,
    /// The number of changes to the data.
    pub version: i32,
    /// The number of children ever created. The `cversion` in a `Stat` also counts deletions.
    pub cversion: i32,
    /// The number of changes to the ACL.
    pub aversion: i32,
    /// The encoded owner, see [`Owner`].
    pub ephemeral_owner: i64,
    /// The number of children. It is computed by the tree and not stored in snapshots.
    pub children: u32,
}

/// The decoded `ephemeral_owner` of a znode.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum Owner {
    /// A persistent znode, which exists until it is deleted.
    Persistent,
    /// A container, which is deleted after its last child is deleted.
    Container,
    /// A TTL node, which is deleted when childless and unmodified for this many milliseconds.
    Ttl(i64),
    /// An ephemeral znode, which is deleted when this session ends.
    Session(SessionId),
}

/// The maximum TTL, in milliseconds (40 bits).
pub const TTL_MAX_MS: i64 = 0xff_ffff_ffff;
const CONTAINER: i64 = i64::MIN;
/// The top three bytes of a TTL node's owner: the extended-type marker and feature id 0.
const TTL_MARK: i64 = 0xff00_0000_0000_0000_u64 as i64;

impl Owner {
    /// Decodes a stored `ephemeral_owner`.
    pub(crate) const fn decode(raw: i64) -> Owner {
        match raw {
            0 => Owner::Persistent,
            CONTAINER => Owner::Container,
            _ if raw & !TTL_MAX_MS == TTL_MARK => Owner::Ttl(raw & TTL_MAX_MS),
            _ => Owner::Session(SessionId(raw)),
        }
    }

    /// Encodes the owner. Returns `None` for a TTL outside 1..=[`TTL_MAX_MS`].
    pub(crate) fn encode(self) -> Option<i64> {
        match self {
            Owner::Persistent => Some(0),
            Owner::Container => Some(CONTAINER),
            Owner::Ttl(ms @ 1..=TTL_MAX_MS) => Some(TTL_MARK | ms),
            Owner::Ttl(_) => None,
            Owner::Session(session) => Some(session.0),
        }
    }
}

impl Znode {
    /// Creates a znode with initial versions and timestamps.
    pub fn new(data: Option<Bytes>, acl: AclKey, zxid: Zxid, time: WallMs, owner: i64) -> Znode {
        Znode {
            data,
            acl,
            czxid: zxid,
            mzxid: zxid,
            pzxid: zxid,
            ctime: time,
            mtime: time,
            version: 0,
            cversion: 0,
            aversion: 0,
            ephemeral_owner: owner,
            children: 0,
        }
    }

    /// Returns the decoded `ephemeral_owner`.
    pub const fn owner(&self) -> Owner {
        Owner::decode(self.ephemeral_owner)
    }

    /// Returns the znode's `Stat`. Its `cversion` counts both creations and deletions of children,
    /// and its owner is 0 unless the znode is ephemeral.
    pub fn stat(&self) -> Stat {
        let children = self.children as i32;
        let ephemeral_owner = match self.owner() {
            Owner::Session(session) => session,
            Owner::Persistent | Owner::Container | Owner::Ttl(_) => SessionId(0),
        };
        Stat {
            czxid: self.czxid,
            mzxid: self.mzxid,
            ctime: self.ctime,
            mtime: self.mtime,
            version: self.version,
            cversion: self.cversion.wrapping_mul(2).wrapping_sub(children),
            aversion: self.aversion,
            ephemeral_owner,
            data_length: self.data_len() as i32,
            num_children: children,
            pzxid: self.pzxid,
        }
    }

    /// Returns the length of the data in bytes, or 0 for null.
    pub(crate) fn data_len(&self) -> usize {
        self.data.as_ref().map_or(0, Bytes::len)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn owner_encoding_matches_java() {
        for (raw, owner) in [
            (0, Owner::Persistent),
            (i64::MIN, Owner::Container),
            (0xff00_0000_0009_27c0_u64 as i64, Owner::Ttl(600_000)),
            (0xff00_00ff_ffff_ffff_u64 as i64, Owner::Ttl(TTL_MAX_MS)),
            (0x100_001b_0fd2_0000, Owner::Session(SessionId(0x100_001b_0fd2_0000))),
            (0xff00_0100_0000_0001_u64 as i64, {
                Owner::Session(SessionId(0xff00_0100_0000_0001_u64 as i64))
            }),
        ] {
            assert_eq!(Owner::decode(raw), owner);
            assert_eq!(owner.encode(), Some(raw));
        }
        for ttl in [-1, 0, TTL_MAX_MS + 1, i64::MAX, i64::MIN] {
            assert_eq!(Owner::Ttl(ttl).encode(), None);
        }
    }

    #[test]
    fn stat_converts_cversion_and_hides_container_owner() {
        let znode = Znode::new(None, AclKey::OPEN, Zxid(1), WallMs(2), i64::MIN);
        let znode = Znode { cversion: 3, children: 1, ..znode };
        assert_eq!(znode.stat().cversion, 5);
        assert_eq!(znode.stat().ephemeral_owner, SessionId(0));
        let full = Znode { cversion: i32::MAX, ..znode };
        assert_eq!(full.stat().cversion, -3);
    }
}
