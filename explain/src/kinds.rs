//! What is known about each kind of finding: its severity, its lesson and its part in an incident.

use serde::Serialize;

/// How much attention a finding needs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Severity {
    /// Something failed.
    Problem,
    /// The protocol did its work, or the effect of a line is unknown.
    Event,
    /// A routine step, a side effect, or a line that only looks alarming.
    Detail,
}

/// The part that a problem can play in an incident. An earlier one makes a better cause.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Part {
    /// A guarantee of ZooKeeper does not hold.
    Violation,
    /// A configuration, a file or the machine is wrong.
    Fault,
    /// A server or its disk was slow.
    Delay,
    /// A process or thread ended. The line does not say why.
    Exit,
    /// A leader failed, or could not be joined.
    Leadership,
    /// Votes did not arrive. This prolongs an election, but starts none.
    Connection,
    /// A leader and one of its learners timed out or were disconnected.
    Link,
    /// A server had no leader or no quorum.
    Symptom,
    /// A server refused a client or a request.
    Request,
    /// A client's log reports trouble.
    Client,
}

pub(crate) fn part(kind: &str, topic: &str) -> Part {
    match kind {
        "two-leaders" | "data-lost" => Part::Violation,
        _ if topic == "foreign-protocol.swapped" || topic == "auth.quorum" => Part::Fault,
        _ if topic == "cannot-bind.unresolved" => Part::Connection,
        _ if topic == "auth.login" || topic == "tls.store" => Part::Fault,
        _ if topic.starts_with("client-log") || topic == "client-closed.runtime" => Part::Request,
        "client-ahead" | "session-expired" | "connection-limit" | "request-too-large" => {
            Part::Request
        }
        "request-failed" | "foreign-protocol" | "auth" | "status" => Part::Request,
        _ if kind.starts_with("client-") => Part::Client,
        "pause" | "slow-fsync" | "slow-snapshot" => Part::Delay,
        "startup-failed" | "fatal-error" | "thread-died" => Part::Exit,
        "leader-stopped" | "leader-timed-out" | "sync-timed-out" | "quorum-port" => {
            Part::Leadership
        }
        "port-refused" | "port-unreachable" | "no-callback" | "unresolved-name" | "tls" => {
            Part::Connection
        }
        "learner-timed-out" | "learner-lost" | "slow-ack" | "disconnected" => Part::Link,
        "no-quorum" | "quorum-lost" | "not-established" | "leader-lost" => Part::Symptom,
        "listener-stopped" => Part::Symptom,
        _ => Part::Fault,
    }
}

pub(crate) fn severity(kind: &str, topic: &str) -> Severity {
    match kind {
        _ if matches!(topic, "status.idle" | "status.error" | "client-closed.runtime") => {
            Severity::Problem
        }
        _ if topic == "standalone.member" => Severity::Problem,
        _ if matches!(topic, "client-log.sasl" | "client-log.late") => Severity::Detail,
        _ if matches!(topic, "client-auth.skipped" | "server-message.warning") => Severity::Event,
        _ if matches!(topic, "sync.same" | "unrecognized.warning") => Severity::Detail,
        "harmless" | "client-activity" | "setup" | "channel-closed" | "client-closed"
        | "joined" | "clock-skew" | "not-serving" => Severity::Detail,
        "election" | "role" | "sync" | "reconfig" | "status" | "standalone" | "ensemble-size"
        | "exit" | "trace" | "client-log" | "unrecognized" => Severity::Event,
        _ => Severity::Problem,
    }
}

pub(crate) fn lesson(kind: &str) -> &'static str {
    match kind {
        "election" => "newest-wins",
        "role" | "joined" | "leader-stopped" => "leader-election",
        "leader-timed-out" | "quorum-lost" | "pause" => "two-leaders",
        "data-lost" | "data-reset" => "disks",
        "reconfig" | "member-lists" | "two-leaders" => "reconfig",
        "auth" | "client-auth" => "stat-and-acl",
        "no-quorum" | "not-serving" | "ensemble-size" => "majority",
        "port-unreachable" | "quorum-port" | "no-callback" | "disconnected"
        | "learner-timed-out" => "partial-partitions",
        "epoch-conflict" | "not-established" | "zxid-rollover" => "epochs",
        "sync" | "sync-timed-out" => "catching-up",
        "slow-fsync" | "slow-ack" | "slow-snapshot" | "disk-full" | "unreadable-data" => "disks",
        "client-ahead" => "stale-reads",
        "session-expired" | "client-log" | "client-activity" | "client-closed"
        | "connection-limit" => "sessions",
        "client-connect" | "client-expired" => "sessions",
        "client-disconnected" => "lost-answer",
        "client-paused" => "fencing",
        "request-too-large" | "client-too-large" => "znodes",
        "wrong-myid" | "unresolved-name" | "cannot-bind" | "loopback" | "startup-failed" => {
            "running"
        }
        "standalone" | "status" | "setup" | "bad-config" | "java" | "system-error" => "running",
        "server-message" => "running",
        _ => "reading-logs",
    }
}
