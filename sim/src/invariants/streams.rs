//! Invariants Z8 and Z15, checked on the packets that a leader sends to each learner.
//!
//! After the leader chooses DIFF, TRUNC or SNAP, it must send each transaction of its history once
//! and in order, and each COMMIT after its proposal. Checking the sender finds a gap whether the
//! learner rejects it or logs it. See ZOOKEEPER-962, 1154 and 4925.

use zablab_core::sorted::SortedMap;
use zablab_core::trace::{Event, SyncMode};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::shadow::ShadowState;
use super::{Invariant, ViolationLog};

/// Tracks the packets that each leader has sent to each learner.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct StreamChecker {
    by_pair: SortedMap<(ServerId, ServerId), LearnerStream>,
}

/// The last proposal and the last commit sent to one learner.
#[derive(Clone, Copy, Debug, Hash)]
struct LearnerStream {
    proposed: Zxid,
    committed: Zxid,
}

impl StreamChecker {
    /// Checks an event against the shadow state before the event.
    pub(super) fn on_event(
        &mut self,
        shadow_state: &ShadowState,
        id: ServerId,
        event: &Event,
        report: &mut ViolationLog,
    ) {
        match event {
            Event::SyncChosen { learner, peer_last, mode, to, .. } => {
                let from = if *mode == SyncMode::Diff { *peer_last } else { *to };
                self.by_pair
                    .insert((id, *learner), LearnerStream { proposed: from, committed: from });
            }
            Event::PacketSent { to, kind, zxid } => {
                self.check_packet(shadow_state, id, *to, *kind, *zxid, report)
            }
            Event::Proposed { zxid, .. } => check_proposal_epoch(shadow_state, id, *zxid, report),
            _ => {}
        }
    }

    fn check_packet(
        &mut self,
        shadow_state: &ShadowState,
        id: ServerId,
        to: ServerId,
        kind: PacketKind,
        zxid: Zxid,
        report: &mut ViolationLog,
    ) {
        let informs = matches!(kind, PacketKind::Inform | PacketKind::InformAndActivate);
        let proposes = informs || kind == PacketKind::Proposal;
        let commits = informs || matches!(kind, PacketKind::Commit | PacketKind::CommitAndActivate);
        let Some(stream) = self.by_pair.get_mut(&(id, to)).filter(|_| proposes || commits) else {
            return;
        };
        let before = shadow_state.predecessor(id, zxid);
        let has_hole = |last: Zxid| before.is_some_and(|before| before != last);
        if proposes {
            let last = std::mem::replace(&mut stream.proposed, zxid);
            if has_hole(last) {
                let why = format!(
                    "leader {id} skipped a proposal for learner {to}: sent {zxid:?} after {last:?}"
                );
                report.violation(Invariant::Z15, [id, to], why);
            }
        }
        if commits {
            let last = std::mem::replace(&mut stream.committed, zxid);
            if zxid > stream.proposed {
                let why =
                    format!("leader {id} sent learner {to} COMMIT {zxid:?} without its proposal");
                report.violation(Invariant::Z15, [id, to], why);
            } else if has_hole(last) {
                let why = format!(
                    "leader {id} skipped a COMMIT for learner {to}: sent {zxid:?} after {last:?}"
                );
                report.violation(Invariant::Z15, [id, to], why);
            }
        }
    }
}

/// Checks Z8: a leader proposes only zxids of its own epoch (ZOOKEEPER-1277).
fn check_proposal_epoch(
    shadow_state: &ShadowState,
    id: ServerId,
    zxid: Zxid,
    report: &mut ViolationLog,
) {
    let epoch = shadow_state.server(id).leading.as_ref().and_then(|leading| leading.epoch);
    if let Some(epoch) = epoch.filter(|epoch| *epoch != zxid.epoch()) {
        let why = format!("leader {id} of epoch {epoch} proposed {zxid:?}");
        report.violation(Invariant::Z8, [id], why);
    }
}
