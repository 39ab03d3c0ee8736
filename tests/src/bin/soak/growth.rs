//! The `growth` plan: resizes an ensemble from 3 to 5 and 7 servers and back, by editing the server
//! list in each `zoo.cfg` and doing a rolling restart.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use zablab_core::prng::Prng;

use crate::options::Options;
use crate::report::Report;
use crate::servers::{Exit, Servers};
use crate::trees;
use crate::writers::{SharedState, Writers};

/// The ensemble sizes in one round, which ends at its starting size.
const SIZES: [usize; 4] = [5, 7, 5, 3];
/// The highest server id.
pub const MAX_SERVER_ID: u16 = 7;
/// The number of clients that write continuously.
const WRITERS: u64 = 4;
/// How long all servers may take to resume serving after a step.
const READY_TIMEOUT: Duration = Duration::from_secs(40);

/// A change to the ensemble. All servers must be serving again before the next step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// Starts new servers with empty disks and a server list that includes them.
    Join { new: Vec<u16>, list: Vec<u16> },
    /// Restarts one server with a new server list, after SIGKILL or a graceful shutdown.
    Restart { id: u16, list: Vec<u16>, killed: bool },
    /// Kills one server with SIGKILL and restarts it with the same configuration.
    Crash { id: u16 },
    /// Stops servers permanently.
    Leave { old: Vec<u16> },
}

/// Generates one round of steps and updates `members`, whose size is the same afterwards.
pub fn plan_round(prng: &mut Prng, members: &mut Vec<u16>) -> Vec<Step> {
    let before = members.len();
    // An ensemble of 5 or 7 servers starts at a different point in the same cycle.
    let begin = SIZES.iter().position(|size| *size == before).map_or(0, |at| at + 1);
    let sizes = SIZES.iter().cycle().skip(begin).take(SIZES.len());
    let mut steps = Vec::new();
    for size in sizes.copied() {
        let mut restarted = members.clone();
        if size > members.len() {
            let mut free: Vec<u16> =
                (1..=MAX_SERVER_ID).filter(|id| !members.contains(id)).collect();
            shuffle(prng, &mut free);
            free.truncate(size - members.len());
            members.extend(&free);
            members.sort_unstable();
            steps.push(Step::Join { new: free, list: members.clone() });
        } else {
            // Stop the departing servers first, so that every quorum of the old or the new list
            // consists of remaining servers.
            shuffle(prng, members);
            let old = members.split_off(size);
            members.sort_unstable();
            restarted.retain(|id| !old.contains(id));
            steps.push(Step::Leave { old });
        }
        shuffle(prng, &mut restarted);
        let crash_before = prng.below(restarted.len() as u64) as usize;
        for (at, id) in restarted.into_iter().enumerate() {
            if at == crash_before {
                let victim = members[prng.below(members.len() as u64) as usize];
                steps.push(Step::Crash { id: victim });
            }
            let killed = prng.below(2) == 0;
            steps.push(Step::Restart { id, list: members.clone(), killed });
        }
    }
    steps
}

fn shuffle(prng: &mut Prng, items: &mut [u16]) {
    for last in (1..items.len()).rev() {
        items.swap(last, prng.below(last as u64 + 1) as usize);
    }
}

/// Applies `steps` in order, and compares all trees after each change of ensemble size.
///
/// # Errors
/// Fails if a server cannot be started or its directory cannot be written.
pub fn apply_steps(steps: &[Step], servers: &mut Servers, common: &SharedState) -> io::Result<()> {
    for step in steps {
        common.report.log(format!("{step:?}"));
        apply_step(servers, step)?;
        common.report.count("ensemble changes");
        expect_all_serving(servers, &common.report);
        if matches!(step, Step::Join { .. } | Step::Leave { .. }) {
            common.with_writers_paused(|| {
                trees::compare(&common.report, &servers.healthy_addresses(), None)
            });
        }
    }
    Ok(())
}

/// Runs the configured number of rounds under write load.
///
/// # Errors
/// Fails if a server cannot be started or its directory cannot be written.
pub fn run(options: &Options, report: &Arc<Report>) -> io::Result<()> {
    let mut servers = Servers::new(options, MAX_SERVER_ID, "sync.quorum=on\n")?;
    for id in 1..=3 {
        servers.configure(id, &[1, 2, 3])?;
        servers.start(id)?;
    }
    expect_all_serving(&mut servers, report);
    let common = Arc::new(SharedState::new(Arc::clone(report), options));
    let writers = Writers::start(&common, &servers.addresses(), WRITERS, options.seed);
    let (mut prng, mut members) = (Prng::new(options.seed), vec![1, 2, 3]);
    for _ in 0..options.rounds {
        apply_steps(&plan_round(&mut prng, &mut members), &mut servers, &common)?;
        report.log(report.counts());
    }
    let must_be = writers.finish();
    trees::compare(report, &servers.healthy_addresses(), Some(&must_be));
    Ok(())
}

fn apply_step(servers: &mut Servers, step: &Step) -> io::Result<()> {
    match step {
        Step::Join { new, list } => {
            for id in new {
                servers.wipe(*id)?;
                servers.configure(*id, list)?;
                servers.start(*id)?;
            }
        }
        Step::Restart { id, list, killed } => {
            if *killed {
                servers.kill(*id);
            } else {
                servers.stop(*id);
            }
            servers.configure(*id, list)?;
            servers.start(*id)?;
        }
        Step::Crash { id } => {
            servers.kill(*id);
            servers.start(*id)?;
        }
        Step::Leave { old } => old.iter().for_each(|id| servers.stop(*id)),
    }
    Ok(())
}

/// Waits until all servers serve under one leader, and reports a failure on timeout.
pub fn expect_all_serving(servers: &mut Servers, report: &Report) {
    if !servers.wait_until_all_serving(READY_TIMEOUT) {
        report.record_failure(format!(
            "not all servers are serving after {} s",
            READY_TIMEOUT.as_secs()
        ));
    }
    for Exit { id, line, .. } in servers.take_exited() {
        report.record_failure(format!("server {id} exited unexpectedly: {line}"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_is_deterministic_and_restores_ensemble_size() {
        let rounds = |seed, first: &[u16]| {
            let (mut prng, mut members) = (Prng::new(seed), first.to_vec());
            (0..3).flat_map(|_| plan_round(&mut prng, &mut members)).collect::<Vec<Step>>()
        };
        assert_eq!(rounds(1, &[1, 2, 3]), rounds(1, &[1, 2, 3]));
        assert_ne!(rounds(1, &[1, 2, 3]), rounds(2, &[1, 2, 3]));
        for first in [&[1, 2, 3][..], &[1, 2, 3, 4, 5], &[1, 2, 3, 4, 5, 6, 7]] {
            let mut members = first.to_vec();
            for step in rounds(7, first) {
                match step {
                    Step::Join { new, list } => {
                        assert!(new.iter().all(|id| !members.contains(id)));
                        members = list;
                    }
                    Step::Leave { old } => members.retain(|id| !old.contains(id)),
                    Step::Restart { id, list, .. } => {
                        assert!(members.contains(&id));
                        assert_eq!(list, members);
                    }
                    Step::Crash { id } => assert!(members.contains(&id)),
                }
            }
            assert_eq!(members.len(), first.len());
        }
    }
}
