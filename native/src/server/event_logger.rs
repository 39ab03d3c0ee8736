//! Writes the core's events to the server log, one line per event.
//!
//! Major events (elections, and role, phase and history changes) are logged by default, and all
//! others at `debug` level. A line about a refusal or a timeout names the other party, the limit
//! and the values.

mod clients;
mod delays;
mod election;
mod peers;
#[cfg(test)]
pub mod read_back;
#[cfg(test)]
mod reader_tests;

use std::net::SocketAddr;
use std::sync::Arc;

use tracing::{debug, error, info, warn};
use zablab_core::config::ServerConfig;
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Input, Process};
use zablab_core::trace::{Event, Role, RoleExitReason};
use zablab_core::types::{MonoTime, ServerId};

pub use self::clients::{log_failed_login, log_refusal, log_slow_reader};
pub use self::delays::OwnDelays;
pub use self::election::describe_awaited_voters;
use self::election::{ElectionLog, Line};
use self::peers::PeerContext;

/// The interval in milliseconds during which repeated warnings are counted instead of logged.
const REPEAT_INTERVAL_MS: u64 = 100;

/// Logs core events and rate-limits repeated warnings.
#[derive(Debug)]
pub struct EventLogger {
    config: Arc<ServerConfig>,
    /// The pauses and pending writes of this server, which can explain a timeout.
    pub delays: OwnDelays,
    election: ElectionLog,
    peers: PeerContext,
    quotas: RateLogger,
    packets: RateLogger,
}

impl EventLogger {
    /// Creates the logger of a server that has not started yet.
    pub fn new(config: Arc<ServerConfig>) -> EventLogger {
        // No other line says which server wrote the log.
        if config.membership.ensemble.is_some() {
            info!("this server's id is {}", config.membership.me);
        }
        EventLogger {
            delays: OwnDelays::new(config.core.sync_limit_ms(), config.data_log_dir.clone()),
            election: ElectionLog::new(config.membership.me),
            config,
            peers: PeerContext::default(),
            quotas: RateLogger::default(),
            packets: RateLogger::default(),
        }
    }

    /// Observes an input before the core handles it.
    pub fn before_input(&mut self, now: MonoTime, input: &Input, endpoint: &Endpoint) {
        if self.election.is_reminder_due(now)
            && let Some(reminder) = self.election.remind(now, &voters(endpoint))
        {
            warn!("{reminder}");
        }
        match input {
            Input::Tick => return self.peers.before_input(Some(endpoint.learners())),
            Input::Persisted { through: ticket } | Input::Reloaded { ticket, .. } => {
                self.delays.write_completed(*ticket);
            }
            _ => {}
        }
        self.peers.before_input(None);
    }

    /// Logs an event. `remote` is the sender of the data that caused it, if any.
    pub fn record(
        &mut self,
        now: MonoTime,
        event: &Event,
        endpoint: &Endpoint,
        remote: Option<SocketAddr>,
    ) {
        let config = &self.config.core;
        match event {
            Event::VoteChanged { .. }
            | Event::NotificationReceived { .. }
            | Event::QuorumReached { .. }
            | Event::Elected { .. } => {
                match self.election.describe(now, event, &endpoint.membership().quorums()) {
                    Some(Line::Start(line)) => info!("{line}"),
                    Some(Line::Notification(line)) => info!("{line}"),
                    Some(Line::Result(line)) => info!("{line}"),
                    None => debug!("{event:?}"),
                }
            }
            Event::QuotaExceeded(over) => {
                for line in self.quotas.lines(now, over.to_string()) {
                    warn!("{line}");
                }
            }
            Event::UnexpectedPacket { from, phase, why } => {
                let from = describe_peer(*from, remote);
                let warning = format!("unexpected packet from {from} in phase {phase:?}: {why}");
                for line in self.packets.lines(now, warning) {
                    warn!("{line}");
                }
            }
            Event::RoleLeft { role, why } => {
                let reason = self.peers.explain_exit(now, *why, config, &endpoint.view());
                log_role_exit(*role, *why, self.delays.explain_exit(now, *why, reason));
            }
            Event::DiskTimedOut { role, phase, waited_ms, .. } => {
                let reason = peers::explain_disk_timeout(*phase, *waited_ms, config);
                warn!("no longer {role:?}: {reason}; check {}", self.config.data_log_dir);
            }
            Event::DiskFellBehind { role, waited_ms, is_overfull, .. } => {
                let reason = peers::explain_slow_disk(*waited_ms, *is_overfull, config);
                warn!("no longer {role:?}: {reason}; check {}", self.config.data_log_dir);
            }
            Event::PauseDetected { role, paused_ms, .. } => {
                warn!("no longer {role:?}: {}", peers::explain_pause(*paused_ms, config));
            }
            Event::ListenFailed => {
                warn!("no longer Leading: this server could not open its quorum port");
            }
            Event::LearnerRefused { learner, why } => {
                let reason = self.peers.explain_rejection(*learner, *why, config, endpoint);
                let reason = self.delays.explain_rejection(now, *why, reason);
                warn!("disconnected {}: {reason}", describe_peer(*learner, remote));
            }
            Event::SessionExpired { session } => match endpoint.database().sessions.get(session) {
                Some(ms) => info!("session {session} has expired: no heartbeat within {ms} ms"),
                None => info!("session {session} has expired"),
            },
            event => log_event(event),
        }

        self.peers.observe(now, event);
    }
}

/// Returns the voters of the active and the proposed configuration.
fn voters(endpoint: &Endpoint) -> Vec<ServerId> {
    endpoint.membership().quorums().voters().collect()
}

fn log_role_exit(role: Role, why: RoleExitReason, reason: String) {
    match why {
        RoleExitReason::Synced | RoleExitReason::Reconfigured | RoleExitReason::TreeInDoubt => {
            info!("no longer {role:?}: {reason}");
        }
        _ => warn!("no longer {role:?}: {reason}"),
    }
}

/// Names a peer. The port is omitted, because it is usually ephemeral.
fn describe_peer(id: ServerId, remote: Option<SocketAddr>) -> String {
    let name = if id.is_valid() { format!("server {id}") } else { "an unidentified peer".into() };
    match remote {
        Some(remote) => format!("{name} at {}", remote.ip()),
        None => name,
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
        self.since = now;
        self.count = 0;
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
        Event::RoleChanged { role, leader: Some(leader) } => {
            info!("role: {role:?}, the leader is server {leader}");
        }
        Event::RoleChanged { role, leader: None } => info!("role: {role:?}"),
        Event::PhaseEntered { phase } => info!("phase: {phase:?}"),
        Event::MemberListDiffers { peer, peer_voters, own_voters } => {
            warn!("{}", peers::explain_member_lists(*peer, peer_voters, own_voters));
        }
        Event::VotersAwaited { voters } => warn!("{}", describe_awaited_voters(voters)),
        Event::EpochProposed { epoch } => info!("proposed new epoch {epoch}"),
        Event::Established { epoch } => info!("established leadership in epoch {epoch}"),
        Event::SyncChosen { learner, peer_last, mode, to, entries } => info!(
            "syncing server {learner} from {peer_last} to {to} using {mode:?} ({entries} entries)"
        ),
        Event::HistoryAdopted { epoch, last } => {
            info!("synchronized with the leader of epoch {epoch}, last zxid {last}");
        }
        Event::Truncated { after } => warn!("truncated the transaction log to {after}"),
        Event::DigestMismatch { zxid, expected, actual } => error!(
            "digest mismatch at transaction {zxid}: its leader computed {expected}, but this \
             server's tree has {actual}"
        ),
        Event::SnapshotInstalled { zxid } => info!("installed the leader's snapshot at {zxid}"),
        Event::ConfigSeen { version } => info!("configuration {version} was proposed"),
        Event::ConfigActivated { version } => info!("configuration {version} is now active"),
        Event::ConfigVersionAhead { version, zxid } => error!(
            "refused a reconfig: the configuration version {version} is not below the current zxid \
             {zxid}, as happens after a restore; stop all servers, and on each point \
             dynamicConfigFile to a copy of its file whose name has no version"
        ),
        Event::LeaderDesignated { leader } => {
            info!("designated server {leader} as the next leader")
        }
        Event::ReadOnlyBegan => warn!("no leader: serving reads to read-only clients"),
        Event::ReadOnlyEnded => info!("leaving read-only mode and disconnecting its clients"),
        Event::LocalSessionEnded { session, expired: true } => {
            info!("local session {session} has expired");
        }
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
