//! Explains what a client is waiting for: a connection, or the reply to its oldest request.

use zablab_core::client::SessionState;
use zablab_core::process::{PortKind, Process};
use zablab_core::reason::Reason;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_core::wire::client::OpCode;

use super::obstacles::Obstacles;
use super::{Relevance, Wait, WaitFrame, servers};
use crate::frames::frame::QuorumKind;
use crate::frames::sentence::{Group, Operation, Sentence};
use crate::simulation::client::Client;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::world::history::WriteProgress;

/// Returns a client's wait, if it has one, and adds its obstacles.
pub(super) fn explain(
    id: ClientId,
    obstacles: &mut Obstacles<'_>,
    frame: &mut WaitFrame,
) -> Option<Wait> {
    let scene = obstacles.scene;
    let host = Host::Client(id);
    let client = scene.world.client(id)?;
    let state = client.state()?;
    if obstacles.add_process(host) {
        return Some((Relevance::Client, None));
    }

    let (is_stuck, sentence) = match state {
        // A recording does not say whether a real client is trying to connect.
        SessionState::Connecting if client.real.is_some() => return None,
        SessionState::Connecting if client.away => (true, Sentence::StaysDisconnected),
        SessionState::Connecting => {
            frame.lacks_server = add_unusable_servers(id, client, obstacles);
            (frame.lacks_server, Sentence::AwaitsServer)
        }
        SessionState::Connected { .. } | SessionState::ConnectedReadOnly { .. } => {
            let server = scene.clients.get(&id)?.server?;
            let sentence = explain_request(host, client, server, obstacles, frame)?;
            if obstacles.has_slowdown() && !needs_slow_voter(server, obstacles) {
                obstacles.ignore_slowdowns_if_blocked();
            }
            let relevance =
                if obstacles.is_empty() { Relevance::Routine } else { Relevance::Request };
            return Some((relevance, Some(sentence)));
        }
        SessionState::Expired | SessionState::Closed | SessionState::AuthFailed => return None,
    };
    Some((if is_stuck { Relevance::Client } else { Relevance::Routine }, Some(sentence)))
}

/// Returns true if a server's leader has a quorum only with a slow voter. The absence of the other
/// voters then does not explain a wait by itself.
fn needs_slow_voter(server: ServerId, known: &Obstacles<'_>) -> bool {
    let mut obstacles = Obstacles::new(known.scene, known.ensemble);
    if let Some(leader) = known.scene.up(server).and_then(|up| up.leader) {
        servers::add_missing_followers(leader, &mut obstacles);
    }
    obstacles.has_slowdown()
}

/// Adds why none of a client's servers can accept it, and returns true. If one can, this only
/// covers the server that the client is trying now.
fn add_unusable_servers(id: ClientId, client: &Client, obstacles: &mut Obstacles<'_>) -> bool {
    let scene = obstacles.scene;
    let host = Host::Client(id);
    let seen = client.session().map(|it| it.view().last_zxid_seen).unwrap_or_default();

    let add_blockage = |sid, it: &mut Obstacles<'_>| {
        it.add_blockage(host, Host::Server(sid), PortKind::Client, &[])
    };
    // Opening a session takes a quorum, but resuming one takes only the leader.
    let resumes = scene.clients.get(&id).is_some_and(|it| it.session.is_some());
    let add_server_wait = |sid, it: &mut Obstacles<'_>| {
        if !(resumes && scene.is_leader(sid) && scene.is_serving(sid)) {
            servers::explain(sid, it);
        }
        if !resumes && let Some(leader) = scene.up(sid).and_then(|up| up.leader) {
            it.add_stalled_requests(leader);
        }
    };

    let refusal = scene.world.history().of(host).refusals.and_then(|it| it.specific);
    let add_refusal = |sid: ServerId, it: &mut Obstacles<'_>| {
        let server = Host::Server(sid);
        if add_blockage(sid, it) {
            return;
        }
        let Some(up) = scene.up(sid) else { return };
        if up.read_only && !client.options.1 {
            it.add(Sentence::CauseReadOnly { client: host }.at(server), None);
        } else if up.read_only && refusal == Some((sid, Reason::NoLeader)) {
            it.add(Sentence::CauseNeedsLeader { client: host }.at(server), None);
        } else if !up.serving && !up.read_only {
            it.add(Sentence::CauseNotServing { group: Group::of(server) }.at(server), None);
        } else if up.last_processed < seen {
            it.add(Sentence::CauseClientAhead { client: host, zxid: seen }.at(server), None);
        } else {
            add_server_wait(sid, it);
        }
    };

    let is_stuck = obstacles.unaffected(&client.servers, &add_refusal).is_empty();
    let current = scene.clients.get(&id).and_then(|it| it.server);
    let relevant = if is_stuck { &client.servers[..] } else { current.as_slice() };
    for sid in relevant {
        add_refusal(*sid, obstacles);
    }
    let reachable = obstacles.unaffected(relevant, &|sid, it| _ = add_blockage(sid, it));

    // One server's obstacles do not matter while another is about to serve.
    let recovering = obstacles.unaffected(&reachable, &add_server_wait);
    if recovering.is_empty()
        && let Some(sid) = reachable.first()
    {
        add_server_wait(*sid, obstacles);
    }
    is_stuck
}

fn explain_request(
    host: Host,
    client: &Client,
    server: ServerId,
    obstacles: &mut Obstacles<'_>,
    frame: &mut WaitFrame,
) -> Option<Sentence> {
    let scene = obstacles.scene;
    let call = client.pending_calls().next()?;
    frame.path = call.request.path().map(|path| (**path).to_owned());
    let op = Operation(call.request.op().to_wire(), frame.path.clone());
    let write = scene.world.history().writes.iter().find(|write| write.call == call.id);
    let progress = write.map(|write| write.progress);

    let mut sentence = Sentence::AwaitsReply { op: op.clone(), server };
    match progress {
        Some(WriteProgress::Proposed { leader, zxid }) => {
            frame.zxid = Some(zxid);
            servers::add_missing_followers(leader, obstacles);
            let acks = scene.up(leader).and_then(|up| up.tray.as_ref());
            if let Some(acks) = acks
                .filter(|acks| acks.zxid == Some(zxid) && !scene.needs_joint_quorum(leader, zxid))
            {
                return Some(Sentence::WriteAwaitsAcks { op, zxid, quorum: acks.count() });
            }
        }
        Some(WriteProgress::Committed(_)) => sentence = Sentence::WriteAwaitsReply { op },
        Some(WriteProgress::Received(..)) => sentence = Sentence::WriteAwaitsLeader { op },
        Some(WriteProgress::Called | WriteProgress::Rejected { .. }) | None => {}
    }

    // Only the part of the round trip that the sentence names can explain the wait.
    let add_link = |from, to, port, listeners: &[_], it: &mut Obstacles<'_>| {
        it.add_blockage(from, to, port, listeners);
        if matches!(to, Host::Server(sid) if scene.up(sid).is_some()) {
            it.add_link_quality(from, to);
        }
        match progress {
            Some(WriteProgress::Committed(_)) => it.ignore_direction(from, to),
            Some(WriteProgress::Received(..)) => it.ignore_direction(to, from),
            _ => {}
        }
    };

    let own = Host::Server(server);
    let up = scene.up(server);
    let is_received = matches!(progress, Some(WriteProgress::Received(..)));
    if !is_received || up.is_none() {
        add_link(host, own, PortKind::Client, &[], obstacles);
    }

    // A stuck leader does not even answer its own clients' reads.
    let is_in_pipeline =
        matches!(progress, Some(WriteProgress::Proposed { .. } | WriteProgress::Committed(_)));
    let is_local = !call.request.op().is_write() && call.request.op() != OpCode::Sync;
    if let Some(leader) = up.and_then(|up| up.leader)
        && !is_in_pipeline
        && (leader == server || !is_local)
    {
        obstacles.add_stalled_requests(leader);
    }

    let needs_leader = match progress {
        Some(WriteProgress::Committed(zxid)) => up.is_some_and(|up| up.last_applied < zxid),
        // The request has not reached the server.
        Some(WriteProgress::Called) if !obstacles.is_empty() => false,
        // A leader answers its own client's `sync` locally.
        _ if call.request.op() == OpCode::Sync => !scene.is_leader(server),
        _ => call.request.op().is_write(),
    };
    let up = match up {
        Some(up) if needs_leader => up,
        _ => return Some(sentence),
    };

    obstacles.add_process(own);
    match up.role {
        Role::Standalone => obstacles.add_disk(server),
        _ if is_received => {}
        _ => obstacles.add_unapplied_commit(server),
    }

    let Some(leader) = up.leader else { return Some(sentence) };
    // A `sync` or a rejected write also waits for the leader's proposals to commit.
    if progress.is_none() && scene.quorum_progress(leader, QuorumKind::Acks).is_some() {
        servers::add_missing_followers(leader, obstacles);
    }
    if leader != server {
        add_link(own, Host::Server(leader), PortKind::Quorum, &[leader], obstacles);
    }
    Some(sentence)
}
