//! Translates the records of a server to operations.

use std::sync::Arc;

use zablab_core::process::{Input, PortKind};
use zablab_core::recording::{Batch, ExitCause, RecordedInput, Start};
use zablab_core::sorted::SortedMap;
use zablab_core::types::{ConnId, MonoTime, ServerId};

use super::follower::Follower;
use super::stop::Stop;
use super::{TIME_MAX, clients, ensemble};
use crate::legacy::messages::stored_reason;
use crate::runs::rerun::deleted_rules;
use crate::simulation::ids::{Host, LinkId};
use crate::simulation::link::EndState;
use crate::simulation::world::World;
use crate::simulation::world::recorded::{Operation, ProcessStart};

/// What the recording has announced but the world has not seen yet.
#[derive(Debug, Default)]
pub(super) struct Announcements {
    /// The processes that have not handled their first input.
    starts: Vec<(ServerId, Start)>,
    /// The link that was last opened from each local port, until it is accepted.
    dials: SortedMap<u16, LinkId>,
    /// Whether a process has applied a protocol rule that has since been deleted.
    pub(super) has_deleted_rule: bool,
}

impl Announcements {
    pub(super) fn on_start(&mut self, server: ServerId, start: Start) {
        self.starts.retain(|(other, _)| *other != server);
        self.starts.push((server, start));
    }

    pub(super) fn on_dial(&mut self, world: &World, server: ServerId, conn: ConnId, port: u16) {
        match world.net().incoming_half(Host::Server(server), conn) {
            Some(lane) => self.dials.insert(port, lane.link),
            None => self.dials.remove(&port),
        };
    }

    /// Returns the link of a connection that a server accepts, unless a non-member opened it.
    fn take_link(
        &mut self,
        world: &World,
        server: ServerId,
        port: PortKind,
        remote: &str,
    ) -> Option<LinkId> {
        let local_port = remote.rsplit(':').next()?.parse().ok()?;
        let link = world.net().link(*self.dials.get(&local_port)?)?;
        let is_awaited = link.acceptor.state == EndState::Opening
            && (link.acceptor.host, link.port) == (Host::Server(server), port);
        if is_awaited { self.dials.remove(&local_port) } else { None }
    }
}

/// Ends a server's process, if it is running.
pub(super) fn replay_exit(
    follower: &mut Follower<'_>,
    server: ServerId,
    cause: ExitCause,
) -> Result<(), Stop> {
    if follower.world().pid(server).is_none() {
        return Ok(());
    }
    let code = match cause {
        ExitCause::Code(code) => Some(code),
        ExitCause::Signal(_) | ExitCause::Unknown => None,
    };
    follower.run(Operation::Exit { server, code })?;
    clients::after_operation(follower)
}

/// Replays the inputs of a batch at time `at`, and compares their effects with the recorded ones.
pub(super) fn replay_batch(
    follower: &mut Follower<'_>,
    announcements: &mut Announcements,
    at: MonoTime,
    batch: Batch,
) -> Result<(), Stop> {
    let server = follower.server;
    let clocks = batch.now;
    if clocks.mono.0 > TIME_MAX || clocks.wall.0.unsigned_abs() > TIME_MAX {
        return Err(Stop::damaged("a clock reading is out of range"));
    }

    let mut inputs = batch.inputs.into_iter().peekable();
    if let Some(index) = announcements.starts.iter().position(|(sid, _)| *sid == server)
        && inputs.next_if(|input| matches!(input, RecordedInput::Input(Input::Start))).is_some()
    {
        let (_, Start { pid, seed, zoo_cfg, files }) = announcements.starts.remove(index);
        let settings = ensemble::server_settings(follower.world().config(), server, &zoo_cfg)?;
        let world = follower.world();
        let first_ensemble =
            world.nodes().next().and_then(|(_, it)| it.membership().ensemble.as_ref());
        let own_ensemble = settings.membership.ensemble.as_ref();
        announcements.has_deleted_rule |= deleted_rules::applied_to_real_server(
            world.revision(),
            &files,
            own_ensemble,
            first_ensemble,
        );

        let start = Arc::new(ProcessStart { pid, seed, settings, files, clocks });
        follower.run(Operation::SetTime(at))?;
        follower.run(Operation::Start { server, start })?;
    }

    follower.run(Operation::SetClocks { at, server, clocks })?;
    for input in inputs {
        match input {
            RecordedInput::Input(input) => replay_input(follower, announcements, input)?,
            RecordedInput::PeerBytes { conn, len } => receive(follower, conn, len.into())?,
            RecordedInput::Reloaded { ticket } => {
                follower.run(Operation::Reload { server, ticket })?;
            }
            RecordedInput::LostRequest { .. } | RecordedInput::LostReply { .. } => {
                clients::replay_loss(follower, server, &input)?;
            }
        }
        clients::after_operation(follower)?;
    }

    if follower.head.world.take_check_value() == batch.check {
        Ok(())
    } else {
        Err(Stop::diverged(server, "sent or wrote different bytes"))
    }
}

/// Replays one input, as a new link, client traffic, bytes from a server or a plain input.
fn replay_input(
    follower: &mut Follower<'_>,
    announcements: &mut Announcements,
    mut input: Input,
) -> Result<(), Stop> {
    // A recording has only the text of an error.
    if let Input::PersistFailed { error, .. } = &mut input {
        error.reason = stored_reason(&error.text);
    }

    let server = follower.server;
    let world = follower.world();
    let port = match input {
        Input::ConnUp { conn, port, ref remote, .. } if !conn.is_outgoing() => {
            if world.real_port(server, conn).is_some() {
                return Err(Stop::diverged(server, "accepted a connection twice"));
            }
            if let Some(link) = announcements.take_link(world, server, port, remote) {
                return follower.run(Operation::Accept { server, link, input: Box::new(input) });
            }
            Some(port)
        }
        Input::ListenFailed => None,
        Input::Bytes { conn, .. }
        | Input::ConnDown { conn }
        | Input::Drained { conn, .. }
        | Input::SnapshotSent { conn, .. } => {
            let unknown = || connection_not_open(server);
            Some(world.real_port(server, conn).ok_or_else(unknown)?)
        }
        _ => None,
    };

    match input {
        Input::Bytes { conn, ref chunk } if chunk.is_empty() => {
            follower.run(Operation::KeepAlive { server, conn })
        }
        Input::ConnUp { .. } | Input::Bytes { .. } | Input::ConnDown { .. }
            if port == Some(PortKind::Client) =>
        {
            clients::replay_input(follower, server, input)
        }
        Input::Bytes { conn, ref chunk }
            if world.net().incoming_half(Host::Server(server), conn).is_some() =>
        {
            receive(follower, conn, chunk.len() as u64)
        }
        input => follower.run(Operation::Input { server, input }),
    }
}

/// Delivers `len` bytes from another server, one message at a time so that each is narrated alone.
fn receive(follower: &mut Follower<'_>, conn: ConnId, mut len: u64) -> Result<(), Stop> {
    let server = follower.server;
    if follower.world().real_port(server, conn).is_none_or(|port| port == PortKind::Client) {
        return Err(connection_not_open(server));
    }
    // A server ignores the rest of a chunk after it has closed the connection.
    while len > 0 && follower.world().real_port(server, conn).is_some() {
        let rest = follower.world().rest_of_message(server, conn);
        let part = len.min(rest.map_err(|what| Stop::diverged(server, what))?);
        follower.run(Operation::Receive { server, conn, len: part })?;
        clients::after_operation(follower)?;
        len -= part;
    }
    Ok(())
}

fn connection_not_open(server: ServerId) -> Stop {
    Stop::diverged(server, "used a connection that is not open")
}
