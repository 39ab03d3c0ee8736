//! Operator mistakes. Each is bounded so that a correct ensemble keeps its acknowledged writes.
//!
//! - A wrong member list affects only a minority, which is wiped before it gets the full list back.
//!   Otherwise its later epoch would win the next election, as in ZooKeeper.
//! - A list is shortened only while the other servers follow another leader. A server that has just
//!   elected the restarted one would synchronize with it, because only NEWLEADER reveals its list.
//! - A backup is restored only while the other servers have everything that the restored server
//!   acknowledged or promised. Otherwise the restore would revoke part of a quorum.

use zablab_core::prng::Prng;
use zablab_core::types::{Epoch, ServerId};

use super::{Stage, choose_minority, crash, initial_log, shuffled, start, voter_count};
use crate::fault::{Fault, ServerSet};
use crate::fuzz::targets;
use crate::script::ast::{Given, ServerSelector};
use crate::world::World;

/// The mistake that a run repeats.
#[derive(Clone, Debug)]
pub(super) enum Mistake {
    /// Members of the ensemble are restarted with a list that contains no quorum of it.
    ShortList { servers: Vec<ServerId>, names: ServerSet },
    /// These servers belong to another ensemble, with its own history. They run at addresses that
    /// this ensemble lists, or they list one of its servers.
    ForeignEnsemble { servers: Vec<ServerId>, names: ServerSet },
    /// Servers are restored from old backups.
    OldBackup(Vec<ServerId>),
    /// The first server gets the `myid` of the second, and the reverse if `is_swap`.
    WrongMyid { servers: [ServerId; 2], is_swap: bool },
}

impl Mistake {
    /// Chooses a mistake, and adds the initial disks that it needs to `given`.
    pub(super) fn generate(prng: &mut Prng, servers: u32, given: &mut Vec<Given>) -> Mistake {
        let choice = prng.below(5);
        if choice == 0 {
            return Mistake::generate_foreign_ensemble(prng, servers, given);
        }
        given.push(initial_log(ServerSelector::All, Epoch(1)));
        let voters = voter_count(servers, given);
        let mut minority = choose_minority(prng, voters);
        match choice {
            1 => Mistake::OldBackup(minority),
            2 => {
                let all = shuffled(prng, (1..=i64::from(servers)).map(ServerId));
                Mistake::WrongMyid { servers: [all[0], all[1]], is_swap: prng.below(2) == 0 }
            }
            _ => {
                let names = minority.iter().copied().collect();
                // The short list may name a server that still has the full list.
                if minority.len() > 1 && prng.below(3) == 0 {
                    minority.pop();
                }
                Mistake::ShortList { servers: minority, names }
            }
        }
    }

    fn generate_foreign_ensemble(prng: &mut Prng, count: u32, given: &mut Vec<Given>) -> Mistake {
        let ids = || (1..=i64::from(count)).map(ServerId);
        let members = if count >= 5 && prng.below(3) > 0 { count - 2 } else { count };
        given.retain(|given| !matches!(given, Given::AcceptedEpoch(..) | Given::Observers(_)));
        let unlisted: Vec<ServerId> = ids().skip(members as usize).collect();
        let mut servers = [choose_minority(prng, members), unlisted.clone()].concat();
        let names = servers.iter().copied().collect();
        if !unlisted.is_empty() {
            given.push(Given::Joining(selector(unlisted.iter().copied())));
            if prng.below(2) == 0 {
                servers = unlisted;
            }
        }
        let epoch = Epoch(1 + prng.below(8) as u32);
        given.push(initial_log(selector(ids().filter(|sid| !servers.contains(sid))), Epoch(1)));
        given.push(initial_log(selector(ids().filter(|sid| servers.contains(sid))), epoch));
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
            Mistake::ShortList { servers, names } => {
                let set = servers.iter().copied().collect();
                stages.extend([Stage::Calm(true), Stage::Repair, Stage::KeepDown(set)]);
                stages.extend(servers.iter().copied().map(crash));
                stages.push(Stage::ShortenList { servers: set, names: *names });
                stages.push(Stage::KeepDown(ServerSet::default()));
                stages.push(Stage::Calm(prng.below(2) == 0));
                stages.extend(raise_epoch(prng, servers));
            }
            Mistake::ForeignEnsemble { servers, .. } => stages.extend(raise_epoch(prng, servers)),
            Mistake::OldBackup(servers) => {
                let back_up = |server| Stage::Inject(Fault::CopyDisk { server });
                stages.extend(servers.iter().copied().map(back_up));
                stages.extend([Stage::Commit(3), Stage::Calm(false), Stage::Run(prng.below(400))]);
                stages.extend([Stage::Calm(true), Stage::Repair]);
                stages.extend(servers.iter().copied().map(Stage::Restore));
                stages.push(Stage::Calm(prng.below(2) == 0));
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

/// Gives stopped servers the member list `names`. Returns `None` until all other servers follow a
/// leader among themselves.
pub(super) fn shorten_list(
    world: &World,
    servers: ServerSet,
    names: ServerSet,
) -> Option<Vec<Stage>> {
    let others = targets::members(world).map(|(sid, _)| sid).filter(|sid| !servers.contains(*sid));
    targets::common_leader(world, others).filter(|leader| !servers.contains(*leader))?;
    Some(servers.iter().map(|server| Stage::Inject(Fault::ZooCfg { server, names })).collect())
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
    let restore = Stage::Inject(Fault::RestoreDisk { server });
    targets::members(world).all(is_level).then(|| vec![crash(server), restore, start(server)])
}

fn selector(servers: impl Iterator<Item = ServerId>) -> ServerSelector {
    ServerSelector::List(servers.map(|sid| (sid, sid)).collect())
}
