//! What a rerun notes about its steps, because the world at its end does not show it.

use zablab_core::client::CallId;
use zablab_core::paxos::Value;
use zablab_core::recipes::Notice;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, Path};

use super::client_waits::ClientWaits;
use crate::frames::committing_leader;
use crate::ids::{ClientId, Host};
use crate::op::ClientOp;
use crate::script::StepObserver;
use crate::simulation::heartbeats::heartbeats_sent;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::world::World;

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
                ClientOp::Request(_) | ClientOp::Cli(_) => return,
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

/// Times the outages of a run, and the choice of a Paxos value.
#[derive(Clone, Debug, Default)]
pub(super) struct Stopwatch {
    /// Earlier outages, elections and writes do not count.
    pub(super) start: MonoTime,
    /// The time before the first leader is not an outage, unless servers were running at the start.
    has_served: bool,
    outage_since: Option<MonoTime>,
    past_outages_us: u64,
    pub(super) has_second_election: bool,
    first_proposal: Option<MonoTime>,
    /// The time from that proposal until a value was chosen.
    pub(super) choice_us: Option<u64>,
    pub(super) clients: ClientWaits,
}

impl Stopwatch {
    pub(super) fn new(world: &World, start: MonoTime) -> Stopwatch {
        let leader = committing_leader(world);
        let is_in_outage = leader.is_none() && world.nodes().any(|(_, node)| node.is_up());
        Stopwatch {
            start,
            has_served: leader.is_some() || is_in_outage,
            outage_since: is_in_outage.then_some(world.now()),
            ..Stopwatch::default()
        }
    }

    /// Returns the total length of the outages, or `None` if no leader can commit now.
    pub(super) fn outage_us(&self) -> Option<u64> {
        if !self.has_served || self.outage_since.is_some() {
            return None;
        }
        Some(self.past_outages_us)
    }

    fn on_step(&mut self, world: &World, events: &[TraceEvent]) {
        let now = world.now();
        for event in events {
            match event.what {
                EventKind::Core(Event::Established { .. }) => {
                    self.has_second_election |= self.has_served && now > self.start;
                }
                EventKind::Core(Event::BallotBegun { .. }) => {
                    self.first_proposal.get_or_insert(now);
                }
                _ => {}
            }
        }
        if self.choice_us.is_none() && world.checker().chosen().is_some() {
            self.choice_us = self.first_proposal.map(|start| now.0 - start.0);
        }

        // Looking for the leader after every step of a broadcast would cost as much as the steps.
        let is_serving = self.outage_us().is_some();
        if is_serving && !events.iter().any(can_begin_outage) {
            return;
        }
        let leader = committing_leader(world);
        self.clients.update(world, leader, self.start);
        if leader.is_some() {
            self.has_served = true;
            if let Some(since) = self.outage_since.take() {
                self.past_outages_us += now.0.saturating_sub(since.max(self.start).0);
            }
        } else if is_serving {
            self.outage_since = Some(now);
        }
    }
}

fn can_begin_outage(event: &TraceEvent) -> bool {
    !matches!(
        event.what,
        EventKind::MessageSent { .. }
            | EventKind::MessageDelivered { .. }
            | EventKind::DiskSynced { .. }
            | EventKind::ClientCalled { .. }
            | EventKind::ClientReturned { .. }
            | EventKind::Core(
                Event::PacketSent { .. }
                    | Event::PacketReceived { .. }
                    | Event::Requested { .. }
                    | Event::Appended { .. }
                    | Event::Synced { .. }
                    | Event::Acked { .. }
                    | Event::Applied { .. }
                    | Event::Replied { .. }
            )
    )
}
