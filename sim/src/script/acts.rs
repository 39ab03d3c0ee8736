//! What can be done to a world: a table.
//!
//! A row says how an act is written, what it comes to, and which fault it is when it is told. All
//! else follows from that: reading, printing, which clients it names, and with `drawn` how the
//! fuzzer draws it. A further fault is a variant of [`Fault`] with its effect, and a row here. Not
//! here: how a [`Deed`] is done to a world (see `acting`), and what clients do (see `client_act`).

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

/// The clients of a run by their numbers.
pub type Names = SortedMap<ClientId, String>;

/// What an act comes to in a world, where sets of servers and names of clients mean somebody.
pub(super) enum Deed<'a> {
    /// A fault that hits each of these servers.
    Each(&'a Sids, Box<dyn Fn(ServerId) -> Fault + 'a>),
    /// One that also names servers.
    EachNaming(&'a Sids, &'a Sids, fn(ServerId, Named) -> Fault),
    /// One between each server of the first set and each of the second.
    Pairs(&'a Sids, &'a Sids, fn(Host, Host) -> Fault),
    /// One in a direction.
    Way(&'a Way, Box<dyn Fn(Host, Host) -> Fault + 'a>),
    /// A single one, if there are these servers.
    One(Fault, Vec<ServerId>),
    /// Nothing: so many microseconds pass.
    Wait(u64),
    /// Everything passes again, and no rule for messages is left.
    HealAll,
    /// Something happens to messages of a direction.
    Messages(Handling, &'a Way, &'a MessageKind),
    /// What is held flows again, in one direction or everywhere.
    Release(Option<&'a Way>),
    /// All connections between two hosts are reset.
    Reset(&'a HostName, &'a HostName),
    /// All connections between a leader and its learners are reset.
    ResetQuorum,
    /// Servers crash in the middle of what they write.
    Tear(&'a Sids),
    /// A fault that hits a client.
    Client(&'a ClientName, fn(ClientId) -> Fault),
}

/// A row of the table, for who offers its act: the page makes a form of it.
#[derive(Clone, Copy, Debug)]
pub struct Form {
    /// Its variant of [`Act`].
    pub name: &'static str,
    /// The word that its line begins with.
    pub word: &'static str,
    /// Of each argument: the word before it, if any, its name and its type.
    pub args: &'static [[&'static str; 3]],
}

/// What happens to messages of a kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Handling {
    /// All wait, those under way and those to come.
    Hold,
    /// One is lost: the oldest under way, else the next that is sent.
    Lose,
    /// The oldest under way arrives twice.
    Duplicate,
    /// The oldest under way arrives now.
    Deliver,
}

/// The table's grammar. Of a row, in this order:
/// * its word; in brackets what must follow it, if another row has the same word;
/// * the variant with its arguments, each perhaps behind a word of its own, and left out if it has
///   the usual value;
/// * `drawn`, what the fuzzer calls it, the most weight that it gets there, and the arguments that
///   the lot decides;
/// * what it comes to;
/// * `is`, the fault, and the arguments with which that one is told.
macro_rules! acts {
    ($lot:ident $names:ident $(
        $(#[doc = $doc:literal])+
        $word:literal $([$guard:path])? $variant:ident
        ($($($key:literal)? $arg:ident: $type:ty $(= $usual:expr)?),*)
        $(drawn $name:literal $most:literal $draw:tt)?
        { $deed:expr }
        $(is $fault:pat => $back:tt)?;
    )*) => {
        /// What happens at once.
        #[derive(Clone, PartialEq, Eq, Debug)]
        pub enum Act {
            $($(#[doc = $doc])+ $variant($($type),*),)*
            /// A client does something.
            Client {
                /// Its name.
                client: String,
                /// What it does.
                op: ClientAct,
            },
            /// A Paxos process is asked for something.
            Paxos {
                /// The process.
                at: ServerId,
                /// What it shall do.
                ask: Ask,
            },
        }

        /// The words that acts begin with, those of two rows twice.
        const WORDS: &[&str] = &[$($word),*];

        /// All rows.
        pub const FORMS: &[Form] = &[$(Form {
            name: stringify!($variant),
            word: $word,
            args: &[$([concat!($($key)?), stringify!($arg), stringify!($type)]),*],
        }),*];

        /// The acts that the fuzzer draws, each with the most weight that it may get.
        pub(crate) const DRAWN: &[(&str, u64)] = &[$($(($name, $most),)?)*];

        /// The name in [`DRAWN`] of each row of [`FORMS`], or an empty one.
        #[cfg(test)]
        pub(crate) const DRAWN_AS: &[&str] = &[$(concat!($($name)?)),*];

        impl Act {
            /// Reads what follows the word; `None` if no act begins with it.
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

            /// Its word; a client and a Paxos process have none.
            fn word(&self) -> Option<&'static str> {
                match self {
                    $(Act::$variant(..) => Some($word),)*
                    Act::Client { .. } | Act::Paxos { .. } => None,
                }
            }

            /// What it comes to; `None` if somebody is asked for something.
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

            /// The act of [`DRAWN`] with this name, with what the lot decides; `None` if that
            /// makes no sense.
            pub(crate) fn draw(name: &str, $lot: &mut Lot<'_>) -> Option<Act> {
                match name {
                    $($($name => Some(Act::$variant $draw),)?)*
                    _ => None,
                }
            }

            /// The act that is this one fault, if a script can say it.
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
    /// Servers start from their disks.
    "start" Start(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::Start { server })) }
        is Fault::Start { server } => (Sids::one(server));
    /// Processes are killed, their connections close, and some of the unsynced writes survive.
    "crash" Crash(at: Sids, "keep" keep: Keep = Keep::NOTHING)
        { Deed::Each(at, Box::new(|server| Fault::Crash { server, keep: *keep })) }
        is Fault::Crash { server, keep } => (Sids::one(server), keep);
    /// Servers crash in the middle of a write, of which half reaches the disk.
    "tear" Tear(at: Sids)
        drawn "tear" 6 (Sids::one(lot.server))
        { Deed::Tear(at) };
    /// Machines lose their power: their connections stay silent.
    "power-off" PowerOff(at: Sids, "keep" keep: Keep = Keep::NOTHING)
        { Deed::Each(at, Box::new(|server| Fault::PowerOff { server, keep: *keep })) }
        is Fault::PowerOff { server, keep } => (Sids::one(server), keep);
    /// Machines lose their power during a sync, and with it the dirty sectors of this bit mask.
    "lose-sectors" LoseSectors(at: Sids, mask: u32, "after" syncs: u32 = 0)
        { Deed::Each(
            at,
            Box::new(|server| Fault::LoseSectors { server, mask: *mask, syncs: *syncs }),
        ) }
        is Fault::LoseSectors { server, mask, syncs } => (Sids::one(server), mask, syncs);
    /// Disks are lost.
    "wipe" Wipe(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::WipeDisk { server })) }
        is Fault::WipeDisk { server } => (Sids::one(server));
    /// Nothing passes in one direction.
    "cut" [is_way] CutOneWay(way: Way)
        drawn "cut-one-way" 4 (lot.way()?)
        { Deed::Way(way, Box::new(|from, to| Fault::CutOneWay { from, to })) }
        is Fault::CutOneWay { from, to } => (way(from, to, names));
    /// Nothing passes between two groups.
    "cut" Cut(these: Sids, "from" those: Sids)
        { Deed::Pairs(these, those, |a, b| Fault::Cut { a, b }) }
        is Fault::Cut { a: Host::Server(a), b: Host::Server(b) } => (Sids::one(a), Sids::one(b));
    /// Undoes all cuts and holds.
    "heal" [Tokens::is_done] HealAll()
        { Deed::HealAll }
        is Fault::HealAll => ();
    /// Undoes the cuts between two groups.
    "heal" Heal(these: Sids, "from" those: Sids)
        { Deed::Pairs(these, those, |a, b| Fault::Heal { a, b }) }
        is Fault::Heal { a: Host::Server(a), b: Host::Server(b) } => (Sids::one(a), Sids::one(b));
    /// Messages of this direction take this long from now on.
    "delay" Delay(way: Way, by: Duration)
        drawn "slow-way" 3 (lot.way()?, lot.delay())
        { Deed::Way(way, Box::new(|from, to| Fault::Delay { from, to, delay_us: by.0 })) }
        is Fault::Delay { from, to, delay_us } => (way(from, to, names), Duration(delay_us));
    /// Chance adds up to so much to the time of each message of this direction from now on.
    "jitter" Jitter(way: Way, most: Duration)
        drawn "jitter" 2 (lot.way()?, lot.delay())
        { Deed::Way(way, Box::new(|from, to| Fault::Jitter { from, to, jitter_us: most.0 })) }
        is Fault::Jitter { from, to, jitter_us } => (way(from, to, names), Duration(jitter_us));
    /// So many of a hundred packets of this direction are lost from now on.
    "lossy" Lossy(way: Way, lost: Percent)
        drawn "lossy" 2 (lot.way()?, lot.loss())
        { Deed::Way(way, Box::new(|from, to| Fault::Lossy { from, to, percent: lost.0 as u32 })) }
        is Fault::Lossy { from, to, percent } => (way(from, to, names), Within(percent as i32));
    /// Such messages wait from now on.
    "hold" Hold(way: Way, kind: MessageKind)
        { Deed::Messages(Handling::Hold, way, kind) };
    /// Ends all holds.
    "release" [Tokens::is_done] ReleaseAll()
        { Deed::Release(None) };
    /// Ends the holds of a direction.
    "release" Release(way: Way)
        { Deed::Release(Some(way)) };
    /// The next such message is lost, and its connection reset.
    "lose" Lose(way: Way, kind: MessageKind)
        { Deed::Messages(Handling::Lose, way, kind) };
    /// The oldest such datagram under way arrives twice.
    "duplicate" Duplicate(way: Way, kind: MessageKind)
        { Deed::Messages(Handling::Duplicate, way, kind) };
    /// Everything in this direction arrives twice from now on, until all is healed.
    "double" Double(way: Way)
        drawn "double" 3 (lot.way()?)
        { Deed::Way(way, Box::new(|from, to| Fault::Double { from, to })) }
        is Fault::Double { from, to } => (way(from, to, names));
    /// A vote reaches a server that bears another's address: whom it names with that one's last
    /// transaction, its round, its tag, and the challenge that it repeats.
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
    /// The connections between two hosts are reset.
    "reset" Reset(one: HostName, other: HostName)
        { Deed::Reset(one, other) };
    /// The oldest such message of a direction arrives now.
    "deliver" Deliver(way: Way, kind: MessageKind = MessageKind::Any)
        { Deed::Messages(Handling::Deliver, way, kind) };
    /// A sync takes this long from now on.
    "slow-disk" SlowDisk(at: Sids, sync: Duration)
        { Deed::Each(at, Box::new(|server| Fault::SlowDisk { server, sync_us: sync.0 })) }
        is Fault::SlowDisk { server, sync_us } => (Sids::one(server), Duration(sync_us));
    /// Reads of the transaction log do not return until all is healed.
    "hold-reads" HoldReads(at: Sids)
        drawn "hold-reads" 2 (Sids::one(lot.server))
        { Deed::Each(at, Box::new(|server| Fault::HoldReads { server })) }
        is Fault::HoldReads { server } => (Sids::one(server));
    /// The next sync fails.
    "fail-disk" FailDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::FailDisk { server })) }
        is Fault::FailDisk { server } => (Sids::one(server));
    /// So many bytes more fit on disks from now on.
    "fill-disk" FillDisk(at: Sids, left: u32 = 0)
        { Deed::Each(at, Box::new(|server| Fault::FillDisk { server, left: *left })) }
        is Fault::FillDisk { server, left } => (Sids::one(server), left);
    /// There is room on disks again.
    "free-disk" FreeDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::FreeDisk { server })) }
        is Fault::FreeDisk { server } => (Sids::one(server));
    /// A durable byte changes: of this, the one of this number, from 0.
    "flip-byte" FlipByte(at: Sids, of: Stored, "at" byte: u32 = FLIPPED_BYTE)
        { Deed::Each(at, Box::new(|server| Fault::FlipByte { server, of: *of, at: *byte })) }
        is Fault::FlipByte { server, of, at } => (Sids::one(server), of, at);
    /// What is durable is copied.
    "copy-disk" CopyDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::CopyDisk { server })) }
        is Fault::CopyDisk { server } => (Sids::one(server));
    /// Disks become what was copied.
    "restore-disk" RestoreDisk(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::RestoreDisk { server })) }
        is Fault::RestoreDisk { server } => (Sids::one(server));
    /// Processes stand still.
    "pause" Pause(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::Pause { host: Host::Server(server) })) }
        is Fault::Pause { host: Host::Server(server) } => (Sids::one(server));
    /// They go on.
    "resume" Resume(at: Sids)
        { Deed::Each(at, Box::new(|server| Fault::Resume { host: Host::Server(server) })) }
        is Fault::Resume { host: Host::Server(server) } => (Sids::one(server));
    /// Machines are told another number than theirs.
    "myid" Myid(at: Sids, "is" says: ServerId)
        { Deed::Each(at, Box::new(|server| Fault::Myid { server, says: *says })) }
        is Fault::Myid { server, says } => (Sids::one(server), says);
    /// Configurations name these servers from the next start on.
    "zoo-cfg" ZooCfg(at: Sids, "names" named: Sids)
        { Deed::EachNaming(at, named, |server, names| Fault::ZooCfg { server, names }) }
        is Fault::ZooCfg { server, names: named }
            => (Sids::one(server), Sids::List(named.iter().map(|sid| (sid, sid)).collect()));
    /// Wall clocks jump.
    "jump-clock" JumpClock(at: Sids, by: Jump)
        drawn "jump-clock" 1 (Sids::one(lot.server), lot.jump())
        { Deed::Each(at, Box::new(|server| Fault::JumpWallClock { server, by_ms: by.ms() })) }
        is Fault::JumpWallClock { server, by_ms } => (Sids::one(server), Jump::of_ms(by_ms));
    /// The clocks of timers run so many millionths fast from now on.
    "drift-clock" DriftClock(at: Sids, fast: Ppm)
        drawn "drift-clock" 1 (Sids::one(lot.server), lot.drift())
        { Deed::Each(at, Box::new(|server| Fault::DriftClock { server, ppm: fast.0 })) }
        is Fault::DriftClock { server, ppm } => (Sids::one(server), Within(ppm));
    /// A client stands still for longer than its session lasts, and then goes on.
    "oversleep" Oversleep(who: ClientName)
        drawn "oversleep" 1 (lot.client()?)
        { Deed::Client(who, |client| Fault::Oversleep { client }) }
        is Fault::Oversleep { client }
            => (ClientName(HostName::Client(client_name(client, names))));
    /// Every leader loses its learners, so that all servers elect again.
    "elect" Elect()
        drawn "elect" 1 ()
        { Deed::ResetQuorum };
    /// No more random trouble begins.
    "calm" Calm()
        { Deed::One(Fault::Trouble { seed: 0, every_us: 0, times: 0 }, Vec::new()) }
        is Fault::Trouble { times: 0, .. } => ();
    /// Servers crash, stand still and are cut off at random, each for a while.
    "trouble" Trouble("seed" seed: u32, "every" every: Duration, "times" times: Times)
        { Deed::One(
            Fault::Trouble { seed: *seed, every_us: every.0, times: times.0 as u32 },
            Vec::new(),
        ) }
        is Fault::Trouble { seed, every_us, times }
            => (seed, Duration(every_us), Within(times as i32));
    /// Time passes, but not past what is due next.
    "wait" Wait(by: Duration)
        { Deed::Wait(by.0) };
}

/// The words that acts begin with, for an error.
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
    /// The clients that it names.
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

    /// The act that is this one step, if there is one.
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

/// What a client is called: its name, or its number if it has none.
pub(crate) fn client_name(id: ClientId, names: &Names) -> String {
    names.get(&id).cloned().unwrap_or_else(|| Host::Client(id).to_string())
}
