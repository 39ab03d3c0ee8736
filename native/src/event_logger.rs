//! Writes the core's events to the server log, one line per event.
//!
//! Major events (role, phase and history changes) are logged by default, and all others at `debug`
//! level.

use tracing::{debug, error, info, warn};
use zablab_core::trace::{Event, Phase};
use zablab_core::types::{MonoTime, ServerId};

/// The interval in milliseconds during which repeated warnings are counted instead of logged.
const REPEAT_INTERVAL_MS: u64 = 100;

/// Logs core events and rate-limits repeated warnings.
#[derive(Debug, Default)]
pub struct EventLogger {
    quotas: RateLogger,
    packets: RateLogger,
}

impl EventLogger {
    /// Logs an event.
    pub fn record(&mut self, now: MonoTime, event: &Event) {
        match event {
            Event::QuotaExceeded(over) => {
                for line in self.quotas.lines(now, over.to_string()) {
                    warn!("{line}");
                }
            }
            Event::UnexpectedPacket { from, phase, why } => {
                let from = match from.is_valid() {
                    true => format!("server {from}"),
                    false => String::from("an unidentified peer"),
                };
                let warning = format!("unexpected packet from {from} in phase {phase:?}: {why}");
                for line in self.packets.lines(now, warning) {
                    warn!("{line}");
                }
            }
            event => log_event(event),
        }
    }
}

/// Collapses consecutive identical warnings, like ZooKeeper's `RateLogger`. The repeat count is
/// logged with the first repeat after the interval, or with the next different warning.
#[derive(Debug, Default)]
struct RateLogger {
    last: String,
    since: MonoTime,
    /// The number of repeats since the warning was last logged.
    count: u64,
}

impl RateLogger {
    /// Records a warning and returns the lines to log.
    fn lines(&mut self, now: MonoTime, warning: String) -> Vec<String> {
        if warning != self.last {
            let lines = self.repeat_summary().into_iter().chain([warning.clone()]).collect();
            *self = RateLogger { last: warning, since: now, count: 0 };
            return lines;
        }
        self.count += 1;
        if now < self.since.plus_ms(REPEAT_INTERVAL_MS) {
            return Vec::new();
        }
        let lines = self.repeat_summary().into_iter().collect();
        (self.since, self.count) = (now, 0);
        lines
    }

    fn repeat_summary(&self) -> Option<String> {
        let RateLogger { last, count, .. } = self;
        match count {
            0 => None,
            1 => Some(last.clone()),
            _ => Some(format!("[{count} times] {last}")),
        }
    }
}

/// Logs a single event at the appropriate level.
fn log_event(event: &Event) {
    match event {
        Event::ElectionStarted { round } => info!("looking for a leader, round {round}"),
        Event::Elected { vote } => {
            info!("elected server {} as leader, with last zxid {}", vote.leader, vote.zxid);
        }
        Event::RoleChanged { role, leader: Some(leader) } => {
            info!("role: {role:?}, the leader is server {leader}");
        }
        Event::RoleChanged { role, leader: None } => info!("role: {role:?}"),
        Event::PhaseEntered { phase } => info!("phase: {phase:?}"),
        Event::RoleLeft { role, why } => warn!("no longer {role:?}: {why:?}"),
        Event::DiskTimedOut { role, phase, waited_ms, limit_ms } => {
            let key = if *phase == Phase::Broadcast { "syncLimit" } else { "initLimit" };
            warn!(
                "no longer {role:?}: this server has waited {waited_ms} ms for its own disk \
                 ({key} is {limit_ms} ms)"
            );
        }
        Event::VoteWithheld { last, discarded } => warn!(
            "this server's log ends at {last}, and recovery discarded transactions up to \
             {discarded}: it votes for a leader that lacks them only if all voters are running"
        ),
        Event::PeerIgnored { peer, peer_voters, own_voters } => {
            let list = |sids: &[ServerId]| {
                sids.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
            };
            warn!(
                "not following server {peer}: its member list has the voters [{}], and no quorum \
                 of this server's list [{}] supports it; compare the server.N lines",
                list(peer_voters),
                list(own_voters)
            );
        }
        Event::EpochProposed { epoch } => info!("proposed new epoch {epoch}"),
        Event::Established { epoch } => info!("established leadership in epoch {epoch}"),
        Event::LearnerRefused { learner, why } => warn!("refused learner {learner}: {why:?}"),
        Event::SyncChosen { learner, peer_last, mode, to, entries } => info!(
            "syncing server {learner} from {peer_last} to {to} using {mode:?} ({entries} entries)"
        ),
        Event::HistoryAdopted { epoch, last } => {
            info!("synchronized with the leader of epoch {epoch}, last zxid {last}");
        }
        Event::Truncated { after } => warn!("truncated the transaction log to {after}"),
        Event::SnapshotInstalled { zxid } => info!("installed the leader's snapshot at {zxid}"),
        Event::ConfigSeen { version } => info!("configuration {version} was proposed"),
        Event::ConfigActivated { version } => info!("configuration {version} is now active"),
        Event::LeaderDesignated { leader } => {
            info!("designated server {leader} as the next leader")
        }
        // A separate call site has its own rate limit, so other refusals cannot suppress these
        // lines.
        Event::ClientRefused { conn, why } if event.is_failed_login() => {
            warn!("refused client connection {conn}: {why}");
        }
        Event::ClientRefused { conn, why } => info!("refused client connection {conn}: {why}"),
        Event::ReadOnlyBegan => warn!("no leader: serving reads to read-only clients"),
        Event::ReadOnlyEnded => info!("leaving read-only mode and disconnecting its clients"),
        Event::LocalSessionEnded { session, expired: true } => {
            info!("local session {session} has expired");
        }
        Event::SessionExpired { session } => info!("session {session} has expired"),
        Event::Halted { why } => error!("{why}"),
        other => debug!("{other:?}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn collapses_consecutive_identical_warnings() {
        let mut repeats = RateLogger::default();
        let mut at = |ms, warning: &str| repeats.lines(MonoTime(0).plus_ms(ms), warning.into());
        assert_eq!(at(1000, "a"), ["a"]);
        assert!(at(1001, "a").is_empty());
        assert!(at(1099, "a").is_empty());
        assert_eq!(at(1100, "a"), ["[3 times] a"]);
        assert!(at(1199, "a").is_empty());
        assert_eq!(at(1199, "b"), ["a", "b"]);
        assert_eq!(at(1200, "a"), ["a"]);
        assert_eq!(at(9000, "a"), ["a"]);
    }
}
