//! Tracks which of a server's writes are durable, by sequence number.
//!
//! Each role queues the messages that must wait for a write under that write's sequence number. The
//! `peer` module handles failed writes. As in ZOOKEEPER-2307, an epoch is updated in memory only
//! after it is on disk.

use alloc::collections::VecDeque;

use crate::process::{Effect, Output};
use crate::storage::Write;
use crate::types::{Epoch, Epochs, WriteSeq, Zxid};

/// The progress of a server's ordered disk writes.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Durability {
    last_issued: WriteSeq,
    durable: WriteSeq,
    /// The effect of each write that is not durable yet.
    pending: VecDeque<(WriteSeq, Change)>,
    /// The durable acceptedEpoch and currentEpoch.
    epochs: Epochs,
    last_logged: Zxid,
    last_durable: Zxid,
}

#[derive(Clone, Copy, Debug, Hash)]
enum Change {
    /// Moves the end of the log to this zxid.
    Log(Zxid),
    Accepted(Epoch),
    Current(Epoch),
    /// Changes neither the log nor the epochs.
    Barrier,
}

impl Durability {
    /// Creates the tracker from the recovered state.
    pub(crate) fn new(epochs: Epochs, last_logged: Zxid) -> Durability {
        Durability {
            last_issued: WriteSeq(0),
            durable: WriteSeq(0),
            pending: VecDeque::new(),
            epochs,
            last_logged,
            last_durable: last_logged,
        }
    }

    /// Returns the durable acceptedEpoch and currentEpoch.
    pub(crate) fn epochs(&self) -> Epochs {
        self.epochs
    }

    /// Returns the last zxid submitted to the log.
    pub(crate) fn last_logged(&self) -> Zxid {
        self.last_logged
    }

    /// Returns the last durable zxid.
    pub(crate) fn last_durable(&self) -> Zxid {
        self.last_durable
    }

    /// Overrides the last logged zxid without writing anything. Used by injected bugs.
    pub(crate) fn set_last_logged(&mut self, zxid: Zxid) {
        self.last_logged = zxid;
    }

    /// Resets the end of the log to `zxid`, the position that a reload found on disk.
    pub(crate) fn reset_log_end(&mut self, zxid: Zxid) {
        self.last_logged = zxid;
        self.last_durable = zxid;
        for (_, change) in &mut self.pending {
            if let Change::Log(end) = change {
                *end = zxid;
            }
        }
    }

    /// Returns the sequence number of the most recent write.
    pub(crate) fn last_issued(&self) -> WriteSeq {
        self.last_issued
    }

    /// Returns whether all writes up to `ticket` are durable.
    pub(crate) fn is_durable(&self, ticket: WriteSeq) -> bool {
        ticket <= self.durable
    }

    /// Submits a write to the driver and returns its sequence number.
    pub(crate) fn persist(&mut self, write: Write, out: &mut Output<Effect>) -> WriteSeq {
        let change = match &write {
            Write::Append { zxid, .. } => Change::Log(*zxid),
            Write::Truncate { after } => Change::Log(*after),
            Write::InstallSnapshot { state } => Change::Log(state.last_zxid),
            Write::SetAcceptedEpoch(epoch) => Change::Accepted(*epoch),
            Write::SetCurrentEpoch(epoch) => Change::Current(*epoch),
            Write::SetNextConfig(_)
            | Write::SetConfig(_)
            | Write::SetCommitBound(_)
            | Write::SetDiverged(_) => Change::Barrier,
        };
        let ticket = self.next_seq(change);
        out.push(Effect::Persist { ticket, write });
        ticket
    }

    /// Requests a reload from disk after all earlier writes.
    pub(crate) fn reload(&mut self, out: &mut Output<Effect>) -> WriteSeq {
        let ticket = self.next_seq(Change::Barrier);
        out.push(Effect::Reload { ticket });
        ticket
    }

    /// Marks all writes up to `through` as durable.
    pub(crate) fn on_persisted(&mut self, through: WriteSeq) {
        assert!(through <= self.last_issued, "the driver reported a write that was never issued");
        self.durable = self.durable.max(through);

        while let Some((_, change)) = self.pending.pop_front_if(|(ticket, _)| *ticket <= through) {
            match change {
                Change::Log(zxid) => self.last_durable = zxid,
                Change::Accepted(epoch) => self.epochs.accepted = epoch,
                Change::Current(epoch) => self.epochs.current = epoch,
                Change::Barrier => {}
            }
        }
    }

    fn next_seq(&mut self, change: Change) -> WriteSeq {
        if let Change::Log(zxid) = change {
            self.last_logged = zxid;
        }
        self.last_issued = self.last_issued.next();
        self.pending.push_back((self.last_issued, change));
        self.last_issued
    }
}
