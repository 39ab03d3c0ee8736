//! Narrates the path of a request: forwarding, proposal, logging, ACK, commit and reply.

use zablab_core::trace::Event;
use zablab_core::txn::Txn;
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::Choice::{self, Omitted, Restated, Routine, Summary};
use crate::frames::frame::QuorumKind;
use crate::frames::sentence::{Commit, ErrorNumber, Operation, Sentence as S};
use crate::frames::step_context::StepContext;
use crate::simulation::ids::Host;
use crate::simulation::trace::{EventKind, TraceEvent};

fn is_committed(event: &Event) -> bool {
    matches!(event, Event::Committed { .. })
}

pub(super) fn requested(
    scene: &StepContext<'_>,
    sid: ServerId,
    session: SessionId,
    op: Operation,
) -> Choice {
    let host = Host::Server(sid);
    let to = scene.recipients(host, PacketKind::Request);
    if !to.is_empty() {
        return Summary(S::RequestForwarded { op, to });
    }

    let answers = |event: &Event| matches!(event, Event::Replied { error: 0, .. });
    if scene.has_event(host, &answers) && !scene.has_event(host, &is_committed) {
        Summary(S::RequestServed { op })
    } else if scene.has_event(host, &|event| matches!(event, Event::Proposed { .. })) {
        Omitted
    } else {
        Restated(S::Requested { op, session })
    }
}

/// Returns the error that a transaction records, if it is a rejected write or a failed `multi`.
pub(in crate::frames) fn recorded_error(
    scene: &StepContext<'_>,
    sid: ServerId,
    zxid: Zxid,
) -> Option<ErrorNumber> {
    let history = scene.world.node(sid)?.process()?.history();
    let newest_first = history.pending().iter().rev().chain(history.applied().iter().rev());
    let mut candidates = newest_first.take_while(|record| record.zxid() >= zxid);
    let parts = match &candidates.find(|record| record.zxid() == zxid)?.txn {
        Txn::Multi(parts) => &parts[..],
        txn => std::slice::from_ref(txn),
    };
    // The parts of a `multi` before the failing one have the code 0.
    parts.iter().find_map(|part| match *part {
        Txn::Error(code) if code != 0 => Some(ErrorNumber(code)),
        _ => None,
    })
}

pub(super) fn proposed(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid, op: i32) -> S {
    if let Some(error) = recorded_error(scene, sid, zxid) {
        return S::ProposedError { zxid, error };
    }
    let to = scene.recipients(Host::Server(sid), PacketKind::Proposal);
    let op = Operation(op, scene.path_of(sid, zxid));
    if to.is_empty() { S::ProposedAlone { zxid, op, to } } else { S::Proposed { zxid, op, to } }
}

pub(super) fn appended(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid) -> Choice {
    let is_proposal =
        |event: &Event| matches!(event, Event::PacketReceived { kind: PacketKind::Proposal, .. });
    let is_proposed = scene.has_event(Host::Server(sid), &is_proposal);
    if is_proposed { Summary(S::Logged { zxid }) } else { Omitted }
}

pub(super) fn synced(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid) -> Choice {
    let is_epoch_write = |event: &Event| {
        matches!(event, Event::AcceptedEpochSet { .. } | Event::CurrentEpochSet { .. })
    };
    let to = scene.recipients(Host::Server(sid), PacketKind::Ack);
    let is_up = |host: &Host| matches!(host, Host::Server(sid) if scene.up(*sid).is_some());
    // A server that has resumed can acknowledge on a connection that is closed already.
    let is_sent = scene.events.iter().any(|it| matches!(it.what, EventKind::MessageSent { .. }));
    if !is_sent || !to.iter().any(is_up) || scene.has_event(Host::Server(sid), &is_epoch_write) {
        return Omitted;
    }

    // Only an injected bug ignores the error.
    let is_disk_failure = |it: &TraceEvent| matches!(it.what, EventKind::DiskFailed { .. });
    if scene.has_failed_to_sync(sid, zxid) || scene.events.iter().any(is_disk_failure) {
        return Summary(S::AckSentUnwritten { zxid });
    }
    Summary(S::AckSent { zxid, to })
}

pub(super) fn acked(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid, by: ServerId) -> Choice {
    if scene.has_event(Host::Server(sid), &is_committed) {
        return Omitted;
    }

    let acks = scene.quorum_progress(sid, QuorumKind::Acks).filter(|acks| {
        // A count beside the ACK of a non-voter would seem to include it.
        let is_voter = acks.slots.iter().any(|slot| slot.sid == by);
        acks.zxid == Some(zxid) && is_voter && !scene.needs_joint_quorum(sid, zxid)
    });
    let is_done = scene.before.get(&sid).is_some_and(|before| before.last_applied >= zxid);
    let is_unwritten = scene.up(sid).is_some_and(|up| up.last_durable < zxid)
        || scene.has_failed_to_sync(sid, zxid);

    match (acks.map(|acks| acks.count()), by == sid) {
        (Some(quorum), true) if is_unwritten => Summary(S::OwnAckUnwritten { zxid, by, quorum }),
        (Some(quorum), true) => Summary(S::OwnAck { zxid, by, quorum }),
        (Some(quorum), false) => Summary(S::Ack { zxid, by, quorum }),
        (None, _) if is_done => Summary(S::AckLate { zxid, by }),
        (None, true) => Restated(S::AckQueuedOwn { zxid, by }),
        (None, false) => Restated(S::AckQueued { zxid, by }),
    }
}

pub(super) fn committed(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid) -> Choice {
    let host = Host::Server(sid);
    let last = scene.core_events(host).rev().find(|event| is_committed(event));
    if last != Some(&Event::Committed { zxid }) {
        // Narrate only the last of the transactions committed in this step.
        return Omitted;
    }
    if !scene.is_leader(sid) {
        return Summary(learner_commit(scene, sid, zxid));
    }
    if let Some(error) = recorded_error(scene, sid, zxid) {
        return Summary(S::CommittedError { zxid, error });
    }

    let to = scene.recipients(host, PacketKind::Commit);
    let by = scene.core_events(host).rev().find_map(|event| match event {
        Event::Acked { by, .. } => Some(*by),
        _ => None,
    });
    // The count of a reconfig does not apply to the proposals that commit behind it.
    let follows_reconfig = scene.has_event(
        host,
        &|event| matches!(event, Event::ConfigActivated { version } if *version < zxid),
    );

    match (scene.majority(sid, QuorumKind::Acks), by) {
        (Some(quorum), Some(by)) if !to.is_empty() && !follows_reconfig => {
            let commit = Commit { zxid, by, disks: scene.durable_replicas(zxid).count, to, quorum };
            Summary(if commit.disks < commit.quorum.have {
                // A faulty disk or an injected bug acknowledged a write that is not durable.
                S::CommittedUnwritten { commit }
            } else if by == sid {
                S::CommittedByOwnAck { commit }
            } else {
                S::Committed { commit }
            })
        }
        _ => Restated(S::CommittedUncounted { zxid }),
    }
}

/// Narrates that a learner has learned of a commit and applied it.
fn learner_commit(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid) -> S {
    let applied = scene.core_events(Host::Server(sid)).find_map(|event| match event {
        Event::Applied { zxid: of, op, error: 0, .. } if *of == zxid => Some(*op),
        _ => None,
    });
    match applied {
        Some(op) => S::CommitApplied { zxid, op: Operation(op, scene.path_of(sid, zxid)) },
        None => S::CommitLearned { zxid },
    }
}

pub(super) fn applied(
    scene: &StepContext<'_>,
    sid: ServerId,
    zxid: Zxid,
    op: i32,
    error: i32,
) -> Choice {
    match error {
        0 if scene.has_event(Host::Server(sid), &is_committed) => Omitted,
        0 => Routine(S::Applied { zxid, op: Operation(op, None) }),
        _ => Restated(S::AppliedError { zxid, error: ErrorNumber(error) }),
    }
}

pub(super) fn replied(
    scene: &StepContext<'_>,
    sid: ServerId,
    session: SessionId,
    op: i32,
    error: i32,
) -> Choice {
    let host = Host::Server(sid);
    let op = Operation(op, None);
    match error {
        0 if scene.has_event(host, &is_committed) => Summary(S::Replied),
        0 if scene.has_event(host, &|event| matches!(event, Event::Requested { .. })) => Omitted,
        0 => Restated(S::RepliedOk { op, session }),
        _ => Restated(S::RepliedError { op, session, error: ErrorNumber(error) }),
    }
}
