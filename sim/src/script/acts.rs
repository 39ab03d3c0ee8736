//! The table of script actions.
//!
//! Each row gives an action's syntax, its effect, and the fault that it is printed for. Parsing,
//! printing and random generation for the fuzzer are derived from the row. To add a fault, add a
//! variant of [`Fault`] with its effect, and a row here. `execute_action` applies the effects, and
//! `client_action` defines the client operations.

use std::fmt::{self, Display, Formatter};

use zablab_core::paxos::Ask;
use zablab_core::sorted::SortedMap;
use zablab_core::types::{ElectionEpoch, ServerId, Tag};

use super::FLIPPED_BYTE;
use super::args::{
    ClientName, Duration, HostName, Jump, MessageKind, Pair, Percent, Ppm, Quoted, ServerWay, Sids,
    Times, Way, Within,
};
use super::client_act::ClientAct;
use super::client_ops;
use super::error::ParseError;
use super::lex::Tokens;
use super::lot::Lot;
use super::phrases::{Arg, is_way};
use crate::fault::{Fault, Keep, Named, Stored};
use crate::names::{ClientId, Host};
use crate::paxos;
use crate::step::Step;

/// The names of a run's clients, by id.
pub type Names = SortedMap<ClientId, String>;

/// The effect of an action, before its server sets and client names are resolved.
pub(super) enum Deed<'a> {
    /// Injects a fault into each server of the set.
    Each(&'a Sids, Box<dyn Fn(ServerId) -> Fault + 'a>),
    /// Injects a fault, parameterized by the second set, into each server of the first set.
    EachNaming(&'a Sids, &'a Sids, fn(ServerId, Named) -> Fault),
    /// Injects a fault between each server of the first set and each server of the second.
    Pairs(&'a Sids, &'a Sids, fn(Host, Host) -> Fault),
    /// Injects a fault into one direction of a link.
    Way(&'a Way, Box<dyn Fn(Host, Host) -> Fault + 'a>),
    /// Injects a single fault after checking that the listed servers exist.
    One(Fault, Vec<ServerId>),
    /// Advances the clock by this many microseconds.
    Wait(u64),
    /// Heals all network faults and clears the message rules.
    HealAll,
    /// Holds, drops, duplicates or delivers messages in one direction.
    Messages(Handling, &'a Way, &'a MessageKind),
    /// Releases held messages in one direction, or in all directions.
    Release(Option<&'a Way>),
    /// Resets all connections between two hosts.
    Reset(&'a HostName, &'a HostName),
    /// Resets all connections between a leader and its learners.
    ResetQuorum,
    /// Crashes servers in the middle of a disk write.
    Tear(&'a Sids),
    /// Injects a fault into a client.
    Client(&'a ClientName, fn(ClientId) -> Fault),
}

/// The syntax of one action, from which the page builds an input form.
#[derive(Clone, Copy, Debug)]
pub struct Form {
    /// The name of the [`Act`] variant.
    pub name: &'static str,
    /// The keyword that starts the line.
    pub word: &'static str,
    /// For each argument: its preceding keyword (or an empty string), its name and its type.
    pub args: &'static [[&'static str; 3]],
}

/// An operation on the messages that match a rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Handling {
    /// Holds all matching messages, both in flight and sent later.
    Hold,
    /// Drops the oldest matching message in flight, or else the next one sent.
    Lose,
    /// Duplicates the oldest matching message in flight.
    Duplicate,
    /// Delivers the oldest matching message in flight immediately.
    Deliver,
}

/// Generates the action type from a table. Each row contains, in order:
/// * the keyword, with a guard in brackets if another row has the same keyword;
/// * the variant and its arguments, each with an optional keyword and an optional default;
/// * optionally `drawn`: the fuzzer's name for it, its maximum weight and its random arguments;
/// * the effect;
/// * optionally `is`: a fault pattern and the arguments that the fault is printed with.
macro_rules! acts {
    ($lot:ident $names:ident $(
        $(#[doc = $doc:literal])+
        $word:literal $([$guard:path])? $variant:ident
        ($($($key:literal)? $arg:ident: $type:ty $(= $usual:expr)?),*)
        $(drawn $name:literal $most:literal $draw:tt)?
        { $deed:expr }
        $(is $fault:pat => $back:tt)?;
    )*) => {
        /// A script action: a fault, a client operation or a Paxos request.
        #[derive(Clone, PartialEq, Eq, Debug)]
        pub enum Act {
            $($(#[doc = $doc])+ $variant($($type),*),)*
            /// A client operation.
            Client {
                /// The client's name.
                client: String,
                /// The operation.
                op: ClientAct,
            },
            /// A request to a Paxos process.
            Paxos {
                /// The process id.
                at: ServerId,
                /// The request.
                ask: Ask,
            },
        }

        /// The keyword of each row, including duplicates.
        const WORDS: &[&str] = &[$($word),*];

        /// The syntax of every action in the table.
        pub const FORMS: &[Form] = &[$(Form {
            name: stringify!($variant),
            word: $word,
            args: &[$([concat!($($key)?), stringify!($arg), stringify!($type)]),*],
        }),*];

        /// The actions that the fuzzer generates, each with its maximum weight.
        pub(crate) const DRAWN: &[(&str, u64)] = &[$($(($name, $most),)?)*];

        /// The name in [`DRAWN`] for each row of [`FORMS`], or an empty string.
        #[cfg(test)]
        pub(crate) const DRAWN_AS: &[&str] = &[$(concat!($($name)?)),*];

        impl Act {
            /// Parses the arguments after `word`. Returns `None` if `word` is not an action.
            pub(super) fn read(
                word: &str,
                tokens: &mut Tokens,
            ) -> Result<Option<Act>, ParseError> {
                match word {
                    $($word $(if $guard(tokens))? => Ok(Some(Act::$variant(
                        $(read_arg::<$type>(tokens, &[$($key)?], [$($usual)?])?),*
                    ))),)*
                    _ => Ok(None),
                }
            }

            /// Returns the keyword, or `None` for client operations and Paxos requests.
            fn word(&self) -> Option<&'static str> {
                match self {
                    $(Act::$variant(..) => Some($word),)*
                    Act::Client { .. } | Act::Paxos { .. } => None,
                }
            }

            /// Returns the effect, or `None` for client operations and Paxos requests.
            pub(super) fn deed(&self) -> Option<Deed<'_>> {
                match self {
                    $(Act::$variant($($arg),*) => Some($deed),)*
                    Act::Client { .. } | Act::Paxos { .. } => None,
                }
            }

            fn hosts(&self) -> Vec<&HostName> {
                match self {
                    $(Act::$variant($($arg),*) => {
                        let hosts: &[Vec<&HostName>] = &[$($arg.hosts()),*];
                        hosts.concat()
                    })*
                    Act::Client { .. } | Act::Paxos { .. } => Vec::new(),
                }
            }

            fn write_args(&self, f: &mut Formatter<'_>) -> fmt::Result {
                match self {
                    $(Act::$variant($($arg),*) => {
                        $(write_arg(f, &[$($key)?], $arg, &[$($usual)?])?;)*
                        Ok(())
                    })*
                    Act::Client { .. } | Act::Paxos { .. } => Ok(()),
                }
            }

            /// Generates the [`DRAWN`] action `name` with random arguments, if it is applicable.
            pub(crate) fn draw(name: &str, $lot: &mut Lot<'_>) -> Option<Act> {
                match name {
                    $($($name => Some(Act::$variant $draw),)?)*
                    _ => None,
                }
            }

            /// Returns the action that injects exactly this fault, if there is one.
            pub(crate) fn of_fault(fault: Fault, $names: &Names) -> Option<Act> {
                let client = |client, op| Act::Client { client: client_name(client, $names), op };
                match fault {
                    $($($fault => Some(Act::$variant $back),)?)*
                    Fault::Pause { host: Host::Client(id) } => Some(client(id, ClientAct::Pause)),
                    Fault::Resume { host: Host::Client(id) } => Some(client(id, ClientAct::Resume)),
                    Fault::DropClient { client: id } => Some(client(id, ClientAct::Crash)),
                    _ => None,
                }
            }
        }
    };
}

acts! { lot names
    /// Starts servers from the state on their disks.
    "start" Start(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::Start { server })) }
        is Fault::Start { server } => (Sids::one(server));
    /// Kills server processes. Their connections close, and `keep` selects which unsynced writes
    /// survive.
    "crash" Crash(at: Sids, "keep" keep: Keep = Keep::NOTHING)
        { Deed::Each(at, Box::new(|server| Fault::Crash { server, keep: *keep })) }
        is Fault::Crash { server, keep } => (Sids::one(server), keep);
    /// Crashes servers in the middle of a write, so that only half of it reaches the disk.
    "torn-write" Tear(at: Sids)
        drawn "tear" 6 (Sids::one(lot.server))
        { Deed::Tear(at) };
    /// Powers machines off. Their connections go silent instead of closing.
    "power-off" PowerOff(at: Sids, "keep" keep: Keep = Keep::NOTHING)
        { Deed::Each(at, Box::new(|server| Fault::PowerOff { server, keep: *keep })) }
        is Fault::PowerOff { server, keep } => (Sids::one(server), keep);
    /// Powers machines off during an fsync, losing the dirty sectors selected by the bit mask.
    "lose-sectors" LoseSectors(at: Sids, mask: u32, "after" syncs: u32 = 0)
        { Deed::Each(
            at,
            Box::new(|server| Fault::LoseSectors { server, mask: *mask, syncs: *syncs }),
        ) }
        is Fault::LoseSectors { server, mask, syncs } => (Sids::one(server), mask, syncs);
    /// Erases the servers' disks.
    "wipe" Wipe(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::WipeDisk { server })) }
        is Fault::WipeDisk { server } => (Sids::one(server));
    /// Blocks traffic in one direction.
    "partition" [is_way] CutOneWay(way: Way)
        drawn "cut-one-way" 4 (lot.way()?)
        { Deed::Way(way, Box::new(|from, to| Fault::CutOneWay { from, to })) }
        is Fault::CutOneWay { from, to } => (way(from, to, names));
    /// Partitions two groups of servers from each other.
    "partition" Cut(these: Sids, "from" those: Sids)
        { Deed::Pairs(these, those, |a, b| Fault::Cut { a, b }) }
        is Fault::Cut { a: Host::Server(a), b: Host::Server(b) } => (Sids::one(a), Sids::one(b));
    /// Heals all partitions and releases all held messages.
    "heal" [Tokens::is_done] HealAll()
        { Deed::HealAll }
        is Fault::HealAll => ();
    /// Heals the partition between two groups of servers.
    "heal" Heal(these: Sids, "from" those: Sids)
        { Deed::Pairs(these, those, |a, b| Fault::Heal { a, b }) }
        is Fault::Heal { a: Host::Server(a), b: Host::Server(b) } => (Sids::one(a), Sids::one(b));
    /// Sets the message delay in one direction.
    "delay" Delay(way: Way, by: Duration)
        drawn "slow-way" 3 (lot.way()?, lot.delay())
        { Deed::Way(way, Box::new(|from, to| Fault::Delay { from, to, delay_us: by.0 })) }
        is Fault::Delay { from, to, delay_us } => (way(from, to, names), Duration(delay_us));
    /// Sets the maximum random delay added to each message in one direction.
    "jitter" Jitter(way: Way, most: Duration)
        drawn "jitter" 2 (lot.way()?, lot.delay())
        { Deed::Way(way, Box::new(|from, to| Fault::Jitter { from, to, jitter_us: most.0 })) }
        is Fault::Jitter { from, to, jitter_us } => (way(from, to, names), Duration(jitter_us));
    /// Sets the packet loss in one direction, in percent.
    "packet-loss" Lossy(way: Way, lost: Percent)
        drawn "lossy" 2 (lot.way()?, lot.loss())
        { Deed::Way(way, Box::new(|from, to| Fault::Lossy { from, to, percent: lost.0 as u32 })) }
        is Fault::Lossy { from, to, percent } => (way(from, to, names), Within(percent as i32));
    /// Holds matching messages until they are released.
    "hold" Hold(way: Way, kind: MessageKind)
        { Deed::Messages(Handling::Hold, way, kind) };
    /// Releases all held messages.
    "release" [Tokens::is_done] ReleaseAll()
        { Deed::Release(None) };
    /// Releases the held messages in one direction.
    "release" Release(way: Way)
        { Deed::Release(Some(way)) };
    /// Drops the next matching message and resets its connection.
    "drop" Lose(way: Way, kind: MessageKind)
        { Deed::Messages(Handling::Lose, way, kind) };
    /// Duplicates the oldest matching datagram in flight.
    "duplicate" Duplicate(way: Way, kind: MessageKind)
        { Deed::Messages(Handling::Duplicate, way, kind) };
    /// Duplicates every datagram in one direction until the network is healed.
    "duplicate-all" Double(way: Way)
        drawn "double" 3 (lot.way()?)
        { Deed::Way(way, Box::new(|from, to| Fault::Double { from, to })) }
        is Fault::Double { from, to } => (way(from, to, names));
    /// Delivers a vote with a spoofed sender address. The arguments are the proposed leader and its
    /// last zxid, the election round, the tag and the echoed challenge.
    "forge" Forge(
        way: ServerWay,
        "vote" leader: ServerId,
        zxid: Pair,
        "round" round: u64,
        "tag" tag: u64,
        "challenge" challenge: u64
    )
        { Deed::One(
            Fault::Forge {
                from: way.from,
                to: way.to,
                leader: *leader,
                zxid: zxid.0,
                round: ElectionEpoch(*round),
                tag: Tag(*tag),
                challenge: Tag(*challenge),
            },
            vec![way.from, way.to],
        ) }
        is Fault::Forge { from, to, leader, zxid, round, tag, challenge }
            => (ServerWay { from, to }, leader, Pair(zxid), round.0, tag.0, challenge.0);
    /// Resets the connections between two hosts.
    "reset" Reset(one: HostName, other: HostName)
        { Deed::Reset(one, other) };
    /// Delivers the oldest matching message in one direction immediately.
    "deliver" Deliver(way: Way, kind: MessageKind = MessageKind::Any)
        { Deed::Messages(Handling::Deliver, way, kind) };
    /// Sets the duration of an fsync.
    "slow-disk" SlowDisk(at: Sids, sync: Duration)
        { Deed::Each(at, Box::new(|server| Fault::SlowDisk { server, sync_us: sync.0 })) }
        is Fault::SlowDisk { server, sync_us } => (Sids::one(server), Duration(sync_us));
    /// Stalls reads of the transaction log until all faults are healed.
    "hold-reads" HoldReads(at: Sids)
        drawn "hold-reads" 2 (Sids::one(lot.server))
        { Deed::Each(at, Box::new(|server| Fault::HoldReads { server })) }
        is Fault::HoldReads { server } => (Sids::one(server));
    /// Makes the next fsync fail.
    "fail-disk" FailDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::FailDisk { server })) }
        is Fault::FailDisk { server } => (Sids::one(server));
    /// Limits the free disk space to this many bytes.
    "fill-disk" FillDisk(at: Sids, left: u32 = 0)
        { Deed::Each(at, Box::new(|server| Fault::FillDisk { server, left: *left })) }
        is Fault::FillDisk { server, left } => (Sids::one(server), left);
    /// Removes the limit on free disk space.
    "free-disk" FreeDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::FreeDisk { server })) }
        is Fault::FreeDisk { server } => (Sids::one(server));
    /// Corrupts one byte of stored data at the given offset.
    "flip-byte" FlipByte(at: Sids, of: Stored, "at" byte: u32 = FLIPPED_BYTE)
        { Deed::Each(at, Box::new(|server| Fault::FlipByte { server, of: *of, at: *byte })) }
        is Fault::FlipByte { server, of, at } => (Sids::one(server), of, at);
    /// Takes a backup of the durable disk contents.
    "backup-disk" CopyDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::CopyDisk { server })) }
        is Fault::CopyDisk { server } => (Sids::one(server));
    /// Restores disks from their backups.
    "restore-disk" RestoreDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::RestoreDisk { server })) }
        is Fault::RestoreDisk { server } => (Sids::one(server));
    /// Pauses server processes.
    "pause" Pause(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::Pause { host: Host::Server(server) })) }
        is Fault::Pause { host: Host::Server(server) } => (Sids::one(server));
    /// Resumes paused server processes.
    "resume" Resume(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::Resume { host: Host::Server(server) })) }
        is Fault::Resume { host: Host::Server(server) } => (Sids::one(server));
    /// Gives the servers a wrong `myid`.
    "myid" Myid(at: Sids, "is" says: ServerId)
        { Deed::Each(at, Box::new(|server| Fault::Myid { server, says: *says })) }
        is Fault::Myid { server, says } => (Sids::one(server), says);
    /// Sets the server list in `zoo.cfg`, effective from the next start.
    "zoo-cfg" ZooCfg(at: Sids, "names" named: Sids)
        { Deed::EachNaming(at, named, |server, names| Fault::ZooCfg { server, names }) }
        is Fault::ZooCfg { server, names: named }
            => (Sids::one(server), Sids::List(named.iter().map(|sid| (sid, sid)).collect()));
    /// Steps wall clocks forward or backward.
    "jump-clock" JumpClock(at: Sids, by: Jump)
        drawn "jump-clock" 1 (Sids::one(lot.server), lot.jump())
        { Deed::Each(at, Box::new(|server| Fault::JumpWallClock { server, by_ms: by.ms() })) }
        is Fault::JumpWallClock { server, by_ms } => (Sids::one(server), Jump::of_ms(by_ms));
    /// Sets the drift of monotonic clocks, in parts per million.
    "drift-clock" DriftClock(at: Sids, fast: Ppm)
        drawn "drift-clock" 1 (Sids::one(lot.server), lot.drift())
        { Deed::Each(at, Box::new(|server| Fault::DriftClock { server, ppm: fast.0 })) }
        is Fault::DriftClock { server, ppm } => (Sids::one(server), Within(ppm));
    /// Pauses a client for longer than its session timeout, then resumes it.
    "pause-until-expired" Oversleep(who: ClientName)
        drawn "oversleep" 1 (lot.client()?)
        { Deed::Client(who, |client| Fault::Oversleep { client }) }
        is Fault::Oversleep { client }
            => (ClientName(HostName::Client(client_name(client, names))));
    /// Forces a new election by resetting every leader's connections to its learners.
    "force-election" Elect()
        drawn "elect" 1 ()
        { Deed::ResetQuorum };
    /// Stops injecting random faults.
    "stop-chaos" Calm()
        { Deed::One(Fault::Trouble { seed: 0, every_us: 0, times: 0 }, Vec::new()) }
        is Fault::Trouble { times: 0, .. } => ();
    /// Injects random crashes, pauses and partitions, each for a limited time.
    "chaos" Trouble("seed" seed: u32, "every" every: Duration, "times" times: Times)
        { Deed::One(
            Fault::Trouble { seed: *seed, every_us: every.0, times: times.0 as u32 },
            Vec::new(),
        ) }
        is Fault::Trouble { seed, every_us, times }
            => (seed, Duration(every_us), Within(times as i32));
    /// Advances the clock, but not past the next scheduled step.
    "wait" Wait(by: Duration)
        { Deed::Wait(by.0) };
}

/// Returns all action keywords, for use in error messages.
pub(super) fn words() -> String {
    let mut words = WORDS.to_vec();
    words.dedup();
    words.join(" ")
}

fn read_arg<T: Arg>(
    tokens: &mut Tokens,
    key: &[&str],
    usual: impl IntoIterator<Item = T>,
) -> Result<T, ParseError> {
    if tokens.is_done()
        && let Some(usual) = usual.into_iter().next()
    {
        return Ok(usual);
    }
    key.iter().try_for_each(|key| tokens.keyword(key))?;
    T::read(tokens)
}

fn write_arg<T: Arg>(f: &mut Formatter<'_>, key: &[&str], arg: &T, usual: &[T]) -> fmt::Result {
    if usual.contains(arg) {
        return Ok(());
    }
    key.iter().try_for_each(|key| write!(f, " {key}"))?;
    write!(f, " {arg}")
}

impl Act {
    /// Returns the names of the clients that this action mentions.
    pub(crate) fn clients(&self) -> Vec<&str> {
        if let Act::Client { client, .. } = self {
            return vec![client];
        }
        let clients = self.hosts().into_iter().filter_map(|host| match host {
            HostName::Client(name) => Some(name.as_str()),
            HostName::Server(_) => None,
        });
        clients.collect()
    }

    /// Returns the action that produces exactly this step, if there is one.
    pub(crate) fn of_step(step: &Step, names: &Names) -> Option<Act> {
        match step {
            Step::Act { client, op } => {
                let (client, op) = (client_name(*client, names), client_ops::act_of(op)?);
                Some(Act::Client { client, op })
            }
            Step::Fault(fault) => Act::of_fault(*fault, names),
            Step::Wait { us } => Some(Act::Wait(Duration(*us))),
            Step::Ask { server, ask } => Some(Act::Paxos { at: *server, ask: (**ask).clone() }),
            _ => None,
        }
    }
}

impl Display for Act {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Act::Client { client, op } => write!(f, "{client}: {op}"),
            Act::Paxos { at, ask } => {
                write!(f, "{}: ", paxos::called(*at))?;
                match ask {
                    Ask::Propose { value } => write!(f, "propose {}", Quoted(value)),
                    Ask::Prepare { round: None, value } => write!(f, "prepare {}", Quoted(value)),
                    Ask::Prepare { round: Some(round), value } => {
                        write!(f, "prepare {round} {}", Quoted(value))
                    }
                    Ask::Accept => f.write_str("accept"),
                    Ask::Read => f.write_str("read"),
                }
            }
            _ => {
                f.write_str(self.word().unwrap_or_default())?;
                self.write_args(f)
            }
        }
    }
}

fn way(from: Host, to: Host, names: &Names) -> Way {
    let name = |host| match host {
        Host::Server(sid) => HostName::Server(sid),
        Host::Client(id) => HostName::Client(client_name(id, names)),
    };
    Way { from: name(from), to: name(to) }
}

/// Returns the client's name, or its id (such as `c1`) if it has no name.
pub(crate) fn client_name(id: ClientId, names: &Names) -> String {
    names.get(&id).cloned().unwrap_or_else(|| Host::Client(id).to_string())
}
