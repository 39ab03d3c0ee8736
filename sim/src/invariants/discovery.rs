//! The two rules of discovery on which invariant Z2 rests. Checked from revision 3 on.
//!
//! A leader proposes an epoch that a quorum has not accepted yet, and begins it only once a quorum
//! has promised it. Two leaders share an epoch only if such a rule is broken with a rare timing, so
//! the rules are checked directly. A leader that counts quorums wrongly is left to E3 and L5.

use zablab_core::sorted::SortedMap;
use zablab_core::trace::Event;
use zablab_core::types::{Epoch, ServerId};
use zablab_core::wire::quorum::PacketKind;

use super::broadcast::BroadcastChecker;
use super::shadow::ShadowState;
use super::{Invariant, ViolationLog};

/// The state of one leader's discovery.
#[derive(Clone, Debug, Default)]
struct Discovery {
    /// The acceptedEpoch that each follower reported in FOLLOWERINFO.
    reported: SortedMap<ServerId, Epoch>,
    /// True if a quorum had reported when the leader proposed its epoch.
    heard_quorum: bool,
}

/// Tracks each server's discovery since its last change of role.
#[derive(Clone, Debug, Default)]
pub(super) struct DiscoveryChecker {
    leaders: SortedMap<ServerId, Discovery>,
}

impl DiscoveryChecker {
    /// Checks an event against the shadow state before the event.
    pub(super) fn on_event(
        &mut self,
        shadow_state: &ShadowState,
        broadcast: &BroadcastChecker,
        id: ServerId,
        event: &Event,
        report: &mut ViolationLog,
    ) {
        // The promises of excluded servers, and those before a recording began, are unknown.
        let is_known =
            !shadow_state.files_differ && shadow_state.excluded.is_empty() && !report.is_recording;

        match *event {
            Event::RoleChanged { .. } => _ = self.leaders.remove(&id),
            Event::PacketReceived { from, kind: PacketKind::FollowerInfo, zxid } => {
                self.discovery_of(id).reported.insert(from, zxid.epoch());
            }
            Event::EpochProposed { epoch } if is_known => {
                let discovery = self.discovery_of(id);
                let below = |limit: Option<Epoch>| {
                    let reported = discovery.reported.iter();
                    let those = reported.filter(|(_, it)| limit.is_none_or(|limit| **it < limit));
                    those.map(|(sid, _)| *sid).chain([id]).collect::<Vec<_>>().into_iter()
                };

                let is_new = shadow_state.is_quorum_of(id, below(Some(epoch)));
                discovery.heard_quorum = shadow_state.is_quorum_of(id, below(None));
                if discovery.heard_quorum && !is_new {
                    let why = format!(
                        "leader {id} proposed epoch {epoch}, which does not exceed a quorum's \
                         acceptedEpoch"
                    );
                    report.violation(Invariant::Z2, [id], why);
                }
            }
            Event::HistoryAdopted { epoch, .. } if is_known => {
                let Some(leading) = &shadow_state.server(id).leading else { return };
                let promised = broadcast.promised_in(leading.term);
                if self.discovery_of(id).heard_quorum && !shadow_state.is_quorum_of(id, promised) {
                    let why =
                        format!("leader {id} began epoch {epoch} without a quorum of new promises");
                    report.violation(Invariant::Z2, [id], why);
                }
            }
            _ => {}
        }
    }

    fn discovery_of(&mut self, id: ServerId) -> &mut Discovery {
        self.leaders.entry(id).or_default()
    }
}
