//! The connections between real servers.
//!
//! A recording has only the number of bytes that a server received from another one. The bytes come
//! from the link, on which the replayed sender has put them.

use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::types::{ConnId, ServerId};

use super::Mismatch;
use crate::simulation::ids::{HalfConnectionId, Host, LinkId, Side};
use crate::simulation::link;
use crate::simulation::link::{Arrival, EndState, MessageChunks};
use crate::simulation::node::Node;
use crate::simulation::step::Step;
use crate::simulation::trace::EventKind;
use crate::simulation::world::World;

const NOT_SENT: Mismatch = "received bytes that no replayed server has sent";

impl World {
    /// Returns the port of a real process's connection, if that is open or being opened.
    pub(crate) fn real_port(&self, sid: ServerId, conn: ConnId) -> Option<PortKind> {
        Some(self.real_process(sid)?.connections.get(&conn)?.port)
    }

    /// Returns the server at the other end of a connection, unless that server has closed it.
    pub(crate) fn connected_peer(&self, sid: ServerId, conn: ConnId) -> Option<ServerId> {
        let lane = self.net.incoming_half(Host::Server(sid), conn)?;
        let end = self.net.link(lane.link)?.end(lane.to.other());
        match end.host {
            Host::Server(peer) if end.state == EndState::Open => Some(peer),
            Host::Server(_) | Host::Client(_) => None,
        }
    }

    /// Returns the number of bytes up to the end of the first message in flight to a connection.
    pub(crate) fn rest_of_message(&self, sid: ServerId, conn: ConnId) -> Result<u64, Mismatch> {
        let lane = self.net.incoming_half(Host::Server(sid), conn).ok_or(NOT_SENT)?;
        let (seq, parts) = self.net.first_message(lane).ok_or(NOT_SENT)?;
        Ok(link::size(parts) - self.received_len(lane, seq))
    }

    fn received_len(&self, lane: HalfConnectionId, seq: u64) -> u64 {
        let mut partial = self.recording.iter().flat_map(|recording| &recording.partial_messages);
        partial.find(|it| (it.0, it.1) == (lane, seq)).map_or(0, |(_, _, len)| *len)
    }

    pub(super) fn accept(
        &mut self,
        sid: ServerId,
        link: LinkId,
        input: &Input,
    ) -> Result<Step, Mismatch> {
        let host = Host::Server(sid);
        let lane = HalfConnectionId { link, to: Side::Acceptor };
        let Input::ConnUp { conn, .. } = *input else { return Err("accepted no connection") };
        let peer = self.net.accept_early(self.now, link, conn);
        let peer = peer.ok_or("accepted a connection that no replayed server has opened")?;
        self.record(Some(host), EventKind::ConnectionOpened { lane, peer });
        self.handle_server_input(sid, input.clone());
        Ok(Step::Deliver { lane, seq: 0 })
    }

    /// Establishes the link of an outgoing connection. An incoming one that gets here has no link.
    pub(super) fn before_conn_up(
        &mut self,
        sid: ServerId,
        conn: ConnId,
        port: PortKind,
    ) -> Result<Option<Step>, Mismatch> {
        if !conn.is_outgoing() {
            return Ok(None);
        }

        let host = Host::Server(sid);
        let known = self.real_process(sid).and_then(|process| process.connections.get(&conn));
        let is_opening = known.is_some_and(|known| known.port == port && !known.is_established);
        let lane = if is_opening { self.net.incoming_half(host, conn) } else { None };
        let opened = lane.and_then(|lane| Some((lane, self.net.establish_early(lane.link)?)));
        let (lane, peer) = opened.ok_or("established a connection that it had not opened")?;

        self.record(Some(host), EventKind::ConnectionOpened { lane, peer });
        Ok(Some(Step::Deliver { lane, seq: 0 }))
    }

    /// Closes the server's end of a link. The other end may still be open, because a driver also
    /// closes connections by itself.
    pub(super) fn before_conn_down(&mut self, sid: ServerId, conn: ConnId) -> Option<Step> {
        let host = Host::Server(sid);
        let lane = self.net.incoming_half(host, conn)?;
        let link = self.net.link(lane.link)?;
        let peer = link.end(lane.to.other()).host;
        let seq = link.in_flight(lane.to).last().map_or(0, |segment| segment.seq);
        self.net.close(self.now, host, conn);
        self.drop_abandoned_links();
        self.record(Some(host), EventKind::ConnectionClosed { lane, peer });
        Some(Step::Deliver { lane, seq })
    }

    /// Admits bytes from a non-member on a quorum or election port, such as a port scanner. One
    /// that completes the handshake acts as a server, whose inputs the recording lacks.
    pub(super) fn before_unlinked_bytes(
        &self,
        sid: ServerId,
        conn: ConnId,
        input: &Input,
    ) -> Result<Option<Step>, Mismatch> {
        let endpoint = self.node(sid).and_then(Node::process);
        let (mut endpoint, process) =
            endpoint.cloned().zip(self.real_process(sid)).ok_or(NOT_SENT)?;
        let mut out = Output::new(false);
        endpoint.handle(process.clocks, input.clone(), &mut out);

        let is_known =
            |effect: &Effect| matches!(effect, Effect::Known { conn: it } if *it == conn);
        if out.effects.iter().any(is_known) {
            Err("was contacted by a server that is not in the recording")
        } else {
            Ok(None)
        }
    }

    pub(super) fn receive(
        &mut self,
        sid: ServerId,
        conn: ConnId,
        len: u64,
    ) -> Result<Step, Mismatch> {
        let host = Host::Server(sid);
        let lane = self.net.incoming_half(host, conn).ok_or(NOT_SENT)?;
        let (seq, parts) = self.net.first_message(lane).ok_or(NOT_SENT)?;
        let start = self.received_len(lane, seq);
        let is_complete = start + len >= link::size(parts);
        let chunks = slice_message(parts, start, start + len);

        let net = &self.net;
        if let Some(recording) = &mut self.recording {
            recording.partial_messages.retain(|it| it.0 != lane && net.link(it.0.link).is_some());
            if !is_complete {
                recording.partial_messages.push((lane, seq, start + len));
            }
        }

        if is_complete && let Some((_, Some(Arrival::Message { from, .. }))) = self.net.arrive(lane)
        {
            self.record(Some(host), EventKind::MessageDelivered { lane, seq, from });
        }
        for chunk in chunks {
            self.handle_server_input(sid, Input::Bytes { conn, chunk });
        }
        Ok(Step::Deliver { lane, seq })
    }

    /// Removes the bytes of a message that the real process had already received.
    pub(in crate::simulation::world) fn skip_received_bytes(
        &self,
        lane: HalfConnectionId,
        seq: u64,
        arrival: &mut Option<Arrival>,
    ) {
        if let (start @ 1.., Some(Arrival::Message { parts, .. })) =
            (self.received_len(lane, seq), arrival)
        {
            *parts = slice_message(parts, start, u64::MAX);
        }
    }

    /// Removes the links that the opener has closed and that can no longer deliver a message. The
    /// recording says nothing about a connection that was never accepted.
    pub(super) fn drop_abandoned_links(&mut self) {
        let mut abandoned = Vec::new();
        for (id, link) in self.net.links() {
            let is_up = matches!(link.acceptor.host, Host::Server(sid) if self.role(sid).is_some());
            let has_message = link.in_flight(Side::Acceptor).any(|segment| !segment.is_empty());
            if link.port != PortKind::Client
                && (link.opener.state, link.acceptor.state) == (EndState::Closed, EndState::Opening)
                && !(is_up && has_message)
            {
                abandoned.push(id);
            }
        }
        for id in abandoned {
            self.net.refuse(self.now, id);
        }
    }
}

/// Returns the bytes of a message from offset `start` to offset `end`.
fn slice_message(parts: &MessageChunks, start: u64, end: u64) -> MessageChunks {
    let mut offset = 0;
    let mut chunks = Vec::new();
    for part in parts {
        let within = |at: u64| at.saturating_sub(offset).min(part.len() as u64) as usize;
        if within(start) < within(end) {
            chunks.push(part.slice(within(start)..within(end)));
        }
        offset += part.len() as u64;
    }
    chunks
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;

    #[test]
    fn slices_cross_the_chunks_of_a_message() {
        let parts = vec![Bytes::from_static(b"abc"), Bytes::new(), Bytes::from_static(b"defg")];
        for start in 0..=7 {
            for end in start..=7 {
                let slice = slice_message(&parts, start as u64, end as u64);
                assert_eq!(slice.concat(), b"abcdefg"[start..end]);
            }
        }
    }
}
