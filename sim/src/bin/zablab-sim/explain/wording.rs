//! Turns the messages of a report into English sentences.

use std::collections::{BTreeMap, BTreeSet};

use zablab_explain::{Arg, Finding, Incident, Message, Report, Row, Skipped};

/// The page's messages, so that both say the same.
const MESSAGES: &str = include_str!("../../../../../messages/en/findings.json");

pub(super) struct Wording {
    pub report: Report,
    /// The names of the files.
    names: Vec<String>,
    messages: BTreeMap<String, String>,
}

impl Wording {
    pub fn new(report: Report, names: Vec<String>) -> serde_json::Result<Wording> {
        Ok(Wording { report, names, messages: serde_json::from_str(MESSAGES)? })
    }

    /// `finding.KIND.CASE.PART` falls back to `finding.KIND.PART`.
    fn template(&self, key: &str) -> Option<&String> {
        if let Some(template) = self.messages.get(key) {
            return Some(template);
        }
        let (topic, part) = key.rsplit_once('.')?;
        let (kind, _) = topic.rsplit_once('.')?;
        self.messages.get(&format!("{kind}.{part}"))
    }

    /// Returns `None` if the catalog has no such message.
    pub fn sentence(&self, message: &Message) -> Option<String> {
        let template = self.template(&message.key)?;
        let mut parts = template.split('{');
        let mut text = parts.next()?.to_owned();
        for part in parts {
            let (name, rest) = part.split_once('}')?;
            text += &match message.args.get(name)? {
                Arg::Number(number) => number.to_string(),
                Arg::Text(text) => text.clone(),
                Arg::Phrase { key } => self.messages.get(*key)?.clone(),
                Arg::List(items) => match items.split_last()? {
                    (last, []) => last.clone(),
                    (last, others) => format!("{} and {last}", others.join(", ")),
                },
            };
            text += rest;
        }

        if template.starts_with('{') {
            text.get_mut(..1)?.make_ascii_uppercase();
        }
        Some(text)
    }

    pub fn paragraph<'a>(&self, messages: impl IntoIterator<Item = &'a Message>) -> String {
        let sentences: Vec<String> =
            messages.into_iter().filter_map(|it| self.sentence(it)).collect();
        sentences.join(" ")
    }

    pub fn title(&self, finding: &Finding) -> String {
        self.paragraph([&finding.message("title")])
    }

    /// Returns the explanation of a finding, and how often it was logged.
    pub fn explanation(&self, finding: &Finding) -> String {
        let text = self.paragraph([&finding.message("text")]);
        match (finding.count, &finding.start, &finding.end) {
            (..=1, ..) => text,
            (count, Some(start), Some(end)) => {
                format!(
                    "{text} Logged {count} times, from {} to {}.",
                    readable(start),
                    readable(end)
                )
            }
            (count, ..) => format!("{text} Logged {count} times."),
        }
    }

    pub fn cause(&self, incident: &Incident) -> Option<&Finding> {
        self.report.summary.findings.get(incident.cause?)
    }

    /// Returns an incident's title, time and cause.
    pub fn headline(&self, incident: &Incident) -> String {
        let mut text = self.paragraph([&incident.title]);
        if let Some(when) = when(incident) {
            text = format!("{} ({when}).", text.trim_end_matches('.'));
        }
        if let Some(cause) = self.cause(incident) {
            text += &format!(" Probable cause: {}", self.title(cause));
        }
        text
    }

    /// Returns the worst incident, who led, and how the logs end.
    pub fn summary(&self) -> String {
        let summary = &self.report.summary;
        let worst = summary.incidents.first().map(|it| self.headline(it)).unwrap_or_default();
        let order = if summary.is_reversed {
            " The input is sorted newest first, and was reversed."
        } else {
            ""
        };
        format!("{worst} {}{order}", self.paragraph(&summary.headline)).trim().to_owned()
    }

    pub fn rows(&self, positions: &BTreeSet<u32>) -> Vec<Row> {
        positions.iter().filter_map(|position| self.report.explained_row(*position)).collect()
    }

    pub fn file_name(&self, row: &Row) -> String {
        self.path(row.file, row.member.as_deref())
    }

    /// Returns the name of a skipped file, and the reason.
    pub fn skipped(&self, skipped: &Skipped) -> (String, &str) {
        let key = format!("finding.skipped.{:?}", skipped.reason).to_lowercase();
        let reason = self.messages.get(&key).map_or("", String::as_str);
        (self.path(skipped.file, skipped.member.as_deref()), reason)
    }

    fn path(&self, file: usize, member: Option<&str>) -> String {
        let name = &self.names[file];
        member.map_or_else(|| name.clone(), |member| format!("{name}/{member}"))
    }
}

/// Returns the start, the duration and the count of an incident, as far as they are known.
pub(super) fn when(incident: &Incident) -> Option<String> {
    let start = readable(incident.start.as_ref()?);
    let when = match incident.duration_ms.map(duration) {
        Some(duration) if incident.is_open => format!("{start}, at least {duration}"),
        Some(duration) => format!("{start}, {duration}"),
        None => start,
    };
    Some(if incident.count > 1 { format!("{when}, {} times", incident.count) } else { when })
}

/// Returns a timestamp without its milliseconds.
pub(super) fn readable(timestamp: &str) -> String {
    let seconds = timestamp.split('.').next().unwrap_or(timestamp);
    seconds.trim_start_matches('-').replace('T', " ")
}

fn duration(ms: u64) -> String {
    let seconds = ms / 1000;
    let minutes = seconds / 60;
    let hours = minutes / 60;
    match seconds {
        0 => format!("{ms} ms"),
        1..10 => format!("{seconds}.{} s", ms % 1000 / 100),
        10..120 => format!("{seconds} s"),
        120..7200 => format!("{minutes} min"),
        7200..172_800 => format!("{hours} h {} min", minutes % 60),
        _ => format!("{} days {} h", hours / 24, hours % 24),
    }
}
