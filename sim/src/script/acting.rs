//! Executes script actions by translating them into simulator steps.
//!
//! The `actions` module defines the actions, and [`crate::world`] applies the steps.

use std::sync::Arc;

use zablab_core::process::PortKind;
use zablab_core::sorted::SortedMap;
use zablab_core::types::ServerId;

use super::SESSION_TIMEOUT_MS;
use super::acts::{Act, Deed, Handling};
use super::args::{HostName, Sids, Way};
use super::client_act::ClientAct;
use super::client_ops;
use super::failure::{Failure, check_length};
use super::predicate::servers_of;
use super::rules::{MessageRules, Rule, lanes};
use crate::fault::{Fault, Named};
use crate::link::Link;
use crate::names::{ClientId, Host, LaneId};
use crate::op::ClientOp;
use crate::step::Step;
use crate::world::World;

/// A simulation that actions can be executed on: a world, its clients and its message rules.
pub(crate) trait Actor {
    /// Returns the current world.
    fn world(&self) -> &World;
    /// Returns the client ids by name.
    fn clients(&self) -> &SortedMap<String, ClientId>;
    /// Returns the rules for holding and dropping messages.
    fn rules(&mut self) -> &mut MessageRules;
    /// Applies a step, followed by the steps that the message rules trigger.
    fn apply(&mut self, step: &Step);
}

/// Executes an action on `actor`.
pub(crate) fn carry_out(actor: &mut dyn Actor, act: &Act) -> Result<(), Failure> {
    Acting { actor }.act(act)
}

/// Returns the faults that an action would inject, without injecting them. Clients are named by id,
/// as in `c1`.
pub(crate) fn faults_of(act: &Act, world: &World) -> Result<Vec<Fault>, Failure> {
    let clients = world.clients().map(|(id, _)| (Host::Client(id).to_string(), id)).collect();
    let rules = MessageRules::default();
    let mut plan = Planning { world, clients, rules, faults: Vec::new() };
    carry_out(&mut plan, act)?;
    Ok(plan.faults)
}

/// An action target that records faults instead of injecting them.
struct Planning<'a> {
    world: &'a World,
    clients: SortedMap<String, ClientId>,
    rules: MessageRules,
    faults: Vec<Fault>,
}

impl Actor for Planning<'_> {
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

struct Acting<'a> {
    actor: &'a mut dyn Actor,
}

impl Acting<'_> {
    fn act(&mut self, act: &Act) -> Result<(), Failure> {
        match (act, act.deed()) {
            (_, Some(deed)) => self.deed(deed),
            (Act::Client { client, op }, None) => self.client_act(client, op),
            (Act::Paxos { at, ask }, None) => {
                self.check(&[*at])?;
                self.actor.apply(&Step::Ask { server: *at, ask: Arc::new(ask.clone()) });
                Ok(())
            }
            (_, None) => Ok(()),
        }
    }

    fn deed(&mut self, deed: Deed) -> Result<(), Failure> {
        match deed {
            Deed::Each(at, fault) => {
                for sid in self.servers(at)? {
                    check_length(self.actor.world())?;
                    self.fault(fault(sid));
                }
            }
            Deed::EachNaming(at, names, fault) => {
                let names: Named = self.servers(names)?.into_iter().collect();
                return self.deed(Deed::Each(at, Box::new(|server| fault(server, names))));
            }
            Deed::Pairs(these, those, fault) => {
                let (these, those) = (self.servers(these)?, self.servers(those)?);
                for (a, b) in these.iter().flat_map(|a| those.iter().map(move |b| (*a, *b))) {
                    if a != b {
                        self.fault(fault(Host::Server(a), Host::Server(b)));
                    }
                }
            }
            Deed::Way(way, fault) => {
                let (from, to) = self.ends(way)?;
                self.fault(fault(from, to));
            }
            Deed::One(fault, servers) => {
                self.check(&servers)?;
                self.fault(fault);
            }
            Deed::Wait(us) => self.actor.apply(&Step::Wait { us }),
            Deed::HealAll => {
                *self.actor.rules() = MessageRules::default();
                self.fault(Fault::HealAll);
            }
            Deed::Messages(handling, way, kind) => {
                let (from, to) = self.ends(way)?;
                return self.handle(handling, Rule { from, to, kind: kind.clone() });
            }
            Deed::Release(None) => {
                self.actor.rules().hold.clear();
                self.release(|_, _| true);
            }
            Deed::Release(Some(way)) => {
                let ends = self.ends(way)?;
                self.actor.rules().hold.retain(|rule| (rule.from, rule.to) != ends);
                self.release(|from, to| (from, to) == ends);
            }
            Deed::Reset(one, other) => {
                let ends = (self.host(one)?, self.host(other)?);
                self.reset(&|link| {
                    let (opener, acceptor) = (link.opener.host, link.acceptor.host);
                    (opener, acceptor) == ends || (acceptor, opener) == ends
                });
            }
            Deed::ResetQuorum => self.reset(&|link| link.port == PortKind::Quorum),
            Deed::Tear(at) => return self.tear(at),
            Deed::Client(who, fault) => self.fault(fault(self.client(&who.to_string())?)),
        }
        Ok(())
    }

    fn reset(&mut self, those: &dyn Fn(&Link) -> bool) {
        let links = self.actor.world().net().links().filter(|(_, link)| those(link));
        let links: Vec<_> = links.map(|(id, _)| id).collect();
        links.into_iter().for_each(|link| self.fault(Fault::Reset { link }));
    }

    fn tear(&mut self, at: &Sids) -> Result<(), Failure> {
        for server in self.servers(at)? {
            let keep = self.actor.world().node(server).and_then(|node| node.disk().tearing());
            self.fault(Fault::Crash { server, keep: keep.ok_or(Failure::NoWrite)? });
        }
        Ok(())
    }

    fn fault(&mut self, fault: Fault) {
        self.actor.apply(&Step::Fault(fault));
    }

    fn servers(&self, at: &Sids) -> Result<Vec<ServerId>, Failure> {
        let servers = servers_of(self.actor.world(), at);
        self.check(&servers).map(|()| servers)
    }

    /// Checks that all of `servers` exist.
    fn check(&self, servers: &[ServerId]) -> Result<(), Failure> {
        match servers.iter().find(|sid| self.actor.world().node(**sid).is_none()) {
            Some(sid) => Err(Failure::Unknown { name: format!("server {sid}") }),
            None => Ok(()),
        }
    }

    fn host(&self, name: &HostName) -> Result<Host, Failure> {
        match name {
            HostName::Server(sid) => self.check(&[*sid]).map(|()| Host::Server(*sid)),
            HostName::Client(name) => self.client(name).map(Host::Client),
        }
    }

    fn client(&self, name: &str) -> Result<ClientId, Failure> {
        let unknown = || Failure::Unknown { name: format!("client {name}") };
        self.actor.clients().get(name).copied().ok_or_else(unknown)
    }

    fn ends(&self, way: &Way) -> Result<(Host, Host), Failure> {
        Ok((self.host(&way.from)?, self.host(&way.to)?))
    }

    fn handle(&mut self, handling: Handling, rule: Rule) -> Result<(), Failure> {
        match handling {
            Handling::Hold => self.hold(rule),
            Handling::Lose => self.lose(rule),
            Handling::Duplicate => {
                let oldest = rule.under_way(self.actor.world()).next();
                let (lane, seq) = oldest.ok_or(Failure::NoMessage)?;
                self.fault(Fault::Duplicate { lane, seq });
            }
            Handling::Deliver => return self.deliver(&rule),
        }
        Ok(())
    }

    fn hold(&mut self, rule: Rule) {
        let under_way = rule.under_way_all(self.actor.world());
        self.actor.rules().hold.push(rule);
        for (lane, seq) in under_way {
            self.fault(Fault::Hold { lane, seq });
        }
    }

    fn release(&mut self, those: impl Fn(Host, Host) -> bool) {
        let held = lanes(self.actor.world()).filter(|(lane, link)| {
            let way = (link.end(lane.to.other()).host, link.end(lane.to).host);
            link.holds_anything(lane.to) && those(way.0, way.1)
        });
        let held: Vec<LaneId> = held.map(|(lane, _)| lane).collect();
        for lane in held {
            self.fault(Fault::Release { lane });
        }
    }

    fn lose(&mut self, rule: Rule) {
        let oldest = rule.under_way(self.actor.world()).next();
        match oldest {
            None => self.actor.rules().lose.push(rule),
            Some((lane, seq)) if self.actor.world().net().is_for_datagrams(lane) => {
                self.fault(Fault::Lose { lane, seq });
            }
            Some((lane, seq)) => {
                self.fault(Fault::Lose { lane, seq });
                // The held messages were dropped with the connection; let the reset through.
                self.fault(Fault::Release { lane });
            }
        }
    }

    fn deliver(&mut self, rule: &Rule) -> Result<(), Failure> {
        let world = self.actor.world();
        let ready = world.agenda().iter().map(|entry| entry.step()).find(|step| {
            let Step::Deliver { lane, seq } = step else { return false };
            let Some(link) = world.net().link(lane.link) else { return false };
            // Only the first message of a connection is in the event queue.
            let ready = link.in_flight(lane.to).find(|item| item.seq == *seq);
            ready.is_some_and(|item| rule.means(link, lane.to, item))
        });
        let step = ready.ok_or(Failure::NoMessage)?;
        self.actor.apply(&step);
        Ok(())
    }

    fn client_act(&mut self, name: &str, act: &ClientAct) -> Result<(), Failure> {
        let client = self.client(name)?;
        match act {
            ClientAct::Crash => self.fault(Fault::DropClient { client }),
            ClientAct::Pause => self.fault(Fault::Pause { host: Host::Client(client) }),
            ClientAct::Resume => self.fault(Fault::Resume { host: Host::Client(client) }),
            ClientAct::Connect { to, timeout_us, read_only } => {
                let timeout_ms = timeout_us.map_or(SESSION_TIMEOUT_MS, |us| (us / 1000) as u32);
                let (servers, read_only) = (self.servers(to)?, *read_only);
                let op = Arc::new(ClientOp::Connect { servers, timeout_ms, read_only });
                self.actor.apply(&Step::Act { client, op });
            }
            act => {
                let Some((op, times)) = client_ops::op_of(act) else { return Ok(()) };
                let op = Arc::new(op);
                for _ in 0..times {
                    check_length(self.actor.world())?;
                    self.actor.apply(&Step::Act { client, op: Arc::clone(&op) });
                }
            }
        }
        Ok(())
    }
}
