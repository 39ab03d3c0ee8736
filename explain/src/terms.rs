//! Divides each log into terms: the periods in which a server keeps one role.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::event::{Cause, Event, Fact, Role, Sid, Stage, Vote, Word};
use crate::kinds::{Kind, Topic};
use crate::read::MIXED_LOG;
use crate::tally::{Outcome, Tally, counted};

/// If a role begins this long after the last vote, the excerpt omits the deciding votes.
const DECISION_MS_MAX: i64 = 10_000;

#[derive(Default)]
pub(crate) struct Term {
    pub log: u32,
    pub server: Option<Sid>,
    /// `None` during startup, and where the log does not say.
    pub role: Option<Role>,
    pub events: Range<usize>,
    /// Whether the previous term belongs to the same process.
    pub continues: bool,
    /// The first vote of a LOOKING server.
    pub own_vote: Option<Vote>,
    /// The election that led to this role.
    pub outcome: Option<Outcome>,
    pub leader: Option<Sid>,
    pub epoch: Option<u32>,
    /// Whether the server reached the broadcast phase.
    pub served: bool,
}

impl Term {
    pub(crate) fn is_learner(&self) -> bool {
        matches!(self.role, Some(Role::Following | Role::Observing))
    }
}

pub(crate) struct History {
    pub events: Vec<Event>,
    pub terms: Vec<Term>,
    pub words: Vec<String>,
    /// The index of each file's first line.
    pub file_starts: Vec<u32>,
    /// The established epochs and their leaders.
    pub epochs: BTreeSet<(u32, Sid)>,
}

impl History {
    pub(crate) fn new(events: Vec<Event>, words: Vec<String>, file_starts: Vec<u32>) -> History {
        let mut history =
            History { terms: divide(&events), events, words, file_starts, epochs: BTreeSet::new() };
        for index in 0..history.terms.len() {
            history.recount(index);
        }
        let hosts = history.ids_by_host();
        for index in 0..history.terms.len() {
            history.read_term(index, &hosts);
        }

        let served = history.terms.iter().filter(|term| term.served);
        history.epochs = served.filter_map(|term| term.epoch.zip(term.leader)).collect();

        // A term that does not name its leader gets the leader of its epoch, if there is only one.
        for term in history.terms.iter_mut().filter(|term| term.leader.is_none()) {
            let Some(epoch) = term.epoch else { continue };
            let mut leaders = history.epochs.range((epoch, 0)..=(epoch, Sid::MAX)).map(|it| it.1);
            term.leader = match (leaders.next(), leaders.next()) {
                (Some(leader), None) => Some(leader),
                _ => None,
            };
        }
        history
    }

    pub(crate) fn events_of(&self, term: &Term) -> &[Event] {
        &self.events[term.events.clone()]
    }

    pub(crate) fn find(&self, term: &Term, wanted: impl Fn(&Fact) -> bool) -> Option<&Event> {
        self.events_of(term).iter().find(|event| wanted(&event.fact))
    }

    pub(crate) fn term_of(&self, event: usize) -> &Term {
        &self.terms[self.terms.partition_point(|term| term.events.end <= event)]
    }

    /// Returns the next term of the same process.
    pub(crate) fn next(&self, term: &Term) -> Option<&Term> {
        let end = term.events.end;
        if end >= self.events.len() {
            return None;
        }
        Some(self.term_of(end)).filter(|next| next.continues)
    }

    pub(crate) fn is_same_file(&self, a: &Event, b: &Event) -> bool {
        let file = |event: &Event| self.file_starts.partition_point(|start| *start <= event.line);
        file(a) == file(b)
    }

    /// Whether the log ends in this term.
    pub(crate) fn is_last(&self, term: &Term) -> bool {
        self.events.get(term.events.end).is_none_or(|next| next.log != term.log)
    }

    /// Returns the previous term of the same process.
    pub(crate) fn previous(&self, term: &Term) -> Option<&Term> {
        if term.continues { Some(self.term_of(term.events.start - 1)) } else { None }
    }

    /// Returns an address as `host:port`. Java prints `name/IP:port`.
    pub(crate) fn address(&self, word: Word) -> String {
        let text = self.words[word as usize].trim_start_matches('/');
        text.replace("/<unresolved>", "")
    }

    /// Returns the host if the port is the usual one. With other ports, servers may share a host.
    fn host(&self, word: Word, port: &str) -> Option<&str> {
        self.words[word as usize].strip_suffix(port)?.split('/').find(|part| !part.is_empty())
    }

    fn ids_by_host(&self) -> BTreeMap<String, Option<Sid>> {
        let mut ids = BTreeMap::new();
        for event in &self.events {
            if let Fact::Unreachable { peer, address } = event.fact
                && let Some(host) = self.host(address, ":3888")
            {
                ids.entry(host.to_owned()).or_insert(Some(peer)).take_if(|id| *id != peer);
            }
        }
        ids
    }

    fn recount(&mut self, index: usize) {
        if self.terms[index].role != Some(Role::Looking) {
            return;
        }

        let events = &mut self.events[self.terms[index].events.clone()];
        let mut tally = Tally::start(events);
        for event in events.iter_mut() {
            event.verdict = tally.count(event).map(|it| it.0);
        }
        let last_vote = events.iter().rfind(|event| counted(event).is_some()).copied();
        self.terms[index].own_vote = tally.own;

        if let Some(next) = self.terms.get_mut(index + 1).filter(|next| next.continues)
            && let Some(role) = next.role.filter(|role| *role != Role::Looking)
            && let Some(last_vote) = last_vote
            && self.events[next.events.start].ms_since(&last_vote) < Some(DECISION_MS_MAX)
        {
            next.outcome = tally.outcome(role);
        }
    }

    fn read_term(&mut self, index: usize, hosts: &BTreeMap<String, Option<Sid>>) {
        let term = &self.terms[index];
        let mut leader = if term.role == Some(Role::Leading) { term.server } else { None };
        let mut epoch = None;
        let mut served = false;

        for event in self.events_of(term) {
            match event.fact {
                Fact::Role(_, Some(id)) | Fact::LeaderLost(Some(id)) => leader = Some(id),
                Fact::LeaderAddress(word) | Fact::LeaderUnreachable(word) if term.is_learner() => {
                    leader = leader.or_else(|| *hosts.get(self.host(word, ":2888")?)?);
                }
                Fact::CurrentEpoch(current) => epoch = Some(current),
                Fact::Established { epoch: current, .. } => {
                    epoch = Some(current);
                    served = true;
                }
                _ => {}
            }

            let is_read_error =
                matches!(event.cause, Some(Cause::ClosedByPeer | Cause::ReadTimeout));
            served |= event.fact == Fact::Serving
                || event.fact.is(Kind::QuorumLost)
                || (event.stage == Some(Stage::Broadcast) && is_read_error);
            // During synchronization, the first proposal may be from an earlier epoch.
            if served && let Fact::FirstProposal { epoch: current } = event.fact {
                epoch = epoch.or(Some(current));
            }
        }

        // The next vote carries the epoch in which the server has just served.
        if served && let Some(next) = self.next(term) {
            let last = &self.events[term.events.end - 1];
            let first = &self.events[next.events.start];
            if epoch.is_none() && first.ms_since(last) < Some(DECISION_MS_MAX) {
                epoch = next.own_vote.map(|vote| vote.epoch);
            }
        }

        let counted = term.outcome.map(|outcome| match outcome {
            Outcome::Elected { vote, .. } => vote.leader,
            Outcome::Joined(leader) => leader,
        });

        let leader = leader.or(counted).or_else(|| self.leader_in_replies(term));
        let term = &mut self.terms[index];
        term.leader = leader;
        term.epoch = epoch;
        term.served = served;
        if term.leader != counted {
            term.outcome = None;
        }
    }

    /// Names the leader of a term whose beginning is missing. In the next election, a server that
    /// has not yet noticed the loss still reports that leader, with the round that elected it.
    fn leader_in_replies(&self, term: &Term) -> Option<Sid> {
        if !term.is_learner() || self.find(term, |it| matches!(it, Fact::Role(..))).is_some() {
            return None;
        }
        let election = self.events_of(self.next(term)?);
        let tally = Tally::start(election);
        let own = tally.own?;

        let mut replies =
            election.iter().filter_map(counted).filter(|it| it.state != Role::Looking);
        let reply = replies.find(|it| it.round < tally.round && it.vote.epoch == own.epoch)?;
        Some(reply.vote.leader)
    }
}

/// Returns the role that a server must have to write this line.
fn implied_role(fact: Fact) -> Option<Role> {
    match fact {
        Fact::Role(role, _) | Fact::ElectionTook(role) => Some(role),
        Fact::NewElection { .. } | Fact::NotificationTimeout(_) => Some(Role::Looking),
        Fact::SyncReceived(_) | Fact::LeaderLost(_) => Some(Role::Following),
        Fact::Established { .. } => Some(Role::Leading),
        _ if is_resignation(fact) || fact.has_topic(Topic::ReconfigHandover) => Some(Role::Leading),
        _ => None,
    }
}

/// Other threads may write these lines shortly after the role has changed.
fn likely_role(fact: Fact) -> Option<Role> {
    match fact {
        Fact::Notification(it) => it.own_state,
        Fact::LeaderUnreachable(_) | Fact::LeaderAddress(_) => Some(Role::Following),
        Fact::SyncPlan(_) | Fact::LearnerConnected(_) | Fact::LearnerLost(_) => Some(Role::Leading),
        _ => None,
    }
}

fn is_resignation(fact: Fact) -> bool {
    fact.is(Kind::QuorumLost) || fact.is(Kind::NotEstablished)
}

/// The lines that occur once in a term, in their order. A repetition shows that lines are omitted.
fn milestone(fact: Fact) -> Option<u8> {
    match fact {
        Fact::Role(..) => Some(1),
        Fact::NewElection { .. } | Fact::ElectionTook(_) => Some(2),
        Fact::SyncReceived(_) | Fact::Established { .. } => Some(3),
        Fact::LeaderLost(_) => Some(END),
        _ if is_resignation(fact) => Some(END),
        _ => None,
    }
}
const END: u8 = 4;

fn divide(events: &[Event]) -> Vec<Term> {
    let observes =
        |it: &&Event| matches!(it.fact, Fact::Role(Role::Observing, _) | Fact::ObserverPhase);
    let observers: BTreeSet<u32> = events.iter().filter(observes).map(|it| it.log).collect();

    let mut terms: Vec<Term> = Vec::new();
    let mut reached = None;
    for (index, event) in events.iter().enumerate() {
        let current = terms.last().filter(|it| it.log == event.log && event.log != MIXED_LOG);
        let held = current.and_then(|term| term.role);
        let is_settled = || {
            current
                .is_some_and(|it| event.ms_since(&events[it.events.start]) > Some(DECISION_MS_MAX))
        };
        let likely = likely_role(event.fact).filter(|role| {
            held.is_none() || is_settled() || (reached == Some(END) && *role == Role::Looking)
        });

        let is_observer = held != Some(Role::Following) && observers.contains(&event.log);
        let role = match implied_role(event.fact).or(likely) {
            Some(Role::Following) if is_observer && !matches!(event.fact, Fact::Role(..)) => {
                Some(Role::Observing)
            }
            role => role,
        };

        let step = milestone(event.fact);
        let restarts = event.fact == Fact::Started && held.is_some();
        let continues = current.is_some() && !restarts;
        let changes = role.is_some() && (role != held || (step.is_some() && step <= reached));
        if current.is_none() || restarts || changes {
            terms.push(Term {
                log: event.log,
                server: event.server,
                role,
                continues,
                events: index..index,
                ..Term::default()
            });
            reached = None;
        }

        reached = reached.max(step);
        if let Some(term) = terms.last_mut() {
            term.events.end = index + 1;
        }
    }
    terms
}
