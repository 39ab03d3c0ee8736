//! Applies a sequence with sessions, in the same way to real and to simulated servers.

use std::collections::BTreeMap;
use std::time::Duration;

use zablab_core::types::SessionId;
use zablab_harness::Fault;
use zablab_harness::requests::{create_ephemeral, get_data, set_data};

use super::step::{SessionStep, repair};
use super::survivors::Survivors;
use super::{Action, Clients, Generator, Owner, SERVERS, Status};
use crate::outcomes::state::describe_changes;
use crate::outcomes::{Ensemble, Outcome, State, Step, Topology, observe, wait_until_stable};

/// The time in which all clients must send a heartbeat and get its reply.
const HEARTBEAT_LIMIT: Duration = Duration::from_millis(300);
/// The further time before a fault. A ZooKeeper follower needs up to half a tick to report a
/// heartbeat, and no client pings again so soon.
const REPORT_DELAY: Duration = Duration::from_millis(300);
/// The longest wait for the clients of a healthy ensemble.
const CLIENT_LIMIT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// How often the clients try to reach their home servers, or to get a prompt reply.
const ROUNDS_MAX: usize = 30;

/// Applies the steps of `generator` to `ensemble`, and returns the transcript.
///
/// # Errors
/// Fails if a step cannot be performed.
pub fn run(
    mut generator: Generator,
    ensemble: &mut (impl Ensemble + Clients),
) -> Result<String, String> {
    let mut runner = Runner {
        ensemble,
        topology: Topology::new(SERVERS.to_vec()),
        opened: BTreeMap::new(),
        outcome: Outcome::new(),
        survivors: Survivors::default(),
    };

    let mut text = String::new();
    while let Some(step) = generator.next(&runner.outcome, &runner.survivors.sessions) {
        runner.perform(&step).map_err(|why| format!("{text}{step}: {why}"))?;
        let Some(changes) = runner.settle() else {
            return Ok(format!("{text}{step} | does not settle\n"));
        };
        text += &format!("{step}{changes}\n");
    }
    Ok(text)
}

struct Runner<'a, E> {
    ensemble: &'a mut E,
    topology: Topology,
    /// The latest session of each client, which may have ended.
    opened: BTreeMap<Owner, SessionId>,
    /// The servers after the previous step.
    outcome: Outcome,
    /// The sessions after the previous step.
    survivors: Survivors,
}

impl<E: Ensemble + Clients> Runner<'_, E> {
    fn perform(&mut self, step: &SessionStep) -> Result<(), String> {
        match step {
            SessionStep::Open(owners) => self.open(owners),
            SessionStep::Close(owners) => {
                for owner in owners {
                    self.ensemble.perform(*owner, Action::Close);
                }
                Ok(())
            }
            SessionStep::Lasting(fault, id) => self.inject(*fault, &[*id]),
            SessionStep::Temporary(fault, ids, duration) => {
                self.inject(*fault, ids)?;
                self.ensemble.wait(*duration);
                self.apply(&Step::Inject(repair(*fault), ids.clone()))
            }
            SessionStep::Plain(step) => self.apply(step),
        }
    }

    fn apply(&mut self, step: &Step) -> Result<(), String> {
        self.topology.apply(step);
        self.ensemble.apply(step)
    }

    fn open(&mut self, owners: &[Owner]) -> Result<(), String> {
        for owner in owners {
            self.ensemble.perform(*owner, Action::Open);
            self.ensemble.perform(*owner, Action::Send(create_ephemeral(&owner.path())));
        }
        for owner in owners {
            let (session, _) = self.wait_until_idle(*owner)?;
            self.opened.insert(*owner, session);
        }
        Ok(())
    }

    /// Injects `fault` when every client is on its home server, and has just been heard. Otherwise
    /// the result would depend on where a client last found a server, and on the phase of its
    /// pings.
    fn inject(&mut self, fault: Fault, ids: &[u16]) -> Result<(), String> {
        let owners = Vec::from_iter(self.survivors.sessions.iter().copied());
        self.move_home(&owners)?;
        self.send_heartbeats(&owners)?;
        self.ensemble.wait(REPORT_DELAY);

        self.apply(&Step::Inject(fault, ids.to_vec()))?;

        // A slow disk matters only while there are writes. A client's pings wait behind its write.
        if matches!(fault, Fault::SlowDisk(_)) {
            for owner in &owners {
                self.ensemble.perform(*owner, Action::Send(set_data(&owner.path(), 1)));
            }
        }
        Ok(())
    }

    fn move_home(&mut self, owners: &[Owner]) -> Result<(), String> {
        for _ in 0..ROUNDS_MAX {
            let mut are_all_home = true;
            for owner in owners {
                let (_, server) = self.wait_until_idle(*owner)?;
                if server != owner.home {
                    self.ensemble.perform(*owner, Action::Reconnect);
                    are_all_home = false;
                }
            }
            if are_all_home {
                return Ok(());
            }
        }
        Err("a client cannot connect to its home server".to_owned())
    }

    /// Sends a read from every client, until the servers answer a whole round promptly. After a
    /// slow round, the heartbeats would have different ages.
    fn send_heartbeats(&mut self, owners: &[Owner]) -> Result<(), String> {
        for _ in 0..ROUNDS_MAX {
            for owner in owners {
                self.ensemble.perform(*owner, Action::Send(get_data(&owner.path())));
            }
            self.ensemble.wait(HEARTBEAT_LIMIT);
            let is_idle =
                |owner: &Owner| matches!(self.ensemble.status(*owner), Status::Idle { .. });
            if owners.iter().all(is_idle) {
                return Ok(());
            }

            for owner in owners {
                self.wait_until_idle(*owner)?;
            }
        }
        Err("the servers do not answer promptly".to_owned())
    }

    /// Waits until the client has no pending request, and returns its session and its server.
    fn wait_until_idle(&mut self, owner: Owner) -> Result<(SessionId, u16), String> {
        let mut waited = Duration::ZERO;
        while waited < CLIENT_LIMIT {
            match self.ensemble.status(owner) {
                Status::Idle { session, server } => return Ok((session, server)),
                Status::Ended => {
                    return Err(format!("the session of {owner} ended without a fault"));
                }
                Status::Busy => self.ensemble.wait(POLL_INTERVAL),
            }
            waited += POLL_INTERVAL;
        }
        Err(format!("{owner} gets no reply"))
    }

    /// Waits until the servers and the clients have settled, and describes the result.
    fn settle(&mut self) -> Option<String> {
        let serving = self.topology.majority();
        let (outcome, survivors) = wait_until_stable(self.ensemble, |ensemble| {
            let outcome = observe(ensemble, &self.topology)?;
            Some((outcome, Survivors::observe(ensemble, &self.opened, &serving)?))
        })?;

        let servers = describe_changes(&self.outcome, &outcome, State::role_and_epoch);
        let sessions = survivors.describe(&self.survivors);
        self.outcome = outcome;
        self.survivors = survivors;
        Some(servers + &sessions)
    }
}
