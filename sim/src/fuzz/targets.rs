//! Selects the hosts that a fault or repair can target.

use zablab_core::config::PeerRole;
use zablab_core::types::ServerId;

use crate::simulation::ids::Host;
use crate::simulation::node::Node;
use crate::simulation::world::World;

/// Returns the servers that never vote.
pub(super) fn observers(world: &World) -> impl Iterator<Item = ServerId> + '_ {
    let may_change = world.config().timing.reconfig;
    let servers = world.config().servers.iter().filter(move |_| !may_change);
    servers.filter(|(_, server)| server.role == PeerRole::Observer).map(|(sid, _)| *sid)
}

/// Returns the stopped servers that can be restarted.
pub(super) fn restartable_servers(world: &World) -> impl Iterator<Item = ServerId> + '_ {
    members(world).filter(|(_, node)| !node.is_up()).map(|(sid, _)| sid)
}

/// Returns the servers that must run after healing: all except those that were removed and stopped,
/// or that have not been added yet.
pub(super) fn members(world: &World) -> impl Iterator<Item = (ServerId, &Node)> + '_ {
    let is_member = |sid, node: &Node| !node.is_removed() && !is_not_yet_added(world, sid, node);
    world.nodes().filter(move |(sid, node)| node.is_up() || is_member(*sid, node))
}

/// Returns true if a rolling restart has yet to add this server. It must not be started at random.
fn is_not_yet_added(world: &World, sid: ServerId, node: &Node) -> bool {
    let given = world.config();
    let joins = given.servers.get(&sid).is_some_and(|server| server.joins);
    joins
        && !given.timing.reconfig
        && node.starts == 0
        && node.membership().ensemble == given.membership(sid).ensemble
}

/// Returns the leader under which all of `servers` are serving, if there is one.
pub(super) fn common_leader(
    world: &World,
    servers: impl Iterator<Item = ServerId>,
) -> Option<ServerId> {
    let mut leaders = servers.map(|sid| {
        let process = world.node(sid)?.process()?;
        if process.is_serving() { process.leader() } else { None }
    });
    let leader = leaders.next()??;
    if leaders.all(|other| other == Some(leader)) { Some(leader) } else { None }
}

/// Returns the paused servers and clients.
pub(super) fn paused_hosts(world: &World) -> impl Iterator<Item = Host> + '_ {
    let servers = world.nodes().map(|(sid, _)| Host::Server(sid));
    let clients = world.clients().map(|(id, _)| Host::Client(id));
    servers.chain(clients).filter(|host| world.net().is_paused(*host))
}
