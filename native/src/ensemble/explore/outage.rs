//! Decides whether a failure in an outage is caused by the client or by a deadline of its test.
//!
//! An outage takes seconds, so a test may stop waiting for a client that would have recovered. A
//! control run separates the two: it stops no server, and only delays the requests for as long. If
//! the command does not fail in the same way there, lost time does not explain the failure.
//! Otherwise, the failure counts only if the test has left the client enough time to retry.

use std::time::Duration;

use super::cause::{Cause, Kind};

/// A client that has not recovered this long after an outage is stuck, whatever its backoff.
const RECOVERY_TIME_MAX: Duration = Duration::from_secs(10);
/// The allowance for the first delay of a backoff, and for timing that differs between runs.
const MARGIN: Duration = Duration::from_secs(1);

/// The outage of a failed run. Its times count from the crash of the servers.
#[derive(Clone, Copy, Debug)]
pub struct Outage {
    /// The time until there was a leader again, unless the command ended first.
    pub downtime: Option<Duration>,
    /// The time until the command ended.
    pub end: Duration,
    pub has_exempt_expired: bool,
}

impl Outage {
    /// Returns the delay of the control run, unless the verdict does not need that run.
    pub fn control_delay(&self, cause: &Cause) -> Option<Duration> {
        if cause.kind != Kind::Failure || self.has_exempt_expired || self.has_outlasted_backoff() {
            return None;
        }
        Some(self.end + MARGIN)
    }

    fn has_outlasted_backoff(&self) -> bool {
        self.downtime.is_some_and(|down| self.end >= down + RECOVERY_TIME_MAX.max(down + MARGIN))
    }

    /// Adds the verdict to `cause`. `control` says whether the control run failed in the same way.
    /// It is `None` if there was no such run, or if its request did not occur.
    pub fn judge(&self, cause: &mut Cause, control: Option<bool>) {
        if self.has_exempt_expired {
            return cause.set_inconclusive(
                "An exempt session expired before it had reconnected. Shorten its retry delay.",
            );
        }
        if cause.kind == Kind::UnhandledError {
            return;
        }

        cause.notes.push(match self.downtime {
            Some(down) => format!(
                "The servers were down for {:.1} s, and the run ended {:.1} s later.",
                down.as_secs_f32(),
                self.end.saturating_sub(down).as_secs_f32()
            ),
            None => "The run ended before the servers were back.".into(),
        });

        if control == Some(false) {
            cause.notes.push("A delay of the same length does not cause this failure.".into());
            return;
        }
        if self.has_outlasted_backoff() {
            return;
        }

        // A backoff that doubles sleeps for about as long as all its earlier attempts have taken.
        if self.downtime.is_some_and(|down| self.end >= 2 * down + MARGIN) {
            cause.must_always_occur = true;
            let note = "That is enough for a backoff that doubles. For a slower one, wait longer.";
            cause.notes.push(note.into());
            return;
        }

        if control == Some(true) {
            cause.notes.push("The test also fails if its requests are only delayed.".into());
        }
        cause.set_inconclusive(match cause.kind {
            Kind::Hang => "The client might still have recovered. Raise --timeout.",
            _ => "The client might still have recovered. Wait longer, or lower --session-timeout.",
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failure_counts_unless_the_client_had_no_time_to_retry() {
        use Kind::{Failure, Hang, Inconclusive, UnhandledError};
        let seconds = Duration::from_secs;
        for (kind, downtime, end, control, expected) in [
            (Failure, None, 2, Some(false), (Failure, false)),
            (Failure, None, 2, Some(true), (Inconclusive, false)),
            (Failure, Some(3), 5, Some(false), (Failure, false)),
            (Failure, Some(3), 5, Some(true), (Inconclusive, false)),
            (Failure, Some(3), 8, Some(true), (Failure, true)),
            (Failure, Some(3), 15, None, (Failure, false)),
            (Failure, Some(30), 45, Some(true), (Inconclusive, false)),
            (Hang, Some(3), 5, None, (Inconclusive, false)),
            (Hang, Some(3), 15, None, (Hang, false)),
            (UnhandledError, None, 0, None, (UnhandledError, false)),
        ] {
            let downtime = downtime.map(seconds);
            let end = seconds(end);
            let outage = Outage { downtime, end, has_exempt_expired: false };
            let mut cause = Cause::with_message(kind, "stuck".into());
            assert_eq!(outage.control_delay(&cause).is_some(), control.is_some(), "{outage:?}");
            outage.judge(&mut cause, control);
            assert_eq!((cause.kind, cause.must_always_occur), expected, "{outage:?}");
            let has_note = cause.notes.iter().any(|note| note.contains("enough for a backoff"));
            assert_eq!(has_note, cause.must_always_occur, "{outage:?}");

            Outage { has_exempt_expired: true, ..outage }.judge(&mut cause, None);
            assert_eq!(cause.kind, Inconclusive);
        }
    }
}
