//! The outcome of one run: what its clients saw, what remains of their writes, and its ending.

use zablab_core::client::SessionState;
use zablab_core::recipes::Notice;
use zablab_core::wire::client::{Request, Response};

use super::result::Tone;
use super::znodes::{Change, data_text, is_write};
use crate::client::{Call, Client};
use crate::ids::{ClientId, Host};
use crate::lab::frames::sentence::{Sentence, SentenceArg, Statement};
use crate::lab::frames::{EndingFrame, Severity, committing_leader, error_name};
use crate::script::ActionTarget;
use crate::why::experiment::observe;
use crate::why::simulation::Simulation;
use crate::why::wording::Phrase;
use crate::world::World;

/// The endings that only restate the result of a request, which the facts already have.
const RESTATED_ENDINGS: [&str; 3] = ["applied-despite-error", "write-failed", "request-denied"];

#[derive(Clone, PartialEq, Debug)]
pub(super) struct RunOutcome {
    /// The facts about the interrupted request come first.
    pub(super) facts: Vec<Phrase>,
    pub(super) main_fact_count: usize,
    /// What has become of that request.
    pub(super) tone: Tone,
    pub(super) ending: Option<Statement>,
    /// False if the run has any ending, even one that `ending` leaves out.
    pub(super) is_healthy: bool,
    pub(super) breaks_guarantee: bool,
    /// True if an invariant is violated, although no harm has come of it.
    pub(super) has_risk: bool,
    pub(super) leader: Option<Phrase>,
}

impl RunOutcome {
    pub(super) fn unknown(key: &'static str) -> RunOutcome {
        RunOutcome {
            facts: vec![Phrase::new(key)],
            main_fact_count: 1,
            ..RunOutcome::empty(Tone::Unknown)
        }
    }

    fn empty(tone: Tone) -> RunOutcome {
        RunOutcome {
            facts: Vec::new(),
            main_fact_count: 0,
            tone,
            ending: None,
            is_healthy: true,
            breaks_guarantee: false,
            has_risk: false,
            leader: None,
        }
    }

    /// Examines a settled run. `start` is the world at the start of the window, if there is one.
    pub(super) fn of(simulation: &Simulation, start: Option<&World>) -> RunOutcome {
        let world = simulation.world();
        let mut outcome = RunOutcome::empty(Tone::Neutral);
        let (_, frames) = observe(world, false);
        if let Some(ending) = frames.ending() {
            outcome.add_ending(ending);
        }
        if world.config().acceptors().next().is_some() {
            outcome.add_paxos(simulation);
            return outcome;
        }

        let leader = committing_leader(world);
        outcome.leader = Some(match (leader, &simulation.observations().stopwatch) {
            (None, _) => Phrase::new("outcome.noLeader"),
            (Some(sid), _) if world.config().standalone => {
                phrase_about("outcome.serves", Host::Server(sid))
            }
            (Some(sid), None) => phrase_about("outcome.leads", Host::Server(sid)),
            (_, Some(stopwatch)) if stopwatch.has_second_election => {
                Phrase::new("outcome.newElection")
            }
            (_, Some(_)) => Phrase::new("outcome.sameLeader"),
        });

        outcome.add_calls(simulation, start, leader.is_some());
        for (id, client) in world.clients() {
            outcome.add_client(simulation, id, client);
        }
        if frames.ending().is_some_and(is_past_outage) {
            outcome.add(Phrase::new("outcome.outage"));
        }
        outcome
    }

    fn add(&mut self, fact: Phrase) {
        if !self.facts.contains(&fact) {
            self.facts.push(fact);
        }
    }

    fn add_ending(&mut self, ending: &EndingFrame) {
        self.is_healthy = false;
        self.has_risk = ending.severity == Severity::Risk;
        self.breaks_guarantee = ending.severity == Severity::Violation;
        if !self.has_risk && !is_past_outage(ending) && !RESTATED_ENDINGS.contains(&ending.kind) {
            self.ending = Some(Statement { event: None, ..ending.harm.clone() });
        }
    }

    fn add_paxos(&mut self, simulation: &Simulation) {
        let world = simulation.world();
        match world.checker().chosen() {
            Some(_) if self.breaks_guarantee => {}
            Some(value) => self.add(Phrase::new("outcome.chosen").value(value)),
            None if self.ending.is_some() => {}
            None => self.add(Phrase::new("outcome.notChosen")),
        }
        self.main_fact_count = self.facts.len();

        for (host, found) in &simulation.observations().paxos_reads {
            self.add(match found {
                Some(value) => phrase_about("outcome.read", *host).value(value),
                None => phrase_about("outcome.readNothing", *host),
            });
        }
        for (sid, _) in world.nodes() {
            if let Some(learned) = world.paxos(sid).and_then(|view| view.learned) {
                self.add(phrase_about("outcome.learned", Host::Server(sid)).value(&learned));
            }
        }
    }

    /// Adds the calls that were pending at `start`, and then the later ones. Without a leader it is
    /// still open which writes will survive, so nothing is said about their znodes.
    fn add_calls(&mut self, simulation: &Simulation, start: Option<&World>, has_leader: bool) {
        let world = simulation.world();
        let tree = &world.committed().database.tree;
        let mut interrupted = Vec::new();
        let mut later = Vec::new();
        for (id, client) in world.clients() {
            let known = start.and_then(|world| world.client(id)).map_or(&[][..], Client::history);
            for (index, call) in client.history().iter().enumerate() {
                match known.get(index) {
                    _ if simulation.observations().recipe_calls.binary_search(&call.id).is_ok() => {
                    }
                    Some(Call { returned: Some(_), .. }) => {}
                    Some(_) => interrupted.push((id, call)),
                    None => later.push((id, call)),
                }
            }
        }

        let is_only_call = interrupted.len() == 1 && later.is_empty();
        for (calls, is_main) in [(&interrupted, true), (&later, false)] {
            if has_leader {
                for change in calls.iter().flat_map(|(_, call)| Change::all_of(&call.request)) {
                    self.add(change.describe(tree));
                }
            }
            self.facts.extend(results_of(calls, is_only_call));
            if is_main {
                self.main_fact_count = self.facts.len();
            }
        }

        if let Some(((_, call), start)) = interrupted.last().zip(start) {
            let before = &start.committed().database.tree;
            let changes = Change::all_of(&call.request);
            self.tone = match &call.returned {
                Some((_, outcome)) if outcome.code() == 0 => Tone::Ok,
                Some((_, outcome)) if outcome.zxid.is_some() => Tone::Absent,
                _ if !has_leader || changes.is_empty() => Tone::Neutral,
                _ if changes.iter().any(|change| change.is_visible(before, tree)) => {
                    Tone::Uncertain
                }
                _ => Tone::Absent,
            };
        }
    }

    fn add_client(&mut self, simulation: &Simulation, id: ClientId, client: &Client) {
        let host = Host::Client(id);
        let on = |phrase: Phrase, path: &str| {
            phrase
                .with("hosts", SentenceArg::Hosts(vec![host]))
                .with("path", SentenceArg::Text(path.to_owned()))
        };

        let mut uses_recipes = false;
        for (path, claim) in client.claims() {
            let key = if claim.held { "outcome.holds" } else { "outcome.waitsFor" };
            self.add(on(Phrase::new(key), path));
            uses_recipes = true;
        }
        for (_, path, notice) in simulation.observations().notices.iter().filter(|it| it.0 == id) {
            if let Some(phrase) = of_notice(notice) {
                self.add(on(phrase, path));
            }
            uses_recipes = true;
        }
        // The application does not see the watches of its recipes.
        if !uses_recipes {
            for notification in &client.notifications {
                self.add(on(Phrase::new("outcome.notified"), &notification.path));
            }
        }

        let has_own_ending = self.ending.as_ref().is_some_and(|ending| ending.host == Some(host));
        if client.state() == Some(SessionState::Expired) && !has_own_ending {
            self.add(phrase_about("outcome.expired", host));
        }
    }
}

/// This ending states the outage's length, which would make each run a band of its own.
fn is_past_outage(ending: &EndingFrame) -> bool {
    matches!(ending.harm.sentence, Sentence::WasUnavailable { .. })
}

/// Describes the results of calls, and counts those that are equal.
fn results_of(calls: &[(ClientId, &Call)], is_only_call: bool) -> Vec<Phrase> {
    let mut counted: Vec<(Phrase, usize)> = Vec::new();
    for (id, call) in calls {
        let result = result_of(call, is_only_call)
            .with("hosts", SentenceArg::Hosts(vec![Host::Client(*id)]))
            .with("op", operation_of(&call.request));
        match counted.iter_mut().rfind(|(other, _)| *other == result) {
            Some((_, count)) => *count += 1,
            None => counted.push((result, 1)),
        }
    }
    counted.into_iter().map(|(result, count)| result.count(count)).collect()
}

fn result_of(call: &Call, is_only_call: bool) -> Phrase {
    let Some((_, outcome)) = &call.returned else { return Phrase::new("outcome.unanswered") };
    let value = match &outcome.result {
        Ok(Response::Data { data, .. }) if !is_write(&call.request) => {
            format!("“{}”", data_text(data))
        }
        Ok(Response::Children(children) | Response::Children2 { children, .. }) => {
            return Phrase::new("outcome.listed").value(&children.len());
        }
        _ => error_name(outcome.code()),
    };
    Phrase::new(if is_only_call { "outcome.result" } else { "outcome.resultOf" }).value(&value)
}

/// Returns `None` for a notice that the client's claims already express.
fn of_notice(notice: &Notice) -> Option<Phrase> {
    Some(match notice {
        Notice::Held { .. } => return None,
        Notice::Released => Phrase::new("outcome.released"),
        Notice::Busy | Notice::TimedOut => Phrase::new("outcome.notAcquired"),
        Notice::Lost => Phrase::new("outcome.abandoned"),
        Notice::Passed | Notice::Left => Phrase::new("outcome.passed"),
        Notice::Stored => Phrase::new("outcome.stored"),
        Notice::Taken { text, .. } => Phrase::new("outcome.taken").value(text),
        Notice::Value { text, .. } => Phrase::new("outcome.cached").value(text),
        Notice::Absent => Phrase::new("outcome.cachedAbsent"),
        Notice::Members { names } => Phrase::new("outcome.members").count(names.len()),
        Notice::Failed { code } => Phrase::new("outcome.recipeFailed").value(&error_name(*code)),
        Notice::Unknown => Phrase::new("outcome.recipeUnknown"),
    })
}

pub(super) fn phrase_about(key: &'static str, host: Host) -> Phrase {
    Phrase::new(key).about(vec![host])
}

/// Names a request. Several `setData` calls on one znode differ only in their data.
pub(super) fn operation_of(request: &Request) -> SentenceArg {
    let path = match request {
        Request::SetData(set) => Some(format!("{} “{}”", set.path, data_text(&set.data))),
        _ => request.path().map(ToString::to_string),
    };
    SentenceArg::Op { code: request.op().to_wire(), path }
}
