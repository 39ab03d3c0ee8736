//! Invariant Q1 for hung and slow disks: a server stops serving when a transaction that it knows to
//! be committed has waited syncLimit for a disk that completes no write, or twice syncLimit for any
//! disk. Otherwise its clients would read ever older data, and miss notifications without limit.
//! Checked from revision 3 on.

use std::collections::VecDeque;

use zablab_core::sorted::SortedMap;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, ServerId, Zxid};

use super::liveness::SLACK_PERCENT;
use super::shadow::ShadowState;
use super::{Invariant, TimeLimits, ViolationLog};

/// Tracks the transactions that each serving server has committed but not applied.
#[derive(Clone, Debug)]
pub(super) struct ApplyChecker {
    /// How long a commit may wait without any write completing, in ms.
    stall_limit_ms: u64,
    /// How long a commit may wait in all, in ms.
    age_limit_ms: u64,
    now: MonoTime,
    /// The time since which no server was paused and no timer was late.
    on_time_since: MonoTime,
    /// The unapplied transactions, oldest first, each with the time of its commit.
    unapplied: SortedMap<ServerId, VecDeque<(Zxid, MonoTime)>>,
    /// When each server's disk last completed a write.
    last_write: SortedMap<ServerId, MonoTime>,
}

impl ApplyChecker {
    pub(super) fn new(limits: TimeLimits) -> ApplyChecker {
        // One tick is added for the server's timer, and the slack for clock drift.
        let limit_ms = |ticks: u64| (ticks + 1) * limits.tick_ms * SLACK_PERCENT / 100;
        ApplyChecker {
            stall_limit_ms: limit_ms(limits.sync_ticks),
            age_limit_ms: limit_ms(2 * limits.sync_ticks),
            now: MonoTime(0),
            on_time_since: MonoTime(0),
            unapplied: SortedMap::new(),
            last_write: SortedMap::new(),
        }
    }

    pub(super) fn on_time(&mut self, now: MonoTime, on_time_since: MonoTime) {
        self.now = now;
        self.on_time_since = on_time_since;
    }

    pub(super) fn on_event(&mut self, shadow_state: &ShadowState, id: ServerId, event: &Event) {
        match event {
            Event::Committed { zxid } if shadow_state.is_serving(id) => {
                self.unapplied.entry(id).or_default().push_back((*zxid, self.now));
            }
            Event::Applied { zxid, .. } => {
                let Some(unapplied) = self.unapplied.get_mut(&id) else { return };
                while unapplied.front().is_some_and(|(oldest, _)| oldest <= zxid) {
                    unapplied.pop_front();
                }
            }
            Event::Synced { .. } => _ = self.last_write.insert(id, self.now),
            Event::RoleChanged { .. } => _ = self.unapplied.remove(&id),
            _ => {}
        }
    }

    /// Checks the oldest unapplied transaction of each server.
    pub(super) fn check(&self, shadow_state: &ShadowState, report: &mut ViolationLog) {
        for (id, unapplied) in &self.unapplied {
            let Some((zxid, committed_at)) = unapplied.front().copied() else { continue };
            let waits_since = committed_at.max(self.on_time_since);
            let last_write = self.last_write.get(id).copied().unwrap_or_default();
            let limit_ms = if self.now > waits_since.plus_ms(self.age_limit_ms) {
                self.age_limit_ms
            } else if self.now > waits_since.max(last_write).plus_ms(self.stall_limit_ms) {
                self.stall_limit_ms
            } else {
                continue;
            };

            if shadow_state.is_serving(*id) {
                let why = format!(
                    "server {id} is still serving, although the committed transaction {zxid:?} \
                     has been unapplied for more than {limit_ms} ms"
                );
                report.violation_at(Invariant::Q1, &[*id], zxid, why);
            }
        }
    }
}
