//! Builds a [`Frame`] after every step by diffing the world against its previous state.

use zablab_core::paxos::Ballot;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::Role;
use zablab_core::types::ServerId;

use super::beat::Told;
use super::faults::{self, FaultsFrame};
use super::frame::{ClientFrame, Filled, Flight, FlightEnd, FlightId, Frame, How, Tile, Way};
use super::frame::{ServerFrame, TileState, ViolationFrame};
use super::message::{describe, describe_datagram};
use super::scene::{Before, Scene};
use super::stored::{self, Trees};
use super::words::step_words;
use super::{client, log, marks, scene, server, story, sync, witness};
use crate::link::{Cargo, Link};
use crate::names::{ClientId, Host, LaneId, Side};
use crate::script::acts::Names;
use crate::step::Step;
use crate::trace::{TraceEvent, What};
use crate::world::World;

/// Builds frames from the last observed state of a run. It must see every step, or be recreated.
#[derive(Clone, Debug)]
pub struct Camera {
    names: Names,
    position: u64,
    servers: SortedMap<ServerId, ServerFrame>,
    /// The log entries read from the disks of stopped servers.
    disks: SortedMap<ServerId, Vec<Tile>>,
    clients: SortedMap<ClientId, ClientFrame>,
    trees: Trees,
    faults: FaultsFrame,
    cuts: Vec<Way>,
    held: Vec<FlightId>,
    committed: usize,
    broken: usize,
    chosen: usize,
}

impl Camera {
    /// Creates a builder for a world that is `position` steps into its run. The clients in `names`
    /// are shown immediately, and all others from their first operation.
    pub fn new(world: &World, position: u64, names: &Names) -> Camera {
        let mut camera = Camera {
            names: names.clone(),
            position,
            servers: SortedMap::new(),
            disks: SortedMap::new(),
            clients: SortedMap::new(),
            trees: SortedMap::new(),
            faults: faults::of(world),
            cuts: cuts(world),
            held: held(world),
            committed: world.checker().committed(),
            broken: world.violations().len(),
            chosen: world.checker().chosen_ballots().len(),
        };
        for (sid, node) in world.nodes() {
            if !node.is_up() {
                camera.disks.insert(sid, log::read_disk(node.disk()));
            }
        }
        for (sid, _) in world.nodes() {
            camera.look_at_server(world, sid);
        }
        stored::all(world, &mut camera.trees);
        let acted = world.clients().map(|(id, _)| id);
        for id in names.keys().copied().chain(acted).collect::<SortedSet<_>>() {
            camera.clients.insert(id, client::of(world, id, names));
        }
        camera
    }

    /// Returns a full frame of the last observed state. `events` are the events of the initial
    /// state.
    pub fn whole(&self, world: &World, events: &[TraceEvent]) -> Frame {
        let (told, noise) = self.tell(events, &SortedMap::new(), &[], &[]);
        Frame {
            position: self.position,
            at_us: world.now(),
            step: None,
            told,
            noise,
            mark: marks::mark(events, self.committed > 0, self.broken > 0),
            servers: self.servers.values().cloned().collect(),
            trees: stored::all(world, &mut SortedMap::new()),
            clients: self.clients.values().cloned().collect(),
            filled: Vec::new(),
            faults: Some(self.faults.clone()),
            cuts: Some(self.cuts.clone()),
            sent: under_way(world),
            ended: Vec::new(),
            held: Some(self.held.clone()),
            broken: broken(world, 0),
            syncs: None,
            chosen: chosen(world, 0),
        }
    }

    /// Sets a client's display name for subsequent frames.
    pub fn name(&mut self, id: ClientId, name: &str) {
        self.names.insert(id, name.to_owned());
    }

    /// Returns the frame for the next step, given that step's trace events.
    pub fn look(&mut self, world: &World, step: &Step, events: &[TraceEvent]) -> Frame {
        self.position += 1;
        let cuts = changed(&mut self.cuts, cuts(world));
        let held = changed(&mut self.held, held(world));
        let committed = world.checker().committed();
        let grew = committed > std::mem::replace(&mut self.committed, committed);
        let faults = faults::changed(world, step, &mut self.faults);
        let broken = broken(world, self.broken);
        self.broken += broken.len();
        let chosen = chosen(world, self.chosen);
        self.chosen += chosen.as_ref().map_or(0, Vec::len);
        let (sent, ended) = flights(world, events);
        let before = self.previous_states(world);
        let connected = scene::connected(&self.clients);
        let servers = self.servers(world, cuts.is_some(), grew);
        let clients = self.clients(world);
        let filled = scene::filled(events, &before, &self.servers);
        let (told, noise) = self.tell(events, &before, &connected, &filled);
        Frame {
            position: self.position,
            at_us: world.now(),
            step: Some(step_words(step, &self.names)),
            told,
            noise,
            mark: marks::mark(events, grew, !broken.is_empty()),
            servers,
            trees: stored::changes(world, &mut self.trees),
            clients,
            filled,
            faults,
            cuts,
            sent,
            ended,
            held,
            broken,
            syncs: sync::chosen(events, &self.servers),
            chosen,
        }
    }

    /// Returns the previous state of the servers that the step may have changed.
    fn previous_states(&self, world: &World) -> SortedMap<ServerId, Before> {
        let servers = world.changed().iter().filter_map(|host| match host {
            Host::Server(sid) => Some((*sid, Before::of(self.servers.get(sid)?))),
            Host::Client(_) => None,
        });
        servers.collect()
    }

    fn tell(
        &self,
        events: &[TraceEvent],
        before: &SortedMap<ServerId, Before>,
        connected: &[ClientId],
        filled: &[Filled],
    ) -> (Vec<Told>, bool) {
        let (servers, clients) = (&self.servers, &self.clients);
        let cuts = &self.cuts;
        story::tell(&Scene { events, before, servers, clients, connected, filled, cuts })
    }

    fn servers(&mut self, world: &World, cut: bool, grew: bool) -> Vec<ServerFrame> {
        let mut seen = SortedSet::new();
        let mut moved = cut;
        for host in world.changed() {
            let Host::Server(sid) = *host else { continue };
            let Some(node) = world.node(sid) else { continue };
            if node.is_up() {
                self.disks.remove(&sid);
            } else {
                self.disks.insert(sid, log::read_disk(node.disk()));
            }
            let before = self.role(sid);
            if self.look_at_server(world, sid) {
                seen.insert(sid);
            }
            moved |= before != self.role(sid);
        }
        // Quorum progress depends on other servers' roles and links, and log states on their
        // commits.
        let waits = |frame: &ServerFrame| frame.up.as_ref().is_some_and(|up| up.tray.is_some());
        let lags = |tile: &Tile| matches!(tile.state, TileState::Disk | TileState::Memory);
        let depends =
            |frame: &ServerFrame| (moved && waits(frame)) || (grew && frame.log.iter().any(lags));
        let others: Vec<ServerId> =
            self.servers.values().filter(|frame| depends(frame)).map(|frame| frame.sid).collect();
        for sid in others {
            if self.look_at_server(world, sid) {
                seen.insert(sid);
            }
        }
        seen.iter().filter_map(|sid| self.servers.get(sid).cloned()).collect()
    }

    fn clients(&mut self, world: &World) -> Vec<ClientFrame> {
        let mut seen = Vec::new();
        for host in world.changed() {
            let Host::Client(id) = *host else { continue };
            let now = client::of(world, id, &self.names);
            if self.clients.get(&id) != Some(&now) {
                self.clients.insert(id, now.clone());
                seen.push(now);
            }
        }
        seen
    }

    /// Returns a server's last observed role, or `None` if it was down.
    fn role(&self, sid: ServerId) -> Option<Role> {
        self.servers.get(&sid)?.up.as_ref().map(|up| up.role)
    }

    /// Rebuilds a server's frame. Returns true if it changed.
    fn look_at_server(&mut self, world: &World, sid: ServerId) -> bool {
        let Some(node) = world.node(sid) else { return false };
        let read = self.disks.get(&sid).map_or(&[][..], Vec::as_slice);
        let now = server::of(world, sid, node, read);
        if self.servers.get(&sid) == Some(&now) {
            return false;
        }
        self.servers.insert(sid, now);
        true
    }
}

/// Stores `now` in `last` and returns it, if the two differ.
fn changed<T: PartialEq + Clone>(last: &mut T, now: T) -> Option<T> {
    (*last != now).then(|| {
        *last = now.clone();
        now
    })
}

fn cuts(world: &World) -> Vec<Way> {
    world.net().cuts().map(|(from, to)| Way { from, to }).collect()
}

fn lanes(world: &World) -> impl Iterator<Item = (LaneId, &Link)> {
    world.net().links().flat_map(|(id, link)| {
        [Side::Opener, Side::Acceptor].map(|to| (LaneId { link: id, to }, link))
    })
}

fn held(world: &World) -> Vec<FlightId> {
    let mut ids = Vec::new();
    for (lane, link) in lanes(world) {
        let waiting = link.in_flight(lane.to).filter(|item| link.is_held(lane.to, item.seq));
        let messages = waiting.filter(|item| matches!(item.cargo, Cargo::Message(_)));
        ids.extend(messages.map(|item| FlightId::new(lane, item.seq)));
    }
    ids
}

fn under_way(world: &World) -> Vec<Flight> {
    let items = lanes(world).flat_map(|(lane, link)| {
        link.in_flight(lane.to).filter_map(move |item| flight(world, link, lane, item.seq))
    });
    items.collect()
}

fn broken(world: &World, known: usize) -> Vec<ViolationFrame> {
    world.violations().iter().skip(known).map(witness::of).collect()
}

fn chosen(world: &World, known: usize) -> Option<Vec<Ballot>> {
    let all = world.checker().chosen_ballots();
    (all.len() > known).then(|| all.skip(known).collect())
}

/// Returns the messages that a step sent, and those that it delivered or lost. Messages that were
/// both sent and ended in the step are omitted, except for datagrams that were dropped when sent.
fn flights(world: &World, events: &[TraceEvent]) -> (Vec<Flight>, Vec<FlightEnd>) {
    let (mut sent, mut ended) = (Vec::new(), Vec::new());
    let mut unseen = SortedSet::new();
    for event in events {
        match event.what {
            What::MessageSent { lane, seq, .. } => {
                let link = world.net().link(lane.link);
                match link.and_then(|link| flight(world, link, lane, seq)) {
                    Some(flight) => sent.push(flight),
                    None => {
                        unseen.insert((lane, seq));
                    }
                }
            }
            What::MessageDelivered { lane, seq, .. } => {
                ended.push((lane, seq, How::Delivered));
            }
            What::MessageLost { lane, seq } => ended.push((lane, seq, How::Lost)),
            _ => {}
        }
    }
    let seen = ended.into_iter().filter(|(lane, seq, _)| !unseen.contains(&(*lane, *seq)));
    let end = |(lane, seq, how)| FlightEnd { id: FlightId::new(lane, seq), how };
    (sent, seen.map(end).collect())
}

/// Describes a message that is in flight or was dropped when sent. Returns `None` for control
/// segments and unknown messages.
fn flight(world: &World, link: &Link, lane: LaneId, seq: u64) -> Option<Flight> {
    let item = link.in_flight(lane.to).find(|item| item.seq == seq);
    let parts = match item.map(|item| &item.cargo) {
        Some(Cargo::Message(parts)) => parts.as_slice(),
        Some(_) => return None,
        None => std::slice::from_ref(world.lost_at_once(lane, seq)?),
    };
    let described = match link.datagrams {
        true => describe_datagram(parts),
        false => describe(link.port, lane.to, seq, parts),
    };
    Some(Flight {
        id: FlightId::new(lane, seq),
        lane,
        from: link.end(lane.to.other()).host,
        to: link.end(lane.to).host,
        family: described.family,
        letters: described.letters,
        kind: described.kind,
        reply: described.reply,
        quiet: described.quiet,
        zxid: described.zxid,
        ballot: described.ballot,
        fields: described.fields,
        bytes: parts.iter().map(|part| part.len() as u64).sum(),
    })
}
