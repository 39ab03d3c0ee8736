//! Remembers what each server has in its log, and how a leader has changed that log.

use std::collections::VecDeque;

use zablab_core::sorted::SortedMap;
use zablab_core::trace::SyncMode;
use zablab_core::types::{ServerId, Zxid};

use super::lineage::{Lineage, Transaction};
use crate::simulation::disk::Disk;

#[derive(Clone, Debug, Default)]
pub(crate) struct Logs {
    /// A server is absent until its first start, and after its disk has been wiped or replaced.
    pub(crate) servers: SortedMap<ServerId, ServerLog>,
    /// The highest zxid that any leader has committed.
    pub(crate) highest_committed: Zxid,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ServerLog {
    pub(crate) lineage: Lineage,
    /// The zxid of a received snapshot that may not be durable yet, and the lineage before it.
    pub(crate) replaced: Option<(Zxid, Lineage)>,
    /// The last zxid that the current process has learned to be committed.
    pub(crate) learned_commit: Zxid,
    pub(crate) sync: Option<Synchronization>,
    /// The last step in which a leader changed `sync`.
    pub(crate) sync_changed: u64,
    /// The last TRUNC or SNAP that removed any transaction.
    pub(crate) discard: Option<Discard>,
}

/// A learner's synchronization, from its ACKEPOCH to the first broadcast write after it.
#[derive(Clone, Debug)]
pub(crate) struct Synchronization {
    pub(crate) leader: ServerId,
    /// The last zxid that the learner has reported.
    pub(crate) last: Zxid,
    pub(crate) choice: Option<SyncChoice>,
    /// The step of the report or, later, of the choice.
    pub(crate) step: u64,
    /// For SNAP, the leader's transactions at the time of its choice.
    pub(crate) offered: Option<Lineage>,
    /// The proposals that the leader has sent and the learner has not received.
    pub(crate) in_flight: VecDeque<Zxid>,
    pub(crate) received: Vec<Zxid>,
    pub(crate) stage: SyncStage,
}

/// How far a learner has come.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum SyncStage {
    Reported,
    /// DIFF, TRUNC or SNAP has arrived.
    Announced,
    /// The snapshot has arrived, and is not durable yet.
    HoldsSnapshot,
    /// The learner has acknowledged NEWLEADER.
    Stored,
    /// The learner has entered the broadcast phase.
    Done,
}

/// A leader's choice of DIFF, TRUNC or SNAP, and the state that explains it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SyncChoice {
    pub(crate) mode: SyncMode,
    /// The learner's last zxid.
    pub(crate) last: Zxid,
    pub(crate) to: Zxid,
    pub(crate) entries: u32,
    /// The leader's `minCommittedLog`.
    pub(crate) oldest: Zxid,
    /// The first and the last zxid in the leader's `committedLog`, unless it is empty.
    pub(crate) committed_log: Option<(Zxid, Zxid)>,
}

/// The transactions that TRUNC or SNAP has removed from a server.
#[derive(Clone, Debug)]
pub(crate) struct Discard {
    pub(crate) step: u64,
    pub(crate) mode: SyncMode,
    /// The transaction that preceded them, if its record was known.
    pub(crate) after: Option<Zxid>,
    pub(crate) transactions: Vec<Transaction>,
}

impl Synchronization {
    pub(crate) fn new(leader: ServerId, last: Zxid, step: u64) -> Synchronization {
        Synchronization {
            leader,
            last,
            choice: None,
            step,
            offered: None,
            in_flight: VecDeque::new(),
            received: Vec::new(),
            stage: SyncStage::Reported,
        }
    }
}

impl Logs {
    /// Returns the transactions on a stopped server's disk.
    pub(crate) fn stored(&self, sid: ServerId, disk: &Disk) -> Lineage {
        let Some(log) = self.servers.get(&sid) else { return Lineage::of_unknown_disk(disk) };
        match log.replaced.as_ref().filter(|_| self.unstored_snapshot(sid, disk).is_some()) {
            Some((_, before)) => before.clone().on_disk(disk),
            None => log.lineage.clone().on_disk(disk),
        }
    }

    /// Returns the zxid of a snapshot that a server has installed, but that its disk lacks.
    pub(crate) fn unstored_snapshot(&self, sid: ServerId, disk: &Disk) -> Option<Zxid> {
        let (zxid, _) = self.servers.get(&sid)?.replaced.as_ref()?;
        let is_stored = disk.files().any(|file| file.snapshot_end() == Some(*zxid));
        if is_stored { None } else { Some(*zxid) }
    }

    /// Returns the transactions of the leader that is sending a learner a snapshot.
    pub(crate) fn offered(&self, learner: ServerId) -> Option<&Lineage> {
        self.servers.get(&learner)?.sync.as_ref()?.offered.as_ref()
    }

    pub(crate) fn sync_mut(&mut self, learner: ServerId) -> Option<&mut Synchronization> {
        self.servers.get_mut(&learner)?.sync.as_mut()
    }
}
