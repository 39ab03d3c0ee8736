//! Observes a running ensemble through its client ports, for `zablab status` and `zablab watch`.
//!
//! It needs only `srvr`, which is ZooKeeper's default whitelist. It reports what the servers say,
//! and no cause: a server that does not answer may be stopped, paused or cut off.

mod identity;
pub mod overview;
pub mod probe;
mod quorum;
pub mod status;
pub mod target;

use std::sync::{Mutex, MutexGuard, PoisonError};

use futures_util::future::join_all;
use zablab_core::config::Ensemble;
use zablab_core::types::{ServerId, Zxid};

use self::overview::Overview;
use self::probe::{Answer, State};
use self::target::{Target, Timeouts};

/// What is known about an ensemble. Its servers are numbered in the order of their addresses.
pub struct Survey {
    /// The servers, and how to connect to them.
    pub target: Target,
    /// Locked, because each server is asked by a task of its own.
    findings: Mutex<Findings>,
}

struct Findings {
    servers: Vec<ServerFindings>,
    /// The member list that a server reported last, or else that of `zoo.cfg`.
    members: Option<Ensemble>,
    timeouts: Option<Timeouts>,
}

struct ServerFindings {
    answer: Answer,
    /// A lower bound on the transactions that the server lacked when it answered.
    lag: Option<u32>,
    /// The id that the server has reported.
    id: Option<ServerId>,
    login_error: Option<String>,
}

impl Survey {
    /// Asks all servers for their state, and those that serve for their ids.
    pub async fn take(target: Target) -> Survey {
        let addresses = target.hosts.servers.iter();
        let answers = join_all(addresses.map(|address| probe::probe(&target, address))).await;
        let first = |answer| ServerFindings { answer, lag: None, id: None, login_error: None };
        let findings = Findings {
            servers: answers.into_iter().map(first).collect(),
            members: target.members.clone(),
            timeouts: target.timeouts,
        };
        let survey = Survey { target, findings: Mutex::new(findings) };

        // A lag is measured against an earlier answer of the leader.
        join_all(survey.servers_that(State::is_learner).map(|server| survey.observe(server))).await;
        // This comes last, because its sessions change the zxids.
        join_all(survey.servers_that(State::serves).map(|server| survey.identify(server))).await;
        survey
    }

    /// Asks a server for its state.
    pub async fn observe(&self, server: usize) -> Answer {
        // The leader had this zxid before the server is asked. A later one would count writes
        // that were made between the two answers.
        let leader_zxid = self.findings().leader_zxid();
        let answer = probe::probe(&self.target, &self.target.hosts.servers[server]).await;

        let found = &mut self.findings().servers[server];
        found.lag = lag(&answer, leader_zxid);
        found.answer = answer.clone();
        answer
    }

    /// Asks a server that serves for its id and the member list.
    pub async fn identify(&self, server: usize) {
        let identity = identity::identify(&self.target, &self.target.hosts.servers[server]).await;

        let mut findings = self.findings();
        if identity.members.is_some() {
            findings.members = identity.members;
        }
        findings.timeouts = identity.timeouts.or(findings.timeouts);
        let found = &mut findings.servers[server];
        found.id = identity.id.or(found.id);
        found.login_error = identity.login_error;
    }

    /// Returns whether a server has reported its id.
    pub fn has_id(&self, server: usize) -> bool {
        self.findings().servers[server].id.is_some()
    }

    /// Returns the last answer of a server.
    pub fn answer(&self, server: usize) -> Answer {
        self.findings().servers[server].answer.clone()
    }

    /// Returns what is known now.
    pub fn overview(&self) -> Overview {
        Overview::new(&self.target.hosts.servers, &self.findings())
    }

    fn servers_that(&self, is_wanted: fn(State) -> bool) -> impl Iterator<Item = usize> {
        let servers = 0..self.target.hosts.servers.len();
        servers.filter(move |server| is_wanted(self.answer(*server).state))
    }

    fn findings(&self) -> MutexGuard<'_, Findings> {
        self.findings.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Findings {
    /// Returns the leader of the highest epoch. A deposed one answers until `syncLimit` has passed.
    fn leader(&self) -> Option<usize> {
        let servers = self.servers.iter().enumerate();
        let leaders = servers.filter(|(_, server)| server.answer.state == State::Leader);
        leaders.max_by_key(|(_, server)| server.answer.zxid()).map(|(index, _)| index)
    }

    fn leader_zxid(&self) -> Option<Zxid> {
        self.servers[self.leader()?].answer.zxid()
    }
}

/// Zxids of different epochs have no distance. A learner that has joined a new leader reports its
/// old epoch until the next write.
fn lag(answer: &Answer, leader_zxid: Option<Zxid>) -> Option<u32> {
    let (own, leader) = answer.zxid().zip(leader_zxid)?;
    if !answer.state.is_learner() || own.epoch() != leader.epoch() {
        return None;
    }
    Some(leader.counter().saturating_sub(own.counter()))
}

/// Returns the last value of `key` in lines of the form `key=value` or `key: value`.
fn field<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    let mut pairs = text.lines().filter_map(|line| line.split_once(['=', ':']));
    pairs.rfind(|(name, _)| name.trim() == key).map(|(_, value)| value.trim())
}

#[cfg(test)]
mod tests;
