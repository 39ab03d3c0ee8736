//! Identifies the messages and the log record involved in an invariant violation.
//!
//! The frame builder keeps no message history, so a message is identified by a pattern: it is the
//! last matching one up to the violation.

use zablab_core::trace::Event;
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::frame::{ViolationFrame, ViolationMessage};
use super::message_decoder::packet_name;
use crate::invariants::{Invariant, Violation};

/// Builds the frame of a violation.
pub(super) fn violation_frame(violation: &Violation) -> ViolationFrame {
    let witnesses = match violation.shown_by.as_deref() {
        Some((sid, event)) => messages(violation.invariant, *sid, event),
        None => Vec::new(),
    };
    ViolationFrame {
        invariant: violation.invariant.id().to_owned(),
        message: violation.explanation.clone(),
        servers: violation.servers.clone(),
        witnesses,
        // `(e,0)` is not a log record.
        record: subject_of(violation).filter(|zxid| zxid.counter() != 0),
    }
}

/// Returns the transaction that a violation is about.
pub(super) fn subject_of(violation: &Violation) -> Option<Zxid> {
    let event = violation.shown_by.as_deref().map(|(_, event)| event);
    violation.record.or(event.and_then(event_zxid))
}

fn messages(invariant: Invariant, sid: ServerId, event: &Event) -> Vec<ViolationMessage> {
    use Invariant::{L1, L2, L4, L5, L8};
    let is = if matches!(invariant, L1 | L2 | L4 | L5) { "early" } else { "wrong" };
    let sent =
        |kind: &str, to, zxid| ViolationMessage { is, kind: kind.to_owned(), from: sid, to, zxid };
    let one = match *event {
        Event::PacketSent { to, kind, zxid } => {
            let mut both = vec![sent(&packet_name(kind), Some(to), Some(zxid))];
            if let Some((kind, zxid)) = request_for_reply(kind, zxid) {
                let kind = packet_name(kind);
                both.push(ViolationMessage { is: "asked", kind, from: to, to: Some(sid), zxid });
            }
            return both;
        }
        Event::Committed { zxid } if invariant == L5 => sent("COMMIT", None, Some(zxid)),
        Event::VoteChanged { vote, .. } if invariant == L8 => {
            sent("NOTIFICATION", None, Some(vote.zxid))
        }
        Event::BallotBegun { .. } => sent("PREPARE", None, None),
        Event::PromiseGiven { to, .. } => {
            ViolationMessage { is: "early", ..sent("PROMISE", Some(to), None) }
        }
        Event::ValueProposed { .. } => sent("ACCEPT", None, None),
        _ => return Vec::new(),
    };
    vec![one]
}

/// Returns the kind and zxid of the packet that this packet replies to.
fn request_for_reply(kind: PacketKind, zxid: Zxid) -> Option<(PacketKind, Option<Zxid>)> {
    match kind {
        PacketKind::AckEpoch => Some((PacketKind::LeaderInfo, None)),
        PacketKind::Ack if zxid.counter() == 0 => Some((PacketKind::NewLeader, Some(zxid))),
        PacketKind::Ack => Some((PacketKind::Proposal, Some(zxid))),
        _ => None,
    }
}

/// Returns the zxid of the transaction that an event refers to.
fn event_zxid(event: &Event) -> Option<Zxid> {
    match *event {
        Event::PacketSent {
            kind: PacketKind::Ack | PacketKind::Proposal | PacketKind::Commit | PacketKind::Inform,
            zxid,
            ..
        }
        | Event::Proposed { zxid, .. }
        | Event::Acked { zxid, .. }
        | Event::Committed { zxid }
        | Event::Applied { zxid, .. } => Some(zxid),
        _ => None,
    }
}
