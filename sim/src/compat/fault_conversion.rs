//! Converts between the current faults and the released ones.
//!
//! The released types have no blocked port. They encode one as traces do; see
//! [`crate::simulation::port_hosts`].

use super::conversions::conversions;
use super::released::fault::{Fault, FaultEffect};
use crate::ids::Host;
use crate::simulation::fault as current;
use crate::simulation::port_hosts::{port_host, port_of};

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
