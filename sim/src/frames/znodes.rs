//! Computes the znodes that a step changed on each server and in the committed tree.

use serde::Serialize;
use zablab_core::client::acl_text;
use zablab_core::sorted::SortedMap;
use zablab_core::text::shorten;
use zablab_core::tree::data_tree::DataTree;
use zablab_core::tree::path;
use zablab_core::tree::znode::{Owner, Znode};
use zablab_core::txn::Acl;
use zablab_core::types::{ServerId, SessionId, Zxid};

use crate::simulation::ids::Host;
use crate::simulation::world::World;

/// The maximum number of znodes shown per server. Frames contain every znode.
pub const ZNODES_MAX: usize = usize::MAX;
/// The maximum number of characters shown of a znode's data or a read result.
pub(crate) const DATA_MAX: usize = 1_000;
/// The number of digits that a server appends to the name of a sequential znode.
const SEQUENCE_DIGITS: usize = 10;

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

/// The changes to the tree as of the last committed transaction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct CommittedTreeFrame {
    /// The full state of each created or changed znode.
    pub znodes: Vec<ZnodeFrame>,
    /// The paths of the deleted znodes.
    pub gone: Vec<String>,
}

/// An ACL entry as zkCli prints it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct AclEntry {
    /// The scheme and identity, such as `world:anyone`.
    pub id: String,
    /// The permissions, as letters from `cdrwa`.
    pub perms: String,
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
    /// The access control list.
    pub acl: Vec<AclEntry>,
    /// The client whose session owns the znode, if it is ephemeral.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub owner: Option<Host>,
    /// The sequence number at the end of the name, which orders locks and queues.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub sequence: Option<u32>,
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

/// Returns the trees of the running servers.
pub(super) fn current_trees(world: &World) -> Trees {
    let running = world.nodes().filter_map(|(sid, node)| Some((sid, node.process()?)));
    running.map(|(sid, process)| (sid, process.database().tree.clone())).collect()
}

/// Returns every znode of every running server.
pub(super) fn full_trees(world: &World) -> Vec<TreeFrame> {
    world.nodes().filter_map(|(sid, _)| diff_server(world, sid, &mut Trees::new())).collect()
}

/// Returns the tree changes made by the last step.
pub(super) fn diff_changed(world: &World, trees: &mut Trees) -> Vec<TreeFrame> {
    let servers = world.changed_hosts().iter().filter_map(|host| match host {
        Host::Server(sid) => Some(*sid),
        Host::Client(_) => None,
    });
    servers.filter_map(|sid| diff_server(world, sid, trees)).collect()
}

/// Converts data to text for display, with an ellipsis if it is shortened.
pub(super) fn display_text(data: &[u8]) -> String {
    shorten(&String::from_utf8_lossy(data), DATA_MAX)
}

/// Returns the changes to the committed tree since `shown`, and updates `shown`.
pub(super) fn diff_committed(world: &World, shown: &mut DataTree) -> Option<CommittedTreeFrame> {
    diff(world, shown, &world.committed().database.tree)
}

/// Returns the sequence number that ends the name of a sequential znode.
pub(super) fn sequence_number(path: &str) -> Option<u32> {
    let digits = path.get(path.len().checked_sub(SEQUENCE_DIGITS)?..)?;
    if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    digits.parse().ok()
}

/// Returns the client whose session owns an ephemeral znode.
pub(super) fn owning_client(world: &World, znode: &Znode) -> Option<Host> {
    let Owner::Session(session) = znode.owner() else { return None };
    world.committed().owner(session).map(Host::Client)
}

fn diff_server(world: &World, sid: ServerId, trees: &mut Trees) -> Option<TreeFrame> {
    let process = world.node(sid).and_then(|node| node.process());
    let empty = DataTree::empty();
    let now = process.map_or(&empty, |process| &process.database().tree);
    let CommittedTreeFrame { znodes, gone } = diff(world, trees.entry(sid).or_default(), now)?;
    Some(TreeFrame { sid, znodes, gone })
}

fn diff(world: &World, shown: &mut DataTree, now: &DataTree) -> Option<CommittedTreeFrame> {
    let mut znodes = Vec::new();
    let mut gone = Vec::new();
    for (key, znode) in now.changes_since(shown) {
        let path = key.to_path();
        match znode {
            Some(znode) => znodes.push(znode_frame(world, now, &path, znode)),
            None => gone.push(path::to_external(&path).to_owned()),
        }
    }
    // Clone even an equal tree, so that the next comparison can skip the shared pages.
    *shown = now.clone();

    if znodes.is_empty() && gone.is_empty() {
        return None;
    }
    Some(CommittedTreeFrame { znodes, gone })
}

fn acl_entry(world: &World, acl: &Acl) -> AclEntry {
    let text = acl_text(std::slice::from_ref(acl));
    let (id, perms) = text.rsplit_once(':').unwrap_or_default();
    // Mask real password digests, as a server does for clients without the ADMIN permission.
    let id = match id.rsplit_once(':') {
        Some((user, _)) if acl.id.scheme == "digest" && world.is_recorded() => {
            format!("{user}:x")
        }
        _ => id.to_owned(),
    };
    AclEntry { id, perms: perms.to_owned() }
}

fn znode_frame(world: &World, tree: &DataTree, path: &str, znode: &Znode) -> ZnodeFrame {
    let stat = znode.stat();
    let owner = znode.owner();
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
        acl: tree
            .acls()
            .client_acl(znode.acl)
            .iter()
            .flatten()
            .map(|acl| acl_entry(world, acl))
            .collect(),
        owner: owning_client(world, znode),
        sequence: sequence_number(path),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_shortened_data_is_marked() {
        let longest = "é".repeat(DATA_MAX);
        assert_eq!(display_text(longest.as_bytes()), longest);
        assert_eq!(display_text(format!("{longest}a").as_bytes()), format!("{longest}…"));
    }
}
