//! Turns episodes into incidents: outages, changes of leader, absent servers and restarts.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::stalls::Stall;
use super::{Category, Context, Impact, Incident, Rank, quorum};
use crate::absences::Absence;
use crate::episodes::Episodes;
use crate::event::{Event, Role, Sid};
use crate::finding::{Arg, Finding, Message};
use crate::kinds::{Kind, Part, Severity, Topic};
use crate::tally::Outcome;
use crate::terms::{History, Term};

/// Clients reconnect within this time without losing their sessions, with usual timeouts.
const BRIEF_MS: u64 = 5000;
/// A server that is absent for this long after the others have a leader is an incident of its own.
const STRAGGLER_MS: i64 = 60_000;
/// The absence of a single server ranks as an outage if it lasts this long.
const LONG_MS: u64 = 3_600_000;
/// A delay below this explains no timeout. The default `syncLimit` is 10 s.
const SYNC_LIMIT_MS_MIN: u64 = 1000;

const TIMEOUTS: [Topic; 4] = [
    Topic::DisconnectedSilent,
    Topic::LeaderLostSilent,
    Topic::QuorumPortSilent,
    Topic::SyncTimedOutSilent,
];

/// The reasons for which a server leaves its role on purpose.
const PLANNED: [Topic; 3] = [Topic::ReconfigHandover, Topic::ReconfigApplied, Topic::SyncCompared];

const DOWN: [Topic; 3] =
    [Topic::LeaderStoppedClean, Topic::PortRefusedDown, Topic::PortRefusedStopped];

/// These are logged only when a limit has expired, and a pause of the server delays them further.
const LATE_SIGNS: [Topic; 6] = [
    Topic::LeaderLostSilent,
    Topic::LeaderTimedOut,
    Topic::LearnerTimedOut,
    Topic::QuorumLost,
    Topic::QuorumLostStalled,
    Topic::SlowAck,
];

/// Absences that are one incident.
struct Case<'a> {
    absences: Vec<Absence>,
    /// The findings that belong to it.
    members: Vec<usize>,
    /// The position at which the ensemble stopped serving, if it did.
    onset: u32,
    /// The term in which the servers had served until then.
    before: Option<&'a Term>,
    /// The first term of a new leader, or of its follower, and the line at which it serves.
    takeover: Option<(&'a Term, &'a Event)>,
}

pub(super) fn add(context: &mut Context, episodes: &Episodes, incidents: &mut Vec<Incident>) {
    let mut members = vec![Vec::new(); episodes.all.len()];
    for (index, finding) in context.findings.iter().enumerate() {
        // Other trouble with clients does not depend on the servers' roles.
        let is_consequence = matches!(finding.id.kind(), Kind::SessionExpired | Kind::ClientAhead);
        let is_step = matches!(finding.id, Topic::ReconfigRequested | Topic::ReconfigJoiner);
        // No leader repairs this loss, so it outlasts the restart.
        let is_lasting = finding.id == Topic::DataResetStandalone;
        let is_related =
            (finding.part() < Part::Request && !is_step && !is_lasting) || is_consequence;
        if let Some(episode) = finding.episode
            && episode < episodes.all.len()
            && is_related
            && finding.incident.is_none()
        {
            members[episode].push(index);
        }
    }

    let violations = incidents.iter().filter(|it| it.severity == Impact::Violation);
    let violations: Vec<u32> = violations.map(|it| it.position).collect();

    for (episode, members) in episodes.all.iter().zip(members) {
        let mut case = Case::new(context, episode.clone(), members);
        let stragglers = case.split_off_stragglers(context);
        for case in [Some(case), stragglers].into_iter().flatten() {
            let Some((mut incident, members)) = case.describe(context) else { continue };
            // Servers that serve again with a broken guarantee have not recovered.
            let later = violations.partition_point(|position| *position < incident.from);
            if violations.get(later).is_some_and(|position| *position <= incident.to) {
                incident.severity = incident.severity.min(Impact::Problem);
            }
            context.push(incidents, incident, &members);
        }
    }
}

impl<'a> Case<'a> {
    fn new(context: &Context<'a>, absences: Vec<Absence>, members: Vec<usize>) -> Case<'a> {
        let history = context.history;
        let served_before = |absence: &Absence| {
            let term = history.term_of(absence.first);
            let has_role = |term: &&Term| term.role.is_some_and(|role| role != Role::Looking);
            Some(term).filter(has_role).or_else(|| history.previous(term).filter(has_role))
        };
        let onset = quorum::onset(context, &absences);
        let terms = || {
            absences[onset..]
                .iter()
                .filter_map(served_before)
                .filter(|it| !has_failed_early(history, it))
        };
        let before = terms().find(|term| term.leader.is_some()).or_else(|| terms().next());

        let is_new = |term: &Term| {
            let has_new_epoch = before.and_then(|it| it.epoch.zip(term.epoch)).map(|(a, b)| a < b);
            let is_elected = matches!(term.outcome, Some(Outcome::Elected { .. }));
            let has_joined = matches!(term.outcome, Some(Outcome::Joined(_)));
            term.role == Some(Role::Leading) || (has_new_epoch.unwrap_or(is_elected) && !has_joined)
        };
        let ends = absences.iter().filter(|it| it.is_over);
        let ends = ends.map(|it| (history.term_of(it.last), &history.events[it.last]));
        let takeover = ends.filter(|it| is_new(it.0)).min_by_key(|it| it.1.position);
        let onset = history.events[absences[onset].first].position;
        Case { absences, members, onset, before, takeover }
    }

    /// Separates the servers that stay absent after the others have a new leader.
    fn split_off_stragglers(&mut self, context: &Context<'a>) -> Option<Case<'a>> {
        let (_, takeover) = self.takeover?;
        let limit = context.order.time(takeover)? + STRAGGLER_MS;
        let events = &context.history.events;
        let is_late = |it: &Absence| context.order.time(&events[it.last]) > Some(limit);
        let has_failed = |it: &Absence| !it.is_over && it.is_start(context.history);

        let (late, prompt): (Vec<Absence>, Vec<Absence>) =
            self.absences.iter().partition(|it| is_late(it) || has_failed(it));
        if late.is_empty() {
            return None;
        }
        self.absences = prompt;

        let is_theirs = |index: &usize| {
            let finding = &context.findings[*index];
            let last = context.event(finding.extent.1);
            late.iter().any(|it| events[it.first].log == last.log)
                && last.position > takeover.position
        };
        let (theirs, own) = self.members.iter().partition(|index| is_theirs(index));
        self.members = own;
        Some(Case {
            absences: late,
            members: theirs,
            onset: self.onset,
            before: None,
            takeover: None,
        })
    }

    fn problems<'b>(&self, context: &'b Context) -> impl Iterator<Item = (usize, &'b Finding)> {
        let findings = self.members.iter().map(|index| (*index, &context.findings[*index]));
        findings.filter(|it| it.1.severity == Severity::Problem)
    }

    fn servers(&self, context: &Context) -> BTreeSet<Sid> {
        let events = &context.history.events;
        self.absences.iter().filter_map(|it| events[it.first].server).collect()
    }

    /// Returns the servers whose own logs show that they did not run.
    fn down(&self, context: &Context) -> BTreeSet<Sid> {
        let findings = self.problems(context).filter(|it| DOWN.contains(&it.1.id));
        findings.filter_map(|it| it.1.server).collect()
    }

    /// Whether a server failed to start or to join, beyond the refusals of every start.
    fn has_failure(&self, context: &Context) -> bool {
        let has_served = self.absences.iter().all(|it| it.is_over);
        self.problems(context).any(|(_, finding)| match finding.part() {
            Part::Exit | Part::Symptom => true,
            Part::Leadership => finding.id != Topic::LeaderStoppedRestarted,
            Part::Fault => !has_served && !finding.is_healed,
            _ => false,
        })
    }

    /// Returns the incident and its findings, unless the servers merely started.
    fn describe(&self, context: &Context) -> Option<(Incident, Vec<usize>)> {
        let history = context.history;
        let has_failure = self.has_failure(context);
        let has_loss = self.absences.iter().any(|absence| is_loss(history, absence));
        let is_restart = self.absences.iter().any(|it| it.previous_line(history).is_some());

        let mut incident = if has_loss || has_failure {
            self.absence(context, has_failure)
        } else if is_restart {
            self.restart(context)
        } else {
            return None;
        };

        if let Some(cause) = incident.cause.map(|index| &context.findings[index]) {
            incident.advice.insert(0, cause.next.clone());
            incident.position = cause.position;
            incident.lesson = cause.lesson;
        }

        if incident.severity == Impact::Problem && incident.category != Category::Restart {
            incident.advice.extend(context.settings.differences(incident.to));
        }

        // An unrelated problem must not disappear in an incident that needs no attention.
        let is_folded = |index: &usize| {
            let finding = &context.findings[*index];
            let is_lost_leader =
                self.before.is_some_and(|it| it.leader.is_none() || it.leader == finding.server);
            let is_effect = match finding.part() {
                Part::Connection | Part::Link => is_lost_leader,
                part => matches!(part, Part::Leadership | Part::Symptom),
            };
            incident.severity != Impact::Recovered
                || finding.severity != Severity::Problem
                || (finding.is_healed && !finding.is(Kind::DataReset))
                || is_effect
        };
        let members = self.members.iter().copied().filter(is_folded).collect();
        Some((incident, members))
    }

    fn extent(&self, context: &Context) -> (u32, u32) {
        let position = |index: usize| context.history.events[index].position;
        let from = position(self.absences[0].first);
        let last = self.absences.iter().map(|it| position(it.last)).max().unwrap_or(from);
        (from, self.takeover.map_or(last, |(_, event)| event.position))
    }

    fn restart(&self, context: &Context) -> Incident {
        let (from, to) = self.extent(context);
        let is_over = self.absences.iter().all(|it| it.is_over);
        let restarted =
            self.absences.iter().filter_map(|it| it.previous_line(context.history)?.server);
        let args = [("servers", Arg::servers(restarted.collect::<BTreeSet<_>>()))];
        let mut incident =
            context.incident(Category::Restart, Message::new("incident.restart", args), from, to);
        incident.severity = Impact::Recovered;
        incident.rank = Rank::Server;
        incident.is_open = !is_over;
        incident.lesson = "catching-up";
        incident.effect.push(Message::new("effect.restart", []));
        if is_over {
            incident.effect.push(Message::new("effect.rejoined", []));
        }

        // The loss of a server's data is worth a look, although the ensemble repairs it.
        if let Some((index, _)) = self.problems(context).find(|it| it.1.is(Kind::DataReset)) {
            incident.cause = Some(index);
            incident.severity = Impact::Problem;
        }
        incident
    }

    fn has(&self, context: &Context, kind: Kind) -> bool {
        self.problems(context).any(|(_, finding)| finding.is(kind))
    }

    fn absence(&self, context: &Context, has_failure: bool) -> Incident {
        let (first, to) = self.extent(context);
        let is_majority = self.is_majority(context);
        let from = if is_majority { self.onset.clamp(first.min(to), to) } else { first };
        let servers = ("servers", Arg::servers(self.servers(context)));
        let title = Message::new(self.title_key(context), [servers.clone()]);
        let mut incident = context.incident(Category::ServerOut, title, from, to);
        incident.is_open = self.takeover.is_none() && self.absences.iter().any(|it| !it.is_over);
        incident.lesson = "leader-election";
        incident.epoch = self.takeover.and_then(|(term, _)| term.epoch);

        let is_brief = !incident.is_open && incident.duration_ms < Some(BRIEF_MS);
        let stall = if is_majority { Stall::find(context, &self.absences, from, to) } else { None };
        incident.cause = self.cause(context, is_brief, stall.as_ref());
        if is_brief && self.is_routine(context, incident.cause) {
            incident.severity = Impact::Recovered;
        }

        let is_start = self.absences.iter().all(|it| it.is_start(context.history));
        let is_quick = incident.duration_ms < Some(STRAGGLER_MS.unsigned_abs());
        // Servers that start at different times may need several elections.
        let has_fault = incident.cause.is_some_and(|it| context.findings[it].part() <= Part::Exit);
        if is_start && is_quick && self.takeover.is_some() && !has_fault {
            incident.severity = Impact::Recovered;
        }

        let new_leader = self.takeover.and_then(|(term, _)| term.leader);
        let is_failover = self.takeover.is_some() && is_quick && !is_start;
        if is_failover && is_brief {
            incident.effect.push(Message::new("effect.failover", []));
        } else if is_majority {
            incident.effect.push(Message::new("effect.outage", []));
        } else {
            incident.effect.push(Message::new("effect.serverOut", [servers]));
            self.add_others(context, &mut incident);
        }

        if is_failover {
            incident.set_category(Category::Failover);
            incident.title = failover_title(self.before.and_then(|term| term.leader), new_leader);
            incident.rank = Rank::Outage;
        } else if is_majority {
            incident.set_category(Category::Outage);
            incident.title = Message::new("incident.outage", []);
            incident.rank = Rank::Outage;
        }

        if is_failover || is_majority {
            self.add_circumstances(context, stall.as_ref(), &mut incident);
        }
        if incident.is_open {
            incident.effect.push(Message::new("effect.open", []));
        } else if incident.category != Category::Failover && new_leader.is_some() {
            incident
                .effect
                .push(Message::new("effect.leader", [("leader", Arg::leader(new_leader))]));
        }
        if incident.cause.is_none() && (has_failure || incident.severity == Impact::Problem) {
            if stall.is_some() {
                incident.effect.push(Message::new("effect.noCause", []));
                incident.advice.push(Message::new("advice.stall", []));
            } else {
                self.add_symptom(context, &mut incident);
            }
        }
        incident
    }

    /// Says what the duration omits, and which servers ran while the ensemble had no leader.
    fn add_circumstances(&self, context: &Context, stall: Option<&Stall>, incident: &mut Incident) {
        let history = context.history;
        let has_served = self.absences.iter().any(|it| !it.is_start(history));
        if has_served && self.problems(context).any(|it| LATE_SIGNS.contains(&it.1.id)) {
            incident.is_noticed_late = true;
            incident.effect.push(Message::new("effect.noticedLate", []));
        }

        if let Some(stall) = stall {
            let servers = ("servers", Arg::servers(stall.servers.iter().copied()));
            incident.effect.push(Message::new("effect.stall", [servers]));
        }

        // The cause can name only one of them.
        let down = self.down(context);
        let cause = incident.cause.map(|index| &context.findings[index]);
        if down.iter().any(|id| cause.is_none_or(|it| it.server != Some(*id))) {
            incident.effect.push(Message::new("effect.down", [("servers", Arg::servers(down))]));
        }

        let terms = self.absences.iter().flat_map(|it| [it.first, it.last]);
        let terms = terms.map(|index| history.term_of(index));
        let observers = terms.filter(|it| it.role == Some(Role::Observing));
        let observers: BTreeSet<Sid> = observers.filter_map(|it| it.server).collect();
        if !observers.is_empty() && incident.duration_ms >= Some(BRIEF_MS) {
            let servers = ("servers", Arg::servers(observers));
            incident.effect.push(Message::new("effect.observers", [servers]));
        }
    }

    fn title_key(&self, context: &Context) -> &'static str {
        let history = context.history;
        let has_role = |it: &Absence| history.term_of(it.last).role.is_some();
        let has_exited = |it: &Absence| {
            [Kind::StartupFailed, Kind::FatalError]
                .iter()
                .any(|kind| history.events[it.last].fact.is(*kind))
        };
        if self.absences.iter().any(|it| has_role(it) && !has_exited(it)) {
            "incident.noLeader"
        } else if self.absences.iter().any(|it| it.is_start(history))
            || self.has(context, Kind::StartupFailed)
        {
            "incident.notStarted"
        } else {
            "incident.stopped"
        }
    }

    /// Whether a brief absence is what a restart or a closed connection always causes.
    fn is_routine(&self, context: &Context, cause: Option<usize>) -> bool {
        // A timeout means that clients had already waited for seconds.
        let has_timeout = self.problems(context).any(|it| TIMEOUTS.contains(&it.1.id));
        let is_harmless = match cause.map(|index| &context.findings[index]) {
            Some(it) if PLANNED.contains(&it.id) => true,
            Some(it) => matches!(
                it.id.kind(),
                Kind::LeaderStopped
                    | Kind::LearnerLost
                    | Kind::Disconnected
                    | Kind::ZxidRollover
                    | Kind::Reconfig
            ),
            None => !self.has(context, Kind::QuorumLost),
        };
        is_harmless && !has_timeout
    }

    /// Whether the absent servers, and those that evidently stopped, leave no quorum.
    fn is_majority(&self, context: &Context) -> bool {
        let named = |kind: Kind| {
            let findings = self.problems(context).filter(move |it| it.1.is(kind));
            findings.filter_map(|it| it.1.server)
        };
        let closed: BTreeSet<Sid> =
            named(Kind::LearnerLost).chain(named(Kind::LeaderStopped)).collect();
        let mut missing = self.servers(context);
        missing.retain(|id| context.voters.contains(id));
        missing.extend(
            named(Kind::PortRefused)
                .filter(|id| closed.contains(id) && context.voters.contains(id)),
        );
        missing.extend(named(Kind::LeaderStopped));
        missing.extend(self.down(context).into_iter().filter(|id| context.voters.contains(id)));

        let (from, to) = self.extent(context);
        let is_contradicted = self.takeover.is_none()
            && quorum::leader_between(context, from, to, &missing)
                .is_some_and(|it| it.position >= to);
        quorum::is_majority(context, missing.len()) && !is_contradicted
    }

    /// Warns that the rest of the ensemble may have been down too, unless a line shows a leader.
    fn add_others(&self, context: &Context, incident: &mut Incident) {
        incident.rank =
            if incident.duration_ms < Some(LONG_MS) { Rank::Server } else { Rank::Outage };
        let servers = self.servers(context);
        let has_leader =
            quorum::leader_between(context, incident.from, incident.to, &servers).is_some();
        if has_leader || self.has(context, Kind::Disconnected) || context.voters.len() <= 1 {
            return;
        }

        if incident.from < incident.to {
            incident.rank = Rank::Outage;
        }
        let announced = quorum::announced_leader(context, incident.from, incident.to);
        if let Some(leader) = announced.filter(|id| !servers.contains(id)) {
            incident
                .effect
                .push(Message::new("effect.othersLed", [("leader", Arg::server(leader))]));
        }
        let failures = self
            .problems(context)
            .filter(|(_, it)| it.is(Kind::PortRefused) || it.is(Kind::PortUnreachable));
        let unreachable = failures.filter_map(|it| it.1.server).filter(|id| !servers.contains(id));
        let unreachable: BTreeSet<Sid> = unreachable.collect();
        if !unreachable.is_empty()
            && quorum::is_majority(context, servers.len() + unreachable.len())
        {
            incident
                .effect
                .push(Message::new("effect.othersDown", [("others", Arg::servers(unreachable))]));
        } else {
            incident.effect.push(Message::new("effect.othersUnknown", []));
        }
    }

    /// Without a cause, the first symptom has the best description and advice.
    fn add_symptom(&self, context: &Context, incident: &mut Incident) {
        if let Some((index, symptom)) =
            self.problems(context).find(|it| it.1.part() == Part::Symptom)
        {
            incident.effect.extend([symptom.message("title"), symptom.message("text")]);
            incident.advice.push(symptom.next.clone());
            incident.evidence.extend(&symptom.evidence);
            incident.position = symptom.position;
            incident.lesson = symptom.lesson;
            incident.subject = Some(index);
        } else {
            incident.effect.push(Message::new("effect.noCause", []));
        }
    }

    /// Chooses the finding that comes first in the chain of causes.
    fn cause(&self, context: &Context, is_brief: bool, stall: Option<&Stall>) -> Option<usize> {
        if let Some(index) = stall.and_then(|it| it.disagreement) {
            return Some(index);
        }

        let find =
            |topic| self.members.iter().copied().find(|it| context.findings[*it].id == topic);
        let planned = PLANNED.into_iter().find_map(find);
        if is_brief && planned.is_some() {
            return planned;
        }

        let servers = self.servers(context);
        let old_leader = self.before.and_then(|term| term.leader);
        let has_stopped = self.has(context, Kind::LeaderStopped);

        let explains = |finding: &Finding| {
            let is_involved =
                finding.server.is_none_or(|id| Some(id) == old_leader || servers.contains(&id));
            // Once another server leads, only the fate of the old leader explains the change.
            let is_about_leader = old_leader.is_none() || finding.server == old_leader;
            let fits = is_about_leader || !is_brief || self.takeover.is_none();
            match finding.part() {
                _ if stall.is_some_and(|it| !it.is_explained_by(context, finding, old_leader)) => {
                    false
                }
                // A member of an ensemble continues without its AdminServer.
                _ if matches!(finding.id, Topic::CannotBindAdmin | Topic::CannotBindAdminPort) => {
                    self.has(context, Kind::StartupFailed)
                }
                _ if finding.id == Topic::BadConfigTimeout => true,
                Part::Fault => {
                    fits && !finding.is(Kind::DataReset) && !(finding.is_healed && is_brief)
                }
                Part::Delay => {
                    let is_long = delay(finding) >= Some(&Arg::Number(SYNC_LIMIT_MS_MIN));
                    is_involved && is_long && !has_stopped
                }
                Part::Exit | Part::Leadership => fits,
                _ if DOWN.contains(&finding.id) && self.has(context, Kind::QuorumLost) => true,
                Part::Connection => !is_brief,
                // The connections of the previous process say nothing about a failure to rejoin.
                Part::Link if self.absences.iter().all(|it| it.is_start(context.history)) => false,
                Part::Link => self.takeover.is_none() || !is_brief,
                _ => false,
            }
        };

        // A refusal also follows from a start, and a general line from a specific one.
        let is_vague = |it: &Finding| {
            matches!(it.id.kind(), Kind::PortRefused | Kind::LearnerLost | Kind::Disconnected)
                || it.id == Topic::CannotBindUnresolved
        };
        let candidates = self.problems(context).filter(|it| explains(it.1));
        let best = candidates
            .min_by_key(|(_, it)| (it.part(), is_vague(it), Reverse(delay(it)), it.extent.0));
        let best = best.map(|it| it.0);
        if stall.is_some() { best } else { best.or(planned) }
    }
}

/// Returns the length of a pause or of a wait for the disk. The longest explains a timeout best.
fn delay(finding: &Finding) -> Option<&Arg> {
    if finding.part() == Part::Delay { finding.args.get("ms") } else { None }
}

/// Whether a server took a role, but evidently never served in it.
fn has_failed_early(history: &History, term: &Term) -> bool {
    history.events_of(term).iter().any(Event::is_early_failure)
}

/// Whether a server had served before. An excerpt may begin with a process's first election.
fn is_loss(history: &History, absence: &Absence) -> bool {
    let term = history.term_of(absence.first);
    if absence.is_start(history) {
        false
    } else if term.role == Some(Role::Looking) {
        // In a log with gaps, a few votes may be all that is left of an election.
        absence.is_over && history.previous(term).is_some_and(|it| it.role.is_some())
    } else {
        true
    }
}

fn failover_title(old: Option<Sid>, new: Option<Sid>) -> Message {
    let leader = ("leader", Arg::server(new));
    match (old, new) {
        (_, None) => Message::new("incident.elected", []),
        (Some(_), _) if old == new => Message::new("incident.reelected", [leader]),
        (Some(_), _) => Message::new("incident.takeover", [leader, ("other", Arg::server(old))]),
        (None, _) => Message::new("incident.newLeader", [leader]),
    }
}
