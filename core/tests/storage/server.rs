//! A storage test harness that applies writes, crashes at any file operation, and recovers.
//!
//! A reference model tracks the sequence of states that the writes pass through.

use std::collections::VecDeque;

use bytes::Bytes;
use zablab_core::config::FilesConfig;
use zablab_core::prng::Prng;
use zablab_core::storage::txnlog::{Damage, LogCorruption};
use zablab_core::storage::{
    FileId, FileOp, RecoverError, Recovery, StorageWriter, Write, install_ops, recover,
    recover_verified, snapshot_ops,
};
use zablab_core::tree::Database;
use zablab_core::txn::{CreateKind, CreateTxn, Txn, TxnHeader};
use zablab_core::types::{Epoch, Epochs, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::txn;

use super::disk::{Crash, Disk};

/// An action that a test applies to the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Appends a few records without syncing.
    Append,
    /// Syncs the log, which ends a batch.
    Sync,
    /// Truncates the history to a random transaction, as TRUNC does.
    Truncate,
    /// Increases `acceptedEpoch`.
    Accept,
    /// Sets `currentEpoch` to `acceptedEpoch`. The next transaction uses that epoch.
    Adopt,
    /// Installs a random snapshot, as SNAP does.
    Install,
    /// Starts a background snapshot.
    Snapshot,
    /// Reloads the state from disk without a crash.
    Reload,
    /// Crashes between two actions.
    Crash(Crash),
    /// Crashes after `n` more file operations.
    CrashAfter(usize, Crash),
}

/// A state that recovery may return.
#[derive(Clone, Debug)]
struct State {
    database: Database,
    epochs: Epochs,
    /// All states since the last SNAP or the first start. These are the valid TRUNC targets.
    history: Vec<Database>,
}

impl State {
    /// Returns the epochs after recovery, which raises `currentEpoch` to the epoch of the last
    /// transaction.
    fn recovered_epochs(&self) -> Epochs {
        let current = self.epochs.current.max(self.database.last_zxid.epoch());
        Epochs { current, ..self.epochs }
    }

    fn matches(&self, database: &Database, epochs: Epochs) -> bool {
        summary(&self.database) == summary(database) && self.recovered_epochs() == epochs
    }
}

type Summary = (Zxid, u64, u64, Vec<(SessionId, i32)>);

fn summary(database: &Database) -> Summary {
    let sessions = database.sessions.iter().map(|(session, timeout)| (*session, *timeout));
    let tree = &database.tree;
    (database.last_zxid, tree.digest(), tree.node_count(), sessions.collect())
}

/// A server's storage layer with its simulated disk and the reference model.
pub struct Server {
    pub disk: Disk,
    config: FilesConfig,
    files: Option<StorageWriter>,
    rng: Prng,
    /// The states that the disk may hold, oldest first. The first one is durable.
    states: Vec<State>,
    background: Option<(Zxid, VecDeque<FileOp>)>,
    /// The number of file operations until the next crash, and the kind of crash.
    crash_countdown: Option<(usize, Crash)>,
    /// The number of file operations executed so far.
    pub ops_run: usize,
    /// Whether a crash has lost sectors out of order since the last successful start.
    may_have_holes: bool,
    /// Whether recovery refused a hole that causes a wrong checksum, which ends the run.
    is_refused: bool,
}

/// Signals that the server crashed during an action.
struct Crashed(Crash);

impl Server {
    pub fn new(preallocate: u64, seed: u64) -> Server {
        let database = Database::initial();
        let history = vec![database.clone()];
        let genesis = State { database, epochs: Epochs::default(), history };
        Server {
            disk: Disk::default(),
            config: FilesConfig { preallocate, ..FilesConfig::default() },
            files: None,
            rng: Prng::new(seed),
            states: vec![genesis],
            background: None,
            crash_countdown: None,
            ops_run: 0,
            may_have_holes: false,
            is_refused: false,
        }
    }

    /// Starts the server, applies all actions, and finishes with a crash and recovery.
    pub fn run(&mut self, acts: &[Action]) {
        self.start();
        for act in acts {
            if self.is_refused {
                return;
            }
            if let Err(Crashed(crash)) = self.apply_action(*act) {
                self.crash(crash);
            }
        }
        self.crash(Crash::PowerAnyOrder);
    }

    fn crash(&mut self, crash: Crash) {
        self.files = None;
        self.background = None;
        let mut rng = Prng::new(self.rng.next_u64());
        self.disk.crash(crash, &mut rng);
        self.may_have_holes |= crash == Crash::PowerAnyOrder;
        // The server may crash again while recovery repairs the files.
        let again = self.rng.index(3) == 0;
        self.crash_countdown = again.then(|| (self.rng.index(12), Crash::PowerAnyOrder));
        self.start();
    }

    fn start(&mut self) {
        loop {
            match self.load() {
                Ok(()) => return,
                Err(Crashed(crash)) => {
                    let mut rng = Prng::new(self.rng.next_u64());
                    self.disk.crash(crash, &mut rng);
                    self.may_have_holes |= crash == Crash::PowerAnyOrder;
                }
            }
        }
    }

    /// Runs recovery, checks the result against the reference model, and applies the repairs.
    fn load(&mut self) -> Result<(), Crashed> {
        let disk = self.disk.clone();
        let recovery =
            recover(&disk.list(), &mut |file, at, len| disk.read(file, at, len), self.config);
        if let Err(RecoverError::CorruptLog { corrupt, .. }) = recovery
            && let LogCorruption { damage: Damage::Checksum { .. }, .. } = corrupt
            && self.may_have_holes
        {
            self.is_refused = true;
            return Ok(());
        }
        let Recovery { recovered, files, repairs } = recovery.unwrap_or_else(|error| {
            panic!("{error}\n{:?}", disk.list());
        });
        // This disk does not sync the header of a new log. No other crash may be reported as
        // corruption.
        let read = &mut |file: &FileId, at, len| disk.read(file, at, len);
        let refusal = recover_verified(&disk.list(), read, self.config).err();
        assert!(matches!(refusal, None | Some(RecoverError::BlankLog { .. })), "{refusal:?}");
        let found =
            self.states.iter().rposition(|s| s.matches(&recovered.database, recovered.epochs));
        let Some(found) = found else {
            panic!(
                "recovered {:?} {:?}\nof {:#?}\nfrom {:?}",
                summary(&recovered.database),
                recovered.epochs,
                self.states.iter().map(|s| (summary(&s.database), s.epochs)).collect::<Vec<_>>(),
                disk.list(),
            );
        };
        assert_eq!(files.last_zxid(), recovered.database.last_zxid);
        assert_eq!(files.epochs(), recovered.epochs);
        let digests = recovered.notes.iter().find(|note| note.text.contains("digest"));
        assert_eq!(digests, None);
        let recent: Vec<Zxid> = recovered.recent.iter().map(|record| record.zxid()).collect();
        assert!(recent.is_sorted_by(|a, b| b.follows(*a)));
        assert!(recent.last().is_none_or(|last| *last == recovered.database.last_zxid));
        self.states.truncate(found + 1);
        for op in &repairs {
            self.run_op(op)?;
        }
        self.states.drain(..found);
        self.states[0].epochs = recovered.epochs;
        self.files = Some(files);
        self.may_have_holes = false;
        self.crash_countdown = None;
        Ok(())
    }

    fn apply_action(&mut self, act: Action) -> Result<(), Crashed> {
        match act {
            Action::Append => {
                for _ in 0..=self.rng.index(3) {
                    self.append()?;
                }
                Ok(())
            }
            Action::Sync => self.sync(),
            Action::Truncate => {
                self.finish_background_snapshot()?;
                let keep = self.rng.index(self.last().history.len().max(1));
                let after = self.last().history[keep].last_zxid;
                self.write(Write::Truncate { after }, |state| {
                    state.history.truncate(keep + 1);
                    state.database = state.history[keep].clone();
                })
            }
            Action::Accept => {
                let accepted = Epoch(self.last().epochs.accepted.0 + 1 + self.rng.index(2) as u32);
                let write = Write::SetAcceptedEpoch(accepted);
                self.write(write, |state| state.epochs.accepted = accepted)
            }
            Action::Adopt => {
                let current = self.last().epochs.accepted;
                let write = Write::SetCurrentEpoch(current);
                self.write(write, |state| state.epochs.current = current)
            }
            Action::Install => {
                self.finish_background_snapshot()?;
                let database = self.random_leader_state();
                let write = Write::InstallSnapshot { state: Box::new(database.clone()) };
                self.write(write, |state| {
                    state.history = vec![database.clone()];
                    state.database = database;
                })
            }
            Action::Snapshot => {
                self.finish_background_snapshot()?;
                self.sync()?;
                let database = &self.last().database;
                let ops = snapshot_ops(database, None).collect();
                self.background = Some((database.last_zxid, ops));
                Ok(())
            }
            Action::Reload => {
                self.finish_background_snapshot()?;
                self.sync()?;
                assert_eq!(self.states.len(), 1);
                self.load()
            }
            Action::Crash(crash) => Err(Crashed(crash)),
            Action::CrashAfter(ops, crash) => {
                self.crash_countdown = Some((ops, crash));
                Ok(())
            }
        }
    }

    fn append(&mut self) -> Result<(), Crashed> {
        let State { mut database, epochs, history: _ } = self.last().clone();
        let last = database.last_zxid;
        let zxid = if epochs.current > last.epoch() {
            Zxid::new(epochs.current, 1)
        } else {
            Zxid(last.0 + 1)
        };
        let header =
            TxnHeader { session: SessionId(7), cxid: Xid(1), zxid, time: WallMs(zxid.0 as i64) };
        let txn = match self.rng.index(4) {
            0 => Txn::CreateSession { timeout_ms: self.rng.index(90_000) as i32 },
            1 => Txn::Error(-101),
            _ => self.create(zxid),
        };
        database.apply(&header, &txn);
        let digest = (!matches!(txn, Txn::Error(_))).then(|| database.tree.digest());
        let record = txn::encode(&header, &txn, digest);
        self.write(Write::Append { zxid, record }, |state| {
            state.history.push(database.clone());
            state.database = database;
        })
    }

    /// Returns a create with data of random length, sometimes longer than the preallocation size.
    fn create(&mut self, zxid: Zxid) -> Txn {
        let len = match self.rng.index(8) {
            0 => 5000,
            1 => 0,
            _ => self.rng.index(200),
        };
        let data: Bytes = (0..len).map(|_| self.rng.next_u64() as u8).collect::<Vec<_>>().into();
        Txn::Create(CreateTxn {
            path: format!("/n{:x}", zxid.0).into(),
            data: Some(data),
            acl: Vec::new(),
            kind: CreateKind::Create,
            ephemeral: false,
            parent_cversion: zxid.counter() as i32,
        })
    }

    /// Returns a snapshot that a leader might send, ahead of or behind the local state, in any
    /// epoch up to `acceptedEpoch`.
    fn random_leader_state(&mut self) -> Database {
        let epoch = Epoch(self.rng.index(self.last().epochs.accepted.0 as usize + 1) as u32);
        let zxid = Zxid::new(epoch, self.rng.index(12) as u32);
        let mut database = Database::initial();
        let header = TxnHeader { session: SessionId(8), cxid: Xid(1), zxid, time: WallMs(1) };
        let txn = self.create(zxid);
        database.apply(&header, &txn);
        database
    }

    /// Plans and executes one write. An append becomes durable only at the next sync.
    fn write(&mut self, write: Write, change: impl FnOnce(&mut State)) -> Result<(), Crashed> {
        let mut ops = Vec::new();
        let disk = self.disk.clone();
        let files = self.files.as_mut().expect("server is running");
        if let Write::InstallSnapshot { state } = &write {
            files.sync(&mut ops);
            ops.extend(install_ops(state, None));
        }
        let planned = files.plan(&write, &mut |file, at, len| disk.read(file, at, len), &mut ops);
        planned.unwrap_or_else(|error| panic!("{write:?}: {error}"));
        let mut state = self.last().clone();
        change(&mut state);
        self.states.push(state);
        for op in &ops {
            self.run_op(op)?;
        }
        if !matches!(write, Write::Append { .. }) {
            self.mark_all_durable();
        }
        Ok(())
    }

    fn sync(&mut self) -> Result<(), Crashed> {
        let mut ops = Vec::new();
        self.files.as_mut().expect("server is running").sync(&mut ops);
        for op in &ops {
            self.run_op(op)?;
        }
        self.mark_all_durable();
        Ok(())
    }

    fn mark_all_durable(&mut self) {
        let last = self.states.len() - 1;
        self.states.drain(..last);
    }

    fn last(&self) -> &State {
        self.states.last().expect("states is never empty")
    }

    /// Executes `op` unless a crash is due, then possibly advances the background snapshot.
    fn run_op(&mut self, op: &FileOp) -> Result<(), Crashed> {
        self.run_one(op)?;
        if self.rng.index(2) == 0 {
            self.background_step()?;
        }
        Ok(())
    }

    fn run_one(&mut self, op: &FileOp) -> Result<(), Crashed> {
        match &mut self.crash_countdown {
            Some((0, crash)) => {
                let crash = *crash;
                self.crash_countdown = None;
                return Err(Crashed(crash));
            }
            Some((left, _)) => *left -= 1,
            None => {}
        }
        self.ops_run += 1;
        self.disk.run(op);
        Ok(())
    }

    fn background_step(&mut self) -> Result<(), Crashed> {
        let Some((zxid, ops)) = &mut self.background else { return Ok(()) };
        let zxid = *zxid;
        match ops.pop_front() {
            Some(op) => self.run_one(&op),
            None => {
                self.background = None;
                self.files.as_mut().expect("server is running").snapshot_taken(zxid);
                Ok(())
            }
        }
    }

    fn finish_background_snapshot(&mut self) -> Result<(), Crashed> {
        while self.background.is_some() {
            self.background_step()?;
        }
        Ok(())
    }
}
