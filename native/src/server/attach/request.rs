//! The part of a client's request that rules match, and the markers that a client can send.

use std::fmt;

use serde::{Deserialize, Serialize};
use zablab_core::wire::client::{OpCode, ReadOp, Request};

/// The length of the suffix of a sequential znode.
pub const SEQUENCE_DIGITS: usize = 10;

/// An operation of the client API. Several opcodes may implement one operation.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Operation {
    Create,
    Delete,
    SetData,
    GetData,
    Exists,
    GetChildren,
    GetAcl,
    SetAcl,
    Sync,
    AddWatch,
    Multi,
    CloseSession,
    /// The connect request with which a client resumes its session.
    Reconnect,
    Auth,
    SetWatches,
}

/// The operations' names, followed by the zkCli commands that differ from them.
const NAMES: [(&str, Operation); 19] = [
    ("create", Operation::Create),
    ("delete", Operation::Delete),
    ("setData", Operation::SetData),
    ("getData", Operation::GetData),
    ("exists", Operation::Exists),
    ("getChildren", Operation::GetChildren),
    ("getACL", Operation::GetAcl),
    ("setACL", Operation::SetAcl),
    ("sync", Operation::Sync),
    ("addWatch", Operation::AddWatch),
    ("multi", Operation::Multi),
    ("closeSession", Operation::CloseSession),
    ("reconnect", Operation::Reconnect),
    ("auth", Operation::Auth),
    ("setWatches", Operation::SetWatches),
    ("set", Operation::SetData),
    ("get", Operation::GetData),
    ("stat", Operation::Exists),
    ("ls", Operation::GetChildren),
];

impl Operation {
    /// Parses the name of an operation, in any letter case.
    pub fn parse(word: &str) -> Result<Operation, String> {
        let found = NAMES.iter().find(|(name, _)| name.eq_ignore_ascii_case(word));
        found.map(|(_, operation)| *operation).ok_or_else(|| {
            let names = NAMES.map(|(name, _)| name).join(", ");
            format!("unknown operation '{word}'; expected one of {names}")
        })
    }

    /// Returns the name in rules and reports.
    pub fn name(self) -> &'static str {
        let found = NAMES.iter().find(|(_, operation)| *operation == self);
        found.expect("every operation has a name").0
    }

    /// Returns whether the operation concerns a session instead of a znode. Such a request has no
    /// path, does not give its session a name, and does not count in an `--order`.
    pub fn is_on_session(self) -> bool {
        use Operation::{Auth, CloseSession, Reconnect, SetWatches};
        matches!(self, CloseSession | Reconnect | Auth | SetWatches)
    }

    fn of(code: OpCode) -> Option<Operation> {
        Some(match code {
            OpCode::Create | OpCode::Create2 | OpCode::CreateContainer | OpCode::CreateTtl => {
                Operation::Create
            }
            OpCode::Delete => Operation::Delete,
            OpCode::SetData => Operation::SetData,
            OpCode::GetData => Operation::GetData,
            OpCode::Exists => Operation::Exists,
            OpCode::GetChildren | OpCode::GetChildren2 => Operation::GetChildren,
            OpCode::GetAcl => Operation::GetAcl,
            OpCode::SetAcl => Operation::SetAcl,
            OpCode::Sync => Operation::Sync,
            OpCode::AddWatch => Operation::AddWatch,
            OpCode::Multi | OpCode::MultiRead => Operation::Multi,
            OpCode::CloseSession => Operation::CloseSession,
            OpCode::Auth => Operation::Auth,
            OpCode::SetWatches | OpCode::SetWatches2 => Operation::SetWatches,
            _ => return None,
        })
    }
}

/// A request that rules can match.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct RequestSummary {
    pub operation: Operation,
    /// Whether the request asks to change znodes.
    pub is_write: bool,
    /// The request's operation and path, or those of each part of a multi. Never empty.
    pub parts: Vec<(Operation, String)>,
    /// The paths of the containers that the request creates.
    pub containers: Vec<String>,
}

impl RequestSummary {
    /// Summarizes a request, unless it is one that rules cannot match, such as a ping.
    pub fn new(request: &Request) -> Option<RequestSummary> {
        let operation = Operation::of(request.op())?;
        if operation.is_on_session() {
            return Some(RequestSummary::on_session(operation));
        }

        let part = |code, path: &str| (Operation::of(code).unwrap_or(operation), path.to_owned());
        let read = |read: &ReadOp| match read {
            ReadOp::GetData { path, .. } => part(OpCode::GetData, path),
            ReadOp::GetChildren { path, .. } => part(OpCode::GetChildren, path),
        };

        let parts: Vec<_> = match request {
            Request::Multi(writes) => writes.iter().map(|it| part(it.op(), it.path())).collect(),
            Request::MultiRead(reads) => reads.iter().map(read).collect(),
            _ => vec![part(request.op(), request.path()?)],
        };
        if parts.is_empty() {
            return None;
        }
        let is_write = request.op().is_write();
        Some(RequestSummary { operation, is_write, parts, containers: containers(request) })
    }

    /// Summarizes a request that concerns its session. The root stands in for its path.
    pub fn on_session(operation: Operation) -> RequestSummary {
        let parts = vec![(operation, "/".to_owned())];
        RequestSummary { operation, is_write: false, parts, containers: Vec::new() }
    }

    /// Adds an ephemeral znode that this `closeSession` deletes.
    pub fn add_deletion(&mut self, path: String) {
        self.is_write = true;
        self.parts.push((Operation::Delete, path));
    }

    /// Returns whether the request concerns its session instead of a znode.
    pub fn is_on_session(&self) -> bool {
        self.operation.is_on_session()
    }

    /// Returns the path of the request, or of the first part of a multi.
    pub fn path(&self) -> &str {
        &self.parts[0].1
    }

    /// Returns whether the order of two requests can change the result of either.
    pub fn conflicts_with(&self, other: &RequestSummary) -> bool {
        (self.is_write || other.is_write)
            && self.parts.iter().any(|a| other.parts.iter().any(|b| affects(a, b) || affects(b, a)))
    }

    /// Parses a request such as `set /a`, `auth`, or `closeSession /a` for the owner of `/a`.
    #[cfg(test)]
    pub fn parse(text: &str) -> RequestSummary {
        let (operation, path) = text.split_once(' ').unwrap_or((text, ""));
        let operation = Operation::parse(operation).expect("a valid operation");
        if operation.is_on_session() {
            let mut request = RequestSummary::on_session(operation);
            if !path.is_empty() {
                request.add_deletion(path.to_owned());
            }
            return request;
        }

        let is_write =
            matches!(operation, Operation::Create | Operation::Delete | Operation::SetData);
        let parts = vec![(operation, path.to_owned())];
        RequestSummary { operation, is_write, parts, containers: Vec::new() }
    }

    /// Returns the marker that this request sends. Any chroot may precede the marker's path.
    pub fn marker(&self) -> Option<Marker> {
        if self.operation != Operation::Exists {
            return None;
        }

        let path = self.path();
        if let Some((_, text)) = path.split_once("/zablab/mark/") {
            return Some(Marker::Mark(text.to_owned()));
        }
        match path.rsplit_once("/zablab/")?.1 {
            "exempt" => Some(Marker::Exempt),
            "faults-off" => Some(Marker::FaultsOff),
            "faults-on" => Some(Marker::FaultsOn),
            _ => None,
        }
    }
}

impl fmt::Display for RequestSummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_on_session() {
            return f.write_str(self.operation.name());
        }
        write!(f, "{} {}", self.operation.name(), self.path())
    }
}

fn containers(request: &Request) -> Vec<String> {
    match request {
        Request::CreateContainer(create) => vec![create.path.to_string()],
        Request::Multi(writes) => {
            let creates = writes.iter().filter(|it| it.op() == OpCode::CreateContainer);
            creates.map(|create| create.path().to_string()).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns whether the first operation changes something that the second depends on.
fn affects((write, written): &(Operation, String), (other, path): &(Operation, String)) -> bool {
    use Operation::{AddWatch, Create, Delete, GetChildren, SetAcl, SetData, Sync};
    fn parent(path: &str) -> &str {
        &path[..path.rfind('/').map_or(0, |slash| slash.max(1))]
    }
    let is_sequence = |it: &str| it.len() == SEQUENCE_DIGITS && it.parse::<u64>().is_ok();
    match (write, other) {
        (_, Sync) | (SetData, GetChildren) => false,
        (Create | Delete | SetData, AddWatch) => written.starts_with(path),
        (Create | Delete | SetData | SetAcl, _) if written == path => true,
        // Siblings may compete for a sequence number.
        (Create, Create) if parent(written) == parent(path) => true,
        (Create | Delete, Create | Delete | GetChildren) if parent(written) == path => true,
        (Create, _) => path.strip_prefix(written).is_some_and(is_sequence),
        _ => false,
    }
}

/// An instruction that a test sends as an `exists` request, which is harmless on any other server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Marker {
    /// Only rules that name the sender's session match its requests from now on.
    Exempt,
    /// No request matches a rule, until [`Marker::FaultsOn`].
    FaultsOff,
    FaultsOn,
    /// Adds a mark with this text to the recording.
    Mark(String),
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_conflict_if_one_changes_what_the_other_uses() {
        for (a, b, expected) in [
            ("set /a", "get /a", true),
            ("create /a", "ls /", true),
            ("create /a/x-", "create /a/y-", true),
            ("create /a/x-", "stat /a/x-0000000003", true),
            ("create /a/b", "delete /a", true),
            ("set /a/b/c", "addWatch /a", true),
            ("closeSession /a/b", "ls /a", true),
            ("closeSession /a/b", "ls /", false),
            ("auth", "create /a", false),
            ("get /a", "get /a", false),
            ("set /a", "sync /a", false),
            ("set /a/b", "ls /a", false),
            ("delete /a/b", "delete /a/c", false),
            ("create /a", "get /ab", false),
        ] {
            let a = RequestSummary::parse(a);
            let b = RequestSummary::parse(b);
            assert_eq!([a.conflicts_with(&b), b.conflicts_with(&a)], [expected; 2], "{a}, {b}");
        }
    }

    #[test]
    fn markers_are_exists_requests_below_any_chroot() {
        let marker = |request| RequestSummary::new(&request).expect("it has a path").marker();
        for (path, expected) in [
            ("/zablab/exempt", Some(Marker::Exempt)),
            ("/app/zablab/faults-off", Some(Marker::FaultsOff)),
            ("/zablab/faults-on", Some(Marker::FaultsOn)),
            ("/zablab/mark/a/zablab/exempt", Some(Marker::Mark("a/zablab/exempt".into()))),
            ("/zablab/exempt/a", None),
            ("/myzablab/exempt", None),
        ] {
            assert_eq!(marker(Request::Exists { path: path.into(), watch: false }), expected);
            assert_eq!(marker(Request::Sync { path: path.into() }), None);
        }
    }
}
