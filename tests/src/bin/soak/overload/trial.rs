//! Runs one case on one implementation.

use std::path::Path;
use std::time::{Duration, Instant};
use std::{fmt, io};

use zablab_harness::{Fault, Mode, Program, STARTUP_TIMEOUT, Servers, memory_kib, wait_for};

use super::burst::Messages;
use super::case::{Case, Shortage};
use super::lock_holder::LockHolder;
use crate::options::Options;

const SLOW_FSYNC: Duration = Duration::from_millis(600);
const SLOW_LEADER_FSYNC: Duration = Duration::from_secs(1);
const CPU_PERCENT: u32 = 10;

/// What a burst has done to an ensemble.
pub struct Outcome {
    elections: u32,
    expired_sessions: usize,
    messages: Messages,
    duration: Duration,
    /// The largest peak of any server's resident memory.
    peak_mib: u64,
}

impl Outcome {
    /// Returns what has happened besides a delay.
    pub fn symptoms(&self) -> Vec<&'static str> {
        let symptoms = [
            ("the leader lost its role", self.elections > 0),
            ("a healthy session expired", self.expired_sessions > 0),
            ("connections were lost", self.messages.lost > 0),
            ("nothing was answered", self.messages.received == 0),
        ];
        symptoms.into_iter().filter(|(_, is_seen)| *is_seen).map(|(symptom, _)| symptom).collect()
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Outcome { elections, expired_sessions, messages, duration, peak_mib } = self;
        let Messages { received, lost, late } = messages;
        write!(
            out,
            "elections {elections}, expired sessions {expired_sessions}, messages {received} in \
             {duration:.1?}, lost {lost}, late {late}, peak {peak_mib} MiB"
        )
    }
}

/// Starts an ensemble in `folder`, with a lock holder on each server, and sends it the burst.
pub fn run(case: Case, program: &Program, folder: &Path, options: &Options) -> io::Result<Outcome> {
    let settings = case.settings() + &options.lines;
    let mut servers = Servers::new(&options.binary, folder, case.servers, &settings)?;
    let ids = servers.ids();
    for &id in &ids {
        servers.set_program(id, program.clone());
    }
    servers.start_ensemble(&ids)?;
    wait_for_leader(&servers)?;

    let clients = case.burst.prepare(servers.addresses())?;
    let (leader, first_epoch) = wait_for_leader(&servers)?;
    let holders = (0..ids.len()).map(|index| LockHolder::start(servers.addresses(), index));
    let holders = holders.collect::<io::Result<Vec<_>>>()?;

    match case.shortage {
        Shortage::SlowDisks => servers.inject(Fault::SlowDisk(SLOW_FSYNC), &ids)?,
        Shortage::SlowLeaderDisk => {
            servers.inject(Fault::SlowDisk(SLOW_LEADER_FSYNC), &[leader])?
        }
        Shortage::CpuLimit => {
            ids.iter().try_for_each(|id| servers.limit_cpu(*id, Some(CPU_PERCENT)))?;
        }
    }
    let began = Instant::now();
    let messages = clients.send();
    let duration = began.elapsed();
    servers.inject(Fault::SlowDisk(Duration::ZERO), &ids)?;
    ids.iter().try_for_each(|id| servers.limit_cpu(*id, None))?;

    let expired_sessions = holders.into_iter().map(LockHolder::finish).filter(|it| !it).count();
    let (_, last_epoch) = wait_for_leader(&servers)?;
    let peaks = ids.iter().filter_map(|id| memory_kib(servers.pid(*id)?, "VmHWM"));
    let peak_mib = peaks.max().unwrap_or(0) >> 10;
    Ok(Outcome {
        elections: last_epoch - first_epoch,
        expired_sessions,
        messages,
        duration,
        peak_mib,
    })
}

/// Waits until all servers serve. Returns their leader and its epoch.
fn wait_for_leader(servers: &Servers) -> io::Result<(u16, u32)> {
    let find_leader = || {
        let mut leader = None;
        for id in servers.ids() {
            if let Mode::Leader(epoch) = servers.mode(id)? {
                leader = Some((id, epoch));
            }
        }
        leader
    };
    wait_for(STARTUP_TIMEOUT, find_leader)
        .ok_or_else(|| io::Error::other("a server does not serve"))
}
