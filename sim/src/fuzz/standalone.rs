//! Runs with a standalone server, which has its own path for writes and syncs.
//!
//! The server never stops in these runs. It would reuse the zxids of the writes that it lost, and
//! the invariants assume that a zxid names one transaction.

use super::FuzzParams;
use super::coverage::{FaultSet, Kind};
use crate::script::syntax::ast::Given;

/// The faults that leave the server running.
const FAULTS: [Kind; 7] = [
    Kind::Partition,
    Kind::Reset,
    Kind::Drop,
    Kind::Hold,
    Kind::SlowDisk,
    Kind::Pause,
    Kind::CrashClient,
];

/// Returns true if the run's server is standalone, instead of an ensemble of one voter.
pub(super) fn is_chosen(plan: &FuzzParams) -> bool {
    plan.servers == 1 && plan.seed.is_multiple_of(2)
}

/// Returns the parameters without the faults that can stop the server.
pub(super) fn limit_faults(plan: &FuzzParams) -> FuzzParams {
    let enabled = FAULTS.into_iter().filter(|fault| plan.faults.contains(*fault));
    FuzzParams { faults: enabled.fold(FaultSet::NONE, FaultSet::with), ..*plan }
}

/// Turns the configuration of a single voter into that of a standalone server.
pub(super) fn configure(given: &mut Vec<Given>) {
    given.retain(|given| {
        !matches!(
            given,
            Given::Servers(_) | Given::AcceptedEpoch(..) | Given::Round(..) | Given::Counter(..)
        )
    });
    given.insert(0, Given::Standalone);
}
