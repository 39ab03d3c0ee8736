//! Sends and delivers datagrams, for Paxos and for the legacy election algorithms.

use bytes::Bytes;
use zablab_core::paxos;
use zablab_core::process::Input;
use zablab_core::types::ServerId;

use super::World;
use crate::simulation::ids::{HalfConnectionId, Host};
use crate::simulation::link::{Datagram, SentDatagram};
use crate::simulation::trace::EventKind;

impl World {
    /// Sends a datagram from one server to another.
    pub(super) fn send_datagram(&mut self, from: ServerId, to: ServerId, bytes: Bytes) {
        self.net.send_datagram(self.now, Host::Server(from), Host::Server(to), bytes);
        self.record_sent_datagrams();
    }

    /// Records trace events for the datagrams that were sent.
    pub(super) fn record_sent_datagrams(&mut self) {
        for SentDatagram { lane, seq, from, to, bytes, lost } in self.net.take_sent_datagrams() {
            self.record(Some(from), EventKind::MessageSent { lane, seq, to, bytes });
            self.dropped_datagrams.extend(lost.map(|payload| (lane, seq, payload)));
        }
    }

    /// Returns the payload of a datagram that the last step dropped as it was sent.
    pub(crate) fn dropped_datagram(&self, lane: HalfConnectionId, seq: u64) -> Option<&Bytes> {
        let lost =
            self.dropped_datagrams.iter().find(|(way, number, _)| (*way, *number) == (lane, seq));
        lost.map(|(_, _, payload)| payload)
    }

    /// Delivers a datagram, or drops it if no process is running on the receiver.
    pub(super) fn deliver_datagram(
        &mut self,
        lane: HalfConnectionId,
        seq: u64,
        datagram: Datagram,
    ) {
        let Datagram { from, to, bytes } = datagram;
        match (from, to) {
            (Host::Server(sender), Host::Server(sid))
                if self.nodes.get(&sid).is_some_and(|node| node.is_up()) =>
            {
                self.record(Some(to), EventKind::MessageDelivered { lane, seq, from });
                if self.is_paxos(sid) {
                    self.history.answers.on_datagram(sender, sid, &bytes);
                    self.paxos_input(sid, paxos::Input::Datagram { from: sender, bytes });
                } else {
                    self.handle_server_input(sid, Input::Datagram { from: sender, bytes });
                }
            }
            _ => self.record(None, EventKind::MessageLost { lane, seq }),
        }
    }
}
