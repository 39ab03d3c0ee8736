//! Converts between the current actions and the released ones.
//!
//! The released type has no action on a port, or on the links of a client. It encodes these as
//! one-way partitions. The sender is the port or the client, and the receiver's name holds the
//! servers in script syntax.

use super::conversions::conversions;
use super::released::actions::Action;
use crate::script::ast::{Direction, HostName, ServerSelector};
use crate::script::parsing::lexer::Tokens;
use crate::script::parsing::parse_args::server_set;
use crate::script::syntax::actions as current;
use crate::simulation::port_hosts::{port_name, port_named};

/// Begins the name that holds the servers. No client's name can.
const SERVERS_PREFIX: char = '*';

conversions! {
    enum Action {
        Start(at),
        Crash(at, keep),
        Tear(at),
        PowerOff(at, keep),
        LoseSectors(at, mask, syncs),
        Wipe(at),
        Cut(these, those),
        Isolate(at),
        HealAll(),
        Heal(these, those),
        Delay(way, by),
        Jitter(way, most),
        Lossy(way, lost),
        Hold(way, kind),
        ReleaseAll(),
        Release(way),
        Lose(way, kind),
        Duplicate(way, kind),
        Double(way),
        Forge(way, leader, zxid, round, tag, challenge),
        Reset(one, other),
        Deliver(way, kind),
        SlowDisk(at, sync),
        HoldReads(at),
        FailDisk(at),
        FillDisk(at, left),
        FreeDisk(at),
        FlipByte(at, of, byte),
        CopyDisk(at),
        RestoreDisk(at),
        Pause(at),
        Resume(at),
        Myid(at, says),
        ZooCfg(at, named),
        JumpClock(at, by),
        DriftClock(at, fast),
        Oversleep(who),
        Elect(),
        Calm(),
        Trouble(seed, every, times),
        Wait(by),
        Client { client, op },
        Paxos { at, ask },
        CutOneWay(way),
        HealOneWay(way),
    }
    decode {
        Self::CutOneWay(ref way)
            if let Some((name, servers)) = unpack(way) => match port_named(name) {
            Some(port) => current::Action::BlockPort(servers, port),
            None => current::Action::CutClient { client: name.to_owned(), servers },
        },
        Self::HealOneWay(ref way)
            if let Some((name, servers)) = unpack(way) => match port_named(name) {
            Some(port) => current::Action::UnblockPort(servers, port),
            None => current::Action::HealClient { client: name.to_owned(), servers },
        },
        Self::For(action, duration) => {
            current::Action::For(Box::new(action.into_current()), duration)
        }
    }
    encode {
        current::Action::BlockPort(at, port) => Self::CutOneWay(pack(port_name(port), &at)),
        current::Action::UnblockPort(at, port) => Self::HealOneWay(pack(port_name(port), &at)),
        current::Action::CutClient { client, servers } => Self::CutOneWay(pack(&client, &servers)),
        current::Action::HealClient { client, servers } => {
            Self::HealOneWay(pack(&client, &servers))
        }
        current::Action::For(action, duration) => {
            Self::For(Box::new(Self::from_current(*action)?), duration)
        }
    }
}

fn pack(sender: &str, servers: &ServerSelector) -> Direction {
    let to = HostName::Client(format!("{SERVERS_PREFIX}{servers}"));
    Direction { from: HostName::Client(sender.to_owned()), to }
}

/// Returns the arguments of [`pack`], or `None` for an ordinary direction.
fn unpack(direction: &Direction) -> Option<(&str, ServerSelector)> {
    let Direction { from: HostName::Client(sender), to: HostName::Client(name) } = direction else {
        return None;
    };
    let mut tokens = Tokens::new(1, name.strip_prefix(SERVERS_PREFIX)?).ok()?;
    Some((sender, server_set(&mut tokens).ok()?))
}
