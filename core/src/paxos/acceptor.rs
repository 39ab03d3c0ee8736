//! The Paxos acceptor, which rejects any ballot lower than the one it has promised.
//!
//! These functions only update the state; the node persists it before sending a reply. Source:
//! "Paxos Made Simple", section 2.2, P1a.

use super::{Ballot, DurableState, Proposal};

/// The acceptor's decision on a prepare or accept request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Decision {
    /// The request is granted and the state has changed.
    Granted,
    /// The request was already granted: it is a retry or a duplicate.
    AlreadyGranted,
    /// A higher ballot has been promised.
    Refused {
        /// The promised ballot.
        promised: Ballot,
    },
}

/// Handles a prepare request (phase 1).
pub(super) fn prepare(state: &mut DurableState, ballot: Ballot) -> Decision {
    match state.promised {
        Some(promised) if promised > ballot => Decision::Refused { promised },
        Some(promised) if promised == ballot => Decision::AlreadyGranted,
        Some(_) | None => {
            state.promised = Some(ballot);
            Decision::Granted
        }
    }
}

/// Handles an accept request (phase 2) from a proposer or a repairing reader.
pub(super) fn accept(state: &mut DurableState, proposal: &Proposal) -> Decision {
    match state.promised {
        Some(promised) if promised > proposal.ballot => Decision::Refused { promised },
        Some(_) | None if state.accepted.as_ref() == Some(proposal) => Decision::AlreadyGranted,
        Some(_) | None => {
            state.promised = Some(proposal.ballot);
            state.accepted = Some(proposal.clone());
            Decision::Granted
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::ServerId;

    fn ballot(round: u32) -> Ballot {
        Ballot { round, proposer: ServerId(11) }
    }

    fn proposal(round: u32, value: &str) -> Proposal {
        Proposal { ballot: ballot(round), value: value.into() }
    }

    #[test]
    fn promise_rejects_only_lower_ballots() {
        let mut state = DurableState::default();
        assert_eq!(prepare(&mut state, ballot(2)), Decision::Granted);
        assert_eq!(prepare(&mut state, ballot(2)), Decision::AlreadyGranted);
        let refused = Decision::Refused { promised: ballot(2) };
        assert_eq!(prepare(&mut state, ballot(1)), refused);
        assert_eq!(accept(&mut state, &proposal(1, "a")), refused);
        assert_eq!(accept(&mut state, &proposal(2, "b")), Decision::Granted);
        assert_eq!(accept(&mut state, &proposal(2, "b")), Decision::AlreadyGranted);
        assert_eq!(accept(&mut state, &proposal(3, "c")), Decision::Granted);
        assert_eq!((state.promised, state.accepted), (Some(ballot(3)), Some(proposal(3, "c"))));
    }

    #[test]
    fn proposer_id_breaks_ties() {
        let mut state = DurableState::default();
        let (low, high) = (ballot(1), Ballot { proposer: ServerId(12), ..ballot(1) });
        assert_eq!(prepare(&mut state, high), Decision::Granted);
        assert_eq!(prepare(&mut state, low), Decision::Refused { promised: high });
    }
}
