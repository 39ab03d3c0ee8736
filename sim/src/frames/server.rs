//! Builds the frame of a server from its view, its disk and its most recent log entries.

use zablab_core::config::PeerRole;
use zablab_core::endpoint::Endpoint;
use zablab_core::storage::epoch::{self, CURRENT_EPOCH};
use zablab_core::trace::{Phase, Role};
use zablab_core::types::{Epoch, MonoTime, ServerId, Zxid};
use zablab_core::view::{ServerView, TallyView};

use super::frame::{
    DiskFrame, LearnerFrame, LogEntry, LogEntryState, MembersFrame, PaxosFrame, PaxosState,
    ServerFrame, ServerState, SessionFrame, TallyVote, TimerFrame,
};
use super::log_entries::StoredLog;
use super::log_start::log_start;
use super::overview::ProcessFrame;
use super::positions::Positions;
use super::sync_progress::sync_progress;
use super::{log_entries, quorum_progress, snapshot_work};
use crate::simulation::disk::Disk;
use crate::simulation::ids::Host;
use crate::simulation::node::{DiskActivity, Node};
use crate::simulation::paxos::{RecordIo, process_name};
use crate::simulation::world::World;

/// Builds a server's frame, except for its [`super::beliefs::Beliefs`]. For a stopped server,
/// `stored` has the contents of its disk.
///
/// Takes the log out of `before`, the server's previous frame, to reuse its entries. The second
/// result is true if the log has not changed.
pub(super) fn server_frame(
    world: &World,
    sid: ServerId,
    node: &Node,
    stored: Option<&StoredLog>,
    positions: Positions,
    before: Option<&mut ServerFrame>,
) -> (ServerFrame, bool) {
    let view = world.view(sid);
    let mut old_log = Vec::new();
    let mut only_appends = false;
    if let Some(before) = before {
        old_log = std::mem::take(&mut before.log);
        only_appends = stays_in_broadcast(before, view.as_ref());
    }

    let reusable = if only_appends { old_log.as_mut_slice() } else { &mut [] };
    let (mut log, earlier) = match (&view, stored) {
        (Some(view), _) => {
            log_entries::running_entries(world, sid, node, view.last_durable, reusable)
        }
        (None, Some(stored)) => log_entries::stopped_entries(world, sid, node, stored),
        (None, None) => (Vec::new(), 0),
    };
    let lineage = world.lineage(sid).or(stored.map(|stored| &stored.lineage));
    let damaged = log_entries::first_corrupt_record(world, sid, node.disk());
    if damaged.is_some() {
        // A corrupt record scans like a torn write, but must not be shown as one.
        log.pop_if(|entry| entry.state == LogEntryState::Torn);
    }
    let is_same_log = if only_appends {
        let progress = |entry: &LogEntry| (entry.zxid, entry.state);
        log.iter().map(progress).eq(old_log.iter().map(progress))
    } else {
        log == old_log
    };

    let observer = world.config().servers[&sid].role == PeerRole::Observer;
    let up = view.map(|view| server_state(world, node, view));
    let paxos = paxos_frame(world, sid, node);
    let current_epoch = match &up {
        Some(up) => Some(up.epochs.current),
        None if paxos.is_none() => stored_epoch(node.disk()),
        None => None,
    };

    let frame = ServerFrame {
        sid,
        observer,
        up,
        disk: disk_frame(node),
        log_index: log_entries::first_index(world, sid, lineage, &log),
        start: lineage.and_then(|lineage| log_start(world, sid, node.disk(), lineage, &log)),
        sync: sync_progress(world, sid, positions).map(Box::new),
        log,
        earlier,
        damaged,
        paxos,
        current_epoch,
        paused: world.net().is_paused(Host::Server(sid)),
        deposed: None,
        follows_deposed: false,
        behind: false,
        vote_lead: None,
        process: real_process(world, sid, node),
        snapshot: snapshot_work::snapshot_frame(world, sid),
    };
    (frame, is_same_log)
}

fn disk_frame(node: &Node) -> DiskFrame {
    match node.disk_activity() {
        DiskActivity::Nothing => DiskFrame::Idle,
        DiskActivity::UnderWay => DiskFrame::Writing,
        DiskActivity::Waiting => DiskFrame::Unsynced,
        DiskActivity::Failing => DiskFrame::Failed,
    }
}

/// Returns the ends of a leader's `committedLog`, unless it has nothing but a snapshot.
pub(super) fn committed_log_bounds(server: &ServerFrame) -> Option<[Zxid; 2]> {
    let up = server.up.as_ref().filter(|up| up.role == Role::Leading)?;
    server.log.iter().find(|entry| entry.state != LogEntryState::Snapshot)?;
    Some([up.min_committed_log, up.max_committed_log])
}

fn real_process(world: &World, sid: ServerId, node: &Node) -> Option<ProcessFrame> {
    if !world.is_recorded() {
        return None;
    }
    Some(ProcessFrame { port: node.membership.client_addr.port, pid: world.pid(sid) })
}

/// Returns true if a server was and is in the broadcast phase of one epoch. A zxid in its log then
/// still names the same transaction.
fn stays_in_broadcast(before: &ServerFrame, view: Option<&ServerView>) -> bool {
    let (Some(before), Some(now)) = (&before.up, view) else { return false };
    before.phase == Phase::Broadcast && now.phase == Phase::Broadcast && before.epochs == now.epochs
}

pub(super) fn without_log(frame: &ServerFrame) -> ServerFrame {
    ServerFrame {
        up: frame.up.clone(),
        log: Vec::new(),
        start: frame.start.clone(),
        sync: frame.sync.clone(),
        paxos: frame.paxos.clone(),
        ..*frame
    }
}

/// Returns the part of a frame that is compared to see that heartbeats have only renewed timers.
/// A log needs no comparison, because it cannot change without an event.
pub(super) fn without_timers(frame: &ServerFrame) -> ServerFrame {
    let mut frame = without_log(frame);
    if let Some(up) = &mut frame.up {
        up.timers.clear();
        up.timer = None;
        up.sessions.iter_mut().for_each(|session| session.expires_us = None);
    }
    frame
}

/// Reads currentEpoch from a disk. An empty disk has epoch 0, and a corrupt file has none.
fn stored_epoch(disk: &Disk) -> Option<Epoch> {
    let file = disk.files().find(|file| file.name == CURRENT_EPOCH);
    match file.and_then(|file| disk.read(file)) {
        Some(bytes) => epoch::decode(&bytes).ok(),
        None => Some(Epoch(0)),
    }
}

fn paxos_frame(world: &World, sid: ServerId, node: &Node) -> Option<PaxosFrame> {
    let roles = world.config().servers.get(&sid)?.paxos.as_ref()?.roles;
    // Show the durable state while a write is pending, because no reply has been sent yet.
    let running = node.running.paxos().filter(|running| running.io.busy().is_some());
    let durable = running.and_then(|_| RecordIo::read(&node.disk).ok());
    let up = world.paxos(sid).zip(node.paxos()).map(|(view, process)| PaxosState {
        promised: durable.as_ref().map_or(view.promised, |durable| durable.promised),
        accepted: durable.map_or(view.accepted, |durable| durable.accepted),
        stage: view.stage,
        ballot: view.ballot,
        proposal: view.proposal,
        counted: view.counted,
        need: view.need,
        learned: view.learned.map(|value| value.to_string()),
        reading: view.reading,
        answered: view.answered,
        used_round: process.used_round(),
        rejected: process.rejections(),
        repeatable_phase: process.repeatable_phase(),
        timer: node.timer().map(|(since_us, due_us)| TimerFrame { since_us, due_us }),
    });
    Some(PaxosFrame {
        name: process_name(sid),
        acceptor: roles.acceptor,
        proposer: roles.proposer,
        learner: roles.learner,
        up,
    })
}

fn members_frame(world: &World, node: &Node) -> Option<MembersFrame> {
    let ensemble = node.process()?.membership().ensemble.as_ref()?;
    if !world.config().timing.reconfig {
        return None;
    }
    let all = ensemble.servers.keys().copied();
    Some(MembersFrame {
        version: Zxid(ensemble.version),
        voters: ensemble.voters().collect(),
        observers: all.filter(|sid| !ensemble.is_voter(*sid)).collect(),
    })
}

fn server_state(world: &World, node: &Node, view: ServerView) -> ServerState {
    let counted = |counted| {
        move |TallyView { voter, state, vote }: TallyView| TallyVote { voter, state, vote, counted }
    };
    let members = members_frame(world, node);
    let tray = quorum_progress::quorum_progress(world, &view, node);
    let tally = view.tally.into_iter().map(counted(true));
    let tally = tally.chain(view.out_of_election.into_iter().map(counted(false)));
    let learner = |learner: zablab_core::view::LearnerView| LearnerFrame {
        sid: learner.sid,
        synced: learner.synced,
        last_acked: learner.last_acked,
    };
    let session = |session: zablab_core::view::SessionView| SessionFrame {
        id: session.id,
        timeout_ms: session.timeout_ms,
        ephemerals: session.ephemerals,
        expires_us: session.expires_at_ms.map(|ms| node.to_global_time(MonoTime(ms * 1000))),
    };
    let mut timers = node.process().map(Endpoint::timers).unwrap_or_default();
    for (_, due) in &mut timers {
        *due = node.to_global_time(*due);
    }
    ServerState {
        role: view.role,
        phase: view.phase,
        leader: view.leader,
        serving: view.serving,
        read_only: view.read_only,
        members,
        epochs: view.epochs,
        round: view.round,
        // An observer's vote names no candidate.
        vote: view.vote.filter(|vote| vote.leader.is_valid()),
        last_logged: view.last_logged,
        last_durable: view.last_durable,
        last_applied: view.last_applied,
        last_processed: view.last_processed,
        min_committed_log: view.min_committed_log,
        max_committed_log: view.max_committed_log,
        tally: tally.collect(),
        tray,
        learners: view.learners.into_iter().map(learner).collect(),
        sessions: view.sessions.into_iter().map(session).collect(),
        nodes: view.node_count,
        watches: view.watch_count,
        timers,
        timer: node.timer().map(|(since_us, due_us)| TimerFrame { since_us, due_us }),
    }
}
