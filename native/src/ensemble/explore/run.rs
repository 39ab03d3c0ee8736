//! The result of one run of the command: how it ended, and the evidence for the report.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitStatus;
use std::time::Duration;

use tokio::time::Instant;

use super::cause::Cause;
use super::history::History;
use super::outage::Outage;
use super::scenario::Scenario;
use crate::ensemble::live::Live;
use crate::ensemble::live::client_faults::log::TrafficLog;
use crate::ensemble::live::client_faults::rule::{Fault, Rule};
use crate::ensemble::live::client_faults::{list_ephemerals, mark};
use crate::ensemble::temporary::PrivateDir;
use crate::server::attach::session::{SessionName, SessionSelector};

/// How long the servers may take to list the ephemeral znodes of a failed run.
const LISTING_TIMEOUT: Duration = Duration::from_secs(2);

/// A finished run.
#[derive(Debug)]
pub struct Run {
    /// Why the command failed, if it did.
    pub cause: Option<Cause>,
    /// Why the fault was not injected, if it was not.
    pub not_reached: Option<String>,
    /// The rules whose request did not occur.
    pub unmatched: Vec<Rule>,
    /// Whether the command was stopped at the time limit.
    pub has_timed_out: bool,
    /// Whether a fault has reached a session despite its exemption.
    pub has_hit_exempt: bool,
    /// The outage, or the delay that replaced it, if it has begun.
    pub outage: Option<Outage>,
    pub duration: Duration,
    /// The duration including the start of the ensemble.
    pub duration_with_start: Duration,
    pub history: History,
    /// The owners and paths of the ephemeral znodes at the end of a failed run.
    pub ephemerals: Vec<(i64, String)>,
    /// The session ids, oldest first.
    opened: Vec<i64>,
    pub log: TrafficLog,
    /// The session ids, in the order of their names.
    pub sessions: Vec<i64>,
    /// Why the recording of a failed run is missing or ends early.
    pub recording_problem: Option<String>,
    dir: PrivateDir,
}

impl Run {
    /// Takes the ensemble's record of a command that began at `started` and has just ended. The run
    /// counts as passed until [`Run::record_failure`] is called.
    pub fn collect(live: &Live, scenario: &Scenario, started: Instant, dir: PrivateDir) -> Run {
        let mut faults = live.faults();
        let log = faults.log.take().unwrap_or_default();
        let mut history = History::new(&log, faults.sessions.ids(), faults.sessions.exempt());
        history.is_removal_visible = faults.containers.is_removal_visible;

        // The command may add rules and inject an outage of its own, which do not count here.
        let unfired =
            faults.rules.unfired().into_iter().find(|(rule, _)| scenario.rules.contains(rule));
        let outage = match faults.outages.started {
            Some(crashed) if scenario.has(|fault| *fault == Fault::Outage) => Some(Outage {
                downtime: faults.outages.downtime(),
                end: crashed.elapsed(),
                has_exempt_expired: history.has_exempt_expired,
            }),
            _ => None,
        };

        Run {
            cause: None,
            not_reached: unfired.map(|(_, reason)| reason),
            unmatched: faults.rules.pending().cloned().collect(),
            has_timed_out: false,
            has_hit_exempt: scenario.rules.iter().any(|rule| hits(rule, faults.sessions.exempt())),
            outage,
            duration: started.elapsed(),
            duration_with_start: log.elapsed(),
            history,
            ephemerals: Vec::new(),
            opened: faults.search.opened.to_vec(),
            log,
            sessions: faults.sessions.ids().to_vec(),
            recording_problem: None,
            dir,
        }
    }

    /// Adds the cause of a failure and its evidence. Without a status, the command has timed out.
    pub async fn record_failure(&mut self, live: &Live, status: Option<ExitStatus>) {
        self.has_timed_out = status.is_none();
        let cause = Cause::new(status, &self.output_path());
        // A recording otherwise shows only what the servers saw.
        mark(live, cause.message.clone());
        self.cause = Some(cause);
        self.ephemerals = list_ephemerals(live, Instant::now() + LISTING_TIMEOUT).await;

        let recording = live.recording();
        let early_end = recording.status().message;
        self.recording_problem = match recording.save(&self.recording_path()) {
            Ok(()) => early_end,
            Err(error) => Some(error.to_string()),
        };
    }

    /// Returns whether the command failed or timed out.
    pub fn has_failed(&self) -> bool {
        self.cause.is_some()
    }

    /// Returns how many sessions connected before the one with this name.
    pub fn place_of(&self, name: SessionName) -> Option<usize> {
        let id = self.sessions.get(name.0)?;
        self.opened.iter().position(|opened| opened == id)
    }

    /// Records that a session which had to lag was on another server than the lagging one.
    pub fn mark_misplaced(&mut self, name: SessionName) {
        self.not_reached = Some(format!("session {name} was not on the lagging server"));
        if self.unmatched.is_empty()
            && let Some(cause) = &mut self.cause
        {
            cause.set_inconclusive(&format!("Session {name} was not on that server."));
        }
    }

    /// Returns the file with the command's standard output and standard error.
    pub fn output_path(&self) -> PathBuf {
        output_path(&self.dir)
    }

    /// Returns the recording, which exists only for a failed run.
    pub fn recording_path(&self) -> PathBuf {
        self.dir.path().join("recording")
    }
}

/// Returns whether a rule affects one of these sessions. A crash affects all.
fn hits(rule: &Rule, sessions: &BTreeSet<SessionName>) -> bool {
    if matches!(rule.fault, Fault::KillLeader | Fault::Outage) {
        return !sessions.is_empty();
    }
    let victim = rule.fault.target().or(rule.trigger.session.as_ref());
    matches!(victim, Some(SessionSelector::Name(name)) if sessions.contains(name))
}

/// Returns the file in a run's directory to which the command writes.
pub fn output_path(dir: &PrivateDir) -> PathBuf {
    dir.path().join("output")
}
