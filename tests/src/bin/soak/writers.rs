//! Clients that write, and know what must come of it: each has a folder of its own.
//!
//! Nobody else writes there, so every answer is foreseen: a missing znode, one that is there
//! already or one of another version is a write that was lost, or done twice. A write without an
//! answer is looked for after a barrier that needs a quorum.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, RwLock};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use zablab_core::client::CallError;
use zablab_core::prng::Prng;
use zablab_core::tree::acl::{ALL, world_anyone};
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{
    CreateMode, CreateRequest, DeleteRequest, ErrorCode, Request, Response, SetDataRequest,
};

use crate::client::{Answer, Client};
use crate::options::Options;
use crate::report::{Report, locked};

/// Below it are the folders of all writers.
pub const FOLDER: &str = "/soak";
/// The session timeout of a writer.
const TIMEOUT: Duration = Duration::from_secs(6);
/// Znodes of one writer, so that the tree does not grow for ever.
const KEPT: usize = 200;
/// The most bytes of a value.
const VALUE_MAX: u64 = 2000;

/// What all writers share.
pub struct Common {
    /// Where what happens is told.
    pub report: Arc<Report>,
    /// Whether `sync` needs a quorum. A deposed ZooKeeper leader may answer one by itself.
    pub has_quorum_sync: bool,
    /// How long each client waits between two requests.
    pub interval: Duration,
    /// When a write was last acknowledged.
    last_write: Mutex<Instant>,
    /// The greatest zxid of a write that any client was told of.
    acknowledged: AtomicU64,
    /// Taken for writing while nobody may write.
    quiet: RwLock<()>,
    /// Set when the writers are to end.
    over: AtomicBool,
}

impl Common {
    /// Before the first write.
    pub fn new(report: Arc<Report>, options: &Options) -> Common {
        Common {
            report,
            has_quorum_sync: options.zookeeper.is_empty(),
            interval: options.interval,
            last_write: Mutex::new(Instant::now()),
            acknowledged: AtomicU64::new(0),
            quiet: RwLock::new(()),
            over: AtomicBool::new(false),
        }
    }

    /// When a write was last acknowledged.
    pub fn last_write(&self) -> Instant {
        *locked(&self.last_write)
    }

    /// Whether all clients are to end.
    pub fn is_over(&self) -> bool {
        self.over.load(Ordering::SeqCst)
    }

    /// Does something while nobody writes.
    pub fn in_quiet<T>(&self, work: impl FnOnce() -> T) -> T {
        let _quiet = self.quiet.write();
        work()
    }

    /// The greatest zxid that a client knows; what is done from now on comes behind it.
    pub fn latest(&self) -> Zxid {
        Zxid(self.acknowledged.load(Ordering::SeqCst))
    }

    /// A write that began when `latest` was acknowledged is done with `zxid`. If that is not
    /// greater, two leaders have committed side by side.
    fn acknowledge(&self, latest: Zxid, zxid: Zxid) {
        if zxid <= latest {
            let what = format!("a write got {zxid} though {latest} was acknowledged before it");
            self.report.wrong(what);
        }
        self.acknowledged.fetch_max(zxid.0, Ordering::SeqCst);
        *locked(&self.last_write) = Instant::now();
        self.report.count("acknowledged writes");
    }
}

/// All writers of a run.
pub struct Writers {
    common: Arc<Common>,
    threads: Vec<JoinHandle<Writer>>,
}

impl Writers {
    /// Lets `count` clients of these servers write.
    pub fn start(common: &Arc<Common>, servers: &[SocketAddr], count: u64, seed: u64) -> Writers {
        let writer = |number| {
            let seed = seed.wrapping_mul(1000).wrapping_add(number);
            let mut writer = Writer {
                common: Arc::clone(common),
                client: Client::new(servers, TIMEOUT, seed),
                folder: format!("{FOLDER}/{number}"),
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

    /// Ends them; gives what must be there, by path.
    pub fn finish(self) -> BTreeMap<String, String> {
        self.common.over.store(true, Ordering::SeqCst);
        let mut all = BTreeMap::new();
        for thread in self.threads {
            match thread.join() {
                Ok(writer) => all.extend(writer.finish()),
                Err(_) => self.common.report.wrong("a writer panicked".to_owned()),
            }
        }
        all
    }
}

/// One client with its folder.
struct Writer {
    common: Arc<Common>,
    client: Client,
    folder: String,
    prng: Prng,
    /// The version of each of its znodes, by number.
    known: BTreeMap<u64, i32>,
    next: u64,
}

/// A write to a znode of the writer: the version it has before and after, `None` without a znode.
#[derive(Clone, Copy, Debug)]
struct Change {
    number: u64,
    before: Option<i32>,
    after: Option<i32>,
}

impl Writer {
    fn run(&mut self) {
        for folder in [FOLDER.to_owned(), self.folder.clone()] {
            self.make_folder(&folder);
        }
        while !self.common.is_over() {
            let common = Arc::clone(&self.common);
            self.client.rest(common.interval);
            let _noise = common.quiet.read();
            let change = self.draw();
            self.write(change);
        }
    }

    fn finish(self) -> BTreeMap<String, String> {
        let Writer { client, folder, known, .. } = self;
        client.close();
        let path = |number: &u64| format!("{folder}/{number}");
        known.iter().map(|(number, version)| (path(number), value(*number, *version))).collect()
    }

    /// Others may make the same one, or this writer without being told.
    fn make_folder(&mut self, path: &str) {
        while !self.common.is_over() {
            let exists = ErrorCode::NodeExists.to_wire();
            match self.client.ask(create(path, "")).result {
                Ok(_) => return,
                Err(CallError::Refused { code }) if code == exists => return,
                Err(_) => {}
            }
        }
    }

    /// The next change: more new znodes than old ones go, until there are enough.
    fn draw(&mut self) -> Change {
        let oldest = self.known.first_key_value().map(|(number, version)| (*number, *version));
        match (self.prng.below(10), oldest) {
            (0..4, Some(_)) => {
                let at = self.prng.below(self.known.len() as u64) as usize;
                let (number, version) = self.known.iter().nth(at).expect("it is below the length");
                let after = Some(*version + 1);
                Change { number: *number, before: Some(*version), after }
            }
            (_, Some((number, version))) if self.known.len() >= KEPT => {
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
        let Answer { zxid, result } = self.client.ask(self.request(change));
        match result {
            Ok(_) => {
                self.common.acknowledge(latest, zxid);
                self.learn(change.number, change.after);
            }
            Err(CallError::Refused { code }) if !is_of_session(code) => {
                let what = format!("{}: {change:?} was answered with error {code}", self.folder);
                self.common.report.wrong(what);
                let found = self.look(change.number);
                self.learn(change.number, found);
            }
            Err(_) => {
                self.common.report.count("writes without an answer");
                let found = self.look(change.number);
                if found != change.before && found != change.after {
                    let what = format!("{}: {change:?}, but found {found:?}", self.folder);
                    self.common.report.wrong(what);
                }
                self.learn(change.number, found);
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

    fn learn(&mut self, number: u64, version: Option<i32>) {
        match version {
            Some(version) => _ = self.known.insert(number, version),
            // It was not made: the next one gets its number, so that there are no gaps.
            None if self.known.remove(&number).is_none() => self.next -= 1,
            None => {}
        }
    }

    /// A request after which this session sees every acknowledged write.
    fn barrier(&self) -> Request {
        let path = self.folder.as_str().into();
        if self.common.has_quorum_sync {
            Request::Sync { path }
        } else {
            Request::SetData(SetDataRequest { path, data: None, version: -1 })
        }
    }

    /// The version that a znode has behind all that was asked for; `None` if there is none.
    fn look(&mut self, number: u64) -> Option<i32> {
        let path: Path = format!("{}/{number}", self.folder).into();
        let no_node = ErrorCode::NoNode.to_wire();
        loop {
            let (latest, sessions) = (self.common.latest(), self.client.sessions());
            if self.client.ask(self.barrier()).result.is_err() {
                continue;
            }
            let read = self.client.ask(Request::Exists { path: path.clone(), watch: false });
            let version = match read.result {
                Ok(Response::Stat(stat)) => Some(stat.version),
                Err(CallError::Refused { code }) if code == no_node => None,
                Ok(_) | Err(_) => continue,
            };
            if self.client.sessions() != sessions {
                continue;
            }
            if read.zxid < latest {
                let what = format!("a read after a barrier saw {}, not {latest}", read.zxid);
                self.common.report.wrong(what);
            }
            return version;
        }
    }
}

/// Whether an error says nothing of the znode, but that the session is over, or elsewhere.
fn is_of_session(code: i32) -> bool {
    let codes = [ErrorCode::SessionExpired, ErrorCode::SessionMoved];
    codes.iter().any(|of_session| of_session.to_wire() == code)
}

fn create(path: &str, data: &str) -> Request {
    Request::Create(CreateRequest {
        path: path.into(),
        data: Some(data.to_owned().into()),
        acl: vec![world_anyone(ALL)],
        flags: CreateMode::Persistent.to_wire(),
    })
}

/// What a znode of this number and version holds: some bytes, or many.
pub fn value(number: u64, version: i32) -> String {
    let mut prng = Prng::new(number << 32 | u64::from(version.unsigned_abs()));
    let len = prng.below(VALUE_MAX) as usize;
    format!("{number} in version {version} {}", "x".repeat(len))
}
