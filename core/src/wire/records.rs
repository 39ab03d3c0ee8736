//! Records shared by several protocols: identities, ACLs and a znode's `Stat`.
//!
//! Source: `zookeeper.jute`, module `org.apache.zookeeper.data`.

use alloc::vec::Vec;
use smol_str::SmolStr;

use super::jute::{JuteError, Reader, Writer, decode_java_string};
use crate::txn::{Acl, Id};
use crate::types::{SessionId, WallMs, Zxid};

/// A znode's metadata as clients see it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Stat {
    /// The zxid that created the znode.
    pub czxid: Zxid,
    /// The zxid that last modified the data.
    pub mzxid: Zxid,
    /// The creation time.
    pub ctime: WallMs,
    /// The time of the last data modification.
    pub mtime: WallMs,
    /// The number of changes to the data.
    pub version: i32,
    /// The number of children created and deleted.
    pub cversion: i32,
    /// The number of changes to the ACL.
    pub aversion: i32,
    /// The owning session if the znode is ephemeral, otherwise 0.
    pub ephemeral_owner: SessionId,
    /// The length of the data in bytes, or 0 for null.
    pub data_length: i32,
    /// The number of children.
    pub num_children: i32,
    /// The zxid that last created or deleted a child.
    pub pzxid: Zxid,
}

impl Stat {
    /// The encoded size in bytes.
    pub const LEN: usize = 68;

    /// Writes the stat to `out`.
    pub(crate) fn write(&self, out: &mut Writer) {
        out.long(self.czxid.to_wire());
        out.long(self.mzxid.to_wire());
        out.long(self.ctime.0);
        out.long(self.mtime.0);
        out.int(self.version);
        out.int(self.cversion);
        out.int(self.aversion);
        out.long(self.ephemeral_owner.0);
        out.int(self.data_length);
        out.int(self.num_children);
        out.long(self.pzxid.to_wire());
    }

    /// Reads a stat from `input`.
    ///
    /// # Errors
    /// `Short` if the input is truncated.
    pub(crate) fn read(input: &mut Reader) -> Result<Stat, JuteError> {
        Ok(Stat {
            czxid: Zxid::from_wire(input.long()?),
            mzxid: Zxid::from_wire(input.long()?),
            ctime: WallMs(input.long()?),
            mtime: WallMs(input.long()?),
            version: input.int()?,
            cversion: input.int()?,
            aversion: input.int()?,
            ephemeral_owner: SessionId(input.long()?),
            data_length: input.int()?,
            num_children: input.int()?,
            pzxid: Zxid::from_wire(input.long()?),
        })
    }
}

impl Id {
    /// The minimum encoded size in bytes.
    pub(crate) const LEN_MIN: usize = 8;

    /// Returns the encoded size in bytes.
    pub(crate) fn encoded_len(&self) -> usize {
        Id::LEN_MIN + self.scheme.len() + self.id.len()
    }

    /// Writes the identity to `out`.
    pub(crate) fn write(&self, out: &mut Writer) {
        out.ustring(&self.scheme);
        out.ustring(&self.id);
    }

    /// Reads an identity from `input`.
    ///
    /// # Errors
    /// Any error of [`Reader::java_string`].
    pub(crate) fn read(input: &mut Reader) -> Result<Id, JuteError> {
        Ok(Id { scheme: read_id_part(input)?, id: read_id_part(input)? })
    }
}

/// Reads a scheme or an id. Those that occur in most writes need no decoding.
fn read_id_part(input: &mut Reader) -> Result<SmolStr, JuteError> {
    // Treat null as empty. ACL validation rejects an empty scheme, and kazoo sends null for an
    // empty id, as in its `CREATOR_ALL_ACL`.
    Ok(match input.slice()?.unwrap_or_default() {
        b"world" => SmolStr::new_static("world"),
        b"anyone" => SmolStr::new_static("anyone"),
        b"ip" => SmolStr::new_static("ip"),
        other => SmolStr::new(decode_java_string(other)),
    })
}

impl Acl {
    /// The minimum encoded size in bytes.
    pub(crate) const LEN_MIN: usize = 4 + Id::LEN_MIN;

    /// Returns the encoded size of an ACL, excluding its count.
    pub(crate) fn list_len(list: &[Acl]) -> usize {
        list.iter().map(|acl| 4 + acl.id.encoded_len()).sum()
    }

    /// Writes the ACL entry to `out`.
    pub(crate) fn write(&self, out: &mut Writer) {
        out.int(self.perms);
        self.id.write(out);
    }

    /// Reads an ACL entry from `input`.
    ///
    /// # Errors
    /// Any error of [`Reader::java_string`].
    pub(crate) fn read(input: &mut Reader) -> Result<Acl, JuteError> {
        Ok(Acl { perms: input.int()?, id: Id::read(input)? })
    }

    /// Writes a list of ACL entries to `out`.
    pub fn write_list(list: &[Acl], out: &mut Writer) {
        out.vector(list, |out, acl| acl.write(out));
    }

    /// Reads a list of ACL entries. As in ZooKeeper, null is treated as empty.
    ///
    /// # Errors
    /// Any error of [`Reader::vector`] or [`Reader::java_string`].
    pub fn read_list(input: &mut Reader) -> Result<Vec<Acl>, JuteError> {
        Ok(input.vector(Acl::LEN_MIN, Acl::read)?.unwrap_or_default())
    }
}
