//! Connections in the order of a recording.
//!
//! A real kernel completes a connection before the server accepts it, so the opener can learn of
//! the connection first, and even send on it.

use zablab_core::types::{ConnId, MonoTime};

use crate::simulation::ids::{HalfConnectionId, Host, LinkId, Side};
use crate::simulation::link::{EndState, MessageChunks, Net, Segment};

impl Net {
    /// Accepts a connection request now, even on a blocked link. Returns the opener, or `None` if
    /// no request is in flight.
    pub(crate) fn accept_early(
        &mut self,
        now: MonoTime,
        link: LinkId,
        conn: ConnId,
    ) -> Option<Host> {
        let opener = self.links.get(&link)?.opener;
        self.take_first(HalfConnectionId { link, to: Side::Acceptor }, &Segment::Knock)?;
        self.accept(now, link, conn);
        if opener.state == EndState::Open {
            self.establish_early(link);
        }
        Some(opener.host)
    }

    /// Opens the opener's end now, even before the connection is accepted. Returns the acceptor.
    pub(crate) fn establish_early(&mut self, id: LinkId) -> Option<Host> {
        self.take_first(HalfConnectionId { link: id, to: Side::Opener }, &Segment::Welcome);
        let link = self.links.get_mut(&id)?;
        link.opener.state = EndState::Open;
        Some(link.acceptor.host)
    }

    /// Returns the first segment of a half-connection with its sequence number, if it is a message.
    pub(crate) fn first_message(&self, lane: HalfConnectionId) -> Option<(u64, &MessageChunks)> {
        let first = self.links.get(&lane.link)?.in_flight(lane.to).next()?;
        match &first.cargo {
            Segment::Message(parts) => Some((first.seq, parts)),
            Segment::Knock | Segment::Welcome | Segment::Closed => None,
        }
    }

    /// Resumes drain notifications for the receiver of `incoming`, which knows that `known` bytes
    /// were flushed.
    pub(crate) fn report_drained(&mut self, incoming: HalfConnectionId, known: u64) {
        let Some(link) = self.links.get_mut(&incoming.link) else { return };
        link.half_connection_mut(incoming.to.other()).taken = known;
        let drained = link.drain(incoming.to.other());
        self.queue_drained(drained);
    }

    fn take_first(&mut self, lane: HalfConnectionId, expected: &Segment) -> Option<()> {
        let items = &mut self.links.get_mut(&lane.link)?.half_connection_mut(lane.to).items;
        if items.front()?.cargo != *expected {
            return None;
        }
        items.pop_front();
        self.dirty.push(lane);
        Some(())
    }
}
