//! What may break in a world, or be mended.
//!
//! A further fault is a variant here, its effect in [`crate::world`] or [`crate::link`], and a row
//! of the table in [`crate::script::acts`], from which all else follows.

use serde::{Deserialize, Serialize};
use zablab_core::types::{ElectionEpoch, ServerId, Tag, Zxid};

use crate::names::{ClientId, Host, LaneId, LinkId};

/// What may break, or be mended. The exact meaning of each is a row of the fault model.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub enum Fault {
    /// A server's process is killed: volatile state is lost, and its connections close at once.
    Crash {
        /// Which server.
        server: ServerId,
        /// Which of the writes without a sync survive on its disk.
        keep: Keep,
    },
    /// A server that is down starts from its disk.
    Start {
        /// Which server.
        server: ServerId,
    },
    /// A server that is down loses its whole disk.
    WipeDisk {
        /// Which server.
        server: ServerId,
    },
    /// From now on a sync of this server takes this long.
    SlowDisk {
        /// Which server.
        server: ServerId,
        /// How long a sync takes, in microseconds.
        sync_us: u64,
    },
    /// The next sync of this server fails, and what it should have made durable is lost.
    FailDisk {
        /// Which server.
        server: ServerId,
    },
    /// From now on only so many bytes more fit on a disk: the write that needs more is carried out
    /// as far as it fits, and fails, and so does each after it. What is removed makes no room.
    FillDisk {
        /// Which server.
        server: ServerId,
        /// How many bytes fit.
        left: u32,
    },
    /// There is room on the disk again.
    FreeDisk {
        /// Which server.
        server: ServerId,
    },
    /// A byte that is durable changes: all its bits. Whoever reads it next finds that.
    FlipByte {
        /// Which server.
        server: ServerId,
        /// In what.
        of: Stored,
        /// Which byte of it, from 0; behind its end counting begins anew.
        at: u32,
    },
    /// From its next start on, a server takes itself for another one of the ensemble: its file
    /// `myid` says so. It listens where its machine is.
    Myid {
        /// Which server's machine.
        server: ServerId,
        /// What the file says.
        says: ServerId,
    },
    /// From its next start on, the configuration of a server names these and no others: somebody
    /// has written its `zoo.cfg` anew.
    ZooCfg {
        /// Which server.
        server: ServerId,
        /// Whom it names.
        names: Named,
    },
    /// A copy of what is durable now is kept beside the disk, as a backup, in the place of an
    /// older one.
    CopyDisk {
        /// Which server.
        server: ServerId,
    },
    /// The disk of a server that is down becomes what its copy is.
    RestoreDisk {
        /// Which server.
        server: ServerId,
    },
    /// A process stands still: what arrives for it waits, and so do its timers and its disk. Its
    /// clocks go on.
    Pause {
        /// The host.
        host: Host,
    },
    /// It goes on, with all its timers late.
    Resume {
        /// The host.
        host: Host,
    },
    /// Nothing passes between two hosts, in either direction.
    Cut {
        /// One.
        a: Host,
        /// The other.
        b: Host,
    },
    /// Nothing passes from one host to another.
    CutOneWay {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
    },
    /// Everything passes again between two hosts.
    Heal {
        /// One.
        a: Host,
        /// The other.
        b: Host,
    },
    /// Everything passes again between all hosts, and nothing is held.
    HealAll,
    /// A message and all behind it on its lane are lost, and the connection is reset: the receiver
    /// learns it after what was sent before, the sender after one delay. A datagram is lost alone,
    /// and nobody learns of it.
    Lose {
        /// Where it travels.
        lane: LaneId,
        /// Its number on that lane.
        seq: u64,
    },
    /// A datagram with a vote reaches a server that bears another's address, though that one never
    /// sent it. Only the elections before FastLeaderElection read datagrams.
    Forge {
        /// Whose address it bears.
        from: ServerId,
        /// Who gets it.
        to: ServerId,
        /// Whom it names.
        leader: ServerId,
        /// That one's last transaction, as it says.
        zxid: Zxid,
        /// Its round.
        round: ElectionEpoch,
        /// Its tag.
        tag: Tag,
        /// The challenge that it repeats.
        challenge: Tag,
    },
    /// A connection is reset; all that is in flight on it is lost.
    Reset {
        /// Which connection.
        link: LinkId,
    },
    /// A message, and so all behind it on its lane, waits until it is released. A datagram waits
    /// alone.
    Hold {
        /// Where it travels.
        lane: LaneId,
        /// Its number on that lane.
        seq: u64,
    },
    /// A held lane flows again.
    Release {
        /// Which lane.
        lane: LaneId,
    },
    /// From now on a message from one host to another takes this long.
    Delay {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
        /// How long, in microseconds.
        delay_us: u64,
    },
    /// From now on everything from one host to another arrives twice. Only datagrams show it: the
    /// transport of a connection drops what it has already.
    Double {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
    },
    /// A server's wall clock jumps.
    JumpWallClock {
        /// Which server.
        server: ServerId,
        /// By how many milliseconds.
        by_ms: i64,
    },
    /// A client's process ends without closing its session.
    DropClient {
        /// Which client.
        client: ClientId,
    },
    /// A datagram arrives twice.
    Duplicate {
        /// Where it travels.
        lane: LaneId,
        /// Its number on that lane.
        seq: u64,
    },
    /// From now on chance adds up to so much to the time of a message from one host to another.
    Jitter {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
        /// The most, in microseconds.
        jitter_us: u64,
    },
    /// From now on a share of the packets from one host to another is lost. A connection sends
    /// them again, so there it only costs time.
    Lossy {
        /// The sender.
        from: Host,
        /// The receiver.
        to: Host,
        /// How many of a hundred.
        percent: u32,
    },
    /// A message arrives at another time. A connection keeps its order.
    Retime {
        /// Where it travels.
        lane: LaneId,
        /// Its number on that lane.
        seq: u64,
        /// How long from now, in microseconds.
        in_us: u32,
    },
    /// From now on the clock of a server's timers runs fast or slow.
    DriftClock {
        /// Which server.
        server: ServerId,
        /// By how many millionths it is faster than the world's.
        ppm: i32,
    },
    /// A client stands still for longer than its session lasts, and then goes on.
    Oversleep {
        /// Which client.
        client: ClientId,
    },
    /// Servers crash, stand still and are cut off at random, each for a while.
    Trouble {
        /// Of all that is drawn.
        seed: u32,
        /// The mean time from one fault to the next, and of each, in microseconds.
        every_us: u64,
        /// How many faults at most; 0 calls off those that have not begun.
        times: u32,
    },
    /// A server's machine loses its power. Its connections stay silent until their peers time out,
    /// or until the machine has restarted and resets them.
    PowerOff {
        /// Which server.
        server: ServerId,
        /// Which of the unsynced writes survive on its disk.
        keep: Keep,
    },
    /// A power failure during a sync, which loses some dirty sectors and keeps the others. See
    /// [`crate::disk::Disk::lose_sectors`].
    LoseSectors {
        /// Which server.
        server: ServerId,
        /// One bit for each dirty sector, set if the sector is lost.
        mask: u32,
        /// How many syncs of the current batch complete first.
        syncs: u32,
    },
    /// A server's reads of its transaction log do not return until [`Fault::HealAll`]. Its writes
    /// continue, so the result of a read is out of date when it arrives.
    HoldReads {
        /// Which server.
        server: ServerId,
    },
}

/// A set of servers, as a configuration names them.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Hash, Serialize, Deserialize,
)]
#[serde(from = "Vec<i64>", into = "Vec<i64>")]
pub struct Named(u64);

impl Named {
    /// Whether this server is one of them.
    pub fn has(self, sid: ServerId) -> bool {
        u32::try_from(sid.0)
            .is_ok_and(|sid| self.0.checked_shr(sid).is_some_and(|rest| rest & 1 == 1))
    }

    /// They, in order.
    pub fn iter(self) -> impl Iterator<Item = ServerId> {
        (0..i64::from(u64::BITS)).map(ServerId).filter(move |sid| self.has(*sid))
    }
}

impl FromIterator<ServerId> for Named {
    /// Servers from number 64 on are left out; no script has so many.
    fn from_iter<T: IntoIterator<Item = ServerId>>(servers: T) -> Named {
        let bit = |sid: ServerId| u32::try_from(sid.0).ok().and_then(|sid| 1_u64.checked_shl(sid));
        Named(servers.into_iter().filter_map(bit).fold(0, |set, bit| set | bit))
    }
}

impl From<Vec<i64>> for Named {
    fn from(servers: Vec<i64>) -> Named {
        servers.into_iter().map(ServerId).collect()
    }
}

impl From<Named> for Vec<i64> {
    fn from(named: Named) -> Vec<i64> {
        named.iter().map(|sid| sid.0).collect()
    }
}

/// Something on a disk that can be damaged.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub enum Stored {
    /// The log record of a transaction, with its frame.
    Record(Zxid),
    /// The snapshot of this name.
    Snapshot(Zxid),
    /// The file `acceptedEpoch`.
    AcceptedEpoch,
    /// The file `currentEpoch`.
    CurrentEpoch,
}

/// What a crash leaves of the writes that no sync has made durable.
///
/// Writes to one file reach the disk in their order, and so do changes of one folder; a file's
/// content and its folder entry are independent, as in POSIX.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize, Deserialize)]
pub struct Keep {
    /// How many operations of the batch under way were carried out, syncs among them.
    pub reached: u32,
    /// How many of the unsynced changes of file contents survive, oldest first.
    pub data: u32,
    /// How many bytes of the next change of a file content survive (a torn write); the rest of it
    /// reads as zeros.
    pub torn: u32,
    /// How many of the unsynced creations, renames and removals survive, oldest first.
    pub names: u32,
}

impl Keep {
    /// Everything without a sync is lost.
    pub const NOTHING: Keep = Keep { reached: 0, data: 0, torn: 0, names: 0 };
    /// Nothing is lost, as when only the process was killed.
    pub const ALL: Keep = Keep { reached: u32::MAX, data: u32::MAX, torn: 0, names: u32::MAX };
}
