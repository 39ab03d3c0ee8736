//! What one role leaves to the next.

use super::backoff::Backoff;
use crate::sorted::SortedMap;
use crate::tree::PageMap;
use crate::types::{Epoch, Mono, ServerId, SessionId, Zxid};

/// Sessions whose clients gave a sign of life, with their timeouts in ms.
pub type Signs = PageMap<SessionId, i32>;

/// Signs of life that were lost with a connection to the leader, or may have been.
#[derive(Clone, Debug, Default, Hash)]
pub struct Untold {
    /// When they were about to be told.
    pub since: Mono,
    /// The sessions.
    pub signs: Signs,
}

impl Untold {
    /// Those that are worth telling: not what is older than a tick, which would only make who is
    /// gone live longer.
    pub fn still_at(self, now: Mono, tick_time_ms: u32) -> Signs {
        let is_recent = now < self.since.plus_ms(tick_time_ms.into());
        if is_recent { self.signs } else { Signs::new() }
    }
}

/// What one role leaves to the next.
#[derive(Clone, Debug, Default, Hash)]
pub struct Handover {
    /// Who leads behind the role that ends now, as the new configuration's old leader said.
    pub appointed: Option<ServerId>,
    /// The last transaction of each learner that this server, leading, told to cut its log: a
    /// leadership that waits for such a learner alone ends before it is back.
    pub told_to_cut: SortedMap<ServerId, Zxid>,
    /// The servers with which synchronization is delayed after a protocol error.
    pub(crate) backoff: Backoff,
    /// The epoch with whose leader this server last failed to synchronize, and how often in a row.
    pub(crate) failed_syncs: (Epoch, u32),
    /// Signs of life of clients that this server, following, may not have told its leader.
    pub untold: Untold,
    /// The zxid counter with which this server first leads; only a simulation sets it.
    pub first_counter: Option<u32>,
}
