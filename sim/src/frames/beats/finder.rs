//! Joins the decisions of a run into beats, and finds the waits between them.
//!
//! Unlike the rest of a frame, a beat depends on the earlier frames, and not only on the world. It
//! never depends on later ones: each further step of a beat has it again, in a more complete form.

use std::sync::Arc;

use zablab_core::sorted::SortedSet;
use zablab_core::types::{MonoTime, ServerId};

use super::captions::is_critical;
use super::lines::{Lines, Told};
use super::repetitions::Repetitions;
use super::step_notes::{About, Arrival, Decision};
use super::{BeatFrame, BeatKind, SETTLED_MS, TOGETHER_MS};
use crate::frames::action_details::Target;
use crate::frames::batches::append;
use crate::frames::frame::{Frame, MessageOutcome};
use crate::frames::message_id::MessageId;
use crate::frames::overview::SituationFrame;
use crate::frames::sentence::{Sentence, Statement, Subject, caption_index};
use crate::simulation::ids::Host;

/// The most arrivals that are kept for a later decision.
const INBOX_MAX: usize = 96;
/// The most earlier messages that are causes of one host's decision.
const CAUSES_MAX: usize = 4;
/// A beat with this many causes gets no further ones. Each of its steps repeats them, so a burst of
/// requests would take memory in proportion to its square.
const BEAT_CAUSES_MAX: usize = 32;

/// Reads the frames of a branch in order. It is cheap to copy.
#[derive(Clone, Debug, Default)]
pub(crate) struct BeatFinder(Arc<State>);

#[derive(Clone, Debug, Default)]
struct State {
    last: Option<Arc<Beat>>,
    /// The time of the last decision that was no repetition, unless a wait has begun since.
    news: Option<MonoTime>,
    /// The decisions of the last `TOGETHER_MS`.
    recent: Arc<Vec<(MonoTime, Decision)>>,
    /// The messages that have arrived since the beat before `last`, with their positions.
    inbox: Arc<Vec<(u64, Arrival)>>,
    repetitions: Repetitions,
    lines: Lines,
    /// The lines without `last`, which each of its steps adds anew.
    lines_before: Lines,
    /// What a transcript says about the current situation.
    at_rest: Arc<[Statement]>,
    /// The same before the current action, whose first steps already change the situation.
    before_action: Arc<[Statement]>,
    /// The caption of the current situation.
    outcome: Arc<[Statement]>,
    has_waits: bool,
    /// That caption at the start of the last wait, and the time of that start.
    stated: Option<(Arc<[Statement]>, MonoTime)>,
}

#[derive(Clone, Debug)]
struct Beat {
    /// The decision that stands for the beat, and the time of its first one.
    decision: Decision,
    since: MonoTime,
    /// Its first step, and its last one.
    start: u64,
    position: u64,
    /// The state in which the run had come to rest before it.
    rested: Arc<[Statement]>,
    action_name: Option<String>,
    hosts: Vec<Host>,
    caption: Vec<Statement>,
    causes: Vec<MessageId>,
    counter: Option<ServerId>,
    is_repeated: bool,
}

impl BeatFinder {
    /// Returns the beat to which the next frame belongs, if any.
    pub(crate) fn observe(&mut self, frame: &Frame) -> Option<BeatFrame> {
        self.omit_changed_votes(frame);
        let beat = decision_of(frame).and_then(|(decision, caption)| {
            Arc::make_mut(&mut self.0).add_decision(frame, decision, caption)
        });
        if let Some(situation) = &frame.situation {
            self.update_situation(situation);
        }
        let is_part_of_action = frame.decision.is_some() && frame.summary.is_none();
        let has_begun = frame.position > 0;
        if has_begun && !is_part_of_action && !Arc::ptr_eq(&self.0.before_action, &self.0.at_rest) {
            Arc::make_mut(&mut self.0).before_action = Arc::clone(&self.0.at_rest);
        }
        if beat.is_none()
            && let Some(arrival) = &frame.arrival
        {
            Arc::make_mut(&mut self.0).add_arrival(frame.position, arrival);
        }
        if beat.is_none() && self.begins_wait(frame.at_us) {
            return Some(BeatFrame::of(BeatKind::Wait));
        }
        beat
    }

    /// Observes a step that decides nothing, and returns true if it begins a wait.
    pub(crate) fn begins_wait(&mut self, at: MonoTime) -> bool {
        let State { outcome, has_waits, stated, .. } = &*self.0;
        let is_stated = stated.as_ref().is_some_and(|(it, _)| Arc::ptr_eq(it, outcome));
        // Paxos has no situation.
        if !self.has_settled(at) || outcome.is_empty() || (is_stated && !has_waits) {
            return false;
        }

        let state = Arc::make_mut(&mut self.0);
        state.news = None;
        state.last = None;
        state.stated = Some((Arc::clone(&state.outcome), at));
        true
    }

    /// Returns true if a wait can begin at this time, depending on the situation.
    pub(crate) fn has_settled(&self, at: MonoTime) -> bool {
        match self.0.news {
            Some(news) => at >= news.plus_ms(SETTLED_MS),
            None => self.0.stated.is_none(),
        }
    }

    /// Returns what a transcript says about the current situation.
    pub(crate) fn at_rest(&self) -> &[Statement] {
        &self.0.at_rest
    }

    /// Not each change of a vote is a decision. If the last beat continues, it must not name a
    /// server that has voted for another candidate since.
    fn omit_changed_votes(&mut self, frame: &Frame) {
        let Some(last) = &self.0.last else { return };
        let Decision { kind: BeatKind::Vote, about: About::Candidate(candidate), .. } =
            last.decision
        else {
            return;
        };
        let has_changed = |statement: &Statement| {
            frame.servers.iter().any(|server| {
                let vote = server.up.as_ref().and_then(|up| up.vote.as_ref());
                statement.host == Some(Host::Server(server.sid))
                    && vote.is_some_and(|vote| vote.leader != candidate)
            })
        };
        if last.caption.iter().any(has_changed)
            && let Some(last) = &mut Arc::make_mut(&mut self.0).last
        {
            Arc::make_mut(last).caption.retain(|statement| !has_changed(statement));
        }
    }

    fn update_situation(&mut self, situation: &SituationFrame) {
        let state = Arc::make_mut(&mut self.0);
        state.has_waits = !situation.waits.is_empty();
        state.at_rest = situation.at_rest.as_slice().into();
        if *state.outcome == *situation.outcome {
            return;
        }

        // An outcome that has been stated shares its allocation, so that a pointer identifies it.
        state.outcome = match &state.stated {
            Some((stated, _)) if **stated == *situation.outcome => Arc::clone(stated),
            _ => situation.outcome.as_slice().into(),
        };
    }
}

impl State {
    fn add_arrival(&mut self, position: u64, arrival: &Arrival) {
        let inbox = Arc::make_mut(&mut self.inbox);
        if inbox.len() == INBOX_MAX {
            inbox.remove(0);
        }
        inbox.push((position, arrival.clone()));
    }

    /// Returns `None` if the decision only confirms an earlier beat.
    fn add_decision(
        &mut self,
        frame: &Frame,
        decision: Decision,
        caption: &[Statement],
    ) -> Option<BeatFrame> {
        let known_omitted = self.repetitions.without_known_explanations(caption);
        if known_omitted.is_empty() {
            return None;
        }

        let at = frame.at_us;
        let action_name = if is_action(decision.kind) { action_name(frame) } else { None };
        let continued =
            self.last.as_deref().filter(|last| last.includes(at, &decision, &action_name)).cloned();
        let is_echo = self.is_echo(at, decision) && !caption.iter().any(is_critical);
        if continued.is_none() {
            if is_echo {
                return None;
            }
            let previous = self.last.as_ref().map_or(0, |last| last.position);
            Arc::make_mut(&mut self.inbox).retain(|(position, _)| *position > previous);
        }

        if continued.is_none() {
            self.lines_before = self.lines.clone();
        }
        let is_repeated = self.repetitions.add(at, decision.kind, caption);
        let part = Beat {
            decision,
            since: at,
            start: frame.position,
            position: frame.position,
            rested: if self.last.is_none() {
                Arc::clone(&self.before_action)
            } else {
                Arc::default()
            },
            action_name,
            hosts: Vec::from_iter(decision.host),
            caption: known_omitted,
            causes: self.take_causes(frame, &decision),
            counter: decision.counter(),
            is_repeated: is_repeated && !self.lines_before.continues_news(decision.kind, at),
        };
        let follows_wait = self.last.is_none() && self.stated.as_ref().is_some_and(|it| it.1 == at);
        let replaces = continued.is_some() || follows_wait;
        let beat = match continued {
            Some(beat) => beat.with(part),
            None => part,
        };

        if !beat.is_repeated {
            self.news = Some(at);
        }
        let kind = match beat.decision.kind {
            BeatKind::Election if !beat.decision.is_by_candidate() => BeatKind::Join,
            kind => kind,
        };
        self.lines = self.lines_before.clone();
        let line = self.lines.add(&Told {
            kind,
            start: (beat.start, beat.since),
            caption: &beat.caption,
            is_repeated: beat.is_repeated,
            rested: &beat.rested,
        });
        let found = BeatFrame {
            kind,
            replaces,
            is_repeated: beat.is_repeated,
            causes: beat.causes.clone(),
            counter: beat.counter,
            sentences: if beat.caption == caption { Vec::new() } else { without_events(&beat) },
            line: line.map(Box::new),
        };
        self.last = Some(Arc::new(beat));
        Some(found)
    }

    /// Notes a decision. Returns true if other servers have just made the same one.
    fn is_echo(&mut self, at: MonoTime, decision: Decision) -> bool {
        use BeatKind as K;
        let is_shared = matches!(
            decision.kind,
            K::Vote | K::VoteQuorum | K::Election | K::EpochAccepted | K::Apply
        );
        if !is_shared {
            return false;
        }

        let recent = Arc::make_mut(&mut self.recent);
        recent.retain(|(then, _)| at <= then.plus_ms(TOGETHER_MS));
        let is_known =
            recent.iter().any(|(_, it)| (it.kind, it.about) == (decision.kind, decision.about));
        if !is_known {
            recent.push((at, decision));
        }
        is_known && !decision.is_by_candidate()
    }

    /// Returns the earlier messages on which a decision depends, and the one of its own step.
    fn take_causes(&mut self, frame: &Frame, decision: &Decision) -> Vec<MessageId> {
        let mut causes = Vec::new();
        if self.inbox.iter().any(|(_, arrival)| arrival.leads_to(decision)) {
            let inbox = Arc::make_mut(&mut self.inbox);
            let taken = inbox.extract_if(.., |(_, arrival)| arrival.leads_to(decision));
            causes.extend(taken.map(|(_, arrival)| arrival.id));
        }
        if decision.kind == BeatKind::History {
            causes.truncate(CAUSES_MAX);
        }
        if frame.arrival.as_ref().is_some_and(|arrival| decision.host != Some(arrival.to)) {
            return causes;
        }
        let delivered = frame.ended.iter().filter(|end| end.how == MessageOutcome::Delivered);
        causes.extend(delivered.map(|end| end.id.clone()));
        causes
    }
}

impl Beat {
    /// Returns true if a decision at a later step belongs to this beat.
    fn includes(&self, at: MonoTime, next: &Decision, action_name: &Option<String>) -> bool {
        let own = &self.decision;
        if is_action(next.kind) {
            return at == self.since && own.kind == next.kind && self.action_name == *action_name;
        }
        if at > self.since.plus_ms(TOGETHER_MS) {
            return false;
        }

        let is_new_host = next.host.is_none_or(|host| !self.hosts.contains(&host));
        match (own.kind, next.kind) {
            // A proposer first writes its number to disk.
            (BeatKind::Call, BeatKind::Ballot) => own.host == next.host,
            (own, next) if own != next => false,
            (kind, _) if has_batches(kind) || kind == BeatKind::History => true,
            _ => own.about == next.about && is_new_host,
        }
    }

    /// Adds a later part.
    fn with(mut self, part: Beat) -> Beat {
        self.position = part.position;
        self.is_repeated &= part.is_repeated;
        self.hosts.extend(part.decision.host.filter(|host| !self.hosts.contains(host)));
        if part.decision.is_by_candidate() {
            return Beat {
                since: self.since,
                start: self.start,
                hosts: self.hosts,
                is_repeated: self.is_repeated,
                ..part
            };
        }
        if self.decision.is_by_candidate() || self.decision.kind != part.decision.kind {
            self.caption.extend(part.caption.into_iter().filter(is_obstacle));
            return self;
        }

        if is_action(part.decision.kind) {
            self.caption.retain(|old| !part.caption.iter().any(|new| replaces(new, old)));
        } else if !has_batches(part.decision.kind) {
            self.caption.retain(|old| old.host != part.decision.host || is_critical(old));
        }
        for statement in part.caption {
            append(&mut self.caption, statement);
        }
        if self.causes.len() < BEAT_CAUSES_MAX {
            self.causes.extend(part.causes);
        }
        self
    }
}

/// Returns true if a host's consecutive decisions of this kind are one beat.
fn has_batches(kind: BeatKind) -> bool {
    use BeatKind as K;
    matches!(kind, K::Forward | K::Proposal | K::Log | K::Commit | K::Apply | K::Reply)
}

fn is_action(kind: BeatKind) -> bool {
    matches!(kind, BeatKind::Fault | BeatKind::Call)
}

/// Returns a frame's decision and its caption. A part of a compound action has none.
fn decision_of(frame: &Frame) -> Option<(Decision, &[Statement])> {
    let caption = match frame.summary.as_deref()? {
        [] => std::slice::from_ref(&frame.narration[caption_index(&frame.narration)?]),
        summary => summary,
    };
    Some((frame.decision?, caption))
}

/// The trace events stay with the frames of their own steps.
fn without_events(beat: &Beat) -> Vec<Statement> {
    beat.caption.iter().map(|it| Statement { event: None, ..it.clone() }).collect()
}

fn is_obstacle(statement: &Statement) -> bool {
    matches!(statement.sentence, Sentence::IsBlocked { .. } | Sentence::IsHeld { .. })
}

/// Returns what an action does, without its subject.
fn action_name(frame: &Frame) -> Option<String> {
    let first = &frame.summary.iter().flatten().chain(&frame.narration).next()?.sentence;
    let Some(action) = &frame.action else { return Some(first.key().to_owned()) };

    // The caption of such a fault names one host, so it cannot stand for the others.
    let names_one = matches!(first.class(), (Subject::Fault, ..))
        && first.args().0.iter().any(|(name, _)| matches!(*name, "server" | "host"));
    if names_one {
        return Some(action.clone());
    }
    let details = frame.action_details.as_ref()?;
    Some(match &details.target {
        Target::Caller { host, .. } => format!("{host:?}"),
        _ => details.keyword.to_owned(),
    })
}

/// "S1 and S2 crash" replaces "S1 crashes", as each later step of one action names more hosts.
fn replaces(new: &Statement, old: &Statement) -> bool {
    if new.batch.is_some() && old.batch.is_some() {
        return false;
    }
    let hosts = hosts_of(new);
    let old_hosts = hosts_of(old);
    if is_critical(old) || old_hosts.iter().any(|host| !hosts.contains(host)) {
        return false;
    }
    hosts.len() > old_hosts.len() || new.sentence.key() != old.sentence.key()
}

fn hosts_of(statement: &Statement) -> SortedSet<Host> {
    SortedSet::from_iter(statement.hosts())
}
