//! Computes the znodes that a step changed on each server.

use serde::Serialize;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::tree::data_tree::DataTree;
use zablab_core::tree::znode::{Owner, Znode};
use zablab_core::tree::{PathKey, path};
use zablab_core::types::{ServerId, SessionId, Zxid};

use crate::ids::Host;
use crate::world::World;

/// The maximum number of znodes shown per server, in path order.
pub const ZNODES_MAX: usize = 1_000;
/// The maximum number of characters shown of a znode's data or a read result.
pub const DATA_MAX: usize = 1_000;

/// The changes to one server's data tree.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TreeFrame {
    /// The server id.
    pub sid: ServerId,
    /// The full state of each created or changed znode.
    pub znodes: Vec<ZnodeFrame>,
    /// The paths of the deleted znodes. When a server stops, all its znodes are listed.
    pub gone: Vec<String>,
}

/// A znode on a server. The fields are named as in ZooKeeper's `Stat`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[allow(missing_docs, reason = "documented in Stat")]
pub struct ZnodeFrame {
    pub path: String,
    /// The data as text, possibly truncated, or null if the znode has no data.
    pub data: Option<String>,
    /// The length of the data in bytes.
    pub data_length: i32,
    pub kind: ZnodeKind,
    /// The owning session, if the znode is ephemeral.
    pub ephemeral_owner: Option<SessionId>,
    pub czxid: Zxid,
    pub mzxid: Zxid,
    pub pzxid: Zxid,
    pub version: i32,
    pub cversion: i32,
    pub aversion: i32,
    pub num_children: i32,
    /// The creation time in milliseconds, from the leader's wall clock.
    pub ctime: i64,
    pub mtime: i64,
}

/// The type of a znode, which determines its lifetime.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "named after ZooKeeper's create modes")]
pub enum ZnodeKind {
    Persistent,
    Ephemeral,
    Container,
    Ttl,
}

/// The last observed tree of each server. Cloned trees share their znodes.
pub(super) type Trees = SortedMap<ServerId, DataTree>;

/// Returns the changes to every server's tree relative to `trees`, and updates `trees`.
pub(super) fn diff_all(world: &World, trees: &mut Trees) -> Vec<TreeFrame> {
    world.nodes().filter_map(|(sid, _)| diff_server(world, sid, trees)).collect()
}

/// Returns the tree changes made by the last step.
pub(super) fn diff_changed(world: &World, trees: &mut Trees) -> Vec<TreeFrame> {
    let servers = world.changed_hosts().iter().filter_map(|host| match host {
        Host::Server(sid) => Some(*sid),
        Host::Client(_) => None,
    });
    servers.filter_map(|sid| diff_server(world, sid, trees)).collect()
}

/// Converts data to text, truncated for display.
pub(super) fn display_text(data: &[u8]) -> String {
    String::from_utf8_lossy(data).chars().take(DATA_MAX).collect()
}

fn diff_server(world: &World, sid: ServerId, trees: &mut Trees) -> Option<TreeFrame> {
    let process = world.node(sid).and_then(|node| node.process());
    let now = process.map(|process| &process.database().tree);
    let before = trees.get(&sid);
    if now.map(DataTree::digest) == before.map(DataTree::digest) {
        return None;
    }
    let frame = diff_trees(sid, before, now);
    match now {
        Some(tree) => trees.insert(sid, tree.clone()),
        None => trees.remove(&sid),
    };
    Some(frame)
}

fn diff_trees(sid: ServerId, before: Option<&DataTree>, now: Option<&DataTree>) -> TreeFrame {
    let (mut changed, mut gone) = (SortedMap::new(), SortedSet::new());
    // Both iterators are sorted by path, so they can be merged.
    let mut before = visible_znodes(before).peekable();
    for (key, znode) in visible_znodes(now) {
        while let Some((lost, _)) = before.next_if(|(old, _)| *old < key) {
            gone.insert(lost.to_path());
        }
        if before.next_if(|(old, _)| *old == key).is_none_or(|(_, old)| old != znode) {
            changed.insert(key.to_path(), znode);
        }
    }
    gone.extend(before.map(|(lost, _)| lost.to_path()));
    TreeFrame {
        sid,
        znodes: changed.iter().map(|(path, znode)| frame(path, znode)).collect(),
        gone: gone.iter().map(|path| path::to_external(path).to_owned()).collect(),
    }
}

fn visible_znodes(tree: Option<&DataTree>) -> impl Iterator<Item = (PathKey<'_>, &Znode)> {
    tree.into_iter().flat_map(DataTree::entries).take(ZNODES_MAX)
}

fn frame(path: &str, znode: &Znode) -> ZnodeFrame {
    let (stat, owner) = (znode.stat(), znode.owner());
    ZnodeFrame {
        path: path::to_external(path).to_owned(),
        data: znode.data.as_deref().map(display_text),
        data_length: stat.data_length,
        kind: match owner {
            Owner::Persistent => ZnodeKind::Persistent,
            Owner::Session(_) => ZnodeKind::Ephemeral,
            Owner::Container => ZnodeKind::Container,
            Owner::Ttl(_) => ZnodeKind::Ttl,
        },
        ephemeral_owner: match owner {
            Owner::Session(session) => Some(session),
            Owner::Persistent | Owner::Container | Owner::Ttl(_) => None,
        },
        czxid: stat.czxid,
        mzxid: stat.mzxid,
        pzxid: stat.pzxid,
        version: stat.version,
        cversion: stat.cversion,
        aversion: stat.aversion,
        num_children: stat.num_children,
        ctime: stat.ctime.0,
        mtime: stat.mtime.0,
    }
}
