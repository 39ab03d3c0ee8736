//! A znode together with its contribution to the tree's digest.
//!
//! Source: Java's `DigestCalculator`, version 2.

use bytes::Bytes;
use crc32fast::Hasher;

use super::path::to_internal;
use super::znode::Znode;

/// A znode and its cached digest, which must be updated after every change to its stat or data.
#[derive(Clone, Debug)]
pub(super) struct Node {
    pub(super) znode: Znode,
    /// The CRC-32 of the path and data, which the digest extends with the stat. Caching it means
    /// that creating a child does not rehash the parent's data.
    prefix_crc: u32,
    digest: u32,
}

impl Node {
    pub(super) fn new(path: &str, znode: Znode) -> Node {
        let mut node = Node { prefix_crc: prefix_crc(path, &znode), digest: 0, znode };
        node.update_digest(path);
        node
    }

    pub(super) fn set_data(&mut self, path: &str, data: Option<Bytes>) {
        self.znode.data = data;
        self.prefix_crc = prefix_crc(path, &self.znode);
    }

    /// Returns the znode's contribution to the tree's digest.
    pub(super) fn digest(&self) -> u64 {
        u64::from(self.digest)
    }

    /// Recomputes the znode's digest after a change, and returns it.
    pub(super) fn update_digest(&mut self, path: &str) -> u64 {
        if !path.starts_with("/zookeeper/") {
            let mut crc = Hasher::new_with_initial(self.prefix_crc);
            crc.update(&stat_bytes(&self.znode));
            self.digest = crc.finalize();
        }
        self.digest()
    }
}

fn prefix_crc(path: &str, znode: &Znode) -> u32 {
    let mut crc = Hasher::new();
    crc.update(to_internal(path).as_bytes());
    crc.update(znode.data.as_deref().unwrap_or_default());
    crc.finalize()
}

fn stat_bytes(znode: &Znode) -> [u8; 60] {
    let Znode { czxid, mzxid, pzxid, ctime, mtime, .. } = znode;
    let mut stat = [0; 60];
    let longs = [czxid.to_wire(), mzxid.to_wire(), pzxid.to_wire(), ctime.0, mtime.0];
    for (at, long) in longs.into_iter().enumerate() {
        stat[at * 8..][..8].copy_from_slice(&long.to_be_bytes());
    }
    for (at, int) in [znode.version, znode.cversion, znode.aversion].into_iter().enumerate() {
        stat[40 + at * 4..][..4].copy_from_slice(&int.to_be_bytes());
    }
    stat[52..].copy_from_slice(&znode.ephemeral_owner.to_be_bytes());
    stat
}
