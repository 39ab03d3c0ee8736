//! The events that wait for the core thread, in one FIFO queue for each kind of work.
//!
//! Heartbeats, commits and the requests of quiet clients thus never wait behind expensive requests.
//! The choice of a queue affects only latency: the inputs of one connection stay in order.

use std::collections::VecDeque;

use zablab_core::process::Input;
use zablab_core::types::{ConnId, MonoTime};
use zablab_core::wire::client::OpCode;

use crate::server::inbox::Event;

/// A client with more requests than this in one chunk is busy.
const QUIET_REQUESTS_MAX: usize = 4;
/// A chunk of more bytes than this is expensive, whatever it holds.
const QUIET_BYTES_MAX: usize = 4 << 10;

/// A kind of work.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Queue {
    /// Input from other servers and from the disk.
    Replication,
    /// A few cheap requests, new connections, and commands.
    Quiet,
    /// A few requests whose cost depends on the tree, or a large one.
    Expensive,
    /// The input of clients that pipeline their requests.
    Busy,
}

impl Queue {
    /// The queues in the order in which each turn serves them.
    pub(super) const ALL: [Queue; 4] =
        [Queue::Replication, Queue::Quiet, Queue::Expensive, Queue::Busy];

    /// Returns the queue for a client's `chunk`, assuming that it begins with a frame.
    pub(super) fn for_requests(mut chunk: &[u8]) -> Queue {
        let mut queue = if chunk.len() > QUIET_BYTES_MAX { Queue::Expensive } else { Queue::Quiet };
        for _ in 0..=QUIET_REQUESTS_MAX {
            let Some((frame, rest)) = split_frame(chunk) else { return queue };
            if opcode(frame).is_some_and(visits_many_znodes) {
                queue = Queue::Expensive;
            }
            chunk = rest;
        }
        Queue::Busy
    }
}

/// An event in a queue.
pub(super) struct Waiting {
    pub(super) event: Event,
    pub(super) since: MonoTime,
}

/// The waiting events. A connection is read only so far ahead of them, which bounds their number.
#[derive(Default)]
pub(super) struct Queues([VecDeque<Waiting>; Queue::ALL.len()]);

impl Queues {
    pub(super) fn get_mut(&mut self, queue: Queue) -> &mut VecDeque<Waiting> {
        &mut self.0[queue as usize]
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.iter().all(VecDeque::is_empty)
    }

    /// Returns when the oldest event in `queue` arrived.
    pub(super) fn oldest(&self, queue: Queue) -> Option<MonoTime> {
        self.0[queue as usize].front().map(|waiting| waiting.since)
    }

    /// Returns the clients that have sent or read data, and are waiting for the server.
    pub(super) fn waiting_clients(&self) -> impl Iterator<Item = ConnId> {
        let queues = [Queue::Quiet, Queue::Expensive, Queue::Busy];
        let events = queues.into_iter().flat_map(|queue| &self.0[queue as usize]);
        events.filter_map(|waiting| match waiting.event {
            Event::Input(Input::Bytes { conn, .. } | Input::Drained { conn, .. }) => Some(conn),
            _ => None,
        })
    }
}

fn split_frame(chunk: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = chunk.split_first_chunk()?;
    rest.split_at_checked(u32::from_be_bytes(*length) as usize)
}

/// Returns the opcode of a request. A connect request has none, and a 0 in place of the xid.
fn opcode(frame: &[u8]) -> Option<OpCode> {
    let (xid, rest) = frame.split_first_chunk()?;
    if i32::from_be_bytes(*xid) == 0 {
        return None;
    }
    OpCode::from_wire(i32::from_be_bytes(*rest.first_chunk()?))
}

fn visits_many_znodes(op: OpCode) -> bool {
    matches!(
        op,
        OpCode::GetChildren
            | OpCode::GetChildren2
            | OpCode::GetAllChildrenNumber
            | OpCode::GetEphemerals
            | OpCode::MultiRead
            | OpCode::CloseSession
    )
}

#[cfg(test)]
mod tests {
    use zablab_core::types::Xid;
    use zablab_core::wire::client::{Request, XID_PING, encode_request};

    use super::*;

    #[test]
    fn only_many_complete_frames_make_a_client_busy() {
        let frame = encode_request(XID_PING, &Request::Ping);
        let frames = frame.repeat(QUIET_REQUESTS_MAX + 1);
        assert_eq!(Queue::for_requests(&frames), Queue::Busy);
        assert_eq!(Queue::for_requests(&frames[frame.len()..]), Queue::Quiet);
        assert_eq!(Queue::for_requests(&frames[..frames.len() - 1]), Queue::Quiet);
    }

    #[test]
    fn listings_and_large_requests_do_not_share_a_queue_with_health_checks() {
        let ping = encode_request(XID_PING, &Request::Ping);
        let list = encode_request(Xid(1), &Request::GetChildren { path: "/".into(), watch: true });
        assert_eq!(Queue::for_requests(&[ping, list].concat()), Queue::Expensive);
        assert_eq!(Queue::for_requests(&[0xff; 100_000]), Queue::Expensive);
        assert_eq!(Queue::for_requests(b"ruok"), Queue::Quiet);
    }
}
