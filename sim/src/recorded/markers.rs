//! Lists the faults, session expirations and marks of a recording.

use serde::Serialize;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, SessionId};
use zablab_core::wire::client::OpCode;

use super::marker_phrase::{MarkerPhrase, RecordedPhrase};
use super::text::describe_request;
use crate::simulation::fault::Fault;
use crate::simulation::ids::{ClientId, HalfConnectionId, Host, Side};
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// The maximum number of markers. Beyond it, those in the middle are dropped.
const MARKERS_MAX: usize = 1000;

/// A point of interest in a recording.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Marker {
    /// What happened.
    pub kind: MarkerKind,
    /// The number of steps from the start of the recording after which it is visible.
    pub step: u64,
    /// The time in microseconds since the recording began.
    pub at_us: MonoTime,
    /// The affected server or client, unless the client is not drawn.
    pub host: Option<Host>,
    /// The affected session.
    pub session: Option<SessionId>,
    /// The name that `zablab explore` gave to that session.
    pub name: Option<String>,
    /// The text of a mark, a delay or a race, or the operation and path of a lost request or reply.
    pub text: String,
    /// That text as data, unless the recording is too old to have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub(super) phrase: Option<MarkerPhrase>,
}

/// The kind of a [`Marker`]. Most are named after their `zablab fault` action.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum MarkerKind {
    /// The user marked this point.
    Mark,
    /// A session timed out.
    Expired,
    /// A request was dropped.
    LoseRequest,
    /// A reply was dropped.
    LoseReply,
    /// A session's connection was closed.
    Disconnect,
    /// A session was ended.
    Expire,
    /// A session was partitioned from all servers.
    Isolate,
    /// A server was killed.
    Kill,
    /// A server was suspended.
    Pause,
    /// Links between servers were blocked.
    Partition,
    /// A message from or to a client was held back.
    Delay,
    /// A request overtook a message that was held back, and conflicts with it.
    Race,
}

impl Marker {
    /// Creates a marker after the last step of `world`.
    pub(super) fn new(kind: MarkerKind, world: &World) -> Marker {
        let step = world.steps();
        let at_us = world.now();
        Marker {
            kind,
            step,
            at_us,
            host: None,
            session: None,
            name: None,
            text: String::new(),
            phrase: None,
        }
    }

    pub(super) fn for_session(kind: MarkerKind, world: &World, session: SessionId) -> Marker {
        let host = world.committed().owner(session).map(Host::Client);
        Marker { host, session: Some(session), ..Marker::new(kind, world) }
    }

    /// Describes the loss of the first message of a client's half-connection.
    fn for_loss(world: &World, lane: HalfConnectionId) -> Option<Marker> {
        let host @ Host::Client(id) = world.net().link(lane.link)?.opener.host else { return None };
        let client = world.client(id)?;
        let (kind, call) = match lane.to {
            Side::Opener => (MarkerKind::LoseReply, client.pending_calls().next()),
            Side::Acceptor => (MarkerKind::LoseRequest, client.pending_calls().last()),
        };

        let text = call.map_or_else(String::new, |call| describe_request(&call.request));
        let session = client.real.map(|real| real.session);
        Some(Marker { host: Some(host), session, text, ..Marker::new(kind, world) })
    }
}

/// A client whose session has a name in the report of `zablab explore`.
#[derive(Debug)]
pub(crate) struct NamedClient {
    pub(crate) id: ClientId,
    session: SessionId,
    pub(crate) name: String,
    /// Whether the client has also stood for an earlier session.
    pub(crate) is_reused: bool,
}

/// The markers of a replay so far, in order.
#[derive(Debug, Default)]
pub(crate) struct Markers {
    pub(crate) list: Vec<Marker>,
    /// The number of markers that were dropped from the middle of the list.
    pub(crate) omitted: u64,
    /// Increases whenever the list changes.
    pub(crate) revision: u64,
    /// The named clients, with their current sessions.
    pub(crate) names: Vec<NamedClient>,
    /// True from an `expire` action until its `closeSession` request.
    is_expiring: bool,
}

impl Markers {
    /// Records a name such as `B`. Ignores any other text, and a session that is not drawn.
    pub(super) fn name_session(&mut self, world: &World, session: SessionId, name: &str) {
        let is_valid =
            matches!(name.len(), 1 | 2) && name.bytes().all(|it| it.is_ascii_uppercase());
        if !is_valid {
            return;
        }
        let Some(id) = world.committed().owner(session) else { return };

        let named = NamedClient { id, session, name: name.into(), is_reused: false };
        match self.names.iter_mut().find(|other| other.id == id) {
            Some(earlier) => *earlier = NamedClient { is_reused: true, ..named },
            None => self.names.push(named),
        }
    }

    pub(super) fn push(&mut self, mut marker: Marker) {
        let named = self.names.iter().find(|it| Some(it.session) == marker.session);
        marker.name = named.map(|it| it.name.clone());

        // A partition takes one step for each pair of servers.
        let is_part = |last: &mut Marker| {
            marker.kind == MarkerKind::Partition
                && (last.kind, last.at_us) == (marker.kind, marker.at_us)
        };
        self.list.pop_if(is_part);
        if self.list.len() == MARKERS_MAX {
            self.list.remove(MARKERS_MAX / 2);
            self.omitted += 1;
        }

        self.is_expiring |= marker.kind == MarkerKind::Expire;
        self.list.push(marker);
        self.revision += 1;
    }

    /// Adds a phrase to the latest marker that has its text.
    pub(super) fn add_phrase(&mut self, recorded: RecordedPhrase) {
        let is_its = |it: &&mut Marker| it.phrase.is_none() && it.text == recorded.text;
        if let Some(marker) = self.list.iter_mut().rfind(is_its) {
            marker.phrase = Some(recorded.phrase);
            self.revision += 1;
        }
    }

    /// Removes the markers after a step.
    pub(super) fn truncate(&mut self, step: u64) {
        self.list.retain(|marker| marker.step <= step);
        self.revision += 1;
    }

    /// Adds the markers for the events of the step that led to `world`.
    pub(super) fn on_step(&mut self, world: &World, events: &[TraceEvent]) {
        let on = |kind, host| Some(Marker { host, ..Marker::new(kind, world) });
        for event in events {
            let marker = match event.what {
                EventKind::FaultInjected(fault) => match fault {
                    Fault::Drop { lane, .. } => Marker::for_loss(world, lane),
                    Fault::Crash { server, .. } => on(MarkerKind::Kill, Some(Host::Server(server))),
                    Fault::Pause { host } => on(MarkerKind::Pause, Some(host)),
                    Fault::Partition { a: Host::Server(_), .. } | Fault::PartitionOneWay { .. } => {
                        on(MarkerKind::Partition, None)
                    }
                    _ => None,
                },
                EventKind::Core(Event::SessionExpired { session }) => {
                    Some(Marker::for_session(MarkerKind::Expired, world, session))
                }
                EventKind::Core(Event::Requested { session, op, .. })
                    if self.is_expiring && op == OpCode::CloseSession.to_wire() =>
                {
                    self.move_expiry(world, session);
                    None
                }
                _ => None,
            };
            if let Some(marker) = marker {
                self.push(marker);
            }
        }
    }

    /// Moves the marker of an `expire` action to the step in which it takes effect.
    fn move_expiry(&mut self, world: &World, session: SessionId) {
        let is_its = |it: &Marker| it.kind == MarkerKind::Expire && it.session == Some(session);
        let Some(index) = self.list.iter().rposition(is_its) else { return };
        let marker = self.list.remove(index);
        self.push(Marker { step: world.steps(), at_us: world.now(), ..marker });
        self.is_expiring = false;
    }
}
