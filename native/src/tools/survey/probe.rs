//! Asks one server for its state with `srvr`, and names the cause if it gives none.

use std::io::ErrorKind;

use serde::Serialize;
use zablab_core::config::HostPort;
use zablab_core::types::Zxid;

use super::field;
use super::target::Target;
use crate::server::admin::client::{self, CommandError, NOT_SERVING, NOT_WHITELISTED, Stage};

/// How much of an unexpected answer is quoted.
const QUOTED_CHARS_MAX: usize = 60;

/// What a server has answered, or why it has not.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    Leader,
    Follower,
    Observer,
    Standalone,
    ReadOnly,
    /// The server runs, but is starting, electing or synchronizing. It does not say which.
    NotServing,
    /// The host name has no address.
    Unresolved,
    /// Nothing listens on the port.
    Refused,
    /// No connection was established.
    Unreachable,
    /// The connection was accepted, and nothing arrived in time.
    Silent,
    /// The connection was closed without an answer.
    Closed,
    TlsFailed,
    NotWhitelisted,
    /// The answer is not that of a ZooKeeper server.
    NotZookeeper,
}

impl State {
    /// Returns whether the server accepts sessions that can write.
    pub fn serves(self) -> bool {
        matches!(self, State::Leader | State::Standalone) || self.is_learner()
    }

    /// Returns whether the server follows a leader.
    pub fn is_learner(self) -> bool {
        matches!(self, State::Follower | State::Observer)
    }
}

/// The result of one `srvr`.
#[derive(Clone, Debug)]
pub struct Answer {
    pub state: State,
    /// Present if the server has reported a mode.
    pub statistics: Option<Statistics>,
    /// Why there is no mode, in English.
    pub problem: Option<String>,
}

/// The figures in the output of `srvr`.
#[derive(Clone, Debug)]
pub struct Statistics {
    /// The last transaction that the server has applied. A new leader has the start of its epoch.
    pub zxid: Zxid,
    pub version: Option<String>,
    pub znodes: Option<u64>,
    /// Includes the connection that has asked.
    pub connections: Option<u64>,
    pub outstanding: Option<u64>,
}

impl Answer {
    /// Returns the zxid that the server has reported.
    pub fn zxid(&self) -> Option<Zxid> {
        self.statistics.as_ref().map(|statistics| statistics.zxid)
    }

    fn without_mode(state: State, problem: impl Into<String>) -> Answer {
        Answer { state, statistics: None, problem: Some(problem.into()) }
    }
}

/// Sends `srvr` to a server.
pub(super) async fn probe(target: &Target, address: &HostPort) -> Answer {
    let answer = probe_once(target, address).await;
    // A server closes all its connections when it changes its role or exits.
    if answer.state == State::Closed { probe_once(target, address).await } else { answer }
}

async fn probe_once(target: &Target, address: &HostPort) -> Answer {
    let tls = target.security.tls.as_deref();
    match client::send_command_with(address, "srvr", tls, target.timeout).await {
        Ok(text) => parse(&text),
        Err(error) => explain(&error, target),
    }
}

pub(super) fn parse(text: &str) -> Answer {
    if text.starts_with(NOT_SERVING) {
        let problem = "the server runs, but is starting, has no quorum or is synchronizing";
        return Answer::without_mode(State::NotServing, problem);
    }
    if text.contains(NOT_WHITELISTED) {
        let problem = "the server refuses srvr; add it to 4lw.commands.whitelist";
        return Answer::without_mode(State::NotWhitelisted, problem);
    }

    let Some((state, zxid)) = parse_mode(text).zip(parse_zxid(text)) else {
        let line = text.lines().next().unwrap_or_default();
        let start: String = line.chars().take(QUOTED_CHARS_MAX).collect();
        let problem = format!("this is not a plain ZooKeeper client port: it answered {start:?}");
        return Answer::without_mode(State::NotZookeeper, problem);
    };

    let number = |key| field(text, key).and_then(|value| value.parse().ok());
    let version = field(text, "Zookeeper version").and_then(|value| value.split(',').next());
    let statistics = Statistics {
        zxid,
        version: version.map(str::to_owned),
        znodes: number("Node count"),
        connections: number("Connections"),
        outstanding: number("Outstanding"),
    };
    Answer { state, statistics: Some(statistics), problem: None }
}

fn parse_mode(text: &str) -> Option<State> {
    match client::parse_mode(text)?.as_str() {
        "leader" => Some(State::Leader),
        "follower" => Some(State::Follower),
        "observer" => Some(State::Observer),
        "standalone" => Some(State::Standalone),
        "read-only" => Some(State::ReadOnly),
        _ => None,
    }
}

fn parse_zxid(text: &str) -> Option<Zxid> {
    let digits = field(text, "Zxid")?.strip_prefix("0x")?;
    u64::from_str_radix(digits, 16).ok().map(Zxid)
}

fn explain(CommandError { stage, error }: &CommandError, target: &Target) -> Answer {
    let limit = target.timeout;
    let (state, problem) = match (stage, error.kind()) {
        (Stage::Lookup, _) => (State::Unresolved, format!("the name does not resolve: {error}")),
        (Stage::Connect, ErrorKind::ConnectionRefused) => (
            State::Refused,
            "connection refused: the server is stopped, or listens on another port or address \
             (clientPort, clientPortAddress)"
                .into(),
        ),
        (Stage::Connect, ErrorKind::TimedOut) => (
            State::Unreachable,
            format!("no connection within {limit:?}: check the host, the network and firewalls"),
        ),
        (Stage::Connect, _) => (State::Unreachable, format!("cannot connect: {error}")),
        (Stage::Tls | Stage::Answer, ErrorKind::TimedOut) => (
            State::Silent,
            format!(
                "connected, but no answer within {limit:?}: the server is paused or overloaded, or \
                 this is not its client port"
            ),
        ),
        (Stage::Tls, _) => (State::TlsFailed, error.to_string()),
        (Stage::Answer, _) => {
            let need = match target.security.tls {
                Some(_) => "needs a trusted client certificate (--cert)",
                None => "needs TLS (--tls)",
            };
            let problem = format!(
                "closed without an answer ({error}): this is not a client port, or it {need}, or \
                 this host has too many connections"
            );
            (State::Closed, problem)
        }
    };
    Answer::without_mode(state, problem)
}
