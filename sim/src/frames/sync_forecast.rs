//! Asks the leader how it would synchronize each server that has not joined it yet.

use zablab_core::sorted::SortedMap;
use zablab_core::trace::{Event, Phase, Role, SyncMode};
use zablab_core::types::{ServerId, Zxid};

use super::frame::ServerFrame;
use super::learner_sync::mode_name;
use super::overview::{EnsembleFrame, SyncForecast};
use crate::simulation::ids::Host;
use crate::simulation::io::{read_log, recoverable_database};
use crate::simulation::world::World;

/// A forecast may read the leader's whole log after every commit, so longer runs have none.
const COMMITS_MAX: usize = 2000;

/// Computes the forecasts of successive steps.
#[derive(Clone, Debug, Default)]
pub(super) struct SyncForecaster {
    /// The zxid that each stopped server would recover, or `None` if it would refuse to start.
    recoverable: Vec<(ServerId, Option<Zxid>)>,
    /// The forecasts that still hold, each for a server and its last zxid.
    known: Vec<((ServerId, Zxid), Option<SyncForecast>)>,
    /// The leader's state when they were made.
    basis: Option<Basis>,
}

/// The part of a leader's state whose change can outdate the forecast for a server that is away.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Basis {
    leader: ServerId,
    committed: Option<Zxid>,
    applied: Zxid,
    files: usize,
    learners: usize,
}

impl Basis {
    fn of(world: &World, leader: ServerId) -> Option<Basis> {
        // Corruption changes none of the fields, so nothing is kept once a disk has had any.
        if !world.checker().is_disk_trusted(leader) {
            return None;
        }
        let node = world.node(leader)?;
        let process = node.process()?;
        Some(Basis {
            leader,
            committed: process.committed(),
            applied: process.database().last_zxid,
            files: node.disk().files().count(),
            learners: process.learners().len(),
        })
    }
}

impl SyncForecaster {
    /// Returns the forecasts after a step, except those of an empty DIFF.
    pub(super) fn forecasts(
        &mut self,
        world: &World,
        servers: &SortedMap<ServerId, ServerFrame>,
        ensemble: &EnsembleFrame,
    ) -> Vec<SyncForecast> {
        self.recoverable.retain(|(sid, _)| !world.changed_hosts().contains(&Host::Server(*sid)));
        // A recording does not contain the disks.
        if world.is_recorded() || world.checker().committed_count() > COMMITS_MAX {
            return Vec::new();
        }
        let basis = ensemble.leader.and_then(|leader| Basis::of(world, leader));
        if basis.is_none() || basis != self.basis {
            self.known.clear();
        }
        self.basis = basis;
        servers.values().filter_map(|it| self.forecast(world, ensemble.leader?, it)).collect()
    }

    fn forecast(
        &mut self,
        world: &World,
        leader: ServerId,
        server: &ServerFrame,
    ) -> Option<SyncForecast> {
        let node = world.node(leader)?;
        let revision = node.config.revision;
        let process = node.process().filter(|it| it.role() == Role::Leading)?;
        let learner = server.sid;
        if learner == leader {
            return None;
        }

        let own = world.node(learner)?;
        let last = match &server.up {
            Some(up) if up.phase == Phase::Broadcast || up.role == Role::Halted => return None,
            Some(_) => own.process()?.last_zxid(),
            None => {
                let known = self.recoverable.iter().find(|(sid, _)| *sid == learner).copied();
                known.map(|(_, zxid)| zxid).unwrap_or_else(|| {
                    let zxid = recoverable_database(own.disk(), revision).map(|it| it.last_zxid);
                    self.recoverable.push((learner, zxid));
                    zxid
                })?
            }
        };

        let known = self.known.iter().position(|(key, _)| *key == (learner, last));
        let known = known.map(|index| self.known.swap_remove(index).1);
        // The leader can make its choice for a server that is joining it in any step.
        let is_away = server.up.as_ref().is_none_or(|up| up.leader.is_none());
        let forecast = match known {
            Some(forecast) if is_away => forecast,
            _ => {
                let read = |wanted: &_| read_log(node.disk(), wanted, revision);
                process.forecast_sync(learner, last, &read).as_ref().and_then(from_choice)
            }
        };
        self.known.push(((learner, last), forecast));

        // `is_removed` parses the configuration files, so it comes last.
        if forecast.is_some() && own.is_removed() {
            return None;
        }
        forecast
    }
}

fn from_choice(event: &Event) -> Option<SyncForecast> {
    let Event::SyncChosen { learner, mode, entries, .. } = *event else { return None };
    if mode == SyncMode::Diff && entries == 0 {
        return None;
    }
    let mode = mode_name(mode);
    Some(SyncForecast { learner, mode, entries })
}
