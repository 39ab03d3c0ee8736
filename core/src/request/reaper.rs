//! Finds expired container and TTL znodes, which the leader deletes at a limited rate.
//!
//! Only the leader's clock decides expiry; other servers just apply the deletions. There may be
//! millions of candidates, so a scan runs in small batches between client requests. Source:
//! ZooKeeper's `ContainerManager`.

use crate::config::ReaperConfig;
use crate::limits::{REAP_BATCH_SIZE, REAP_PAUSE_MS};
use crate::tree::{DataTree, Owner, Znode};
use crate::types::{MonoTime, Now, Path, WallMs};

/// Schedules the deletion of container and TTL znodes on a leader or standalone server.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Reaper {
    config: ReaperConfig,
    /// The time at which the next scan starts or the current scan continues.
    next: MonoTime,
    /// The scan in progress, if any.
    scan: Option<Scan>,
}

/// A scan over the container and TTL znodes in path order.
#[derive(Clone, Debug, Hash)]
struct Scan {
    started_at: MonoTime,
    /// The last path that was examined.
    last: Path,
}

impl Reaper {
    /// Creates a reaper whose first scan starts after one check interval.
    pub(crate) fn new(config: ReaperConfig, now: MonoTime) -> Reaper {
        Reaper { config, next: now.plus_ms(config.check_interval_ms), scan: None }
    }

    /// Returns the time of the next check, or `None` if the tree has no container or TTL znodes.
    pub(crate) fn deadline(&self, tree: &DataTree) -> Option<MonoTime> {
        if tree.has_reapable() { Some(self.next) } else { None }
    }

    /// Returns the next znode to delete, if one is due. Returns at most one per rate limit
    /// interval.
    pub(crate) fn take_due(&mut self, now: Now, tree: &DataTree) -> Option<Path> {
        if now.mono < self.next {
            return None;
        }

        let Scan { started_at, last } =
            self.scan.take().unwrap_or_else(|| Scan { started_at: now.mono, last: "".into() });
        let mut looked = 0;
        let mut reached = None;
        for (path, znode) in tree.reapable_after(&last).take(REAP_BATCH_SIZE) {
            looked += 1;
            if is_expired(znode, now.wall, self.config) {
                let due = path.clone();
                self.next = MonoTime(now.mono.0 + self.pause_us());
                self.scan = Some(Scan { started_at, last: due.clone() });
                return Some(due);
            }
            reached = Some(path);
        }

        match reached {
            Some(last) if looked == REAP_BATCH_SIZE => {
                self.next = now.mono.plus_ms(REAP_PAUSE_MS);
                self.scan = Some(Scan { started_at, last: last.clone() });
            }
            // Scan at a fixed rate, as ZooKeeper does, unless this scan overran the interval.
            Some(_) | None => {
                let next = started_at.plus_ms(self.config.check_interval_ms);
                self.next = next.max(now.mono.plus_ms(REAP_PAUSE_MS));
            }
        }
        None
    }

    /// Returns whether the znode at `path` exists, and is eligible for deletion.
    pub(crate) fn is_due(&self, now: Now, tree: &DataTree, path: &str) -> bool {
        tree.get(path).is_some_and(|znode| is_expired(znode, now.wall, self.config))
    }

    /// Returns the minimum time between two deletions, in microseconds.
    fn pause_us(&self) -> u64 {
        (60_000_000 / u64::from(self.config.max_per_minute.max(1))).max(1)
    }
}

/// Returns whether a container or TTL znode is eligible for deletion.
fn is_expired(znode: &Znode, now: WallMs, config: ReaperConfig) -> bool {
    let age_ms = now.0.saturating_sub(znode.mtime.0);
    let is_unused_for = |ms: u64| ms > 0 && i64::try_from(ms).is_ok_and(|ms| age_ms > ms);
    znode.children == 0
        && match znode.owner() {
            Owner::Container => znode.cversion > 0 || is_unused_for(config.max_never_used_ms),
            Owner::Ttl(ms) => age_ms > ms,
            Owner::Persistent | Owner::Session(_) => false,
        }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::AclKey;
    use crate::types::Zxid;

    const CONFIG: ReaperConfig =
        ReaperConfig { check_interval_ms: 1000, max_per_minute: 600, max_never_used_ms: 0 };

    fn at(ms: u64) -> Now {
        Now { mono: MonoTime(ms * 1000), wall: WallMs(ms as i64) }
    }

    fn tree(znodes: &[(&str, Owner, i32)]) -> DataTree {
        let mut tree = DataTree::initial();
        for (path, owner, cversion) in znodes {
            let owner = owner.encode().expect("valid TTL");
            let znode = Znode::new(None, AclKey::OPEN, Zxid(1), WallMs(0), owner);
            let znode = Znode { cversion: *cversion, ..znode };
            tree.insert_loaded((*path).into(), znode).expect("parents come first");
        }
        tree
    }

    fn take_one(reaper: &mut Reaper, ms: u64, tree: &DataTree) -> Option<String> {
        let due = reaper.take_due(at(ms), tree).map(|path| path.to_string());
        assert_eq!(reaper.take_due(at(ms), tree), None, "at most one deletion per interval");
        due
    }

    /// Runs the first scan to completion and returns each deletion with its time.
    fn run_scan(config: ReaperConfig, tree: &DataTree) -> Vec<(u64, String)> {
        let mut reaper = Reaper::new(config, MonoTime(0));
        let mut all = Vec::new();
        while all.is_empty() || reaper.scan.is_some() {
            let due_at = reaper.deadline(tree).expect("reapable znodes exist").0.div_ceil(1000);
            all.extend(take_one(&mut reaper, due_at, tree).map(|path| (due_at, path)));
        }
        all
    }

    #[test]
    fn reaps_only_expired_childless_znodes() {
        let tree = tree(&[
            ("/emptied", Owner::Container, 1),
            ("/never-used", Owner::Container, 0),
            ("/full", Owner::Container, 1),
            ("/full/a", Owner::Persistent, 1),
            ("/old", Owner::Ttl(999), 0),
            ("/young", Owner::Ttl(1_100), 0),
            ("/parent", Owner::Ttl(1), 1),
            ("/parent/a", Owner::Session(crate::types::SessionId(5)), 0),
        ]);
        let mut reaper = Reaper::new(CONFIG, MonoTime(0));
        assert_eq!(reaper.deadline(&tree), Some(MonoTime(1_000_000)));
        assert_eq!(take_one(&mut reaper, 999, &tree), None);
        assert_eq!(take_one(&mut reaper, 1000, &tree).as_deref(), Some("/emptied"));
        assert_eq!(reaper.deadline(&tree), Some(MonoTime(1_100_000)), "600 per minute");
        assert_eq!(take_one(&mut reaper, 1100, &tree).as_deref(), Some("/old"));
        assert_eq!(take_one(&mut reaper, 1200, &tree).as_deref(), Some("/young"), "now expired");
        assert_eq!(take_one(&mut reaper, 1300, &tree), None);
        assert_eq!(
            reaper.deadline(&tree),
            Some(MonoTime(2_000_000)),
            "a second after the last search"
        );
        let config = ReaperConfig { max_never_used_ms: 1000, ..CONFIG };
        let all = run_scan(config, &tree);
        let expected =
            [(1000, "/emptied"), (1100, "/never-used"), (1200, "/old"), (1300, "/young")];
        assert_eq!(all, expected.map(|(at, path)| (at, path.to_owned())));
    }

    #[test]
    fn no_deadline_without_reapable_znodes() {
        let tree = tree(&[("/a", Owner::Persistent, 1)]);
        assert_eq!(Reaper::new(CONFIG, MonoTime(0)).deadline(&tree), None);
    }

    #[test]
    fn keeps_container_reused_during_scan() {
        let emptied = [("/a", Owner::Container, 1), ("/b", Owner::Container, 1)];
        let mut reaper = Reaper::new(CONFIG, MonoTime(0));
        assert_eq!(take_one(&mut reaper, 1000, &tree(&emptied)).as_deref(), Some("/a"));
        let used = tree(&[emptied[0], emptied[1], ("/b/c", Owner::Persistent, 0)]);
        assert_eq!(take_one(&mut reaper, 1100, &used), None);
        assert_eq!(take_one(&mut reaper, 2000, &used).as_deref(), Some("/a"), "still in the tree");
    }

    /// Builds a tree of `count` containers; `is_emptied` selects those that once had children.
    fn containers(count: usize, is_emptied: impl Fn(usize) -> bool) -> DataTree {
        let paths: Vec<String> = (0..count).map(|number| format!("/{number:06}")).collect();
        let cversion = |number| i32::from(is_emptied(number));
        let all = (0..).zip(&paths).map(|(n, path)| (path.as_str(), Owner::Container, cversion(n)));
        tree(&all.collect::<Vec<_>>())
    }

    #[test]
    fn scans_in_bounded_batches() {
        let tree = containers(10 * REAP_BATCH_SIZE, |_| false);
        let mut reaper = Reaper::new(CONFIG, MonoTime(0));
        let mut turns = Vec::new();
        while turns.is_empty() || reaper.scan.is_some() {
            let due_at = reaper.deadline(&tree).expect("reapable znodes exist").as_ms();
            assert_eq!(take_one(&mut reaper, due_at, &tree), None);
            turns.push(due_at);
        }
        let expected: Vec<u64> = (0..=10).map(|ctx| 1000 + ctx * REAP_PAUSE_MS).collect();
        assert_eq!(turns, expected, "ten full batches and a final empty one");
    }

    #[test]
    fn respects_max_per_minute() {
        let tree = containers(10 * REAP_BATCH_SIZE, |number| number % 100 == 99);
        let all = run_scan(ReaperConfig { max_per_minute: 10_000, ..CONFIG }, &tree);
        assert_eq!(all.len(), REAP_BATCH_SIZE / 10);
        assert!(all.windows(2).all(|pair| pair[1].0 - pair[0].0 == 6), "{all:?}");
    }
}
