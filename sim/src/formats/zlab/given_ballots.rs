//! Keeps the meaning of the `given` lines of a stored Paxos run.
//!
//! Up to 0.4.0, a proposer did not remember the ballots that `given promised` and `given accepted`
//! name. If that makes a difference to a run, today's file has the line [`MARKER`]. A file without
//! it is read with `given round all: 0`, which is the earlier state, and is written back unchanged.

use zablab_core::paxos::PaxosCommand;

use super::moves::Move;
use super::run::Branch;
use crate::script::Action;
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::simulation::old_revisions;

/// The line that follows the `given` lines if the proposers remember their ballots.
pub(super) const MARKER: &str = "rounds remembered";

/// The setting that makes every proposer forget its ballots.
const FORGET_ROUNDS: Given = Given::Round(ServerSelector::All, 0);

/// Returns the `given` lines to store, and whether [`MARKER`] follows them.
pub(super) fn to_stored<'a>(given: &'a [Given], branches: &[Branch]) -> (&'a [Given], bool) {
    match given.split_last() {
        Some((last, rest)) if *last == FORGET_ROUNDS && depends_on_rounds(rest, branches) => {
            (rest, false)
        }
        _ => (given, depends_on_rounds(given, branches)),
    }
}

/// Returns the `given` lines that have the meaning of the stored ones.
pub(super) fn from_stored(
    mut given: Vec<Given>,
    has_marker: bool,
    branches: &[Branch],
) -> Vec<Given> {
    if !has_marker && depends_on_rounds(&given, branches) {
        given.push(FORGET_ROUNDS);
    }
    given
}

/// Returns whether a proposer that may start with a used round begins an attempt.
fn depends_on_rounds(given: &[Given], branches: &[Branch]) -> bool {
    let revision = given.iter().rev().find_map(|given| match given {
        Given::Revision(revision) => Some(*revision),
        _ => None,
    });
    let is_paxos = given.iter().any(|given| matches!(given, Given::Paxos(..)));
    if !is_paxos || revision.is_none_or(old_revisions::proposers_forget_given_ballots) {
        return false;
    }

    let has_round = |proposer| {
        given.iter().any(|given| match given {
            Given::Promised(_, ballot) => ballot.proposer == proposer,
            Given::Accepted(_, proposal) => proposal.ballot.proposer == proposer,
            Given::Round(..) => true,
            _ => false,
        })
    };
    let mut actions = branches.iter().flat_map(|branch| &branch.moves).filter_map(Move::action);
    actions.any(|action| match action {
        Action::Paxos { at, ask: PaxosCommand::Propose { .. } | PaxosCommand::Prepare { .. } } => {
            has_round(at)
        }
        _ => false,
    })
}
