//! What has become of the clients' requests in one run, and how several runs are compared in that.

use zablab_core::tree::DataTree;
use zablab_core::wire::client::{Request, Response};

use super::result::Tone;
use super::znodes::{Change, data_text, is_write};
use crate::frames::error_name;
use crate::frames::sentence::{SentenceArg, Statement};
use crate::script::ActionTarget;
use crate::simulation::client::{Call, Client};
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::world::World;
use crate::why::simulation::Simulation;
use crate::why::wording::Phrase;

/// Besides the interrupted calls, a sweep follows at most this many.
const LATER_CALLS_MAX: usize = 100;

/// Identifies a call in all runs of a sweep.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct CallName {
    client: Host,
    op: SentenceArg,
    /// How many calls of the same client and operation precede it.
    repetition: usize,
}

impl CallName {
    /// Returns true if a harm's statement is about such a call.
    pub(super) fn is_named_by(&self, harm: &Statement) -> bool {
        let SentenceArg::Op { code, path } = &self.op else { return false };
        // The path of a `setData` is followed by its data.
        let own_path = path.as_deref().map(|it| it.split(" “").next().unwrap_or(it));
        let is_same = |(_, arg): &(_, SentenceArg)| match arg {
            SentenceArg::Op { code: other, path } => other == code && path.as_deref() == own_path,
            _ => false,
        };
        harm.host == Some(self.client) && harm.sentence.args().0.iter().any(is_same)
    }

    pub(super) fn in_phrase(&self, phrase: Phrase) -> Phrase {
        phrase.with("hosts", SentenceArg::Hosts(vec![self.client])).with("op", self.op.clone())
    }
}

#[derive(Clone, Debug)]
pub(super) struct CallOutcome {
    pub(super) name: CallName,
    /// True if the call was pending at the first moment of the sweep.
    pub(super) is_interrupted: bool,
    pub(super) reply: Reply,
    /// `None` for a read, and without a leader, when it is still open which writes will survive.
    pub(super) effect: Option<Effect>,
    pub(super) tone: Tone,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) enum Reply {
    None,
    /// The name of the result code, or the data that was read.
    Text(String),
    Children(usize),
}

#[derive(Clone, Debug)]
pub(super) struct Effect {
    pub(super) is_applied: bool,
    /// False if `is_applied` is only inferred from the tree.
    is_certain: bool,
    /// The final state of the write's znodes.
    znodes: Vec<Phrase>,
    /// False if that state suggests the opposite, or may be that of a later write.
    is_shown_by_znodes: bool,
}

/// Returns the calls of the applications that had not ended in `start`, in the order of the run.
pub(super) fn calls_of(simulation: &Simulation, start: Option<&World>) -> Vec<CallOutcome> {
    let world = simulation.world();
    let recipe_calls = &simulation.observations().recipe_calls;
    let mut calls = Vec::new();
    for (id, client) in world.clients() {
        let known = start.and_then(|world| world.client(id)).map_or(&[][..], Client::history);
        for (index, call) in client.history().iter().enumerate() {
            let has_ended = known.get(index).is_some_and(|it| it.returned.is_some());
            if !has_ended && recipe_calls.binary_search(&call.id).is_err() {
                calls.push((id, call, index < known.len()));
            }
        }
    }
    calls.sort_by_key(|(_, call, _)| call.id);
    calls.truncate(calls.iter().filter(|it| it.2).count() + LATER_CALLS_MAX);

    let has_leader = world.committing_leader().is_some();
    let before = start.map(|world| &world.committed().database.tree);
    let mut outcomes: Vec<CallOutcome> = Vec::new();
    for (index, &(id, call, is_interrupted)) in calls.iter().enumerate() {
        let (client, op) = (Host::Client(id), operation_of(&call.request));
        let previous = outcomes.iter().rfind(|it| it.name.client == client && it.name.op == op);
        let repetition = previous.map_or(0, |it| it.name.repetition + 1);
        let mut effect = if has_leader { effect_of(world, id, call, before) } else { None };
        // The interrupted calls are described together.
        let mut later = calls[index + 1..].iter().filter(|it| !it.2);
        if let Some(effect) = &mut effect
            && later.any(|(_, later, _)| overwrites(&later.request, &call.request))
        {
            effect.is_shown_by_znodes = false;
        }
        outcomes.push(CallOutcome {
            name: CallName { client, op, repetition },
            is_interrupted,
            reply: reply_of(call),
            tone: tone_of(call, effect.as_ref()),
            effect,
        });
    }
    outcomes
}

fn overwrites(later: &Request, earlier: &Request) -> bool {
    matches!(earlier, Request::SetData(_)) && is_write(later) && later.path() == earlier.path()
}

fn effect_of(
    world: &World,
    client: ClientId,
    call: &Call,
    before: Option<&DataTree>,
) -> Option<Effect> {
    let changes = Change::all_of(&call.request);
    if changes.is_empty() {
        return None;
    }

    let mut failures = world.history().failed_writes.all.iter();
    let known = match &call.returned {
        Some((_, outcome)) if outcome.zxid.is_some() => Some(outcome.code() == 0),
        _ => failures
            .find(|it| it.client == client && it.call == call.id)
            .and_then(|it| it.is_applied),
    };
    let tree = &world.committed().database.tree;
    let is_visible = changes.iter().any(|change| change.is_visible(before, tree));
    let is_applied = known.unwrap_or(is_visible);
    // A number of children suggests nothing by itself.
    let is_counted = changes.iter().all(|change| matches!(change, Change::AddChild(_)));
    Some(Effect {
        is_applied,
        is_certain: known.is_some(),
        znodes: changes.iter().map(|change| change.describe(tree)).collect(),
        is_shown_by_znodes: is_counted || is_visible == is_applied,
    })
}

fn reply_of(call: &Call) -> Reply {
    let Some((_, outcome)) = &call.returned else { return Reply::None };
    match &outcome.result {
        Ok(Response::Data { data, .. }) if !is_write(&call.request) => {
            Reply::Text(format!("“{}”", data_text(data)))
        }
        Ok(Response::Children(children) | Response::Children2 { children, .. }) => {
            Reply::Children(children.len())
        }
        _ => Reply::Text(error_name(outcome.code())),
    }
}

fn tone_of(call: &Call, effect: Option<&Effect>) -> Tone {
    match (&call.returned, effect) {
        (Some((_, outcome)), _) if outcome.code() == 0 => Tone::Ok,
        (Some((_, outcome)), _) if outcome.zxid.is_some() => Tone::Absent,
        (_, None) => Tone::Neutral,
        (_, Some(effect)) if effect.is_applied => Tone::Uncertain,
        (_, Some(_)) => Tone::Absent,
    }
}

/// Returns true if the final znodes show in each of these runs which of its calls took effect, and
/// differ in nothing else.
pub(super) fn do_znodes_show_effects(runs: &[Vec<&CallOutcome>]) -> bool {
    let mut known: Vec<(Vec<bool>, Vec<Phrase>)> = Vec::new();
    for calls in runs {
        let effects = || calls.iter().filter_map(|call| call.effect.as_ref());
        if !effects().all(|effect| effect.is_shown_by_znodes) {
            return false;
        }
        let applied: Vec<bool> = effects().map(|effect| effect.is_applied).collect();
        let znodes = znode_facts(calls);
        match known.iter().find(|it| it.0 == applied || it.1 == znodes) {
            Some(other) if other.0 != applied || other.1 != znodes => return false,
            Some(_) => {}
            None => known.push((applied, znodes)),
        }
    }
    true
}

pub(super) fn znode_facts(calls: &[&CallOutcome]) -> Vec<Phrase> {
    let mut facts = Vec::new();
    for fact in calls.iter().flat_map(|call| &call.effect).flat_map(|effect| &effect.znodes) {
        if !facts.contains(fact) {
            facts.push(fact.clone());
        }
    }
    facts
}

/// Says how many of the writes have taken effect, if that is certain.
pub(super) fn effect_fact(calls: &[&CallOutcome]) -> Option<Phrase> {
    let effects: Vec<&Effect> = calls.iter().filter_map(|call| call.effect.as_ref()).collect();
    if !effects.iter().all(|effect| effect.is_certain) {
        return None;
    }
    let applied = effects.iter().filter(|effect| effect.is_applied).count();
    match (effects.len(), applied) {
        (0, _) => None,
        (1, 0) => Some(Phrase::new("outcome.notApplied")),
        (1, _) => Some(Phrase::new("outcome.applied")),
        (all, _) => Some(Phrase::new("outcome.someApplied").count(applied).value(&all)),
    }
}

/// Describes the replies, and counts those that are equal.
pub(super) fn reply_facts(calls: &[&CallOutcome]) -> Vec<Phrase> {
    let mut counted: Vec<(Phrase, usize)> = Vec::new();
    for call in calls {
        let fact = call.name.in_phrase(match &call.reply {
            Reply::None => Phrase::new("outcome.unanswered"),
            Reply::Children(count) => Phrase::new("outcome.listed").value(count),
            Reply::Text(text) if calls.len() == 1 => Phrase::new("outcome.result").value(text),
            Reply::Text(text) => Phrase::new("outcome.resultOf").value(text),
        });
        match counted.iter_mut().rfind(|(other, _)| *other == fact) {
            Some((_, count)) => *count += 1,
            None => counted.push((fact, 1)),
        }
    }
    counted.into_iter().map(|(fact, count)| fact.count(count)).collect()
}

/// Names a request. Several `setData` calls on one znode differ only in their data.
pub(super) fn operation_of(request: &Request) -> SentenceArg {
    let path = match request {
        Request::SetData(set) => Some(format!("{} “{}”", set.path, data_text(&set.data))),
        _ => request.path().map(ToString::to_string),
    };
    SentenceArg::Op { code: request.op().to_wire(), path }
}
