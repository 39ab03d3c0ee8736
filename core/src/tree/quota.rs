//! Quotas: the limits and the usage of a subtree, in znodes and bytes.
//!
//! Under `/zookeeper/quota` plus the subtree's path, `zookeeper_limits` holds the limits and
//! `zookeeper_stats` the usage. Each server updates the usage locally without a transaction, so
//! that znode's stat never changes. Quotas are enforced earlier, when a request is prepared.
//! Source: Java's `Quotas`, `StatsTrack`, `DataTree.updateQuotaStat`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::{fmt, iter};

use bytes::Bytes;

use super::Znode;
use super::data_tree::DataTree;
use super::path::{self, LIMITS, STATS, quota_root_of_limits_node, quota_root_of_stats_node};
use crate::sorted::SortedSet;
use crate::types::Path;

/// The content of a limits or stats znode, such as `count=2,bytes=4`. The value -1 means no limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QuotaStats {
    /// The number of znodes, including the subtree's root.
    pub count: i64,
    /// The total size of the znodes' data, in bytes.
    pub bytes: i64,
    /// The hard limit on the number of znodes.
    pub count_hard: i64,
    /// The hard limit on the data size, in bytes.
    pub bytes_hard: i64,
}

impl QuotaStats {
    pub(crate) const UNLIMITED: QuotaStats =
        QuotaStats { count: -1, bytes: -1, count_hard: -1, bytes_hard: -1 };

    /// Parses the format that the CLI and the server write, ignoring unknown keys. Returns `None`
    /// if it is malformed.
    pub(crate) fn parse(data: &[u8]) -> Option<QuotaStats> {
        let mut figures = QuotaStats::UNLIMITED;
        let text = core::str::from_utf8(data).ok()?;
        for pair in text.split([',', ';']).filter(|pair| !pair.is_empty()) {
            // A stray `=` precedes the hard limits, for compatibility with older servers.
            let (name, value) = pair.trim_end_matches('=').split_once('=')?;
            let value = value.parse().ok()?;
            match name {
                "count" => figures.count = value,
                "bytes" => figures.bytes = value,
                "countHardLimit" => figures.count_hard = value,
                "byteHardLimit" => figures.bytes_hard = value,
                _ => {}
            }
        }
        Some(figures)
    }

    /// Encodes the usage in the format of a stats znode.
    fn encode_usage(self) -> Bytes {
        let QuotaStats { count, bytes, .. } = self;
        Bytes::from(format!("count={count},bytes={bytes}").into_bytes())
    }
}

/// A violation of a subtree's quota.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct QuotaViolation {
    /// The root of the subtree.
    pub path: Path,
    /// The resource whose limit is exceeded.
    pub of: QuotaResource,
    /// The usage that the request would result in.
    pub used: i64,
    /// The configured limit.
    pub limit: i64,
    /// Whether the limit is a hard one, which is enforced.
    pub hard: bool,
}

/// A resource that a quota limits.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum QuotaResource {
    /// The number of znodes.
    Count,
    /// The total size of the data.
    Bytes,
}

/// Formats the violation as ZooKeeper logs it in `ZooKeeperServer.checkQuota`.
impl fmt::Display for QuotaViolation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let QuotaViolation { path, of, used, limit, hard } = self;
        let kind = if *hard { "hard" } else { "soft" };
        let (what, which) = match of {
            QuotaResource::Count => ("count", "CountLimit"),
            QuotaResource::Bytes => ("bytes", "ByteLimit"),
        };
        write!(f, "Quota exceeded: {path} [current {what}={used}, {kind}{which}={limit}]")
    }
}

fn quota_path(subtree: &str, name: &str) -> String {
    [path::QUOTA, subtree, name].concat()
}

impl DataTree {
    /// Returns the limits that adding `count` znodes and `bytes` bytes at `path` would exceed,
    /// count first. Only the innermost quota applies, and only if it has a stats znode.
    pub(crate) fn check_quota(&self, path: &str, count: i64, bytes: i64) -> Vec<QuotaViolation> {
        let Some(subtree) = self.find_quota_root(path) else { return Vec::new() };
        let figures = |name: &str| {
            let znode = self.get(&quota_path(subtree, name))?;
            QuotaStats::parse(znode.data.as_deref().unwrap_or_default())
        };
        let (Some(limits), Some(used)) = (figures(LIMITS), figures(STATS)) else {
            return Vec::new();
        };

        let over = |of, used: i64, more: i64, soft: i64, enforced: i64| {
            let hard = enforced > -1;
            let used = used.saturating_add(more);
            let limit = if hard { enforced } else { soft };
            let is_over = more != 0 && limit > -1 && used > limit;
            if !is_over {
                return None;
            }
            Some(QuotaViolation { path: subtree.clone(), of, used, limit, hard })
        };
        let count = over(QuotaResource::Count, used.count, count, limits.count, limits.count_hard);
        let bytes = over(QuotaResource::Bytes, used.bytes, bytes, limits.bytes, limits.bytes_hard);
        count.into_iter().chain(bytes).collect()
    }

    /// Returns the znodes whose quota a write of `data` to `path` changes, with one for each ACL.
    /// There are none unless `path` is a limits or stats znode.
    pub(crate) fn affected_by_quota_write(&self, path: &str, data: Option<&[u8]>) -> Vec<&Znode> {
        let limited = quota_root_of_limits_node(path);
        let Some(subtree) = limited.or(quota_root_of_stats_node(path)) else { return Vec::new() };
        let parent = |path| Some(path::split(path)?.0);

        // A subtree that does not exist yet belongs to its nearest ancestor.
        let mut lineage = iter::successors(Some(subtree), |it| parent(it));
        let root = lineage.find_map(|it| self.get(it));
        // Only the innermost quota applies, so this one takes the place of an enclosing one.
        let enclosing = parent(subtree).and_then(|it| self.find_quota_root(it));
        let mut affected = Vec::from_iter(root);
        affected.extend(enclosing.and_then(|it| self.get(it)));

        let limits = limited.and(data).and_then(QuotaStats::parse);
        if limits.is_some_and(|it| it.count_hard > -1 || it.bytes_hard > -1) {
            let mut acls = SortedSet::new();
            affected.extend(self.iter_descendants(subtree).filter(|it| acls.insert(it.acl)));
        }
        affected
    }

    /// Updates the quota usage after a znode was created, deleted or modified.
    pub(super) fn update_usage(&mut self, path: &str, count: i64, bytes: i64) {
        let Some(subtree) = self.find_quota_root(path).cloned() else { return };
        let stats = quota_path(&subtree, STATS);
        let Some(znode) = self.get(&stats) else { return };
        match QuotaStats::parse(znode.data.as_deref().unwrap_or_default()) {
            Some(used) => {
                let count = used.count.saturating_add(count);
                let bytes = used.bytes.saturating_add(bytes);
                self.write_data(
                    &stats,
                    Some(QuotaStats { count, bytes, ..used }.encode_usage()),
                    |_| {},
                );
            }
            None => self.recount(&subtree),
        }
    }

    /// Recounts a subtree if `path` is its limits or stats znode. Java recounts only for the stats
    /// znode and accepts values that a client writes there, which would then differ after a
    /// restart.
    pub(super) fn recount_if_quota_node(&mut self, path: &str) {
        if let Some(subtree) = quota_root_of_stats_node(path).or(quota_root_of_limits_node(path))
            && self.quota_roots().contains_key(subtree)
        {
            self.recount(subtree);
        }
    }

    /// Recomputes a subtree's usage, if it has a stats znode.
    pub(super) fn recount(&mut self, subtree: &str) {
        let stats = quota_path(subtree, STATS);
        if self.get(&stats).is_none() {
            return;
        }
        let top = self.get(subtree).map_or((0, 0), |znode| (1, znode.data_len() as i64));
        let below = self.iter_descendants(subtree);
        let (count, bytes) = below
            .fold(top, |(count, bytes), znode| (count + 1_i64, bytes + znode.data_len() as i64));
        let used = QuotaStats { count, bytes, ..QuotaStats::UNLIMITED };
        self.write_data(&stats, Some(used.encode_usage()), |_| {});
    }

    fn find_quota_root(&self, path: &str) -> Option<&Path> {
        if self.quota_roots().is_empty() {
            return None;
        }
        let mut at = path;
        loop {
            if let Some((subtree, ())) = self.quota_roots().get_key_value(at) {
                return Some(subtree);
            }
            at = path::split(at)?.0;
        }
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::ToString;

    use super::*;
    use crate::tree::AclKey;
    use crate::types::{WallMs, Zxid};

    #[test]
    fn parses_cli_format() {
        let parse = |text: &str| QuotaStats::parse(text.as_bytes());
        let figures = |count, bytes, count_hard, bytes_hard| {
            Some(QuotaStats { count, bytes, count_hard, bytes_hard })
        };
        assert_eq!(parse("count=2,bytes=100"), figures(2, 100, -1, -1));
        assert_eq!(
            parse("count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=7"),
            figures(5, -1, 7, -1)
        );
        assert_eq!(parse("bytes=1,new=9"), figures(-1, 1, -1, -1));
        assert_eq!(parse(""), figures(-1, -1, -1, -1));
        for text in ["count", "count=", "count=x", "count=1,bytes=99999999999999999999", "\u{e9}"] {
            assert_eq!(parse(text), None, "{text}");
        }
        assert_eq!(QuotaStats::parse(&[0xff]), None);
    }

    #[test]
    fn hard_limit_overrides_soft_limit() {
        let mut tree = crate::tree::Database::initial().tree;
        let create = |tree: &mut DataTree, path: &str, data: &str| {
            let data = Some(Bytes::copy_from_slice(data.as_bytes()));
            let znode = Znode::new(data, AclKey::OPEN, Zxid(1), WallMs(0), 0);
            tree.insert_loaded(path.into(), znode).expect("parent exists");
        };
        create(&mut tree, "/a", "xyz");
        create(&mut tree, "/zookeeper/quota/a", "");
        create(&mut tree, "/zookeeper/quota/a/zookeeper_limits", "count=2,bytes=4");
        create(&mut tree, "/zookeeper/quota/a/zookeeper_stats", "count=1,bytes=3");
        let over = |tree: &DataTree, count, bytes| {
            let over = tree.check_quota("/a/b", count, bytes);
            over.iter().map(|over| (over.to_string(), over.hard)).collect::<Vec<_>>()
        };
        assert_eq!(over(&tree, 1, 1), []);
        let count = "Quota exceeded: /a [current count=3, softCountLimit=2]";
        let bytes = "Quota exceeded: /a [current bytes=5, softByteLimit=4]";
        assert_eq!(over(&tree, 2, 2), [(count.into(), false), (bytes.into(), false)]);
        assert_eq!(over(&tree, 0, 2), [(bytes.into(), false)]);
        let limits = Bytes::from_static(b"count=2,bytes=4=;byteHardLimit=3;countHardLimit=9");
        tree.write_data("/zookeeper/quota/a/zookeeper_limits", Some(limits), |_| {});
        let bytes = "Quota exceeded: /a [current bytes=5, hardByteLimit=3]";
        assert_eq!(over(&tree, 2, 2), [(bytes.into(), true)]);
    }

    #[test]
    fn root_cannot_have_quota() {
        assert_eq!(
            quota_root_of_limits_node("/zookeeper/quota/a/b/zookeeper_limits"),
            Some("/a/b")
        );
        for path in ["/zookeeper/quota/zookeeper_limits", "/a/zookeeper_limits", "/zookeeper/quota"]
        {
            assert_eq!(quota_root_of_limits_node(path), None, "{path}");
        }
    }
}
