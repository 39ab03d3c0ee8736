//! The connections between all servers on their election ports: one for each pair.
//!
//! Of a pair, the connection that the server with the greater number opened is kept. Each peer
//! has room for one message that waits, and the newest wins: an older vote is worthless. When a
//! connection stands again, the last message is sent again.
//! Source: ZooKeeper's `QuorumCnxManager`. Not here: what the votes mean.

use bytes::Bytes;

use crate::config::{Ensemble, HostPort, ServerEntry};
use crate::limits::SERVERS_MAX;
use crate::process::{Effect, Out, PortKind};
use crate::sorted::SortedMap;
use crate::types::{ConnId, ServerId};
use crate::wire::election::InitialMessage;

/// All connections of the election port of one server.
#[derive(Clone, Debug, Hash)]
pub struct Mesh {
    me: ServerId,
    greeting: Bytes,
    links: SortedMap<ServerId, Link>,
    /// The versions of the configuration in force and of the next one, as it knows them.
    knows: (u64, Option<u64>),
}

#[derive(Clone, Debug, Hash)]
struct Link {
    /// Where it is by the configuration, or by its own word if that has no line for it.
    address: HostPort,
    /// Where it is by its greeting, if that is another place: it has moved, or what it says of
    /// itself makes no sense from here.
    greeted: Option<HostPort>,
    /// Whether that place is called next; each call that fails makes it the other one's turn.
    calls_greeted: bool,
    /// True if the configuration has no line for it.
    is_stranger: bool,
    wire: Wire,
    /// The message that waits for the connection or for room on it.
    waiting: Option<Bytes>,
    /// The last message handed to a connection.
    last_sent: Option<Bytes>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
enum Wire {
    Down,
    Dialing(ConnId),
    /// `sent` and `drained` count bytes since the connection stands.
    Up {
        conn: ConnId,
        sent: u64,
        drained: u64,
    },
}

impl Mesh {
    /// No connection yet.
    pub fn new(
        me: ServerId,
        own: &ServerEntry,
        current: &Ensemble,
        next: Option<&Ensemble>,
    ) -> Mesh {
        let others = others(me, current, next).into_iter();
        let links = others.map(|(sid, address)| (sid, Link::new(address.clone()))).collect();
        let greeting = InitialMessage::of(me, own).encode();
        Mesh { me, greeting, links, knows: versions(current, next) }
    }

    /// The versions of the configurations that it knows.
    pub fn knows(&self) -> (u64, Option<u64>) {
        self.knows
    }

    /// The ensemble changes: new peers are called, those that are in no configuration any more
    /// are cut off, and so are those whose address is another one.
    pub fn reconfigure(
        &mut self,
        own: &ServerEntry,
        current: &Ensemble,
        next: Option<&Ensemble>,
        next_conn: &mut u64,
        out: &mut Out<Effect>,
    ) {
        self.knows = versions(current, next);
        self.greeting = InitialMessage::of(self.me, own).encode();
        let addresses = others(self.me, current, next);
        self.links.retain(|sid, link| {
            let stays = addresses.get(sid).is_some_and(|address| **address == link.address);
            if !stays {
                link.hang_up(false, out);
            }
            stays
        });
        for (sid, address) in addresses {
            let link = self.links.entry(sid);
            link.or_insert_with(|| Link::new(address.clone())).dial(next_conn, out);
        }
    }

    /// Queues a message for `to` in place of any that waits, and connects if need be.
    pub fn send(
        &mut self,
        to: ServerId,
        message: Bytes,
        next_conn: &mut u64,
        out: &mut Out<Effect>,
    ) {
        let Some(link) = self.links.get_mut(&to) else { return };
        link.waiting = Some(message);
        link.flush(out);
        link.dial(next_conn, out);
    }

    /// Connects to every peer to which no connection stands.
    pub fn connect_all(&mut self, next_conn: &mut u64, out: &mut Out<Effect>) {
        for link in self.links.values_mut() {
            link.dial(next_conn, out);
        }
    }

    /// True if to some peer nothing waits any more: something was delivered (`haveDelivered`).
    pub fn has_delivered(&self) -> bool {
        self.links.values().any(|link| link.waiting.is_none())
    }

    /// A connection that was dialed stands.
    pub fn on_dialed(&mut self, conn: ConnId, out: &mut Out<Effect>) {
        let Some((sid, link)) =
            self.links.iter_mut().find(|(_, link)| link.wire == Wire::Dialing(conn))
        else {
            out.push(Effect::Disconnect { conn });
            return;
        };
        let greeting = self.greeting.clone();
        let length = greeting.len() as u64;
        out.push(Effect::Send { conn, message: greeting.into() });
        if *sid > self.me {
            // The greater number's connection is the one that is kept: it calls back.
            link.wire = Wire::Down;
            out.push(Effect::Disconnect { conn });
            return;
        }
        link.wire = Wire::Up { conn, sent: length, drained: 0 };
        link.resume(out);
    }

    /// A caller said who it is. Returns its number if the connection is kept. `strangers` are
    /// servers that may join: they are heard, and answered at the address that they name.
    pub fn on_greeting(
        &mut self,
        conn: ConnId,
        greeting: &InitialMessage,
        strangers: bool,
        next_conn: &mut u64,
        out: &mut Out<Effect>,
    ) -> Option<ServerId> {
        let sid = greeting.sid();
        let greeted = greeting.addresses().iter().find(|address| !address.is_wildcard());
        if strangers && let Some(address) = greeted {
            self.know(sid, address);
        }
        let known = self.links.get_mut(&sid);
        let Some(link) = known.filter(|_| sid != self.me) else {
            // Nobody of this ensemble, or a second server with this server's own number.
            out.push(Effect::Disconnect { conn });
            return None;
        };
        link.is_at(greeted, out);
        link.hang_up(sid < self.me, out);
        if sid < self.me {
            out.push(Effect::Disconnect { conn });
            link.dial(next_conn, out);
            return None;
        }
        link.wire = Wire::Up { conn, sent: 0, drained: 0 };
        link.resume(out);
        Some(sid)
    }

    /// There is a server that the configuration has no line for. Of those that nothing connects,
    /// one makes room if there are too many: nobody who comes is kept out by who is gone.
    pub fn know(&mut self, sid: ServerId, address: &HostPort) {
        if sid == self.me || self.links.contains_key(&sid) {
            return;
        }
        if self.links.len() >= SERVERS_MAX {
            let is_gone = |link: &Link| link.is_stranger && link.wire == Wire::Down;
            let gone = self.links.iter().find(|(_, link)| is_gone(link)).map(|(sid, _)| *sid);
            let Some(gone) = gone else { return };
            self.links.remove(&gone);
        }
        self.links.insert(sid, Link { is_stranger: true, ..Link::new(address.clone()) });
    }

    /// The driver's socket took bytes.
    pub fn on_drained(&mut self, conn: ConnId, through: u64, out: &mut Out<Effect>) {
        let Some(link) = self.links.values_mut().find(|link| link.conn() == Some(conn)) else {
            return;
        };
        if let Wire::Up { drained, .. } = &mut link.wire {
            *drained = through;
        }
        link.flush(out);
    }

    /// A connection ended or could not be opened. The next message connects again. Returns whose
    /// it was.
    pub fn on_down(&mut self, conn: ConnId) -> Option<ServerId> {
        let mut links = self.links.iter_mut();
        let (sid, link) = links.find(|(_, link)| link.conn() == Some(conn))?;
        if let Wire::Dialing(_) = link.wire {
            link.calls_greeted = !link.calls_greeted && link.greeted.is_some();
        }
        link.wire = Wire::Down;
        Some(*sid)
    }

    /// Whose connection this is.
    pub fn peer_of(&self, conn: ConnId) -> Option<ServerId> {
        let mut links = self.links.iter();
        links.find(|(_, link)| link.conn() == Some(conn)).map(|(sid, _)| *sid)
    }
}

/// The servers of both configurations, at the address of the one in force if it has them.
fn others<'a>(
    me: ServerId,
    current: &'a Ensemble,
    next: Option<&'a Ensemble>,
) -> SortedMap<ServerId, &'a HostPort> {
    let coming = next.into_iter().flat_map(|next| &next.servers);
    let members = coming.chain(&current.servers).filter(|(sid, _)| **sid != me);
    members.map(|(sid, entry)| (*sid, &entry.election)).collect()
}

fn versions(current: &Ensemble, next: Option<&Ensemble>) -> (u64, Option<u64>) {
    (current.version, next.map(|next| next.version))
}

impl Link {
    fn new(address: HostPort) -> Link {
        Link {
            address,
            greeted: None,
            calls_greeted: false,
            is_stranger: false,
            wire: Wire::Down,
            waiting: None,
            last_sent: None,
        }
    }

    /// It says where it is. A call to another place is given up.
    fn is_at(&mut self, greeted: Option<&HostPort>, out: &mut Out<Effect>) {
        let greeted = greeted.filter(|greeted| **greeted != self.address).cloned();
        if self.greeted != greeted {
            self.hang_up(false, out);
            self.calls_greeted = greeted.is_some();
            self.greeted = greeted;
        }
    }

    fn conn(&self) -> Option<ConnId> {
        match self.wire {
            Wire::Down => None,
            Wire::Dialing(conn) | Wire::Up { conn, .. } => Some(conn),
        }
    }

    fn dial(&mut self, next_conn: &mut u64, out: &mut Out<Effect>) {
        if self.wire != Wire::Down {
            return;
        }
        // As `Shared::take_conn` counts: both name connections of one server.
        *next_conn += 1;
        let conn = ConnId::outgoing(*next_conn);
        self.wire = Wire::Dialing(conn);
        let greeted = self.greeted.as_ref().filter(|_| self.calls_greeted);
        let addr = greeted.unwrap_or(&self.address).clone();
        out.push(Effect::Connect { conn, port: PortKind::Election, addr });
    }

    /// Ends what stands. A dial under way is kept if the peer only asked to be called back.
    fn hang_up(&mut self, keep_dialing: bool, out: &mut Out<Effect>) {
        match self.wire {
            Wire::Down => {}
            Wire::Dialing(_) if keep_dialing => {}
            Wire::Dialing(conn) | Wire::Up { conn, .. } => {
                out.push(Effect::Disconnect { conn });
                self.wire = Wire::Down;
            }
        }
    }

    /// A connection stands: what waits goes out, or else the last message once more.
    fn resume(&mut self, out: &mut Out<Effect>) {
        if self.waiting.is_none() {
            self.waiting = self.last_sent.clone();
        }
        self.transmit(out);
    }

    fn flush(&mut self, out: &mut Out<Effect>) {
        if let Wire::Up { sent, drained, .. } = self.wire
            && sent == drained
        {
            self.transmit(out);
        }
    }

    fn transmit(&mut self, out: &mut Out<Effect>) {
        if let Wire::Up { conn, sent, .. } = &mut self.wire
            && let Some(message) = self.waiting.take()
        {
            *sent += message.len() as u64;
            self.last_sent = Some(message.clone());
            out.push(Effect::Send { conn: *conn, message: message.into() });
        }
    }
}
