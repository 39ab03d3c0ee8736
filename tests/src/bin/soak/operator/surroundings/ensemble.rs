//! Applies a sequence to one ensemble inside the sandbox, and records the symptoms.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::io;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use zablab_harness::{ChildProcess, Exit, Fault, Servers, ZooKeeper};

use super::clocks::Clock;
use super::disks::{Disk, FILL_DISK, GROWN_LOG_LEN};
use super::hosts::{self, Hosts};
use super::name_server::NameServers;
use super::occupant;
use super::steps::{NameService, Network, Port, Sequence, Step};
use crate::operator::ledger::{self, Ledger, SESSION_TIMEOUT};
use crate::operator::steps::Role;
use crate::operator::verdict::{Outcome, Refusal, Symptom};
use crate::options::Options;
use crate::setup::create_servers;

const MEMBERS: [u16; 3] = [1, 2, 3];
/// `initLimit` is the usual 20 s, which leaves time for slow lookups. `syncLimit` is 5 s.
const SETTINGS: &str = "tickTime=1000\ninitLimit=20\nsyncLimit=5\npreAllocSize=64\n";
/// The longest wait for a process to load its data.
const START_LIMIT: Duration = Duration::from_secs(120);
/// The longest wait for a write. It covers Java's cache of lookups (30 s) and `initLimit`.
const WRITE_LIMIT: Duration = Duration::from_secs(60);
/// The longest wait for all servers to serve. It also covers the longest interval between votes.
const RECOVERY_LIMIT: Duration = Duration::from_secs(90);
/// How long a follower gets to apply the latest writes.
const APPLY_LIMIT: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// How Zablab prints ENOSPC and EROFS.
const DISK_ERRORS: [&str; 2] = ["(os error 28)", "(os error 30)"];
/// How Zablab says that recovery does not fit on the disk.
const NO_SPACE: &str = "of free space in";

/// Applies `sequence` to new Zablab servers, or to `zookeeper` servers if given.
///
/// # Errors
/// Fails if the ensemble does not form, or a fault cannot be injected.
pub fn run(
    options: &Options,
    zookeeper: Option<&ZooKeeper>,
    sequence: &Sequence,
) -> io::Result<Outcome> {
    let zookeeper = MEMBERS.iter().filter_map(|id| Some((*id, zookeeper?.clone()))).collect();
    let hosts = Hosts::new()?;
    let mut ensemble = Ensemble {
        sequence,
        servers: create_servers(&Options { zookeeper, ..options.clone() }, MEMBERS[2], "")?,
        hosts,
        name_servers: NameServers::start()?,
        disks: BTreeMap::new(),
        clocks: BTreeMap::new(),
        occupants: Vec::new(),
        ledger: Ledger::with_ephemerals(),
        outcome: Outcome::default(),
        ids: MEMBERS,
    };
    ensemble.form(&options.lines)?;

    for (index, step) in sequence.steps.iter().enumerate() {
        log(&format!("step {index}: {step}"));
        ensemble.apply(index, *step)?;
        if *step == Step::Recover && !ensemble.begin_episode() {
            break;
        }
    }

    ensemble.servers.inject(Fault::Crash, &MEMBERS)?;
    ensemble.disks.values().try_for_each(Disk::save_data)?;
    Ok(ensemble.outcome)
}

struct Ensemble<'a> {
    sequence: &'a Sequence,
    servers: Servers,
    hosts: Hosts,
    name_servers: NameServers,
    disks: BTreeMap<u16, Disk>,
    clocks: BTreeMap<u16, Clock>,
    occupants: Vec<ChildProcess>,
    ledger: Ledger,
    outcome: Outcome,
    /// The server ids in this episode, in the order of [`Role::ALL`].
    ids: [u16; 3],
}

impl Ensemble<'_> {
    /// Installs the servers, with further `lines` in each `zoo.cfg`. Starts them one by one, so
    /// that both ensembles elect the same first leader.
    fn form(&mut self, lines: &str) -> io::Result<()> {
        for id in MEMBERS {
            let folder = self.servers.folder(id);
            let disk = Disk::mount(&folder)?;
            self.servers.set_disk(id, &disk.mount_point);
            self.disks.insert(id, disk);
            self.clocks.insert(id, Clock::new(&folder)?);
            self.create_host(id)?;
            self.servers.configure_with(id, &[], &(self.config() + lines))?;
        }
        self.publish_names();

        let [first, second, third] = self.sequence.first_start;
        self.start(first)?;
        self.start(second)?;
        self.wait(RECOVERY_LIMIT, |this| this.servers.zxid(second).is_some());
        self.start(third)?;
        if !self.begin_episode() {
            return Err(io::Error::other("the new ensemble does not serve"));
        }
        Ok(())
    }

    /// Returns the `zoo.cfg` lines, which list the servers by name. A server listens on all
    /// addresses of its namespace, because they change with its host.
    fn config(&self) -> String {
        let networks = self.sequence.networks();
        let mut text = format!(
            "{SETTINGS}clientPortAddress=0.0.0.0\nmaxSessionTimeout={}\nmultiAddress.enabled={}\n",
            SESSION_TIMEOUT.as_millis(),
            networks.len() > 1,
        );
        let ports = format!("{}:{}", Port::Quorum as u16, Port::Election as u16);
        for member in MEMBERS {
            let addresses: Vec<String> =
                networks.iter().map(|it| format!("{}:{ports}", hosts::name(member, *it))).collect();
            // Writing to a string cannot fail.
            let _ = writeln!(text, "server.{member}={}", addresses.join("|"));
        }
        text
    }

    /// Assigns the roles. Returns false unless all servers serve under one leader.
    fn begin_episode(&mut self) -> bool {
        if self.outcome.has_server_down() {
            return false;
        }
        let mut leader = None;
        let all_serve = self.wait(RECOVERY_LIMIT, |this| {
            leader = this.servers.leader();
            leader.is_some() && MEMBERS.iter().all(|id| this.servers.zxid(*id).is_some())
        });
        self.ids = MEMBERS;
        self.ids.sort_by_key(|id| Some(*id) != leader);
        log(&format!("{:?} are servers {:?}", Role::ALL, self.ids));
        all_serve
    }

    fn apply(&mut self, index: usize, step: Step) -> io::Result<()> {
        self.record_exits();
        let ids = self.ids;
        let id = |role: Role| ids[role as usize];

        match step {
            Step::Write(role, count) => self.write(id(role), index, count),
            Step::TryWrite(role, count) => {
                if let Err(error) = self.ledger.write(self.servers.address(id(role)), index, count)
                {
                    log(&format!("a write failed: {error}"));
                }
            }
            Step::GrowLogs(role) => self.grow_logs(id(role), index),
            Step::Wait(seconds) => {
                self.wait(Duration::from_secs(seconds), |_| false);
            }
            Step::Inject(Fault::Start, role) => self.start(id(role))?,
            Step::Inject(FILL_DISK, role) => {
                self.disk(id(role)).is_full = true;
                self.servers.inject(FILL_DISK, &[id(role)])?;
            }
            Step::Inject(fault, role) => self.servers.inject(fault, &[id(role)])?,
            Step::CrashAll => self.servers.inject(Fault::Crash, &MEMBERS)?,
            Step::StartIfExited(role) => {
                if !self.servers.running().contains(&id(role)) {
                    self.start(id(role))?;
                }
            }
            Step::Names(service) => self.name_servers.set_service(service),
            Step::Vanish(role) => {
                self.hosts.vanish(id(role))?;
                self.servers.inject(Fault::Crash, &[id(role)])?;
            }
            Step::RemoveNames(role) => {
                for network in Network::ALL {
                    self.name_servers.remove(&hosts::name(id(role), network));
                }
            }
            Step::NewHost(role) => self.create_host(id(role))?,
            Step::PacketLoss(loss) => self.hosts.begin_loss(loss.with_ids(id))?,
            Step::Occupy(role, port) => {
                self.occupants.push(occupant::start(self.hosts.enter(id(role)), port)?);
            }
            Step::ReadOnlyDisk(role) => self.disk(id(role)).make_read_only()?,
            Step::Link(role, linked) => self.disk(id(role)).link(linked)?,
            Step::Backup(role) => self.disk(id(role)).back_up()?,
            Step::Restore(role) => self.disk(id(role)).restore()?,
            Step::JumpClock(role, step_s) => {
                self.clocks.get_mut(&id(role)).expect("every member has a clock").step(step_s)?;
            }
            Step::Repair => self.repair()?,
            Step::Recover => self.recover()?,
        }
        Ok(())
    }

    fn write(&mut self, id: u16, batch: usize, count: u64) {
        let address = self.servers.address(id);
        self.write_with(id, batch, |this| this.ledger.write(address, batch, count));
    }

    fn grow_logs(&mut self, id: u16, batch: usize) {
        let address = self.servers.address(id);
        self.write_with(id, batch, |_| ledger::overwrite_root(address, GROWN_LOG_LEN));
    }

    /// Retries `write` through server `id` until it succeeds, or too many servers have exited.
    fn write_with(
        &mut self,
        id: u16,
        batch: usize,
        mut write: impl FnMut(&mut Self) -> io::Result<()>,
    ) {
        let mut result = Ok(());
        self.wait(WRITE_LIMIT, |this| {
            result = write(this);
            let running = this.servers.running();
            result.is_ok() || !running.contains(&id) || 2 * running.len() < MEMBERS.len()
        });
        if let Err(error) = result {
            let running = self.servers.running();
            let detail = format!("through server {id}, while {running:?} ran: {error}");
            self.outcome.record(Symptom::Unavailable(batch), None, detail);
            return;
        }

        // The next fault should find both ensembles in the same state.
        self.wait(APPLY_LIMIT, |this| {
            let running = this.servers.running();
            let zxids: BTreeSet<_> =
                running.iter().filter_map(|id| this.servers.zxid(*id)).collect();
            zxids.len() == 1
        });
    }

    /// Starts server `id` on its host, and waits until it has loaded its data or exited.
    fn start(&mut self, id: u16) -> io::Result<()> {
        let folder = self.servers.folder(id);
        let has_own_names = self.sequence.has_hosts_entry;
        let mut launcher = self.hosts.enter_with_hosts_file(id, &folder, has_own_names)?;
        if self.sequence.steps_clocks() {
            self.clocks[&id].attach(&mut launcher)?;
        }
        if !self.servers.is_zablab(id) {
            // ZooKeeper may parse the server list before it reads this key from `zoo.cfg`. Java's
            // performance data is a file in /tmp whose name, the process id, is not unique here.
            let has_two_networks = self.sequence.networks().len() > 1;
            let java =
                format!("-Dzookeeper.multiAddress.enabled={has_two_networks} -XX:-UsePerfData");
            launcher.env("JAVA_TOOL_OPTIONS", java);
        }

        self.servers.set_launcher(id, launcher);
        self.servers.inject(Fault::Start, &[id])?;
        self.wait(START_LIMIT, |this| {
            !this.servers.running().contains(&id) || this.servers.responds(id)
        });
        Ok(())
    }

    fn create_host(&mut self, id: u16) -> io::Result<()> {
        self.hosts.create(id)?;
        let address = self.hosts.address(id, Network::First);
        self.servers.set_address(id, (address, Port::Client as u16).into());
        Ok(())
    }

    fn publish_names(&self) {
        for id in MEMBERS {
            for network in Network::ALL {
                self.name_servers
                    .publish(hosts::name(id, network), self.hosts.address(id, network));
            }
        }
    }

    fn repair(&mut self) -> io::Result<()> {
        self.name_servers.set_service(NameService::Healthy);
        self.publish_names();
        self.occupants.clear();
        self.disks.values_mut().try_for_each(Disk::repair)?;
        self.servers.inject(Fault::FreeDisk, &MEMBERS)?;
        self.hosts.end_loss()
    }

    /// Reads all acknowledged writes from every server. Each server is started at most once, also
    /// if it exits only now, as a late effect of the fault.
    fn recover(&mut self) -> io::Result<()> {
        let mut not_started = BTreeSet::from(MEMBERS);
        let mut missing = BTreeMap::new();
        let mut give_up = Instant::now() + RECOVERY_LIMIT;
        while missing.len() < MEMBERS.len() && Instant::now() < give_up {
            self.record_exits();
            for id in self.ids {
                if !self.servers.running().contains(&id) && not_started.remove(&id) {
                    self.start(id)?;
                    give_up = Instant::now() + RECOVERY_LIMIT;
                }
            }
            for id in self.servers.running() {
                if !missing.contains_key(&id)
                    && let Ok(batches) = self.ledger.find_missing(self.servers.address(id))
                {
                    missing.insert(id, batches);
                }
            }
            std::thread::sleep(POLL_INTERVAL);
        }

        self.outcome.record_reads(self.ids, &self.ledger.batches(), &missing);
        self.outcome.check_recovery();
        self.outcome.episodes += 1;
        Ok(())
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
        for exit in self.servers.take_exited() {
            let Exit { id, code, line } = &exit;
            let Some(place) = self.ids.iter().position(|it| it == id) else { continue };
            let mut refusal = None;
            if self.servers.is_zablab(*id) && self.disks[id].rejects_writes() {
                refusal = explain_exit_on_unwritable_disk(&exit);
            }

            let detail = format!("server {id}, code {code:?}: {line}");
            log(&format!("exit of {detail}"));
            let symptom = Symptom::Exited(self.outcome.episodes, Role::ALL[place]);
            self.outcome.record(symptom, refusal, detail);
        }
    }

    fn disk(&mut self, id: u16) -> &mut Disk {
        self.disks.get_mut(&id).expect("every member has a disk")
    }
}

/// Returns the refusal if the server has stopped deliberately, and has named the disk's error.
fn explain_exit_on_unwritable_disk(exit: &Exit) -> Option<Refusal> {
    let names_cause = DISK_ERRORS.iter().any(|error| exit.line.contains(error));
    if names_cause && matches!(exit.code, Some(1 | 3)) {
        return Some(Refusal::FailedWrite);
    }
    if exit.line.contains(NO_SPACE) && exit.code == Some(3) {
        return Some(Refusal::NoSpace);
    }
    None
}

/// Prints `line` with the time of day in UTC, for comparison with the servers' logs.
fn log(line: &str) {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let seconds = now.as_secs();
    let time = format!("{:02}:{:02}:{:02}", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
    eprintln!("{time}.{:03} {line}", now.subsec_millis());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_deliberate_exit_that_names_the_disk_error_is_a_refusal() {
        let explain = |code, line: &str| {
            explain_exit_on_unwritable_disk(&Exit { id: 1, code, line: line.to_owned() })
        };
        let full = "cannot write log.1: No space left on device (os error 28)";
        assert_eq!(explain(Some(1), full), Some(Refusal::FailedWrite));
        assert_eq!(explain(Some(101), full), None);
        assert_eq!(explain(None, full), None);
        let no_space = "recovery needs 46 kB of free space in version-2, which has 0 kB free";
        assert_eq!(explain(Some(3), no_space), Some(Refusal::NoSpace));
        assert_eq!(explain(Some(1), no_space), None);
        assert_eq!(explain(Some(1), "cannot listen: Address already in use (os error 98)"), None);
    }
}
