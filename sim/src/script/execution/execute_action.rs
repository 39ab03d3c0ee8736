//! Executes script actions by translating them into simulator steps.
//!
//! The `actions` module defines the actions, and [`crate::simulation::world`] applies the steps.

use std::sync::Arc;

use zablab_core::process::PortKind;
use zablab_core::sorted::SortedMap;
use zablab_core::types::ServerId;

use super::failure::{Failure, check_run_limits};
use super::message_rules::{MessageRules, Rule};
use super::predicate::resolve_server_set;
use crate::script::SESSION_TIMEOUT_MS;
use crate::script::syntax::actions::{Action, ActionEffect, MessageOp};
use crate::script::syntax::args::{Direction, HostName, ServerSelector, parse_server_name};
use crate::script::syntax::client_action::ClientAction;
use crate::script::syntax::client_requests;
use crate::simulation::fault::{CrashOutcome, Fault, ServerSet};
use crate::simulation::ids::{ClientId, HalfConnectionId, Host};
use crate::simulation::link::Link;
use crate::simulation::op::ClientOp;
use crate::simulation::paxos::process_name;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// A simulation that actions can be executed on: a world, its clients and its message rules.
pub(crate) trait ActionTarget {
    /// Returns the current world.
    fn world(&self) -> &World;
    /// Returns the client ids by name.
    fn clients(&self) -> &SortedMap<String, ClientId>;
    /// Returns the rules for holding and dropping messages.
    fn rules(&mut self) -> &mut MessageRules;
    /// Applies a step, followed by the steps that the message rules trigger.
    fn apply(&mut self, step: &Step);
}

/// Executes an action on `target`.
pub(crate) fn execute_action(
    target: &mut dyn ActionTarget,
    action: &Action,
) -> Result<(), Failure> {
    Executor { target, duration_us: None }.execute(action)
}

/// Executes an action that was written for another run, and returns what was executed. A torn write
/// without a pending write becomes a crash, and an action on a missing message is skipped.
pub(crate) fn execute_if_possible(
    target: &mut dyn ActionTarget,
    action: &Action,
) -> Result<Option<Action>, Failure> {
    let action = match action {
        Action::TornWrite(at) if faults_of(action, target.world()).is_err() => {
            Action::Crash(at.clone(), CrashOutcome::NOTHING)
        }
        _ => action.clone(),
    };
    match execute_action(target, &action) {
        Err(Failure::NoMessage) => Ok(None),
        result => result.map(|()| Some(action)),
    }
}

/// Returns the faults that an action would inject, without injecting them. Clients are named by id,
/// as in `c1`.
pub(crate) fn faults_of(action: &Action, world: &World) -> Result<Vec<Fault>, Failure> {
    let clients = world.clients().map(|(id, _)| (Host::Client(id).to_string(), id)).collect();
    let rules = MessageRules::default();
    let mut plan = FaultRecorder { world, clients, rules, faults: Vec::new() };
    execute_action(&mut plan, action)?;
    Ok(plan.faults)
}

/// An action target that records faults instead of injecting them.
struct FaultRecorder<'a> {
    world: &'a World,
    clients: SortedMap<String, ClientId>,
    rules: MessageRules,
    faults: Vec<Fault>,
}

impl ActionTarget for FaultRecorder<'_> {
    fn world(&self) -> &World {
        self.world
    }

    fn clients(&self) -> &SortedMap<String, ClientId> {
        &self.clients
    }

    fn rules(&mut self) -> &mut MessageRules {
        &mut self.rules
    }

    fn apply(&mut self, step: &Step) {
        if let Step::Fault(fault) = step {
            self.faults.push(*fault);
        }
    }
}

struct Executor<'a> {
    target: &'a mut dyn ActionTarget,
    /// The duration of the faults that the action injects, if they are temporary.
    duration_us: Option<u64>,
}

impl Executor<'_> {
    fn execute(&mut self, action: &Action) -> Result<(), Failure> {
        match (action, action.effect()) {
            (Action::For(action, duration), _) => {
                self.duration_us = Some(duration.0);
                self.execute(action)
            }
            (_, Some(effect)) => self.apply_effect(effect),
            (Action::Client { client, op }, None) => self.execute_client_action(client, op),
            (Action::Paxos { at, ask }, None) => {
                self.check_servers(&[*at])?;
                self.target.apply(&Step::Ask { server: *at, ask: Arc::new(ask.clone()) });
                Ok(())
            }
            (Action::PaxosPhase { at, ask, to }, None) => {
                self.check_servers(&[*at])?;
                let to = self.acceptors(to)?;
                self.target.apply(&Step::AskPhase { server: *at, ask: Arc::new(ask.clone()), to });
                Ok(())
            }
            (_, None) => Ok(()),
        }
    }

    fn apply_effect(&mut self, effect: ActionEffect) -> Result<(), Failure> {
        match effect {
            ActionEffect::Each(at, inject) => {
                for sid in self.servers(at)? {
                    check_run_limits(self.target.world())?;
                    self.inject(inject(sid));
                }
            }
            ActionEffect::EachNaming(at, names, inject) => {
                let names: ServerSet = self.servers(names)?.into_iter().collect();
                return self.apply_effect(ActionEffect::Each(
                    at,
                    Box::new(|server| inject(server, names)),
                ));
            }
            ActionEffect::Pairs(these, those, inject) => {
                let these = self.servers(these)?;
                let those = self.servers(those)?;
                for (a, b) in these.iter().flat_map(|a| those.iter().map(move |b| (*a, *b))) {
                    if a != b {
                        self.inject(inject(Host::Server(a), Host::Server(b)));
                    }
                }
            }
            ActionEffect::Isolate(at) => {
                let these = self.servers(at)?;
                let all = self.servers(&ServerSelector::All)?;
                for a in these.iter().copied().map(Host::Server) {
                    for other in all.iter().filter(|other| !these.contains(other)) {
                        self.inject(Fault::Partition { a, b: Host::Server(*other) });
                    }
                }
            }
            ActionEffect::Way(direction, inject) => {
                let (from, to) = self.endpoints(direction)?;
                self.inject(inject(from, to));
            }
            ActionEffect::ClientLinks(client, servers, inject) => {
                let client = Host::Client(self.client(client)?);
                for server in self.servers(servers)?.into_iter().map(Host::Server) {
                    self.inject(inject(client, server));
                    self.inject(inject(server, client));
                }
            }
            ActionEffect::One(inject, servers) => {
                self.check_servers(&servers)?;
                self.inject(inject);
            }
            ActionEffect::Wait(us) => self.target.apply(&Step::Wait { us }),
            ActionEffect::HealAll => {
                *self.target.rules() = MessageRules::default();
                self.inject(Fault::HealAll);
            }
            ActionEffect::Messages(handling, direction, kind) => {
                let (from, to) = self.endpoints(direction)?;
                return self.handle_messages(handling, Rule { from, to, kind: kind.clone() });
            }
            ActionEffect::Release(None) => {
                self.target.rules().hold.clear();
                self.release(|_, _| true);
            }
            ActionEffect::Release(Some(direction)) => {
                let endpoints = self.endpoints(direction)?;
                self.target.rules().hold.retain(|rule| (rule.from, rule.to) != endpoints);
                self.release(|from, to| (from, to) == endpoints);
            }
            ActionEffect::Reset(one, other) => {
                let endpoints = (self.host(one)?, self.host(other)?);
                self.reset(&|link| {
                    let opener = link.opener.host;
                    let acceptor = link.acceptor.host;
                    (opener, acceptor) == endpoints || (acceptor, opener) == endpoints
                });
            }
            ActionEffect::ResetQuorum => self.reset(&|link| link.port == PortKind::Quorum),
            ActionEffect::TornWrite(at) => return self.inject_torn_write(at),
            ActionEffect::Client(who, inject) => {
                self.inject(inject(self.client(&who.to_string())?))
            }
        }
        Ok(())
    }

    fn reset(&mut self, those: &dyn Fn(&Link) -> bool) {
        let links = self.target.world().net().links().filter(|(_, link)| those(link));
        let links: Vec<_> = links.map(|(id, _)| id).collect();
        for link in links {
            self.inject(Fault::Reset { link });
        }
    }

    fn inject_torn_write(&mut self, at: &ServerSelector) -> Result<(), Failure> {
        for server in self.servers(at)? {
            let keep =
                self.target.world().node(server).and_then(|node| node.disk().torn_write_outcome());
            self.inject(Fault::Crash { server, keep: keep.ok_or(Failure::NoWrite)? });
        }
        Ok(())
    }

    fn inject(&mut self, fault: Fault) {
        self.target.apply(&Step::fault_for(fault, self.duration_us));
    }

    fn servers(&self, at: &ServerSelector) -> Result<Vec<ServerId>, Failure> {
        if let ServerSelector::Site(name) = at
            && !self.target.world().config().sites.contains(&name.0)
        {
            return Err(Failure::NoSite(name.clone()));
        }
        let servers = resolve_server_set(self.target.world(), at);
        self.check_servers(&servers).map(|()| servers)
    }

    /// Returns the acceptors in a set, which must have one. A list must name nothing else.
    fn acceptors(&self, at: &ServerSelector) -> Result<ServerSet, Failure> {
        let config = self.target.world().config();
        let is_acceptor = |sid: &ServerId| config.acceptors().any(|acceptor| acceptor == *sid);
        let (acceptors, others): (Vec<_>, Vec<_>) =
            self.servers(at)?.into_iter().partition(is_acceptor);
        if let (ServerSelector::List(_), Some(other)) = (at, others.first()) {
            return Err(Failure::Unknown { name: format!("acceptor {}", process_name(*other)) });
        }
        if acceptors.is_empty() {
            return Err(Failure::Unknown { name: format!("acceptor in {at}") });
        }
        Ok(acceptors.into_iter().collect())
    }

    /// Checks that all of `servers` exist.
    fn check_servers(&self, servers: &[ServerId]) -> Result<(), Failure> {
        match servers.iter().find(|sid| self.target.world().node(**sid).is_none()) {
            Some(sid) => Err(Failure::NoServer(*sid)),
            None => Ok(()),
        }
    }

    fn host(&self, name: &HostName) -> Result<Host, Failure> {
        match name {
            HostName::Server(sid) => self.check_servers(&[*sid]).map(|()| Host::Server(*sid)),
            HostName::Client(name) => match (self.client(name), parse_server_name(name)) {
                (Err(_), Some(sid)) => self.host(&HostName::Server(sid)),
                (client, _) => client.map(Host::Client),
            },
        }
    }

    fn client(&self, name: &str) -> Result<ClientId, Failure> {
        let unknown = || Failure::Unknown { name: format!("client {name}") };
        self.target.clients().get(name).copied().ok_or_else(unknown)
    }

    fn endpoints(&self, direction: &Direction) -> Result<(Host, Host), Failure> {
        Ok((self.host(&direction.from)?, self.host(&direction.to)?))
    }

    fn handle_messages(&mut self, handling: MessageOp, rule: Rule) -> Result<(), Failure> {
        match handling {
            MessageOp::Hold => self.hold(rule),
            MessageOp::Drop => self.drop_message(rule),
            MessageOp::Duplicate => {
                let oldest = rule.first_in_flight(self.target.world()).next();
                let (lane, seq) = oldest.ok_or(Failure::NoMessage)?;
                self.inject(Fault::Duplicate { lane, seq });
            }
            MessageOp::Deliver => return self.deliver(&rule),
        }
        Ok(())
    }

    fn hold(&mut self, rule: Rule) {
        let in_flight = rule.all_in_flight(self.target.world());
        self.target.rules().hold.push(rule);
        for (lane, seq) in in_flight {
            self.inject(Fault::Hold { lane, seq });
        }
    }

    fn release(&mut self, those: impl Fn(Host, Host) -> bool) {
        let held = self.target.world().net().half_connections().filter(|(lane, link)| {
            let direction = (link.end(lane.to.other()).host, link.end(lane.to).host);
            link.has_held_messages(lane.to) && those(direction.0, direction.1)
        });
        let held: Vec<HalfConnectionId> = held.map(|(lane, _)| lane).collect();
        for lane in held {
            self.inject(Fault::Release { lane });
        }
    }

    fn drop_message(&mut self, rule: Rule) {
        let oldest = rule.first_in_flight(self.target.world()).next();
        match oldest {
            None => self.target.rules().lose.push(rule),
            Some((lane, seq)) if self.target.world().net().carries_datagrams(lane) => {
                self.inject(Fault::Drop { lane, seq });
            }
            Some((lane, seq)) => {
                self.inject(Fault::Drop { lane, seq });
                // Release the hold so that the reset is delivered; the held messages were dropped
                // with the connection.
                self.inject(Fault::Release { lane });
            }
        }
    }

    fn deliver(&mut self, rule: &Rule) -> Result<(), Failure> {
        let world = self.target.world();
        let ready = world.event_queue().iter().map(Step::from).find(|step| {
            let Step::Deliver { lane, seq } = step else { return false };
            let Some(link) = world.net().link(lane.link) else { return false };
            // Only the first message of a connection is in the event queue.
            let ready = link.in_flight(lane.to).find(|item| item.seq == *seq);
            ready.is_some_and(|item| rule.matches(link, lane.to, item))
        });
        let step = ready.ok_or(Failure::NoMessage)?;
        self.target.apply(&step);
        Ok(())
    }

    fn execute_client_action(&mut self, name: &str, action: &ClientAction) -> Result<(), Failure> {
        let client = self.client(name)?;

        match action {
            ClientAction::Crash => self.inject(Fault::CrashClient { client }),
            ClientAction::Pause => self.inject(Fault::Pause { host: Host::Client(client) }),
            ClientAction::Resume => self.inject(Fault::Resume { host: Host::Client(client) }),
            ClientAction::Cli(_) | ClientAction::OnReconnect(_)
                if self.target.world().config().acceptors().next().is_some() =>
            {
                return Err(Failure::Unknown { name: "ZooKeeper server".to_owned() });
            }
            ClientAction::Connect { to, timeout_us, read_only } => {
                let timeout_ms = timeout_us.map_or(SESSION_TIMEOUT_MS, |us| (us / 1000) as u32);
                let servers = self.servers(to)?;
                let read_only = *read_only;
                let op = Arc::new(ClientOp::Connect { servers, timeout_ms, read_only });
                self.target.apply(&Step::Act { client, op });
            }
            action => {
                if let ClientAction::MoveTo(sid) = action {
                    self.check_servers(&[*sid])?;
                }
                let Some((op, times)) = client_requests::action_to_op(action) else {
                    return Ok(());
                };
                let op = Arc::new(op);
                for _ in 0..times {
                    check_run_limits(self.target.world())?;
                    self.target.apply(&Step::Act { client, op: Arc::clone(&op) });
                }
            }
        }
        Ok(())
    }
}
