//! What the map of znodes is ordered by: the path of the parent, then the name.
//!
//! So the children of a znode stand together, in the order of their names, behind the children of
//! every znode with a lesser path.

use core::cmp::Ordering;

use super::page_map::SearchKey;
use super::path;
use crate::types::Path;

/// The key of a znode. It shares the path with the transaction that made the znode.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct NodeKey {
    path: Path,
    parent_len: usize,
}

/// A path to search with.
#[derive(Clone, Copy)]
pub(super) struct PathKey<'a> {
    path: &'a str,
    parent_len: usize,
}

impl NodeKey {
    /// The key of the znode at `path`; the root's is the empty string.
    pub(super) fn of(path: Path) -> NodeKey {
        NodeKey { parent_len: path.rfind('/').unwrap_or(0), path }
    }

    /// The whole path.
    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// The path of the parent; the root's own is empty.
    pub(super) fn parent(&self) -> &str {
        &self.path[..self.parent_len]
    }

    /// The last part of the path; the root's is empty.
    pub(super) fn name(&self) -> &str {
        self.path.get(self.parent_len + 1..).unwrap_or_default()
    }
}

impl<'a> PathKey<'a> {
    /// The least of all.
    pub(super) const ROOT: PathKey<'static> = PathKey { path: "", parent_len: 0 };

    /// `None` for what cannot be the path of a znode.
    pub(super) fn of(path: &'a str) -> Option<PathKey<'a>> {
        if path::stored(path).is_empty() {
            return Some(PathKey::ROOT);
        }
        let (parent, _) = path::split(path)?;
        Some(PathKey { path, parent_len: parent.len() })
    }

    /// Where the children of a znode begin.
    pub(super) fn before_children_of(parent: &'a str) -> PathKey<'a> {
        PathKey { path: parent, parent_len: parent.len() }
    }
}

impl Ord for NodeKey {
    fn cmp(&self, other: &Self) -> Ordering {
        PathKey { path: &self.path, parent_len: self.parent_len }.compare(other)
    }
}

impl PartialOrd for NodeKey {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl SearchKey<NodeKey> for PathKey<'_> {
    fn compare(&self, key: &NodeKey) -> Ordering {
        let (own, other) = (self.path.as_bytes(), key.path.as_bytes());
        if self.parent_len == key.parent_len {
            // The names begin at the same place, so one comparison does for both parts.
            own.cmp(other)
        } else {
            own[..self.parent_len].cmp(&other[..key.parent_len])
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Parts that begin alike, with letters that are less and greater than a slash.
    fn any_path() -> impl Strategy<Value = Path> {
        let name = proptest::string::string_regex("(ab){6,8}[a\\x00é]{0,5}|[ab\\x00]{1,3}");
        let names = proptest::collection::vec(name.expect("it is a pattern"), 0..4);
        names.prop_map(|names| {
            names.iter().flat_map(|name| ["/", name]).collect::<alloc::string::String>().into()
        })
    }

    proptest! {
        #[test]
        fn keys_compare_as_parent_and_name_do(a in any_path(), b in any_path()) {
            let texts = |path: &Path| {
                let (parent, name) = path.rsplit_once('/').unwrap_or_default();
                (parent.to_owned(), name.to_owned())
            };
            let (one, other) = (NodeKey::of(a.clone()), NodeKey::of(b.clone()));
            prop_assert_eq!((one.parent().to_owned(), one.name().to_owned()), texts(&a));
            prop_assert_eq!(one.cmp(&other), texts(&a).cmp(&texts(&b)));
            prop_assert_eq!(one == other, a == b);
            let searched = PathKey::of(&a).expect("no name is empty");
            prop_assert_eq!(searched.compare(&other), texts(&a).cmp(&texts(&b)));
        }
    }
}
