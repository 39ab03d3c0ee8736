//! Recognizes the steps that consist of heartbeats alone.

use zablab_core::trace::Event;
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

use crate::simulation::ids::Host;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};

/// The size of a client's ping in bytes: a length, an xid and an opcode.
const CLIENT_PING_BYTES: u64 = 12;

/// Returns the number of heartbeats that a step has sent, or `None` if it has done more than
/// fire a timer or deliver a heartbeat, and send heartbeats.
pub(crate) fn heartbeats_sent(step: &Step, events: &[TraceEvent]) -> Option<u8> {
    let ping = OpCode::Ping.to_wire();
    let mut messages = 0;
    let mut heartbeats = 0;
    let mut deliveries = 0;
    for event in events {
        match event.what {
            EventKind::MessageSent { bytes, .. } => {
                messages += 1;
                // Unlike a server, a client emits no event for its ping.
                if matches!(event.host, Some(Host::Client(_))) && bytes == CLIENT_PING_BYTES {
                    heartbeats += 1;
                }
            }
            EventKind::MessageDelivered { .. } => deliveries += 1,
            EventKind::Core(Event::PacketSent { kind: PacketKind::Ping, .. }) => heartbeats += 1,
            EventKind::Core(Event::Replied { op, .. }) if op == ping => heartbeats += 1,
            EventKind::Core(Event::PacketReceived { kind: PacketKind::Ping, .. }) => {}
            EventKind::Core(Event::Requested { op, .. }) if op == ping => {}
            _ => return None,
        }
    }

    let expected_deliveries = match step {
        Step::Tick { .. } => 0,
        Step::Deliver { .. } => 1,
        _ => return None,
    };
    // A heartbeat for a connection that has failed has its event, but is not sent.
    if deliveries != expected_deliveries || messages != heartbeats {
        return None;
    }
    u8::try_from(messages).ok()
}
