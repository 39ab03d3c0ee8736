//! Findings, and how their repetitions collapse.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::InsertAll;
use crate::event::{Event, Sid};
use crate::read::DAY_MS;

const EVIDENCE_MAX: usize = 12;
const PER_TOPIC_MAX: usize = 50;
const NAMES_MAX: usize = 20;

/// The value of a placeholder in a message.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(untagged)]
pub enum Arg {
    /// A quantity.
    Number(u64),
    /// Text that is the same in every language.
    Text(String),
    /// An enumeration.
    List(Vec<String>),
    /// Another message.
    Phrase {
        /// The key of that message.
        key: &'static str,
    },
}

/// The arguments of a message, by placeholder.
pub type Args = BTreeMap<&'static str, Arg>;

/// A sentence of the message catalog.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Message {
    /// The key in the catalog.
    pub key: String,
    /// The values of its placeholders.
    pub args: Args,
}

impl Arg {
    pub(crate) fn text(value: impl ToString) -> Arg {
        Arg::Text(value.to_string())
    }

    fn named(id: Option<Sid>, key: &'static str) -> Arg {
        id.map_or(Arg::Phrase { key }, |id| Arg::Text(format!("S{id}")))
    }

    pub(crate) fn server(id: impl Into<Option<Sid>>) -> Arg {
        Arg::named(id.into(), "finding.someServer")
    }

    pub(crate) fn leader(id: Option<Sid>) -> Arg {
        Arg::named(id, "finding.theLeader")
    }

    pub(crate) fn learner(id: Option<Sid>) -> Arg {
        Arg::named(id, "finding.someLearner")
    }

    pub(crate) fn servers(ids: impl IntoIterator<Item = Sid>) -> Arg {
        let names: Vec<String> =
            ids.into_iter().take(NAMES_MAX).map(|id| format!("S{id}")).collect();
        if names.is_empty() { Arg::server(None) } else { Arg::List(names) }
    }

    pub(crate) fn zxid(zxid: u64) -> Arg {
        Arg::Text(format!("{zxid:#x}"))
    }

    /// Rounds down to a tenth.
    pub(crate) fn seconds(ms: i64) -> Arg {
        Arg::Text(format!("{}.{}", ms / 1000, ms % 1000 / 100))
    }
}

pub(crate) fn time_of_day(time: i64) -> String {
    let seconds = time.rem_euclid(DAY_MS) / 1000;
    let ms = time.rem_euclid(1000);
    format!("{:02}:{:02}:{:02}.{ms:03}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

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

/// A conclusion from the logs.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Finding {
    /// Such as `leader-stopped`.
    pub kind: &'static str,
    /// The kind, or `KIND.CASE`. A message `finding.TOPIC.PART` overrides `finding.KIND.PART`.
    pub topic: &'static str,
    /// How much attention the finding needs.
    pub severity: Severity,
    /// The server that the finding is about.
    pub server: Option<u32>,
    /// The arguments of the first occurrence. `ms` is the maximum, and `by` lists all witnesses.
    pub args: Args,
    /// The time of the first occurrence, on the clock of the server that logged it.
    pub time: Option<String>,
    /// The largest number of occurrences in one log.
    pub count: u32,
    /// The position of the line that shows the finding best.
    pub position: u32,
    /// The positions of the first supporting lines.
    pub evidence: BTreeSet<u32>,
    /// The id of the lesson that explains the background.
    pub lesson: &'static str,
    #[serde(skip)]
    witnesses: BTreeMap<(u32, bool, &'static str), (Option<Sid>, u32)>,
}

impl Finding {
    pub(crate) fn arg(&mut self, name: &'static str, value: Arg) -> &mut Finding {
        if self.args.get(name).is_none_or(|old| name == "ms" && *old < value) {
            self.args.insert(name, value);
        }
        self
    }

    pub(crate) fn cite<'a>(&mut self, events: impl IntoIterator<Item = &'a Event>) -> &mut Finding {
        let room = EVIDENCE_MAX.saturating_sub(self.evidence.len());
        self.evidence.extend(events.into_iter().take(room).map(|event| event.position));
        self
    }
}

/// Occurrences with the same topic, server and distinction are one finding.
#[derive(Default)]
pub(crate) struct Findings {
    by_topic: BTreeMap<&'static str, BTreeMap<(Option<Sid>, u64), Finding>>,
    /// Absorbs the occurrences beyond the limit.
    overflow: Option<Finding>,
}

impl Findings {
    pub fn add(&mut self, topic: &'static str, server: Option<Sid>, event: &Event) -> &mut Finding {
        self.add_distinct(topic, server, 0, event)
    }

    pub fn add_distinct(
        &mut self,
        topic: &'static str,
        server: Option<Sid>,
        distinction: u64,
        event: &Event,
    ) -> &mut Finding {
        let create = || {
            let kind = topic.split('.').next().unwrap_or(topic);
            Finding {
                kind,
                topic,
                severity: severity(kind, topic),
                server,
                args: [("server", Arg::server(server))].into_iter().insert_all::<Args>(),
                time: event.time.map(time_of_day),
                count: 0,
                position: event.position,
                evidence: BTreeSet::new(),
                lesson: lesson(kind),
                witnesses: BTreeMap::new(),
            }
        };

        let similar = self.by_topic.entry(topic).or_default();
        if similar.len() >= PER_TOPIC_MAX && !similar.contains_key(&(server, distinction)) {
            return self.overflow.get_or_insert_with(create);
        }
        let finding = similar.entry((server, distinction)).or_insert_with(create);

        // One failure may be both printed and logged, or have several lines. Each is counted apart.
        let witness = (event.log, event.has_level, event.fact.notice().map_or("", |it| it.pattern));
        let (_, count) = finding.witnesses.entry(witness).or_insert((event.server, 0));
        *count += 1;
        finding.count = finding.count.max(*count);

        // Leave room for the other logs.
        if *count <= 3 {
            finding.cite([event]);
        }
        finding
    }

    pub fn has(&self, topic: &str, server: Option<Sid>) -> bool {
        let range = (server, 0)..=(server, u64::MAX);
        self.by_topic.get(topic).is_some_and(|it| it.range(range).next().is_some())
    }

    /// Returns the findings by severity and time, and whether some were left out.
    pub fn finish(self) -> (Vec<Finding>, bool) {
        let mut all: Vec<Finding> =
            self.by_topic.into_values().flat_map(BTreeMap::into_values).collect();
        for finding in &mut all {
            let ids: BTreeSet<Sid> = finding.witnesses.values().filter_map(|it| it.0).insert_all();
            finding.arg("by", Arg::servers(ids));
        }
        all.sort_unstable_by_key(|it| (it.severity, it.position, it.topic, it.server));
        (all, self.overflow.is_some())
    }
}

fn severity(kind: &str, topic: &str) -> Severity {
    match kind {
        _ if matches!(topic, "status.idle" | "status.error" | "client-closed.runtime") => {
            Severity::Problem
        }
        _ if matches!(topic, "sync.same" | "unrecognized.warning") => Severity::Detail,
        _ if matches!(topic, "client-log.sasl" | "client-log.late") => Severity::Detail,
        _ if matches!(topic, "client-auth.skipped" | "server-message.warning") => Severity::Event,
        "harmless" | "client-activity" | "setup" | "channel-closed" | "client-closed"
        | "joined" | "clock-skew" | "not-serving" => Severity::Detail,
        "election" | "role" | "sync" | "reconfig" | "status" | "standalone" | "ensemble-size"
        | "exit" | "trace" | "client-log" | "unrecognized" => Severity::Event,
        _ => Severity::Problem,
    }
}

fn lesson(kind: &str) -> &'static str {
    match kind {
        "election" => "newest-wins",
        "role" | "joined" | "leader-stopped" => "leader-election",
        "leader-timed-out" | "quorum-lost" | "pause" => "two-leaders",
        "reconfig" => "reconfig",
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
        "standalone" | "status" | "setup" | "bad-config" | "java" | "system-error"
        | "server-message" => "running",
        _ => "reading-logs",
    }
}
