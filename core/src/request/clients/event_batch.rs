//! Groups the watch events of one large transaction by their watchers.
//!
//! A `closeSession` with 10,000 ephemeral znodes under 500 recursive watches fires five million
//! events. Nearly all have the same watchers, who can share one list of 10,000 frames.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;
use bytes::Bytes;

use crate::tree::watch::FiredEvent;
use crate::txn::Acl;
use crate::types::ConnId;

/// Encoded watch events, and who receives each.
#[derive(Default)]
pub(super) struct EventBatch {
    frames: Vec<Bytes>,
    groups: Vec<Group>,
    /// The index of the latest group for each list of watchers.
    latest: BTreeMap<Vec<ConnId>, usize>,
}

/// Events with the same watchers and the same ACL.
struct Group {
    acl: Option<Arc<[Acl]>>,
    /// The watchers that the ACL permits to receive the events.
    recipients: Vec<ConnId>,
    /// The indexes of the events' frames.
    frames: Vec<usize>,
}

impl EventBatch {
    /// Adds the next event, and returns its recipients. `check_acl` computes them for a new group.
    pub(super) fn push(
        &mut self,
        event: &FiredEvent,
        frame: Bytes,
        check_acl: impl FnOnce() -> Vec<ConnId>,
    ) -> &[ConnId] {
        let index = match self.latest.get(&event.watchers) {
            Some(&index) if self.groups[index].acl == event.acl => index,
            Some(_) | None => {
                let index = self.groups.len();
                let acl = event.acl.clone();
                self.groups.push(Group { acl, recipients: check_acl(), frames: Vec::new() });
                self.latest.insert(event.watchers.clone(), index);
                index
            }
        };

        let group = &mut self.groups[index];
        group.frames.push(self.frames.len());
        self.frames.push(frame);
        &group.recipients
    }

    /// Returns each set of connections that receive the same events, with those events in order.
    pub(super) fn into_deliveries(self) -> impl Iterator<Item = (Vec<ConnId>, Arc<[Bytes]>)> {
        let mut groups_of: BTreeMap<ConnId, Vec<usize>> = BTreeMap::new();
        for (index, group) in self.groups.iter().enumerate() {
            for conn in &group.recipients {
                groups_of.entry(*conn).or_default().push(index);
            }
        }

        let mut members_of: BTreeMap<Vec<usize>, Vec<ConnId>> = BTreeMap::new();
        for (conn, groups) in groups_of {
            members_of.entry(groups).or_default().push(conn);
        }
        members_of.into_iter().map(move |(groups, conns)| (conns, self.frames_of(&groups)))
    }

    fn frames_of(&self, groups: &[usize]) -> Arc<[Bytes]> {
        let mut indexes: Vec<usize> =
            groups.iter().flat_map(|group| &self.groups[*group].frames).copied().collect();
        indexes.sort_unstable();
        indexes.into_iter().map(|index| self.frames[index].clone()).collect()
    }
}
