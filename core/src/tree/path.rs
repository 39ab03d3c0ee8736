//! Validates znode paths and splits them into parent and name.
//!
//! The root is `/` for clients and the empty string in snapshots and digests; both forms are
//! accepted here. Source: Java's `PathUtils.validatePath`.

/// The path of the root as clients write it.
pub const ROOT: &str = "/";
/// The parent of the built-in znodes.
pub const ZOOKEEPER: &str = "/zookeeper";
/// The root of the quota subtree.
pub(crate) const QUOTA: &str = "/zookeeper/quota";
/// The name of the znode that holds a subtree's limits, under [`QUOTA`] plus the subtree's path.
pub(super) const LIMITS: &str = "/zookeeper_limits";
/// The name of the znode that holds a subtree's quota usage, a sibling of the limits znode.
pub(super) const STATS: &str = "/zookeeper_stats";
/// The znode that holds the configuration of the ensemble.
pub const CONFIG: &str = "/zookeeper/config";

/// Returns whether `path` is a valid znode path: it starts with a slash, does not end with one
/// (except for the root), and has no empty, `.` or `..` component and no forbidden character.
pub fn is_valid(path: &str) -> bool {
    if path == ROOT {
        return true;
    }
    let Some(relative) = path.strip_prefix('/') else { return false };
    // Accept most paths in one pass without branches, which the compiler can vectorize.
    let is_plain = |all, (before, byte): (u8, u8)| {
        let is_suspect = (before == b'/') & ((byte == b'/') | (byte == b'.'));
        all & (b' '..=b'~').contains(&byte) & !is_suspect
    };
    if path.bytes().zip(relative.bytes()).fold(true, is_plain) {
        return !path.ends_with('/');
    }
    relative.split('/').all(|name| !matches!(name, "" | "." | ".."))
        && !path.chars().any(is_forbidden)
}

/// Returns whether `path` is one of the four built-in znodes, which cannot be deleted.
pub(crate) fn is_special(path: &str) -> bool {
    matches!(path, ROOT | ZOOKEEPER | QUOTA | CONFIG)
}

/// Splits a path into parent and name. The parent of `/a` is the empty string.
///
/// Returns `None` for the root and for malformed paths. The check is deliberately lenient, because
/// logs and snapshots may contain any path that a server once accepted.
pub fn split(path: &str) -> Option<(&str, &str)> {
    if !path.starts_with('/') {
        return None;
    }
    let slash = path.bytes().rposition(|byte| byte == b'/')?;
    let parent = &path[..slash];
    let name = &path[slash + 1..];
    if name.is_empty() || parent.ends_with('/') {
        return None;
    }
    Some((parent, name))
}

/// Joins a parent path, in either form, and a child name.
pub(crate) fn child_path(parent: &str, name: &str) -> crate::types::Path {
    [to_internal(parent), "/", name].concat().into()
}

/// Returns the internal form of a path, in which the root is the empty string.
pub(super) fn to_internal(path: &str) -> &str {
    if path == ROOT { "" } else { path }
}

/// Returns the client-facing form of a path, in which the root is `/`.
pub fn to_external(path: &str) -> &str {
    if path.is_empty() { ROOT } else { path }
}

/// Returns whether ZooKeeper forbids `c` in a path. That includes all characters outside the BMP,
/// because Java checks each half of their surrogate pairs.
fn is_forbidden(c: char) -> bool {
    matches!(c,
        '\0'..='\u{1f}' | '\u{7f}'..='\u{9f}' | '\u{e000}'..='\u{f8ff}'
        | '\u{fff0}'..='\u{ffff}' | '\u{10000}'..)
}

/// Returns the subtree whose limits znode is `path`. The root cannot have a quota.
pub(super) fn quota_root_of_limits_node(path: &str) -> Option<&str> {
    quota_subtree(path, LIMITS)
}

/// Returns the subtree whose stats znode is `path`.
pub(super) fn quota_root_of_stats_node(path: &str) -> Option<&str> {
    quota_subtree(path, STATS)
}

fn quota_subtree<'a>(path: &'a str, name: &str) -> Option<&'a str> {
    let subtree = path.strip_prefix(QUOTA)?.strip_suffix(name)?;
    if subtree.starts_with('/') { Some(subtree) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn well_formed_paths() {
        for path in ["/", "/a", "/a/b", "/a/...", "/a/.b", "/a b", "/ü", "/中", "/\u{fdff}", "/ "]
        {
            assert!(is_valid(path), "{path:?}");
        }
    }

    #[test]
    fn malformed_paths() {
        for path in ["", "a", "a/b", "//", "/a/", "//a", "/a//b", "/.", "/..", "/a/./b", "/a/../b"]
        {
            assert!(!is_valid(path), "{path:?}");
        }
    }

    #[test]
    fn rejects_forbidden_characters() {
        let refused = [
            '\0',
            '\u{1}',
            '\u{1f}',
            '\u{7f}',
            '\u{9f}',
            '\u{e000}',
            '\u{f8ff}',
            '\u{fff0}',
            '\u{ffff}',
            '\u{1f600}',
        ];
        for c in refused {
            assert!(!is_valid(&format!("/a{c}")), "{c:?}");
        }
        for c in ['\u{20}', '\u{7e}', '\u{a0}', '\u{d7ff}', '\u{f900}', '\u{ffef}'] {
            assert!(is_valid(&format!("/a{c}")), "{c:?}");
        }
    }

    #[test]
    fn parent_and_name() {
        assert_eq!(split("/a"), Some(("", "a")));
        assert_eq!(split("/a/b"), Some(("/a", "b")));
        for path in ["", "/", "a", "a/b", "/a/", "//", "//a", "/a//b"] {
            assert_eq!(split(path), None, "{path:?}");
        }
    }
}
