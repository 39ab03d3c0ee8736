//! Builds the frames of the clients' zkCli consoles.

use serde::Serialize;
use zablab_core::sorted::SortedMap;

use crate::simulation::client::Client;
use crate::simulation::console::ConsoleEntry;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::world::World;

/// The change that a step made to a client's console.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ConsoleFrame {
    /// The client.
    pub host: Host,
    /// The entries that the step added to the transcript.
    pub printed: Vec<ConsoleEntry>,
    /// The prompt for the next command, or null if that command will start zkCli.
    pub prompt: Option<String>,
    /// True while a command is running.
    pub busy: bool,
    /// The number of lines that wait for the running command.
    pub queued: u64,
}

/// The last observed state of a console.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct ConsoleState {
    entries: usize,
    prompt: Option<String>,
    unfinished: usize,
}

impl ConsoleState {
    fn of(client: &Client) -> ConsoleState {
        let console = client.console();
        ConsoleState {
            entries: console.entries().len(),
            prompt: client.prompt(),
            unfinished: console.unfinished(),
        }
    }
}

/// Tracks the consoles of all clients.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Consoles(SortedMap<ClientId, ConsoleState>);

impl Consoles {
    pub(super) fn new(world: &World) -> Consoles {
        Consoles(world.clients().map(|(id, client)| (id, ConsoleState::of(client))).collect())
    }

    /// Returns every console with its whole transcript.
    pub(super) fn full_frames(world: &World) -> Option<Vec<ConsoleFrame>> {
        Consoles::default().diff(world, world.clients().map(|(id, _)| Host::Client(id)))
    }

    /// Returns the consoles that the last step changed.
    pub(super) fn changed_frames(&mut self, world: &World) -> Option<Vec<ConsoleFrame>> {
        self.diff(world, world.changed_hosts().iter().copied())
    }

    fn diff(
        &mut self,
        world: &World,
        hosts: impl Iterator<Item = Host>,
    ) -> Option<Vec<ConsoleFrame>> {
        let mut frames = Vec::new();
        for host in hosts {
            let Host::Client(id) = host else { continue };
            let Some(client) = world.client(id) else { continue };
            let now = ConsoleState::of(client);
            let before = self.0.insert(id, now.clone()).unwrap_or_default();
            if before != now {
                frames.push(ConsoleFrame {
                    host,
                    printed: client.console().entries()[before.entries..].to_vec(),
                    prompt: now.prompt,
                    busy: now.unfinished > 0,
                    queued: now.unfinished.saturating_sub(1) as u64,
                });
            }
        }
        if frames.is_empty() { None } else { Some(frames) }
    }
}
