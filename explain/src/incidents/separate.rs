//! The incidents that are named after a finding: violations, and problems outside an episode.

use super::{Category, Context, Impact, Incident, Rank};
use crate::finding::{Finding, Message};
use crate::kinds::{Kind, Part, Severity, Topic};

/// Problems of the servers that begin within this time of each other are one incident.
const TOGETHER_MS: i64 = 60_000;
/// Trouble that heals within this time is not an incident.
const HEALED_MS: u64 = 60_000;

pub(super) fn add_violations(context: &mut Context, incidents: &mut Vec<Incident>) {
    let is_kind = |it: &Finding, kinds: &[Kind]| kinds.contains(&it.id.kind());
    let indexes = |context: &Context, wanted: &dyn Fn(&Finding) -> bool| {
        Vec::from_iter((0..context.findings.len()).filter(|it| wanted(&context.findings[*it])))
    };

    let violations = indexes(context, &|it| it.part() == Part::Violation);
    let mut clues = indexes(context, &|it| is_kind(it, &[Kind::MemberLists, Kind::DataReset]));
    for (number, index) in violations.iter().enumerate() {
        let finding = &context.findings[*index];
        let mut incident = context.incident_about(*index, finding.extent.0, finding.extent.1);
        incident.severity = Impact::Violation;
        incident.advice.insert(0, Message::new("advice.copy", []));
        incident.is_open = finding.id == Topic::TwoLeaders;
        if finding.args.contains_key("discarded") {
            incident.effect.push(finding.message("discarded"));
        }

        // The clues up to the next violation belong to this one.
        let wanted = if finding.is(Kind::TwoLeaders) { Kind::MemberLists } else { Kind::DataReset };
        let end = match violations.get(number + 1) {
            _ if wanted == Kind::DataReset => finding.position,
            Some(next) => context.findings[*next].position,
            None => u32::MAX,
        };
        let passed = clues.partition_point(|it| context.findings[*it].extent.0 < end);
        let mut members: Vec<usize> = clues.drain(..passed).collect();
        members.retain(|it| context.findings[*it].id.kind() == wanted);

        incident.cause = members.last().copied();
        context.push(incidents, incident, &members);
    }

    // Different server.N lines are a danger even while the ensemble works.
    let mut lists = context.member_lists.clone();
    lists.retain(|it| context.findings[*it].incident.is_none());
    for group in groups(context, &lists) {
        let mut incident = incident_of(context, &group);
        // A server that does not vote cannot complete a second quorum.
        let is_danger = |it: &Finding| !it.is_healed && it.id != Topic::MemberListsObserver;
        if group.iter().any(|it| is_danger(&context.findings[*it])) {
            incident.rank = Rank::Danger;
            incident.is_open = true;
        }
        context.push(incidents, incident, &group);
    }
}

pub(super) fn add_remaining(context: &mut Context, incidents: &mut Vec<Incident>) {
    let mut remaining = Vec::new();
    for index in 0..context.findings.len() {
        if !context.is_free_problem(index) {
            continue;
        }
        let incident = incident_of(context, &[index]);
        let finding = &mut context.findings[index];
        if finding.is_healed
            && incident.duration_ms < Some(HEALED_MS)
            && !finding.is(Kind::DataReset)
        {
            finding.severity = Severity::Detail;
        } else {
            remaining.push(index);
        }
    }

    for group in groups(context, &remaining) {
        let mut incident = incident_of(context, &group);
        let is_healed = |it: &usize| context.findings[*it].is_healed;
        if group.iter().all(is_healed) && incident.category != Category::Finding(Kind::DataReset) {
            incident.severity = Impact::Recovered;
            incident.effect.push(Message::new("effect.healed", []));
            for index in &group {
                context.findings[*index].severity = Severity::Event;
            }
        }
        context.push(incidents, incident, &group);
    }
}

/// Reports the planned changes that took no server out of service.
pub(super) fn add_reconfigurations(context: &mut Context, incidents: &mut Vec<Incident>) {
    let mut steps: Vec<usize> = (0..context.findings.len()).collect();
    steps.retain(|index| {
        let finding = &context.findings[*index];
        let is_step = matches!(
            finding.id,
            Topic::ReconfigRequested | Topic::ReconfigJoiner | Topic::ReconfigDeparture
        );
        is_step && finding.incident.is_none()
    });

    for group in groups(context, &steps) {
        let with_topic = |topic| group.iter().copied().find(|it| context.findings[*it].id == topic);
        let main = with_topic(Topic::ReconfigRequested).unwrap_or(group[0]);
        let (from, to) = context.findings[main].extent;
        let mut incident = context.incident_about(main, from, to);
        incident.severity = Impact::Recovered;

        // The logs do not say which server was removed, so the user must see this.
        if let Some(index) = with_topic(Topic::ReconfigDeparture).filter(|it| *it != main) {
            incident.effect.extend(["title", "text"].map(|it| context.findings[index].message(it)));
        }
        context.push(incidents, incident, &group);
    }
}

/// Groups findings that are in the order of their beginnings.
fn groups(context: &Context, indexes: &[usize]) -> Vec<Vec<usize>> {
    // Only the latest groups can still be joined.
    const RECENT: usize = 20;

    let belong_together = |a: usize, b: usize| {
        let a = &context.findings[a];
        let b = &context.findings[b];
        let is_related = a.id.kind() == b.id.kind() || a.part().max(b.part()) < Part::Request;
        let delay = context.time(b.extent.0).zip(context.time(a.extent.0)).map(|(b, a)| b - a);
        is_related && delay.is_none_or(|ms| ms.abs() <= TOGETHER_MS)
    };

    let mut groups: Vec<Vec<usize>> = Vec::new();
    for index in indexes {
        let mut recent = groups.iter_mut().rev().take(RECENT);
        match recent.find(|group| belong_together(group[0], *index)) {
            Some(group) => group.push(*index),
            None => groups.push(vec![*index]),
        }
    }
    groups
}

/// Returns an incident about the finding that comes first in the chain of causes.
fn incident_of(context: &Context, group: &[usize]) -> Incident {
    let findings = || group.iter().map(|index| (*index, &context.findings[*index]));
    let main = findings().min_by_key(|(_, it)| (it.is_healed, it.part(), it.extent.0));
    let main = main.map_or(group[0], |it| it.0);

    // The period is shown with the title, so it covers only what the title names.
    let finding = &context.findings[main];
    let is_named = |it: &&Finding| {
        it.is(finding.id.kind()) && (it.server == finding.server || it.is(Kind::MemberLists))
    };
    let named = || findings().map(|it| it.1).filter(is_named);
    let from = named().map(|it| it.extent.0).fold(finding.extent.0, u32::min);
    let ends = named().map(|it| it.healed_at.unwrap_or(it.extent.1));
    let mut incident = context.incident_about(main, from, ends.max().unwrap_or(from));

    let is_lasting = finding.is(Kind::ForeignProtocol) && finding.count > 1;
    if finding.part() < Part::Request || is_lasting {
        incident.rank = Rank::Server;
    }
    incident
}
