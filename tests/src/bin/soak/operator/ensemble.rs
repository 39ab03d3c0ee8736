//! Applies a sequence to one ensemble and records the symptoms.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use zablab_core::prng::Prng;
use zablab_harness::power::{self, Tear};
use zablab_harness::{Exit, Fault, Servers, ZooKeeper, copy_directory, txnlog};

use super::disk;
use super::ledger::{Ledger, SESSION_TIMEOUT};
use super::steps::{Damage, Role, Sequence, Step};
use super::verdict::{Outcome, Refusal, Symptom};
use crate::options::Options;
use crate::setup::create_servers;

const MEMBERS: [u16; 3] = [1, 2, 3];
/// The servers that provide the directories and ports of a foreign ensemble.
const FOREIGN: [u16; 3] = [4, 5, 6];
/// The exit code of a Zablab server that refuses its data.
const EXIT_DATA: i32 = 3;
/// The longest wait for a process to load its data.
const START_LIMIT: Duration = Duration::from_secs(120);
/// The longest wait for a running quorum to serve. It covers `syncLimit` and `initLimit` thrice.
const SERVE_LIMIT: Duration = Duration::from_secs(20);
/// How long a server without a quorum gets to join a leader nevertheless, and how long a follower
/// gets to apply the latest writes.
const SHORT_LIMIT: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The number of writes that a power failure interrupts, or that a foreign ensemble has.
const UNTRACKED_WRITES: u64 = 8;

/// Applies `sequence` to new Zablab servers, or to `zookeeper` servers if given.
///
/// # Errors
/// Fails if the ensemble does not form, or a process or file cannot be created.
pub fn run(
    options: &Options,
    zookeeper: Option<&ZooKeeper>,
    sequence: &Sequence,
) -> io::Result<Outcome> {
    let ids = MEMBERS.into_iter().chain(FOREIGN);
    let zookeeper = ids.filter_map(|id| Some((id, zookeeper?.clone()))).collect();
    let lines = format!(
        "preAllocSize=64\nsnapCount={}\nmaxSessionTimeout={}\n",
        sequence.snap_count,
        SESSION_TIMEOUT.as_millis()
    );
    let mut ensemble = Ensemble {
        servers: create_servers(&Options { zookeeper, ..options.clone() }, FOREIGN[2], &lines)?,
        prng: Prng::new(sequence.seed),
        ledger: Ledger::default(),
        outcome: Outcome::default(),
        episode: Episode::default(),
    };

    ensemble.form(sequence.first_start)?;
    for (index, step) in sequence.steps.iter().enumerate() {
        ensemble.apply(index, step)?;
        if matches!(step, Step::Recover(_)) && !ensemble.begin_episode() {
            break;
        }
    }
    Ok(ensemble.outcome)
}

struct Ensemble {
    servers: Servers,
    prng: Prng,
    ledger: Ledger,
    outcome: Outcome,
    episode: Episode,
}

#[derive(Default)]
struct Episode {
    /// The server ids, in the order of [`Role::ALL`].
    ids: [u16; 3],
    /// The member lists of the misconfigured servers.
    lists: BTreeMap<u16, Vec<u16>>,
    /// The checksums of the files of each server whose log was damaged.
    damaged_logs: BTreeMap<u16, Vec<(PathBuf, u32)>>,
    /// The servers that exited, each with the refusal that explains it.
    exits: BTreeMap<u16, Option<Refusal>>,
}

impl Ensemble {
    /// Starts the servers one by one, so that both ensembles elect the same first leader.
    fn form(&mut self, order: [u16; 3]) -> io::Result<()> {
        for id in order {
            self.servers.configure(id, &MEMBERS)?;
            self.start_and_join(id)?;
        }
        if !self.begin_episode() {
            return Err(io::Error::other("the new ensemble does not serve"));
        }
        Ok(())
    }

    /// Assigns the roles. Returns false unless all servers serve under one leader.
    fn begin_episode(&mut self) -> bool {
        if self.outcome.has_server_down() {
            return false;
        }
        let mut leader = None;
        let all_serve = self.wait(SERVE_LIMIT, |this| {
            leader = this.servers.leader();
            leader.is_some() && MEMBERS.iter().all(|id| this.servers.mode(*id).is_some())
        });
        let mut ids = MEMBERS;
        ids.sort_by_key(|id| Some(*id) != leader);
        self.episode = Episode { ids, ..Episode::default() };
        all_serve
    }

    fn apply(&mut self, index: usize, step: &Step) -> io::Result<()> {
        self.record_exits();
        let ids = self.episode.ids;
        let id = |role: Role| ids[role as usize];

        match *step {
            Step::Write(role, count) => self.write(id(role), index, count),
            Step::Inject(Fault::Start, role) => self.start(id(role))?,
            Step::Inject(fault, role) => self.servers.inject(fault, &[id(role)])?,
            Step::CrashAll => self.servers.inject(Fault::Crash, &MEMBERS)?,
            Step::PowerOffAll(tears) => self.cut_power(index, tears)?,
            Step::Damage(role, damage) => self.damage(id(role), damage)?,
            Step::Wipe { role, autocreate } => self.replace_disk(id(role), autocreate)?,
            Step::Shorten { role, with, standalone } => {
                let list: Vec<u16> = [role].into_iter().chain(with).map(id).collect();
                self.misconfigure(id(role), id(role), list, standalone)?;
            }
            Step::SwapIds(a, b) => {
                self.misconfigure(id(a), id(b), MEMBERS.to_vec(), true)?;
                self.misconfigure(id(b), id(a), MEMBERS.to_vec(), true)?;
            }
            Step::Foreign { at, alone, epoch } => self.start_foreign(id(at), alone, epoch)?,
            Step::Correct => self.correct()?,
            Step::Recover(order) => self.recover(order.map(id))?,
        }
        Ok(())
    }

    fn write(&mut self, id: u16, batch: usize, count: u64) {
        if !self.try_write(id, batch, count) {
            let detail = format!("through server {id}, while {:?} ran", self.servers.healthy());
            self.record(Symptom::Unavailable(batch), self.explain_outage(id), detail);
        }
    }

    /// Returns true if all writes were acknowledged. Waits until the other members have applied
    /// them, so that the next fault finds both ensembles in the same state.
    fn try_write(&mut self, id: u16, batch: usize, count: u64) -> bool {
        let address = self.servers.address(id);
        if !self.wait_for_server(id, |this| this.ledger.write(address, batch, count).is_ok()) {
            return false;
        }
        let mut peers = self.running_members(id);
        peers.retain(|peer| self.list(*peer).contains(&id));
        self.wait(SHORT_LIMIT, |this| {
            let zxid = this.servers.zxid(id);
            zxid.is_some() && peers.iter().all(|peer| this.servers.zxid(*peer) == zxid)
        });
        true
    }

    /// Returns the refusal that keeps server `id` from serving, if any.
    fn explain_outage(&self, id: u16) -> Option<Refusal> {
        let list = self.list(id);
        let running = self.running_members(id);
        if !running.contains(&id) {
            return self.episode.exits.get(&id).copied().flatten();
        }
        let has_quorum = 2 * running.len() > list.len();
        if !has_quorum {
            return self.episode.exits.values().find_map(|refusal| *refusal);
        }

        let mut absent = list.iter().filter(|member| !running.contains(member));
        let is_awaited = absent.any(|member| running.iter().any(|id| self.waits_for(*id, *member)));
        if is_awaited { Some(Refusal::EmptyVoter) } else { None }
    }

    /// Returns whether server `id` has said since its start that it waits for `member`.
    fn waits_for(&self, id: u16, member: u16) -> bool {
        self.servers.log(id).contains(&format!("so it waits for server {member} "))
    }

    fn replace_disk(&mut self, id: u16, autocreate: bool) -> io::Result<()> {
        self.servers.set_autocreate(id, autocreate)?;
        self.servers.inject(Fault::Wipe, &[id])
    }

    /// Commits writes, kills all servers, and then tears those writes as if no server had synced
    /// them. No client would have seen them acknowledged, so they may be lost.
    fn cut_power(&mut self, batch: usize, tears: [Option<Tear>; 3]) -> io::Result<()> {
        let folders = self.episode.ids.map(|id| self.servers.folder(id));
        let synced: Vec<_> =
            folders.iter().map(|it| power::log_end(it)).collect::<Result<_, _>>()?;

        if let Some(id) = self.servers.healthy().pop() {
            self.write(id, batch, UNTRACKED_WRITES);
        }
        self.ledger.forget(batch);
        self.servers.inject(Fault::Crash, &MEMBERS)?;

        for ((folder, synced), tear) in folders.iter().zip(synced).zip(tears) {
            if let (Some(synced), Some(tear)) = (synced, tear) {
                power::tear_log(folder, &synced, tear, &mut self.prng)?;
            }
        }
        Ok(())
    }

    fn damage(&mut self, id: u16, damage: Damage) -> io::Result<()> {
        let folder = self.servers.folder(id);
        if disk::apply(&folder, damage)? && !damage.is_to_snapshot() {
            self.episode.damaged_logs.insert(id, disk::checksums(&folder)?);
        }
        Ok(())
    }

    fn misconfigure(
        &mut self,
        id: u16,
        myid: u16,
        list: Vec<u16>,
        standalone: bool,
    ) -> io::Result<()> {
        let members: Vec<(u16, u16)> = list.iter().map(|member| (*member, *member)).collect();
        self.episode.lists.insert(id, list);
        self.servers.configure_as(id, myid, &members, &format!("standaloneEnabled={standalone}\n"))
    }

    /// Starts an ensemble with its own data, whose server `at` uses the ports of our server `at`.
    fn start_foreign(&mut self, at: u16, alone: bool, epoch: u32) -> io::Result<()> {
        let others = MEMBERS.into_iter().filter(|id| *id != at && !alone);
        let members: Vec<(u16, u16)> =
            [(at, at)].into_iter().chain(others.zip(FOREIGN[1..].iter().copied())).collect();
        for (id, (myid, _)) in FOREIGN.into_iter().zip(&members).take(2) {
            self.servers.configure_as(id, *myid, &members, "standaloneEnabled=false\n")?;
            let directory = txnlog::directory(&self.servers.folder(id));
            fs::create_dir_all(&directory)?;
            for name in ["acceptedEpoch", "currentEpoch"] {
                fs::write(directory.join(name), epoch.to_string())?;
            }
            self.start(id)?;
        }

        let address = self.servers.address(FOREIGN[0]);
        let mut ledger = Ledger::default();
        // The foreign ensemble may itself be disturbed by ours, which is not a symptom of ours.
        self.wait(SERVE_LIMIT, |_| ledger.write(address, usize::MAX, UNTRACKED_WRITES).is_ok());
        Ok(())
    }

    fn correct(&mut self) -> io::Result<()> {
        self.servers.inject(Fault::Crash, &FOREIGN)?;
        for id in std::mem::take(&mut self.episode.lists).into_keys() {
            self.servers.inject(Fault::Stop, &[id])?;
            self.servers.configure(id, &MEMBERS)?;
        }
        Ok(())
    }

    fn recover(&mut self, order: [u16; 3]) -> io::Result<()> {
        for id in order {
            if !self.servers.running().contains(&id) && !self.episode.exits.contains_key(&id) {
                self.start_and_join(id)?;
            }
        }

        for id in order {
            if !self.servers.running().contains(&id) {
                // The procedure of "Replacing a disk". The refused files are kept for inspection.
                let folder = self.servers.folder(id);
                copy_directory(&folder.join("data"), &folder.join("refused"))?;
                self.replace_disk(id, false)?;
                self.start(id)?;
            }
        }

        self.check_writes();
        self.outcome.check_recovery();
        self.outcome.episodes += 1;
        Ok(())
    }

    /// Reads all acknowledged writes from every server.
    fn check_writes(&mut self) {
        let mut missing: BTreeMap<u16, BTreeSet<usize>> = BTreeMap::new();
        self.wait(SERVE_LIMIT, |this| {
            for id in MEMBERS {
                if !missing.contains_key(&id) {
                    let found = this.ledger.find_missing(this.servers.address(id));
                    missing.extend(found.ok().map(|batches| (id, batches)));
                }
            }
            this.servers.running().iter().all(|id| missing.contains_key(id))
        });
        self.outcome.record_reads(self.episode.ids, &self.ledger.batches(), &missing);
    }

    /// Starts server `id`, and waits until it has loaded its data or exited.
    fn start(&mut self, id: u16) -> io::Result<()> {
        self.servers.inject(Fault::Start, &[id])?;
        self.wait(START_LIMIT, |this| {
            !this.servers.running().contains(&id) || this.servers.responds(id)
        });
        Ok(())
    }

    /// Starts server `id`. If it completes a quorum, waits for the election, so that the next
    /// server cannot influence it.
    fn start_and_join(&mut self, id: u16) -> io::Result<()> {
        self.start(id)?;
        if self.running_members(id).len() == 2 {
            self.wait_for_server(id, |this| this.servers.mode(id).is_some());
        }
        Ok(())
    }

    /// Waits for `condition` for as long as server `id` can be expected to begin serving.
    fn wait_for_server(&mut self, id: u16, mut condition: impl FnMut(&mut Self) -> bool) -> bool {
        let began = Instant::now();
        let mut is_met = false;
        self.wait(SERVE_LIMIT, |this| {
            let running = this.running_members(id);
            let has_quorum = 2 * running.len() > this.list(id).len();
            is_met = running.contains(&id) && condition(this);
            is_met || !running.contains(&id) || (!has_quorum && began.elapsed() > SHORT_LIMIT)
        });
        is_met
    }

    /// Polls `condition` and records exits. Returns false if the condition is not met in time.
    fn wait(&mut self, limit: Duration, mut condition: impl FnMut(&mut Self) -> bool) -> bool {
        let give_up = Instant::now() + limit;
        loop {
            self.record_exits();
            if condition(self) {
                return true;
            }
            if Instant::now() > give_up {
                return false;
            }
            std::thread::sleep(POLL_INTERVAL);
        }
    }

    fn record_exits(&mut self) {
        for Exit { id, code, line } in self.servers.take_exited() {
            let Some(place) = self.episode.ids.iter().position(|it| *it == id) else { continue };
            let files = disk::checksums(&self.servers.folder(id)).ok();
            let is_unchanged = files.is_some() && files == self.episode.damaged_logs.remove(&id);
            let is_refusal = code == Some(EXIT_DATA) && is_unchanged;
            let refusal = if is_refusal { Some(Refusal::DamagedLog) } else { None };
            self.episode.exits.insert(id, refusal);
            let symptom = Symptom::Exited(self.outcome.episodes, Role::ALL[place]);
            self.record(symptom, refusal, format!("server {id}, code {code:?}: {line}"));
        }
    }

    fn record(&mut self, symptom: Symptom, refusal: Option<Refusal>, detail: String) {
        let refusal = if self.servers.is_zablab(MEMBERS[0]) { refusal } else { None };
        self.outcome.record(symptom, refusal, detail);
    }

    /// Returns the member list in the `zoo.cfg` of server `id`.
    fn list(&self, id: u16) -> &[u16] {
        self.episode.lists.get(&id).map_or(&MEMBERS, Vec::as_slice)
    }

    /// Returns the servers in the list of server `id` that are running and not paused.
    fn running_members(&self, id: u16) -> Vec<u16> {
        self.servers.healthy().into_iter().filter(|peer| self.list(id).contains(peer)).collect()
    }
}
