//! Findings, and how their repetitions collapse.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::captures::Captures;
use crate::episodes::Episodes;
use crate::event::{Cause, Event, Sid, Word};
use crate::kinds::{Kind, Part, Severity, Topic};
use crate::order::Order;
use crate::time::{time_of_day, timestamp};

const EVIDENCE_MAX: usize = 12;
/// Bounds the memory. The report lists far fewer.
const PER_TOPIC_MAX: usize = 10_000;
/// Outside an episode, occurrences with a longer pause between them are separate findings.
const PAUSE_MS_MAX: i64 = 600_000;
const NAMES_MAX: usize = 20;

/// The value of a placeholder in a message.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Message {
    /// The key in the catalog.
    pub key: String,
    /// The values of its placeholders.
    pub args: Args,
}

impl Message {
    /// Returns the sentence `finding.NAME`.
    pub(crate) fn new<const N: usize>(name: &str, args: [(&'static str, Arg); N]) -> Message {
        Message { key: format!("finding.{name}"), args: args.into_iter().collect() }
    }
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
        let mut ids = ids.into_iter();
        let mut names: Vec<String> =
            ids.by_ref().take(NAMES_MAX).map(|id| format!("S{id}")).collect();
        if ids.next().is_some() {
            names.push("…".into());
        }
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

/// A conclusion from the logs.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
    /// The date and time of the first occurrence, as far as the log states them.
    pub start: Option<String>,
    /// The date and time of the last occurrence.
    pub end: Option<String>,
    /// The largest number of occurrences in one log.
    pub count: u32,
    /// The position of the line that shows the finding best.
    pub position: u32,
    /// The positions of the first supporting lines.
    pub evidence: BTreeSet<u32>,
    /// The id of the lesson that explains the background.
    pub lesson: &'static str,
    /// What to check next. Not every finding has this message in the catalog.
    pub next: Message,
    /// The index of the incident that the finding belongs to.
    pub incident: Option<usize>,
    /// Whether later lines show that the trouble ended by itself.
    pub is_healed: bool,
    /// The position of the line that shows this.
    #[serde(skip)]
    pub(crate) healed_at: Option<u32>,
    /// The typed form of `kind` and `topic`.
    #[serde(skip)]
    pub(crate) id: Topic,
    /// Whether the finding is the cause of its incident.
    #[serde(skip)]
    pub(crate) is_cause: bool,
    #[serde(skip)]
    pub(crate) distinction: Distinction,
    /// Whether an equal finding of the same incident counts its occurrences.
    #[serde(skip)]
    pub(crate) is_absorbed: bool,
    /// Whether its incident is named after it.
    #[serde(skip)]
    pub(crate) is_subject: bool,
    #[serde(skip)]
    pub(crate) episode: Option<usize>,
    /// The positions of the first and the last occurrence.
    #[serde(skip)]
    pub(crate) extent: (u32, u32),
    /// The time of the latest occurrence, on the clock that the logs share.
    #[serde(skip)]
    latest_ms: Option<i64>,
    #[serde(skip)]
    witnesses: BTreeMap<(u32, bool, &'static str), (Option<Sid>, u32)>,
}

impl Finding {
    /// Returns the message `title`, `text` or `next`.
    pub fn message(&self, part: &str) -> Message {
        Message { key: format!("finding.{}.{part}", self.topic), args: self.args.clone() }
    }

    pub(crate) fn part(&self) -> Part {
        self.id.part()
    }

    pub(crate) fn is(&self, kind: Kind) -> bool {
        self.id.kind() == kind
    }

    fn new(topic: Topic, server: Option<Sid>, event: &Event) -> Finding {
        Finding {
            kind: topic.kind().name(),
            topic: topic.name(),
            id: topic,
            severity: topic.severity(),
            server,
            args: [("server", Arg::server(server))].into_iter().collect::<Args>(),
            time: None,
            start: None,
            end: None,
            count: 0,
            position: event.position,
            evidence: BTreeSet::new(),
            lesson: topic.lesson(),
            next: Message { key: String::new(), args: Args::new() },
            incident: None,
            is_healed: false,
            healed_at: None,
            is_cause: false,
            distinction: Distinction::None,
            is_absorbed: false,
            is_subject: false,
            episode: None,
            extent: (event.position, event.position),
            latest_ms: None,
            witnesses: BTreeMap::new(),
        }
    }

    fn record(&mut self, event: &Event) {
        self.extent = (self.extent.0.min(event.position), self.extent.1.max(event.position));

        // One failure may be both printed and logged, or have several lines. Each is counted apart.
        let witness = (event.log, event.has_level, event.fact.notice().map_or("", |it| it.pattern));
        let (_, count) = self.witnesses.entry(witness).or_insert((event.server, 0));
        let is_among_first = *count < 3;
        *count = count.saturating_add(event.count);
        self.count = self.count.max(*count);

        // Leave room for the other logs.
        if is_among_first {
            self.cite([event]);
        }
    }

    /// Takes over the occurrences of an equal finding.
    pub(crate) fn absorb(&mut self, other: &mut Finding) {
        other.is_absorbed = true;
        for (witness, (server, count)) in &other.witnesses {
            let (_, total) = self.witnesses.entry(*witness).or_insert((*server, 0));
            *total = total.saturating_add(*count);
            self.count = self.count.max(*total);
        }
        if let Some(ms) = other.args.get("ms") {
            self.arg("ms", ms.clone());
        }
        if other.extent.0 < self.extent.0 {
            self.extent.0 = other.extent.0;
            self.start = other.start.take();
            self.time = other.time.take();
        }
        if other.extent.1 > self.extent.1 {
            self.extent.1 = other.extent.1;
            self.end = other.end.take();
        }
    }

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

/// What separates the findings that have the same topic and server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Distinction {
    None,
    Address(Option<Word>),
    Captures(Captures),
    Cause(Option<Cause>),
    Epoch(u32),
    Leader(Sid),
    Log(u32),
    /// The hash of a quoted message.
    Message(u64),
    Session(Option<u64>),
}

/// The server, the distinction, the episode, and the time of the first occurrence.
type Key = (Option<Sid>, Distinction, Option<usize>, i64);

/// Occurrences with the same topic, server and distinction are one finding, if they are in the
/// same episode or close in time.
pub(crate) struct Findings<'a> {
    episodes: &'a Episodes<'a>,
    order: &'a Order,
    by_topic: BTreeMap<Topic, BTreeMap<Key, Finding>>,
    /// The topics that replace a problem at these positions, where a planned change or a pause
    /// explains it.
    pub side_effects: BTreeMap<u32, Topic>,
    /// Absorbs the occurrences beyond the limit.
    overflow: Option<Finding>,
}

impl<'a> Findings<'a> {
    pub(crate) fn new(episodes: &'a Episodes<'a>, order: &'a Order) -> Findings<'a> {
        Findings {
            episodes,
            order,
            by_topic: BTreeMap::new(),
            side_effects: BTreeMap::new(),
            overflow: None,
        }
    }

    pub(crate) fn add(&mut self, topic: Topic, server: Option<Sid>, event: &Event) -> &mut Finding {
        self.add_distinct(topic, server, Distinction::None, event)
    }

    pub(crate) fn add_distinct(
        &mut self,
        topic: Topic,
        server: Option<Sid>,
        distinction: Distinction,
        event: &Event,
    ) -> &mut Finding {
        let topic = match self.side_effects.get(&event.position) {
            Some(effect) if topic.severity() == Severity::Problem => *effect,
            _ => topic,
        };
        let time = self.order.time(event);
        // A remark means the same whenever it occurs.
        let is_remark = topic.severity() == Severity::Detail || topic.kind() == Kind::Unrecognized;
        let episode = if is_remark { None } else { self.episodes.of(event, server) };

        let similar = self.by_topic.entry(topic).or_default();
        let mut key = (server, distinction, episode, 0);
        if let Some(time) = time
            && !is_remark
            && episode.is_none()
        {
            key = nearby_key(similar, (server, distinction, None, time));
        }

        if similar.len() >= PER_TOPIC_MAX && !similar.contains_key(&key) {
            return self.overflow.get_or_insert_with(|| Finding::new(topic, server, event));
        }
        let finding = similar.entry(key).or_insert_with(|| Finding::new(topic, server, event));
        finding.episode = episode;
        finding.distinction = distinction;
        finding.latest_ms = finding.latest_ms.max(time);
        finding.record(event);
        finding
    }

    /// Whether the episode of this line has such a finding.
    pub(crate) fn has(&self, topic: Topic, server: Option<Sid>, event: &Event) -> bool {
        let episode = self.episodes.of(event, server);
        let Some(similar) = self.by_topic.get(&topic) else { return false };
        let later = similar.range((server, Distinction::None, None, i64::MIN)..);
        later.take_while(|(key, _)| key.0 == server).any(|(key, _)| key.2 == episode)
    }

    /// Returns the findings in the order of the logs, and whether some were left out.
    pub(crate) fn finish(self, events: &[Event]) -> (Vec<Finding>, bool) {
        let time = |position: u32| events[self.order.events[position as usize] as usize].time;
        let mut all: Vec<Finding> =
            self.by_topic.into_values().flat_map(BTreeMap::into_values).collect();
        for finding in &mut all {
            let ids: BTreeSet<Sid> = finding.witnesses.values().filter_map(|it| it.0).collect();
            finding.arg("by", Arg::servers(ids));
            finding.time = time(finding.position).map(time_of_day);
            finding.start = time(finding.extent.0).map(timestamp);
            finding.end = time(finding.extent.1).map(timestamp);
        }

        sort(&mut all, |it| (0, it.extent.0));
        (all, self.overflow.is_some())
    }
}

/// Sorts by a key, and then by topic and server.
pub(crate) fn sort(findings: &mut [Finding], key: fn(&Finding) -> (usize, u32)) {
    findings.sort_unstable_by_key(|it| (key(it), it.topic, it.server));
}

/// Returns the key of the finding that an occurrence outside an episode continues, or its own key.
fn nearby_key(similar: &BTreeMap<Key, Finding>, own: Key) -> Key {
    let (server, distinction, _, time) = own;
    let range =
        (server, distinction, None, i64::MIN)..=(server, distinction, None, time + PAUSE_MS_MAX);
    match similar.range(range).next_back() {
        Some((key, finding)) if finding.latest_ms >= Some(time - PAUSE_MS_MAX) => *key,
        _ => own,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_list_of_servers_is_marked() {
        let last_name = |count: Sid| match Arg::servers(1..=count) {
            Arg::List(mut names) => names.pop(),
            _ => None,
        };
        assert_eq!(last_name(20).as_deref(), Some("S20"));
        assert_eq!(last_name(21).as_deref(), Some("…"));
    }
}
