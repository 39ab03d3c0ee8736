//! Converts between the current faults and the released ones.
//!
//! The released types have no blocked port. They encode one as a one-way partition from a reserved
//! client, whose name in traces and frames is `port:quorum` or `port:election`.

use super::conversions::conversions;
use super::released::fault::{Fault, FaultEffect};
use crate::ids::{ClientId, Host, PeerPort};
use crate::simulation::fault as current;

conversions! {
    enum Fault {
        Crash { server, keep },
        Start { server },
        WipeDisk { server },
        SlowDisk { server, sync_us },
        FailDisk { server },
        FillDisk { server, left },
        FreeDisk { server },
        FlipByte { server, of, at },
        Myid { server, says },
        ZooCfg { server, names },
        CopyDisk { server },
        RestoreDisk { server },
        Pause { host },
        Resume { host },
        Cut { a, b },
        CutOneWay { from, to },
        Heal { a, b },
        HealAll {},
        Lose { lane, seq },
        Forge { from, to, leader, zxid, round, tag, challenge },
        Reset { link },
        Hold { lane, seq },
        Release { lane },
        Delay { from, to, delay_us },
        Double { from, to },
        JumpWallClock { server, by_ms },
        DropClient { client },
        Duplicate { lane, seq },
        Jitter { from, to, jitter_us },
        Lossy { from, to, percent },
        Retime { lane, seq, in_us },
        DriftClock { server, ppm },
        Oversleep { client },
        Trouble { seed, every_us, times },
        PowerOff { server, keep },
        LoseSectors { server, mask, syncs },
        HoldReads { server },
        HealOneWay { from, to },
    }
    decode {
        Self::CutOneWay { from, to: Host::Server(server) }
            if let Some(port) = port_of(from) => current::Fault::BlockPort { server, port },
        Self::HealOneWay { from, to: Host::Server(server) }
            if let Some(port) = port_of(from) => current::Fault::UnblockPort { server, port },
    }
    encode {
        current::Fault::BlockPort { server, port } => {
            Self::CutOneWay { from: port_host(port), to: Host::Server(server) }
        }
        current::Fault::UnblockPort { server, port } => {
            Self::HealOneWay { from: port_host(port), to: Host::Server(server) }
        }
    }
}

conversions! {
    enum FaultEffect { Paused(host), Down(server), Blocked(from, to), }
    decode {
        Self::Blocked(from, Host::Server(server))
            if let Some(port) = port_of(from) => current::FaultEffect::PortBlocked(server, port),
    }
    encode {
        current::FaultEffect::PortBlocked(server, port) => {
            Self::Blocked(port_host(port), Host::Server(server))
        }
    }
}

/// The form of a fault in a trace, on which stored hashes depend.
pub(crate) mod stored_fault {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use super::super::conversions::Convert;
    use super::{Fault, Host, current, port_host};

    pub(crate) fn serialize<S: Serializer>(
        fault: &current::Fault,
        out: S,
    ) -> Result<S::Ok, S::Error> {
        let stored = match *fault {
            current::Fault::BlockPort { server, port } => {
                current::Fault::CutOneWay { from: port_host(port), to: Host::Server(server) }
            }
            current::Fault::UnblockPort { server, port } => {
                current::Fault::HealOneWay { from: port_host(port), to: Host::Server(server) }
            }
            other => other,
        };
        stored.serialize(out)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        input: D,
    ) -> Result<current::Fault, D::Error> {
        let stored = current::Fault::deserialize(input)?;
        Ok(Fault::from_current(stored).map_or(stored, Fault::into_current))
    }
}

impl Host {
    /// Returns the name of a host that exists only in the released encoding.
    pub(crate) fn reserved_name(self) -> Option<&'static str> {
        port_of(self).map(port_name)
    }

    pub(crate) fn from_reserved_name(name: &str) -> Option<Host> {
        port_named(name).map(port_host)
    }
}

/// No client can have one of these names.
pub(super) fn port_name(port: PeerPort) -> &'static str {
    match port {
        PeerPort::Quorum => "port:quorum",
        PeerPort::Election => "port:election",
    }
}

pub(super) fn port_named(name: &str) -> Option<PeerPort> {
    PeerPort::ALL.into_iter().find(|port| port_name(*port) == name)
}

/// Returns the host that stands for a port in traces and frames.
pub(crate) fn port_host(port: PeerPort) -> Host {
    Host::Client(ClientId(u32::MAX - port as u32))
}

fn port_of(host: Host) -> Option<PeerPort> {
    PeerPort::ALL.into_iter().find(|port| port_host(*port) == host)
}
