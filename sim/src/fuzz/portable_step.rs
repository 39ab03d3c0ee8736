//! Steps that can be repeated in a run that differs from their own.
//!
//! They identify a message by its route instead of its connection id, so they stay valid when an
//! earlier connection is removed.

use zablab_core::process::PortKind;
use zablab_core::types::ServerId;

use crate::simulation::fault::Fault;
use crate::simulation::ids::{HalfConnectionId, Host, LinkId, Side};
use crate::simulation::link::Link;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// A step that does not depend on connection ids or sequence numbers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum PortableStep {
    /// A step that refers to no message or connection.
    Plain(Step),
    /// An operation on a connection.
    RouteOp(Route, RouteOp),
    /// A [`Fault::LoseSectors`], which is a power failure if the server runs and otherwise damages
    /// synced data. It must not turn from one into the other.
    LoseSectors { fault: Fault, server: ServerId, is_up: bool },
}

/// One direction of a connection, identified by its endpoints.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Route {
    pub(super) opener: Host,
    pub(super) acceptor: Host,
    port: PortKind,
    datagrams: bool,
    to: Side,
    /// The number of newer connections with the same endpoints and port.
    newer_count: usize,
}

/// An operation on a route. A position is a 0-based index into the in-flight messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RouteOp {
    Deliver { position: usize },
    GiveUp,
    Drop { position: usize },
    Hold { position: usize },
    Duplicate { position: usize },
    Release,
    Reset,
}

impl Route {
    /// Returns the current route of a half-connection.
    fn from_half_connection(world: &World, lane: HalfConnectionId) -> Option<Route> {
        let link = world.net().link(lane.link)?;
        let mut route = Route {
            opener: link.opener.host,
            acceptor: link.acceptor.host,
            port: link.port,
            datagrams: link.datagrams,
            to: lane.to,
            newer_count: 0,
        };

        let later = world.net().links().filter(|(id, link)| *id > lane.link && route.matches(link));
        let newer_count = later.count();
        route.newer_count = newer_count;
        Some(route)
    }

    fn matches(&self, link: &Link) -> bool {
        (link.opener.host, link.acceptor.host, link.port, link.datagrams)
            == (self.opener, self.acceptor, self.port, self.datagrams)
    }

    /// Returns the connection that this route refers to, falling back to the oldest matching one.
    fn link<'w>(&self, world: &'w World) -> Option<(LinkId, &'w Link)> {
        let own = || world.net().links().filter(|(_, link)| self.matches(link));
        let last = own().count().checked_sub(1)?;
        own().nth(last.saturating_sub(self.newer_count))
    }

    fn involves(&self, host: Host) -> bool {
        self.opener == host || self.acceptor == host
    }
}

impl PortableStep {
    /// Converts a step, given the state of the world before it.
    pub(crate) fn from_step(world: &World, step: &Step) -> PortableStep {
        let on = |lane: HalfConnectionId, what: RouteOp| {
            Some(PortableStep::RouteOp(Route::from_half_connection(world, lane)?, what))
        };
        let position = |lane: HalfConnectionId, seq: u64| {
            let items = world.net().link(lane.link)?.in_flight(lane.to);
            items.into_iter().position(|item| item.seq == seq)
        };

        let portable =
            match *step {
                Step::Deliver { lane, seq } => {
                    position(lane, seq).and_then(|position| on(lane, RouteOp::Deliver { position }))
                }
                Step::GiveUp { lane } => on(lane, RouteOp::GiveUp),
                Step::Fault(fault) => match fault {
                    Fault::Drop { lane, seq } => position(lane, seq)
                        .and_then(|position| on(lane, RouteOp::Drop { position })),
                    Fault::Hold { lane, seq } => position(lane, seq)
                        .and_then(|position| on(lane, RouteOp::Hold { position })),
                    Fault::Duplicate { lane, seq } => position(lane, seq)
                        .and_then(|position| on(lane, RouteOp::Duplicate { position })),
                    Fault::Release { lane } => on(lane, RouteOp::Release),
                    Fault::Reset { link } => {
                        on(HalfConnectionId { link, to: Side::Acceptor }, RouteOp::Reset)
                    }
                    fault @ Fault::LoseSectors { server, .. } => {
                        let is_up = world.role(server).is_some();
                        Some(PortableStep::LoseSectors { fault, server, is_up })
                    }
                    _ => None,
                },
                _ => None,
            };
        portable.unwrap_or_else(|| PortableStep::Plain(step.clone()))
    }

    /// Resolves this to a concrete step. Returns `None` if the step is impossible in `world`.
    pub(crate) fn step(&self, world: &World) -> Option<Step> {
        let (route, what) = match self {
            PortableStep::Plain(step) if world.can_execute(step) => return Some(step.clone()),
            PortableStep::LoseSectors { fault, server, is_up }
                if world.role(*server).is_some() == *is_up =>
            {
                return Some(Step::from(*fault));
            }
            PortableStep::Plain(_) | PortableStep::LoseSectors { .. } => return None,
            PortableStep::RouteOp(route, what) => (route, what),
        };

        let (id, link) = route.link(world)?;
        let lane = HalfConnectionId { link: id, to: route.to };
        let seq = |position: usize| {
            let mut items = link.in_flight(route.to);
            items.nth(position).map(|item| item.seq)
        };

        let step = match *what {
            RouteOp::Deliver { position } => Step::Deliver { lane, seq: seq(position)? },
            RouteOp::GiveUp => Step::GiveUp { lane },
            RouteOp::Drop { position } => Step::from(Fault::Drop { lane, seq: seq(position)? }),
            RouteOp::Hold { position } => Step::from(Fault::Hold { lane, seq: seq(position)? }),
            RouteOp::Duplicate { position } => {
                Step::from(Fault::Duplicate { lane, seq: seq(position)? })
            }
            RouteOp::Release => Step::from(Fault::Release { lane }),
            RouteOp::Reset => Step::from(Fault::Reset { link: id }),
        };
        if world.can_execute(&step) { Some(step) } else { None }
    }

    /// Returns true if the step involves `host`.
    pub(super) fn involves(&self, host: Host) -> bool {
        match self {
            PortableStep::RouteOp(route, _) => route.involves(host),
            PortableStep::LoseSectors { server, .. } => host == Host::Server(*server),
            PortableStep::Plain(step) => match step {
                Step::Tick { host: whose } => *whose == host,
                Step::CompleteIo { server } | Step::CompleteSnapshot { server } => {
                    host == Host::Server(*server)
                }
                Step::Act { client, .. } => host == Host::Client(*client),
                _ => match step.fault() {
                    Some(Fault::Partition { a, b }) => a == host || b == host,
                    Some(
                        Fault::Crash { server, .. }
                        | Fault::PowerOff { server, .. }
                        | Fault::Start { server }
                        | Fault::SlowDisk { server, .. }
                        | Fault::FailDisk { server },
                    ) => host == Host::Server(server),
                    _ => false,
                },
            },
        }
    }
}
