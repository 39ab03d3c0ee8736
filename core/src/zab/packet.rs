//! Constructors for quorum packets, and the function that sends them.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use bytes::Bytes;

use crate::config::Ensemble;
use crate::process::Effect;
use crate::request::Request;
use crate::server::Context;
use crate::trace::{Event, RoleExitReason, SyncMode};
use crate::txn::LogRecord;
use crate::types::{ConnId, Epoch, ServerId, Zxid};
use crate::wire::quorum::{
    AckEpoch, LeaderInfo, LearnerInfo, PROTOCOL_VERSION, PacketKind, PingData, QuorumPacket,
    RevalidateReply, RevalidateRequest,
};
use crate::wire::txn;

impl Context<'_> {
    /// Sends a packet and records a trace event. Returns the encoded size in bytes.
    pub(super) fn send(&mut self, conn: ConnId, to: ServerId, packet: &QuorumPacket) -> u64 {
        self.event(|| Event::PacketSent { to, kind: packet.kind, zxid: packet.zxid });
        let message = packet.to_message();
        let bytes = message.size() as u64;
        self.push(Effect::Send { conn, message });
        bytes
    }

    /// Sends a client request to the leader as REQUEST, and records a trace event.
    pub(super) fn forward(&mut self, conn: ConnId, to: ServerId, request: &Request) {
        self.event(|| Event::PacketSent {
            to,
            kind: PacketKind::Request,
            zxid: QuorumPacket::NO_ZXID,
        });
        self.push(Effect::Send { conn, message: request.to_message() });
    }
}

/// Formats a packet's type, zxid and size for the log.
pub(crate) fn describe(packet: &QuorumPacket) -> String {
    let kind = format!("{:?}", packet.kind).to_ascii_uppercase();
    let len = packet.data.as_ref().map_or(0, Bytes::len);
    format!("{kind} with zxid {} and {len} bytes of data", packet.zxid)
}

fn without_data(kind: PacketKind, zxid: Zxid) -> QuorumPacket {
    QuorumPacket { kind, zxid, data: None, auth: None }
}

fn with_data(kind: PacketKind, zxid: Zxid, data: Bytes) -> QuorumPacket {
    QuorumPacket { kind, zxid, data: Some(data), auth: None }
}

/// Builds FOLLOWERINFO or OBSERVERINFO with the learner's server id and acceptedEpoch.
///
/// The `authinfo` list is empty. ZooKeeper leaves it null and never reads it here, which
/// [`is_from_zookeeper`] relies on.
pub(crate) fn learner_info(kind: PacketKind, accepted: Epoch, info: &LearnerInfo) -> QuorumPacket {
    QuorumPacket {
        auth: Some(Vec::new()),
        ..with_data(kind, Zxid::new(accepted, 0), info.encode())
    }
}

/// Returns whether a FOLLOWERINFO or OBSERVERINFO may come from ZooKeeper. Its followers ignore
/// INFORM, and 3.8.0 drops the connection if a proposal that preceded NEWLEADER is committed before
/// UPTODATE (ZOOKEEPER-4394).
pub(crate) fn is_from_zookeeper(learner_info: &QuorumPacket) -> bool {
    learner_info.auth.is_none()
}

/// Returns an encoding of `packet` that every ZooKeeper version applies correctly, or `None` if the
/// packet needs no change.
pub(crate) fn encode_for_zookeeper(packet: &QuorumPacket) -> Option<QuorumPacket> {
    if !matches!(packet.kind, PacketKind::Proposal | PacketKind::Inform) {
        return None;
    }
    let data = txn::without_create2_parts(packet.data.as_ref()?)?;
    Some(with_data(packet.kind, packet.zxid, data))
}

/// Builds LEADERINFO, which proposes a new epoch.
pub(crate) fn leader_info(epoch: Epoch) -> QuorumPacket {
    with_data(
        PacketKind::LeaderInfo,
        Zxid::new(epoch, 0),
        LeaderInfo { protocol_version: PROTOCOL_VERSION }.encode(),
    )
}

/// Builds ACKEPOCH with the learner's last zxid and currentEpoch. `None` means that the learner had
/// already accepted the epoch and must not be counted again.
pub(crate) fn ack_epoch(current_epoch: Option<Epoch>, last_logged: Zxid) -> QuorumPacket {
    with_data(PacketKind::AckEpoch, last_logged, AckEpoch { current_epoch }.encode())
}

/// Builds DIFF, TRUNC or SNAP.
pub(crate) fn sync_header(mode: SyncMode, to: Zxid) -> QuorumPacket {
    let kind = match mode {
        SyncMode::Diff => PacketKind::Diff,
        SyncMode::Trunc => PacketKind::Trunc,
        SyncMode::Snap => PacketKind::Snap,
    };
    without_data(kind, to)
}

/// Builds NEWLEADER, which marks the end of the initial history.
pub(crate) fn new_leader(epoch: Epoch, ensemble: &Ensemble) -> QuorumPacket {
    let config = Bytes::from(ensemble.to_text());
    with_data(PacketKind::NewLeader, Zxid::new(epoch, 0), config)
}

/// Builds UPTODATE, which allows the learner to serve clients.
pub(crate) fn up_to_date() -> QuorumPacket {
    without_data(PacketKind::UpToDate, QuorumPacket::NO_ZXID)
}

/// Builds a PROPOSAL for a transaction.
pub(crate) fn proposal(record: &LogRecord) -> QuorumPacket {
    with_data(PacketKind::Proposal, record.zxid(), record.encoded.clone())
}

/// Builds INFORM, which delivers a committed transaction to observers.
pub(crate) fn inform(zxid: Zxid, encoded: Bytes) -> QuorumPacket {
    with_data(PacketKind::Inform, zxid, encoded)
}

/// Builds an ACK for a proposal, or with `(e,0)` for NEWLEADER and UPTODATE.
pub(crate) fn ack(zxid: Zxid) -> QuorumPacket {
    without_data(PacketKind::Ack, zxid)
}

/// Builds a COMMIT for a proposal that a quorum has acknowledged.
pub(crate) fn commit(zxid: Zxid) -> QuorumPacket {
    without_data(PacketKind::Commit, zxid)
}

/// Builds COMMITANDACTIVATE, which commits a reconfiguration and names the designated leader.
pub(crate) fn commit_and_activate(zxid: Zxid, designated: ServerId) -> QuorumPacket {
    let data = Bytes::copy_from_slice(&designated.0.to_be_bytes());
    with_data(PacketKind::CommitAndActivate, zxid, data)
}

/// Builds INFORMANDACTIVATE, which delivers a committed reconfiguration to observers.
pub(crate) fn inform_and_activate(
    zxid: Zxid,
    encoded: &Bytes,
    designated: ServerId,
) -> QuorumPacket {
    let data = [&designated.0.to_be_bytes()[..], encoded].concat();
    with_data(PacketKind::InformAndActivate, zxid, Bytes::from(data))
}

/// Returns the designated leader in a COMMITANDACTIVATE or INFORMANDACTIVATE packet.
///
/// # Errors
/// `ProtocolError` if the packet contains no server id.
pub(crate) fn designated_leader(packet: &QuorumPacket) -> Result<ServerId, RoleExitReason> {
    let data = packet.data.as_deref().unwrap_or_default();
    let sid = data.first_chunk::<8>().ok_or(RoleExitReason::ProtocolError)?;
    Ok(ServerId(i64::from_be_bytes(*sid)))
}

/// Splits INFORMANDACTIVATE into the designated leader and a plain INFORM.
///
/// # Errors
/// `ProtocolError` if the packet is too short.
pub(crate) fn split_inform(
    packet: &QuorumPacket,
) -> Result<(ServerId, QuorumPacket), RoleExitReason> {
    let designated = designated_leader(packet)?;
    let record = packet.data.as_ref().map(|data| data.slice(size_of::<i64>()..));
    let inform = QuorumPacket { kind: PacketKind::Inform, data: record, ..packet.clone() };
    Ok((designated, inform))
}

/// Builds the leader's PING.
pub(crate) fn ping(last_proposed: Zxid) -> QuorumPacket {
    without_data(PacketKind::Ping, last_proposed)
}

/// Builds a learner's ping reply, which echoes the zxid and lists the touched sessions.
pub(crate) fn ping_reply(zxid: Zxid, touched: PingData) -> QuorumPacket {
    with_data(PacketKind::Ping, zxid, touched.encode())
}

/// Builds REVALIDATE, which asks the leader whether a session is still valid.
pub(crate) fn revalidate(request: &RevalidateRequest) -> QuorumPacket {
    with_data(PacketKind::Revalidate, QuorumPacket::NO_ZXID, request.encode())
}

/// Builds the leader's reply to REVALIDATE.
pub(crate) fn revalidate_reply(reply: &RevalidateReply) -> QuorumPacket {
    with_data(PacketKind::Revalidate, QuorumPacket::NO_ZXID, reply.encode())
}

/// Builds SYNC, which the leader sends after all commits that preceded the sync request.
pub(crate) fn sync() -> QuorumPacket {
    without_data(PacketKind::Sync, Zxid::ZERO)
}
