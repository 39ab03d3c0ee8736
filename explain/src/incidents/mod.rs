//! Groups the findings into incidents, and ranks them.
//!
//! A broken guarantee outranks an outage, and an outage outranks a change of leader. An incident
//! comes from a violation, from an episode of absent servers, from the trouble of a client, or
//! from problems that have none of these around them.

mod clients;
mod healing;
mod joining;
mod outages;
mod quorum;
mod separate;
mod stalls;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::episodes::Episodes;
use crate::event::{Event, Role};
use crate::finding::{self, Arg, Finding, Message};
use crate::kinds::{Kind, Part, Severity, Topic};
use crate::order::Order;
use crate::settings::Settings;
use crate::terms::{History, Term};
use crate::time::timestamp;

const INCIDENTS_MAX: usize = 50;
/// The limit for the findings of one topic, apart from the causes of the listed incidents.
const PER_TOPIC_MAX: usize = 50;

/// How serious an incident is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Impact {
    /// A guarantee of ZooKeeper did not hold.
    Violation,
    /// Something needs attention.
    Problem,
    /// The ensemble or the client recovered at once, as it is designed to.
    Recovered,
}

/// The order of incidents with the same impact.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Rank {
    /// The member lists differ, which can break a guarantee at any moment.
    Danger,
    Outage,
    /// One server was affected, while the others may have served.
    Server,
    Warning,
}

/// The typed form of an incident's kind.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Category {
    Outage,
    Failover,
    ServerOut,
    Restart,
    Finding(Kind),
}

impl Category {
    fn name(self) -> &'static str {
        match self {
            Category::Outage => "outage",
            Category::Failover => "failover",
            Category::ServerOut => "server-out",
            Category::Restart => "restart",
            Category::Finding(kind) => kind.name(),
        }
    }
}

/// One event in the life of an ensemble or a client, with its cause and consequences.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Incident {
    /// `outage`, `failover`, `server-out`, `restart`, or the kind of the main finding.
    pub kind: &'static str,
    /// How serious the incident is.
    pub severity: Impact,
    /// One sentence.
    pub title: Message,
    /// What happened, and what users noticed.
    pub effect: Vec<Message>,
    /// The index of the finding that is the probable cause.
    pub cause: Option<usize>,
    /// What to do.
    pub advice: Vec<Message>,
    /// The indexes of the other findings.
    pub findings: Vec<usize>,
    /// The positions of the lines that show the incident.
    pub evidence: BTreeSet<u32>,
    /// The position of the line that shows it best.
    pub position: u32,
    /// The position of its first line.
    pub from: u32,
    /// The position of its last line.
    pub to: u32,
    /// Its date and time, on the clock of the server that logged the first line.
    pub start: Option<String>,
    /// The time from the first line to the last.
    pub duration_ms: Option<u64>,
    /// Whether the logs omit its beginning or its end, so that it may have lasted longer.
    pub is_open: bool,
    /// How often it happened. The other fields describe the worst occurrence.
    pub count: u32,
    /// The id of the lesson that explains the background.
    pub lesson: &'static str,
    #[serde(skip)]
    category: Category,
    #[serde(skip)]
    rank: Rank,
    /// Whether only a timeout revealed it. Until the incidents are joined, `is_open` omits this.
    #[serde(skip)]
    is_noticed_late: bool,
    /// The epoch that ended it.
    #[serde(skip)]
    epoch: Option<u32>,
    /// The finding whose title the incident has.
    #[serde(skip)]
    subject: Option<usize>,
}

/// The logs and their findings. A finding belongs to one incident, but may also cause others.
struct Context<'a> {
    history: &'a History,
    order: &'a Order,
    voters: &'a BTreeSet<u32>,
    settings: &'a Settings<'a>,
    /// The terms of the leaders that served, in the merged order.
    leaders: Vec<&'a Term>,
    /// The indexes of the findings that show different `server.N` lines.
    member_lists: Vec<usize>,
    findings: &'a mut [Finding],
}

/// Returns the worst incidents, and whether some were left out. Sorts and limits the findings.
pub(crate) fn collect(
    history: &History,
    order: &Order,
    voters: &BTreeSet<u32>,
    settings: &Settings,
    episodes: &Episodes,
    findings: &mut Vec<Finding>,
) -> (Vec<Incident>, bool) {
    healing::mark(history, order, findings);

    let has_led = |term: &&Term| term.role == Some(Role::Leading) && term.served;
    let mut leaders: Vec<&Term> = history.terms.iter().filter(has_led).collect();
    leaders.sort_unstable_by_key(|term| history.events[term.events.start].position);

    let is_list = |it: &Finding| {
        it.is(Kind::MemberLists)
            || matches!(it.id, Topic::StandaloneMember | Topic::ForeignProtocolSwapped)
    };
    let member_lists = (0..findings.len()).filter(|index| is_list(&findings[*index])).collect();

    let mut context = Context { history, order, voters, settings, leaders, member_lists, findings };
    let mut incidents = Vec::new();
    separate::add_violations(&mut context, &mut incidents);
    outages::add(&mut context, episodes, &mut incidents);
    clients::add(&mut context, episodes, &mut incidents);
    separate::add_remaining(&mut context, &mut incidents);
    separate::add_reconfigurations(&mut context, &mut incidents);

    let incidents = joining::fold_symptoms(incidents);
    let incidents = joining::join_views(&context, incidents);
    let mut incidents = joining::join_repetitions(&mut context, incidents);
    incidents.sort_unstable_by_key(Incident::priority);
    let is_partial = incidents.len() > INCIDENTS_MAX;
    incidents.truncate(INCIDENTS_MAX);
    for incident in &mut incidents {
        incident.is_open |= incident.is_noticed_late;
    }
    let is_partial = select_findings(&mut incidents, findings) || is_partial;
    (incidents, is_partial)
}

/// Keeps the findings that are listed, sorts them, and returns whether some were left out.
fn select_findings(incidents: &mut [Incident], findings: &mut Vec<Finding>) -> bool {
    const UNLISTED: usize = usize::MAX;

    for finding in findings.iter_mut() {
        finding.incident = finding.incident.map(|_| UNLISTED);
    }
    for (index, incident) in incidents.iter().enumerate() {
        for member in incident.members() {
            findings[member].incident = Some(index);
        }
        if let Some(cause) = incident.cause {
            findings[cause].is_cause = true;
        }
        if let Some(subject) = incident.subject {
            findings[subject].is_subject = true;
        }
    }

    // Sorting changes the indexes.
    let identity = |it: &Finding| (it.id, it.server, it.distinction, it.position);
    let causes: Vec<_> =
        incidents.iter().map(|it| it.cause.map(|index| identity(&findings[index]))).collect();
    findings.retain(|it| !it.is_absorbed || it.is_cause);

    // The findings of the worst incidents come first, and otherwise the latest.
    let count = findings.len();
    finding::sort(findings, |it| (it.incident.unwrap_or(UNLISTED), u32::MAX - it.position));
    let mut listed = BTreeMap::new();
    findings.retain(|finding| {
        let similar: &mut usize = listed.entry(finding.topic).or_default();
        *similar += 1;
        let has_room = *similar <= PER_TOPIC_MAX && finding.incident != Some(UNLISTED);
        has_room || finding.is_cause || finding.is_subject
    });
    finding::sort(findings, |it| (it.severity as usize, it.position));

    for (incident, cause) in incidents.iter_mut().zip(causes) {
        incident.cause = findings.iter().position(|it| Some(identity(it)) == cause);
        incident.findings.clear();
    }
    for (index, finding) in findings.iter().enumerate() {
        if let Some(incident) = finding.incident
            && !finding.is_cause
            && !finding.is_subject
        {
            incidents[incident].findings.push(index);
        }
    }
    findings.len() < count
}

impl Incident {
    fn set_category(&mut self, category: Category) {
        self.category = category;
        self.kind = category.name();
    }

    fn members(&self) -> impl Iterator<Item = usize> {
        self.subject.into_iter().chain(self.cause).chain(self.findings.iter().copied())
    }

    /// The worst has the lowest key. A longer incident is worse, and then one with more lines.
    fn priority(&self) -> (Impact, Rank, Reverse<(u64, usize)>, u32) {
        let total_ms = self.duration_ms.unwrap_or(0).saturating_mul(self.count.into());
        (self.severity, self.rank, Reverse((total_ms, self.evidence.len())), self.from)
    }
}

impl<'a> Context<'a> {
    fn event(&self, position: u32) -> &'a Event {
        &self.history.events[self.order.events[position as usize] as usize]
    }

    fn time(&self, position: u32) -> Option<i64> {
        self.order.time(self.event(position))
    }

    /// Returns an incident between two positions, which has no findings yet.
    fn incident(&self, category: Category, title: Message, from: u32, to: u32) -> Incident {
        let duration = self.time(to).zip(self.time(from)).map(|(end, begin)| end - begin);
        Incident {
            kind: category.name(),
            category,
            severity: Impact::Problem,
            title,
            effect: Vec::new(),
            cause: None,
            advice: Vec::new(),
            findings: Vec::new(),
            evidence: BTreeSet::from([from, to]),
            position: from,
            from,
            to,
            start: self.event(from).time.map(timestamp),
            duration_ms: duration.and_then(|ms| u64::try_from(ms).ok()).filter(|ms| *ms > 0),
            is_open: false,
            lesson: "reading-logs",
            rank: Rank::Warning,
            subject: None,
            count: 1,
            is_noticed_late: false,
            epoch: None,
        }
    }

    /// Returns an incident that says what a finding says.
    fn incident_about(&self, index: usize, from: u32, to: u32) -> Incident {
        let finding = &self.findings[index];
        let category = Category::Finding(finding.id.kind());
        let mut incident = self.incident(category, finding.message("title"), from, to);
        incident.effect.push(finding.message("text"));
        if finding.count > 1 {
            let number = ("number", Arg::Number(finding.count.into()));
            incident.effect.push(Message::new("repeated", [number]));
        }
        incident.advice.push(finding.next.clone());
        incident.evidence.clone_from(&finding.evidence);
        incident.position = finding.position;
        incident.lesson = finding.lesson;
        incident.subject = Some(index);
        incident
    }

    /// Whether a finding is a problem that no incident has yet.
    fn is_free_problem(&self, index: usize) -> bool {
        let finding = &self.findings[index];
        finding.severity == Severity::Problem && finding.incident.is_none()
    }

    /// Gives the incident its findings. What healed within it is not a problem of its own.
    fn push(&mut self, incidents: &mut Vec<Incident>, mut incident: Incident, members: &[usize]) {
        // A few lines in a row say nothing about a duration.
        if incident.is_open && incident.duration_ms < Some(1000) {
            incident.duration_ms = None;
        }

        let is_main = |index: &usize| [incident.cause, incident.subject].contains(&Some(*index));
        incident.findings = members.iter().copied().filter(|it| !is_main(it)).collect();

        for index in &incident.findings {
            let finding = &mut self.findings[*index];
            let is_over =
                finding.is_healed || matches!(finding.part(), Part::Leadership | Part::Symptom);
            if incident.severity == Impact::Recovered && is_over {
                finding.severity = finding.severity.max(Severity::Event);
            }
        }
        for index in incident.members() {
            self.findings[index].incident = Some(incidents.len());
        }
        incidents.push(incident);
    }
}
