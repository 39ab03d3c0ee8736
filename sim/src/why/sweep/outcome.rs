//! Examines one settled run, for all questions that a sweep may ask about it.

use zablab_core::client::SessionState;
use zablab_core::departure::Departure;
use zablab_core::process::Process;
use zablab_core::recipes::Notice;

use super::calls::{CallOutcome, calls_of};
use super::question::{Question, ZOOKEEPER_QUESTIONS};
use super::trial::Trial;
use crate::frames::sentence::{SentenceArg, Statement};
use crate::frames::{EndingFrame, Severity, error_name};
use crate::script::ActionTarget;
use crate::simulation::client::Client;
use crate::simulation::ids::Host;
use crate::simulation::world::World;
use crate::why::reading::{departures_in, observe};
use crate::why::rerun::RoleChange;
use crate::why::simulation::Simulation;
use crate::why::wording::Phrase;

#[derive(Clone, Debug, Default)]
pub(super) struct RunOutcome {
    /// The key of the reason, if the run has no outcome.
    pub(super) unknown: Option<&'static str>,
    /// The worst harm, if it breaks a guarantee.
    pub(super) violation: Option<Statement>,
    /// True if an invariant is violated, although no harm has come of it.
    pub(super) has_risk: bool,
    /// The other harms, worst first, with the questions that they raise.
    pub(super) harms: Vec<(Question, Statement)>,
    /// The answers that state a harm, at most one for each question.
    pub(super) harm_answers: Vec<(Question, Phrase)>,
    /// The total length of the outages, or `None` if no server can commit in the end.
    pub(super) outage_us: Option<u64>,
    pub(super) leader: Option<Phrase>,
    pub(super) calls: Vec<CallOutcome>,
    /// The state of each recipe, or what each Paxos process knows.
    pub(super) states: Vec<Phrase>,
    pub(super) chosen: Option<Phrase>,
    pub(super) role_changes: Vec<RoleChange>,
    pub(super) departures: Vec<Departure>,
    /// For how long the run has continued after its last action.
    pub(super) watched_us: u64,
}

impl RunOutcome {
    pub(super) fn unknown(key: &'static str) -> RunOutcome {
        RunOutcome { unknown: Some(key), ..RunOutcome::default() }
    }

    /// `start` is the world at the start of the window, if a fault is moved.
    pub(super) fn of(trial: &Trial, start: Option<&World>) -> RunOutcome {
        let rerun = &trial.rerun;
        let simulation = &rerun.simulation;
        let world = simulation.world();
        let (_, frames) = observe(world, false);
        let mut harms = frames.every_harm(world);
        // The question about connections is about the end of the run.
        harms.retain(|it| !it.has_passed || Question::of_harm(it) != Question::Connection);

        let statement = |harm: &EndingFrame| Statement { event: None, ..harm.harm.clone() };
        let worst = |severity| frames.ending().filter(|it| it.severity == severity);
        let others = harms.iter().map(|harm| (Question::of_harm(harm), statement(harm)));
        let mut outcome = RunOutcome {
            violation: worst(Severity::Violation).map(statement),
            has_risk: worst(Severity::Risk).is_some(),
            harms: others.filter(|it| it.0 != Question::Guarantee).collect(),
            watched_us: trial.watched_us(),
            ..RunOutcome::default()
        };
        if world.config().acceptors().next().is_some() {
            outcome.add_paxos(simulation);
            return outcome;
        }

        outcome.add_service(simulation, start.is_some());
        outcome.add_harm_answers(world, &harms);
        outcome.add_recipes(simulation);
        outcome.calls = calls_of(simulation, start);
        outcome.role_changes.clone_from(&rerun.role_changes);
        outcome.departures = departures_in(world);
        outcome
    }

    pub(super) fn harm_answer(&self, question: Question) -> Option<&Phrase> {
        self.harm_answers.iter().find(|it| it.0 == question).map(|it| &it.1)
    }

    /// Returns true if a phrase is one of its answers that a longer run could change.
    pub(super) fn is_still(&self, phrase: &Phrase) -> bool {
        use Question::{Connection, Outage, Server, Stuck};
        let lasting = self
            .harm_answers
            .iter()
            .filter(|it| matches!(it.0, Outage | Stuck | Connection | Server));
        let undecided = [&self.leader, &self.chosen].into_iter().flatten().chain(&self.states);
        let undecided = undecided.filter(|it| {
            ["outcome.noLeader", "outcome.notChosen", "outcome.waitsFor"].contains(&it.key)
        });
        lasting.map(|it| &it.1).chain(undecided).any(|it| it == phrase)
    }

    /// Returns the answers that state a harm, without those that a lasting outage implies.
    pub(super) fn notable_harms(&self) -> impl Iterator<Item = &(Question, Phrase)> {
        let is_implied =
            |it| matches!(it, Question::Stuck | Question::Connection | Question::Server);
        self.harm_answers.iter().filter(move |it| self.outage_us.is_some() || !is_implied(it.0))
    }

    fn add_paxos(&mut self, simulation: &Simulation) {
        let world = simulation.world();
        self.chosen = match world.checker().chosen() {
            Some(_) if self.violation.is_some() => None,
            Some(value) => Some(Phrase::new("outcome.chosen").value(value)),
            None => Some(Phrase::new("outcome.notChosen")),
        };

        for (host, found) in &simulation.observations().paxos_reads {
            self.add_state(match found {
                Some(value) => phrase_about("outcome.read", *host).value(value),
                None => phrase_about("outcome.readNothing", *host),
            });
        }
        for (sid, _) in world.nodes() {
            if let Some(learned) = world.paxos(sid).and_then(|view| view.learned) {
                self.add_state(phrase_about("outcome.learned", Host::Server(sid)).value(&learned));
            }
        }
    }

    fn add_service(&mut self, simulation: &Simulation, names_leader: bool) {
        let world = simulation.world();
        let Some(stopwatch) = &simulation.observations().stopwatch else { return };
        self.outage_us = stopwatch.outage(world).value();
        self.leader = Some(match world.committing_leader().map(Host::Server) {
            None => Phrase::new("outcome.noLeader"),
            Some(host) if world.config().standalone => phrase_about("outcome.serves", host),
            Some(host) if names_leader => phrase_about("outcome.leads", host),
            Some(_) if stopwatch.has_second_election => Phrase::new("outcome.newElection"),
            Some(_) => Phrase::new("outcome.sameLeader"),
        });
        if self.outage_us.is_none() {
            self.harm_answers.push((Question::Outage, Phrase::new("answer.outage.lasting")));
        }
    }

    /// An answer names only the affected hosts, because a harm's other details would make each run
    /// a band of its own.
    fn add_harm_answers(&mut self, world: &World, harms: &[EndingFrame]) {
        for definition in ZOOKEEPER_QUESTIONS {
            let Some((key, _)) = definition.answers else { continue };
            let question = definition.question;
            let mut hosts = affected_hosts(world, question);
            for harm in harms.iter().filter(|it| Question::of_harm(it) == question) {
                hosts.append(&mut hosts_of(harm, question));
            }
            zablab_core::sorted::sort(&mut hosts);
            hosts.dedup();
            if !hosts.is_empty() {
                self.harm_answers.push((question, Phrase::new(key).about(hosts)));
            }
        }
    }

    fn add_recipes(&mut self, simulation: &Simulation) {
        for (id, client) in simulation.world().clients() {
            let on = |phrase: Phrase, path: &str| {
                phrase
                    .with("hosts", SentenceArg::Hosts(vec![Host::Client(id)]))
                    .with("path", SentenceArg::Text(path.to_owned()))
            };
            for (path, claim) in client.claims() {
                let key = if claim.held { "outcome.holds" } else { "outcome.waitsFor" };
                self.add_state(on(Phrase::new(key), path));
            }
            for (owner, path, notice) in &simulation.observations().notices {
                if *owner == id
                    && let Some(phrase) = of_notice(notice)
                {
                    self.add_state(on(phrase, path));
                }
            }
        }
    }

    fn add_state(&mut self, state: Phrase) {
        if !self.states.contains(&state) {
            self.states.push(state);
        }
    }
}

/// Returns the harms of a run, worst first.
pub(super) fn harms_of(world: &World) -> Vec<EndingFrame> {
    observe(world, false).1.harms().cloned().collect()
}

/// Returns the hosts whose final state answers a question, whatever has led to it.
fn affected_hosts(world: &World, question: Question) -> Vec<Host> {
    let mut hosts = Vec::new();
    if question == Question::Session {
        let lost = world.clients().filter(|(_, client)| has_lost_session(world, client));
        hosts.extend(lost.map(|(id, _)| Host::Client(id)));
    }
    if question == Question::Server && world.committing_leader().is_some() {
        for (sid, node) in world.nodes() {
            if node.process().is_some_and(|process| !process.is_serving()) {
                hosts.push(Host::Server(sid));
            }
        }
    }
    hosts
}

/// A session can also be lost with the transaction that has created it, which its client may never
/// learn.
fn has_lost_session(world: &World, client: &Client) -> bool {
    let id = client.session().map(|it| it.view().session).filter(|it| it.0 != 0);
    let mut views = world.nodes().filter_map(|(sid, _)| world.view(sid));
    match client.state() {
        Some(SessionState::Connecting) if id.is_some() && world.committing_leader().is_some() => {
            !views.any(|view| view.sessions.iter().any(|it| Some(it.id) == id))
        }
        state => state == Some(SessionState::Expired),
    }
}

/// Returns the hosts that suffer a harm: servers for the question about servers, or else clients.
fn hosts_of(harm: &EndingFrame, question: Question) -> Vec<Host> {
    let mut hosts = Vec::from_iter(harm.harm.host);
    for (name, arg) in harm.harm.sentence.args().0 {
        if let SentenceArg::Hosts(mut named) = arg
            && (name == "servers" || question == Question::Holders)
        {
            hosts.append(&mut named);
        }
    }
    hosts.retain(|host| matches!(host, Host::Server(_)) == (question == Question::Server));
    hosts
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
