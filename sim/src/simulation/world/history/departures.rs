//! Remembers where a run has followed a rule that ZooKeeper lacks, and what can depend on that.

use zablab_core::departure::Departure;
use zablab_core::types::{MonoTime, ServerId, SessionId, Zxid};

use crate::simulation::ids::Host;

/// The departures of a run, and the facts that reveal later ones.
#[derive(Clone, Debug, Default)]
pub(crate) struct Departures {
    /// The departures that decide what the current step says about a server.
    in_step: Vec<(ServerId, Departure)>,
    /// The departures that have decided any step so far.
    in_any_step: Vec<Departure>,
    /// The departures that can change how the run continues, once for each server.
    effects: Vec<Effect>,
    /// True if a follower has left the latest established leader for another reason than a pause.
    pub(in crate::simulation::world) is_leader_abandoned: bool,
    /// The last commit that waits for each slow disk.
    pub(in crate::simulation::world) unapplied: Vec<(ServerId, Zxid)>,
    /// Where the log of each server ended when it was last sent SNAP.
    pub(in crate::simulation::world) replaced_logs: Vec<(ServerId, Zxid)>,
    /// When each session was proposed that is slow to open, or still opening, and has been silent.
    pub(in crate::simulation::world) silent_sessions: Vec<(SessionId, MonoTime)>,
    /// When each learner last began to connect to its leader.
    pub(in crate::simulation::world) connecting_since: Vec<(ServerId, MonoTime)>,
    /// The servers that have activated a reconfiguration since they started.
    pub(in crate::simulation::world) reconfigured: Vec<ServerId>,
}

/// How a harm is related to a host, and so to the departures that have affected that host.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Relation {
    /// The harm names this server. The departures of other servers do not count.
    Names(Host),
    /// The harm needs this host's server and its leader too.
    DependsOn(Host),
    /// The harm is an outage, and this voter's departures count if they took effect during it.
    HasVoter(ServerId),
}

#[derive(Clone, Debug)]
struct Effect {
    departure: Departure,
    server: ServerId,
    /// The server and its clients, or `None` for a leader, on which every host depends.
    hosts: Option<Vec<Host>>,
    /// The other hosts that have served or connected since, and when each first did.
    recovered: Vec<(Host, MonoTime)>,
    /// When the departure first took effect, and when it last did.
    since: MonoTime,
    latest: MonoTime,
    age: Age,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Age {
    /// The server has not served since.
    Open,
    /// The server has served since.
    Recovered,
    /// Another fault has followed the recovery then, and is the likelier cause of later harms.
    Superseded(MonoTime),
}

impl Effect {
    fn is_related(&self, relation: Relation, began: MonoTime) -> bool {
        match relation {
            Relation::Names(host) => host == Host::Server(self.server),
            Relation::DependsOn(host) => self.affects(host, began),
            Relation::HasVoter(sid) => sid == self.server && self.latest >= began,
        }
    }

    /// Returns true if a host still suffered from the departure at some time, or did so later.
    fn affects(&self, host: Host, at: MonoTime) -> bool {
        let has_recovered = self.recovered.iter().any(|it| it.0 == host && it.1 < at);
        !has_recovered && self.hosts.as_ref().is_none_or(|affected| affected.contains(&host))
    }
}

impl Departures {
    /// Returns the departure that decides what the current step says about a host.
    pub(crate) fn in_step(&self, host: Host) -> Option<Departure> {
        let found = self.in_step.iter().find(|(server, _)| Host::Server(*server) == host);
        found.map(|(_, departure)| *departure)
    }

    /// Returns the departures that may have changed the run's outcome, or how long it took.
    /// `has_size` is true if a snapshot takes time.
    pub(crate) fn behind_outcome(&self, has_size: bool) -> Vec<Departure> {
        let mut selected = self.behind_harm(&[], MonoTime(0), Some(MonoTime(u64::MAX)));

        // These cause no harm, but decide which servers run or vote, and when.
        for departure in &self.in_any_step {
            let has_effect = match departure {
                Departure::RaisedEpoch | Departure::EmptyVoter | Departure::ZeroWeight => true,
                Departure::SnapForGap => has_size,
                _ => false,
            };
            if has_effect && !selected.contains(departure) {
                selected.push(*departure);
            }
        }
        selected
    }

    /// Returns the departures that a harm can depend on, latest first. Without any relation,
    /// the harm concerns the whole ensemble. `ended` is set if the harm is over.
    pub(crate) fn behind_harm(
        &self,
        relations: &[Relation],
        began: MonoTime,
        ended: Option<MonoTime>,
    ) -> Vec<Departure> {
        let mut selected = Vec::new();
        for effect in self.effects.iter().rev() {
            let is_related =
                relations.is_empty() || relations.iter().any(|it| effect.is_related(*it, began));
            let is_in_time = match (effect.age, ended) {
                (_, Some(end)) if end < effect.since => false,
                (Age::Superseded(at), ended) => ended.is_some() && began < at,
                (Age::Open | Age::Recovered, _) => true,
            };
            if is_related && is_in_time && !selected.contains(&effect.departure) {
                selected.push(effect.departure);
            }
        }
        selected
    }

    pub(super) fn begin_step(&mut self) {
        self.in_step.clear();
    }

    pub(crate) fn mark_step(&mut self, server: ServerId, departure: Departure) {
        self.in_step.push((server, departure));
        if !self.in_any_step.contains(&departure) {
            self.in_any_step.push(departure);
        }
    }

    pub(crate) fn add_effect(
        &mut self,
        server: ServerId,
        departure: Departure,
        hosts: Option<Vec<Host>>,
        is_serving: bool,
        now: MonoTime,
    ) {
        let is_same = |effect: &Effect| effect.server == server && effect.departure == departure;
        let recovered = Vec::new();
        let mut effect =
            Effect { departure, server, hosts, recovered, since: now, latest: now, age: Age::Open };
        if is_serving {
            effect.age = Age::Recovered;
        }

        // The clients that an earlier effect has driven away remain affected.
        if let Some(index) = self.effects.iter().position(is_same) {
            let earlier = self.effects.remove(index);
            effect.since = earlier.since;
            match (earlier.hosts, &mut effect.hosts) {
                (Some(earlier), Some(hosts)) => {
                    hosts.retain(|host| !earlier.contains(host));
                    hosts.extend(earlier);
                }
                (_, hosts) => *hosts = None,
            }
        }
        self.effects.push(effect);
    }

    pub(crate) fn on_serving(&mut self, server: ServerId) {
        for effect in &mut self.effects {
            if effect.server == server && effect.age == Age::Open {
                effect.age = Age::Recovered;
                // A ZooKeeper server could still be waiting for another leader.
                if matches!(effect.departure, Departure::ShortRetry | Departure::ObserverVote) {
                    self.in_step.push((server, effect.departure));
                }
            }
        }
    }

    /// Called when a server begins to serve, or a client has connected.
    pub(crate) fn on_recovered(&mut self, host: Host, now: MonoTime) {
        for effect in &mut self.effects {
            let is_known = effect.recovered.iter().any(|it| it.0 == host);
            if host != Host::Server(effect.server) && !is_known {
                effect.recovered.push((host, now));
            }
        }
    }

    pub(crate) fn on_fault(&mut self, now: MonoTime) {
        for effect in &mut self.effects {
            if effect.age == Age::Recovered {
                effect.age = Age::Superseded(now);
            }
        }
    }
}
