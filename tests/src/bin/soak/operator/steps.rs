//! The steps of a sequence.

use std::fmt;

use serde::{Deserialize, Serialize};
use zablab_harness::Fault;
use zablab_harness::power::Tear;

/// A server, named by its role at the start of the episode. The two ensembles may elect different
/// leaders, so server ids would not be comparable.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Role {
    /// The leader.
    Leader,
    /// The follower with the lower id.
    Low,
    /// The follower with the higher id.
    High,
}

impl Role {
    /// All roles, in the order of their discriminants.
    pub const ALL: [Role; 3] = [Role::Leader, Role::Low, Role::High];
}

/// The record of the newest log that is damaged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Age {
    /// The first write in the file.
    Old,
    /// The third write from the end.
    Recent,
    /// The last write.
    Last,
}

/// Damage to data that a server has synced.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Damage {
    /// A sector inside the record's value is zero.
    ZeroedValue(Age),
    /// The sector with the record's checksum and length is zero.
    ZeroedHeader(Age),
    /// One byte of the record's value is inverted.
    FlippedValue(Age),
    /// One bit of the record's length is inverted.
    FlippedLength(Age),
    /// The log ends inside the record.
    TruncatedInside(Age),
    /// The log ends before the record.
    TruncatedBefore(Age),
    /// The newest log is deleted.
    DeletedLog,
    /// One byte of the newest snapshot is inverted.
    FlippedSnapshot,
    /// The second half of the newest snapshot is missing.
    TruncatedSnapshot,
}

impl Damage {
    /// Returns true if the damaged file is a snapshot rather than a log.
    pub fn is_to_snapshot(self) -> bool {
        matches!(self, Damage::FlippedSnapshot | Damage::TruncatedSnapshot)
    }
}

/// One fault, operator action or batch of writes. Steps that change files need a stopped server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// Creates this many znodes through the server, one after another.
    Write(Role, u64),
    /// Applies the fault to the server. A start waits until it has loaded its data or exited.
    Inject(Fault, Role),
    /// Crashes all servers at the same moment.
    CrashAll,
    /// All servers lose power during writes that no client has seen acknowledged. The tears are in
    /// the order of [`Role::ALL`].
    PowerOffAll([Option<Tear>; 3]),
    /// Damages the server's files.
    Damage(Role, Damage),
    /// Sets `db.autocreate`, and wipes the server.
    Wipe {
        /// The server.
        role: Role,
        /// False for `db.autocreate=false`, and true for the default.
        autocreate: bool,
    },
    /// Removes members from the server's `zoo.cfg`.
    Shorten {
        /// The server, which remains listed.
        role: Role,
        /// The other remaining member, if any.
        with: Option<Role>,
        /// The value of `standaloneEnabled`.
        standalone: bool,
    },
    /// Exchanges the `myid` files of two servers.
    SwapIds(Role, Role),
    /// Starts another ensemble, in which one server has the id and address of a stopped server.
    Foreign {
        /// The stopped server.
        at: Role,
        /// Whether that ensemble lists only one server. Otherwise two of its three servers run.
        alone: bool,
        /// The last epoch of that ensemble.
        epoch: u32,
    },
    /// Stops the foreign ensemble and all misconfigured servers, and corrects their files.
    Correct,
    /// Ends the episode. Starts the stopped servers in this order, resynchronizes those that refuse
    /// to start, and reads all acknowledged writes from every server.
    Recover([Role; 3]),
}

impl fmt::Display for Step {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Step::Inject(fault, role) => write!(out, "{fault} {role:?}"),
            Step::CrashAll => write!(out, "crash all"),
            Step::PowerOffAll(tears) => write!(out, "power-off all, {tears:?}"),
            Step::Wipe { role, autocreate: true } => write!(out, "wipe {role:?}"),
            Step::Wipe { role, autocreate: false } => {
                write!(out, "wipe {role:?}, db.autocreate=false")
            }
            other => write!(out, "{other:?}"),
        }
    }
}

impl Step {
    /// Returns the step's text in a file of `--results`, which must not change.
    fn stored_text(&self) -> String {
        match self {
            Step::Inject(fault, role) => format!("{}({role:?})", stored_name(*fault)),
            Step::CrashAll => "KillAll".to_owned(),
            Step::PowerOffAll(tears) => format!("PowerFailure({tears:?})"),
            other => format!("{other:?}"),
        }
    }
}

/// What happens to an ensemble of three servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sequence {
    /// The seed that generated the sequence.
    pub seed: u64,
    /// The ids of the servers in the order of their first start. The first two elect the leader.
    pub first_start: [u16; 3],
    /// The value of `snapCount`.
    pub snap_count: u32,
    /// The episodes, each of which ends with [`Step::Recover`].
    pub steps: Vec<Step>,
}

impl Sequence {
    /// Returns the text that identifies the sequence in a file of `--results`.
    pub fn stored_text(&self) -> String {
        self.heading() + &numbered(self.steps.iter().map(Step::stored_text))
    }

    fn heading(&self) -> String {
        format!("start {:?} with snapCount={}\n", self.first_start, self.snap_count)
    }
}

impl fmt::Display for Sequence {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}{}", self.heading(), numbered(self.steps.iter().map(Step::to_string)))
    }
}

/// Returns one line for each step, with its index.
pub fn numbered(steps: impl Iterator<Item = String>) -> String {
    steps.enumerate().map(|(index, step)| format!("{index:>4} {step}\n")).collect()
}

/// Returns the name of `fault` in a file of `--results`.
pub fn stored_name(fault: Fault) -> String {
    match fault {
        Fault::Crash => "Kill".to_owned(),
        Fault::BackupDisk => "Backup".to_owned(),
        Fault::RestoreDisk => "Restore".to_owned(),
        Fault::FillDisk { free_len: 0 } => "FillDisk".to_owned(),
        Fault::FillDisk { .. } => "CrowdDisk".to_owned(),
        other => format!("{other:?}"),
    }
}
