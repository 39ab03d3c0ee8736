//! Completes a given Paxos state with what its proposers remember.
//!
//! A proposer persists its round before it sends PREPARE. So if an acceptor has a ballot, the
//! ballot's proposer has that round on its disk, and never uses it again.

use zablab_core::paxos::Ballot;

use crate::simulation::old_revisions;
use crate::simulation::sim_config::SimConfig;

/// Sets each proposer's round to that of its `given round` line, or else to the highest of its
/// `ballots`, which are those of the `given` lines.
pub(super) fn remember_rounds(config: &mut SimConfig, ballots: &[Ballot]) {
    if old_revisions::proposers_forget_given_ballots(config.timing.revision) {
        return;
    }

    for (sid, server) in &mut config.servers {
        let Some(process) = server.paxos.as_mut().filter(|it| it.roles.proposer) else { continue };
        let own = ballots.iter().filter(|ballot| ballot.proposer == *sid);
        process.state.round = match server.preset.round {
            Some(round) => u32::try_from(round.0).unwrap_or(u32::MAX),
            None => own.map(|ballot| ballot.round).max().unwrap_or(0),
        };
    }
}
