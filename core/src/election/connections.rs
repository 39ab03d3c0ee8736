//! Manages the election connections, one for each pair of servers.
//!
//! Each pair keeps the connection opened by the server with the higher id. Each peer has a send
//! queue of one message, in which a newer vote replaces an older one. After a reconnect the last
//! message is sent again. A server that is not in the configuration may connect and is answered,
//! but is dialed only in return. Source: ZooKeeper's `QuorumCnxManager`.

use alloc::vec::Vec;
use bytes::Bytes;

use crate::config::{Ensemble, HostPort, ServerEntry};
use crate::limits::SERVERS_MAX;
use crate::process::{Effect, Output, PortKind};
use crate::sorted::SortedMap;
use crate::types::{ConnId, ServerId};
use crate::wire::election::InitialMessage;

/// One server's election connections to all its peers.
#[derive(Clone, Debug, Hash)]
pub(crate) struct ElectionConnections {
    me: ServerId,
    initial_message: Bytes,
    links: SortedMap<ServerId, PeerLink>,
    /// The versions of the active and the proposed configuration that the links were built from.
    config_versions: (u64, Option<u64>),
}

#[derive(Clone, Debug, Hash)]
struct PeerLink {
    /// The peer's configured address, or else the one that it advertised, if any.
    address: Option<HostPort>,
    /// The addresses in the peer's last initial message, if there are several (`multiAddress`).
    advertised: Vec<HostPort>,
    /// Whether the peer is in the configuration.
    is_listed: bool,
    state: LinkState,
    /// The message to send once the connection is established and drained.
    waiting: Option<Bytes>,
    /// The last message sent, which is repeated after a reconnect.
    last_sent: Option<Bytes>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
enum LinkState {
    Down,
    Dialing(ConnId),
    /// `sent` and `drained` count bytes since the connection was established.
    Up {
        conn: ConnId,
        sent: u64,
        drained: u64,
    },
}

impl ElectionConnections {
    /// Creates a disconnected link for each peer in the configurations.
    pub(crate) fn new(
        me: ServerId,
        own: &ServerEntry,
        current: &Ensemble,
        next: Option<&Ensemble>,
    ) -> ElectionConnections {
        let others = peer_addresses(me, current, next).into_iter();
        let links =
            others.map(|(sid, address)| (sid, PeerLink::new(Some(address), true))).collect();
        let initial_message = InitialMessage::of(me, own).encode();
        ElectionConnections {
            me,
            initial_message,
            links,
            config_versions: version_pair(current, next),
        }
    }

    /// Returns the versions of the active and the proposed configuration.
    pub(crate) fn config_versions(&self) -> (u64, Option<u64>) {
        self.config_versions
    }

    /// Applies a configuration change: connects to new peers, and disconnects peers that were
    /// removed or whose address changed.
    pub(crate) fn reconfigure(
        &mut self,
        own: &ServerEntry,
        current: &Ensemble,
        next: Option<&Ensemble>,
        next_conn: &mut u64,
        out: &mut Output<Effect>,
    ) {
        self.config_versions = version_pair(current, next);
        self.initial_message = InitialMessage::of(self.me, own).encode();

        let addresses = peer_addresses(self.me, current, next);
        self.links.retain(|sid, link| {
            let stays =
                addresses.get(sid).is_some_and(|address| Some(*address) == link.address.as_ref());
            link.is_listed = stays;
            if !stays {
                link.disconnect(false, out);
            }
            stays
        });

        for (sid, address) in addresses {
            let link = self.links.entry(sid);
            link.or_insert_with(|| PeerLink::new(Some(address), true)).dial(next_conn, out);
        }
    }

    /// Queues a message for `to`, replacing any queued one, and connects if necessary.
    pub(crate) fn send(
        &mut self,
        to: ServerId,
        message: Bytes,
        next_conn: &mut u64,
        out: &mut Output<Effect>,
    ) {
        let Some(link) = self.links.get_mut(&to) else { return };
        link.waiting = Some(message);
        link.flush(out);
        link.dial(next_conn, out);
    }

    /// Connects to every disconnected peer.
    pub(crate) fn connect_all(&mut self, next_conn: &mut u64, out: &mut Output<Effect>) {
        for link in self.links.values_mut() {
            link.dial(next_conn, out);
        }
    }

    /// Returns whether at least one peer's send queue is empty (`haveDelivered`).
    pub(crate) fn has_delivered(&self) -> bool {
        self.links.values().any(|link| link.waiting.is_none())
    }

    /// Handles an established outgoing connection by sending the initial message.
    pub(crate) fn on_connected(&mut self, conn: ConnId, out: &mut Output<Effect>) {
        let Some((sid, link)) =
            self.links.iter_mut().find(|(_, link)| link.state == LinkState::Dialing(conn))
        else {
            out.push(Effect::Disconnect { conn });
            return;
        };

        let initial_message = self.initial_message.clone();
        let length = initial_message.len() as u64;
        out.push(Effect::Send { conn, message: initial_message.into() });

        if *sid > self.me {
            // Only a connection opened by the server with the higher id is kept, so the peer will
            // connect back.
            link.state = LinkState::Down;
            out.push(Effect::Disconnect { conn });
            return;
        }
        link.state = LinkState::Up { conn, sent: length, drained: 0 };
        link.resume(out);
    }

    /// Handles a peer's initial message. Returns the peer's id if the connection is kept. With
    /// `allow_unknown`, servers outside the configuration are accepted too.
    pub(crate) fn on_initial_message(
        &mut self,
        conn: ConnId,
        initial_message: &InitialMessage,
        allow_unknown: bool,
        next_conn: &mut u64,
        out: &mut Output<Effect>,
    ) -> Option<ServerId> {
        let sid = initial_message.sid();
        let advertised = initial_message.addresses().iter().find(|address| !address.is_wildcard());
        if allow_unknown {
            self.add_unlisted_peer(sid, advertised);
        }

        let link = if sid == self.me { None } else { self.links.get_mut(&sid) };
        let Some(link) = link else {
            // The peer is not a member of this ensemble, or it uses this server's id.
            out.push(Effect::Disconnect { conn });
            return None;
        };

        link.record_advertised(initial_message.addresses());
        link.disconnect(sid < self.me, out);
        if sid < self.me {
            out.push(Effect::Disconnect { conn });
            // The peer may have moved, so this one attempt uses the address that it advertises.
            match advertised {
                Some(address) => link.dial_address(address.clone(), next_conn, out),
                None => link.dial(next_conn, out),
            }
            return None;
        }

        link.state = LinkState::Up { conn, sent: 0, drained: 0 };
        link.resume(out);
        Some(sid)
    }

    /// Adds a link to a server that is not in the configuration. If the table is full, a
    /// disconnected unlisted peer is evicted, so that stale entries cannot lock out new servers.
    pub(crate) fn add_unlisted_peer(&mut self, sid: ServerId, address: Option<&HostPort>) {
        if sid == self.me || self.links.contains_key(&sid) {
            return;
        }
        if self.links.len() >= SERVERS_MAX {
            let is_gone = |link: &PeerLink| !link.is_listed && link.state == LinkState::Down;
            let gone = self.links.iter().find(|(_, link)| is_gone(link)).map(|(sid, _)| *sid);
            let Some(gone) = gone else { return };
            self.links.remove(&gone);
        }
        self.links.insert(sid, PeerLink::new(address, false));
    }

    /// Returns all addresses that a peer has advertised with `first`, if there are several.
    pub(crate) fn advertised_with(&self, first: &HostPort) -> &[HostPort] {
        let link = self.links.values().find(|link| link.advertised.first() == Some(first));
        link.map_or(&[], |link| &link.advertised)
    }

    /// Records flushed bytes and sends the queued message, if any.
    pub(crate) fn on_drained(&mut self, conn: ConnId, through: u64, out: &mut Output<Effect>) {
        let Some(link) = self.links.values_mut().find(|link| link.conn() == Some(conn)) else {
            return;
        };
        if let LinkState::Up { drained, .. } = &mut link.state {
            *drained = through;
        }
        link.flush(out);
    }

    /// Handles a failed or closed connection and returns the peer's id. The next message
    /// reconnects.
    pub(crate) fn on_disconnected(&mut self, conn: ConnId) -> Option<ServerId> {
        let mut links = self.links.iter_mut();
        let (sid, link) = links.find(|(_, link)| link.conn() == Some(conn))?;
        link.state = LinkState::Down;
        Some(*sid)
    }

    /// Returns the id of the peer on `conn`.
    pub(crate) fn peer_of(&self, conn: ConnId) -> Option<ServerId> {
        let mut links = self.links.iter();
        links.find(|(_, link)| link.conn() == Some(conn)).map(|(sid, _)| *sid)
    }
}

/// Returns the peers of both configurations, preferring the address in the active one.
fn peer_addresses<'a>(
    me: ServerId,
    current: &'a Ensemble,
    next: Option<&'a Ensemble>,
) -> SortedMap<ServerId, &'a HostPort> {
    let coming = next.into_iter().flat_map(|next| &next.servers);
    let members = coming.chain(&current.servers).filter(|(sid, _)| **sid != me);
    members.map(|(sid, entry)| (*sid, &entry.election)).collect()
}

fn version_pair(current: &Ensemble, next: Option<&Ensemble>) -> (u64, Option<u64>) {
    (current.version, next.map(|next| next.version))
}

impl PeerLink {
    fn new(address: Option<&HostPort>, is_listed: bool) -> PeerLink {
        PeerLink {
            address: address.cloned(),
            advertised: Vec::new(),
            is_listed,
            state: LinkState::Down,
            waiting: None,
            last_sent: None,
        }
    }

    fn record_advertised(&mut self, addresses: &[HostPort]) {
        self.advertised.clear();
        if addresses.len() > 1 {
            let reachable = addresses.iter().filter(|address| !address.is_wildcard());
            self.advertised.extend(reachable.cloned());
        }
    }

    fn conn(&self) -> Option<ConnId> {
        match self.state {
            LinkState::Down => None,
            LinkState::Dialing(conn) | LinkState::Up { conn, .. } => Some(conn),
        }
    }

    /// Connects to the peer's configured address, if it has one.
    fn dial(&mut self, next_conn: &mut u64, out: &mut Output<Effect>) {
        if self.is_listed
            && let Some(address) = self.address.clone()
        {
            self.dial_address(address, next_conn, out);
        }
    }

    fn dial_address(&mut self, addr: HostPort, next_conn: &mut u64, out: &mut Output<Effect>) {
        if self.state != LinkState::Down {
            return;
        }

        // Shares its counter with `Context::next_conn_id`, so that connection ids are unique.
        *next_conn += 1;
        let conn = ConnId::outgoing(*next_conn);
        self.state = LinkState::Dialing(conn);
        out.push(Effect::Connect { conn, port: PortKind::Election, addr });
    }

    /// Closes the connection. With `keep_dialing`, a connection attempt in progress continues.
    fn disconnect(&mut self, keep_dialing: bool, out: &mut Output<Effect>) {
        match self.state {
            LinkState::Down => {}
            LinkState::Dialing(_) if keep_dialing => {}
            LinkState::Dialing(conn) | LinkState::Up { conn, .. } => {
                out.push(Effect::Disconnect { conn });
                self.state = LinkState::Down;
            }
        }
    }

    /// Sends the queued message on a new connection, or repeats the last one.
    fn resume(&mut self, out: &mut Output<Effect>) {
        if self.waiting.is_none() {
            self.waiting = self.last_sent.clone();
        }
        self.transmit(out);
    }

    fn flush(&mut self, out: &mut Output<Effect>) {
        if let LinkState::Up { sent, drained, .. } = self.state
            && sent == drained
        {
            self.transmit(out);
        }
    }

    fn transmit(&mut self, out: &mut Output<Effect>) {
        if let LinkState::Up { conn, sent, .. } = &mut self.state
            && let Some(message) = self.waiting.take()
        {
            *sent += message.len() as u64;
            self.last_sent = Some(message.clone());
            out.push(Effect::Send { conn: *conn, message: message.into() });
        }
    }
}
