//! Remembers when each kind of fault last hit each host and link.

use crate::simulation::fault::Fault;
use crate::simulation::ids::{Host, LinkId, PeerPort};
use crate::simulation::link::Net;
use crate::simulation::trace::{EventKind, TraceEvent};

/// The effects of faults that can keep hosts from working together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FaultKind {
    Down,
    Paused,
    SlowDisk,
    HeldReads,
    StalledRequests,
    WrongId,
    MemberList,
    BlockedPort(PeerPort),
    BlockedLink,
    SlowLink,
    LossyLink,
    HeldMessage,
    LostMessage,
    /// Any other lasting fault.
    Other,
}

/// A kind of fault, and the two ends of its link in ascending order. Both are equal for a host.
type FaultKey = (FaultKind, Host, Host);

/// The step of the last fault for each key.
#[derive(Clone, Debug, Default)]
pub(crate) struct PastFaults(Vec<(FaultKey, u64)>);

impl PastFaults {
    /// Returns the step of the last fault of a kind between two hosts, or on one if they are equal.
    pub(crate) fn last(&self, kind: FaultKind, a: Host, b: Host) -> Option<u64> {
        self.0.iter().find(|(key, _)| *key == (kind, a.min(b), a.max(b))).map(|(_, step)| *step)
    }

    /// Returns the step of the last fault on a host, its peer or their link. Without a peer, any
    /// server counts as one.
    pub(crate) fn last_between(&self, host: Host, peer: Option<Host>) -> Option<u64> {
        let is_end = |end: Host| {
            end == host || peer.map_or(matches!(end, Host::Server(_)), |peer| end == peer)
        };
        let is_match = |&&((kind, a, b), _): &&(FaultKey, u64)| {
            // A changed file has no effect on a running server.
            let is_dormant = matches!(kind, FaultKind::WrongId | FaultKind::MemberList);
            !is_dormant && is_end(a) && is_end(b) && (a == b || a == host || b == host)
        };
        self.0.iter().filter(is_match).map(|(_, step)| *step).max()
    }

    pub(super) fn on_event(&mut self, step: u64, event: &TraceEvent, net: &Net) {
        let key = match event.what {
            EventKind::FaultInjected(fault) => key_of(fault, net),
            EventKind::Crashed { .. }
            | EventKind::Stopped { .. }
            | EventKind::StartRefused { .. } => event.host.map(|it| (FaultKind::Down, it, it)),
            _ => None,
        };
        let Some(key) = key.map(|(kind, a, b)| (kind, a.min(b), a.max(b))) else { return };
        self.0.retain(|(other, _)| *other != key);
        self.0.push((key, step));
    }
}

fn key_of(fault: Fault, net: &Net) -> Option<FaultKey> {
    let on_server = |kind, sid| Some((kind, Host::Server(sid), Host::Server(sid)));
    let on_link =
        |kind, id: LinkId| net.link(id).map(|it| (kind, it.opener.host, it.acceptor.host));
    match fault {
        Fault::Pause { host } => Some((FaultKind::Paused, host, host)),
        Fault::PauseUntilExpired { client } => {
            key_of(Fault::Pause { host: Host::Client(client) }, net)
        }
        Fault::CrashClient { client } => {
            Some((FaultKind::Down, Host::Client(client), Host::Client(client)))
        }
        Fault::SlowDisk { server, .. } => on_server(FaultKind::SlowDisk, server),
        Fault::HoldReads { server } => on_server(FaultKind::HeldReads, server),
        Fault::StallRequests { server } => on_server(FaultKind::StalledRequests, server),
        Fault::Myid { server, .. } => on_server(FaultKind::WrongId, server),
        Fault::ZooCfg { server, .. } => on_server(FaultKind::MemberList, server),
        Fault::BlockPort { server, port } => on_server(FaultKind::BlockedPort(port), server),
        Fault::Partition { a, b }
        | Fault::PartitionOneWay { from: a, to: b }
        | Fault::Firewall { from: a, to: b } => Some((FaultKind::BlockedLink, a, b)),
        Fault::Delay { from, to, .. } | Fault::Jitter { from, to, .. } => {
            Some((FaultKind::SlowLink, from, to))
        }
        Fault::PacketLoss { from, to, .. } => Some((FaultKind::LossyLink, from, to)),
        Fault::Hold { lane, .. } => on_link(FaultKind::HeldMessage, lane.link),
        Fault::Retime { lane, .. } => on_link(FaultKind::SlowLink, lane.link),
        Fault::Drop { lane, .. } => on_link(FaultKind::LostMessage, lane.link),
        Fault::Reset { link } => on_link(FaultKind::LostMessage, link),
        _ if fault.lasts_until().is_some() => {
            let (host, other) = fault.hosts()?;
            Some((FaultKind::Other, host, other.unwrap_or(host)))
        }
        _ => None,
    }
}
