//! Operator mistakes. Each is bounded so that a correct ensemble keeps its acknowledged writes.
//!
//! - A wrong member list affects only servers that the ensemble does not list. A listed server with
//!   a list that lacks a quorum can lead alone and then win with its epoch, as in ZooKeeper.
//! - A backup is restored only while the other servers have everything that the restored server
//!   acknowledged or promised. Otherwise the restore would revoke part of a quorum.
//! - An observer never gets a voter's `myid`. Its acknowledgments would count for that voter, as in
//!   ZooKeeper, although the voter lacks the writes.

use zablab_core::prng::Prng;
use zablab_core::types::{Epoch, ServerId};

use super::{Stage, choose_minority, crash, initial_log, shuffled, start, voter_count};
use crate::fuzz::random::one_in;
use crate::fuzz::targets;
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::simulation::fault::{Fault, ServerSet};
use crate::simulation::world::World;

/// The mistake that a run repeats.
#[derive(Clone, Debug)]
pub(super) enum Mistake {
    /// These servers belong to another ensemble, with its own history. Their list also names one
    /// server of this ensemble.
    ForeignEnsemble { servers: Vec<ServerId>, names: ServerSet },
    /// Servers are restored from old backups.
    OldBackup(Vec<ServerId>),
    /// The first server gets the `myid` of the second, and the reverse if `is_swap`.
    WrongMyid { servers: [ServerId; 2], is_swap: bool },
}

impl Mistake {
    /// Chooses a mistake, and adds the initial disks that it needs to `given`.
    pub(super) fn generate(prng: &mut Prng, servers: u32, given: &mut Vec<Given>) -> Mistake {
        let choice = prng.below(3);
        if choice == 0 && servers > 3 {
            return Mistake::generate_foreign_ensemble(prng, servers, given);
        }

        given.push(initial_log(ServerSelector::All, Epoch(1)));
        if choice == 1 {
            let all = shuffled(prng, (1..=i64::from(servers)).map(ServerId));
            let mut pair = [all[0], all[1]];
            let mut is_swap = one_in(prng, 2);
            let is_voter = |server: ServerId| server.0 <= i64::from(voter_count(servers, given));
            if is_voter(pair[0]) != is_voter(pair[1]) {
                pair.sort();
                is_swap = false;
            }
            return Mistake::WrongMyid { servers: pair, is_swap };
        }
        Mistake::OldBackup(choose_minority(prng, voter_count(servers, given)))
    }

    fn generate_foreign_ensemble(prng: &mut Prng, count: u32, given: &mut Vec<Given>) -> Mistake {
        let ids = || (1..=i64::from(count)).map(ServerId);
        given.retain(|given| !matches!(given, Given::AcceptedEpoch(..) | Given::Observers(_)));
        let servers: Vec<ServerId> = ids().skip(3).collect();
        let names = choose_minority(prng, 3).into_iter().chain(servers.clone()).collect();
        given.push(Given::Joining(selector(servers.iter().copied())));
        let epoch = Epoch(1 + prng.below(8) as u32);
        given.push(initial_log(selector(ids().take(3)), Epoch(1)));
        given.push(initial_log(selector(servers.iter().copied()), epoch));
        Mistake::ForeignEnsemble { servers, names }
    }

    /// Returns the faults to inject before any server starts.
    pub(super) fn initial_faults(&self) -> Vec<Fault> {
        let Mistake::ForeignEnsemble { servers, names } = self else { return Vec::new() };
        servers.iter().map(|server| Fault::ZooCfg { server: *server, names: *names }).collect()
    }

    /// Generates one occurrence. It ends with restarts of other servers, whose elections give the
    /// mistake a chance to spread.
    pub(super) fn stages(&self, prng: &mut Prng, world: &World) -> Vec<Stage> {
        let mut stages = Vec::new();
        match self {
            Mistake::ForeignEnsemble { servers, .. } => stages.extend(raise_epoch(prng, servers)),
            Mistake::OldBackup(servers) => {
                let back_up = |server| Stage::Inject(Fault::BackupDisk { server });
                stages.extend(servers.iter().copied().map(back_up));
                stages.extend([Stage::Commit(3), Stage::Calm(false), Stage::Run(prng.below(400))]);
                stages.extend([Stage::Calm(true), Stage::Repair]);
                stages.extend(servers.iter().copied().map(Stage::Restore));
                stages.push(Stage::Calm(one_in(prng, 2)));
            }
            Mistake::WrongMyid { servers: [a, b], is_swap } => {
                for (server, says) in
                    [(*a, *b), (*b, *a)].into_iter().take(1 + usize::from(*is_swap))
                {
                    let rewrite = Stage::Inject(Fault::Myid { server, says });
                    stages.extend([crash(server), rewrite, start(server)]);
                }
            }
        }

        stages.push(Stage::Commit(prng.below(5) as usize));
        let restarted = shuffled(prng, world.config().voters());
        for server in restarted.into_iter().take(1 + prng.below(3) as usize) {
            stages.extend([crash(server), start(server), Stage::Run(prng.below(150))]);
        }
        stages
    }
}

/// Restarts the servers up to four times. Each time, they establish a later epoch.
fn raise_epoch(prng: &mut Prng, servers: &[ServerId]) -> Vec<Stage> {
    let mut stages = Vec::new();
    for _ in 0..=prng.below(4) {
        stages.extend(servers.iter().flat_map(|sid| [crash(*sid), start(*sid)]));
        stages.push(Stage::Run(30 + prng.below(120)));
    }
    stages
}

/// Restarts a server from its backup. Returns `None` until all servers serve in the same epoch and
/// have synced the same log.
pub(super) fn restore(world: &World, server: ServerId) -> Option<Vec<Stage>> {
    let own = world.view(server)?;
    let is_level = |(sid, _)| {
        world.view(sid).is_some_and(|view| {
            view.serving && view.epochs == own.epochs && view.last_durable == own.last_logged
        })
    };

    if !targets::members(world).all(is_level) {
        return None;
    }
    Some(vec![crash(server), Stage::Inject(Fault::RestoreDisk { server }), start(server)])
}

fn selector(servers: impl Iterator<Item = ServerId>) -> ServerSelector {
    ServerSelector::List(servers.map(|sid| (sid, sid)).collect())
}
