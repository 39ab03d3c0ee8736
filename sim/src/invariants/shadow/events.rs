//! Follows the servers' roles, their trees and the committed order through the trace events.

use zablab_core::sorted::SortedMap;
use zablab_core::trace::{Event, Role, RoleExitReason};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::{LeaderShadow, LeaderTerm, LearnerShadow, ServerShadow, ShadowState};
use crate::invariants::histories::History;

impl ShadowState {
    /// Updates the shadow state from an event, after the event has been checked.
    pub(in crate::invariants) fn on_event(&mut self, id: ServerId, event: &Event) {
        match event {
            Event::RoleChanged { role, .. } => self.role_changed(id, *role),
            // The server returns to its leader without an election, and with its whole log applied.
            Event::RoleLeft { why: RoleExitReason::TreeInDoubt, .. } => {
                let server = self.server_mut(id);
                server.leave_role();
                server.tree = server.state_after_issued_writes().history;
            }
            Event::RoleLeft { .. }
            | Event::DiskTimedOut { .. }
            | Event::DiskFellBehind { .. }
            | Event::PauseDetected { .. }
            | Event::ListenFailed
            | Event::Halted { .. } => self.server_mut(id).leave_role(),
            // Between roles the whole log is applied to the tree, even without an election.
            Event::LeaderDesignated { .. } => {
                let server = self.server_mut(id);
                server.tree = server.state_after_issued_writes().history;
            }

            Event::VoteChanged { vote, .. } => self.server_mut(id).vote = Some(*vote),
            Event::Elected { .. } => self.server_mut(id).vote = None,

            Event::ConfigSeen { version } => self.apply_config(id, version.0, false),
            Event::ConfigActivated { version } => self.apply_config(id, version.0, true),

            Event::EpochProposed { epoch } => {
                let history = self.server(id).state_after_issued_writes().history;
                self.initial.insert((id, *epoch), history);
                if let Some(leading) = &mut self.server_mut(id).leading {
                    leading.epoch = Some(*epoch);
                }
            }
            Event::HistoryAdopted { epoch, .. } if self.server(id).leading.is_some() => {
                let history = self.server(id).state_after_issued_writes().history;
                self.initial.insert((id, *epoch), history);
                self.server_mut(id).tree = history;
            }
            Event::Established { epoch } => {
                if let Some(history) = self.initial(id, *epoch) {
                    self.commit_all(history);
                    self.histories.set_epoch_start(*epoch, history);
                }
                // Delayed ACKs can establish a leader that has already been replaced.
                if self.files_differ && !self.histories.has_epoch_after(*epoch) {
                    self.quorums = self.quorums_of(id).clone();
                }
                self.start_serving(id);
            }

            Event::PacketReceived { from, kind: PacketKind::LeaderInfo, zxid } => {
                let server = self.server_mut(id);
                let epoch = zxid.epoch();
                // Compare with the durable epoch, because this step may already have issued the
                // promise.
                let promising = epoch > server.durable.epochs.accepted;
                server.following = Some(LearnerShadow { leader: *from, epoch, promising });
                server.adopting = server.following;
                server.catching_up = true;
            }
            Event::HistoryAdopted { .. } => self.server_mut(id).catching_up = false,
            Event::Synced { last_logged, .. } if self.server(id).catching_up => {
                if let Some(history) = self.log_prefix_through(id, *last_logged) {
                    self.server_mut(id).tree = history;
                }
            }
            Event::PacketReceived { kind: PacketKind::UpToDate, .. } => self.start_serving(id),

            Event::Acked { zxid, by } => {
                if let Some(leading) = &mut self.server_mut(id).leading {
                    let last = leading.acked.entry(*by).or_default();
                    *last = (*last).max(*zxid);
                }
            }
            Event::Committed { zxid } => self.commit(id, *zxid),
            Event::Applied { zxid, .. } => {
                if let Some(history) = self.log_prefix_through(id, *zxid) {
                    // A standalone server commits a transaction as soon as it is durable locally.
                    let ServerShadow { standalone, durable, .. } = self.server(id);
                    if *standalone && self.histories.is_prefix(history, durable.history) {
                        self.commit(id, *zxid);
                    }
                    let server = self.server_mut(id);
                    server.tree = history;
                    if server.serving {
                        server.delivered = history;
                    }
                }
            }

            Event::Truncated { after } => {
                let tree = self.histories.truncate(self.server(id).tree, *after);
                self.server_mut(id).tree = tree;
            }
            Event::SnapshotInstalled { zxid } => {
                let tree = self.histories.for_snapshot(*zxid);
                self.server_mut(id).tree = tree;
            }
            _ => {}
        }
    }

    fn role_changed(&mut self, id: ServerId, role: Role) {
        let server = self.server_mut(id);
        server.leave_role();
        match role {
            Role::Leading => {
                server.term_count += 1;
                let term = LeaderTerm { server: id, number: server.term_count };
                server.leading = Some(LeaderShadow { term, epoch: None, acked: SortedMap::new() });
                // As leader, the server sets its own currentEpoch, which no longer refers to its
                // former leader.
                server.adopting = None;
            }
            Role::Standalone => {
                server.standalone = true;
                let history = server.durable.history;
                self.commit_all(history);
                self.start_serving(id);
            }
            // Between roles the whole log is applied to the tree (ZOOKEEPER-2845).
            Role::Looking => server.tree = server.state_after_issued_writes().history,
            Role::Settling | Role::Following | Role::Observing | Role::Halted => {}
        }
    }

    fn start_serving(&mut self, id: ServerId) {
        let server = self.server_mut(id);
        server.serving = true;
        server.delivered = server.tree;
    }

    /// Extends the committed order if a leader commits its next transaction. Commits on learners
    /// only repeat the leader's decision and are ignored.
    fn commit(&mut self, id: ServerId, zxid: Zxid) {
        if !self.server(id).decides_commits() {
            return;
        }
        let Some(history) = self.log_prefix_through(id, zxid) else {
            return;
        };
        if self.histories.parent(history) == self.committed() && history != History::EMPTY {
            self.committed.push(history);
        }
    }

    /// Commits the whole history of a newly established leader, if it extends the committed order.
    fn commit_all(&mut self, history: History) {
        if !self.histories.is_prefix(self.committed(), history) {
            return;
        }
        let mut rest = Vec::new();
        let mut at = history;
        while at != self.committed() {
            rest.push(at);
            at = self.histories.parent(at);
        }
        self.committed.extend(rest.into_iter().rev());
    }
}
