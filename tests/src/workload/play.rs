//! Runs a workload against servers in rounds, collecting the expected and the actual responses.
//!
//! A round is one pipelined batch from one client. Afterwards every client sends a ping, so that
//! all effects of the round are received before the next round starts.

use std::collections::BTreeMap;

use zablab_core::types::{SessionId, Xid};
use zablab_core::wire::client::{
    ErrorCode, OpCode, Request, Response, STATE_SYNC_CONNECTED, XID_PING,
};

use super::talk::{Item, SHORT_TIMEOUT_MS, Server, TIMEOUT_MS, Talk};
use super::{Ask, Intruder, Step, Workload, is_success};
use crate::model::{ClientId, Outcome, Told, World};

/// The IP address of all clients.
const ADDRESS: &str = "127.0.0.1";
/// The time in ms to wait for a session with the short timeout to expire.
const EXPIRY_MS: u64 = 3 * SHORT_TIMEOUT_MS as u64;

/// A message that the model expects from a server.
#[derive(Clone, PartialEq, Debug)]
pub struct Expected {
    /// The expected message.
    pub item: Item,
    /// True for a watch event that is withheld since 3.9.2 because the client may not read the
    /// znode.
    pub withheld: bool,
    /// The corresponding request, if this is a reply.
    pub ask: Option<Ask>,
}

/// The expected and actual messages of one round.
#[derive(Clone, Debug)]
pub struct Round {
    /// A description of the round for failure messages.
    pub what: String,
    /// The messages that each client should receive.
    pub expected: Vec<Vec<Expected>>,
    /// The messages received, indexed by server and then by client.
    pub told: Vec<Vec<Vec<Item>>>,
}

/// Request counters for one operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Count {
    /// The number of requests.
    pub all: u64,
    /// The number of successful requests.
    pub succeeded: u64,
}

/// Runs one workload against several servers in lockstep.
pub struct Play<S> {
    workload: Workload,
    world: World,
    talks: Vec<Talk<S>>,
    clients: usize,
    next_xid: i32,
    /// Returns true for requests that must not be sent.
    avoids: fn(ClientId, &Ask, &World) -> bool,
    /// Returns true for requests that must be answered before the next one is sent.
    is_waited_for: fn(&Ask) -> bool,
    /// A step that was generated early and belongs to the next round.
    next: Option<Step>,
    /// The counters for each opcode, with `None` for unknown opcodes. A multi counts as one
    /// operation.
    pub counts: BTreeMap<Option<OpCode>, Count>,
}

impl<S: Server> Play<S> {
    /// Creates a runner for `servers`, which must have no data.
    pub fn new(
        seed: u64,
        clients: usize,
        servers: Vec<S>,
        avoids: fn(ClientId, &Ask, &World) -> bool,
    ) -> Play<S> {
        Play {
            workload: Workload::new(seed, clients),
            world: World::new(),
            talks: servers.into_iter().map(|server| Talk::new(server, clients)).collect(),
            clients,
            next_xid: 1,
            avoids,
            is_waited_for: |_| false,
            next: None,
            counts: BTreeMap::new(),
        }
    }

    /// Makes each request that matches `is_waited_for` end its pipelined batch.
    pub fn waiting_for(self, is_waited_for: fn(&Ask) -> bool) -> Play<S> {
        Play { is_waited_for, ..self }
    }

    /// Connects all clients.
    pub fn begin(&mut self) -> Round {
        let mut round = self.round("all clients connect");
        for client in 0..self.clients {
            self.connect(client, &mut round);
        }
        self.settle(&mut round);
        round
    }

    /// Runs one round.
    pub fn step(&mut self) -> Round {
        match self.next_step() {
            Step::Ask(client, ask) => self.ask(client, ask),
            Step::Renew(client) => {
                let mut round = self.round(format!("client {client} replaces its connection"));
                for talk in &mut self.talks {
                    talk.server.put_aside(client);
                }
                self.reconnect(client, true, &mut round);
                round.expect(client, Item::End, None);
                for (talk, told) in self.talks.iter_mut().zip(&mut round.told) {
                    if talk.server.old_is_closed() {
                        told[client].push(Item::End);
                    }
                }
                self.settle(&mut round);
                round
            }
            Step::Return(client) => {
                let mut round = self.round(format!("client {client} disconnects and reconnects"));
                for talk in &mut self.talks {
                    talk.server.hang_up(client);
                }
                self.reconnect(client, true, &mut round);
                self.settle(&mut round);
                round
            }
            Step::Intrude(intruder) => {
                let mut round = self.round(format!("{intruder:?}"));
                if intruder != Intruder::Future {
                    round.expect(0, Item::Session(0, SessionId(0), false), None);
                }
                round.expect(0, Item::End, None);
                for (talk, told) in self.talks.iter_mut().zip(&mut round.told) {
                    told[0].extend(talk.intrude(intruder, &self.world));
                }
                // ZooKeeper closes the session's connection before it checks the password.
                if let Intruder::Password(client) = intruder {
                    self.reconnect(client, true, &mut round);
                }
                round
            }
            Step::Expire(client) => self.expire(client),
        }
    }

    fn next_step(&mut self) -> Step {
        self.next.take().unwrap_or_else(|| self.draw())
    }

    fn draw(&mut self) -> Step {
        loop {
            let step = self.workload.next(&self.world);
            match &step {
                Step::Ask(client, ask) if (self.avoids)(*client, ask, &self.world) => {}
                _ => return step,
            }
        }
    }

    fn round(&self, what: impl Into<String>) -> Round {
        let nothing = vec![Vec::new(); self.clients];
        Round {
            what: what.into(),
            expected: vec![Vec::new(); self.clients],
            told: vec![nothing; self.talks.len()],
        }
    }

    /// Sends one pipelined batch of requests from `client`.
    fn ask(&mut self, client: ClientId, first: Ask) -> Round {
        let (mut asks, mut round) = (Vec::new(), self.round(""));
        let mut ask = first;
        let (alone, outcome) = loop {
            let (xid, alone) = (ask.xid(self.next_xid), is_alone(&ask));
            self.next_xid += 1;
            let outcome = ask.outcome(client, &mut self.world);
            self.count(&ask, &outcome);
            round.expect_told(&outcome.told);
            round.expect(client, Item::expected(xid, &outcome), Some(ask.clone()));
            let ends = alone || outcome.closes || (self.is_waited_for)(&ask);
            asks.push((xid, ask));
            if ends {
                break (alone, outcome);
            }
            match self.draw() {
                Step::Ask(next, more) if next == client && !is_alone(&more) => ask = more,
                other => {
                    self.next = Some(other);
                    break (alone, outcome);
                }
            }
        };
        round.what = format!("client {client}: {asks:?}");
        for (talk, told) in self.talks.iter_mut().zip(&mut round.told) {
            *told = talk.round(client, &asks, outcome.closes);
        }
        if outcome.closes {
            round.expect(client, Item::End, None);
        }
        let pinged = (0..self.clients).filter(|other| !(outcome.closes && *other == client));
        pinged.for_each(|other| round.expect(other, self.pong(), None));
        if alone {
            round.sort();
        }
        if outcome.closes {
            match asks.last() {
                Some((_, Ask::Request(Request::CloseSession))) => self.connect(client, &mut round),
                _ => self.reconnect(client, true, &mut round),
            }
        }
        round
    }

    /// Disconnects `client` and waits for its session to expire.
    fn expire(&mut self, client: ClientId) -> Round {
        let mut round = self.round(format!("the session of client {client} expires"));
        self.reconnect(client, false, &mut round);
        for talk in &mut self.talks {
            talk.server.hang_up(client);
        }
        let told = self.world.expire(client);
        round.expect_told(&told);
        for talk in &mut self.talks {
            talk.server.pass(EXPIRY_MS);
        }
        let others = (0..self.clients).filter(|other| *other != client);
        for other in others {
            round.expect(other, self.pong(), None);
            for (talk, told) in self.talks.iter_mut().zip(&mut round.told) {
                talk.settle(other, &mut told[other]);
            }
        }
        round.sort();
        self.connect(client, &mut round);
        round
    }

    fn connect(&mut self, client: ClientId, round: &mut Round) {
        let number = self.talks[0].sessions() as i64 + 1;
        self.world.connect(client, SessionId(number), ADDRESS);
        round.expect(client, Item::Session(TIMEOUT_MS, SessionId(number), true), None);
        for (talk, told) in self.talks.iter_mut().zip(&mut round.told) {
            told[client].push(talk.connect(client));
        }
    }

    fn reconnect(&mut self, client: ClientId, lasting: bool, round: &mut Round) {
        let session = self.world.session(client);
        let timeout_ms = if lasting { TIMEOUT_MS } else { SHORT_TIMEOUT_MS };
        self.world.reconnect(client, ADDRESS);
        round.expect(client, Item::Session(timeout_ms, session, true), None);
        for (talk, told) in self.talks.iter_mut().zip(&mut round.told) {
            told[client].push(talk.reconnect(client, session, timeout_ms));
        }
    }

    fn settle(&mut self, round: &mut Round) {
        for client in 0..self.clients {
            round.expect(client, self.pong(), None);
            for (talk, told) in self.talks.iter_mut().zip(&mut round.told) {
                talk.settle(client, &mut told[client]);
            }
        }
    }

    fn pong(&self) -> Item {
        let (zxid, result) = (self.world.zxid(), Ok(Response::Empty));
        Item::Reply { xid: XID_PING.0, zxid, result, length: 0 }
    }

    fn count(&mut self, ask: &Ask, outcome: &Outcome) {
        let count = self.counts.entry(OpCode::from_wire(ask.op())).or_default();
        count.all += 1;
        count.succeeded += u64::from(is_success(&outcome.reply));
    }

    /// Returns the total number of requests sent.
    pub fn asked(&self) -> u64 {
        self.counts.values().map(|count| count.all).sum()
    }

    /// Formats the counters as a table with one line per operation.
    pub fn table(&self) -> String {
        let mut lines = Vec::new();
        for (op, Count { all, succeeded }) in &self.counts {
            let name = op.map_or("unknown".to_owned(), |op| format!("{op:?}"));
            let share = 100.0 * *succeeded as f64 / *all as f64;
            lines.push(format!("{name:<22}{all:>9}{succeeded:>9}{share:>7.1} %"));
        }
        lines.join("\n")
    }
}

/// Returns true if `ask` needs its own round. Auth requests and unknown opcodes are answered ahead
/// of earlier requests, and closeSession deletes ephemerals in unspecified order.
fn is_alone(ask: &Ask) -> bool {
    let alone = [OpCode::Auth, OpCode::CloseSession].map(Some);
    matches!(ask, Ask::Unknown(_)) || alone.contains(&OpCode::from_wire(ask.op()))
}

impl Round {
    fn expect(&mut self, client: ClientId, item: Item, ask: Option<Ask>) {
        self.expected[client].push(Expected { item, withheld: false, ask });
    }

    fn expect_told(&mut self, told: &[Told]) {
        for Told { client, kind, path, zxid, withheld } in told {
            let (kind, state) = (kind.to_wire(), STATE_SYNC_CONNECTED);
            let item = Item::Event { kind, state, path: path.clone(), zxid: *zxid };
            let expected = Expected { item, withheld: *withheld, ask: None };
            self.expected[*client].push(expected);
        }
    }

    /// Sorts each client's watch events into a canonical order.
    fn sort(&mut self) {
        let key = |item: &Item| match item {
            Item::Event { path, kind, .. } => (0, path.clone(), *kind),
            _ => (1, String::new(), 0),
        };
        for expected in &mut self.expected {
            expected.sort_by_key(|expected| key(&expected.item));
        }
        for told in self.told.iter_mut().flatten() {
            told.sort_by_key(key);
        }
    }

    /// Asserts that `server` sent exactly the expected messages.
    pub fn check(&self, server: usize) {
        for (client, expected) in self.expected.iter().enumerate() {
            let expected = expected.iter().filter(|expected| !expected.withheld);
            let expected: Vec<&Item> = expected.map(|expected| &expected.item).collect();
            let told: Vec<&Item> = self.told[server][client].iter().collect();
            assert_eq!(
                told, expected,
                "client {client} received unexpected messages (left) in round\n{}",
                self.what
            );
        }
    }
}

impl Item {
    /// Returns the reply that the model predicts.
    fn expected(xid: Xid, outcome: &Outcome) -> Item {
        let mut result = outcome.reply.clone().map_err(ErrorCode::to_wire);
        let length = result.as_ref().map_or(0, super::talk::length);
        if let Ok(response) = &mut result {
            super::talk::sort(response);
        }
        Item::Reply { xid: xid.0, zxid: outcome.zxid, result, length }
    }
}
