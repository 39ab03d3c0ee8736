//! The rules of Paxos and Zab that a given state can break.

use std::fmt::{self, Display, Formatter};

use zablab_core::paxos::Ballot;
use zablab_core::types::{Epoch, ServerId, Zxid};

use crate::simulation::paxos::process_name;

/// Why no run of the protocol leads to a given state.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum BrokenRule {
    #[error(
        "{acceptor} has accepted {number}, above its promise {promised}; accepting a proposal also \
         raises the promise"
    )]
    AcceptedAbovePromise { acceptor: Process, number: Number, promised: Number },
    #[error(
        "{acceptor} and {other} have accepted different values under {number}; a proposal number \
         has only one value"
    )]
    TwoValues { acceptor: Process, other: Process, number: Number },
    #[error(
        "a majority has accepted {chosen}, but {acceptor} has accepted another value under \
         {number}; once a value is chosen, every higher-numbered proposal has that value"
    )]
    ContradictsChosen { acceptor: Process, number: Number, chosen: Number },
    #[error(
        "{acceptor} has accepted {number}, but no majority has promised that number or a higher \
         one; a proposer sends ACCEPT only after a majority has promised"
    )]
    TooFewPromises { acceptor: Process, number: Number },
    #[error(
        "{acceptor} has accepted {number}, but every majority that can have promised it reports \
         another value, as {other} does with {reported}; a proposer adopts the highest-numbered \
         reported value"
    )]
    IgnoresReport { acceptor: Process, number: Number, other: Process, reported: Number },
    #[error("{number} belongs to {process}, which is not a proposer; only proposers issue numbers")]
    NotProposer { process: Process, number: Number },
    #[error(
        "{process} does not remember its number {number}; a proposer stores each number, so that \
         it never uses one twice"
    )]
    ForgottenNumber { process: Process, number: Number },

    #[error(
        "the log of S{sid} skips from {before} to {zxid}; each epoch counts from 1, without gaps"
    )]
    Gap { sid: ServerId, before: ShortZxid, zxid: ShortZxid },
    #[error(
        "S{sid} and S{other} have different transactions under {zxid}; an epoch has one leader, \
         which uses each zxid once"
    )]
    TwoTransactions { sid: ServerId, other: ServerId, zxid: ShortZxid },
    #[error(
        "a quorum has {zxid}, but S{sid} has entered epoch {epoch} without it; a new leader has \
         every transaction that a quorum has logged"
    )]
    LacksCommitted { sid: ServerId, epoch: Epoch, zxid: ShortZxid },
    #[error(
        "S{sid} and S{other} have both entered epoch {epoch}, but their logs differ before it; a \
         server takes the leader's history before it enters the leader's epoch"
    )]
    DifferentHistories { sid: ServerId, other: ServerId, epoch: Epoch },
    #[error(
        "S{sid} has a transaction of epoch {epoch}, but no quorum has reached that epoch; a leader \
         proposes only after a quorum has entered its epoch"
    )]
    EpochWithoutQuorum { sid: ServerId, epoch: Epoch },
}

impl BrokenRule {
    /// Returns the name of the editor's message, `issue.rule.NAME`, and the values for it.
    pub(crate) fn message(&self) -> (&'static str, Vec<(&'static str, &dyn ToString)>) {
        match self {
            Self::AcceptedAbovePromise { acceptor, number, promised } => (
                "accepted-above-promise",
                vec![("acceptor", acceptor), ("number", number), ("promised", promised)],
            ),
            Self::TwoValues { acceptor, other, number } => {
                ("two-values", vec![("acceptor", acceptor), ("other", other), ("number", number)])
            }
            Self::ContradictsChosen { acceptor, number, chosen } => (
                "contradicts-chosen",
                vec![("acceptor", acceptor), ("number", number), ("chosen", chosen)],
            ),
            Self::TooFewPromises { acceptor, number } => {
                ("too-few-promises", vec![("acceptor", acceptor), ("number", number)])
            }
            Self::IgnoresReport { acceptor, number, other, reported } => (
                "ignores-report",
                vec![
                    ("acceptor", acceptor),
                    ("number", number),
                    ("other", other),
                    ("reported", reported),
                ],
            ),
            Self::NotProposer { process, number } => {
                ("not-proposer", vec![("process", process), ("number", number)])
            }
            Self::ForgottenNumber { process, number } => {
                ("forgotten-number", vec![("process", process), ("number", number)])
            }
            Self::Gap { sid, before, zxid } => {
                ("gap", vec![("sid", sid), ("before", before), ("zxid", zxid)])
            }
            Self::TwoTransactions { sid, other, zxid } => {
                ("two-transactions", vec![("sid", sid), ("other", other), ("zxid", zxid)])
            }
            Self::LacksCommitted { sid, epoch, zxid } => {
                ("lacks-committed", vec![("sid", sid), ("epoch", epoch), ("zxid", zxid)])
            }
            Self::DifferentHistories { sid, other, epoch } => {
                ("different-histories", vec![("sid", sid), ("other", other), ("epoch", epoch)])
            }
            Self::EpochWithoutQuorum { sid, epoch } => {
                ("epoch-without-quorum", vec![("sid", sid), ("epoch", epoch)])
            }
        }
    }
}

/// A Paxos process, shown as `A1`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Process(pub(crate) ServerId);

impl Display for Process {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&process_name(self.0))
    }
}

/// A ballot, shown as in captions: `3·P1`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Number(pub(crate) Ballot);

impl Display for Number {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}·{}", self.0.round, Process(self.0.proposer))
    }
}

/// A zxid, shown as `epoch:counter`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ShortZxid(pub(crate) Zxid);

impl Display for ShortZxid {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.0.epoch(), self.0.counter())
    }
}
