//! Why a server is down although it has not crashed.

use zablab_core::reason::Reason;
use zablab_core::storage::RecoverError;

use crate::simulation::io::UnusableDisk;

/// A halt, or a refusal to start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Stop {
    pub(crate) is_refusal: bool,
    pub(crate) why: StopReason,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum StopReason {
    DiskFull,
    SyncFailed,
    OutOfOrder,
    CounterExhausted,
    /// The leader lacks data that the server has committed.
    Diverged,
    DamagedEpoch,
    DamagedLog,
    DamagedSnapshot,
    /// The files are readable, but contradict each other.
    InconsistentFiles,
    NotInConfig,
    Other,
}

impl StopReason {
    /// Returns the key of the reason's message, without the prefix `reason.`.
    pub(crate) fn code(self) -> &'static str {
        match self {
            StopReason::DiskFull => "stop.DiskFull",
            StopReason::SyncFailed => "stop.SyncFailed",
            StopReason::OutOfOrder => "stop.OutOfOrder",
            StopReason::CounterExhausted => "stop.CounterExhausted",
            StopReason::Diverged => "stop.Diverged",
            StopReason::DamagedEpoch => "stop.DamagedEpoch",
            StopReason::DamagedLog => "stop.DamagedLog",
            StopReason::DamagedSnapshot => "stop.DamagedSnapshot",
            StopReason::InconsistentFiles => "stop.InconsistentFiles",
            StopReason::NotInConfig => "stop.NotInConfig",
            StopReason::Other => "stop.Other",
        }
    }

    pub(crate) fn from_halt(reason: Option<Reason>) -> StopReason {
        match reason {
            Some(Reason::DiskFull) => StopReason::DiskFull,
            Some(Reason::SyncFailed) => StopReason::SyncFailed,
            Some(Reason::OutOfOrder) => StopReason::OutOfOrder,
            Some(Reason::CounterExhausted) => StopReason::CounterExhausted,
            Some(Reason::Diverged) => StopReason::Diverged,
            _ => StopReason::Other,
        }
    }

    pub(crate) fn from_disk(error: &UnusableDisk) -> StopReason {
        let UnusableDisk::Recover(error) = error else { return StopReason::DiskFull };
        match error {
            RecoverError::BadEpoch { .. } => StopReason::DamagedEpoch,
            RecoverError::CorruptLog { .. }
            | RecoverError::BadTxn { .. }
            | RecoverError::BlankLog { .. }
            | RecoverError::Gap { .. }
            | RecoverError::SyncedDataLost { .. } => StopReason::DamagedLog,
            RecoverError::NoSnapshot { .. }
            | RecoverError::NoValidSnapshot { .. }
            | RecoverError::SnapshotLost { .. } => StopReason::DamagedSnapshot,
            _ => StopReason::InconsistentFiles,
        }
    }
}
