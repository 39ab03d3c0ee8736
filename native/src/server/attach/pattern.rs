//! The requests that a filter holds for `zablab up`, and the messages that it can lose.

use serde::{Deserialize, Serialize};
use zablab_core::tree::path;

use super::request::{Operation, RequestSummary};

/// The name in a pattern's path that matches any one name.
pub const WILDCARD: &str = "*";

/// The message that a connection loses.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Loss {
    /// The server does not execute the request, and closes the connection.
    Request,
    /// The server executes the request, and closes the connection instead of replying.
    Reply,
    /// Like `Reply`, but the connection stays open until `up` closes it.
    WithheldReply,
}

/// An operation on a subtree.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Pattern {
    pub operation: Operation,
    /// The root of the matching subtree, as the server sees it: including any chroot.
    pub path: String,
}

impl Pattern {
    /// Creates a pattern from the name of an operation and a path.
    ///
    /// # Errors
    /// Fails if the operation is unknown or the path is invalid.
    pub fn new(operation: &str, path: &str) -> Result<Pattern, String> {
        Ok(Pattern { operation: Operation::parse(operation)?, path: parse_path(path)? })
    }

    /// Returns whether the request, or an operation inside it, matches.
    pub fn matches(&self, request: &RequestSummary) -> bool {
        // The deletions of a `closeSession` are not requests.
        if request.is_on_session() {
            return request.operation == self.operation;
        }
        request.parts.iter().any(|(operation, path)| {
            [*operation, request.operation].contains(&self.operation) && self.covers(path)
        })
    }

    fn covers(&self, path: &str) -> bool {
        let mut names = path.split('/');
        let mut wanted = self.path.trim_end_matches('/').split('/');
        wanted.all(|wanted| names.next().is_some_and(|name| wanted == name || wanted == WILDCARD))
    }
}

/// Validates a znode path.
pub fn parse_path(text: &str) -> Result<String, String> {
    if path::is_valid(text) {
        return Ok(text.to_owned());
    }
    Err(format!("invalid path '{text}'; expected an absolute path without a trailing slash"))
}

#[cfg(test)]
mod tests {
    use zablab_core::wire::client::{
        CreateRequest, CreateTtlRequest, DeleteRequest, MultiOp, ReadOp, Request,
    };

    use super::*;

    fn matches(operation: &str, path: &str, request: &Request) -> bool {
        let request = RequestSummary::new(request).expect("it has a path");
        Pattern::new(operation, path).expect("a valid pattern").matches(&request)
    }

    fn create(path: &str) -> CreateRequest {
        CreateRequest { path: path.into(), data: None, acl: Vec::new(), flags: 0 }
    }

    #[test]
    fn matches_a_subtree_but_not_a_sibling() {
        for (path, expected) in
            [("/a", true), ("/a/", true), ("/a/b/c", true), ("/ab", false), ("/", false)]
        {
            let request = Request::Create(create(path));
            assert_eq!(matches("create", "/a", &request), expected, "{path}");
            assert!(matches("create", "/", &request), "{path}");
            assert!(!matches("delete", "/", &request), "{path}");
        }
    }

    #[test]
    fn close_does_not_match_as_a_delete() {
        let close = RequestSummary::parse("closeSession /a");
        let matches = |operation| Pattern::new(operation, "/").expect("valid").matches(&close);
        assert_eq!(["closeSession", "delete"].map(matches), [true, false]);
    }

    #[test]
    fn wildcard_matches_one_name() {
        for (path, expected) in [("/a/x/b", true), ("/a/y/b/c", true), ("/a/b", false)] {
            assert_eq!(matches("create", "/a/*/b", &Request::Create(create(path))), expected);
        }
    }

    #[test]
    fn create_matches_every_opcode_that_creates() {
        let ttl = CreateTtlRequest { create: create("/a"), ttl_ms: 1 };
        for request in [
            Request::Create2(create("/a")),
            Request::CreateContainer(create("/a")),
            Request::CreateTtl(ttl.clone()),
            Request::Multi(vec![MultiOp::CreateTtl(ttl)]),
        ] {
            assert!(matches("create", "/a", &request), "{request:?}");
        }
    }

    #[test]
    fn operation_and_path_must_match_the_same_part_of_a_multi() {
        let delete = MultiOp::Delete(DeleteRequest { path: "/b".into(), version: -1 });
        let multi = Request::Multi(vec![MultiOp::Create(create("/a")), delete]);
        assert!(matches("delete", "/b", &multi) && matches("multi", "/b", &multi));
        assert!(!matches("create", "/b", &multi) && !matches("multi", "/c", &multi));
        assert!(!matches("multi", "/a", &Request::Create(create("/a"))));
        let read = ReadOp::GetChildren { path: "/a".into(), watch: false };
        assert!(matches("ls", "/a", &Request::MultiRead(vec![read])));
    }
}
