//! Compares the core with the reference model. Both get the same random requests from several
//! clients, and must produce the same replies and watch events in the same order.
//!
//! `ZABLAB_OPERATIONS` sets the number of requests and `ZABLAB_SEED` sets the seed.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::{Buf, Bytes};
use zablab_core::config::ServerConfig;
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::storage::Recovered;
use zablab_core::tree::Database;
use zablab_core::types::{ConnId, MonoTime, Now, WallMs, WriteSeq};
use zablab_tests::workload::driver::Server;
use zablab_tests::workload::runner::WorkloadRunner;

/// The default number of operations.
const OPERATIONS: u64 = 100_000;
const CLIENTS: usize = 5;

/// The core of a standalone server. All writes caused by one input are issued before any of them
/// becomes durable.
struct Core {
    endpoint: Endpoint,
    now: Now,
    conns: BTreeMap<usize, ConnId>,
    last_conn: u64,
    retained: Option<ConnId>,
    received: BTreeMap<ConnId, VecDeque<Bytes>>,
    /// The number of bytes sent on each connection. They are drained immediately.
    sent: BTreeMap<ConnId, u64>,
    ended: BTreeSet<ConnId>,
}

impl Core {
    fn start() -> Core {
        let zoo_cfg = "dataDir=/data\nclientPort=2181\ntickTime=200\nmaxSessionTimeout=600000\n\
             maxClientCnxns=0\nextendedTypesEnabled=true\n\
             znode.container.checkIntervalMs=2000000000\n\
             DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=\n";
        // The test lets time pass in jumps, which the real server's defaults take for pauses.
        let zoo_cfg = format!("session.require_contact=off\n{zoo_cfg}");
        let config = ServerConfig::parse(&zoo_cfg, None).expect("valid zoo.cfg");
        let recovered = Recovered::from_snapshot(Database::initial());
        let mut core = Core {
            endpoint: Endpoint::new(config.membership, config.core, recovered, 1),
            now: Now { mono: MonoTime(0), wall: WallMs(1_000_000) },
            conns: BTreeMap::new(),
            last_conn: 0,
            retained: None,
            received: BTreeMap::new(),
            sent: BTreeMap::new(),
            ended: BTreeSet::new(),
        };
        core.handle_input(Input::Start);
        core
    }

    fn handle_input(&mut self, input: Input) {
        let mut inputs = VecDeque::from([input]);
        while let Some(next) = inputs.pop_front() {
            // Advance the clock by 1 ms per input so that timestamps differ.
            self.now.mono.0 += 1000;
            self.now.wall.0 += 1;
            let mut out = Output::new(false);
            self.endpoint.handle(self.now, next, &mut out);
            let mut durable: Option<WriteSeq> = None;
            let mut drained = BTreeSet::new();
            for effect in out.effects {
                match effect {
                    Effect::Persist { ticket, .. } => durable = Some(ticket),
                    Effect::Send { conn, message } => {
                        let mut frame = message.into_bytes();
                        *self.sent.entry(conn).or_default() += frame.len() as u64;
                        drained.insert(conn);
                        frame.advance(4);
                        self.received.entry(conn).or_default().push_back(frame);
                    }
                    Effect::Disconnect { conn } => {
                        self.ended.insert(conn);
                    }
                    Effect::Halt { why } => panic!("{why}"),
                    _ => {}
                }
            }
            inputs.extend(durable.map(|through| Input::Persisted { through }));
            let taken = drained.difference(&self.ended);
            inputs
                .extend(taken.map(|conn| Input::Drained { conn: *conn, through: self.sent[conn] }));
        }
    }
}

impl Server for Core {
    fn name(&self) -> String {
        "the core".to_owned()
    }

    fn open(&mut self, client: usize, bytes: &Bytes) {
        self.last_conn += 1;
        let conn = ConnId(self.last_conn);
        self.conns.insert(client, conn);
        let remote = String::from("127.0.0.1:40000");
        self.handle_input(Input::ConnUp { conn, port: PortKind::Client, remote, subject: None });
        self.send(client, bytes);
    }

    fn send(&mut self, client: usize, bytes: &Bytes) {
        let (conn, chunk) = (self.conns[&client], bytes.clone());
        self.handle_input(Input::Bytes { conn, chunk });
    }

    fn receive(&mut self, client: usize) -> Option<Bytes> {
        let conn = self.conns[&client];
        self.received.get_mut(&conn).and_then(VecDeque::pop_front)
    }

    fn disconnect(&mut self, client: usize) {
        let conn = self.conns[&client];
        self.handle_input(Input::ConnDown { conn });
    }

    fn retain_connection(&mut self, client: usize) {
        self.retained = Some(self.conns[&client]);
    }

    fn old_is_closed(&mut self) -> bool {
        let old = self.retained.take().expect("a connection was retained");
        self.ended.contains(&old) && self.received.get(&old).is_none_or(VecDeque::is_empty)
    }

    fn advance_time(&mut self, ms: u64) {
        self.now.mono.0 += ms * 1000;
        self.now.wall.0 += ms as i64;
        self.handle_input(Input::Tick);
    }
}

fn env_number(name: &str, default: u64) -> u64 {
    let given = std::env::var(name).ok();
    given.map_or(default, |given| given.parse().unwrap_or_else(|_| panic!("{name}={given}")))
}

#[test]
fn the_core_agrees_with_a_naive_model() {
    let seed = env_number("ZABLAB_SEED", 1);
    let mut play = WorkloadRunner::new(seed, CLIENTS, vec![Core::start()], |_, _, _| false);
    play.begin().check(0);
    let operations = env_number("ZABLAB_OPERATIONS", zablab_tests::sweep::cases(OPERATIONS));
    while play.request_count() < operations {
        play.step().check(0);
    }
    println!("{}", play.table());
}
