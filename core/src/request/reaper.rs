//! Containers and znodes with a time to live: the leader looks for those whose time is over, and
//! deletes them, not too many at once.
//!
//! Whether one is due is decided by the leader's clock alone; the others apply the deletion.
//! There may be a million of them, so a search goes through them in small parts, and what clients
//! ask for goes between. Source: Java's `ContainerManager`.

use crate::config::Reaping;
use crate::limits::{REAP_LOOKS, REAP_PAUSE_MS};
use crate::tree::{DataTree, Owner, Znode};
use crate::types::{Mono, Now, Path, WallMs};

/// What a leader, or a standalone server, keeps in mind of it.
#[derive(Clone, Debug, Hash)]
pub struct Reaper {
    rules: Reaping,
    /// When it begins to search, or goes on.
    next: Mono,
    /// The search under way.
    search: Option<Search>,
}

/// A search through the znodes that may go, in the order of their paths.
#[derive(Clone, Debug, Hash)]
struct Search {
    began: Mono,
    /// The last one that it has looked at.
    last: Path,
}

impl Reaper {
    /// Searches for the first time after one interval.
    pub fn new(rules: Reaping, now: Mono) -> Reaper {
        Reaper { rules, next: now.plus_ms(rules.check_interval_ms), search: None }
    }

    /// When something may be due; never while the tree has none of these znodes.
    pub fn deadline(&self, tree: &DataTree) -> Option<Mono> {
        tree.has_reapable().then_some(self.next)
    }

    /// The next znode to delete, if it is time. There is at most one at a time.
    pub fn take_due(&mut self, now: Now, tree: &DataTree) -> Option<Path> {
        if now.mono < self.next {
            return None;
        }
        let Search { began, last } =
            self.search.take().unwrap_or_else(|| Search { began: now.mono, last: "".into() });
        let (mut looked, mut reached) = (0, None);
        for (path, znode) in tree.reapable_after(&last).take(REAP_LOOKS) {
            looked += 1;
            if is_over(znode, now.wall, self.rules) {
                let due = path.clone();
                self.next = Mono(now.mono.0 + self.pause_us());
                self.search = Some(Search { began, last: due.clone() });
                return Some(due);
            }
            reached = Some(path);
        }
        match reached.filter(|_| looked == REAP_LOOKS) {
            Some(last) => {
                self.next = now.mono.plus_ms(REAP_PAUSE_MS);
                self.search = Some(Search { began, last: last.clone() });
            }
            // At a fixed rate, as in Java, or later if it took longer than that.
            None => {
                let next = began.plus_ms(self.rules.check_interval_ms);
                self.next = next.max(now.mono.plus_ms(REAP_PAUSE_MS));
            }
        }
        None
    }

    /// The time between two deletions.
    fn pause_us(&self) -> u64 {
        (60_000_000 / u64::from(self.rules.max_per_minute.max(1))).max(1)
    }
}

/// Whether nobody needs the znode any more.
fn is_over(znode: &Znode, now: WallMs, rules: Reaping) -> bool {
    let age_ms = now.0.saturating_sub(znode.mtime.0);
    let is_unused_for = |ms: u64| ms > 0 && i64::try_from(ms).is_ok_and(|ms| age_ms > ms);
    znode.children == 0
        && match znode.owner() {
            Owner::Container => znode.cversion > 0 || is_unused_for(rules.max_never_used_ms),
            Owner::Ttl(ms) => age_ms > ms,
            Owner::Persistent | Owner::Session(_) => false,
        }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::AclKey;
    use crate::types::Zxid;

    const RULES: Reaping =
        Reaping { check_interval_ms: 1000, max_per_minute: 600, max_never_used_ms: 0 };

    fn at(ms: u64) -> Now {
        Now { mono: Mono(ms * 1000), wall: WallMs(ms as i64) }
    }

    fn tree(znodes: &[(&str, Owner, i32)]) -> DataTree {
        let mut tree = DataTree::fresh();
        for (path, owner, cversion) in znodes {
            let owner = owner.encode().expect("a valid time");
            let znode = Znode::new(None, AclKey::OPEN, Zxid(1), WallMs(0), owner);
            let znode = Znode { cversion: *cversion, ..znode };
            tree.insert_loaded((*path).into(), znode).expect("parents come first");
        }
        tree
    }

    fn taken(reaper: &mut Reaper, ms: u64, tree: &DataTree) -> Option<String> {
        let due = reaper.take_due(at(ms), tree).map(|path| path.to_string());
        assert_eq!(reaper.take_due(at(ms), tree), None, "one at a time");
        due
    }

    /// All that goes until the end of the first search, and when each went.
    fn all_taken(rules: Reaping, tree: &DataTree) -> Vec<(u64, String)> {
        let mut reaper = Reaper::new(rules, Mono(0));
        let mut all = Vec::new();
        while all.is_empty() || reaper.search.is_some() {
            let due_at = reaper.deadline(tree).expect("there are such znodes").0.div_ceil(1000);
            all.extend(taken(&mut reaper, due_at, tree).map(|path| (due_at, path)));
        }
        all
    }

    #[test]
    fn only_childless_ones_whose_time_is_over_go() {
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
        let mut reaper = Reaper::new(RULES, Mono(0));
        assert_eq!(reaper.deadline(&tree), Some(Mono(1_000_000)));
        assert_eq!(taken(&mut reaper, 999, &tree), None);
        assert_eq!(taken(&mut reaper, 1000, &tree).as_deref(), Some("/emptied"));
        assert_eq!(reaper.deadline(&tree), Some(Mono(1_100_000)), "600 in a minute");
        assert_eq!(taken(&mut reaper, 1100, &tree).as_deref(), Some("/old"));
        assert_eq!(taken(&mut reaper, 1200, &tree).as_deref(), Some("/young"), "it is, by now");
        assert_eq!(taken(&mut reaper, 1300, &tree), None);
        assert_eq!(reaper.deadline(&tree), Some(Mono(2_000_000)), "a second after the last search");
        let rules = Reaping { max_never_used_ms: 1000, ..RULES };
        let all = all_taken(rules, &tree);
        let expected =
            [(1000, "/emptied"), (1100, "/never-used"), (1200, "/old"), (1300, "/young")];
        assert_eq!(all, expected.map(|(at, path)| (at, path.to_owned())));
    }

    #[test]
    fn nothing_is_due_in_a_tree_without_such_znodes() {
        let tree = tree(&[("/a", Owner::Persistent, 1)]);
        assert_eq!(Reaper::new(RULES, Mono(0)).deadline(&tree), None);
    }

    #[test]
    fn what_is_used_again_before_its_turn_stays() {
        let emptied = [("/a", Owner::Container, 1), ("/b", Owner::Container, 1)];
        let mut reaper = Reaper::new(RULES, Mono(0));
        assert_eq!(taken(&mut reaper, 1000, &tree(&emptied)).as_deref(), Some("/a"));
        let used = tree(&[emptied[0], emptied[1], ("/b/c", Owner::Persistent, 0)]);
        assert_eq!(taken(&mut reaper, 1100, &used), None);
        assert_eq!(taken(&mut reaper, 2000, &used).as_deref(), Some("/a"), "it was not deleted");
    }

    /// So many containers, of which those with these numbers have lost their children.
    fn containers(count: usize, is_emptied: impl Fn(usize) -> bool) -> DataTree {
        let paths: Vec<String> = (0..count).map(|number| format!("/{number:06}")).collect();
        let cversion = |number| i32::from(is_emptied(number));
        let all = (0..).zip(&paths).map(|(n, path)| (path.as_str(), Owner::Container, cversion(n)));
        tree(&all.collect::<Vec<_>>())
    }

    #[test]
    fn one_turn_looks_at_few_of_many() {
        let tree = containers(10 * REAP_LOOKS, |_| false);
        let mut reaper = Reaper::new(RULES, Mono(0));
        let mut turns = Vec::new();
        while turns.is_empty() || reaper.search.is_some() {
            let due_at = reaper.deadline(&tree).expect("there are such znodes").as_ms();
            assert_eq!(taken(&mut reaper, due_at, &tree), None);
            turns.push(due_at);
        }
        let expected: Vec<u64> = (0..=10).map(|turn| 1000 + turn * REAP_PAUSE_MS).collect();
        assert_eq!(turns, expected, "ten parts, and one that finds the end");
    }

    #[test]
    fn the_limit_of_a_minute_holds_however_many_wait() {
        let tree = containers(10 * REAP_LOOKS, |number| number % 100 == 99);
        let all = all_taken(Reaping { max_per_minute: 10_000, ..RULES }, &tree);
        assert_eq!(all.len(), REAP_LOOKS / 10);
        assert!(all.windows(2).all(|pair| pair[1].0 - pair[0].0 == 6), "{all:?}");
    }
}
