//! Times how long clients wait. A client can wait much longer than the ensemble's outage lasts: it
//! leaves a silent server only after two thirds of its session timeout.

use zablab_core::client::SessionState;
use zablab_core::types::{MonoTime, ServerId};

use super::measurement::Measurement;
use crate::simulation::client::Client;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::world::World;
use crate::simulation::world::availability::can_communicate;

/// Every first connection takes some time, and only a longer one counts as a wait.
const FIRST_CONNECTION_US: u64 = 1_000_000;

#[derive(Clone, Debug, Default)]
pub(super) struct ClientWaits(Vec<ClientWait>);

#[derive(Clone, Debug)]
struct ClientWait {
    client: ClientId,
    since: Option<MonoTime>,
    past_us: u64,
    has_been_served: bool,
}

impl ClientWaits {
    /// The time before `start` does not count.
    pub(super) fn update(&mut self, world: &World, start: MonoTime) {
        let leader = world.committing_leader();
        let now = world.now();
        for (id, client) in world.clients() {
            let is_waiting = is_waiting(world, id, client, leader);
            let Some(wait) = self.0.iter_mut().find(|wait| wait.client == id) else {
                if is_active(world, id, client) {
                    self.0.push(ClientWait {
                        client: id,
                        since: is_waiting.then_some(now),
                        past_us: 0,
                        has_been_served: !is_waiting,
                    });
                }
                continue;
            };

            if is_waiting {
                wait.since.get_or_insert(now);
            } else if let Some(since) = wait.since.take() {
                let waited_us = now.0.saturating_sub(since.max(start).0);
                if wait.has_been_served || waited_us >= FIRST_CONNECTION_US {
                    wait.past_us += waited_us;
                }
                wait.has_been_served = true;
            }
        }
    }

    /// Measures the longest total time for which one client had no server that could commit its
    /// writes, or the time of the slowest request if that is longer.
    pub(super) fn longest(&self, world: &World, start: MonoTime) -> Measurement {
        let now = world.now();
        let mut longest = Measurement::Nothing;
        for wait in &self.0 {
            longest = longest.longer(match wait.since {
                Some(since) => {
                    Measurement::NotYet(wait.past_us + now.0.saturating_sub(since.max(start).0))
                }
                None => Measurement::Value(wait.past_us),
            });
        }
        for (id, client) in world.clients() {
            let is_active = is_active(world, id, client);
            for call in client.history().iter().filter(|it| is_active || it.returned.is_some()) {
                let answered = call.returned.as_ref().map(|it| it.0);
                longest =
                    longest.longer(Measurement::between(call.called.max(start), answered, now));
            }
        }
        longest
    }
}

/// A client that is paused, has left, or knows that its session is over does not wait.
fn is_active(world: &World, id: ClientId, client: &Client) -> bool {
    let has_session = matches!(
        client.state(),
        Some(
            SessionState::Connecting
                | SessionState::Connected { .. }
                | SessionState::ConnectedReadOnly { .. }
        )
    );
    has_session && !client.away && !world.net().is_paused(Host::Client(id))
}

fn is_waiting(world: &World, id: ClientId, client: &Client, leader: Option<ServerId>) -> bool {
    if !is_active(world, id, client) {
        return false;
    }
    let Some((sid, leader)) = client.connected_server().zip(leader) else { return true };

    let (host, server) = (Host::Client(id), Host::Server(sid));
    let net = world.net();
    let process = world.node(sid).and_then(|node| node.process());
    let follows = process.is_some_and(|it| it.is_serving() && it.leader() == Some(leader));
    let reaches_leader = sid == leader || (follows && can_communicate(world, sid, leader));
    !reaches_leader || net.is_link_blocked(host, server) || net.is_link_blocked(server, host)
}
