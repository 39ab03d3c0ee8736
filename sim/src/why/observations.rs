//! What a rerun notes about its steps, because the world at its end does not show it.

use zablab_core::client::CallId;
use zablab_core::paxos::Value;
use zablab_core::recipes::Notice;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, Path};

use super::client_waits::ClientWaits;
use super::measurement::Measurement;
use crate::frames::Window;
use crate::script::StepObserver;
use crate::simulation::heartbeats::heartbeats_sent;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Observations {
    /// The steps since they were last taken out.
    pub(super) steps: Vec<Step>,
    /// The number of steps that were more than a heartbeat, and the time of the last one.
    pub(super) activity_count: u64,
    pub(super) last_activity: MonoTime,
    recipe_users: Vec<ClientId>,
    /// The calls that recipes have made, in ascending order.
    pub(super) recipe_calls: Vec<CallId>,
    /// The last notice of each client's recipe on each path.
    pub(super) notices: Vec<(ClientId, Path, Notice)>,
    /// The Paxos processes that have finished a read, and what they found.
    pub(super) paxos_reads: Vec<(Host, Option<Value>)>,
    pub(super) stopwatch: Option<Stopwatch>,
}

impl StepObserver for Observations {
    fn on_step(&mut self, step: Step, world: &World, events: &[TraceEvent]) {
        if !matches!(step, Step::Wait { .. }) && heartbeats_sent(&step, events).is_none() {
            self.activity_count += 1;
            self.last_activity = world.now();
            self.follow_recipes(&step, events);
            self.paxos_reads.extend(events.iter().filter_map(paxos_read));
            if let Some(stopwatch) = &mut self.stopwatch {
                stopwatch.on_step(world, events);
            }
        }
        self.steps.push(step);
    }
}

impl Observations {
    fn follow_recipes(&mut self, step: &Step, events: &[TraceEvent]) {
        if let Step::Act { client, op } = step {
            match **op {
                ClientOp::Request(_) | ClientOp::Cli(_) | ClientOp::OnReconnect(_) => return,
                ClientOp::Recipe(_) if !self.recipe_users.contains(client) => {
                    self.recipe_users.push(*client);
                }
                _ => {}
            }
        }

        for event in events {
            let Some(Host::Client(id)) = event.host else { continue };
            match &event.what {
                EventKind::ClientCalled { call, .. } if self.recipe_users.contains(&id) => {
                    let index = self.recipe_calls.partition_point(|other| other < call);
                    self.recipe_calls.insert(index, *call);
                }
                EventKind::RecipeTold { path, notice } => {
                    self.notices.retain(|(client, other, _)| (*client, other) != (id, path));
                    self.notices.push((id, path.clone(), notice.clone()));
                }
                _ => {}
            }
        }
    }
}

fn paxos_read(event: &TraceEvent) -> Option<(Host, Option<Value>)> {
    let EventKind::Core(Event::ReadEnded { found }) = &event.what else { return None };
    Some((event.host?, found.as_ref().map(|proposal| proposal.value.clone())))
}

/// Measures a run from some step on.
#[derive(Clone, Debug, Default)]
pub(super) struct Stopwatch {
    /// Earlier outages, elections and writes do not count.
    pub(super) start: MonoTime,
    /// The first election is no new one, unless servers were running at the start.
    has_begun: bool,
    pub(super) has_second_election: bool,
    pub(super) clients: ClientWaits,
}

impl Stopwatch {
    pub(super) fn new(world: &World, start: MonoTime) -> Stopwatch {
        let has_begun = world.nodes().any(|(_, node)| node.is_up());
        Stopwatch { start, has_begun, ..Stopwatch::default() }
    }

    /// Measures the total length of the outages.
    pub(super) fn outage(&self, world: &World) -> Measurement {
        Measurement::of_outages(world, Window { from: self.start, to: None })
    }

    fn on_step(&mut self, world: &World, events: &[TraceEvent]) {
        if events.iter().any(|it| matches!(it.what, EventKind::Core(Event::Established { .. }))) {
            self.has_second_election |= self.has_begun && world.now() > self.start;
        }
        self.has_begun |= world.committing_leader().is_some();
        self.clients.update(world, self.start);
    }
}
