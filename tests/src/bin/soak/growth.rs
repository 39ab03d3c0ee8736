//! The `growth` plan: resizes an ensemble from 3 to 5 and 7 servers and back, by editing the server
//! list in each `zoo.cfg` and doing a rolling restart. Voters are added one at a time.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use zablab_core::prng::Prng;
use zablab_harness::{Exit, Fault, Servers};

use crate::options::Options;
use crate::report::Report;
use crate::setup::create_servers;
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
    /// Starts a new server with an empty disk and a server list that includes it.
    Join { new: u16, list: Vec<u16> },
    /// Restarts one server with a new server list, after SIGKILL or a graceful shutdown.
    Restart { id: u16, list: Vec<u16>, fault: Fault },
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
        while members.len() < size {
            let free: Vec<u16> = (1..=MAX_SERVER_ID).filter(|id| !members.contains(id)).collect();
            let new = prng.pick(&free);
            let old = members.clone();
            members.push(new);
            members.sort_unstable();
            steps.push(Step::Join { new, list: members.clone() });
            // After an earlier election, some servers could wait for the remaining restarts.
            steps.extend(plan_restarts(prng, old, members));
            steps.push(Step::Crash { id: prng.pick(members) });
        }

        if members.len() > size {
            // Stop the departing servers first, so that every quorum of the old or the new list
            // consists of remaining servers.
            shuffle(prng, members);
            steps.push(Step::Leave { old: members.split_off(size) });
            members.sort_unstable();
            let mut restarts = plan_restarts(prng, members.clone(), members);
            restarts.insert(prng.index(size), Step::Crash { id: prng.pick(members) });
            steps.extend(restarts);
        }
    }
    steps
}

/// Returns the steps that restart the servers `ids` with `list`, in random order.
fn plan_restarts(prng: &mut Prng, mut ids: Vec<u16>, list: &[u16]) -> Vec<Step> {
    shuffle(prng, &mut ids);
    let mut halt = || if prng.below(2) == 0 { Fault::Crash } else { Fault::Stop };
    let restart = |id| Step::Restart { id, list: list.to_vec(), fault: halt() };
    ids.into_iter().map(restart).collect()
}

fn shuffle(prng: &mut Prng, items: &mut [u16]) {
    for last in (1..items.len()).rev() {
        items.swap(last, prng.below(last as u64 + 1) as usize);
    }
}

/// Applies `steps` in order, except that the leader is the last of consecutive restarts. Compares
/// all trees after each change of ensemble size.
///
/// # Errors
/// Fails if a server cannot be started or its directory cannot be written.
pub fn apply_steps(steps: &[Step], servers: &mut Servers, common: &SharedState) -> io::Result<()> {
    for group in
        steps.chunk_by(|a, b| matches!((a, b), (Step::Restart { .. }, Step::Restart { .. })))
    {
        let leader = servers.leader();
        let mut group = group.to_vec();
        group.sort_by_key(|step| matches!(step, Step::Restart { id, .. } if Some(*id) == leader));
        for step in group {
            common.report.log(format!("{step:?}"));
            apply_step(servers, &step)?;
            common.report.count("ensemble changes");
            expect_all_serving(servers, &common.report);
            if matches!(step, Step::Join { .. } | Step::Leave { .. }) {
                common.with_writers_paused(|| {
                    trees::compare(&common.report, &servers.healthy_addresses(), None)
                });
            }
        }
    }
    Ok(())
}

/// Runs the configured number of rounds under write load.
///
/// # Errors
/// Fails if a server cannot be started or its directory cannot be written.
pub fn run(options: &Options, report: &Arc<Report>) -> io::Result<()> {
    let mut servers = create_servers(options, MAX_SERVER_ID, "")?;
    servers.start_ensemble(&[1, 2, 3])?;
    expect_all_serving(&mut servers, report);

    let common = Arc::new(SharedState::new(Arc::clone(report), options));
    let writers = Writers::start(&common, &servers.addresses(), WRITERS, options.seed);
    let mut prng = Prng::new(options.seed);
    let mut members = vec![1, 2, 3];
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
            servers.configure(*new, list)?;
            servers.inject(Fault::Wipe, &[*new])?;
            servers.inject(Fault::Start, &[*new])?;
        }
        Step::Restart { id, list, fault } => {
            servers.inject(*fault, &[*id])?;
            servers.configure(*id, list)?;
            servers.inject(Fault::Start, &[*id])?;
        }
        Step::Crash { id } => {
            servers.inject(Fault::Crash, &[*id])?;
            servers.inject(Fault::Start, &[*id])?;
        }
        Step::Leave { old } => servers.inject(Fault::Stop, old)?,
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
            let mut prng = Prng::new(seed);
            let mut members = first.to_vec();
            (0..3).flat_map(|_| plan_round(&mut prng, &mut members)).collect::<Vec<Step>>()
        };
        assert_eq!(rounds(1, &[1, 2, 3]), rounds(1, &[1, 2, 3]));
        assert_ne!(rounds(1, &[1, 2, 3]), rounds(2, &[1, 2, 3]));
        for first in [&[1, 2, 3][..], &[1, 2, 3, 4, 5], &[1, 2, 3, 4, 5, 6, 7]] {
            let mut members = first.to_vec();
            for step in rounds(7, first) {
                match step {
                    Step::Join { new, list } => {
                        assert!(!members.contains(&new) && list.len() == members.len() + 1);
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
