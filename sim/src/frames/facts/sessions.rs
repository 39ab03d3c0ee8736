//! Determines the state of each session in the ensemble, which its client may not know.

use zablab_core::endpoint::Endpoint;
use zablab_core::sorted::SortedMap;
use zablab_core::trace::Role;
use zablab_core::types::{ServerId, SessionId};

use super::Sources;
use crate::frames::fact_frames::{SessionState, SessionStatus};
use crate::frames::frame::{ClientFrame, ClientState, ServerFrame, SessionFrame};
use crate::simulation::ids::Host;
use crate::simulation::node::Node;
use crate::simulation::world::World;

/// Everything that refers to one session.
#[derive(Default)]
struct References<'a> {
    /// The running servers that have it.
    replicas: Vec<(&'a ServerFrame, &'a SessionFrame)>,
    /// The client that still uses it.
    client: Option<&'a ClientFrame>,
}

/// Lists the sessions of the clients in their order, and then the others.
pub(super) fn session_statuses(sources: &Sources<'_>) -> Vec<SessionStatus> {
    let mut sessions: SortedMap<SessionId, References<'_>> = SortedMap::new();
    for server in sources.servers.values() {
        for session in server.up.iter().flat_map(|up| &up.sessions) {
            sessions.entry(session.id).or_default().replicas.push((server, session));
        }
    }

    let attachments = &sources.world.history().sessions.attachments;
    let mut statuses = Vec::new();
    for (id, client) in sources.clients.iter().filter(|(_, client)| !client.gone) {
        let last = client.session.or(attachments.get(id).map(|it| it.session));
        let Some(session) = last else { continue };
        let mut references = sessions.remove(&session).unwrap_or_default();
        references.client = Some(client).filter(|client| client.session.is_some());
        statuses.push(status_of(sources, session, &references));
    }

    // A server without a leader can have a session whose creation is not committed.
    let others = sessions.iter().map(|(id, references)| status_of(sources, *id, references));
    statuses.extend(others.filter(|it| it.host.is_some() || it.state != SessionState::Closed));
    statuses
}

fn status_of(sources: &Sources<'_>, id: SessionId, references: &References<'_>) -> SessionStatus {
    let world = sources.world;
    let history = &world.history().sessions;
    let timed_out = history.timeouts.get(&id).map(|step| sources.positions.of(*step));

    let is_open = is_open(sources, id, references);
    let is_told = references.client.is_some_and(|client| client.state == ClientState::Expired);
    let state = match (is_open, timed_out) {
        (true, None) => SessionState::Active,
        (true, Some(_)) => SessionState::Expiring,
        (false, None) if !is_told => SessionState::Closed,
        (false, _) => SessionState::Expired,
    };

    let trackers = || {
        let replicas = references.replicas.iter();
        replicas.filter(|(server, session)| session.expires_us.is_some() && can_expire(server))
    };
    let source = trackers().next().or(references.replicas.first());
    let owner = world.committed().owner(id);
    let attachment = owner.and_then(|it| history.attachments.get(&it));
    SessionStatus {
        id,
        host: references.client.map(|client| client.host).or(owner.map(Host::Client)),
        state,
        previous_server: attachment.filter(|it| it.session == id).and_then(|it| it.previous_server),
        timed_out,
        timeout_ms: source.map(|(_, session)| session.timeout_ms),
        trackers: match state {
            SessionState::Active => trackers().map(|(server, _)| server.sid).collect(),
            _ => Vec::new(),
        },
        ephemerals_on: source.filter(|it| is_open && it.1.ephemerals > 0).map(|it| it.0.sid),
    }
}

fn is_open(sources: &Sources<'_>, id: SessionId, references: &References<'_>) -> bool {
    let world = sources.world;
    // The committed state outlives the loss of all its copies, until a leader replaces it.
    let is_stored = |(sid, node): (ServerId, &Node)| {
        sources.disks.get(&sid).is_some_and(|disk| disk.may_have_session(node, id))
    };
    if world.committed().database.sessions.contains_key(&id)
        && (!references.replicas.is_empty() || world.nodes().any(is_stored))
        && !is_unknown_to_leaders(world, id)
    {
        return true;
    }
    references.replicas.iter().any(|(server, _)| {
        let Some(process) = world.node(server.sid).and_then(|node| node.process()) else {
            return false;
        };
        let is_local = !process.database().sessions.contains_key(&id);
        // Different member lists can give two leaders, each with sessions of its own.
        let decides = process.role() == Role::Standalone || world.leads_quorum(server.sid);
        is_local || decides
    })
}

/// After a loss of disks, a follower can keep a session that its leader would not revalidate.
fn is_unknown_to_leaders(world: &World, id: SessionId) -> bool {
    let knows = |process: &Endpoint| {
        let mut pending = process.history().pending().iter();
        process.database().sessions.contains_key(&id) || pending.any(|it| it.header.session == id)
    };
    let leaders = world.leaders();
    let mut processes = leaders.iter().filter_map(|leader| world.node(leader.sid)?.process());
    !leaders.is_empty() && !processes.any(knows)
}

/// A paused, deposed or removed leader still has deadlines, but cannot enforce them.
fn can_expire(server: &ServerFrame) -> bool {
    let members = server.up.as_ref().and_then(|up| up.members.as_ref());
    let is_removed = members.is_some_and(|members| !members.voters.contains(&server.sid));
    !server.paused && server.deposed.is_none() && !is_removed
}
