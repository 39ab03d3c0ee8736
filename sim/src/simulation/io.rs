//! A server's disk IO queue.
//!
//! Like ZooKeeper's log thread, the queue uses group commit: all waiting writes form one batch with
//! one sync and one completion. Snapshots are written in the background, but never while the
//! history is being truncated or replaced. File formats are in `zablab_core::storage`, crashes in
//! [`crate::simulation::disk`], and latencies in [`crate::simulation::world`].

mod joiner_writes;

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

use zablab_core::config::{ConfigError, Ensemble, FilesConfig, Membership, Revision, dynamic};
use zablab_core::injected_bugs::Bug;
use zablab_core::limits::LOG_PREALLOCATE;
use zablab_core::reason::{Diagnostic, Reason};
use zablab_core::storage::epoch::{ACCEPTED_EPOCH, CURRENT_EPOCH};
use zablab_core::storage::names::DURABLE_ZXID;
use zablab_core::storage::txnlog::{BATCH_MAX, Damage, LogScanner, ScanResult};
use zablab_core::storage::{
    FileId, FileOp, LogChunk, LogRequest, ReadError, RecoverError, Recovered, RecoverySummary,
    StorageDir, StorageWriter, Write, WriteError, in_memory, install_ops, read_log_chunk,
    read_log_for_diff, recover_at_revision, slice_at, snapshot_ops,
};
use zablab_core::tree::Database;
use zablab_core::txn::LogRecord;
use zablab_core::types::{ConnId, ServerId, WriteSeq, Zxid};

pub(crate) use self::joiner_writes::JoinerWrites;
use crate::simulation::disk::{Disk, DiskFull};
use crate::simulation::fault::CorruptionTarget;
use crate::simulation::old_revisions;
use crate::simulation::sim_config::InitialDisk;
use zablab_core::injected_bugs::Bugs;

/// Logs are not preallocated, because the padding would only cost memory on a simulated disk.
const CONFIG: FilesConfig = FilesConfig { preallocate: 0, packing: None, trusts_logs: false };

/// The number of batches after which `durableZxid` is updated. The real server uses a timer.
const BATCHES_PER_MARK: u32 = 16;
/// How long a commit stays unrecorded in `durableZxid` while the disk is idle, as on a real server.
const COMMIT_MARK_DELAY_US: u64 = 500_000;
/// A disk with slower syncs takes at most [`BATCH_MAX`] writes in each, as on a real server, and so
/// can fall ever further behind. A faster disk takes all, which saves steps that show nothing.
pub(crate) const SLOW_SYNC_US: u64 = 100_000;

/// The disk IO queue of one process. It is lost when the process ends.
#[derive(Clone, Debug)]
pub(crate) struct IoQueue {
    files: StorageWriter,
    pub(super) queue: VecDeque<IoJob>,
    pub(super) busy: Option<ActiveIo>,
    /// The result of the log read in progress. The log may change before it is delivered.
    found: Option<LogChunk>,
    /// Results of log reads that the server has not received yet, oldest first.
    pub(crate) held_reads: VecDeque<(ConnId, Option<LogChunk>)>,
    pub(super) snapshot: Option<Zxid>,
    pub(super) queued_snapshot: Option<Database>,
    /// Whether truncations and reloaded logs are synced. Only bug M47 disables this.
    syncs_truncations: bool,
    revision: Revision,
    /// `maxBatchSize`, if the run sets it. It then applies to a fast disk too.
    pub(crate) max_batch_size: Option<u32>,
    /// The number of completed batches that `durableZxid` does not cover.
    unmarked_batches: u32,
    /// The time of the first commit that `durableZxid` does not cover, in µs.
    unmarked_commit_at: Option<u64>,
    /// The findings of the recovery at startup.
    pub(crate) summary: RecoverySummary,
}

#[derive(Clone, Debug)]
pub(super) enum IoJob {
    Write(WriteSeq, Write),
    /// Writes a snapshot without retiring the old log. Used only by an injected bug.
    AddSnapshot(WriteSeq, Database),
    Reload(WriteSeq),
    ReadLog(LogReadRequest),
}

/// A leader's request to read part of its log for a learner.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) struct LogReadRequest {
    /// The learner's connection.
    pub(crate) conn: ConnId,
    /// The range to read.
    pub(crate) wanted: LogRequest,
}

/// The disk operation in progress.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) enum ActiveIo {
    /// A batch of writes is being made durable.
    Writes {
        /// The first write of the batch.
        first: WriteSeq,
        /// The last write of the batch.
        through: WriteSeq,
        /// The kind of the batch.
        what: BatchKind,
    },
    /// The whole state is being reloaded.
    Reload(WriteSeq),
    /// Part of the log is being read.
    ReadLog(LogReadRequest),
}

/// Classifies a batch of disk writes. If the batch contains several kinds of writes, the variant
/// declared last takes precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub(crate) enum BatchKind {
    /// Writes only epoch files and marks.
    Epochs,
    /// Appends to the log.
    Records,
    /// Changes the configuration.
    Config,
    /// Truncates the log.
    Truncate,
    /// A snapshot replaces the history.
    InstallSnapshot,
}

impl BatchKind {
    fn from_write(write: &Write) -> BatchKind {
        match write {
            Write::SetAcceptedEpoch(_)
            | Write::SetCurrentEpoch(..)
            | Write::SetCommitBound(_)
            | Write::SetDiverged(_) => BatchKind::Epochs,
            Write::Append { .. } => BatchKind::Records,
            Write::SetNextConfig(_) | Write::SetConfig(_) => BatchKind::Config,
            Write::Truncate { .. } => BatchKind::Truncate,
            Write::InstallSnapshot { .. } => BatchKind::InstallSnapshot,
        }
    }

    /// Writes other than appends and epoch updates start a new batch, because planning them may
    /// read files that earlier writes change.
    fn starts_batch(self) -> bool {
        self > BatchKind::Records
    }
}

/// An invalid write, after which the server must stop.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RejectedWrite {
    /// The sequence number of the write.
    pub(crate) ticket: WriteSeq,
    /// The reason for the rejection.
    pub(crate) why: WriteError,
}

impl RejectedWrite {
    pub(crate) fn diagnostic(&self) -> Diagnostic {
        let reason = match self.why {
            WriteError::OutOfOrder { .. } => Some(Reason::OutOfOrder),
            _ => None,
        };
        Diagnostic { reason, text: self.why.to_string() }
    }
}

impl IoQueue {
    /// Runs startup recovery on the disk, repairs it, and creates an empty queue.
    ///
    /// # Errors
    /// Returns [`UnusableDisk`] if the server cannot start from this disk.
    pub(crate) fn start(
        disk: &mut Disk,
        bugs: Bugs,
        revision: Revision,
    ) -> Result<(IoQueue, Recovered), UnusableDisk> {
        let (files, recovered, summary) = match recover_and_repair(disk, true, revision) {
            Err(UnusableDisk::Recover(
                RecoverError::NoValidSnapshot { .. } | RecoverError::SnapshotLost { .. },
            )) if bugs.has(Bug::MissingSnapshotIgnored) => {
                replace_snapshots_with_empty_tree(disk)?;
                recover_and_repair(disk, true, revision)?
            }
            read => read?,
        };
        let io = IoQueue {
            files,
            queue: VecDeque::new(),
            busy: None,
            found: None,
            held_reads: VecDeque::new(),
            snapshot: None,
            queued_snapshot: None,
            syncs_truncations: !bugs.has(Bug::TruncateWithoutFsync),
            revision,
            max_batch_size: None,
            unmarked_batches: 0,
            unmarked_commit_at: None,
            summary,
        };
        Ok((io, recovered))
    }

    /// Queues a write.
    pub(crate) fn persist(&mut self, ticket: WriteSeq, write: Write) {
        self.queue.push_back(IoJob::Write(ticket, write));
    }

    /// Queues a snapshot that leaves the existing log in place.
    pub(crate) fn add_snapshot(&mut self, ticket: WriteSeq, state: Database) {
        self.queue.push_back(IoJob::AddSnapshot(ticket, state));
    }

    /// Queues a reload after all pending writes.
    pub(crate) fn reload(&mut self, ticket: WriteSeq) {
        self.queue.push_back(IoJob::Reload(ticket));
    }

    /// Queues a log read. A real server reads concurrently with its writes.
    pub(crate) fn read_log(&mut self, part: LogReadRequest) {
        self.queue.push_back(IoJob::ReadLog(part));
    }

    /// Requests a snapshot. If a snapshot is in progress, the new one is queued, replacing any that
    /// is already queued.
    pub(crate) fn request_snapshot(&mut self, state: Database) {
        self.queued_snapshot = Some(state);
    }

    /// Returns the disk operation in progress.
    pub(crate) fn busy(&self) -> Option<ActiveIo> {
        self.busy
    }

    /// Returns true if any job is waiting.
    pub(crate) fn has_queued_jobs(&self) -> bool {
        !self.queue.is_empty()
    }

    /// Returns the least number of syncs, after the one in progress, that a log record waits for.
    pub(crate) fn syncs_ahead_of(&self, record: Zxid) -> u64 {
        let mut syncs = 0;
        for job in &self.queue {
            let IoJob::Write(_, write) = job else { continue };
            if syncs == 0 || BatchKind::from_write(write).starts_batch() {
                syncs += 1;
            }
            if matches!(write, Write::Append { zxid, .. } if *zxid == record) {
                return syncs;
            }
        }
        0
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
    pub(crate) fn start_next(
        &mut self,
        disk: &mut Disk,
        sync_us: u64,
    ) -> Result<bool, RejectedWrite> {
        self.begin_snapshot(disk);
        if self.busy.is_some() || self.queue.is_empty() {
            return Ok(false);
        }

        let read = match self.queue.front() {
            Some(IoJob::Reload(ticket)) => ActiveIo::Reload(*ticket),
            Some(IoJob::ReadLog(part)) => {
                self.found = read_log(disk, &part.wanted, self.revision);
                ActiveIo::ReadLog(*part)
            }
            Some(IoJob::Write(first, _)) if let Some(size) = self.max_batch_size => {
                let last = WriteSeq(first.0 + u64::from(size) - 1);
                return self.begin_writes(disk, last);
            }
            Some(IoJob::Write(first, _))
                if sync_us > SLOW_SYNC_US
                    && !old_revisions::has_unlimited_batches(self.revision) =>
            {
                let last = WriteSeq(first.0 + BATCH_MAX as u64 - 1);
                return self.begin_writes(disk, last);
            }
            Some(IoJob::Write(..) | IoJob::AddSnapshot(..)) | None => {
                return self.begin_writes(disk, WriteSeq(u64::MAX));
            }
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
        disk.complete()?;
        self.unmarked_batches =
            if self.files.is_durable_mark_behind() { self.unmarked_batches + 1 } else { 0 };
        if self.unmarked_batches < BATCHES_PER_MARK {
            return Ok(());
        }
        self.write_mark(disk)
    }

    /// Notes the server's last commit, and records an overdue one if the disk is idle.
    pub(crate) fn note_commit(&mut self, disk: &mut Disk, zxid: Zxid, now_us: u64) {
        self.files.set_committed(zxid);
        if !self.files.is_commit_unrecorded() {
            self.unmarked_commit_at = None;
            return;
        }

        let due_at = *self.unmarked_commit_at.get_or_insert(now_us) + COMMIT_MARK_DELAY_US;
        if now_us >= due_at && self.busy.is_none() && !disk.is_limited() {
            self.write_mark(disk).expect("the disk has no limit");
        }
    }

    fn write_mark(&mut self, disk: &mut Disk) -> Result<(), DiskFull> {
        self.unmarked_batches = 0;
        let mut ops = Vec::new();
        self.files.record_durable_mark(None, &mut ops);
        // A lost update equals a later one, so the simulated write-back is immediate.
        let mark = disk.files().find(|file| file.name == DURABLE_ZXID).cloned();
        disk.submit(ops.into_iter().chain(mark.map(FileOp::Sync)));
        disk.complete()
    }

    /// Abandons the current batch after a failure that the server ignores.
    pub(crate) fn abandon_batch(&mut self) {
        self.busy = None;
    }

    /// Completes a reload and returns the recovered state.
    ///
    /// # Errors
    /// Returns [`UnusableDisk`] if the server cannot continue with this disk.
    pub(crate) fn finish_reload(&mut self, disk: &mut Disk) -> Result<Recovered, UnusableDisk> {
        let (files, recovered, _) =
            recover_and_repair(disk, self.syncs_truncations, self.revision)?;
        self.files = files;
        self.busy = None;
        Ok(recovered)
    }

    /// Completes a log read and returns its result.
    pub(crate) fn finish_read(&mut self) -> Option<LogChunk> {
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
        let replacing = matches!(
            self.busy,
            Some(ActiveIo::Writes { what: BatchKind::Truncate | BatchKind::InstallSnapshot, .. })
        );
        if self.snapshot.is_some() || replacing {
            return;
        }
        if let Some(state) = self.queued_snapshot.take() {
            disk.submit_background(snapshot_ops(&state, None));
            self.snapshot = Some(state.last_zxid);
        }
    }

    /// Starts a batch of the queued writes up to `last`.
    pub(super) fn begin_writes(
        &mut self,
        disk: &mut Disk,
        last: WriteSeq,
    ) -> Result<bool, RejectedWrite> {
        let mut ops = Vec::new();
        let mut batch: Option<(WriteSeq, WriteSeq)> = None;
        let mut what = BatchKind::Epochs;
        while let Some(job) = self.queue.front() {
            let (ticket, write) = match job {
                IoJob::Write(ticket, _) if *ticket > last => break,
                IoJob::Write(ticket, write) => (*ticket, write),
                IoJob::AddSnapshot(ticket, state) => {
                    let through = *ticket;
                    what = what.max(BatchKind::Records);
                    ops.extend(snapshot_ops(state, None));
                    self.files.snapshot_taken(state.last_zxid);
                    batch = Some((batch.map_or(through, |(first, _)| first), through));
                    self.queue.pop_front();
                    continue;
                }
                IoJob::Reload(_) | IoJob::ReadLog(_) => break,
            };

            let change = BatchKind::from_write(write);
            if change.starts_batch() && batch.is_some() {
                break;
            }
            // This write removes files, so no snapshot may be in progress.
            if change > BatchKind::Config && self.snapshot.is_some() {
                break;
            }

            what = what.max(change);
            plan_snapshot_install(&mut self.files, write, &mut ops);
            let planned =
                self.files.plan(write, &mut |file, at, len| read(disk, file, at, len), &mut ops);
            planned.map_err(|why| RejectedWrite { ticket, why })?;
            batch = Some((batch.map_or(ticket, |(first, _)| first), ticket));
            self.queue.pop_front();
        }

        let Some((first, through)) = batch else { return Ok(false) };
        self.files.sync(&mut ops);
        if self.revision.protects_synced_data() {
            ops = with_synced_log_headers(ops);
        }
        if what == BatchKind::Truncate && !self.syncs_truncations {
            remove_log_syncs(&mut ops);
        }

        disk.submit(ops);
        self.busy = Some(ActiveIo::Writes { first, through, what });
        Ok(true)
    }
}

impl Hash for IoQueue {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        // The process state already covers a write's content, so its sequence number is enough.
        self.files.hash(hasher);
        self.busy.hash(hasher);
        self.unmarked_batches.hash(hasher);
        let found = self.found.as_ref().and_then(|part| part.records.last());
        found.map(LogRecord::zxid).hash(hasher);
        for (conn, _) in &self.held_reads {
            conn.hash(hasher);
        }
        self.snapshot.hash(hasher);
        self.queued_snapshot.as_ref().map(|state| state.last_zxid).hash(hasher);
        for job in &self.queue {
            match job {
                IoJob::Write(ticket, _) => (0u8, ticket).hash(hasher),
                IoJob::AddSnapshot(ticket, _) => (2u8, ticket).hash(hasher),
                IoJob::Reload(ticket) => (1u8, ticket).hash(hasher),
                IoJob::ReadLog(part) => (3u8, part).hash(hasher),
            }
        }
    }
}

/// Creates a disk with the given contents, using the same storage code as the servers.
///
/// # Errors
/// Returns [`InitialDiskError`] if no server could have written such a disk.
pub(crate) fn build_initial_disk(given: &InitialDisk) -> Result<Disk, InitialDiskError> {
    let mut disk = Disk::default();
    let is_empty = given.log.is_empty() && given.snapshot.is_none();
    if is_empty && given.epochs == Default::default() {
        return Ok(disk);
    }

    // The server adds the files of later revisions when it starts.
    let (mut files, ..) = recover_and_repair(&mut disk, true, Revision::FIRST)?;
    let mut writes = vec![
        Write::SetAcceptedEpoch(given.epochs.accepted),
        Write::SetCurrentEpoch(given.epochs.current),
    ];
    if let Some(state) = &given.snapshot {
        writes.push(Write::InstallSnapshot { state: Box::new(state.clone()) });
    }
    for record in &given.log {
        writes.push(Write::Append { zxid: record.zxid(), record: record.encoded.clone() });
    }

    for write in &writes {
        let mut ops = Vec::new();
        plan_snapshot_install(&mut files, write, &mut ops);
        files.plan(write, &mut |file, at, len| read(&disk, file, at, len), &mut ops)?;
        files.sync(&mut ops);
        run(&mut disk, ops)?;
    }
    Ok(disk)
}

/// Writes the snapshot file of an `InstallSnapshot` before its remaining operations are planned.
fn plan_snapshot_install(files: &mut StorageWriter, write: &Write, ops: &mut Vec<FileOp>) {
    if let Write::InstallSnapshot { state } = write {
        files.sync(ops);
        ops.extend(install_ops(state, None));
    }
}

/// The error returned when a server cannot load its configuration.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum ConfigLoadError {
    /// `zoo.cfg` refers to a file that does not exist.
    #[error("file not found: {file}")]
    Missing {
        /// The missing file.
        file: FileId,
    },
    /// The server was removed from the ensemble, or has not been added yet.
    #[error("this server is not in its own configuration: missing server.{me}")]
    Removed {
        /// The server's id.
        me: ServerId,
    },
    /// A configuration file cannot be parsed.
    #[error(transparent)]
    Unreadable(#[from] ConfigError),
}

/// Writes a `zoo.cfg` for a server with reconfiguration enabled. The file does not list the initial
/// servers.
pub(crate) fn write_initial_config(disk: &mut Disk) -> Result<(), InitialDiskError> {
    let file = FileId::config("");
    // The length of this text affects free space and torn writes, and therefore trace hashes.
    let text = bytes::Bytes::from_static(b"# The initial servers come from the script.\n");
    let ops = vec![
        FileOp::Create(file.clone()),
        FileOp::WriteAt(file.clone(), 0, text),
        FileOp::Sync(file),
        FileOp::SyncFolder(StorageDir::Config),
    ];
    Ok(run(disk, ops)?)
}

/// Reads a server's membership at startup. This is the initial membership, unless another
/// configuration has been activated or proposed.
///
/// # Errors
/// Returns [`ConfigLoadError`] if a file is missing or invalid, or the server was removed.
pub(crate) fn read_config(disk: &Disk, given: &Membership) -> Result<Membership, ConfigLoadError> {
    let text = |file: &FileId| {
        let bytes = disk.read(file)?;
        Some(String::from_utf8_lossy(&bytes).into_owned())
    };
    let mut membership = given.clone();
    let Some(zoo_cfg) = text(&FileId::config("")) else { return Ok(membership) };

    let named = dynamic::dynamic_file_path(&zoo_cfg)?;
    if let Some(path) = &named {
        let version = dynamic::version_of(path);
        let file = FileId::config(&dynamic::suffix(version));
        let text = text(&file).ok_or(ConfigLoadError::Missing { file })?;
        membership.ensemble = Some(dynamic::parse(&text, version)?);
    }

    if let Some(next) = text(&FileId::config(dynamic::NEXT_SUFFIX)) {
        let next = Ensemble::parse(&next)?;
        let current = membership.ensemble.as_ref().map_or(0, |ensemble| ensemble.version);
        membership.next = Some(next).filter(|next| next.version > current);
    }

    if named.is_some()
        && let Some(ensemble) = &membership.ensemble
    {
        let own = ensemble.servers.get(&membership.me);
        membership.own = Some(own.ok_or(ConfigLoadError::Removed { me: membership.me })?.clone());
    }
    Ok(membership)
}

/// Returns the file and offset of byte `at` of a corruption target, if the target exists.
pub(crate) fn locate_byte(disk: &Disk, of: CorruptionTarget, at: u32) -> Option<(FileId, u64)> {
    let within =
        |file: FileId, from: u64, len: u64| Some((file, from + u64::from(at).checked_rem(len)?));
    let whole = |is_it: &dyn Fn(&FileId) -> bool| {
        let file = disk.files().find(|file| is_it(file))?.clone();
        let len = disk.read(&file)?.len() as u64;
        within(file, 0, len)
    };

    match of {
        CorruptionTarget::Record(zxid) => {
            let mut logs = disk.files().filter(|file| file.log_start().is_some());
            logs.find_map(|file| {
                let mut scan = LogScanner::open(in_memory(disk.read(file)?)).ok()??;
                loop {
                    let Ok(ScanResult::Record(record)) = scan.next_record() else { return None };
                    if record.zxid == zxid {
                        return within(file.clone(), record.offset, scan.offset() - record.offset);
                    }
                }
            })
        }
        CorruptionTarget::Snapshot(zxid) => whole(&|file| file.snapshot_end() == Some(zxid)),
        CorruptionTarget::AcceptedEpoch => whole(&|file| file.name == ACCEPTED_EPOCH),
        CorruptionTarget::CurrentEpoch => whole(&|file| file.name == CURRENT_EPOCH),
    }
}

/// The error returned when a server cannot run from its disk.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum UnusableDisk {
    /// Recovery failed.
    #[error(transparent)]
    Recover(#[from] RecoverError),
    /// There is no space for the repairs.
    #[error(transparent)]
    Full(#[from] DiskFull),
}

impl UnusableDisk {
    pub(crate) fn diagnostic(&self) -> Diagnostic {
        let reason = match self {
            UnusableDisk::Recover(_) => None,
            UnusableDisk::Full(_) => Some(Reason::DiskFull),
        };
        Diagnostic { reason, text: self.to_string() }
    }

    /// Returns true if a log record has a wrong checksum.
    pub(crate) fn is_wrong_checksum(&self) -> bool {
        matches!(self, UnusableDisk::Recover(RecoverError::CorruptLog { corrupt, .. })
            if matches!(corrupt.damage, Damage::Checksum { .. }))
    }
}

/// The error returned for an initial state that the servers could not have reached.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum InitialDiskError {
    /// The epochs, snapshot and log are inconsistent.
    #[error("{0}")]
    Write(#[from] WriteError),
    /// An empty disk could not be set up.
    #[error("{0}")]
    Unusable(#[from] UnusableDisk),
    /// The servers of an established ensemble did not all start serving.
    #[error("cannot establish the ensemble: too few voters are up, or the timeouts are too short")]
    NotEstablished,
}

/// Reads the part of a leader's log that it has requested for a learner.
pub(crate) fn read_log(disk: &Disk, wanted: &LogRequest, revision: Revision) -> Option<LogChunk> {
    let names: Vec<FileId> = disk.files().cloned().collect();
    let mut read = |file: &FileId, at, len| read(disk, file, at, len);
    if old_revisions::has_own_log_diff_rules(revision) {
        return read_log_chunk(&names, wanted, &mut read);
    }

    // The logs count with the size that they would have on a real disk.
    read_log_for_diff(&names, wanted, LOG_PREALLOCATE, &mut read)
}

/// Returns the state of a server that starts from this disk, unless its recovery would fail.
pub(crate) fn recoverable_database(disk: &Disk, revision: Revision) -> Option<Database> {
    let (_, recovered, _) = recover_and_repair(&mut disk.clone(), true, revision).ok()?;
    Some(recovered.database)
}

fn recover_and_repair(
    disk: &mut Disk,
    syncs_logs: bool,
    revision: Revision,
) -> Result<(StorageWriter, Recovered, RecoverySummary), UnusableDisk> {
    let names: Vec<FileId> = disk.files().cloned().collect();
    let mut read = |file: &FileId, at, len| read(disk, file, at, len);
    let verified = recover_at_revision(&names, &mut read, CONFIG, revision)?;
    let mut recovery = verified.recovery;
    if !syncs_logs {
        remove_log_syncs(&mut recovery.repairs);
    }
    run(disk, recovery.repairs)?;
    Ok((recovery.files, recovery.recovered, verified.summary))
}

/// Syncs the header of each new log before its first record, as verified recovery requires.
fn with_synced_log_headers(ops: Vec<FileOp>) -> Vec<FileOp> {
    let with_sync = |op: FileOp| match &op {
        FileOp::WriteAt(log, 0, _) if log.log_start().is_some() => {
            let sync = FileOp::Sync(log.clone());
            [Some(op), Some(sync)]
        }
        _ => [Some(op), None],
    };
    ops.into_iter().flat_map(with_sync).flatten().collect()
}

/// Removes the syncs of log files, for bug M47.
fn remove_log_syncs(ops: &mut Vec<FileOp>) {
    ops.retain(|op| !matches!(op, FileOp::Sync(file) if file.log_start().is_some()));
}

/// Replaces the snapshots with an empty tree just before the start of the log, for bug M26.
fn replace_snapshots_with_empty_tree(disk: &mut Disk) -> Result<(), UnusableDisk> {
    let snapshots = disk.files().filter(|file| file.snapshot_end().is_some()).cloned();
    let first = disk.files().filter_map(FileId::log_start).min().unwrap_or(Zxid(1));
    let state = Database { last_zxid: Zxid(first.0 - 1), ..Database::initial() };
    let removals: Vec<FileOp> = snapshots.map(FileOp::Remove).collect();
    run(disk, removals.into_iter().chain(snapshot_ops(&state, None)).collect())
}

fn run(disk: &mut Disk, ops: Vec<FileOp>) -> Result<(), UnusableDisk> {
    disk.submit(ops);
    Ok(disk.complete()?)
}

fn read(disk: &Disk, file: &FileId, at: u64, len: usize) -> Result<bytes::Bytes, ReadError> {
    let missing = || ReadError { message: format!("file not found: {file}") };
    disk.read(file).map(|content| slice_at(&content, at, len)).ok_or_else(missing)
}
