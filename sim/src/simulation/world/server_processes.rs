//! Starts and terminates the processes of the simulated servers.

use zablab_core::departure::Departure;
use zablab_core::endpoint::Endpoint;
use zablab_core::injected_bugs::Safeguard;
use zablab_core::limits::COMMITTED_LOG_LEN;
use zablab_core::reason::Diagnostic;
use zablab_core::sorted::SortedSet;
use zablab_core::storage::Recovered;
use zablab_core::txn::LogRecord;
use zablab_core::types::ServerId;

use super::World;
use super::departures::behind_refusal;
use super::history::StopReason;
use crate::simulation::data_size::SnapshotJobs;
use crate::simulation::fault::CrashOutcome;
use crate::simulation::ids::Host;
use crate::simulation::io::{ConfigLoadError, IoQueue, JoinerWrites, UnusableDisk};
use crate::simulation::node::{NodeProcess, RunningServer};
use crate::simulation::sim_config::Preset;
use crate::simulation::trace::EventKind;
use crate::simulation::{io, old_revisions};

impl World {
    pub(super) fn start(&mut self, sid: ServerId) {
        self.start_server(sid, None);
    }

    /// Starts a stopped server. Without a `seed`, one is derived from the simulation's.
    pub(super) fn start_server(&mut self, sid: ServerId, seed: Option<u64>) {
        self.net.power_on(Host::Server(sid));
        if self.is_paxos(sid) {
            return self.start_paxos(sid);
        }
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| !node.is_up()) else { return };

        self.moved_bytes += node.disk.size();
        if self.config.timing.has_extended_faults() {
            node.disk.require_copies();
        }
        let started = IoQueue::start(&mut node.disk, self.bugs, node.config.revision);
        // As in ZooKeeper, a lost sector can leave a wrong checksum, which prevents startup.
        if node.has_lost_sectors && started.as_ref().is_err_and(UnusableDisk::is_wrong_checksum) {
            self.checker.on_damaged(sid);
        }

        let departure = started.as_ref().err().and_then(behind_refusal);
        let started = started.map_err(|why| (StopReason::from_disk(&why), why.diagnostic()));
        let started = started.and_then(|(io, recovered)| {
            let read = io::read_config(&node.disk, &node.membership);
            let membership = read.map_err(|why| match why {
                ConfigLoadError::Removed { .. } => {
                    (StopReason::NotInConfig, why.to_string().into())
                }
                _ => (StopReason::InconsistentFiles, why.to_string().into()),
            })?;
            Ok((io, recovered, membership))
        });
        let (mut io, mut recovered, membership) = match started {
            Ok(started) => started,
            Err((reason, why)) => {
                self.record(Some(Host::Server(sid)), EventKind::StartRefused { why });
                self.history.on_start_refused(sid, reason, self.now);
                if let Some(departure) = departure {
                    self.mark_step_and_run(sid, departure);
                }
                return;
            }
        };

        node.starts += 1;
        node.has_lost_sectors = false;
        node.clock.restart(self.now);
        self.checker.on_membership(sid, &membership, self.config.timing.reconfig);
        let given = if node.starts == 1 { self.config.servers.get(&sid) } else { None };
        let whole = given.and_then(|given| with_whole_log(&recovered, &given.disk.log));
        self.checker.on_start(sid, whole.as_ref().unwrap_or(&recovered));
        self.checker.on_config(sid, &membership, self.config.timing.reconfig);

        let notes = recovered.notes.clone();
        let has_raised_epoch = io.summary.has_raised_epoch;
        let seed = seed.unwrap_or_else(|| process_seed(self.config.seed, sid, node.starts));
        let preset = match node.starts {
            1 => self.config.servers[&sid].preset,
            _ => Preset::default(),
        };
        if let Some((first, last)) = preset.commit_log {
            recovered.recent.retain(|record| (first..=last).contains(&record.zxid()));
        }

        io.max_batch_size = self.config.limits.batch_size;
        let joiner_writes = JoinerWrites::new(&membership);
        let mut process =
            Endpoint::with_bugs(membership, node.config.clone(), recovered, seed, self.bugs);
        if old_revisions::bugs_disable_all_safeguards(node.config.revision, self.bugs) {
            process.set_disabled_safeguards(Safeguard::ALL.iter().copied());
        }
        process.set_recovery_summary(io.summary);
        if let Some(round) = preset.round {
            process.preset_round(round);
        }
        if let Some(counter) = preset.counter {
            process.preset_counter(counter);
        }
        if self.config.data_size().is_some() {
            process.assume_large_snapshots();
        }

        let listening = SortedSet::new();
        let running = RunningServer {
            process,
            io,
            joiner_writes,
            snapshots: SnapshotJobs::default(),
            listening,
            accepted: 0,
            halted: None,
        };
        node.running = NodeProcess::Server(Box::new(running));
        self.record(Some(Host::Server(sid)), EventKind::Started { notes });
        if has_raised_epoch {
            self.mark_step(sid, Departure::RaisedEpoch);
        }
        self.load_and_start(sid);
    }

    /// Disconnects a machine from the network silently, whether or not its process is running.
    pub(super) fn power_off(&mut self, sid: ServerId) {
        if self.nodes.contains_key(&sid) {
            self.net.power_off(self.now, Host::Server(sid));
        }
    }

    /// Simulates a power failure during a sync, or damage to the disk of a stopped server.
    pub(super) fn lose_sectors(&mut self, sid: ServerId, mask: u32, syncs: u32) {
        self.power_off(sid);
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| node.is_up()) else {
            return self.zero_sectors(sid, mask, syncs);
        };
        let lost = node.disk.lose_sectors(mask, syncs);
        node.has_lost_sectors = true;
        // No unsynced changes remain, so there is no prefix to keep.
        let keep = CrashOutcome::NOTHING;
        self.terminate(sid, keep);
        self.record(Some(Host::Server(sid)), EventKind::Crashed { keep, lost });
    }

    /// Crashes a server process.
    pub(super) fn crash(&mut self, sid: ServerId, keep: CrashOutcome) {
        if let Some(lost) = self.terminate(sid, keep) {
            self.record(Some(Host::Server(sid)), EventKind::Crashed { keep, lost });
        }
    }

    pub(super) fn wipe_disk(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| !node.is_up()) else { return };
        node.disk.wipe();
        self.checker.on_wiped(sid);
        self.history.logs.servers.remove(&sid);
        self.mark_changed(Host::Server(sid));
    }

    /// Halts a process at its own request. The operating system still writes all buffered data.
    pub(super) fn stop(&mut self, sid: ServerId, why: Diagnostic) {
        if self.terminate(sid, CrashOutcome::ALL).is_some() {
            self.record(Some(Host::Server(sid)), EventKind::Stopped { why, exit_code: None });
        }
    }

    /// Terminates a process. Returns the number of lost disk changes, or `None` if it was not
    /// running.
    pub(super) fn terminate(&mut self, sid: ServerId, keep: CrashOutcome) -> Option<u32> {
        let node = self.nodes.get_mut(&sid)?;
        if !node.is_up() {
            return None;
        }

        node.running = NodeProcess::Stopped;
        let lost = node.disk.crash(keep);
        self.net.crash(self.now, Host::Server(sid));
        self.net.set_paused(Host::Server(sid), false);
        self.checker.on_crash(sid);
        self.mark_dirty(Host::Server(sid));
        Some(lost)
    }
}

/// Derives a process's seed, which differs for each server and each start.
pub(super) fn process_seed(seed: u64, sid: ServerId, starts: u32) -> u64 {
    let place = (sid.0 as u64) << 32 | u64::from(starts);
    seed.wrapping_add(place.wrapping_mul(0x9e37_79b9_7f4a_7c15))
}

/// Recovery keeps only the end of a long initial log, but the invariants must know all of it to
/// check a DIFF or TRUNC that reaches further back. Returns `None` if nothing is missing.
fn with_whole_log(recovered: &Recovered, given: &[LogRecord]) -> Option<Recovered> {
    if recovered.recent.len() != COMMITTED_LOG_LEN {
        return None;
    }

    let first = recovered.recent.first()?;
    let older = &given[..given.binary_search_by_key(&first.zxid(), LogRecord::zxid).ok()?];
    Some(Recovered { recent: [older, &recovered.recent].concat(), ..recovered.clone() })
}
