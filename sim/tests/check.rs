//! Tests of the model checker on small state spaces: complete exploration, and detection of
//! injected bugs.

use zablab_core::injected_bugs::{Bug, Bugs};
use zablab_sim::check::{Bounds, search};
use zablab_sim::fuzz::Failure;
use zablab_sim::invariants::Invariant;

fn two_servers() -> Bounds {
    Bounds { servers: 2, crashes: 1, epochs: 2, writes: 1, ..Bounds::default() }
}

#[test]
fn two_servers_with_one_crash_satisfy_invariants() {
    let search = search(&two_servers(), |_| {});
    assert!(search.failure.is_none(), "{:?}", search.failure);
    assert!(search.whole && search.states > 1000, "{search:?}");
    assert!(search.known > 0 && search.ends > 0, "{search:?}");
}

#[test]
fn prunes_states_beyond_epoch_bound() {
    let bounded = search(&Bounds { epochs: 1, ..two_servers() }, |_| {});
    assert!(bounded.whole && bounded.cut > 0, "{bounded:?}");
    assert!(bounded.states < search(&two_servers(), |_| {}).states);
}

#[test]
fn fine_grained_elections_satisfy_invariants() {
    let bounds = Bounds { crashes: 0, epochs: 1, writes: 0, coarse: false, ..two_servers() };
    let whole = search(&bounds, |_| {});
    assert!(whole.whole && whole.failure.is_none(), "{:?}", whole.failure);
    let coarse = search(&Bounds { coarse: true, ..bounds }, |_| {});
    assert!(whole.states > coarse.states, "{} and {}", whole.states, coarse.states);
}

/// A search that skips schedules would also find no violation, so the state count is pinned. The
/// count must change only when the protocol's messages or disk writes change.
#[test]
fn explores_expected_number_of_states() {
    let bounds = Bounds { servers: 3, crashes: 0, epochs: 1, writes: 1, ..Bounds::default() };
    let search = search(&bounds, |_| {});
    assert!(search.whole && search.failure.is_none(), "{:?}", search.failure);
    assert_eq!((search.states, search.ends), (4667, 30));
}

#[test]
fn stops_at_state_limit() {
    let search = search(&Bounds { states: 100, ..two_servers() }, |_| {});
    assert_eq!(search.states, 100);
    assert!(!search.whole && search.failure.is_none());
}

#[test]
fn finds_injected_bugs() {
    let found = |bug| {
        let bounds = Bounds { bugs: Bugs::default().with(bug), ..two_servers() };
        match search(&bounds, |_| {}).failure {
            Some((Failure::Broken(violation), steps)) => {
                assert!(!steps.is_empty());
                violation.invariant
            }
            other => panic!("{bug:?}: {other:?}"),
        }
    };
    assert_eq!(found(Bug::EpochBeforeHistory), Invariant::L3);
    assert_eq!(found(Bug::NewLeaderAckBeforeFsync), Invariant::L2);
    assert_eq!(found(Bug::EpochSentBeforeFsync), Invariant::L1);
    assert_eq!(found(Bug::EpochAtUpToDate), Invariant::L2);
    assert_eq!(found(Bug::AckBeforeFsync), Invariant::L4);
}
