//! Decides whether a step of a script action changes the world.

use zablab_core::config::ElectionAlg;
use zablab_core::paxos::{PaxosCommand, Stage};
use zablab_core::recipes::{Action, Notice, RecipeCommand, Verb};
use zablab_core::trace::Role;
use zablab_core::types::{MonoTime, ServerId};

use super::NoEffect::{
    self, Ignored, Inapplicable, LiveSession, NoDatagrams, NoFault, NoFile, NoSession, NoTarget,
    NotLeading, NotPaused, Paused, Running, Stopped, Unchanged,
};
use crate::script::SESSION_TIMEOUT_MS;
use crate::script::syntax::actions::traits::{ActionCategory, ActionTraits};
use crate::simulation::client::Client;
use crate::simulation::fault::Fault;
use crate::simulation::ids::{Host, PeerPort};
use crate::simulation::io::locate_byte;
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// Returns why applying `step` would have no effect, or `None` if it may have one.
pub(super) fn why_no_effect(world: &World, step: &Step) -> Option<NoEffect> {
    match step {
        Step::Act { .. } | Step::Ask { .. } | Step::AskPhase { .. } if !world.can_execute(step) => {
            Some(Paused)
        }
        Step::Act { .. } if is_paxos(world) => Some(Inapplicable),
        Step::Act { client, op } => check_client_op(world.client(*client), op),
        Step::Ask { server, ask } => check_paxos_command(world, *server, ask),
        Step::AskPhase { server, ask, .. } => {
            let repeats = world.node(*server)?.paxos().is_some_and(|it| it.repeats(ask));
            if repeats { None } else { check_paxos_command(world, *server, ask) }
        }
        _ => {
            let fault = step.fault()?;
            // Repeating a temporary fault can extend it, or make it permanent.
            let is_temporary = fault.effects().any(|effect| world.effect_end(effect).is_some());
            if is_temporary { None } else { check_fault(world, fault) }
        }
    }
}

/// Returns true if a recipe has ignored a command.
pub(super) fn is_refusal(event: &TraceEvent) -> bool {
    matches!(event.what, EventKind::RecipeTold { notice: Notice::Busy, .. })
}

fn is_paxos(world: &World) -> bool {
    world.config().acceptors().next().is_some()
}

fn check_client_op(client: Option<&Client>, op: &ClientOp) -> Option<NoEffect> {
    let live = client.filter(|client| !client.needs_session());
    match (op, live) {
        (ClientOp::Connect { servers, timeout_ms, read_only }, Some(client)) => {
            // A reconnect need not repeat the options.
            let (first_timeout_ms, was_read_only) = client.options;
            let differs = *servers != client.servers
                || ![SESSION_TIMEOUT_MS, first_timeout_ms].contains(timeout_ms)
                || (*read_only && !was_read_only);
            if differs {
                Some(LiveSession)
            } else if client.away {
                None
            } else {
                Some(Unchanged)
            }
        }
        (ClientOp::Connect { .. } | ClientOp::Cli(_) | ClientOp::OnReconnect(_), _) => None,
        // A session that has ended still answers with an error.
        (ClientOp::Request(_), _) if client.and_then(Client::session).is_some() => None,
        (ClientOp::Request(_), _) => Some(NoSession),
        (_, None) => Some(NoSession),
        (ClientOp::Disconnect, Some(client)) if client.away => Some(Unchanged),
        (ClientOp::Recipe(command), Some(client)) => {
            let releases = matches!(
                command.verb,
                Verb::Unlock
                    | Verb::ReadUnlock
                    | Verb::WriteUnlock
                    | Verb::HerdUnlock
                    | Verb::Release
                    | Verb::Unregister
                    | Verb::Resign
                    | Verb::Leave
            );
            let is_claimed = client.claims().any(|(path, _)| *path == command.path);
            if releases && !is_claimed && !is_held_reentrantly(client, command) {
                Some(Ignored)
            } else {
                None
            }
        }
        (ClientOp::Disconnect | ClientOp::MoveTo(_) | ClientOp::Close, Some(_)) => None,
    }
}

/// Returns true if repeating `release` would eventually delete a znode.
fn is_held_reentrantly(client: &Client, release: &RecipeCommand) -> bool {
    const DEPTH_MAX: usize = 100;
    let Some(mut recipes) = client.recipes.clone() else { return false };
    let mut actions = (0..DEPTH_MAX).flat_map(|_| recipes.execute(MonoTime(0), release));
    actions.any(|action| matches!(action, Action::Send(..)))
}

fn check_paxos_command(world: &World, sid: ServerId, command: &PaxosCommand) -> Option<NoEffect> {
    let Some(process) = &world.config().servers.get(&sid)?.paxos else { return Some(Inapplicable) };
    let Some(view) = world.paxos(sid) else { return Some(Stopped) };
    let is_handled = match command {
        PaxosCommand::Prepare { round: Some(round), .. } => {
            process.roles.proposer && *round > world.node(sid)?.paxos()?.used_round()
        }
        PaxosCommand::Propose { .. } | PaxosCommand::Prepare { .. } => process.roles.proposer,
        PaxosCommand::Accept => view.stage == Stage::Ready,
        PaxosCommand::Read => process.roles.reader,
    };
    if is_handled { None } else { Some(Ignored) }
}

fn check_fault(world: &World, fault: Fault) -> Option<NoEffect> {
    let net = world.net();
    let config = world.config();
    let node = |sid| world.node(sid);
    let is_up = |sid| node(sid).is_some_and(|node| node.is_up());
    let has_datagrams = is_paxos(world) || config.timing.election != ElectionAlg::Fast;
    let has_no_peers = is_paxos(world) || config.standalone;

    let (is_ineffective, reason) = match fault {
        Fault::Crash { server, .. } | Fault::Pause { host: Host::Server(server) }
            if !is_up(server) =>
        {
            (true, Stopped)
        }
        Fault::PowerOff { server, .. } => (net.is_powered_off(Host::Server(server)), Stopped),
        Fault::Start { server } | Fault::Wipe { server } => (is_up(server), Running),
        Fault::RestoreDisk { server } if is_up(server) => (true, Running),
        Fault::RestoreDisk { server } => (node(server)?.backup.is_none(), NoFile),
        Fault::FlipByte { server, of, at } => {
            (locate_byte(&node(server)?.disk, of, at).is_none(), NoFile)
        }
        Fault::SlowDisk { server, sync_us } => (node(server)?.sync_us == sync_us, Unchanged),
        Fault::FailDisk { server } => (node(server)?.sync_fails, Unchanged),
        Fault::FreeDisk { server } => (!node(server)?.disk.is_limited(), NoFault),
        Fault::Myid { .. } | Fault::ZooCfg { .. } if has_no_peers => (true, Inapplicable),
        Fault::Myid { says, .. } if node(says).is_none() => (true, NoTarget),
        Fault::Myid { server, says } => (node(server)?.membership.me == says, Unchanged),
        Fault::JumpWallClock { by_ms, .. } => (by_ms == 0, Unchanged),
        Fault::DriftClock { server, ppm } => (node(server)?.clock.ppm() == ppm, Unchanged),

        Fault::CrashClient { client } | Fault::PauseUntilExpired { client } => {
            (world.client(client).and_then(Client::session).is_none(), NoSession)
        }
        Fault::Pause { host: Host::Client(id) } if world.client(id).is_none() => (true, NoSession),
        Fault::Pause { host } => (net.is_paused(host), Unchanged),
        Fault::Resume { host } => (!net.is_paused(host), NotPaused),

        Fault::StallRequests { .. } if has_no_peers => (true, Inapplicable),
        Fault::StallRequests { server } if !is_up(server) => (true, Stopped),
        Fault::StallRequests { server } if !is_serving_leader(world, server) => (true, NotLeading),

        Fault::BlockPort { .. } if has_no_peers => (true, Inapplicable),
        Fault::BlockPort { port: PeerPort::Election, .. } if has_datagrams => (true, Inapplicable),
        Fault::BlockPort { server, port } => (net.is_port_blocked(server, port), Unchanged),
        Fault::UnblockPort { server, port } => (!net.is_port_blocked(server, port), NoFault),
        Fault::PartitionOneWay { from, to }
        | Fault::Firewall { from, to }
        | Fault::Delay { from, to, .. }
        | Fault::Jitter { from, to, .. }
        | Fault::PacketLoss { from, to, .. }
            if (from == to && !has_datagrams)
                || matches!((from, to), (Host::Client(_), Host::Client(_))) =>
        {
            (true, NoTarget)
        }
        Fault::Partition { a, b } => {
            (net.is_link_blocked(a, b) && net.is_link_blocked(b, a), Unchanged)
        }
        Fault::PartitionOneWay { from, to } => (net.is_link_blocked(from, to), Unchanged),
        Fault::Firewall { from, to } => (net.has_firewall(from, to), Unchanged),
        Fault::Heal { a, b } => (!net.is_link_blocked(a, b) && !net.is_link_blocked(b, a), NoFault),
        Fault::HealOneWay { from, to } => (!net.is_link_blocked(from, to), NoFault),
        Fault::HealAll => (!has_network_fault(world), NoFault),
        Fault::Delay { from, to, delay_us } => {
            (net.current_quality(from, to).delay_us == delay_us, Unchanged)
        }
        Fault::Jitter { from, to, jitter_us } => {
            (net.current_quality(from, to).jitter_us == jitter_us, Unchanged)
        }
        Fault::PacketLoss { from, to, percent } => {
            (net.current_quality(from, to).loss_percent == percent, Unchanged)
        }
        Fault::DuplicateAll { .. } => (!has_datagrams, NoDatagrams),
        Fault::Duplicate { lane, .. } => (!net.carries_datagrams(lane), NoDatagrams),
        Fault::Forge { .. } => (has_no_peers || !has_datagrams, Inapplicable),
        Fault::Reset { link } => (net.link(link)?.datagrams, NoTarget),
        Fault::Chaos { times, .. } => (times == 0 && !world.has_pending_chaos(), NoFault),

        Fault::BackupDisk { .. } | Fault::Release { .. } => return None,
        _ if ActionTraits::of_fault(fault).category == ActionCategory::Repair => {
            (!world.lasting_faults().needs(fault), NoFault)
        }
        _ => {
            let mut lasting = world.lasting_faults().iter();
            (lasting.any(|it| it.fault == fault && it.end.is_none()), Unchanged)
        }
    };
    if is_ineffective { Some(reason) } else { None }
}

fn is_serving_leader(world: &World, sid: ServerId) -> bool {
    world.view(sid).is_some_and(|view| view.role == Role::Leading && view.serving)
}

/// Returns true if there is a fault that [`Fault::HealAll`] ends.
fn has_network_fault(world: &World) -> bool {
    world.net().is_disrupted()
        || world.net().quality_overrides().next().is_some()
        || world.net().duplicating_links().next().is_some()
        || world.lasting_faults().needs(Fault::HealAll)
}
