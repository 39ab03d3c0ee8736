//! Errors from loading a snapshot into a tree.

use crate::types::Path;

/// The reason why a snapshot does not contain a valid tree.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum LoadError {
    /// A znode's path is invalid.
    #[error("invalid znode path: {path:?}")]
    BadPath {
        /// The invalid path.
        path: Path,
    },
    /// A znode's parent is missing or appears after it.
    #[error("the parent of {path:?} is missing")]
    NoParent {
        /// The path of the child.
        path: Path,
    },
    /// A znode appears twice.
    #[error("{path:?} appears more than once in the snapshot")]
    Duplicate {
        /// The duplicate path.
        path: Path,
    },
    /// An ACL key is out of range or used twice.
    #[error("ACL key {key} is out of range or duplicated")]
    AclKey {
        /// The invalid key.
        key: i64,
    },
    /// The root znode is missing.
    #[error("the root znode is missing")]
    NoRoot,
}
