//! Manages the election connections, one for each pair of servers.
//!
//! Each pair keeps the connection opened by the server with the higher id. Each peer has a send
//! queue of one message, in which a newer vote replaces an older one. After a reconnect the last
//! message is sent again. Source: ZooKeeper's `QuorumCnxManager`.

use bytes::Bytes;

use crate::config::{Ensemble, HostPort, ServerEntry};
use crate::limits::SERVERS_MAX;
use crate::process::{Effect, Out, PortKind};
use crate::sorted::SortedMap;
use crate::types::{ConnId, ServerId};
use crate::wire::election::InitialMessage;

/// One server's election connections to all its peers.
#[derive(Clone, Debug, Hash)]
pub struct Mesh {
    me: ServerId,
    greeting: Bytes,
    links: SortedMap<ServerId, Link>,
    /// The versions of the active and the proposed configuration that the links were built from.
    knows: (u64, Option<u64>),
}

#[derive(Clone, Debug, Hash)]
struct Link {
    /// The peer's configured address, or its advertised address if it is not in the configuration.
    address: HostPort,
    /// The address from the peer's initial message, if it differs from `address`. Either the peer
    /// has moved, or that address is not reachable from here.
    greeted: Option<HostPort>,
    /// Whether to dial the advertised address next. Each failed attempt switches to the other
    /// address.
    calls_greeted: bool,
    /// Whether the peer is missing from the configuration.
    is_stranger: bool,
    wire: Wire,
    /// The message to send once the connection is established and drained.
    waiting: Option<Bytes>,
    /// The last message sent, which is repeated after a reconnect.
    last_sent: Option<Bytes>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
enum Wire {
    Down,
    Dialing(ConnId),
    /// `sent` and `drained` count bytes since the connection was established.
    Up {
        conn: ConnId,
        sent: u64,
        drained: u64,
    },
}

impl Mesh {
    /// Creates a disconnected link for each peer in the configurations.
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

    /// Returns the versions of the active and the proposed configuration.
    pub fn knows(&self) -> (u64, Option<u64>) {
        self.knows
    }

    /// Applies a configuration change: connects to new peers, and disconnects peers that were
    /// removed or whose address changed.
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

    /// Queues a message for `to`, replacing any queued one, and connects if necessary.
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

    /// Connects to every disconnected peer.
    pub fn connect_all(&mut self, next_conn: &mut u64, out: &mut Out<Effect>) {
        for link in self.links.values_mut() {
            link.dial(next_conn, out);
        }
    }

    /// Returns whether at least one peer's send queue is empty (`haveDelivered`).
    pub fn has_delivered(&self) -> bool {
        self.links.values().any(|link| link.waiting.is_none())
    }

    /// Handles an established outgoing connection by sending the initial message.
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
            // Only the connection from the higher id is kept, so the peer will connect back.
            link.wire = Wire::Down;
            out.push(Effect::Disconnect { conn });
            return;
        }
        link.wire = Wire::Up { conn, sent: length, drained: 0 };
        link.resume(out);
    }

    /// Handles a peer's initial message. Returns the peer's id if the connection is kept. With
    /// `allow_unknown`, servers outside the configuration are accepted at their advertised address.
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
            // The peer is not a member of this ensemble, or it uses this server's id.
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

    /// Adds a link to a server that is not in the configuration. If the table is full, a
    /// disconnected unknown peer is evicted, so that stale entries cannot lock out new servers.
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

    /// Records flushed bytes and sends the queued message, if any.
    pub fn on_drained(&mut self, conn: ConnId, through: u64, out: &mut Out<Effect>) {
        let Some(link) = self.links.values_mut().find(|link| link.conn() == Some(conn)) else {
            return;
        };
        if let Wire::Up { drained, .. } = &mut link.wire {
            *drained = through;
        }
        link.flush(out);
    }

    /// Handles a failed or closed connection and returns the peer's id. The next message
    /// reconnects.
    pub fn on_down(&mut self, conn: ConnId) -> Option<ServerId> {
        let mut links = self.links.iter_mut();
        let (sid, link) = links.find(|(_, link)| link.conn() == Some(conn))?;
        if let Wire::Dialing(_) = link.wire {
            link.calls_greeted = !link.calls_greeted && link.greeted.is_some();
        }
        link.wire = Wire::Down;
        Some(*sid)
    }

    /// Returns the id of the peer on `conn`.
    pub fn peer_of(&self, conn: ConnId) -> Option<ServerId> {
        let mut links = self.links.iter();
        links.find(|(_, link)| link.conn() == Some(conn)).map(|(sid, _)| *sid)
    }
}

/// Returns the peers of both configurations, preferring the address in the active one.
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

    /// Records the peer's advertised address, and closes the connection if it has changed.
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
        // Shares its counter with `Context::next_conn_id`, so that connection ids are unique.
        *next_conn += 1;
        let conn = ConnId::outgoing(*next_conn);
        self.wire = Wire::Dialing(conn);
        let greeted = self.greeted.as_ref().filter(|_| self.calls_greeted);
        let addr = greeted.unwrap_or(&self.address).clone();
        out.push(Effect::Connect { conn, port: PortKind::Election, addr });
    }

    /// Closes the connection. With `keep_dialing`, a connection attempt in progress continues.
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

    /// Sends the queued message on a new connection, or repeats the last one.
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
