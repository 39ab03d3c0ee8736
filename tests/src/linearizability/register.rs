//! The sequential specification of a znode, in the checker's terms.
//!
//! The plain search is exponential in the number of pipelined and unanswered requests. The
//! specification therefore refuses orders that violate FIFO client order, that contradict a reply,
//! or that no reply can distinguish from an allowed order. A mistake in these rules could reject a
//! correct history, but could not accept an incorrect one.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

use bytes::Bytes;
use todc_utils::{Action, History, Specification, WGLChecker};
use zablab_core::types::MonoTime;

/// What a read shows of an existing znode.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub(super) struct Contents {
    pub(super) version: i32,
    pub(super) value: Bytes,
    pub(super) is_ephemeral: bool,
}

/// Identifies one session of one client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub(super) struct Session {
    pub(super) client: usize,
    pub(super) number: u32,
}

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct Znode {
    version: i32,
    value: Bytes,
    owner: Option<Session>,
}

/// The state in which a write succeeds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub(super) enum Precondition {
    Absent,
    Exists,
    Version(i32),
    OwnedBy(Session),
}

/// What a successful write does.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub(super) enum Change {
    /// Creates the znode, which is ephemeral if it has an owner.
    Create {
        owner: Option<Session>,
    },
    Set,
    Delete,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum WriteResult {
    Applied {
        version: i32,
    },
    Deleted,
    NoNode,
    /// NODEEXISTS or BADVERSION.
    Conflict,
    /// The results of a multi's parts contradict each other, which no order can explain.
    Torn,
    Unknown,
}

#[derive(Clone, Debug)]
pub(super) enum Operation {
    /// The value of a delete is empty.
    Write {
        precondition: Precondition,
        change: Change,
        value: Bytes,
        result: WriteResult,
    },
    Read(Option<Contents>),
}

#[derive(Clone, Debug)]
pub(super) struct TimedOperation {
    pub(super) client: usize,
    pub(super) called: MonoTime,
    /// The earliest time at which the operation can take effect. A read begins with its `sync`.
    pub(super) began: MonoTime,
    /// `None` for a write with an unknown outcome.
    pub(super) returned: Option<MonoTime>,
    pub(super) operation: Operation,
}

impl Operation {
    /// Returns the end of a session, which deletes the znode if the session owns it. No client sees
    /// whether and when that happens.
    pub(super) fn end_of(session: Session) -> Operation {
        Operation::Write {
            precondition: Precondition::OwnedBy(session),
            change: Change::Delete,
            value: Bytes::new(),
            result: WriteResult::Unknown,
        }
    }

    /// Returns the session that would own the znode, if this operation is an ephemeral create.
    pub(super) fn new_owner(&self) -> Option<Session> {
        match self {
            Operation::Write { change: Change::Create { owner }, .. } => *owner,
            _ => None,
        }
    }

    pub(super) fn is_successful_write(&self) -> bool {
        matches!(
            self,
            Operation::Write { result: WriteResult::Applied { .. } | WriteResult::Deleted, .. }
        )
    }

    /// Returns the value and version that this operation proves to have existed.
    fn observed(&self) -> Option<(&Bytes, i32)> {
        match self {
            Operation::Write { value, result: WriteResult::Applied { version }, .. }
            | Operation::Read(Some(Contents { version, value, .. })) => Some((value, *version)),
            _ => None,
        }
    }
}

impl Znode {
    fn contents(&self) -> Contents {
        let is_ephemeral = self.owner.is_some();
        Contents { version: self.version, value: self.value.clone(), is_ephemeral }
    }
}

/// A group of operations that take effect in the order of their calls.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
enum Queue {
    /// A client's operations with a definite result.
    Client(usize),
    /// The unknown writes of this kind whose values were never read. They are interchangeable, and
    /// an earlier one fits wherever a later one does.
    Unread(Precondition, Change),
    /// The unknown write at this index of the history, whose value was read at this version.
    Read { index: usize, version: i32 },
}

/// An entry of the checker's history.
#[derive(Clone, Copy, Debug)]
enum Entry<'a> {
    Operation {
        operation: &'a Operation,
        queue: Queue,
        position: usize,
        search: &'a Search<'a>,
    },
    /// Follows all definite operations. An unknown write that is ordered after it never happened.
    End,
}

/// The data that all entries of one history share.
#[derive(Debug)]
struct Search<'a> {
    /// The version of each value that a reply shows.
    observed: BTreeMap<&'a Bytes, i32>,
    /// The versions that only an observed value can have. Empty if the znode may be deleted,
    /// because its versions then repeat.
    taken_versions: BTreeSet<i32>,
    /// The highest version that any reply can need as its explanation.
    last_version: i32,
    /// The number of operations that the checker may still try.
    steps_left: Cell<u64>,
}

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
enum State {
    Open { znode: Option<Znode>, positions: BTreeMap<Queue, usize>, guess: Option<Guess> },
    Ended,
}

/// The unread writes that directly precede a state. They are only guessed to have happened, so the
/// next operation must need them. Otherwise they could as well come later, or never.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct Guess {
    /// The znode before these writes.
    before: Option<Znode>,
    /// True if the znode was absent at some point. A further delete would only return there.
    was_absent: bool,
}

struct Register<'a>(PhantomData<Entry<'a>>);

impl<'a> Specification for Register<'a> {
    type State = State;
    type Operation = Entry<'a>;

    fn init() -> State {
        State::Open { znode: None, positions: BTreeMap::new(), guess: None }
    }

    fn apply(entry: &Entry<'a>, state: &State) -> (bool, State) {
        const REFUSED: (bool, State) = (false, State::Ended);
        let (
            Entry::Operation { operation, queue, position, search },
            State::Open { znode, positions, guess },
        ) = (*entry, state)
        else {
            return (true, State::Ended);
        };

        // The checker has no limit of its own, but gives up once every operation is refused.
        let Some(steps_left) = search.steps_left.get().checked_sub(1) else { return REFUSED };
        search.steps_left.set(steps_left);
        if positions.get(&queue).copied().unwrap_or(0) != position {
            return REFUSED;
        }

        let Some(after) = search.execute(operation, queue, znode.as_ref()) else { return REFUSED };
        let guess = match (queue, guess) {
            (Queue::Unread(_, Change::Delete), Some(Guess { was_absent: true, .. })) => {
                return REFUSED;
            }
            (Queue::Unread(..), Some(Guess { before, was_absent })) => {
                Some(Guess { before: before.clone(), was_absent: *was_absent || znode.is_none() })
            }
            (Queue::Unread(..), None) => {
                Some(Guess { before: znode.clone(), was_absent: znode.is_none() })
            }
            (_, Some(Guess { before, .. })) => {
                let without_guess = search.execute(operation, queue, before.as_ref());
                if without_guess.is_some_and(|other| other == after || other == *before) {
                    return REFUSED;
                }
                None
            }
            (_, None) => None,
        };

        let mut positions = positions.clone();
        positions.insert(queue, position + 1);
        (true, State::Open { znode: after, positions, guess })
    }
}

impl<'a> Search<'a> {
    fn new(operations: &'a [TimedOperation], steps_max: u64) -> Search<'a> {
        let observed: BTreeMap<&Bytes, i32> =
            operations.iter().filter_map(|timed| timed.operation.observed()).collect();
        let expected = operations.iter().filter_map(|timed| match timed.operation {
            Operation::Write { precondition: Precondition::Version(version), .. } => Some(version),
            _ => None,
        });
        // A conflict needs at most one version more than any that a client saw or expected.
        let last_version = expected.chain(observed.values().copied()).max().map_or(0, |it| it + 1);

        let is_delete = |timed: &TimedOperation| {
            matches!(timed.operation, Operation::Write { change: Change::Delete, .. })
        };
        let mut taken_versions = BTreeSet::new();
        if !operations.iter().any(is_delete) {
            taken_versions.extend(observed.values());
        }
        Search { observed, taken_versions, last_version, steps_left: Cell::new(steps_max) }
    }

    /// Returns the queue of the operation at `index` in the history.
    fn queue_of(&self, index: usize, timed: &TimedOperation) -> Queue {
        let Operation::Write { precondition, change, value, result: WriteResult::Unknown } =
            &timed.operation
        else {
            return Queue::Client(timed.client);
        };
        match self.observed.get(value) {
            Some(&version) => Queue::Read { index, version },
            None => Queue::Unread(*precondition, *change),
        }
    }

    /// Returns the znode after an operation, or `None` if `znode` contradicts its result.
    fn execute(
        &self,
        operation: &Operation,
        queue: Queue,
        znode: Option<&Znode>,
    ) -> Option<Option<Znode>> {
        let (is_valid, after) = match operation {
            Operation::Read(read) => (*read == znode.map(Znode::contents), znode.cloned()),
            Operation::Write { precondition, change, value, result } => {
                let (expected, after) = write(znode, *precondition, *change, value);
                let is_valid = match (result, expected) {
                    (WriteResult::Unknown, WriteResult::Applied { version }) => {
                        self.may_create(queue, version)
                    }
                    (WriteResult::Unknown, WriteResult::Deleted) => true,
                    _ => expected == *result,
                };
                (is_valid, after)
            }
        };
        if is_valid { Some(after) } else { None }
    }

    /// Returns true if an unknown write of this queue can have created `version`. Values are
    /// unique.
    fn may_create(&self, queue: Queue, version: i32) -> bool {
        match queue {
            Queue::Read { version: read, .. } => version == read,
            _ => version <= self.last_version && !self.taken_versions.contains(&version),
        }
    }
}

/// Returns the result of a write, and the znode after it.
fn write(
    before: Option<&Znode>,
    precondition: Precondition,
    change: Change,
    value: &Bytes,
) -> (WriteResult, Option<Znode>) {
    let is_met = match (before, precondition) {
        (None, Precondition::Absent) | (Some(_), Precondition::Exists) => true,
        (None, _) => return (WriteResult::NoNode, None),
        (Some(_), Precondition::Absent) => false,
        (Some(znode), Precondition::Version(version)) => znode.version == version,
        (Some(znode), Precondition::OwnedBy(session)) => znode.owner == Some(session),
    };
    if !is_met {
        return (WriteResult::Conflict, before.cloned());
    }

    let (version, owner) = match (change, before) {
        (Change::Create { owner }, _) => (0, owner),
        (Change::Set, Some(znode)) => (znode.version + 1, znode.owner),
        (Change::Set, None) => unreachable!("only a create requires an absent znode"),
        (Change::Delete, _) => return (WriteResult::Deleted, None),
    };
    (WriteResult::Applied { version }, Some(Znode { version, value: value.clone(), owner }))
}

/// Returns the number of unknown writes whose value a read returned.
pub(super) fn count_visible_unknown_writes(operations: &[TimedOperation]) -> usize {
    let search = Search::new(operations, 0);
    let queues = operations.iter().enumerate().map(|(index, timed)| search.queue_of(index, timed));
    queues.filter(|queue| matches!(queue, Queue::Read { .. })).count()
}

/// Returns whether the operations have a sequential order that respects their times and each
/// client's order, or `None` if the checker has not decided after `steps_max` steps. The operations
/// must be sorted by the time of their call.
pub(super) fn is_linearizable(operations: &[TimedOperation], steps_max: u64) -> Option<bool> {
    const END: MonoTime = MonoTime(u64::MAX - 1);
    const NEVER: MonoTime = MonoTime(u64::MAX);

    let search = Search::new(operations, steps_max);
    let mut lengths: BTreeMap<Queue, usize> = BTreeMap::new();
    let entries = operations.iter().enumerate().map(|(index, timed)| {
        let operation = &timed.operation;
        let queue = search.queue_of(index, timed);
        let position = *lengths.entry(queue).and_modify(|last| *last += 1).or_default();
        let entry = Entry::Operation { operation, queue, position, search: &search };
        (timed.began, timed.returned.unwrap_or(NEVER), entry)
    });

    let mut actions = Vec::new();
    // Each operation is a process of its own, because a client may have several in flight.
    for (process, (began, returned, entry)) in entries.chain([(END, END, Entry::End)]).enumerate() {
        actions.push((began, process, Action::Call(entry)));
        actions.push((returned, process, Action::Response(entry)));
    }

    // Operations that touch at one instant are concurrent.
    actions.sort_by_key(|(at, _, action)| (*at, matches!(action, Action::Response(_))));
    let actions = actions.into_iter().map(|(_, process, action)| (process, action)).collect();
    let is_accepted = WGLChecker::<Register>::is_linearizable(History::from_actions(actions));
    let has_given_up = !is_accepted && search.steps_left.get() == 0;
    if has_given_up { None } else { Some(is_accepted) }
}
