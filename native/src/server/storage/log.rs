//! The transaction log, which makes writes durable with group commit.
//!
//! A commit takes the queued writes, runs their file operations, syncs once and acknowledges the
//! last write. A failure is permanent and is reported once: the disk's state is unknown after a
//! failed sync, so nothing is retried.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::mpsc::Receiver;
use std::time::{Duration, Instant};

use bytes::Bytes;
use tracing::warn;
use zablab_core::config::FilesConfig;
use zablab_core::process::Input;
use zablab_core::storage::txnlog::BATCH_BYTES_MAX;
use zablab_core::storage::{FileId, FileOp, StorageWriter, Write, install_ops};
use zablab_core::types::{WriteSeq, Zxid};

use super::commit_stats::CommitStats;
use super::durable_mark::{CommittedZxid, MarkSchedule};
use super::files_lock::FilesLock;
use super::purge::purge_replaced_files;
use super::snapshot::SnapshotThread;
use super::{Disk, DiskError, Job, open};
use crate::server::counters::Counters;
use crate::server::inbox::{Event, Inbox};

/// Records are written once this many bytes have accumulated. Most batches need only one write,
/// which matters because each direct write waits for the disk.
const WRITE_LEN: usize = 1 << 20;
/// An operation besides the writing and syncing of records is reported if it takes this long.
const SLOW_OPERATION: Duration = Duration::from_millis(20);

/// The log files and the queue of jobs to run on them.
#[derive(Debug)]
pub struct Log {
    disk: Disk,
    files: StorageWriter,
    config: FilesConfig,
    mark: MarkSchedule,
    /// The last write that has been reported as durable.
    persisted: WriteSeq,
    queue: Receiver<Vec<Job>>,
    /// Jobs that have been received but not yet processed.
    pending: VecDeque<Job>,
    snapshots: SnapshotThread,
    snapshots_running: usize,
    /// The file lock, held while a batch truncates or replaces the history; see
    /// [`Disk::lock_files`].
    files_lock: Option<FilesLock>,
    inbox: Inbox,
    stats: Arc<CommitStats>,
    counters: Arc<Counters>,
}

/// The result of [`Log::step`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    /// A job or a batch of writes has run.
    Ran,
    /// The queue is empty.
    Idle,
    /// The log has stopped or failed, and must not be used again.
    Ended,
}

/// A failed write or reload.
struct PersistError {
    ticket: WriteSeq,
    error: String,
}

fn persist_error<E: ToString>(ticket: WriteSeq) -> impl FnOnce(E) -> PersistError {
    move |error| PersistError { ticket, error: error.to_string() }
}

impl Log {
    /// Creates a log that takes its jobs from `queue`.
    pub fn new(
        (mut disk, files, config): (Disk, StorageWriter, FilesConfig),
        queue: Receiver<Vec<Job>>,
        snapshots: SnapshotThread,
        inbox: Inbox,
        stats: Arc<CommitStats>,
        counters: Arc<Counters>,
    ) -> Log {
        disk.prepare_next_log();
        Log {
            disk,
            files,
            config,
            mark: MarkSchedule::default(),
            persisted: WriteSeq(0),
            queue,
            pending: VecDeque::new(),
            snapshots,
            snapshots_running: 0,
            files_lock: None,
            inbox,
            stats,
            counters,
        }
    }

    /// Runs the next job. If it is a write, the writes queued after it join its batch.
    pub fn step(&mut self) -> Step {
        self.run_next().unwrap_or_else(|PersistError { ticket, error }| {
            self.inbox.send(Event::Input(Input::PersistFailed { ticket, error: error.into() }));
            Step::Ended
        })
    }

    /// Returns the handle through which the core thread reports its commits.
    pub(super) fn committed_zxid(&self) -> CommittedZxid {
        self.mark.committed.clone()
    }

    /// Returns whether no job is queued.
    pub fn is_idle(&mut self) -> bool {
        self.receive();
        self.pending.is_empty()
    }

    fn run_next(&mut self) -> Result<Step, PersistError> {
        self.receive();
        let Some(job) = self.pending.pop_front() else {
            self.mark.write_while_idle(&mut self.files, &self.disk);
            return Ok(Step::Idle);
        };
        match job {
            Job::Write { ticket, write } => self.write_batch(ticket, write)?,
            Job::Reload { ticket } => self.reload(ticket)?,
            Job::Snapshot { state } => {
                self.snapshots_running += 1;
                self.snapshots.queue(*state);
            }
            Job::CancelSnapshot => self.snapshots.cancel(),
            Job::SnapshotEnded { zxid, result } => self.snapshot_ended(zxid, result),
            Job::Stop => {
                self.mark.write_final(&mut self.files, &self.disk);
                self.disk.discard_next_log();
                return Ok(Step::Ended);
            }
        }
        Ok(Step::Ran)
    }

    /// Refills `pending` from the queue once it is empty.
    fn receive(&mut self) {
        if self.pending.is_empty() {
            self.queue.try_iter().for_each(|jobs| self.pending.extend(jobs));
        }
    }

    /// Returns the next job if it is a write and is already queued.
    fn next_write(&mut self) -> Option<(WriteSeq, Write)> {
        self.receive();
        match self.pending.pop_front()? {
            Job::Write { ticket, write } => Some((ticket, write)),
            other => {
                self.pending.push_front(other);
                None
            }
        }
    }

    /// Persists this write and the writes queued after it with a single sync and acknowledgement.
    fn write_batch(&mut self, ticket: WriteSeq, write: Write) -> Result<(), PersistError> {
        let mut next = Some((ticket, write));
        let mut through = ticket;
        let mut records = Vec::new();
        let mut count = 0;
        let mut bytes = 0;
        let mut written = 0;
        while let Some((own, write)) = next {
            through = own;
            count += 1;
            if let Write::Append { zxid, record } = write {
                bytes += record.len();
                records.push((zxid, record));
            } else {
                self.append(ticket, &mut records)?;
                self.write(own, &write)?;
            }

            if bytes >= written + WRITE_LEN {
                self.append(ticket, &mut records)?;
                written = bytes;
            }
            let has_room = count < self.disk.max_batch_size && bytes < BATCH_BYTES_MAX;
            next = if has_room { self.next_write() } else { None };
        }

        // A direct write waits for the disk, so it counts as part of the sync.
        let began = Instant::now();
        self.append(ticket, &mut records)?;
        let mut ops = Vec::new();
        self.files.sync(&mut ops);
        self.disk.run(ops).map_err(persist_error(ticket))?;
        self.files_lock = None;

        let took = began.elapsed();
        self.counters.fsync.add(took);
        self.stats.record(took);

        // Only now may the core release the messages that depend on these writes.
        self.inbox.send(Event::Input(Input::Persisted { through }));
        self.persisted = through;
        self.mark.on_synced(began);
        self.mark.write_if_due(&mut self.files, &self.disk);
        self.disk.prepare_next_log();
        Ok(())
    }

    /// Runs operations that a batch needs besides the write and the sync of its records. The core
    /// expects one sync per batch, so each slow one is reported to it as progress.
    fn run_extra(&mut self, ops: Vec<FileOp>) -> Result<(), DiskError> {
        for op in ops {
            let began = Instant::now();
            self.disk.run([op])?;
            if began.elapsed() >= SLOW_OPERATION {
                self.inbox.send(Event::Input(Input::Persisted { through: self.persisted }));
            }
        }
        Ok(())
    }

    /// Appends `records` to the log and clears the vector.
    fn append(
        &mut self,
        ticket: WriteSeq,
        records: &mut Vec<(Zxid, Bytes)>,
    ) -> Result<(), PersistError> {
        if records.is_empty() {
            return Ok(());
        }
        // A backup that shares the log would otherwise gain records without their epoch files.
        if self.files.current_log().is_some_and(|log| self.disk.is_shared(log)) {
            self.files.roll_log();
        }

        let mut ops = Vec::new();
        self.files.append(records, &mut ops).map_err(persist_error(ticket))?;
        records.clear();

        // The other operations create the log or extend it.
        let write = ops.pop();
        self.run_extra(ops).map_err(persist_error(ticket))?;
        self.disk.run(write).map_err(persist_error(ticket))
    }

    fn write(&mut self, ticket: WriteSeq, write: &Write) -> Result<(), PersistError> {
        // Truncation and snapshot installation both remove files.
        if let Write::Truncate { .. } | Write::InstallSnapshot { .. } = write {
            self.cancel_snapshots();
            self.lock_and_refresh_files().map_err(persist_error(ticket))?;
        }
        if let Write::InstallSnapshot { state } = write {
            self.disk
                .run(install_ops(state, self.config.packing))
                .map_err(persist_error(ticket))?;
        }

        if let Write::Truncate { after } = write
            && !self.files.can_truncate_to(*after)
        {
            warn!("cannot truncate the log to {after}: older snapshots have been removed");
            return Ok(());
        }

        let mut reader = self.disk.reader();
        let mut read = |file: &FileId, at, len| reader.read(file, at, len);
        let mut ops = Vec::new();
        self.files.plan(write, &mut read, &mut ops).map_err(persist_error(ticket))?;
        drop(reader);
        self.run_extra(ops).map_err(persist_error(ticket))?;

        if let Write::InstallSnapshot { state } = write
            && let Err(error) = purge_replaced_files(&mut self.disk, state.last_zxid)
        {
            warn!("cannot remove old replaced.* files: {error}");
        }
        Ok(())
    }

    /// Takes the file lock to block purges, and drops already purged files from the file list.
    fn lock_and_refresh_files(&mut self) -> Result<(), DiskError> {
        if self.files_lock.is_none() {
            self.files_lock = Some(self.disk.lock_files()?);
        }
        self.files.retain_files(&self.disk.list()?);
        Ok(())
    }

    fn reload(&mut self, ticket: WriteSeq) -> Result<(), PersistError> {
        self.cancel_snapshots();
        // An exact mark saves recovery from copying a log that this process has synced.
        self.mark.write(&mut self.files, &self.disk);

        let began = Instant::now();
        let recovery = open(&mut self.disk, self.config).map_err(persist_error(ticket))?.recovery;
        self.counters.db_init.add(began.elapsed());
        self.files = recovery.files;

        self.persisted = ticket;
        let recovered = Box::new(recovery.recovered);
        self.inbox.send(Event::Input(Input::Reloaded { ticket, recovered }));
        Ok(())
    }

    /// Cancels the background snapshot, and waits until it no longer changes any file.
    fn cancel_snapshots(&mut self) {
        self.snapshots.cancel();
        while self.snapshots_running > 0 {
            let ended = |job: &Job| matches!(job, Job::SnapshotEnded { .. });
            let job = self.pending.iter().position(ended).and_then(|at| self.pending.remove(at));
            if let Some(Job::SnapshotEnded { zxid, result }) = job {
                self.snapshot_ended(zxid, result);
                continue;
            }
            let Ok(more) = self.queue.recv() else { return };
            self.pending.extend(more);
        }
    }

    fn snapshot_ended(&mut self, zxid: Zxid, result: Result<(), String>) {
        self.snapshots_running -= 1;
        let input = match result {
            Ok(()) => {
                self.files.snapshot_taken(zxid);
                Input::SnapshotDone { zxid }
            }
            Err(error) => Input::SnapshotFailed { zxid, error },
        };
        self.inbox.send(Event::Input(input));
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::tree::{AclKey, Database, Znode};
    use zablab_core::txn::{Txn, TxnHeader};
    use zablab_core::types::{Epoch, SessionId, WallMs, Xid};
    use zablab_core::wire::txn;

    use super::*;
    use crate::common::testing::TempDir;
    use crate::server::inbox::{EventReceiver, inbox};
    use crate::server::storage::LogThread;

    const CONFIG: FilesConfig =
        FilesConfig { preallocate: 1 << 16, packing: None, trusts_logs: false };

    fn start(dir: &TempDir) -> (LogThread, EventReceiver, Database) {
        start_with_batch_size(dir, 1000)
    }

    fn start_with_batch_size(dir: &TempDir, size: usize) -> (LogThread, EventReceiver, Database) {
        let disk = Disk::new(dir.path(), dir.path()).expect("failed to open the directory");
        let mut disk = disk.with_max_batch_size(size);
        let recovery = open(&mut disk, CONFIG).expect("recovery failed").recovery;
        let (inbox, events) = inbox();
        let counters = Arc::new(Counters::new());
        let log = LogThread::start(disk, recovery.files, CONFIG, inbox, counters);
        (log, events, recovery.recovered.database)
    }

    fn append(n: u64) -> Job {
        let zxid = Zxid(n);
        let session = SessionId(n as i64);
        let header = TxnHeader { session, cxid: Xid(0), zxid, time: WallMs(0) };
        let txn = Txn::CreateSession { timeout_ms: 4000 };
        let record = txn::encode(&header, &txn, None);
        Job::Write { ticket: WriteSeq(n), write: Write::Append { zxid, record } }
    }

    async fn next_input(events: &mut EventReceiver) -> Input {
        loop {
            match events.recv().await {
                // A busy machine makes the creation of the first log slow.
                Some(Event::Input(Input::Persisted { through: WriteSeq(0) })) => {}
                Some(Event::Input(input)) => return input,
                other => panic!("expected an input, found {other:?}"),
            }
        }
    }

    #[tokio::test]
    async fn batch_is_acknowledged_once_and_survives_restart() {
        let dir = TempDir::new();
        let (log, mut events, _) = start(&dir);
        log.queue((1..=2500).map(append).collect());
        for through in [1000, 2000, 2500] {
            match next_input(&mut events).await {
                Input::Persisted { through: WriteSeq(have) } => assert_eq!(have, through),
                other => panic!("{other:?}"),
            }
        }
        log.finish();
        let (log, _, database) = start(&dir);
        assert_eq!(database.last_zxid, Zxid(2500));
        assert_eq!(database.sessions.len(), 2500);
        log.finish();
    }

    #[tokio::test]
    async fn max_batch_size_limits_a_sync() {
        for size in [300, 2000] {
            let dir = TempDir::new();
            let (log, mut events, _) = start_with_batch_size(&dir, size);
            log.queue((1..=2500).map(append).collect());
            let first = next_input(&mut events).await;
            assert!(matches!(first, Input::Persisted { through } if through.0 == size as u64));
            log.finish();
        }
    }

    #[tokio::test]
    async fn inline_commits_and_the_log_thread_keep_the_order_of_writes() {
        let dir = TempDir::new();
        let (log, mut events, _) = start(&dir);
        let committer = log.inline_committer();
        for n in 1..=200 {
            if n % 3 == 0 {
                log.queue(vec![append(n)]);
            } else {
                log.queue_for_inline_commit(vec![append(n)]);
                committer.commit();
            }
        }
        let mut last = 0;
        while last < 200 {
            match next_input(&mut events).await {
                Input::Persisted { through: WriteSeq(through) } if through > last => last = through,
                other => panic!("{other:?} after {last}"),
            }
        }
        log.finish();
        let (log, _, database) = start(&dir);
        assert_eq!(database.sessions.len(), 200);
        log.finish();
    }

    #[tokio::test]
    async fn an_inline_commit_leaves_further_jobs_to_the_log_thread() {
        let dir = TempDir::new();
        let (log, mut events, _) = start(&dir);
        log.queue_for_inline_commit(vec![append(1), Job::Reload { ticket: WriteSeq(2) }]);
        log.inline_committer().commit();
        assert!(matches!(next_input(&mut events).await, Input::Persisted { through: WriteSeq(1) }));
        assert!(matches!(next_input(&mut events).await, Input::Reloaded { .. }));
        log.finish();
    }

    #[tokio::test]
    async fn a_reload_comes_after_all_writes_before_it() {
        let dir = TempDir::new();
        let (log, mut events, _) = start(&dir);
        let accept = Write::SetAcceptedEpoch(Epoch(3));
        let accept = Job::Write { ticket: WriteSeq(2), write: accept };
        log.queue(vec![append(1), accept, Job::Reload { ticket: WriteSeq(3) }]);
        assert!(matches!(next_input(&mut events).await, Input::Persisted { through: WriteSeq(2) }));
        match next_input(&mut events).await {
            Input::Reloaded { ticket: WriteSeq(3), recovered } => {
                assert_eq!(recovered.database.last_zxid, Zxid(1));
                assert_eq!(recovered.epochs.accepted, Epoch(3));
            }
            other => panic!("{other:?}"),
        }
        log.finish();
    }

    #[tokio::test]
    async fn truncation_waits_for_a_snapshot_of_one_slice() {
        let dir = TempDir::new();
        let (log, mut events, mut state) = start(&dir);
        state.last_zxid = Zxid(1);
        let cut = Write::Truncate { after: Zxid(1) };
        log.queue(vec![append(1), Job::Snapshot { state: Box::new(state) }, append(2)]);
        log.queue(vec![Job::Write { ticket: WriteSeq(3), write: cut }]);
        let mut snapshot_done = false;
        loop {
            match next_input(&mut events).await {
                Input::SnapshotDone { zxid: Zxid(1) } => snapshot_done = true,
                Input::Persisted { through: WriteSeq(3) } => break,
                Input::Persisted { .. } => {}
                other => panic!("{other:?}"),
            }
        }
        assert!(snapshot_done);
        log.finish();
        let (log, _, database) = start(&dir);
        assert_eq!(database.last_zxid, Zxid(1));
        log.finish();
    }

    #[tokio::test]
    async fn synchronization_cancels_a_long_snapshot() {
        let mut large = Database { last_zxid: Zxid(1), ..Database::initial() };
        let value = Bytes::from(vec![0; 1 << 20]);
        for number in 0..256 {
            let znode = Znode::new(Some(value.clone()), AclKey::OPEN, Zxid(1), WallMs(0), 0);
            large.tree.insert_loaded(format!("/{number}").into(), znode).expect("the root exists");
        }

        let ticket = WriteSeq(2);
        let state = Box::new(Database { last_zxid: Zxid(2), ..Database::initial() });
        for urgent in [
            Job::Write { ticket, write: Write::InstallSnapshot { state } },
            Job::Write { ticket, write: Write::Truncate { after: Zxid(1) } },
            Job::Reload { ticket },
            Job::CancelSnapshot,
        ] {
            let dir = TempDir::new();
            let (log, mut events, _) = start(&dir);
            log.queue(vec![append(1), Job::Snapshot { state: Box::new(large.clone()) }, urgent]);
            assert!(matches!(next_input(&mut events).await, Input::Persisted { .. }));
            assert!(matches!(next_input(&mut events).await, Input::SnapshotFailed { .. }));
            log.finish();
            for name in ["snapshot.1", "tmp.snapshot.1"] {
                assert!(!dir.path().join("version-2").join(name).exists(), "{name}");
            }
        }
    }

    #[tokio::test]
    async fn replaced_histories_are_bounded_without_a_purge() {
        let dir = TempDir::new();
        let (log, _events, genesis) = start(&dir);
        let disk = log.reader();
        for n in 1..=5 {
            let state = Box::new(Database { last_zxid: Zxid(n), ..genesis.clone() });
            log.queue(vec![Job::Write {
                ticket: WriteSeq(n),
                write: Write::InstallSnapshot { state },
            }]);
        }
        log.finish();
        let names = disk.list().expect("list failed").into_iter().map(|file| file.name);
        let kept = ["durableZxid", "replaced.4.snapshot.3", "replaced.5.snapshot.4", "snapshot.5"];
        assert_eq!(names.collect::<Vec<_>>(), kept);
    }

    #[tokio::test]
    async fn stops_after_first_failure() {
        let dir = TempDir::new();
        let (log, mut events, _) = start(&dir);
        std::fs::rename(dir.path().join("version-2"), dir.path().join("gone")).expect("renames");
        log.queue(vec![append(1), append(2)]);
        log.queue(vec![append(3)]);
        match next_input(&mut events).await {
            Input::PersistFailed { ticket: WriteSeq(1), error } => {
                assert!(error.text.starts_with("cannot create "), "{error}");
            }
            other => panic!("{other:?}"),
        }
        log.finish();
        let mut batch = Vec::new();
        events.wait(&mut batch).await;
        assert!(matches!(batch[..], [Event::Stop]), "{batch:?}");
    }
}
