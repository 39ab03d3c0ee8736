//! Sends requests to ZooKeeper and Zablab one at a time and asserts that the responses match.
//!
//! The only allowed difference that can occur here is the zxid of a watch event, which is not
//! compared.

use std::time::{Duration, Instant};

use zablab_core::types::Path;
use zablab_core::wire::client::{CreateMode, CreateRequest, EventType, Request, Response};
use zablab_harness::requests::new_znode;
use zablab_harness::{STARTUP_TIMEOUT, wait_until};
use zablab_tests::workload::ClientMessage;
use zablab_tests::workload::driver::{ClientDriver, Server, ServerMessage};

use super::sockets::{Implementation, ServerProcess};
use super::{OURS, THEIRS};

/// A Zablab server and a ZooKeeper server that receive the same requests.
pub struct Pair {
    talks: [ClientDriver<ServerProcess>; 2],
    clients: usize,
    xid: i32,
    /// The number of requests that both servers answered.
    pub asked: u64,
    /// The number of requests that succeeded.
    pub succeeded: u64,
}

impl Pair {
    /// Starts both servers with the extra `zoo.cfg` lines in `more`, and connects `clients`
    /// clients.
    pub fn start(more: &[&str], clients: usize) -> Pair {
        let talk = |program| ClientDriver::new(ServerProcess::start(program, more), clients);
        let talks = [Implementation::Zablab, Implementation::ZooKeeper].map(talk);
        let mut pair = Pair { talks, clients, xid: 0, asked: 0, succeeded: 0 };
        for client in 0..clients {
            pair.connect(client);
        }
        pair
    }

    /// Connects `client` to both servers with a new session.
    pub fn connect(&mut self, client: usize) {
        let [ours, theirs] = self.talks.each_mut().map(|talk| talk.connect(client));
        assert_eq!(ours, theirs);
    }

    /// Sends `request` to both servers and returns the result.
    ///
    /// # Panics
    /// Panics if the servers send different messages to any client.
    pub fn ask(&mut self, client: usize, request: Request) -> Result<Response, i32> {
        self.xid += 1;
        let ask = ClientMessage::Request(request);
        let asks = [(ask.xid(self.xid), ask)];
        let ends = matches!(asks[0].1, ClientMessage::Request(Request::CloseSession));
        let received = self.talks.each_mut().map(|talk| talk.round(client, &asks, ends));
        let received =
            received.map(|received| received.into_iter().map(normalize_events).collect::<Vec<_>>());
        assert_eq!(
            received[OURS], received[THEIRS],
            "Zablab (left) and ZooKeeper differ after {asks:?}"
        );
        let mine = received[OURS][client].iter();
        let xid = asks[0].0.0;
        let mut replies = mine.filter_map(|item| match item {
            ServerMessage::Reply { xid: of, result, .. } if *of == xid => Some(result.clone()),
            _ => None,
        });
        let reply = replies.next().expect("a request is answered");
        self.asked += 1;
        self.succeeded += u64::from(reply.is_ok());
        reply
    }

    /// Creates a znode with an open ACL on both servers.
    pub fn create(
        &mut self,
        client: usize,
        path: impl Into<Path>,
        mode: CreateMode,
        data: &str,
    ) -> Result<Response, i32> {
        let request = create_request(path.into(), mode, data);
        self.ask(
            client,
            match mode {
                CreateMode::Container => Request::CreateContainer(request),
                _ => Request::Create2(request),
            },
        )
    }

    /// Sends `request` from client 0, and returns the sorted events of `listener` up to a deletion
    /// by a timer. That may precede or follow the next reply, so only the events are compared.
    ///
    /// # Panics
    /// Panics if the events differ, or a server deletes nothing, or does so within `earliest`.
    pub fn trigger_deletion(
        &mut self,
        request: Request,
        listener: usize,
        earliest: Duration,
    ) -> Vec<ServerMessage> {
        self.xid += 1;
        let ask = ClientMessage::Request(request);
        let asks = [(ask.xid(self.xid), ask)];

        let mut events = Vec::new();
        for talk in &mut self.talks {
            let sent = Instant::now();
            let mut received = talk.round(0, &asks, false).swap_remove(listener);
            let has_deleted = wait_until(STARTUP_TIMEOUT, || {
                talk.ping_and_drain(listener, &mut received);
                !deleted(&received).is_empty()
            });
            assert!(has_deleted, "{} deletes nothing after {asks:?}", talk.server.name());
            assert!(sent.elapsed() >= earliest, "{} is early after {asks:?}", talk.server.name());

            received.retain(|item| matches!(item, ServerMessage::Event { .. }));
            events.push(normalize_events(received));
        }
        assert_eq!(events[OURS], events[THEIRS], "Zablab (left) and ZooKeeper differ");
        events.swap_remove(OURS)
    }

    /// Waits for `ms` milliseconds and asserts that no client receives a watch event.
    pub fn expect_no_events_for(&mut self, ms: u64) {
        self.talks[OURS].server.advance_time(ms);
        for talk in &mut self.talks {
            for client in 0..self.clients {
                let mut received = Vec::new();
                talk.ping_and_drain(client, &mut received);
                assert!(
                    !received.iter().any(|item| matches!(item, ServerMessage::Event { .. })),
                    "{received:?}"
                );
            }
        }
    }

    /// Returns both servers, for sending raw frames.
    pub fn servers(&mut self) -> [&mut ServerProcess; 2] {
        self.talks.each_mut().map(|talk| &mut talk.server)
    }
}

/// Returns a request that creates a znode with an open ACL.
pub fn create_request(path: Path, mode: CreateMode, data: &str) -> CreateRequest {
    new_znode(&path, Some(data.to_owned().into()), mode)
}

/// Returns the paths of the `NodeDeleted` events.
pub fn deleted(messages: &[ServerMessage]) -> Vec<&str> {
    let gone = EventType::NodeDeleted.to_wire();
    let path = |item| match item {
        &ServerMessage::Event { kind, ref path, .. } if kind == gone => Some(path.as_str()),
        _ => None,
    };
    messages.iter().filter_map(path).collect()
}

/// Clears the zxids of watch events and sorts them, because a session's ephemerals are deleted in
/// unspecified order.
fn normalize_events(mut received: Vec<ServerMessage>) -> Vec<ServerMessage> {
    for item in &mut received {
        match item {
            ServerMessage::Event { zxid, .. } => *zxid = -1,
            ServerMessage::Reply { .. } | ServerMessage::Session(..) | ServerMessage::Closed => {}
        }
    }
    received.sort_by_key(|item| match item {
        ServerMessage::Event { path, kind, .. } => (0, path.clone(), *kind),
        ServerMessage::Reply { .. } | ServerMessage::Session(..) | ServerMessage::Closed => {
            (1, String::new(), 0)
        }
    });
    received
}
