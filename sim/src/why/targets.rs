//! The hosts that an action of a run applies to.

use std::cmp::Ordering;

use zablab_core::sorted::{SortedMap, sort};
use zablab_core::types::ServerId;

use crate::script::syntax::ast::{Direction, HostName};
use crate::script::{Action, parse_server_name};
use crate::simulation::fault::Fault;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Some hosts, or both ends of some links. Each list is in ascending order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Targets {
    pub(super) hosts: Vec<Host>,
    /// The other ends, if the action applies to links.
    pub(super) others: Vec<Host>,
}

impl Targets {
    /// Returns the hosts that an action on messages names, or else those of the action's `steps`.
    pub(super) fn of_action(
        action: Option<&Action>,
        steps: &[Step],
        clients: &SortedMap<String, ClientId>,
    ) -> Targets {
        let host = |name: &HostName| match name {
            HostName::Server(sid) => Host::Server(*sid),
            HostName::Client(name) => match clients.get(name) {
                Some(id) => Host::Client(*id),
                None => Host::Server(parse_server_name(name).unwrap_or(ServerId::NONE)),
            },
        };
        if let Some(
            Action::Hold(Direction { from, to }, _)
            | Action::Drop(Direction { from, to }, _)
            | Action::Deliver(Direction { from, to }, _)
            | Action::Reset(from, to),
        ) = action
        {
            return Targets::new(host(from), Some(host(to)));
        }

        let mut targets = Targets::default();
        for step in steps {
            targets.extend(&Targets::of_step(step));
        }
        targets
    }

    pub(super) fn of_step(step: &Step) -> Targets {
        match step {
            Step::Act { client, .. } => Targets::new(Host::Client(*client), None),
            Step::Ask { server, .. } | Step::AskPhase { server, .. } => {
                Targets::new(Host::Server(*server), None)
            }
            _ => step.fault().map(Targets::of_fault).unwrap_or_default(),
        }
    }

    pub(super) fn of_fault(fault: Fault) -> Targets {
        // A client is cut off one direction at a time, and both count as the same link.
        if let Fault::PartitionOneWay { from: from @ Host::Server(_), to: to @ Host::Client(_) } =
            fault
        {
            return Targets::new(to, Some(from));
        }
        fault.hosts().map(|(host, other)| Targets::new(host, other)).unwrap_or_default()
    }

    /// Returns the ends of the connection that a step resets. `world` must still have it.
    pub(super) fn of_reset(step: &Step, world: &World) -> Option<Targets> {
        let Fault::Reset { link } = step.fault()? else { return None };
        let link = world.net().link(link)?;
        // Two servers have connections in both directions, which must be equal to be merged.
        let (one, other) = match (link.opener.host, link.acceptor.host) {
            (client @ Host::Client(_), server) => (client, server),
            (one, other) => (one.min(other), one.max(other)),
        };
        Some(Targets::new(one, Some(other)))
    }

    fn new(host: Host, other: Option<Host>) -> Targets {
        Targets { hosts: vec![host], others: Vec::from_iter(other) }
    }

    pub(super) fn is_link(&self) -> bool {
        !self.others.is_empty()
    }

    /// Returns the hosts that a fault hits. Of a partition, that is the smaller side.
    pub(super) fn affected(&self) -> Vec<Host> {
        match self.hosts.len().cmp(&self.others.len()) {
            _ if !self.is_link() => self.hosts.clone(),
            Ordering::Less => self.hosts.clone(),
            Ordering::Greater => self.others.clone(),
            Ordering::Equal => [&self.hosts[..], &self.others[..]].concat(),
        }
    }

    pub(super) fn extend(&mut self, other: &Targets) {
        for (own, added) in [(&mut self.hosts, &other.hosts), (&mut self.others, &other.others)] {
            own.extend_from_slice(added);
            sort(own);
            own.dedup();
        }
    }
}
