//! Computes the answer to an exercise from its run, and finds the steps that explain it.

use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::{Event, Phase, Role, SyncMode, VoteReason};
use zablab_core::types::{ServerId, SessionId};

use crate::lab::interactive_run::InteractiveRun;
use crate::lab::messages::Problem;
use crate::lab::run_error;
use crate::script::events::FlatEvent;
use crate::script::exercise::Query;
use crate::script::predicate::EvalContext;
use crate::script::syntax::ast::{Call, Prediction, ServerArg, Term};
use crate::script::value::Value;
use crate::script::vocabulary::{ClientFn, NodeFn};
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::timeline::BranchId;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// The most steps that are given as reasons. The latest ones are kept.
const REASONS_MAX: usize = 4;
const SYNC_MODES: [&str; 4] = ["DIFF", "TRUNC", "TRUNC+DIFF", "SNAP"];
/// The results that are offered besides the correct one.
const RESULTS: [&str; 6] =
    ["OK", "CONNECTIONLOSS", "SESSIONEXPIRED", "NONODE", "NODEEXISTS", "BADVERSION"];

/// The result of evaluating a [`Query`].
#[derive(Debug, Default)]
pub(super) struct Outcome {
    pub(super) choices: Vec<String>,
    pub(super) answer: Option<String>,
    pub(super) reasons: Vec<usize>,
}

/// Evaluates `query` on the first branch, for a question at position `asked_at`.
pub(super) fn evaluate(
    run: &InteractiveRun,
    asked_at: usize,
    query: &Query,
) -> Result<Outcome, Problem> {
    let clients: SortedMap<String, ClientId> =
        run.client_names().into_iter().map(|(id, name)| (name, id)).collect();
    if let Query::Result(name) | Query::Expires(name) = query
        && !clients.contains_key(name)
    {
        return Err(run_error(format!("the exercise asks about an unknown client: {name}")));
    }

    let marks = SortedMap::from([("start".to_owned(), 0)]);
    let needs_rows = matches!(query, Query::Prediction(it)
        if it.term.reads_events() || it.after.reads_events());
    let mut tracker = Tracker { query, sessions: SortedSet::new(), answer: None, changed: None };
    let mut rows = Vec::new();
    let mut notable = Vec::new();
    let mut position = 0;

    let main = BranchId(0);
    run.timeline.replay(main, 0, run.timeline.len(main), |world, step, events| {
        position += usize::from(step.is_some());
        if needs_rows {
            rows.extend(events.iter().map(FlatEvent::new));
        }
        tracker.note_sessions(events, &clients);
        if position < asked_at {
            return;
        }

        // The step that leads to the question's position is part of its past.
        let events = if position > asked_at { events } else { &[] };
        let context = EvalContext { world, rows: &rows, marks: &marks, clients: &clients };
        let answer = tracker.observe(&context, events);
        if answer != tracker.answer {
            tracker.answer = answer;
            tracker.changed = if position > asked_at { Some(position) } else { None };
        }
        notable.extend(events.iter().filter_map(Notable::of).map(|it| (position, it)));
    });

    let Tracker { answer, changed, .. } = tracker;
    let leader = leader(run.timeline.world());
    let mut reasons = reasons(query, &notable, leader, changed);
    reasons.drain(..reasons.len().saturating_sub(REASONS_MAX));
    let choices = choices(query, run.timeline.world(), answer.as_deref());
    Ok(Outcome { choices, answer, reasons })
}

/// Follows the answer to a query from step to step.
struct Tracker<'a> {
    query: &'a Query,
    /// The sessions of the client that the query names.
    sessions: SortedSet<SessionId>,
    answer: Option<String>,
    /// The position at which the answer last changed, if that is after the question.
    changed: Option<usize>,
}

impl Tracker<'_> {
    fn note_sessions(&mut self, events: &[TraceEvent], clients: &SortedMap<String, ClientId>) {
        let Query::Expires(name) = self.query else { return };
        let host = clients.get(name).copied().map(Host::Client);
        for event in events.iter().filter(|event| event.host == host) {
            if let EventKind::ClientConnected { session, .. } = event.what {
                self.sessions.insert(session);
            }
        }
    }

    /// Returns the answer if the run were to end after this step.
    fn observe(&self, context: &EvalContext, events: &[TraceEvent]) -> Option<String> {
        let mut events = events.iter().filter_map(|event| match &event.what {
            EventKind::Core(event) => Some(event),
            _ => None,
        });

        let ever = |now: bool| Some(yes_or_no(now || self.answer.as_deref() == Some("yes")));
        let value = |call| text_of(context.value(&Term::Call(call)));
        let world = context.world;
        // While there is no leader, a znode keeps the state that the last leader had.
        let on_leader = |function, path: &String| match leader(world) {
            Some(sid) => value(Call::Node(function, ServerArg::Sid(sid), path.clone())),
            None => self.answer.clone(),
        };

        match self.query {
            Query::Leader => Some(leader(world).map_or("none".to_owned(), |sid| sid.to_string())),
            Query::Election => ever(events.any(|it| matches!(it, Event::Established { .. }))),
            Query::Epoch => Some(world.view(leader(world)?)?.epochs.current.0.to_string()),
            Query::Sync(sid) => {
                self.answer.clone().or_else(|| events.find_map(|it| sync_mode(it, *sid)))
            }
            Query::Exists(path) => on_leader(NodeFn::Exists, path),
            Query::Value(path) => on_leader(NodeFn::Data, path),
            Query::Result(client) => value(Call::Client(ClientFn::Result, client.clone())),
            Query::Expires(_) => ever(events.any(|it| {
                matches!(it, Event::SessionExpired { session } if self.sessions.contains(session))
            })),
            Query::Chosen => value(Call::Chosen),
            Query::Prediction(it) => self.answer.clone().or_else(|| predicted(context, it)),
        }
    }
}

/// Returns the established leader with the highest epoch, unless it is paused. A standalone server
/// counts as its own leader.
fn leader(world: &World) -> Option<ServerId> {
    let leading = world.nodes().filter_map(|(sid, _)| match world.role(sid)? {
        Role::Standalone => Some((0, sid)),
        Role::Leading => {
            let view = world.view(sid).filter(|view| view.phase == Phase::Broadcast)?;
            Some((view.epochs.current.0, sid))
        }
        _ => None,
    });
    leading.max().map(|(_, sid)| sid).filter(|sid| !world.net().is_paused(Host::Server(*sid)))
}

fn yes_or_no(yes: bool) -> String {
    if yes { "yes" } else { "no" }.to_owned()
}

fn text_of(value: Value) -> Option<String> {
    match value {
        Value::None => None,
        Value::Bool(yes) => Some(yes_or_no(yes)),
        Value::Str(text) => Some(text),
        Value::Zxid(zxid) => Some(format!("{}:{}", zxid.epoch().0, zxid.counter())),
        value => Some(value.to_string()),
    }
}

fn sync_mode(event: &Event, sid: ServerId) -> Option<String> {
    let Event::SyncChosen { learner, mode, entries, .. } = event else { return None };
    let name = match mode {
        SyncMode::Diff => "DIFF",
        SyncMode::Trunc if *entries == 0 => "TRUNC",
        SyncMode::Trunc => "TRUNC+DIFF",
        SyncMode::Snap => "SNAP",
    };
    if *learner == sid { Some(name.to_owned()) } else { None }
}

fn predicted(context: &EvalContext, prediction: &Prediction) -> Option<String> {
    if !context.holds(&prediction.after) {
        return None;
    }

    let value = context.value(&prediction.term);
    if prediction.map.is_empty() {
        return text_of(value).or_else(|| Some("none".to_owned()));
    }
    let matches = |literal: &Option<Term>| literal.iter().all(|it| value.matches_literal(it));
    prediction.map.iter().find(|(literal, _)| matches(literal)).map(|(_, answer)| answer.clone())
}

fn choices(query: &Query, world: &World, answer: Option<&str>) -> Vec<String> {
    let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
    let mut choices: Vec<String> = match query {
        Query::Leader => {
            world.nodes().map(|(sid, _)| sid.to_string()).chain(["none".to_owned()]).collect()
        }
        Query::Election | Query::Exists(_) | Query::Expires(_) => owned(&["yes", "no"]),
        Query::Sync(_) => owned(&SYNC_MODES),
        Query::Result(_) => owned(&RESULTS),
        Query::Prediction(it) => it.map.iter().map(|(_, answer)| answer.clone()).collect(),
        Query::Epoch | Query::Value(_) | Query::Chosen => Vec::new(),
    };

    if let (Query::Result(_), Some(answer)) = (query, answer) {
        choices.push(answer.to_owned());
    }
    // Sorted, so that neither the author's order nor an added choice hints at the answer.
    if matches!(query, Query::Result(_) | Query::Prediction(_)) {
        zablab_core::sorted::sort(&mut choices);
        choices.dedup();
    }
    choices
}

/// An event that can explain an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Notable {
    /// A server adopts a vote for this candidate.
    Vote(ServerId),
    /// A server leaves its role or establishes an epoch.
    RoleChange,
    /// A server discards part of its log.
    Truncation,
    Expiry,
}

impl Notable {
    fn of(event: &TraceEvent) -> Option<Notable> {
        let EventKind::Core(event) = &event.what else { return None };
        match event {
            Event::VoteChanged { reason: VoteReason::OwnVote, .. } => None,
            Event::VoteChanged { vote, .. } => Some(Notable::Vote(vote.leader)),
            Event::RoleLeft { .. }
            | Event::DiskTimedOut { .. }
            | Event::DiskFellBehind { .. }
            | Event::PauseDetected { .. }
            | Event::ListenFailed
            | Event::Established { .. } => Some(Notable::RoleChange),
            Event::Truncated { .. } => Some(Notable::Truncation),
            Event::SessionExpired { .. } => Some(Notable::Expiry),
            _ => None,
        }
    }
}

/// Returns the steps that lead to the answer, ending with the one at which it last `changed`.
fn reasons(
    query: &Query,
    notable: &[(usize, Notable)],
    leader: Option<ServerId>,
    changed: Option<usize>,
) -> Vec<usize> {
    let explains = |event: Notable| match (query, event) {
        (Query::Leader | Query::Epoch, Notable::Vote(candidate)) => Some(candidate) == leader,
        (Query::Leader | Query::Epoch, Notable::RoleChange) => leader.is_none(),
        (Query::Election | Query::Result(_), Notable::RoleChange) => true,
        (Query::Exists(_) | Query::Value(_), Notable::Truncation | Notable::Expiry) => true,
        (Query::Result(_), Notable::Expiry) => true,
        _ => false,
    };

    let relevant = notable.iter().filter(|(_, event)| explains(*event)).map(|(at, _)| *at);
    let earlier = relevant.filter(|at| changed.is_none_or(|changed| *at < changed));
    let mut positions: Vec<usize> = earlier.chain(changed).collect();
    positions.dedup();
    positions
}
