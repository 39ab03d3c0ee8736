//! The table of the deadlines that differ between protocol revisions.

use crate::config::Config;

/// The lengths and starting points of the timeouts that differ between revisions. In a real server,
/// every flag is true.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Deadlines {
    /// How long after its last packet a voter can count in the leader's quorum check, in ms.
    pub(crate) voter_silence_ms: u64,
    /// How long before a quorum check the leader last looked for overdue ACKs, in ms.
    pub(crate) ack_check_lag_ms: u64,
    /// Whether the leader's initLimit has its own timer. Otherwise it ends at the next half tick.
    pub(crate) init_limit_has_timer: bool,
    /// Whether each step of discovery and synchronization gets a full initLimit.
    pub(crate) init_limit_is_per_step: bool,
    /// Whether the leader's ticks count from the start of broadcast. Otherwise they count from the
    /// election.
    pub(crate) ticks_start_at_broadcast: bool,
    /// Whether a learner's timeout changes to syncLimit when it acknowledges NEWLEADER. Otherwise
    /// it changes at UPTODATE.
    pub(crate) sync_limit_starts_at_ack: bool,
    /// Whether a follower gives up early on a leader that it has just failed to reach, and then
    /// sends it votes late. Otherwise every attempt gets a full initLimit.
    pub(crate) leader_retry_is_short: bool,
    /// Whether a server leaves its role when a commit has waited syncLimit for its disk.
    pub(crate) disk_wait_is_limited: bool,
    /// Whether each completed write restarts that wait, up to twice syncLimit in all.
    pub(crate) disk_wait_is_per_write: bool,
    /// Whether it also leaves its role when the waiting commits take too much memory.
    pub(crate) disk_backlog_is_limited: bool,
}

impl Config {
    /// Returns the deadlines of the configured revision.
    #[inline(always)]
    pub(crate) fn deadlines(&self) -> Deadlines {
        let revision = self.revision.number();
        Deadlines {
            voter_silence_ms: match revision {
                ..4 => self.init_limit_ms(),
                4.. => self.init_limit_ms() + self.sync_limit_ms(),
            },
            ack_check_lag_ms: match revision {
                ..4 => 0,
                4.. => self.half_tick_ms(),
            },
            init_limit_has_timer: revision >= 4,
            init_limit_is_per_step: revision >= 4,
            ticks_start_at_broadcast: revision >= 4,
            sync_limit_starts_at_ack: revision >= 4,
            leader_retry_is_short: revision >= 4,
            disk_wait_is_limited: revision >= 3,
            disk_wait_is_per_write: revision >= 4,
            disk_backlog_is_limited: revision >= 4,
        }
    }
}
