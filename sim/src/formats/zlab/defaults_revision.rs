//! Keeps the rules of a stored run that uses any of the safer defaults.
//!
//! Today's file of such a run has the line [`MARKER`]. A file without it is read with
//! `given defaults-revision 1`, which selects the rules of 0.7.0, and is written back unchanged.

use zablab_core::config::{Defaults, DefaultsRevision, Revision};

use crate::script::syntax::ast::Given;

/// The line that follows the `given` lines if the run has today's rules.
pub(super) const MARKER: &str = "defaults revision 2";

/// The setting that a file without [`MARKER`] implies.
const FIRST_REVISION: Given = Given::DefaultsRevision(DefaultsRevision::First);

/// Returns the `given` lines to store, and whether [`MARKER`] follows them.
pub(super) fn to_stored(given: &[Given]) -> (&[Given], bool) {
    match given.split_last() {
        Some((last, rest)) if *last == FIRST_REVISION && needs_marker(rest) => (rest, false),
        _ => (given, needs_marker(given)),
    }
}

/// Returns the `given` lines that have the meaning of the stored ones.
pub(super) fn from_stored(mut given: Vec<Given>, has_marker: bool) -> Vec<Given> {
    if !has_marker && needs_marker(&given) {
        given.push(FIRST_REVISION);
    }
    given
}

/// Returns whether the lines turn on a safer default, and leave its revision open.
fn needs_marker(given: &[Given]) -> bool {
    let protocol = given.iter().rev().find_map(|given| match given {
        Given::Revision(revision) => Some(*revision),
        _ => None,
    });
    let names_revision = given.iter().any(|given| matches!(given, Given::DefaultsRevision(_)));
    if names_revision || !protocol.is_some_and(Revision::matches_zookeeper) {
        return false;
    }

    given.iter().any(|given| {
        matches!(
            given,
            Given::Defaults(Defaults::Zablab) | Given::SyncQuorum(true) | Given::EnforceQuota(true)
        )
    })
}
