//! A set of known bugs, whose size follows the table's.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use core::str::FromStr;

use super::table::Bug;

/// A set of known bugs.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Bugs(Bits<{ bytes_for(Bug::ALL.len()) }>);

impl Bugs {
    /// The empty set.
    pub const NONE: Bugs = Bugs(Bits::first(0));
    /// The set of all bugs.
    pub const ALL: Bugs = Bugs(Bits::first(Bug::ALL.len()));

    /// Returns whether the set contains `bug`.
    #[inline(always)]
    pub fn has(&self, bug: Bug) -> bool {
        self.0.contains(bug as usize)
    }

    /// Returns this set with `bug` added.
    #[must_use]
    pub fn with(mut self, bug: Bug) -> Bugs {
        self.0.insert(bug as usize);
        self
    }

    /// Returns the bugs that are in either set.
    #[must_use]
    pub fn union(self, other: Bugs) -> Bugs {
        other.iter().fold(self, Bugs::with)
    }

    /// Iterates over the bugs in the set, ordered by id.
    pub fn iter(self) -> impl Iterator<Item = Bug> {
        Bug::ALL.iter().copied().filter(move |bug| self.has(*bug))
    }

    /// Iterates over the ids of the bugs in the set, in order.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        self.iter().map(Bug::id)
    }

    /// Returns whether these bugs change the order in which votes are compared.
    pub fn reorders_votes(self) -> bool {
        self.iter().any(Bug::reorders_votes)
    }

    /// Returns the smallest majority of `total` voters or weight, as these bugs compute it.
    pub(crate) fn majority(self, total: u64) -> u64 {
        if self.has(Bug::HalfIsQuorum) { total / 2 } else { total / 2 + 1 }
    }
}

/// Parses the id of a bug, such as `M56`, as the set of only that bug.
impl FromStr for Bugs {
    type Err = UnknownBug;

    fn from_str(name: &str) -> Result<Bugs, UnknownBug> {
        match Bug::from_id(name) {
            Some(bug) => Ok(Bugs::NONE.with(bug)),
            None => Err(UnknownBug { name: name.into() }),
        }
    }
}

/// The error returned when parsing an unknown bug id.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("unknown bug {name:?}; expected one of {}", Vec::from_iter(Bugs::ALL.names()).join(", "))]
pub struct UnknownBug {
    /// The unknown id.
    pub name: String,
}

impl Default for Bugs {
    fn default() -> Bugs {
        Bugs::NONE
    }
}

impl fmt::Debug for Bugs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.names()).finish()
    }
}

/// A set of indices with one bit for each.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Bits<const BYTES: usize>([u8; BYTES]);

const fn bytes_for(bits: usize) -> usize {
    bits.div_ceil(8)
}

impl<const BYTES: usize> Bits<BYTES> {
    /// Returns the set of the indices below `count`.
    const fn first(count: usize) -> Self {
        let mut bits = Bits([0; BYTES]);
        let mut index = 0;
        while index < count {
            bits.insert(index);
            index += 1;
        }
        bits
    }

    const fn insert(&mut self, index: usize) {
        self.0[index / 8] |= 1 << (index % 8);
    }

    #[inline(always)]
    fn contains(&self, index: usize) -> bool {
        self.0[index / 8] & (1 << (index % 8)) != 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn holds_more_bugs_than_a_word_has_bits() {
        const COUNT: usize = 257;
        type Large = Bits<{ bytes_for(COUNT) }>;

        let all = Large::first(COUNT);
        for index in 0..COUNT {
            let mut single = Large::first(0);
            single.insert(index);
            assert!((0..COUNT).filter(|other| single.contains(*other)).eq([index]));
            assert!(all.contains(index));
        }
    }

    #[test]
    fn each_bug_is_a_separate_member() {
        let mut all = Bugs::NONE;
        for &bug in Bug::ALL {
            let single = Bugs::NONE.with(bug);
            assert!(single.iter().eq([bug]));
            all = all.union(single);
        }
        assert_eq!(all, Bugs::ALL);
    }
}
