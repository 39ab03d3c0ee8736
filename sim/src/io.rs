//! A server's disk IO queue.
//!
//! Like ZooKeeper's log thread, the queue uses group commit: all waiting writes form one batch with
//! one sync and one completion. Snapshots are written in the background, but never while the
//! history is being truncated or replaced. File formats are in `zablab_core::storage`, crashes in
//! [`crate::disk`], and latencies in [`crate::world`].

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

use zablab_core::config::FilesConfig;
use zablab_core::config::{ConfigError, Ensemble, Membership, dynamic};
use zablab_core::storage::epoch::{ACCEPTED_EPOCH, CURRENT_EPOCH};
use zablab_core::storage::txnlog::{Next, Scan};
use zablab_core::storage::{
    FileId, FileOp, Files, Folder, LogPart, LogWanted, ReadError, RecoverError, Recovered, Write,
    WriteError, in_memory, install_ops, log_after, part_of, recover, snapshot_ops,
};
use zablab_core::tree::Database;
use zablab_core::txn::LogRecord;
use zablab_core::types::{ConnId, ServerId, Ticket, Zxid};

use crate::bugs::{Bug, BugSet};
use crate::disk::{Disk, DiskFull};
use crate::fault::Stored;
use crate::given::DiskGiven;

/// Logs are not preallocated, because the padding would only cost memory on a simulated disk.
const CONFIG: FilesConfig = FilesConfig { preallocate: 0, packing: None, trusts_logs: false };

/// The disk IO queue of one process. It is lost when the process ends.
#[derive(Clone, Debug)]
pub(crate) struct Io {
    files: Files,
    queue: VecDeque<Job>,
    busy: Option<Busy>,
    /// The result of the log read in progress. The log may change before it is delivered.
    found: Option<LogPart>,
    /// Results of log reads that the server has not received yet, oldest first.
    pub(crate) held_reads: VecDeque<(ConnId, Option<LogPart>)>,
    snapshot: Option<Zxid>,
    snapshot_wanted: Option<Database>,
    /// Whether truncations and reloaded logs are synced. Only bug M47 disables this.
    syncs_cuts: bool,
}

#[derive(Clone, Debug)]
enum Job {
    Write(Ticket, Write),
    /// Writes a snapshot without retiring the old log. Used only by an injected bug.
    Add(Ticket, Database),
    Reload(Ticket),
    ReadLog(Part),
}

/// A leader's request to read part of its log for a learner.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) struct Part {
    /// The learner's connection.
    pub(crate) conn: ConnId,
    /// The range to read.
    pub(crate) wanted: LogWanted,
}

/// The disk operation in progress.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) enum Busy {
    /// A batch of writes is being made durable.
    Writes {
        /// The first write of the batch.
        first: Ticket,
        /// The last write of the batch.
        through: Ticket,
        /// The kind of the batch.
        what: Batch,
    },
    /// The whole state is being reloaded.
    Reload(Ticket),
    /// Part of the log is being read.
    ReadLog(Part),
}

/// The kind of a write batch. A mixed batch has the highest kind among its writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub(crate) enum Batch {
    /// Writes only epoch files.
    Epochs,
    /// Appends to the log.
    Records,
    /// Changes the configuration.
    Config,
    /// Truncates the log.
    Cut,
    /// A snapshot replaces the history.
    Installs,
}

impl Batch {
    fn of(write: &Write) -> Batch {
        match write {
            Write::SetAcceptedEpoch(_) | Write::SetCurrentEpoch(..) => Batch::Epochs,
            Write::Append { .. } => Batch::Records,
            Write::SetNextConfig(_) | Write::SetConfig(_) => Batch::Config,
            Write::Truncate { .. } => Batch::Cut,
            Write::InstallSnapshot { .. } => Batch::Installs,
        }
    }
}

/// An invalid write, after which the server must stop.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Refused {
    /// The sequence number of the write.
    pub(crate) ticket: Ticket,
    /// The reason for the rejection.
    pub(crate) why: WriteError,
}

impl Io {
    /// Runs startup recovery on the disk, repairs it, and creates an empty queue.
    ///
    /// # Errors
    /// Returns [`UnusableDisk`] if the server cannot start from this disk.
    pub(crate) fn start(disk: &mut Disk, bugs: BugSet) -> Result<(Io, Recovered), Unusable> {
        let (files, recovered) = match recover_and_repair(disk, true) {
            Err(Unusable::Recover(
                RecoverError::NoValidSnapshot { .. } | RecoverError::SnapshotLost { .. },
            )) if bugs.has(Bug::M26) => {
                begin_with_nothing(disk)?;
                recover_and_repair(disk, true)?
            }
            read => read?,
        };
        let io = Io {
            files,
            queue: VecDeque::new(),
            busy: None,
            found: None,
            held_reads: VecDeque::new(),
            snapshot: None,
            snapshot_wanted: None,
            syncs_cuts: !bugs.has(Bug::M47),
        };
        Ok((io, recovered))
    }

    /// Queues a write.
    pub(crate) fn persist(&mut self, ticket: Ticket, write: Write) {
        self.queue.push_back(Job::Write(ticket, write));
    }

    /// Queues a snapshot that leaves the existing log in place.
    pub(crate) fn add_snapshot(&mut self, ticket: Ticket, state: Database) {
        self.queue.push_back(Job::Add(ticket, state));
    }

    /// Queues a reload after all pending writes.
    pub(crate) fn reload(&mut self, ticket: Ticket) {
        self.queue.push_back(Job::Reload(ticket));
    }

    /// Queues a log read. A real server reads concurrently with its writes.
    pub(crate) fn read_log(&mut self, part: Part) {
        self.queue.push_back(Job::ReadLog(part));
    }

    /// Requests a snapshot. If one is in progress, this one is written next, unless a later request
    /// replaces it.
    pub(crate) fn want_snapshot(&mut self, state: Database) {
        self.snapshot_wanted = Some(state);
    }

    /// Returns the disk operation in progress.
    pub(crate) fn busy(&self) -> Option<Busy> {
        self.busy
    }

    /// Returns true if any job is waiting.
    pub(crate) fn has_queue(&self) -> bool {
        !self.queue.is_empty()
    }

    /// Returns the zxid of the snapshot in progress.
    pub(crate) fn snapshot(&self) -> Option<Zxid> {
        self.snapshot
    }

    /// Starts the next jobs, if possible. Returns true if a new batch, reload or read was started.
    ///
    /// # Errors
    /// Returns [`RejectedWrite`] if a write is invalid. No part of the batch is started in that
    /// case.
    pub(crate) fn begin(&mut self, disk: &mut Disk) -> Result<bool, Refused> {
        self.begin_snapshot(disk);
        if self.busy.is_some() || self.queue.is_empty() {
            return Ok(false);
        }
        let read = match self.queue.front() {
            Some(Job::Reload(ticket)) => Busy::Reload(*ticket),
            Some(Job::ReadLog(part)) => {
                let names: Vec<FileId> = disk.files().cloned().collect();
                let mut read = |file: &FileId, at, len| read(disk, file, at, len);
                self.found = log_after(&names, &part.wanted, &mut read);
                Busy::ReadLog(*part)
            }
            Some(Job::Write(..) | Job::Add(..)) | None => return self.begin_writes(disk),
        };
        self.busy = Some(read);
        self.queue.pop_front();
        Ok(true)
    }

    /// Completes the current batch.
    ///
    /// # Errors
    /// Returns [`DiskFull`] if the batch does not fit. The server must then stop.
    pub(crate) fn finish(&mut self, disk: &mut Disk) -> Result<(), DiskFull> {
        self.busy = None;
        disk.complete()
    }

    /// Abandons the current batch after a failure that the server ignores.
    pub(crate) fn give_up(&mut self) {
        self.busy = None;
    }

    /// Completes a reload and returns the recovered state.
    ///
    /// # Errors
    /// Returns [`UnusableDisk`] if the server cannot continue with this disk.
    pub(crate) fn finish_reload(&mut self, disk: &mut Disk) -> Result<Recovered, Unusable> {
        let (files, recovered) = recover_and_repair(disk, self.syncs_cuts)?;
        self.files = files;
        self.busy = None;
        Ok(recovered)
    }

    /// Completes a log read and returns its result.
    pub(crate) fn finish_read(&mut self) -> Option<LogPart> {
        self.busy = None;
        self.found.take()
    }

    /// Completes the snapshot in progress. Returns its zxid and whether it was written.
    pub(crate) fn finish_snapshot(
        &mut self,
        disk: &mut Disk,
    ) -> Option<(Zxid, Result<(), DiskFull>)> {
        let zxid = self.snapshot.take()?;
        let written = disk.complete_background();
        if written.is_ok() {
            self.files.snapshot_taken(zxid);
        }
        Some((zxid, written))
    }

    fn begin_snapshot(&mut self, disk: &mut Disk) {
        let replacing =
            matches!(self.busy, Some(Busy::Writes { what: Batch::Cut | Batch::Installs, .. }));
        if self.snapshot.is_some() || replacing {
            return;
        }
        if let Some(state) = self.snapshot_wanted.take() {
            disk.begin_background(snapshot_ops(&state, None));
            self.snapshot = Some(state.last_zxid);
        }
    }

    fn begin_writes(&mut self, disk: &mut Disk) -> Result<bool, Refused> {
        let mut ops = Vec::new();
        let mut batch: Option<(Ticket, Ticket)> = None;
        let mut what = Batch::Epochs;
        while let Some(job) = self.queue.front() {
            let (ticket, write) = match job {
                Job::Write(ticket, write) => (*ticket, write),
                Job::Add(ticket, state) => {
                    let through = *ticket;
                    what = what.max(Batch::Records);
                    ops.extend(snapshot_ops(state, None));
                    self.files.snapshot_taken(state.last_zxid);
                    batch = Some((batch.map_or(through, |(first, _)| first), through));
                    self.queue.pop_front();
                    continue;
                }
                Job::Reload(_) | Job::ReadLog(_) => break,
            };
            let change = Batch::of(write);
            // This write reads files, so all earlier writes must complete first.
            if change > Batch::Records && batch.is_some() {
                break;
            }
            // This write removes files, so no snapshot may be in progress.
            if change > Batch::Config && self.snapshot.is_some() {
                break;
            }
            what = what.max(change);
            install_first(&mut self.files, write, &mut ops);
            let planned =
                self.files.plan(write, &mut |file, at, len| read(disk, file, at, len), &mut ops);
            planned.map_err(|why| Refused { ticket, why })?;
            batch = Some((batch.map_or(ticket, |(first, _)| first), ticket));
            self.queue.pop_front();
        }
        let Some((first, through)) = batch else { return Ok(false) };
        self.files.sync(&mut ops);
        if what == Batch::Cut && !self.syncs_cuts {
            leave_out_syncs(&mut ops);
        }
        disk.begin(ops);
        self.busy = Some(Busy::Writes { first, through, what });
        Ok(true)
    }
}

impl Hash for Io {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        // The process state already covers a write's content, so its sequence number is enough.
        self.files.hash(hasher);
        self.busy.hash(hasher);
        let found = self.found.as_ref().and_then(|part| part.records.last());
        found.map(LogRecord::zxid).hash(hasher);
        self.held_reads.iter().for_each(|(conn, _)| conn.hash(hasher));
        self.snapshot.hash(hasher);
        self.snapshot_wanted.as_ref().map(|state| state.last_zxid).hash(hasher);
        for job in &self.queue {
            match job {
                Job::Write(ticket, _) => (0u8, ticket).hash(hasher),
                Job::Add(ticket, _) => (2u8, ticket).hash(hasher),
                Job::Reload(ticket) => (1u8, ticket).hash(hasher),
                Job::ReadLog(part) => (3u8, part).hash(hasher),
            }
        }
    }
}

/// Creates a disk with the given contents, using the same storage code as the servers.
///
/// # Errors
/// Returns [`InitialDiskError`] if no server could have written such a disk.
pub(crate) fn fill(given: &DiskGiven) -> Result<Disk, GivenDiskError> {
    let mut disk = Disk::default();
    let is_empty = given.log.is_empty() && given.snapshot.is_none();
    if is_empty && given.epochs == Default::default() {
        return Ok(disk);
    }
    let (mut files, _) = recover_and_repair(&mut disk, true)?;
    let mut writes = vec![
        Write::SetAcceptedEpoch(given.epochs.accepted),
        Write::SetCurrentEpoch(given.epochs.current, Vec::new()),
    ];
    if let Some(state) = &given.snapshot {
        writes.push(Write::InstallSnapshot { state: Box::new(state.clone()) });
    }
    for record in &given.log {
        writes.push(Write::Append { zxid: record.zxid(), record: record.encoded.clone() });
    }
    for write in &writes {
        let mut ops = Vec::new();
        install_first(&mut files, write, &mut ops);
        files.plan(write, &mut |file, at, len| read(&disk, file, at, len), &mut ops)?;
        files.sync(&mut ops);
        run(&mut disk, ops)?;
    }
    Ok(disk)
}

/// Writes the snapshot file of an `InstallSnapshot` before its remaining operations are planned.
fn install_first(files: &mut Files, write: &Write, ops: &mut Vec<FileOp>) {
    if let Write::InstallSnapshot { state } = write {
        files.sync(ops);
        ops.extend(install_ops(state, None));
    }
}

/// The error returned when a server cannot load its configuration.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum NoConfig {
    /// `zoo.cfg` refers to a file that does not exist.
    #[error("there is no file {file}")]
    Missing {
        /// The missing file.
        file: FileId,
    },
    /// The server was removed from the ensemble.
    #[error("no configuration that it knows has a line server.{me}")]
    LeftOut {
        /// The server's id.
        me: ServerId,
    },
    /// A configuration file cannot be parsed.
    #[error(transparent)]
    Unreadable(#[from] ConfigError),
}

/// Writes a `zoo.cfg` for a server with reconfiguration enabled. The file does not list the initial
/// servers.
pub(crate) fn put_config(disk: &mut Disk) -> Result<(), GivenDiskError> {
    let file = FileId::config("");
    let text = bytes::Bytes::from_static(b"# The first servers are those of the start.\n");
    let ops = vec![
        FileOp::Create(file.clone()),
        FileOp::WriteAt(file.clone(), 0, text),
        FileOp::Sync(file),
        FileOp::SyncFolder(Folder::Config),
    ];
    Ok(run(disk, ops)?)
}

/// Reads a server's membership at startup. This is the initial membership, unless another
/// configuration has been activated or proposed.
///
/// # Errors
/// Returns [`ConfigLoadError`] if a file is missing or invalid, or the server was removed.
pub(crate) fn read_config(disk: &Disk, given: &Membership) -> Result<Membership, NoConfig> {
    let text = |file: &FileId| {
        let bytes = disk.read(file)?;
        Some(String::from_utf8_lossy(&bytes).into_owned())
    };
    let mut membership = given.clone();
    let Some(zoo_cfg) = text(&FileId::config("")) else { return Ok(membership) };
    let named = dynamic::path_in(&zoo_cfg)?;
    if let Some(path) = &named {
        let version = dynamic::version_of(path);
        let file = FileId::config(&dynamic::suffix(version));
        let text = text(&file).ok_or(NoConfig::Missing { file })?;
        membership.ensemble = Some(dynamic::parse(&text, version)?);
    }
    if let Some(next) = text(&FileId::config(dynamic::NEXT_SUFFIX)) {
        let next = Ensemble::parse(&next)?;
        let current = membership.ensemble.as_ref().map_or(0, |ensemble| ensemble.version);
        membership.next = Some(next).filter(|next| next.version > current);
    }
    if let Some(ensemble) = membership.ensemble.as_ref().filter(|_| named.is_some()) {
        let own = ensemble.line_of(membership.next.as_ref(), membership.me);
        membership.own = Some(own.ok_or(NoConfig::LeftOut { me: membership.me })?.clone());
    }
    Ok(membership)
}

/// Returns the file and offset of byte `at` of a corruption target, if the target exists.
pub(crate) fn find(disk: &Disk, of: Stored, at: u32) -> Option<(FileId, u64)> {
    let within =
        |file: FileId, from: u64, len: u64| (len > 0).then(|| (file, from + u64::from(at) % len));
    let whole = |is_it: &dyn Fn(&FileId) -> bool| {
        let file = disk.files().find(|file| is_it(file))?.clone();
        let len = disk.read(&file)?.len() as u64;
        within(file, 0, len)
    };
    match of {
        Stored::Record(zxid) => {
            let mut logs = disk.files().filter(|file| file.log_start().is_some());
            logs.find_map(|file| {
                let mut scan = Scan::open(in_memory(disk.read(file)?)).ok()??;
                loop {
                    let Ok(Next::Record(record)) = scan.next_record() else { return None };
                    if record.zxid == zxid {
                        return within(file.clone(), record.offset, scan.offset() - record.offset);
                    }
                }
            })
        }
        Stored::Snapshot(zxid) => whole(&|file| file.snapshot_end() == Some(zxid)),
        Stored::AcceptedEpoch => whole(&|file| file.name == ACCEPTED_EPOCH),
        Stored::CurrentEpoch => whole(&|file| file.name == CURRENT_EPOCH),
    }
}

/// The error returned when a server cannot run from its disk.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum Unusable {
    /// Recovery failed.
    #[error(transparent)]
    Recover(#[from] RecoverError),
    /// There is no space for the repairs.
    #[error(transparent)]
    Full(#[from] DiskFull),
}

/// The error returned for initial disk contents that no server could have written.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum GivenDiskError {
    /// The epochs, snapshot and log are inconsistent.
    #[error("{0}")]
    Write(#[from] WriteError),
    /// An empty disk could not be set up.
    #[error("{0}")]
    Unusable(#[from] Unusable),
}

fn recover_and_repair(disk: &mut Disk, syncs_logs: bool) -> Result<(Files, Recovered), Unusable> {
    let names: Vec<FileId> = disk.files().cloned().collect();
    let mut recovery = recover(&names, &mut |file, at, len| read(disk, file, at, len), CONFIG)?;
    if !syncs_logs {
        leave_out_syncs(&mut recovery.repairs);
    }
    run(disk, recovery.repairs)?;
    Ok((recovery.files, recovery.recovered))
}

/// Removes the syncs of log files, for bug M47.
fn leave_out_syncs(ops: &mut Vec<FileOp>) {
    ops.retain(|op| !matches!(op, FileOp::Sync(file) if file.log_start().is_some()));
}

/// Replaces the snapshots with an empty tree just before the start of the log, for bug M26.
fn begin_with_nothing(disk: &mut Disk) -> Result<(), Unusable> {
    let snapshots = disk.files().filter(|file| file.snapshot_end().is_some()).cloned();
    let first = disk.files().filter_map(FileId::log_start).min().unwrap_or(Zxid(1));
    let state = Database { last_zxid: Zxid(first.0 - 1), ..Database::genesis() };
    let removals: Vec<FileOp> = snapshots.map(FileOp::Remove).collect();
    run(disk, removals.into_iter().chain(snapshot_ops(&state, None)).collect())
}

fn run(disk: &mut Disk, ops: Vec<FileOp>) -> Result<(), Unusable> {
    disk.begin(ops);
    Ok(disk.complete()?)
}

fn read(disk: &Disk, file: &FileId, at: u64, len: usize) -> Result<bytes::Bytes, ReadError> {
    let missing = || ReadError { message: format!("there is no file {file}") };
    disk.read(file).map(|content| part_of(&content, at, len)).ok_or_else(missing)
}
