//! The sequential specification of a znode that is never deleted, in the checker's terms.

use std::collections::BTreeMap;

use bytes::Bytes;
use todc_utils::{Action, History, Specification, WGLChecker};
use zablab_core::types::MonoTime;

/// The data and version of an existing znode.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub(super) struct Contents {
    pub(super) version: i32,
    pub(super) value: Bytes,
}

/// The state in which a write succeeds.
#[derive(Clone, Copy, Debug)]
pub(super) enum Precondition {
    Absent,
    Exists,
    Version(i32),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum WriteResult {
    Applied {
        version: i32,
    },
    NoNode,
    /// NODEEXISTS or BADVERSION.
    Conflict,
    Unknown,
}

#[derive(Clone, Debug)]
pub(super) enum Operation {
    Write { precondition: Precondition, value: Bytes, result: WriteResult },
    Read(Option<Contents>),
}

#[derive(Clone, Debug)]
pub(super) struct TimedOperation {
    pub(super) called: MonoTime,
    /// `None` for a write with an unknown outcome.
    pub(super) returned: Option<MonoTime>,
    pub(super) operation: Operation,
}

impl Operation {
    /// Returns the contents that this operation proves to have existed.
    fn observed(&self) -> Option<(i32, &Bytes)> {
        match self {
            Operation::Write { value, result: WriteResult::Applied { version }, .. }
            | Operation::Read(Some(Contents { version, value })) => Some((*version, value)),
            _ => None,
        }
    }
}

/// An entry of the checker's history.
#[derive(Clone, Debug)]
enum Entry {
    Definite(Operation),
    /// A write with an unknown outcome, which can only have created one of these versions.
    Unknown {
        precondition: Precondition,
        value: Bytes,
        versions: Vec<i32>,
    },
    /// Follows all definite operations. An unknown write that is ordered after it never happened.
    End,
}

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
enum Register {
    Open(Option<Contents>),
    Ended,
}

impl Specification for Register {
    type State = Register;
    type Operation = Entry;

    fn init() -> Register {
        Register::Open(None)
    }

    fn apply(entry: &Entry, state: &Register) -> (bool, Register) {
        let Register::Open(contents) = state else {
            return (matches!(entry, Entry::Unknown { .. }), Register::Ended);
        };
        match entry {
            Entry::End => (true, Register::Ended),
            Entry::Definite(Operation::Read(read)) => (read == contents, state.clone()),
            Entry::Definite(Operation::Write { precondition, value, result }) => {
                let (expected, after) = write(contents.as_ref(), *precondition, value);
                (expected == *result, Register::Open(after))
            }
            Entry::Unknown { precondition, value, versions } => {
                let (result, after) = write(contents.as_ref(), *precondition, value);
                let is_possible =
                    versions.iter().any(|&version| result == WriteResult::Applied { version });
                (is_possible, Register::Open(after))
            }
        }
    }
}

/// Returns the result of a write, and the contents after it.
fn write(
    before: Option<&Contents>,
    precondition: Precondition,
    value: &Bytes,
) -> (WriteResult, Option<Contents>) {
    let version = match (before.map(|contents| contents.version), precondition) {
        (None, Precondition::Absent) => 0,
        (None, _) => return (WriteResult::NoNode, None),
        (Some(current), Precondition::Exists) => current + 1,
        (Some(current), Precondition::Version(expected)) if current == expected => current + 1,
        (Some(_), _) => return (WriteResult::Conflict, before.cloned()),
    };
    (WriteResult::Applied { version }, Some(Contents { version, value: value.clone() }))
}

/// Returns true if the operations have a sequential order that respects their times.
pub(super) fn is_linearizable(operations: &[TimedOperation]) -> bool {
    const END: MonoTime = MonoTime(u64::MAX - 1);
    const NEVER: MonoTime = MonoTime(u64::MAX);
    let observed: BTreeMap<i32, &Bytes> =
        operations.iter().filter_map(|timed| timed.operation.observed()).collect();
    // A conflict needs at most one version more than any that a client saw or expected.
    let expected = operations.iter().filter_map(|timed| match timed.operation {
        Operation::Write { precondition: Precondition::Version(version), .. } => Some(version),
        _ => None,
    });
    let last = expected.chain(observed.keys().copied()).max().map_or(0, |version| version + 1);
    let unobserved: Vec<i32> = (0..=last).filter(|it| !observed.contains_key(it)).collect();
    let entries = operations.iter().map(|timed| {
        (
            timed.called,
            timed.returned.unwrap_or(NEVER),
            to_entry(&timed.operation, &observed, &unobserved),
        )
    });
    let mut actions = Vec::new();
    // Each operation is a process of its own, because a client may have several in flight.
    for (process, (called, returned, entry)) in entries.chain([(END, END, Entry::End)]).enumerate()
    {
        actions.push((called, process, Action::Call(entry.clone())));
        actions.push((returned, process, Action::Response(entry)));
    }
    // Operations that touch at one instant are concurrent.
    actions.sort_by_key(|(at, _, action)| (*at, matches!(action, Action::Response(_))));
    let actions = actions.into_iter().map(|(_, process, action)| (process, action)).collect();
    WGLChecker::<Register>::is_linearizable(History::from_actions(actions))
}

/// Converts an operation. Without the list of versions, the checker would try every subset of the
/// unknown writes at every point. The list omits only orders that contradict a reply or that no
/// reply can distinguish: values are unique, and versions never repeat.
fn to_entry(operation: &Operation, observed: &BTreeMap<i32, &Bytes>, unobserved: &[i32]) -> Entry {
    let Operation::Write { precondition, value, result: WriteResult::Unknown } = operation else {
        return Entry::Definite(operation.clone());
    };
    let read = observed.iter().find(|(_, seen)| **seen == value);
    let versions = read.map_or_else(|| unobserved.to_vec(), |(version, _)| vec![*version]);
    Entry::Unknown { precondition: *precondition, value: value.clone(), versions }
}
