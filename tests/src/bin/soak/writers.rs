//! Writing clients that verify every reply. Each client writes under its own parent znode.
//!
//! Because no other client writes there, every reply is predictable: a missing znode, an existing
//! znode or a wrong version indicates a lost or duplicated write. The outcome of an unacknowledged
//! write is read back after a barrier that needs a quorum.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, RwLock};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use zablab_core::client::CallError;
use zablab_core::prng::Prng;
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{
    CreateMode, DeleteRequest, ErrorCode, Request, Response, SetDataRequest,
};
use zablab_harness::lock_ignoring_poison;
use zablab_harness::requests::new_znode;

use crate::client::{Answer, Client};
use crate::options::Options;
use crate::report::Report;

/// The common ancestor of all writers' znodes.
pub const ROOT_PATH: &str = "/soak";
/// The session timeout of a writer.
const TIMEOUT: Duration = Duration::from_secs(6);
/// The maximum number of znodes per writer, which bounds the tree size.
const ZNODES_MAX: usize = 200;
/// The maximum size of a value in bytes.
const VALUE_MAX: u64 = 2000;

/// The state shared by all writers and readers.
pub struct SharedState {
    /// The report that collects counters and failures.
    pub report: Arc<Report>,
    /// Whether `sync` needs a quorum. A deposed ZooKeeper leader may answer one by itself.
    pub has_quorum_sync: bool,
    /// How long each client waits between two requests.
    pub interval: Duration,
    /// When a write was last acknowledged.
    last_write: Mutex<Instant>,
    /// The highest zxid of any acknowledged write.
    acknowledged: AtomicU64,
    /// Held exclusively to pause all writers.
    pause_lock: RwLock<()>,
    /// Set to stop the writers.
    stopped: AtomicBool,
}

impl SharedState {
    /// Creates the shared state for a new run.
    pub fn new(report: Arc<Report>, options: &Options) -> SharedState {
        SharedState {
            report,
            has_quorum_sync: options.zookeeper.is_empty(),
            interval: options.interval,
            last_write: Mutex::new(Instant::now()),
            acknowledged: AtomicU64::new(0),
            pause_lock: RwLock::new(()),
            stopped: AtomicBool::new(false),
        }
    }

    /// Returns the time of the last acknowledged write.
    pub fn last_write(&self) -> Instant {
        *lock_ignoring_poison(&self.last_write)
    }

    /// Returns true if the clients should stop.
    pub fn is_stopped(&self) -> bool {
        self.stopped.load(Ordering::SeqCst)
    }

    /// Runs `work` while all writers are paused.
    pub fn with_writers_paused<T>(&self, work: impl FnOnce() -> T) -> T {
        let _quiet = self.pause_lock.write();
        work()
    }

    /// Runs `write` once the writers are not paused, and keeps them from being paused meanwhile.
    pub fn unless_paused<T>(&self, write: impl FnOnce() -> T) -> T {
        let _not_paused = self.pause_lock.read();
        write()
    }

    /// Returns the highest acknowledged zxid. Any later write must get a higher one.
    pub fn latest(&self) -> Zxid {
        Zxid(self.acknowledged.load(Ordering::SeqCst))
    }

    /// Records that a write, started after `latest` was acknowledged, committed as `zxid`. A zxid
    /// that is not higher means that two leaders committed concurrently.
    fn acknowledge(&self, latest: Zxid, zxid: Zxid) {
        if zxid <= latest {
            let what = format!("write got zxid {zxid} after {latest} was acknowledged");
            self.report.record_failure(what);
        }
        self.acknowledged.fetch_max(zxid.0, Ordering::SeqCst);
        *lock_ignoring_poison(&self.last_write) = Instant::now();
        self.report.count("acknowledged writes");
    }
}

/// The writer threads of a run.
pub struct Writers {
    common: Arc<SharedState>,
    threads: Vec<JoinHandle<Writer>>,
}

impl Writers {
    /// Starts `count` writing clients.
    pub fn start(
        common: &Arc<SharedState>,
        servers: &[SocketAddr],
        count: u64,
        seed: u64,
    ) -> Writers {
        let writer = |number| {
            let seed = seed.wrapping_mul(1000).wrapping_add(number);
            let mut writer = Writer {
                common: Arc::clone(common),
                client: Client::new(servers, TIMEOUT, seed),
                folder: format!("{ROOT_PATH}/{number}"),
                prng: Prng::new(seed),
                known: BTreeMap::new(),
                next: 0,
            };
            std::thread::spawn(move || {
                writer.run();
                writer
            })
        };
        Writers { common: Arc::clone(common), threads: (0..count).map(writer).collect() }
    }

    /// Stops the writers and returns the expected data of each znode, keyed by path.
    pub fn finish(self) -> BTreeMap<String, String> {
        self.common.stopped.store(true, Ordering::SeqCst);
        let mut all = BTreeMap::new();
        for thread in self.threads {
            match thread.join() {
                Ok(writer) => all.extend(writer.finish()),
                Err(_) => self.common.report.record_failure("a writer panicked".to_owned()),
            }
        }
        all
    }
}

/// A writing client and the expected state of its znodes.
struct Writer {
    common: Arc<SharedState>,
    client: Client,
    folder: String,
    prng: Prng,
    /// The version of each of the writer's znodes, keyed by znode index.
    known: BTreeMap<u64, i32>,
    next: u64,
}

/// A write to one znode, with its version before and after. `None` means that the znode does not
/// exist.
#[derive(Clone, Copy, Debug)]
struct Change {
    number: u64,
    before: Option<i32>,
    after: Option<i32>,
}

impl Writer {
    fn run(&mut self) {
        for folder in [ROOT_PATH.to_owned(), self.folder.clone()] {
            self.ensure_path(&folder);
        }
        while !self.common.is_stopped() {
            let common = Arc::clone(&self.common);
            self.client.idle(common.interval);
            common.unless_paused(|| {
                let change = self.next_change();
                self.write(change);
            });
        }
    }

    fn finish(self) -> BTreeMap<String, String> {
        let Writer { client, folder, known, .. } = self;
        client.close();
        let path = |number: &u64| format!("{folder}/{number}");
        known.iter().map(|(number, version)| (path(number), value(*number, *version))).collect()
    }

    /// Creates `path`. It may already exist, created by another writer or by an unacknowledged
    /// attempt.
    fn ensure_path(&mut self, path: &str) {
        while !self.common.is_stopped() {
            let exists = ErrorCode::NodeExists.to_wire();
            match self.client.send_request(create(path, "")).result {
                Ok(_) => return,
                Err(CallError::Refused { code }) if code == exists => return,
                Err(_) => {}
            }
        }
    }

    /// Chooses the next write. The oldest znode is deleted only when the limit is reached.
    fn next_change(&mut self) -> Change {
        let oldest = self.known.first_key_value().map(|(number, version)| (*number, *version));
        match (self.prng.below(10), oldest) {
            (0..4, Some(_)) => {
                let at = self.prng.below(self.known.len() as u64) as usize;
                let (number, version) = self.known.iter().nth(at).expect("index in range");
                let after = Some(*version + 1);
                Change { number: *number, before: Some(*version), after }
            }
            (_, Some((number, version))) if self.known.len() >= ZNODES_MAX => {
                Change { number, before: Some(version), after: None }
            }
            _ => {
                self.next += 1;
                Change { number: self.next, before: None, after: Some(0) }
            }
        }
    }

    fn write(&mut self, change: Change) {
        let latest = self.common.latest();
        let Answer { zxid, result } = self.client.send_request(self.request(change));
        match result {
            Ok(_) => {
                self.common.acknowledge(latest, zxid);
                self.record_version(change.number, change.after);
            }
            Err(CallError::Refused { code }) if !is_session_error(code) => {
                let what = format!("{}: {change:?} failed with error {code}", self.folder);
                self.common.report.record_failure(what);
                let found = self.read_version(change.number);
                self.record_version(change.number, found);
            }
            Err(_) => {
                self.common.report.count("unacknowledged writes");
                let found = self.read_version(change.number);
                if found != change.before && found != change.after {
                    let what = format!("{}: {change:?}, but found {found:?}", self.folder);
                    self.common.report.record_failure(what);
                }
                self.record_version(change.number, found);
            }
        }
    }

    fn request(&self, Change { number, before, after }: Change) -> Request {
        let path = format!("{}/{number}", self.folder);
        match (before, after) {
            (None, version) => create(&path, &value(number, version.unwrap_or_default())),
            (Some(version), None) => {
                Request::Delete(DeleteRequest { path: path.as_str().into(), version })
            }
            (Some(version), Some(after)) => Request::SetData(SetDataRequest {
                path: path.as_str().into(),
                data: Some(value(number, after).into()),
                version,
            }),
        }
    }

    fn record_version(&mut self, number: u64, version: Option<i32>) {
        match version {
            Some(version) => _ = self.known.insert(number, version),
            // The create failed, so reuse its index to avoid a gap.
            None if self.known.remove(&number).is_none() => self.next -= 1,
            None => {}
        }
    }

    /// Returns a request after which this session sees every acknowledged write.
    fn barrier(&self) -> Request {
        let path = self.folder.as_str().into();
        if self.common.has_quorum_sync {
            Request::Sync { path }
        } else {
            Request::SetData(SetDataRequest { path, data: None, version: -1 })
        }
    }

    /// Returns the version of a znode after all earlier requests, or `None` if it does not exist.
    fn read_version(&mut self, number: u64) -> Option<i32> {
        let path: Path = format!("{}/{number}", self.folder).into();
        let no_node = ErrorCode::NoNode.to_wire();
        loop {
            let latest = self.common.latest();
            let sessions = self.client.sessions();
            if self.client.send_request(self.barrier()).result.is_err() {
                continue;
            }

            let read =
                self.client.send_request(Request::Exists { path: path.clone(), watch: false });
            let version = match read.result {
                Ok(Response::Stat(stat)) => Some(stat.version),
                Err(CallError::Refused { code }) if code == no_node => None,
                Ok(_) | Err(_) => continue,
            };

            if self.client.sessions() != sessions {
                continue;
            }
            if read.zxid < latest {
                let what = format!("stale read after barrier: {} < {latest}", read.zxid);
                self.common.report.record_failure(what);
            }
            return version;
        }
    }
}

/// Returns true if `code` means that the session expired or moved, leaving the outcome unknown.
fn is_session_error(code: i32) -> bool {
    let codes = [ErrorCode::SessionExpired, ErrorCode::SessionMoved];
    codes.iter().any(|of_session| of_session.to_wire() == code)
}

fn create(path: &str, data: &str) -> Request {
    Request::Create(new_znode(path, Some(data.to_owned().into()), CreateMode::Persistent))
}

/// Returns the deterministic data, of varying length, for a znode index and version.
pub fn value(number: u64, version: i32) -> String {
    let mut prng = Prng::new(number << 32 | u64::from(version.unsigned_abs()));
    let len = prng.below(VALUE_MAX) as usize;
    format!("{number} in version {version} {}", "x".repeat(len))
}
