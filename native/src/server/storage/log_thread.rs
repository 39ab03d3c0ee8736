//! The thread that runs the transaction log's jobs.
//!
//! Jobs leave their queue only while the [`Log`] is locked. They therefore run in order even when
//! the core thread commits a batch itself, through an [`InlineCommitter`].

use std::sync::mpsc;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::thread::{self, JoinHandle, Thread};
use std::time::Duration;

use zablab_core::config::FilesConfig;
use zablab_core::storage::StorageWriter;
use zablab_core::types::Zxid;

use super::commit_stats::CommitStats;
use super::durable_mark::{CommittedZxid, MARK_DELAY};
use super::log::{Log, Step};
use super::snapshot::SnapshotThread;
use super::{Disk, Job};
use crate::common::threads;
use crate::server::counters::Counters;
use crate::server::inbox::Inbox;

/// The log, or `None` after it has stopped or failed.
type SharedLog = Arc<Mutex<Option<Log>>>;

/// The core thread's handle to the log thread.
#[derive(Debug)]
pub struct LogThread {
    jobs: mpsc::Sender<Vec<Job>>,
    log: SharedLog,
    stats: Arc<CommitStats>,
    committed: CommittedZxid,
    reader: Disk,
    thread: JoinHandle<()>,
}

/// Commits queued writes on the calling thread.
#[derive(Debug)]
pub struct InlineCommitter {
    log: SharedLog,
    thread: Thread,
}

impl LogThread {
    /// Starts the log thread and the snapshot thread.
    pub fn start(
        disk: Disk,
        files: StorageWriter,
        config: FilesConfig,
        inbox: Inbox,
        counters: Arc<Counters>,
    ) -> LogThread {
        let (jobs, queue) = mpsc::channel();
        let reader = disk.clone_handle();
        let stats = Arc::new(CommitStats::default());
        let log_thread = Arc::new(OnceLock::<Thread>::new());

        let snapshots = {
            let jobs = jobs.clone();
            let log_thread = Arc::clone(&log_thread);
            let on_end = move |zxid, result| {
                let _ = jobs.send(vec![Job::SnapshotEnded { zxid, result }]);
                log_thread.wait().unpark();
            };
            let disk = disk.clone_handle();
            let stats = stats.clone();
            let counters = counters.clone();
            SnapshotThread::start(disk, config.packing, stats, counters, on_end)
        };

        let log = Log::new((disk, files, config), queue, snapshots, inbox, stats.clone(), counters);
        let committed = log.committed_zxid();
        let log = Arc::new(Mutex::new(Some(log)));
        let shared = Arc::clone(&log);
        let thread = threads::start_or_exit("log", move || run(&shared));
        log_thread.get_or_init(|| thread.thread().clone());
        LogThread { jobs, log, stats, committed, reader, thread }
    }

    /// Queues the jobs of one batch. After a failure, which the core has been notified of, they are
    /// dropped.
    pub fn queue(&self, jobs: Vec<Job>) {
        self.queue_for_inline_commit(jobs);
        self.thread.thread().unpark();
    }

    /// Queues jobs without waking the log thread. [`InlineCommitter::commit`] must follow.
    pub fn queue_for_inline_commit(&self, jobs: Vec<Job>) {
        let _ = self.jobs.send(jobs);
    }

    /// Passes the server's last commit to the next update of `durableZxid`.
    pub fn set_committed(&self, zxid: Zxid) {
        self.committed.set(zxid);
    }

    /// Returns a handle for committing on another thread than the log thread.
    pub fn inline_committer(&self) -> InlineCommitter {
        InlineCommitter { log: Arc::clone(&self.log), thread: self.thread.thread().clone() }
    }

    /// Returns how long the last commit took.
    pub fn last_commit(&self) -> Duration {
        self.stats.last_duration()
    }

    /// Returns a handle for reading the files concurrently with the log thread.
    pub fn reader(&self) -> Disk {
        self.reader.clone_handle()
    }

    /// Stops the thread after all queued writes are durable.
    pub fn finish(self) {
        self.queue(vec![Job::Stop]);
        let _ = self.thread.join();
    }
}

impl InlineCommitter {
    /// Runs the next job or batch of writes, and leaves any others to the log thread. Returns
    /// immediately if another thread is using the log.
    pub fn commit(&self) {
        let is_done = self.log.try_lock().is_ok_and(|mut log| {
            step(&mut log);
            log.as_mut().is_some_and(Log::is_idle)
        });
        if !is_done {
            self.thread.unpark();
        }
    }
}

fn run(log: &SharedLog) {
    loop {
        let last = step(&mut log.lock().unwrap_or_else(PoisonError::into_inner));
        match last {
            Step::Ran => {}
            // An inline commit does not wake this thread, but makes `durableZxid` due.
            Step::Idle => thread::park_timeout(MARK_DELAY / 2),
            Step::Ended => return,
        }
    }
}

/// Runs the next job or batch of writes, and drops the log once it has ended.
fn step(log: &mut Option<Log>) -> Step {
    let step = log.as_mut().map_or(Step::Ended, Log::step);
    if step == Step::Ended {
        *log = None;
    }
    step
}
