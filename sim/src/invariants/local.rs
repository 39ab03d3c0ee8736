//! Invariants L1 to L9: the durability ordering rules of each individual server. They fail before
//! any global invariant does.
//!
//! Each packet is checked against its sender's durable state when it is sent. Every class
//! of real Zab bug in the last ten years violates one of these rules first. L10 (queue bounds) is
//! not checked. See ZOOKEEPER-1291, 2307, 2845, 3911, 4643 and 4646.

use std::fmt::Display;

use zablab_core::config::ElectionAlg;
use zablab_core::trace::{Event, VoteReason};
use zablab_core::types::{Epoch, ServerId, Zxid};
use zablab_core::wire::election::Vote;
use zablab_core::wire::quorum::{PacketKind, QuorumPacket};

use super::histories::History;
use super::shadow::{DurableChange, LearnerShadow, ShadowState};
use super::{Invariant, ViolationLog};

/// Checks an event against the shadow state before the event.
pub(super) fn on_event(
    shadow_state: &ShadowState,
    id: ServerId,
    event: &Event,
    report: &mut ViolationLog,
) {
    match event {
        Event::PacketSent { to, kind, zxid } => {
            check_sent_packet(shadow_state, id, *to, *kind, *zxid, report)
        }
        // Check only the first vote of a round. Later the server may harmlessly adopt a peer's
        // stale vote that names it with a zxid from before a truncation.
        Event::VoteChanged { vote, reason: VoteReason::OwnVote } if vote.leader == id => {
            check_own_vote(shadow_state, id, *vote, report);
        }
        Event::Acked { zxid, by } if *by == id && zxid.counter() == 0 => {
            let to = &"itself";
            check_newleader_ack_durable(shadow_state, id, Some(id), zxid.epoch(), to, report);
        }
        Event::Acked { zxid, by } if *by == id => {
            check_ack_durable(shadow_state, id, &"itself", *zxid, report)
        }
        Event::Committed { zxid } => check_commit_has_quorum(shadow_state, id, *zxid, report),
        Event::ElectionStarted { .. } => check_no_pending_writes(shadow_state, id, report),
        _ => {}
    }
}

/// Checks L3 at startup, because the order of writes within a batch is visible only after a crash.
pub(super) fn check_start(shadow_state: &ShadowState, id: ServerId, report: &mut ViolationLog) {
    let server = shadow_state.server(id);
    let Some(adopting) = server.adopting else { return };
    let disk = server.durable;
    if disk.epochs.current == adopting.epoch {
        check_has_initial_history(shadow_state, id, adopting, disk.history, report);
    }
}

/// Checks L9: no log write is pending when an election starts (ZOOKEEPER-4712, 4541).
fn check_no_pending_writes(shadow_state: &ShadowState, id: ServerId, report: &mut ViolationLog) {
    let server = shadow_state.server(id);
    let durable = server.durable.history;
    let issued = server.state_after_issued_writes().history;
    if durable != issued {
        let last = shadow_state.histories.last(issued);
        let why = format!(
            "server {id} started an election while log writes up to {last:?} from its previous \
             role were pending"
        );
        report.violation_at(Invariant::L9, &[id], last, why);
    }
}

fn check_sent_packet(
    shadow_state: &ShadowState,
    id: ServerId,
    to: ServerId,
    kind: PacketKind,
    zxid: Zxid,
    report: &mut ViolationLog,
) {
    let following = shadow_state.server(id).following;
    match kind {
        PacketKind::LeaderInfo => {
            check_promise_durable(shadow_state, id, zxid.epoch(), "LEADERINFO", report)
        }
        PacketKind::AckEpoch => {
            if let Some(following) = following {
                check_promise_durable(shadow_state, id, following.epoch, "ACKEPOCH", report);
            }
            check_promise_kept(shadow_state, id, "ACKEPOCH", report);
            check_reported_zxid(shadow_state, id, zxid, report);
        }
        PacketKind::Ack if zxid.counter() == 0 => {
            check_promise_kept(shadow_state, id, "ACK", report);
            let leader = following.map(|following| following.leader);
            check_newleader_ack_durable(shadow_state, id, leader, zxid.epoch(), &to, report);
        }
        PacketKind::Ack => {
            check_promise_kept(shadow_state, id, "ACK", report);
            check_ack_durable(shadow_state, id, &to, zxid, report);
        }
        PacketKind::Commit
        | PacketKind::CommitAndActivate
        | PacketKind::Inform
        | PacketKind::InformAndActivate => check_commit_sent(shadow_state, id, to, zxid, report),
        PacketKind::Request
        | PacketKind::Proposal
        | PacketKind::Ping
        | PacketKind::Revalidate
        | PacketKind::Sync
        | PacketKind::NewLeader
        | PacketKind::FollowerInfo
        | PacketKind::UpToDate
        | PacketKind::Diff
        | PacketKind::Trunc
        | PacketKind::Snap
        | PacketKind::ObserverInfo => {}
    }
}

/// Checks L1: acceptedEpoch is durable before LEADERINFO or ACKEPOCH is sent (ZOOKEEPER-1291).
fn check_promise_durable(
    shadow_state: &ShadowState,
    id: ServerId,
    epoch: Epoch,
    packet: &str,
    report: &mut ViolationLog,
) {
    let have = shadow_state.server(id).durable.epochs.accepted;
    if have < epoch {
        let why = format!(
            "server {id} sent {packet} for epoch {epoch} before its acceptedEpoch was durable \
             (on disk: {have})"
        );
        report.violation(Invariant::L1, [id], why);
    }
}

/// Checks L2: the epoch and its initial history are durable before NEWLEADER is acknowledged
/// (ZOOKEEPER-3911, 4646).
fn check_newleader_ack_durable(
    shadow_state: &ShadowState,
    id: ServerId,
    leader: Option<ServerId>,
    epoch: Epoch,
    to: &dyn Display,
    report: &mut ViolationLog,
) {
    let disk = shadow_state.server(id).durable;
    let histories = &shadow_state.histories;
    let initial = leader.and_then(|leader| shadow_state.initial(leader, epoch));
    let missing = initial.filter(|initial| !histories.is_prefix(*initial, disk.history));
    let missing = missing.map(|initial| histories.last(initial));

    if disk.epochs.current < epoch {
        let have = disk.epochs.current;
        let why = format!(
            "server {id} acknowledged NEWLEADER of epoch {epoch} to {to} before its currentEpoch \
             was durable (on disk: {have})"
        );
        report.add(Invariant::L2, &[id], missing, why);
    }

    if let Some(need) = missing {
        let have = histories.last(disk.history);
        let why = format!(
            "server {id} acknowledged NEWLEADER of epoch {epoch} to {to} before the epoch's \
             history up to {need:?} was durable (last durable zxid: {have:?})"
        );
        report.violation_at(Invariant::L2, &[id], need, why);
    }
}

/// Checks L4: a transaction is durable before it is acknowledged.
fn check_ack_durable(
    shadow_state: &ShadowState,
    id: ServerId,
    to: &dyn Display,
    zxid: Zxid,
    report: &mut ViolationLog,
) {
    let history = shadow_state.server(id).durable.history;
    if shadow_state.histories.prefix_through(history, zxid).is_none() {
        let have = shadow_state.histories.last(history);
        let why = format!(
            "server {id} acknowledged {zxid:?} to {to} before its log record was durable (last \
             durable zxid: {have:?})"
        );
        report.violation(Invariant::L4, [id], why);
    }
}

/// Checks L5 when the leader commits. ACKs arrive in log order, so each one also covers all earlier
/// transactions.
fn check_commit_has_quorum(
    shadow_state: &ShadowState,
    id: ServerId,
    zxid: Zxid,
    report: &mut ViolationLog,
) {
    let Some(leading) = &shadow_state.server(id).leading else {
        return;
    };
    let acked = leading.acked.iter().filter(|(_, last)| **last >= zxid).map(|(server, _)| *server);
    if !shadow_state.is_commit_quorum(id, zxid, acked.clone()) {
        let acked: Vec<ServerId> = acked.collect();
        let voters = shadow_state.quorums_of(id).voters().len();
        let why = format!(
            "leader {id} committed {zxid:?} before a quorum of {voters} voters acknowledged it \
             (only {acked:?} did)"
        );
        report.violation(Invariant::L5, [id], why);
    }

    let Some(history) = shadow_state.log_prefix_through(id, zxid) else {
        return;
    };
    let before = shadow_state.histories.parent(history);
    if !shadow_state.is_committed(before)
        && shadow_state.histories.is_prefix(shadow_state.committed(), before)
    {
        let before = shadow_state.histories.last(before);
        let why = format!("leader {id} committed {zxid:?} before its predecessor {before:?}");
        report.violation(Invariant::L5, [id], why);
    }
}

/// Checks L5 when the leader sends a COMMIT. COMMITs of older epochs are sent during
/// synchronization and are exempt.
fn check_commit_sent(
    shadow_state: &ShadowState,
    id: ServerId,
    to: ServerId,
    zxid: Zxid,
    report: &mut ViolationLog,
) {
    let Some(leading) = &shadow_state.server(id).leading else {
        return;
    };
    if leading.epoch != Some(zxid.epoch()) {
        return;
    }
    let order = shadow_state.committed();
    let problem = match shadow_state.log_prefix_through(id, zxid) {
        Some(history) if shadow_state.is_committed(history) => return,
        Some(history) if !shadow_state.histories.is_prefix(order, history) => {
            "in a history that diverges from the committed order"
        }
        _ => "before committing locally",
    };
    let why = format!("leader {id} sent COMMIT of {zxid:?} to {to} {problem}");
    report.violation(Invariant::L5, [id, to], why);
}

/// Checks L7: a server sends no ACK to a leader whose epoch is below its acceptedEpoch.
fn check_promise_kept(
    shadow_state: &ShadowState,
    id: ServerId,
    packet: &str,
    report: &mut ViolationLog,
) {
    let server = shadow_state.server(id);
    let Some(following) = server.following else {
        return;
    };
    let promised = server.promised;
    if following.epoch < promised {
        let leader = following.leader;
        let epoch = following.epoch;
        let why = format!(
            "server {id} sent {packet} to leader {leader} of epoch {epoch} \
             after accepting epoch {promised}"
        );
        report.violation(Invariant::L7, [id, leader], why);
    }
}

/// Checks L8: ACKEPOCH reports the last zxid of the log (ZOOKEEPER-2355, 2845, 3642).
fn check_reported_zxid(
    shadow_state: &ShadowState,
    id: ServerId,
    zxid: Zxid,
    report: &mut ViolationLog,
) {
    let disk =
        shadow_state.histories.last(shadow_state.server(id).state_after_issued_writes().history);
    // The zxid -1 requests a snapshot.
    if shadow_state.histories.last_transaction(zxid) != disk && zxid != QuorumPacket::NO_ZXID {
        let why = format!(
            "server {id} reported {zxid:?} as its last transaction in ACKEPOCH, \
             but its log ends with {disk:?}"
        );
        report.violation_at(Invariant::L8, &[id], disk, why);
    }
}

/// Checks L8: a server's vote for itself matches its disk.
fn check_own_vote(shadow_state: &ShadowState, id: ServerId, vote: Vote, report: &mut ViolationLog) {
    let disk = shadow_state.server(id).state_after_issued_writes();
    let last = shadow_state.histories.last(disk.history);
    // The legacy algorithms do not include the epoch in a vote.
    let epoch_is_true =
        shadow_state.election != ElectionAlg::Fast || vote.peer_epoch == disk.epochs.current;
    if shadow_state.histories.last_transaction(vote.zxid) != last || !epoch_is_true {
        let zxid = vote.zxid;
        let epoch = vote.peer_epoch;
        let current = disk.epochs.current;
        let why = format!(
            "server {id} voted for itself with {zxid:?} in epoch {epoch}, \
             but its disk has {last:?} in epoch {current}"
        );
        report.violation_at(Invariant::L8, &[id], last, why);
    }
}

/// Checks L3 and L6 for a change that has just become durable.
pub(super) fn check_durable_change(
    shadow_state: &ShadowState,
    id: ServerId,
    change: DurableChange,
    report: &mut ViolationLog,
) {
    let before = change.before.epochs;
    let after = change.after.epochs;
    for (file, old, new) in [
        ("acceptedEpoch", before.accepted, after.accepted),
        ("currentEpoch", before.current, after.current),
    ] {
        if new < old {
            let why = format!("server {id} decreased {file} from {old} to {new}");
            report.violation(Invariant::L6, [id], why);
        }
    }

    if after.current > after.accepted {
        let current = after.current;
        let accepted = after.accepted;
        let why = format!(
            "server {id} wrote currentEpoch {current}, which exceeds its durable acceptedEpoch \
             {accepted}"
        );
        report.violation(Invariant::L6, [id], why);
    }

    check_log_within_accepted_epoch(shadow_state, id, change, report);
    if before.current != after.current {
        check_epoch_after_history(shadow_state, id, change, report);
    }
}

/// Checks L6 for the log. L3 makes a late follower log transactions of the new epoch before it
/// writes `currentEpoch`, so the log is bounded by `acceptedEpoch` instead.
fn check_log_within_accepted_epoch(
    shadow_state: &ShadowState,
    id: ServerId,
    change: DurableChange,
    report: &mut ViolationLog,
) {
    let last = shadow_state.histories.last(change.after.history);
    let accepted = change.after.epochs.accepted;
    if change.before.history != change.after.history && last.epoch() > accepted {
        let why =
            format!("server {id} logged {last:?}, but its durable acceptedEpoch is {accepted}");
        report.violation(Invariant::L6, [id], why);
    }
}

/// Checks L3: an epoch's history is durable before its currentEpoch (ZOOKEEPER-4643, 1282).
fn check_epoch_after_history(
    shadow_state: &ShadowState,
    id: ServerId,
    change: DurableChange,
    report: &mut ViolationLog,
) {
    let Some(following) = shadow_state.server(id).following else {
        return;
    };
    let epoch = change.after.epochs.current;
    if following.epoch != epoch {
        return;
    }
    check_has_initial_history(shadow_state, id, following, change.after.history, report);
}

fn check_has_initial_history(
    shadow_state: &ShadowState,
    id: ServerId,
    following: LearnerShadow,
    history: History,
    report: &mut ViolationLog,
) {
    let epoch = following.epoch;
    let Some(initial) = shadow_state.initial(following.leader, epoch) else {
        return;
    };
    if !shadow_state.histories.is_prefix(initial, history) {
        let need = shadow_state.histories.last(initial);
        let have = shadow_state.histories.last(history);
        let why = format!(
            "server {id} wrote currentEpoch {epoch} before the epoch's history up to {need:?} \
             was durable (last durable zxid: {have:?})"
        );
        report.violation_at(Invariant::L3, &[id, following.leader], need, why);
    }
}
