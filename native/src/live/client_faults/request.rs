//! The part of a client's request that rules match, and the markers that a client can send.

use serde::{Deserialize, Serialize};
use zablab_core::wire::client::{OpCode, ReadOp, Request};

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
}

/// The operations' names in the Java API, followed by the zkCli commands that differ from them.
const NAMES: [(&str, Operation); 15] = [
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
    ("set", Operation::SetData),
    ("get", Operation::GetData),
    ("stat", Operation::Exists),
    ("ls", Operation::GetChildren),
];

impl Operation {
    /// Parses the name of an operation, in any letter case.
    pub(super) fn parse(word: &str) -> Result<Operation, String> {
        let found = NAMES.iter().find(|(name, _)| name.eq_ignore_ascii_case(word));
        found.map(|(_, operation)| *operation).ok_or_else(|| {
            let names = NAMES.map(|(name, _)| name).join(", ");
            format!("unknown operation '{word}'; expected one of {names}")
        })
    }

    /// Returns the name in the Java API.
    pub fn name(self) -> &'static str {
        let found = NAMES.iter().find(|(_, operation)| *operation == self);
        found.expect("every operation has a name").0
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
            _ => return None,
        })
    }
}

/// A request that rules can match.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RequestSummary {
    pub operation: Operation,
    /// Whether the request goes through the leader and is assigned a zxid.
    pub is_write: bool,
    /// The request's operation and path, or those of each part of a multi. Never empty.
    pub parts: Vec<(Operation, String)>,
}

impl RequestSummary {
    /// Summarizes a request, unless it is one that rules cannot match, such as a ping.
    pub fn new(request: &Request) -> Option<RequestSummary> {
        let operation = Operation::of(request.op())?;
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
        let is_write = request.op().is_write();
        (!parts.is_empty()).then_some(RequestSummary { operation, is_write, parts })
    }

    /// Returns the path of the request, or of the first part of a multi.
    pub fn path(&self) -> &str {
        &self.parts[0].1
    }

    /// Returns the marker that this request sends. Any chroot may precede the marker's path.
    pub fn marker(&self) -> Option<Marker> {
        let path = (self.operation == Operation::Exists).then(|| self.path())?;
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
