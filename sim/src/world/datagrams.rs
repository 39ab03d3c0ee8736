//! Sends and delivers datagrams, for Paxos and for the legacy election algorithms.

use bytes::Bytes;
use zablab_core::paxos;
use zablab_core::process::Input;
use zablab_core::types::ServerId;

use super::World;
use crate::link::{Datagram, Posted};
use crate::names::{Host, LaneId};
use crate::trace::What;

impl World {
    /// Sends a datagram from one server to another.
    pub(super) fn post(&mut self, from: ServerId, to: ServerId, bytes: Bytes) {
        self.net.post(self.now, Host::Server(from), Host::Server(to), bytes);
        self.tell_posted();
    }

    /// Records trace events for the datagrams that were sent.
    pub(super) fn tell_posted(&mut self) {
        for Posted { lane, seq, from, to, bytes, lost } in self.net.take_posted() {
            self.record(Some(from), What::MessageSent { lane, seq, to, bytes });
            self.lost_at_once.extend(lost.map(|said| (lane, seq, said)));
        }
    }

    /// Returns the payload of a datagram that the last step dropped as it was sent.
    pub fn lost_at_once(&self, lane: LaneId, seq: u64) -> Option<&Bytes> {
        let lost = self.lost_at_once.iter().find(|(way, number, _)| (*way, *number) == (lane, seq));
        lost.map(|(_, _, said)| said)
    }

    /// Delivers a datagram, or drops it if no process is running on the receiver.
    pub(super) fn receive(&mut self, lane: LaneId, seq: u64, datagram: Datagram) {
        let Datagram { from, to, bytes } = datagram;
        match (from, to) {
            (Host::Server(sender), Host::Server(sid))
                if self.nodes.get(&sid).is_some_and(|node| node.is_up()) =>
            {
                self.record(Some(to), What::MessageDelivered { lane, seq, from });
                if self.is_paxos(sid) {
                    self.tell_paxos(sid, paxos::Input::Datagram { from: sender, bytes });
                } else {
                    self.input(sid, Input::Datagram { from: sender, bytes });
                }
            }
            _ => self.record(None, What::MessageLost { lane, seq }),
        }
    }
}
