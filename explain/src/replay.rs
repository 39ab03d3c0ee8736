//! Turns an election into a script for the simulator. Only numbers are taken from the logs.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::elections::Election;
use crate::event::{Sid, Vote, split_zxid};

/// The simulator's servers have the ids 1 to 9.
const SERVERS_MAX: Sid = 9;
/// A longer stretch between two logged zxids is replaced by a snapshot.
const RECORDS_MAX: u32 = 500;

/// A simulation of a logged election.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Replay {
    /// Sets up the servers, and starts those that took part.
    pub script: String,
    /// The id that the logged winner has in the script.
    pub winner: u32,
    /// The logged id of each simulated server, in order.
    pub ids: Vec<u32>,
    /// The first votes that the logs show.
    pub votes: Vec<Vote>,
    /// The servers whose first vote is missing. They start without data.
    pub unknown: Vec<u32>,
    /// Whether the logged voters are a majority of the simulated servers.
    pub has_quorum: bool,
}

impl Replay {
    /// Returns `None` if the simulator cannot represent the ensemble.
    pub(crate) fn new(election: &Election<'_>, known: &BTreeSet<Sid>) -> Option<Replay> {
        let voters = &election.voters;
        let all: BTreeSet<Sid> = known.iter().chain(voters.keys()).copied().collect();
        let highest = *all.last()?.max(&3);
        let keeps_ids =
            !all.contains(&0) && highest <= SERVERS_MAX && 2 * voters.len() > highest as usize;
        let ids: Vec<Sid> = if keeps_ids { (1..=highest).collect() } else { Vec::from_iter(all) };

        let votes: Vec<Vote> = voters.values().flatten().copied().collect();
        let is_valid = |it: &Vote| (split_zxid(it.zxid).0..i32::MAX as u32).contains(&it.epoch);
        if !(2..=SERVERS_MAX as usize).contains(&ids.len()) || !votes.iter().all(is_valid) {
            return None;
        }

        let zxids: BTreeSet<u64> = votes.iter().map(|vote| vote.zxid).collect();
        let mut script =
            format!("zablab script 1\ngiven revision 4\ngiven servers {}\n", ids.len());
        let mut started = Vec::new();
        for (sid, id) in (1..).zip(&ids) {
            // An absent server gets the oldest logged history, so that the user can start it.
            if let Some(vote) = voters.get(id).copied().unwrap_or(votes.iter().min().copied()) {
                script += &disk(sid, vote, &zxids);
            }
            if voters.contains_key(id) {
                started.push(sid.to_string());
            }
        }

        Some(Replay {
            script: format!("{script}start {}\n", started.join(",")),
            winner: ids.iter().position(|id| *id == election.winner.leader)? as u32 + 1,
            unknown: voters.iter().filter(|it| it.1.is_none()).map(|it| *it.0).collect(),
            has_quorum: 2 * voters.len() > ids.len(),
            ids,
            votes,
        })
    }
}

/// Gives a server a prefix of one history that contains the last zxids of all servers.
fn disk(sid: Sid, vote: Vote, zxids: &BTreeSet<u64>) -> String {
    let mut lines = String::new();
    let mut last = (0, 0);
    let mut snapshot = None;

    for (epoch, counter) in zxids.range(..=vote.zxid).copied().map(split_zxid) {
        let next = if last.0 == epoch { last.1 + 1 } else { 1 };
        let is_short = counter.saturating_sub(next) < RECORDS_MAX;
        let first = if is_short { next } else { counter };
        if counter > 0 {
            lines += &format!("given log {sid}: {epoch}:{first}..{epoch}:{counter}\n");
        }
        last = (epoch, counter);
        if !is_short || (counter == 0 && epoch > 0 && last == split_zxid(vote.zxid)) {
            snapshot = Some(last);
        }
    }

    if let Some((epoch, counter)) = snapshot {
        lines += &format!("given snapshot {sid}: {epoch}:{counter}\n");
    }
    if vote.epoch != last.0 {
        lines += &format!("given current-epoch {sid}: {}\n", vote.epoch);
    }
    lines
}
