//! What a leader says of the history, how it is logged, and what is acknowledged of it.

use alloc::collections::VecDeque;

use super::Link;
use crate::server::Turn;
use crate::server::members::brought_by;
use crate::trace::Leave;
use crate::txn::{LogRecord, Txn};
use crate::types::{ServerId, Ticket, Zxid};
use crate::wire::quorum::{PacketKind, QuorumPacket};
use crate::wire::txn;
use crate::zab::packet;

/// What one packet says: a transaction was proposed, or committed, or both (INFORM).
#[derive(Clone, Debug)]
pub(super) struct News {
    pub(super) proposed: Option<LogRecord>,
    pub(super) committed: Option<Commit>,
}

/// A transaction is committed.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Commit {
    pub(super) zxid: Zxid,
    /// Who leads by the configuration that it brings, if it brings one.
    pub(super) designated: Option<ServerId>,
}

impl News {
    /// Whether packets of this kind say something of it: PROPOSAL, INFORM and COMMIT.
    pub(super) fn is_in(kind: PacketKind) -> bool {
        matches!(
            kind,
            PacketKind::Proposal
                | PacketKind::Commit
                | PacketKind::CommitAndActivate
                | PacketKind::Inform
                | PacketKind::InformAndActivate
        )
    }

    /// From a packet of such a kind.
    pub(super) fn read(packet: &QuorumPacket) -> Result<News, Leave> {
        let zxid = packet.zxid;
        let committed = |designated| Some(Commit { zxid, designated });
        Ok(match packet.kind {
            PacketKind::Proposal => News { proposed: Some(record_of(packet)?), committed: None },
            PacketKind::Commit => News { proposed: None, committed: committed(None) },
            PacketKind::CommitAndActivate => {
                let designated = packet::designated_of(packet)?;
                News { proposed: None, committed: committed(Some(designated)) }
            }
            PacketKind::Inform => {
                News { proposed: Some(record_of(packet)?), committed: committed(None) }
            }
            PacketKind::InformAndActivate => {
                let (designated, inform) = packet::split_inform(packet)?;
                let proposed = Some(record_of(&inform)?);
                News { proposed, committed: committed(Some(designated)) }
            }
            _ => return Err(Leave::ProtocolError),
        })
    }
}

/// The transaction in a PROPOSAL or INFORM.
pub(super) fn record_of(packet: &QuorumPacket) -> Result<LogRecord, Leave> {
    let data = packet.require_data().map_err(|_| Leave::ProtocolError)?;
    let record = txn::decode(data).map_err(|_| Leave::ProtocolError)?;
    if record.zxid() == packet.zxid { Ok(record) } else { Err(Leave::ProtocolError) }
}

/// Takes note of a transaction that is held aside. Each directly follows the one before it
/// (ZOOKEEPER-4925).
pub(super) fn check_next(last: &mut Zxid, record: &LogRecord) -> Result<(), Leave> {
    if !record.zxid().follows(*last) {
        return Err(Leave::ProtocolError);
    }
    *last = record.zxid();
    Ok(())
}

/// Logs what follows the log, as an observer does with what is already committed.
pub(super) fn log(turn: &mut Turn, record: LogRecord) -> Result<Ticket, Leave> {
    // Only a standalone server overflows the counter; a leader never does.
    if !record.zxid().follows(turn.store.last_logged()) || record.zxid().counter() == 0 {
        return Err(Leave::ProtocolError);
    }
    turn.count_proposal(record.encoded.len());
    Ok(turn.append(record))
}

/// ACKs of proposals that wait for their writes, in order.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Acks {
    waiting: VecDeque<(Ticket, Zxid)>,
}

impl Acks {
    /// Logs a proposal; its ACK waits for the disk, and so for the configuration in front of it.
    pub(super) fn log(
        &mut self,
        turn: &mut Turn,
        leader: Link,
        record: LogRecord,
    ) -> Result<(), Leave> {
        // An ACK promises that this server counts by the proposed configuration too.
        let is_reconfig = matches!(record.txn, Txn::SetData { reconfig: true, .. });
        if is_reconfig && turn.config.rules.reconfig && brought_by(&record).is_none() {
            return Err(Leave::ProtocolError);
        }
        turn.see_config_of(&record);
        let zxid = record.zxid();
        let ticket = log(turn, record)?;
        if turn.policy.ack_waits_for_sync {
            self.give(turn, leader, ticket, zxid);
        } else {
            leader.send(turn, &packet::ack(zxid));
        }
        Ok(())
    }

    /// Acknowledges a transaction as soon as the write of this ticket is durable.
    pub(super) fn give(&mut self, turn: &mut Turn, leader: Link, ticket: Ticket, zxid: Zxid) {
        self.waiting.push_back((ticket, zxid));
        self.release(turn, leader);
    }

    /// Writes became durable.
    pub(super) fn release(&mut self, turn: &mut Turn, leader: Link) {
        while let Some((_, zxid)) =
            self.waiting.pop_front_if(|(ticket, _)| turn.store.is_durable(*ticket))
        {
            turn.store.must_be_durable(zxid);
            leader.send(turn, &packet::ack(zxid));
        }
    }
}
