//! The table of script actions.
//!
//! Each row defines an action's syntax, its traits, its effect, and the fault that maps back to it.
//! Parsing, printing, random generation for the fuzzer and the page's list of faults are derived
//! from the row.
//! `execute_action` applies the effects, and `client_action` defines the client operations.

#[cfg(test)]
mod definitions;
pub(crate) mod traits;

use std::fmt::{self, Display, Formatter};

use zablab_core::paxos::PaxosCommand;
use zablab_core::sorted::SortedMap;
use zablab_core::types::{ElectionEpoch, ServerId, Tag};

#[cfg(test)]
use self::definitions::Listing;
use self::traits::{AUTOMATIC, ActionTraits, FAULT, REPAIR, TIMED_FAULT};
use super::args::{
    Bounded, ClientName, ClockJump, Direction, Duration, FaultCount, HostName, MessageKind, Pair,
    Percent, Ppm, Quoted, ServerDirection, ServerSelector, parse_server_name,
};
use super::client_action::ClientAction;
use super::client_requests;
use super::random_args::RandomArgs;
use crate::script::FLIPPED_BYTE;
use crate::script::parsing::error::{Expected, SyntaxError};
use crate::script::parsing::lexer::{Token, Tokens};
use crate::script::parsing::parse_args::{Arg, is_direction_next};
use crate::simulation::fault::{CorruptionTarget, CrashOutcome, Fault, ServerSet};
use crate::simulation::ids::{ClientId, Host, PeerPort};
use crate::simulation::paxos;
use crate::simulation::step::Step;

/// The names of a run's clients, by id.
pub type ClientNames = SortedMap<ClientId, String>;

/// The effect of an action, before its server sets and client names are resolved.
pub(crate) enum ActionEffect<'a> {
    /// Injects a fault into each server of the set.
    Each(&'a ServerSelector, Box<dyn Fn(ServerId) -> Fault + 'a>),
    /// Injects a fault, parameterized by the second set, into each server of the first set.
    EachNaming(&'a ServerSelector, &'a ServerSelector, fn(ServerId, ServerSet) -> Fault),
    /// Injects a fault between each server of the first set and each server of the second.
    Pairs(&'a ServerSelector, &'a ServerSelector, fn(Host, Host) -> Fault),
    /// Partitions the servers from all other servers.
    Isolate(&'a ServerSelector),
    /// Injects a fault into one direction of a link.
    Way(&'a Direction, Box<dyn Fn(Host, Host) -> Fault + 'a>),
    /// Injects a fault into both directions between a client and each server of the set.
    ClientLinks(&'a str, &'a ServerSelector, fn(Host, Host) -> Fault),
    /// Injects a single fault after checking that the listed servers exist.
    One(Fault, Vec<ServerId>),
    /// Advances the clock by this many microseconds.
    Wait(u64),
    /// Heals all network faults and clears the message rules.
    HealAll,
    /// Holds, drops, duplicates or delivers messages in one direction.
    Messages(MessageOp, &'a Direction, &'a MessageKind),
    /// Releases held messages in one direction, or in all directions.
    Release(Option<&'a Direction>),
    /// Resets all connections between two hosts.
    Reset(&'a HostName, &'a HostName),
    /// Resets all connections between a leader and its learners.
    ResetQuorum,
    /// Crashes servers in the middle of a disk write.
    TornWrite(&'a ServerSelector),
    /// Injects a fault into a client.
    Client(&'a ClientName, fn(ClientId) -> Fault),
}

/// The syntax of one action, from which the page builds an input form.
#[derive(Clone, Copy, Debug)]
pub struct ActionSyntax {
    /// The name of the action.
    pub name: &'static str,
    /// The keyword that starts the line.
    pub word: &'static str,
    /// For each argument: its preceding keyword (or an empty string), its name and its type.
    pub args: &'static [[&'static str; 3]],
}

/// An operation on the messages that match a rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum MessageOp {
    /// Holds all matching messages, both in flight and sent later.
    Hold,
    /// Drops the oldest matching message in flight, or else the next one sent.
    Drop,
    /// Duplicates the oldest matching message in flight.
    Duplicate,
    /// Delivers the oldest matching message in flight immediately.
    Deliver,
}

/// Generates the action type from a table. Each row contains, in order:
/// * the keyword, with a guard in brackets if another row has the same keyword;
/// * the variant and its arguments, each with an optional keyword and an optional default;
/// * its [`ActionTraits`];
/// * optionally `listed`: its group in the page's dialog, its place in that group and its icon,
///   then the state that its server must be in, what the run must have, and the initial values of
///   its numeric fields. `www/src/lab/actions/faults/catalog.ts` defines these words;
/// * optionally `caption` and `why`: the keys of its messages `step.KEY` and `why.KEY`, unless it
///   has an arm in the narration or in `why::wording`;
/// * optionally `drawn`: the fuzzer's name for it, its maximum weight and its random arguments;
/// * or `optional`: the same for a fault that the fuzzer injects only if it is asked for. A new
///   `drawn` row would change the schedule of every seed;
/// * optionally `part_of`: the fuzzer's faults that the keyword selects, if none has its name;
/// * the effect;
/// * optionally `is`: a fault pattern and the arguments that the fault is printed with.
macro_rules! acts {
    ($random:ident $names:ident $(
        $(#[doc = $doc:literal])+
        $word:literal $([$guard:path])? $variant:ident
        ($($($key:literal)? $arg:ident: $type:ty $(= $usual:expr)?),*)
        -> $traits:ident
        $(listed $group:literal $place:literal $icon:literal
            $(on $server:literal)?
            $(needs [$($need:literal),+])?
            $(initially [$($field:ident: $initial:literal),+])?
        )?
        $(caption $caption:literal)?
        $(why $why:literal)?
        $(drawn $name:literal $most:literal $draw:tt)?
        $(optional $optional_name:literal $optional_most:literal $optional_draw:tt)?
        $(part_of $faults:literal)?
        { $effect:expr }
        $(is $fault:pat => $back:tt)?;
    )*) => {
        /// A script action: a fault, a client operation or a Paxos request.
        #[derive(Clone, PartialEq, Eq, Debug)]
        #[allow(missing_docs, reason = "each variant describes its fields")]
        pub enum Action {
            $($(#[doc = $doc])+ $variant($($type),*),)*
            /// Blocks both directions between a client and some servers.
            PartitionClient { client: String, servers: ServerSelector },
            /// Unblocks both directions between a client and some servers.
            HealClient { client: String, servers: ServerSelector },
            /// A client operation.
            Client {
                /// The client's name.
                client: String,
                /// The operation.
                op: ClientAction,
            },
            /// A request to a Paxos process.
            Paxos {
                /// The process id.
                at: ServerId,
                /// The request.
                ask: PaxosCommand,
            },
            /// A fault that ends after this duration.
            For(Box<Action>, Duration),
            /// One phase of a Paxos proposer, with some of the acceptors.
            PaxosPhase {
                /// The proposer's id.
                at: ServerId,
                /// `Prepare` or `Accept`.
                ask: PaxosCommand,
                /// The acceptors that get the request.
                to: ServerSelector,
            },
        }

        /// The keyword of each row, including duplicates.
        const WORDS: &[&str] = &[$($word,)*];

        /// The syntax of every action in the table.
        pub const FORMS: &[ActionSyntax] = &[$(ActionSyntax {
            name: stringify!($variant),
            word: $word,
            args: &[$([concat!($($key)?), stringify!($arg), stringify!($type)]),*],
        },)*];

        /// The actions that the fuzzer generates, each with its maximum weight.
        pub(crate) const DRAWN: &[(&str, u64)] = &[$($(($name, $most),)?)*];

        /// The actions that the fuzzer generates only on request, each with its maximum weight.
        pub(crate) const OPTIONAL: &[(&str, u64)] = &[$($(($optional_name, $optional_most),)?)*];

        /// The keywords that the fuzzer injects only as part of other faults, each with a
        /// comma-separated list of those faults.
        pub(crate) const PART_OF: &[(&str, &str)] = &[$($(($word, $faults),)?)*];

        /// The fuzzer's name for each row of [`FORMS`], or an empty string if the fuzzer never
        /// generates it.
        #[cfg(test)]
        pub(crate) const DRAWN_AS: &[&str] = &[$(concat!($($name)? $($optional_name)?),)*];

        /// The traits of each row of [`FORMS`].
        pub(crate) const TRAITS: &[ActionTraits] = &[$($traits,)*];

        /// The caption's key for each row of [`FORMS`], or an empty string if it has none.
        pub(crate) const CAPTION_KEYS: &[&str] = &[$(concat!($($caption)?),)*];

        /// The same for the wording of a cause.
        const WHY_KEYS: &[&str] = &[$(concat!($($why)?),)*];

        /// The actions that the page's dialog lists.
        #[cfg(test)]
        const LISTINGS: &[Listing] = &[$($(Listing {
            name: stringify!($variant),
            group: $group,
            place: $place,
            icon: $icon,
            server: concat!($($server)?),
            needs: &[$($($need),+)?],
            initial_values: &[$($((stringify!($field), $initial)),+)?],
        },)?)*];

        impl Action {
            /// Parses the arguments after `word`. Returns `None` if `word` is not an action.
            pub(crate) fn read(
                word: &str,
                tokens: &mut Tokens,
            ) -> Result<Option<Action>, SyntaxError> {
                match word {
                    $($word $(if $guard(tokens))? => Ok(Some(Action::$variant(
                        $(read_arg::<$type>(tokens, &[$($key)?], [$($usual)?])?),*
                    ))),)*
                    _ => Ok(None),
                }
            }

            /// Returns the index of this action in [`FORMS`], if it is a row of the table.
            pub(crate) fn row(&self) -> Option<usize> {
                enum Row { $($variant,)* }
                match self {
                    $(Action::$variant(..) => Some(Row::$variant as usize),)*
                    _ => None,
                }
            }

            /// Returns the arguments of a row of the table, including those with default values.
            fn args(&self) -> Vec<&dyn Display> {
                match self {
                    $(Action::$variant($($arg),*) => vec![$($arg),*],)*
                    _ => Vec::new(),
                }
            }

            /// Returns the effect, or `None` for client operations and Paxos requests.
            pub(crate) fn effect(&self) -> Option<ActionEffect<'_>> {
                match self {
                    $(Action::$variant($($arg),*) => Some($effect),)*
                    Action::PartitionClient { client, servers } => Some(ActionEffect::ClientLinks(
                        client,
                        servers,
                        |from, to| Fault::PartitionOneWay { from, to },
                    )),
                    Action::HealClient { client, servers } => Some(ActionEffect::ClientLinks(
                        client,
                        servers,
                        |from, to| Fault::HealOneWay { from, to },
                    )),
                    Action::For(action, _) => action.effect(),
                    Action::Client { .. } | Action::Paxos { .. } | Action::PaxosPhase { .. } => {
                        None
                    }
                }
            }

            fn hosts(&self) -> Vec<&HostName> {
                match self {
                    $(Action::$variant($($arg),*) => {
                        let hosts: &[Vec<&HostName>] = &[$($arg.hosts()),*];
                        hosts.concat()
                    })*
                    _ => Vec::new(),
                }
            }

            fn write_args(&self, f: &mut Formatter<'_>) -> fmt::Result {
                match self {
                    $(Action::$variant($($arg),*) => {
                        $(write_arg(f, &[$($key)?], $arg, &[$($usual)?])?;)*
                        Ok(())
                    })*
                    _ => Ok(()),
                }
            }

            /// Generates the [`DRAWN`] or [`OPTIONAL`] action `name` with random arguments, if it
            /// is applicable.
            pub(crate) fn generate_random(
                name: &str,
                $random: &mut RandomArgs<'_>,
            ) -> Option<Action> {
                match name {
                    $($($name => Some(Action::$variant $draw),)?)*
                    $($($optional_name => Some(Action::$variant $optional_draw),)?)*
                    _ => None,
                }
            }

            /// Returns the action that injects exactly this fault, if there is one.
            pub(crate) fn from_fault(fault: Fault, $names: &ClientNames) -> Option<Action> {
                let client =
                    |client, op| Action::Client { client: client_name(client, $names), op };
                match fault {
                    $($($fault => Some(Action::$variant $back),)?)*
                    Fault::Pause { host: Host::Client(id) } =>
                        Some(client(id, ClientAction::Pause)),
                    Fault::Resume { host: Host::Client(id) } =>
                        Some(client(id, ClientAction::Resume)),
                    Fault::CrashClient { client: id } => Some(client(id, ClientAction::Crash)),
                    _ => None,
                }
            }
        }
    };
}

acts! { random names
    /// Starts servers from the state on their disks.
    "start" Start(at: ServerSelector) -> REPAIR
        listed "processes" 4 "restart" on "down"
        why "start"
        { ActionEffect::Each(at, Box::new(|server| Fault::Start { server })) }
        is Fault::Start { server } => (ServerSelector::one(server));
    /// Kills server processes. The servers' connections close, and `keep` selects which unsynced
    /// writes survive.
    "crash" Crash(at: ServerSelector, "keep" keep: CrashOutcome = CrashOutcome::NOTHING)
        -> TIMED_FAULT
        listed "processes" 1 "crash" on "up"
        { ActionEffect::Each(at, Box::new(|server| Fault::Crash { server, keep: *keep })) }
        is Fault::Crash { server, keep } => (ServerSelector::one(server), keep);
    /// Crashes servers in the middle of a write, so that only half of it reaches the disk.
    "torn-write" TornWrite(at: ServerSelector) -> FAULT
        listed "processes" 2 "crash" on "writing"
        drawn "tear" 6 (ServerSelector::one(random.server))
        { ActionEffect::TornWrite(at) };
    /// Powers machines off. The machines' connections stall instead of closing.
    "power-off" PowerOff(at: ServerSelector, "keep" keep: CrashOutcome = CrashOutcome::NOTHING)
        -> TIMED_FAULT
        listed "processes" 3 "crash" on "up"
        { ActionEffect::Each(at, Box::new(|server| Fault::PowerOff { server, keep: *keep })) }
        is Fault::PowerOff { server, keep } => (ServerSelector::one(server), keep);
    /// Powers machines off during an fsync, losing the dirty sectors selected by the bit mask.
    "lose-sectors" LoseSectors(at: ServerSelector, mask: u32, "after" syncs: u32 = 0) -> FAULT
        listed "disks" 3 "crash" on "writing" initially [mask: 1, syncs: 0]
        { ActionEffect::Each(
            at,
            Box::new(|server| Fault::LoseSectors { server, mask: *mask, syncs: *syncs }),
        ) }
        is Fault::LoseSectors { server, mask, syncs } => (ServerSelector::one(server), mask, syncs);
    /// Erases the servers' disks.
    "wipe" Wipe(at: ServerSelector) -> FAULT
        listed "disks" 8 "wipe" on "down"
        why "wipe"
        { ActionEffect::Each(at, Box::new(|server| Fault::Wipe { server })) }
        is Fault::Wipe { server } => (ServerSelector::one(server));
    /// Blocks the messages in one direction. The opposite direction keeps working.
    "partition" [is_direction_next] PartitionOneWay(way: Direction) -> TIMED_FAULT
        listed "links" 4 "cut"
        drawn "cut-one-way" 4 (random.direction()?)
        { ActionEffect::Way(way, Box::new(|from, to| Fault::PartitionOneWay { from, to })) }
        is Fault::PartitionOneWay { from, to } => (direction_between(from, to, names));
    /// Partitions two groups of servers from each other.
    "partition" Partition(these: ServerSelector, "from" those: ServerSelector) -> TIMED_FAULT
        listed "links" 1 "partition" needs ["peers"]
        { ActionEffect::Pairs(these, those, |a, b| Fault::Partition { a, b }) }
        is Fault::Partition { a: Host::Server(a), b: Host::Server(b) }
            => (ServerSelector::one(a), ServerSelector::one(b));
    /// Partitions servers from all other servers.
    "isolate" Isolate(at: ServerSelector) -> TIMED_FAULT
        listed "links" 2 "partition" needs ["peers"]
        part_of "partition"
        { ActionEffect::Isolate(at) };
    /// Unblocks traffic in one direction.
    "heal" [is_direction_next] HealOneWay(way: Direction) -> REPAIR
        listed "links" 11 "heal" needs ["blockedLink"]
        { ActionEffect::Way(way, Box::new(|from, to| Fault::HealOneWay { from, to })) }
        is Fault::HealOneWay { from, to } => (direction_between(from, to, names));
    /// Heals all partitions and releases all held messages.
    "heal" [Tokens::is_done] HealAll() -> REPAIR
        listed "links" 13 "heal" needs ["networkFault"]
        { ActionEffect::HealAll }
        is Fault::HealAll => ();
    /// Heals the partition between two groups of servers.
    "heal" Heal(these: ServerSelector, "from" those: ServerSelector) -> REPAIR
        listed "links" 10 "heal" needs ["blockedLink"]
        { ActionEffect::Pairs(these, those, |a, b| Fault::Heal { a, b }) }
        is Fault::Heal { a: Host::Server(a), b: Host::Server(b) }
            => (ServerSelector::one(a), ServerSelector::one(b));
    /// Sets the message delay in one direction.
    "delay" Delay(way: Direction, by: Duration) -> FAULT
        listed "links" 6 "slow" initially [by: 500]
        why "delay"
        drawn "slow-way" 3 (random.direction()?, random.delay())
        { ActionEffect::Way(way, Box::new(|from, to| Fault::Delay { from, to, delay_us: by.0 })) }
        is Fault::Delay { from, to, delay_us } =>
            (direction_between(from, to, names), Duration(delay_us));
    /// Sets the maximum random delay added to each message in one direction.
    "jitter" Jitter(way: Direction, most: Duration) -> FAULT
        listed "links" 7 "jitter" initially [most: 100]
        why "jitter"
        drawn "jitter" 2 (random.direction()?, random.delay())
        { ActionEffect::Way(way,
            Box::new(|from, to| Fault::Jitter { from, to, jitter_us: most.0 })) }
        is Fault::Jitter { from, to, jitter_us } =>
            (direction_between(from, to, names), Duration(jitter_us));
    /// Sets the packet loss in one direction, in percent.
    "packet-loss" PacketLoss(way: Direction, lost: Percent) -> FAULT
        listed "links" 8 "drop" initially [lost: 30]
        why "loss"
        drawn "lossy" 2 (random.direction()?, random.loss())
        { ActionEffect::Way(way,
            Box::new(|from, to| Fault::PacketLoss { from, to, percent: lost.0 as u32 })) }
        is Fault::PacketLoss { from, to, percent } =>
            (direction_between(from, to, names), Bounded(percent as i32));
    /// Holds matching messages until they are released.
    "hold" Hold(way: Direction, kind: MessageKind) -> FAULT
        listed "messages" 1 "hold"
        { ActionEffect::Messages(MessageOp::Hold, way, kind) };
    /// Releases all held messages.
    "release" [Tokens::is_done] ReleaseAll() -> REPAIR
        listed "messages" 3 "release"
        { ActionEffect::Release(None) };
    /// Releases the held messages in one direction.
    "release" Release(way: Direction) -> REPAIR
        listed "messages" 2 "release"
        { ActionEffect::Release(Some(way)) };
    /// Drops the next matching message and resets its connection.
    "drop" Drop(way: Direction, kind: MessageKind) -> FAULT
        listed "messages" 4 "drop"
        { ActionEffect::Messages(MessageOp::Drop, way, kind) };
    /// Duplicates the oldest matching datagram in flight.
    "duplicate" Duplicate(way: Direction, kind: MessageKind) -> FAULT
        listed "messages" 6 "copy" needs ["datagrams", "message"]
        { ActionEffect::Messages(MessageOp::Duplicate, way, kind) };
    /// Duplicates every datagram in one direction until the network is healed.
    "duplicate-all" DuplicateAll(way: Direction) -> FAULT
        listed "messages" 7 "copy" needs ["datagrams"]
        why "duplicateAll"
        drawn "double" 3 (random.direction()?)
        { ActionEffect::Way(way, Box::new(|from, to| Fault::DuplicateAll { from, to })) }
        is Fault::DuplicateAll { from, to } => (direction_between(from, to, names));
    /// Delivers a vote with a spoofed sender address. The arguments are the proposed leader and its
    /// last zxid, the election round, the tag and the echoed challenge.
    "forge" Forge(
        way: ServerDirection,
        "vote" leader: ServerId,
        zxid: Pair,
        "round" round: u64,
        "tag" tag: u64,
        "challenge" challenge: u64
    ) -> FAULT
        listed "messages" 8 "write" needs ["zookeeper", "datagrams"]
        { ActionEffect::One(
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
            => (ServerDirection { from, to }, leader, Pair(zxid), round.0, tag.0, challenge.0);
    /// Resets the connections between two hosts.
    "reset" Reset(one: HostName, other: HostName) -> FAULT
        listed "links" 9 "restart" needs ["zookeeper"]
        { ActionEffect::Reset(one, other) };
    /// Delivers the oldest matching message in one direction immediately.
    "deliver" Deliver(way: Direction, kind: MessageKind = MessageKind::Any) -> AUTOMATIC
        listed "messages" 5 "deliver" needs ["message"]
        { ActionEffect::Messages(MessageOp::Deliver, way, kind) };
    /// Sets the duration of an fsync.
    "slow-disk" SlowDisk(at: ServerSelector, sync: Duration) -> FAULT
        listed "disks" 1 "slow" initially [sync: 500]
        why "slowDisk"
        { ActionEffect::Each(at, Box::new(|server| Fault::SlowDisk { server, sync_us: sync.0 })) }
        is Fault::SlowDisk { server, sync_us } => (ServerSelector::one(server), Duration(sync_us));
    /// Stalls reads of the transaction log until all faults are healed.
    "hold-reads" HoldReads(at: ServerSelector) -> FAULT
        listed "disks" 2 "hold" needs ["zookeeper", "peers"]
        why "holdReads"
        drawn "hold-reads" 2 (ServerSelector::one(random.server))
        { ActionEffect::Each(at, Box::new(|server| Fault::HoldReads { server })) }
        is Fault::HoldReads { server } => (ServerSelector::one(server));
    /// Makes the next fsync fail.
    "fail-disk" FailDisk(at: ServerSelector) -> FAULT
        listed "disks" 4 "crash"
        why "failDisk"
        { ActionEffect::Each(at, Box::new(|server| Fault::FailDisk { server })) }
        is Fault::FailDisk { server } => (ServerSelector::one(server));
    /// Limits the free disk space to this many bytes.
    "fill-disk" FillDisk(at: ServerSelector, left: u32 = 0) -> FAULT
        listed "disks" 5 "disk" initially [left: 0]
        { ActionEffect::Each(at, Box::new(|server| Fault::FillDisk { server, left: *left })) }
        is Fault::FillDisk { server, left } => (ServerSelector::one(server), left);
    /// Removes the limit on free disk space.
    "free-disk" FreeDisk(at: ServerSelector) -> REPAIR
        listed "disks" 6 "disk" on "full"
        why "freeDisk"
        { ActionEffect::Each(at, Box::new(|server| Fault::FreeDisk { server })) }
        is Fault::FreeDisk { server } => (ServerSelector::one(server));
    /// Corrupts one byte of stored data at the given offset.
    "flip-byte" FlipByte(at: ServerSelector, of: CorruptionTarget, "at" byte: u32 = FLIPPED_BYTE)
        -> FAULT
        listed "disks" 7 "jitter" needs ["zookeeper"] initially [byte: 40]
        { ActionEffect::Each(at,
            Box::new(|server| Fault::FlipByte { server, of: *of, at: *byte })) }
        is Fault::FlipByte { server, of, at } => (ServerSelector::one(server), of, at);
    /// Takes a backup of the durable disk contents.
    "backup-disk" BackupDisk(at: ServerSelector) -> REPAIR
        listed "disks" 9 "copy"
        why "backup"
        part_of "mistakes"
        { ActionEffect::Each(at, Box::new(|server| Fault::BackupDisk { server })) }
        is Fault::BackupDisk { server } => (ServerSelector::one(server));
    /// Restores disks from their backups.
    "restore-disk" RestoreDisk(at: ServerSelector) -> FAULT
        listed "disks" 10 "undo" on "backedUp"
        why "restore"
        part_of "mistakes"
        { ActionEffect::Each(at, Box::new(|server| Fault::RestoreDisk { server })) }
        is Fault::RestoreDisk { server } => (ServerSelector::one(server));
    /// Pauses server processes.
    "pause" Pause(at: ServerSelector) -> TIMED_FAULT
        listed "processes" 5 "hold" on "running"
        { ActionEffect::Each(at, Box::new(|server| Fault::Pause { host: Host::Server(server) })) }
        is Fault::Pause { host: Host::Server(server) } => (ServerSelector::one(server));
    /// Resumes paused server processes.
    "resume" Resume(at: ServerSelector) -> REPAIR
        listed "processes" 6 "release" on "paused"
        { ActionEffect::Each(at, Box::new(|server| Fault::Resume { host: Host::Server(server) })) }
        is Fault::Resume { host: Host::Server(server) } => (ServerSelector::one(server));
    /// Gives the servers a wrong `myid`.
    "myid" Myid(at: ServerSelector, "is" says: ServerId) -> FAULT
        listed "ensemble" 4 "write" needs ["zookeeper", "peers"]
        why "myid"
        part_of "mistakes"
        { ActionEffect::Each(at, Box::new(|server| Fault::Myid { server, says: *says })) }
        is Fault::Myid { server, says } => (ServerSelector::one(server), says);
    /// Sets the server list in `zoo.cfg`, effective from the next start.
    "zoo-cfg" ZooCfg(at: ServerSelector, "names" named: ServerSelector) -> FAULT
        listed "ensemble" 5 "list" needs ["zookeeper", "peers"]
        { ActionEffect::EachNaming(at, named, |server, names| Fault::ZooCfg { server, names }) }
        is Fault::ZooCfg { server, names: named }
            => (ServerSelector::one(server),
                ServerSelector::List(named.iter().map(|sid| (sid, sid)).collect()));
    /// Steps wall clocks forward or backward.
    "jump-clock" JumpClock(at: ServerSelector, by: ClockJump) -> FAULT
        listed "clocks" 1 "clock" needs ["zookeeper"] initially [by: 600]
        drawn "jump-clock" 1 (ServerSelector::one(random.server), random.jump())
        { ActionEffect::Each(at,
            Box::new(|server| Fault::JumpWallClock { server, by_ms: by.ms() })) }
        is Fault::JumpWallClock { server, by_ms }
            => (ServerSelector::one(server), ClockJump::from_ms(by_ms));
    /// Sets the drift of monotonic clocks, in parts per million.
    "drift-clock" DriftClock(at: ServerSelector, fast: Ppm) -> FAULT
        listed "clocks" 2 "clock" initially [fast: 10]
        drawn "drift-clock" 1 (ServerSelector::one(random.server), random.drift())
        { ActionEffect::Each(at, Box::new(|server| Fault::DriftClock { server, ppm: fast.0 })) }
        is Fault::DriftClock { server, ppm } => (ServerSelector::one(server), Bounded(ppm));
    /// Pauses a client for longer than its session timeout, then resumes it.
    "pause-until-expired" PauseUntilExpired(who: ClientName) -> FAULT
        listed "processes" 9 "clock" needs ["zookeeper", "session"]
        drawn "oversleep" 1 (random.client()?)
        { ActionEffect::Client(who, |client| Fault::PauseUntilExpired { client }) }
        is Fault::PauseUntilExpired { client }
            => (ClientName(HostName::Client(client_name(client, names))));
    /// Forces a new election by resetting every leader's connections to its learners.
    "force-election" ForceElection() -> FAULT
        listed "ensemble" 1 "crown" needs ["zookeeper", "followers"]
        drawn "elect" 1 ()
        { ActionEffect::ResetQuorum };
    /// Stops injecting random faults.
    "stop-chaos" StopChaos() -> REPAIR
        listed "ensemble" 3 "check" needs ["randomFaults"]
        { ActionEffect::One(Fault::Chaos { seed: 0, every_us: 0, times: 0 }, Vec::new()) }
        is Fault::Chaos { times: 0, .. } => ();
    /// Injects random crashes, pauses and partitions, each for a limited time.
    "chaos" Chaos("seed" seed: u32, "every" every: Duration, "times" times: FaultCount) -> FAULT
        listed "ensemble" 2 "dice" initially [every: 10_000, times: 5]
        part_of "crash,pause,partition"
        { ActionEffect::One(
            Fault::Chaos { seed: *seed, every_us: every.0, times: times.0 as u32 },
            Vec::new(),
        ) }
        is Fault::Chaos { seed, every_us, times }
            => (seed, Duration(every_us), Bounded(times as i32));
    /// Advances the clock, but not past the next scheduled step.
    "wait" Wait(by: Duration) -> AUTOMATIC
        { ActionEffect::Wait(by.0) };
    /// Blocks the connections to a port of the servers.
    "block-port" BlockPort(at: ServerSelector, port: PeerPort) -> TIMED_FAULT
        listed "links" 5 "cut" needs ["zookeeper", "peers"]
        part_of "firewall"
        { ActionEffect::Each(at, Box::new(|server| Fault::BlockPort { server, port: *port })) }
        is Fault::BlockPort { server, port } => (ServerSelector::one(server), port);
    /// Unblocks the connections to a port of the servers.
    "unblock-port" UnblockPort(at: ServerSelector, port: PeerPort) -> REPAIR
        listed "links" 12 "heal" on "firewalled"
        { ActionEffect::Each(at, Box::new(|server| Fault::UnblockPort { server, port: *port })) }
        is Fault::UnblockPort { server, port } => (ServerSelector::one(server), port);
    /// Drops all packets in one direction, so that TCP stalls in both.
    "firewall" Firewall(way: Direction) -> TIMED_FAULT
        listed "links" 3 "cut"
        why "firewall"
        optional "one-way-firewall" 4 (random.direction()?)
        { ActionEffect::Way(way, Box::new(|from, to| Fault::Firewall { from, to })) }
        is Fault::Firewall { from, to } => (direction_between(from, to, names));
    /// Stalls a leader's request pipeline, while its heartbeats continue.
    "stall-requests" StallRequests(at: ServerSelector) -> TIMED_FAULT
        listed "processes" 7 "hold" on "leading" needs ["zookeeper", "peers"]
        caption "requests.stalled"
        why "stallRequests"
        optional "stall-requests" 6 (ServerSelector::one(random.server))
        { ActionEffect::Each(at, Box::new(|server| Fault::StallRequests { server })) }
        is Fault::StallRequests { server } => (ServerSelector::one(server));
    /// Resumes a leader's request pipeline.
    "resume-requests" ResumeRequests(at: ServerSelector) -> REPAIR
        listed "processes" 8 "release" on "affected" needs ["zookeeper", "peers"]
        caption "requests.resumed"
        why "resumeRequests"
        { ActionEffect::Each(at, Box::new(|server| Fault::ResumeRequests { server })) }
        is Fault::ResumeRequests { server } => (ServerSelector::one(server));
}

/// Returns all action keywords, for use in error messages.
pub(crate) fn keywords() -> String {
    let mut keywords = WORDS.to_vec();
    keywords.dedup();
    keywords.join(" ")
}

fn read_arg<T: Arg>(
    tokens: &mut Tokens,
    key: &[&str],
    default: impl IntoIterator<Item = T>,
) -> Result<T, SyntaxError> {
    let has_duration = matches!(tokens.peek(), Some(Token::Word(word)) if word == "for");
    if (tokens.is_done() || has_duration)
        && let Some(default) = default.into_iter().next()
    {
        return Ok(default);
    }
    key.iter().try_for_each(|key| tokens.keyword(key))?;
    T::read(tokens)
}

fn write_arg<T: Arg>(f: &mut Formatter<'_>, key: &[&str], arg: &T, default: &[T]) -> fmt::Result {
    if default.contains(arg) {
        return Ok(());
    }
    key.iter().try_for_each(|key| write!(f, " {key}"))?;
    write!(f, " {arg}")
}

impl Action {
    /// Parses an optional `for DURATION` after a fault that can end by itself.
    pub(crate) fn read_duration(self, tokens: &mut Tokens) -> Result<Action, SyntaxError> {
        if !self.traits().takes_duration || !tokens.take_word("for") {
            return Ok(self);
        }
        match Duration::read(tokens)? {
            Duration(0) => tokens.error_at_previous(Expected::PositiveDuration),
            duration => Ok(Action::For(Box::new(self), duration)),
        }
    }

    /// Returns the clients that this action creates if they do not exist. In a link, `S1` is a
    /// server unless a client has that name, and only an existing client can be partitioned.
    pub(crate) fn clients(&self) -> Vec<&str> {
        let mut names = self.client_names();
        match self {
            Action::For(action, _) => return action.clients(),
            Action::Client { .. } => {}
            Action::PartitionClient { .. } | Action::HealClient { .. } => names.clear(),
            _ => names.retain(|name| parse_server_name(name).is_none()),
        }
        names
    }

    /// Returns the names in this action that may refer to clients.
    pub(crate) fn client_names(&self) -> Vec<&str> {
        if let Action::For(action, _) = self {
            return action.client_names();
        }
        if let Action::Client { client, .. }
        | Action::PartitionClient { client, .. }
        | Action::HealClient { client, .. } = self
        {
            return vec![client];
        }
        let clients = self.hosts().into_iter().filter_map(|host| match host {
            HostName::Client(name) => Some(name.as_str()),
            HostName::Server(_) => None,
        });
        clients.collect()
    }

    /// Returns what follows the name of a client or a Paxos process, or else the whole action.
    pub(crate) fn command(&self) -> String {
        match self {
            Action::Client { op, .. } => op.to_string(),
            Action::Paxos { ask, .. } => match ask {
                PaxosCommand::Propose { value } | PaxosCommand::Prepare { round: None, value } => {
                    format!("{} {}", self.keyword(), Quoted(value))
                }
                PaxosCommand::Prepare { round: Some(round), value } => {
                    format!("{} {round} {}", self.keyword(), Quoted(value))
                }
                PaxosCommand::Accept | PaxosCommand::Read => self.keyword().to_owned(),
            },
            Action::PaxosPhase { at, ask, to } => {
                let request = Action::Paxos { at: *at, ask: ask.clone() }.command();
                format!("{request} to {}", to.as_paxos_names())
            }
            _ => self.to_string(),
        }
    }

    /// Returns the action that produces exactly this step, if there is one.
    pub(crate) fn from_step(step: &Step, names: &ClientNames) -> Option<Action> {
        match step {
            Step::Act { client, op } => {
                let client = client_name(*client, names);
                let op = client_requests::op_to_action(op)?;
                Some(Action::Client { client, op })
            }
            Step::Fault(fault) => Action::from_fault(*fault, names),
            Step::TemporaryFault { fault, us } => {
                Some(Action::For(Box::new(Action::from_fault(*fault, names)?), Duration(*us)))
            }
            Step::Wait { us } => Some(Action::Wait(Duration(*us))),
            Step::Ask { server, ask } => Some(Action::Paxos { at: *server, ask: (**ask).clone() }),
            Step::AskPhase { server, ask, to } => {
                let to = ServerSelector::List(to.iter().map(|sid| (sid, sid)).collect());
                Some(Action::PaxosPhase { at: *server, ask: (**ask).clone(), to })
            }
            _ => None,
        }
    }
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Action::Client { client, op } => write!(f, "{client}: {op}"),
            Action::For(action, duration) => write!(f, "{action} for {duration}"),
            Action::PartitionClient { client, servers: ServerSelector::All } => {
                write!(f, "isolate {client}")
            }
            Action::PartitionClient { client, servers } => {
                write!(f, "partition {client} from {servers}")
            }
            Action::HealClient { client, servers } => write!(f, "heal {client} from {servers}"),
            Action::Paxos { at, .. } | Action::PaxosPhase { at, .. } => {
                write!(f, "{}: {}", paxos::process_name(*at), self.command())
            }
            _ => {
                f.write_str(self.keyword())?;
                self.write_args(f)
            }
        }
    }
}

pub(crate) fn direction_between(from: Host, to: Host, names: &ClientNames) -> Direction {
    let name = |host| match host {
        Host::Server(sid) => HostName::Server(sid),
        Host::Client(id) => HostName::Client(client_name(id, names)),
    };
    Direction { from: name(from), to: name(to) }
}

/// Returns the client's name, or its id (such as `c1`) if it has no name.
pub(crate) fn client_name(id: ClientId, names: &ClientNames) -> String {
    names.get(&id).cloned().unwrap_or_else(|| Host::Client(id).to_string())
}
