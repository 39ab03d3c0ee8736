//! Names the rules in which Zablab departs from ZooKeeper on purpose, so that the lab can mark
//! what depends on one. `docs/develop/decisions/0015-departures.md` gives their reasons.
//!
//! A departure is not a trace event, and recording one never changes what a server does.

use core::hash::{Hash, Hasher};

/// Defines [`Departure`] from each name and the anchor of its section.
macro_rules! departures {
    ($($name:ident = $anchor:literal,)*) => {
        /// A section of decision 15 whose rule a simulated run can show.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Departure {
            $(#[doc = concat!("`#", $anchor, "`")] $name,)*
        }

        impl Departure {
            /// Every departure.
            pub const ALL: &[Departure] = &[$(Departure::$name),*];

            /// Returns the anchor of the section, which is also the departure's name in JSON.
            pub fn anchor(self) -> &'static str {
                match self { $(Departure::$name => $anchor,)* }
            }
        }
    };
}

departures! {
    ObserverVote = "an-observer-gets-the-current-vote",
    SnapForGap = "no-diff-from-a-log-that-may-have-a-gap",
    LateSnapshot = "a-new-leader-takes-its-snapshot-after-synchronization",
    ShortRetry = "a-follower-gives-up-early-on-a-leader-that-it-has-just-failed-to-reach",
    StaleAck = "early-and-stale-acks-do-not-count",
    RaisedEpoch = "currentepoch-is-raised-to-the-logs-epoch",
    PendingReconfig = "four-rules-for-a-pending-reconfiguration",
    ContinuedRounds = "election-rounds-continue-across-a-reconfiguration",
    Backoff = "a-learner-backs-off-after-a-protocol-error",
    EarlyTouch = "a-learner-reports-session-activity-at-once",
    PauseDetection = "a-paused-server-leaves-its-role",
    DurableApply = "a-commit-is-applied-only-when-it-is-locally-durable",
    EarlyTimer = "three-timers-start-or-end-earlier",
    FailedWrite = "a-failed-write-stops-the-server",
    LostTransactions = "startup-is-refused-on-signs-of-lost-transactions",
    EmptyVoter = "an-empty-voter-first-observes",
    ZeroWeight = "a-server-with-weight-0-gives-up-its-candidacy",
    Backpressure = "departures-in-the-request-path",
    RefusedStart = "refusals-to-start",
}

#[cfg(feature = "serde")]
impl serde::Serialize for Departure {
    fn serialize<S: serde::Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        out.serialize_str(self.anchor())
    }
}

/// The departures that have taken effect during one input.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct DepartureSet(u32);

impl DepartureSet {
    pub(crate) fn insert(&mut self, departure: Departure) {
        self.0 |= 1 << departure as u32;
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = Departure> {
        let all = if self.0 == 0 { &[] } else { Departure::ALL };
        all.iter().copied().filter(move |departure| self.0 & 1 << *departure as u32 != 0)
    }
}

/// The set does not affect future behavior, so it is not part of a server's fingerprint.
impl Hash for DepartureSet {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
