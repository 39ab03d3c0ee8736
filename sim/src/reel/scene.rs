//! One step with what was before it: what the events of one host mean together.

use zablab_core::paxos::Stage;
use zablab_core::sorted::SortedMap;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{Epochs, ServerId, Zxid};
use zablab_core::wire::election::Vote;
use zablab_core::wire::quorum::PacketKind;

use super::beat::{Arg, Beat};
use super::frame::{
    ClientFrame, ClientState, Filled, ServerFrame, SlotState, Tile, TileState, Tray, TrayOf, Way,
};
use crate::names::{ClientId, Host};
use crate::trace::{TraceEvent, What};

/// What a step did, for those who tell it.
pub(super) struct Scene<'a> {
    pub(super) events: &'a [TraceEvent],
    /// The servers at which something happened, as they were.
    pub(super) before: &'a SortedMap<ServerId, Before>,
    pub(super) servers: &'a SortedMap<ServerId, ServerFrame>,
    pub(super) clients: &'a SortedMap<ClientId, ClientFrame>,
    /// Clients that were connected before the step.
    pub(super) connected: &'a [ClientId],
    /// The quorums that it completed.
    pub(super) filled: &'a [Filled],
    /// Where nothing passes now.
    pub(super) cuts: &'a [Way],
}

/// What one has to know of a server as it was before a step.
#[derive(Clone, Debug, Default)]
pub(super) struct Before {
    pub(super) vote: Option<Vote>,
    pub(super) tray: Option<Tray>,
    pub(super) last_logged: Zxid,
    pub(super) last_applied: Zxid,
    /// Of a Paxos process.
    pub(super) stage: Option<Stage>,
}

impl Before {
    pub(super) fn of(frame: &ServerFrame) -> Before {
        let paxos = frame.paxos.as_ref().and_then(|paxos| paxos.up.as_ref());
        let stage = paxos.map(|up| up.stage);
        let Some(up) = &frame.up else { return Before { stage, ..Before::default() } };
        Before {
            vote: up.vote,
            tray: up.tray.clone(),
            last_logged: up.last_logged,
            last_applied: up.last_applied,
            stage,
        }
    }
}

impl Scene<'_> {
    /// What the core said at a host, in order.
    pub(super) fn core(&self, host: Host) -> impl DoubleEndedIterator<Item = &Event> {
        self.events.iter().filter_map(move |event| match &event.what {
            What::Core(core) if event.host == Some(host) => Some(core),
            _ => None,
        })
    }

    // Not generic: the page's module has a budget.
    pub(super) fn has(&self, host: Host, is: &dyn Fn(&Event) -> bool) -> bool {
        self.core(host).any(is)
    }

    /// To whom a packet of this kind went.
    pub(super) fn sent(&self, host: Host, packet: PacketKind) -> Vec<Host> {
        let sent = self.core(host).filter_map(|event| match event {
            Event::PacketSent { to, kind, .. } if *kind == packet => Some(Host::Server(*to)),
            _ => None,
        });
        let mut hosts = Vec::new();
        for host in sent {
            if !hosts.contains(&host) {
                hosts.push(host);
            }
        }
        hosts
    }

    /// The servers that one cannot reach, and that cannot reach it.
    pub(super) fn cut_off_from(&self, one: Host) -> Vec<Host> {
        let is_cut = |from, to| self.cuts.contains(&Way { from, to });
        let others = self.servers.keys().map(|sid| Host::Server(*sid));
        others.filter(|other| is_cut(one, *other) && is_cut(*other, one)).collect()
    }

    pub(super) fn role(&self, sid: ServerId) -> Option<Role> {
        Some(self.servers.get(&sid)?.up.as_ref()?.role)
    }

    pub(super) fn leads(&self, sid: ServerId) -> bool {
        self.role(sid) == Some(Role::Leading)
    }

    /// The vote that a server has now.
    pub(super) fn vote(&self, sid: ServerId) -> Option<Vote> {
        self.servers.get(&sid)?.up.as_ref()?.vote
    }

    /// The epochs that a server has written down.
    pub(super) fn epochs(&self, sid: ServerId) -> Option<Epochs> {
        Some(self.servers.get(&sid)?.up.as_ref()?.epochs)
    }

    /// How many servers have a transaction on disk.
    pub(super) fn on_disk(&self, zxid: Zxid) -> u32 {
        let has = |server: &&ServerFrame| {
            let is_it = |tile: &&Tile| tile.zxid == zxid;
            let tile = server.log.iter().rev().find(is_it).map(|tile| tile.state);
            tile.is_some_and(|state| !matches!(state, TileState::Memory | TileState::Torn))
                || server.up.as_ref().is_some_and(|up| up.last_durable >= zxid)
        };
        self.servers.values().filter(has).count() as u32
    }

    pub(super) fn was_connected(&self, id: ClientId) -> bool {
        self.connected.contains(&id)
    }

    /// The znode of a transaction, if it is of one.
    pub(super) fn path_of(&self, sid: ServerId, zxid: Zxid) -> Option<&str> {
        let log = &self.servers.get(&sid)?.log;
        log.iter().rev().find(|tile| tile.zxid == zxid)?.path.as_deref()
    }

    /// What a server waits for now, or has just got.
    pub(super) fn tray(&self, sid: ServerId, of: TrayOf) -> Option<&Tray> {
        let filled = self.filled.iter().find(|filled| filled.sid == sid).map(|filled| &filled.tray);
        let now = || self.servers.get(&sid)?.up.as_ref()?.tray.as_ref();
        filled.filter(|tray| tray.of == of).or_else(now).filter(|tray| tray.of == of)
    }
}

impl Tray {
    /// Whether it is full, with more than half of all. With weights fewer can be enough, and those
    /// who tell of a majority must not.
    pub(super) fn is_majority(&self) -> bool {
        self.have >= self.need && 2 * self.have as usize > self.slots.len()
    }
}

impl Beat {
    /// With how many are counted, how many it takes, and of how many.
    pub(super) fn count(self, tray: &Tray) -> Beat {
        let number = |count: usize| Arg::Number(u32::try_from(count).unwrap_or(u32::MAX));
        let have = self.with("have", Arg::Number(tray.have)).with("need", Arg::Number(tray.need));
        have.with("all", number(tray.slots.len()))
    }
}

/// The quorums that a step completed: what was waited for before it, with who came in it.
pub(super) fn filled(
    events: &[TraceEvent],
    before: &SortedMap<ServerId, Before>,
    servers: &SortedMap<ServerId, ServerFrame>,
) -> Vec<Filled> {
    let complete = before.iter().filter_map(|(sid, before)| {
        let mut tray = before.tray.clone()?;
        let now = servers.get(sid)?.up.as_ref()?.tray.as_ref();
        if now.is_some_and(|now| now.is_for_the_same(&tray)) || tray.have >= tray.need {
            return None;
        }
        for came in events.iter().filter_map(|event| who_came(event, *sid)) {
            let slot = tray.slots.iter_mut().find(|slot| slot.sid == came);
            if let Some(slot) = slot.filter(|slot| slot.state != SlotState::In) {
                slot.state = SlotState::In;
                tray.have += 1;
            }
        }
        (tray.have >= tray.need).then_some(Filled { sid: *sid, tray })
    });
    complete.collect()
}

/// Whose word a server took in this event.
fn who_came(event: &TraceEvent, sid: ServerId) -> Option<ServerId> {
    if event.host != Some(Host::Server(sid)) {
        return None;
    }
    match &event.what {
        What::Core(Event::PacketReceived { from, kind, .. }) if *kind != PacketKind::Ping => {
            Some(*from)
        }
        What::Core(Event::Acked { by, .. }) => Some(*by),
        // What it has on its own disk counts as its own word.
        What::Core(Event::AcceptedEpochSet { .. } | Event::CurrentEpochSet { .. }) => Some(sid),
        _ => None,
    }
}

/// The clients that are connected.
pub(super) fn connected(clients: &SortedMap<ClientId, ClientFrame>) -> Vec<ClientId> {
    let connected = clients.iter().filter(|(_, one)| one.state == ClientState::Connected);
    connected.map(|(id, _)| *id).collect()
}
