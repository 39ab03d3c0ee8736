//! Detects this server's own delays: pauses of the process, overload and slow writes. They are
//! logged as they happen. Pauses and writes are also named in the timeouts that they cause, which
//! would otherwise blame a peer.

use std::collections::VecDeque;
use std::time::Duration;

use tracing::warn;
use zablab_core::trace::{LearnerRejection, RoleExitReason};
use zablab_core::types::{MonoTime, WriteSeq};

/// A shorter delay is not reported, unless syncLimit is very short.
const THRESHOLD_MS: u64 = 1000;
/// The longest interval between two warnings about the same write.
const WARNING_INTERVAL_MAX_MS: u64 = 10_000;

/// The recent pauses and the pending writes of this server.
#[derive(Debug, Default)]
pub struct OwnDelays {
    log_dir: String,
    threshold_ms: u64,
    /// A shorter pause is not named as the cause of a timeout.
    harmful_pause_ms: u64,
    last_run: MonoTime,
    next_check: MonoTime,
    /// The end and the duration in milliseconds of the last pause.
    pause: Option<(MonoTime, u64)>,
    /// The last ticket and the submission time of each pending batch of writes.
    pending: VecDeque<(WriteSeq, MonoTime)>,
    /// The earliest time for the next warning about a pending write.
    next_warning: MonoTime,
    /// When overload last held the clock back, and by how much since the last warning.
    overload: (MonoTime, Duration),
}

impl OwnDelays {
    /// Creates the state of a server whose clock starts at 0.
    pub fn new(sync_limit_ms: u64, log_dir: String) -> OwnDelays {
        // A standalone server need not have a syncLimit.
        let threshold_ms = match sync_limit_ms {
            0 => THRESHOLD_MS,
            limit => (limit / 2).clamp(20, THRESHOLD_MS),
        };
        OwnDelays {
            log_dir,
            threshold_ms,
            harmful_pause_ms: sync_limit_ms / 2,
            ..OwnDelays::default()
        }
    }

    /// Returns the latest time for the next call of [`OwnDelays::check`].
    pub fn next_check(&self) -> MonoTime {
        self.next_check
    }

    /// Logs a pause that has just ended and a write that is overdue. Called before each turn.
    pub fn check(&mut self, now: MonoTime) {
        let gap_ms = elapsed_ms(std::mem::replace(&mut self.last_run, now), now);
        if now < self.next_check {
            return;
        }

        if elapsed_ms(self.next_check, now) >= self.threshold_ms {
            self.pause = Some((now, gap_ms));
            warn!(
                "this server did not run for about {gap_ms} ms: its process or machine was paused \
                 or overloaded"
            );
            // The log thread may have been paused too.
            self.pending.iter_mut().for_each(|(_, since)| *since = since.plus_ms(gap_ms).min(now));
        }

        self.next_check = now.plus_ms(self.threshold_ms / 2);
        if now >= self.next_warning
            && let Some(ms) = self.overdue_ms(now)
        {
            self.next_warning = now.plus_ms(ms.min(WARNING_INTERVAL_MAX_MS));
            warn!("{}", self.describe_write(ms));
        }
    }

    /// Records that the server's own work has held its clock back, and warns once that adds up.
    pub fn on_overload(&mut self, now: MonoTime, held_back: Duration) {
        let (last, total) = &mut self.overload;
        if elapsed_ms(std::mem::replace(last, now), now) > WARNING_INTERVAL_MAX_MS {
            *total = Duration::ZERO;
        }

        *total += held_back;
        if *total >= Duration::from_millis(THRESHOLD_MS) {
            let ms = std::mem::take(total).as_millis();
            warn!(
                "this server was too busy to read heartbeats, and has extended its timeouts by \
                 {ms} ms: it needs more CPU time"
            );
        }
    }

    /// Records that a write or a reload was submitted.
    pub fn write_submitted(&mut self, ticket: WriteSeq, now: MonoTime) {
        match self.pending.back_mut() {
            Some((last, since)) if *since == now => *last = ticket,
            _ => self.pending.push_back((ticket, now)),
        }
    }

    /// Records that all writes up to `through` are durable.
    pub fn write_completed(&mut self, through: WriteSeq) {
        while self.pending.front().is_some_and(|(ticket, _)| *ticket <= through) {
            self.pending.pop_front();
        }
    }

    /// Describes the oldest pending write, if it is overdue.
    pub fn describe_overdue_write(&self, now: MonoTime) -> Option<String> {
        self.overdue_ms(now).map(|ms| self.describe_write(ms))
    }

    /// Puts this server's own delay, if any, before the `reason` for leaving a role.
    pub fn explain_exit(&self, now: MonoTime, why: RoleExitReason, reason: String) -> String {
        use RoleExitReason::{LeaderLost, LeaderSilent, NoQuorumInTime, QuorumLost};
        match why {
            LeaderLost | LeaderSilent | NoQuorumInTime | QuorumLost => {
                self.with_own_delay(now, reason)
            }
            _ => reason,
        }
    }

    /// Puts this server's own delay, if any, before the `reason` for disconnecting a learner.
    pub fn explain_rejection(
        &self,
        now: MonoTime,
        why: LearnerRejection,
        reason: String,
    ) -> String {
        use LearnerRejection::{Silent, Unacknowledged, Unsynchronized};
        let is_timeout = matches!(why, Silent | Unacknowledged | Unsynchronized);
        if is_timeout { self.with_own_delay(now, reason) } else { reason }
    }

    fn with_own_delay(&self, now: MonoTime, reason: String) -> String {
        let pause = self.pause.filter(|(end, ms)| {
            elapsed_ms(*end, now) < self.threshold_ms && *ms >= self.harmful_pause_ms
        });
        let pause = pause.map(|(_, ms)| format!("this server did not run for about {ms} ms"));
        match pause.or_else(|| self.describe_overdue_write(now)) {
            Some(delay) => format!("{delay}, which is the likely reason why {reason}"),
            None => reason,
        }
    }

    fn overdue_ms(&self, now: MonoTime) -> Option<u64> {
        let (_, since) = self.pending.front()?;
        Some(elapsed_ms(*since, now)).filter(|ms| *ms >= self.threshold_ms)
    }

    fn describe_write(&self, ms: u64) -> String {
        format!("a write to this server's own disk ({}) has been pending for {ms} ms", self.log_dir)
    }
}

/// Returns the milliseconds from `since` to `now`.
pub fn elapsed_ms(since: MonoTime, now: MonoTime) -> u64 {
    now.0.saturating_sub(since.0) / 1000
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(ms: u64) -> MonoTime {
        MonoTime(0).plus_ms(ms)
    }

    /// Runs the checks of an idle server until `ms`.
    fn idle_until(delays: &mut OwnDelays, ms: u64) {
        while delays.next_check() <= at(ms) {
            delays.check(delays.next_check());
        }
    }

    fn explain(delays: &OwnDelays, ms: u64) -> String {
        delays.explain_exit(at(ms), RoleExitReason::LeaderSilent, "the leader was silent".into())
    }

    #[test]
    fn a_pause_is_not_blamed_on_the_leader() {
        let mut delays = OwnDelays::new(3000, "/logs".into());
        idle_until(&mut delays, 5000);
        assert_eq!(explain(&delays, 5000), "the leader was silent");
        delays.write_submitted(WriteSeq(1), at(5000));
        delays.check(at(8100));
        let expected = "this server did not run for about 3100 ms, which is the likely reason";
        assert!(explain(&delays, 8100).starts_with(expected));
        assert_eq!(delays.describe_overdue_write(at(8100)), None);
        delays.write_completed(WriteSeq(1));
        idle_until(&mut delays, 12_000);
        assert_eq!(explain(&delays, 12_000), "the leader was silent");
    }

    #[test]
    fn a_pending_write_is_named_until_it_completes() {
        let mut delays = OwnDelays::new(3000, "/logs".into());
        delays.write_submitted(WriteSeq(1), at(0));
        delays.write_submitted(WriteSeq(2), at(0));
        idle_until(&mut delays, 3000);
        delays.write_completed(WriteSeq(1));
        let expected = "a write to this server's own disk (/logs) has been pending for 3000 ms";
        assert!(explain(&delays, 3000).starts_with(expected));
        delays.write_completed(WriteSeq(2));
        assert_eq!(explain(&delays, 3000), "the leader was silent");
    }
}
