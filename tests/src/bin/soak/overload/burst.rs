//! The bursts of requests. Their clients are spread over all servers, and never time out.

use std::io::{self, BufReader, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::thread;
use std::time::{Duration, Instant};

use zablab_core::types::Xid;
use zablab_core::wire::client::{AddWatchMode, CreateMode, MultiOp, Request, encode_request};
use zablab_harness::requests::{create, new_data, new_znode, set_data};
use zablab_harness::{RawSession, Timeouts, read_frame, wait_until};

/// The time after which the rest of a burst counts as late.
const DURATION_MAX: Duration = Duration::from_secs(30);
const TIMEOUTS: Timeouts = Timeouts { session: Duration::from_secs(600), ..Timeouts::DEFAULT };
/// The znode that every burst uses.
const ROOT: &str = "/burst";
/// The number of operations in a multi.
const MULTI_LEN: usize = 1000;
const WRITERS: usize = 30;
/// The number of clients that read or watch.
const READERS: usize = 300;

/// A kind of burst.
#[derive(Clone, Copy, Debug)]
pub enum Burst {
    /// Each writer sends 1,000 small writes.
    Writes,
    /// Each writer sends ten multis.
    Multis,
    /// Each reader lists 40,000 children twice, the second time behind a write.
    Reads,
    /// Each reader watches a znode that is written 6,000 times.
    Watches,
    /// Each reader watches 11,000 ephemeral znodes, whose 101 sessions close.
    Closes,
}

/// The connected clients of a burst.
pub struct Clients {
    servers: Vec<SocketAddr>,
    clients: Vec<Client>,
}

struct Client {
    stream: TcpStream,
    requests: Vec<u8>,
    /// The number of replies and watch events that it must receive.
    expected: usize,
}

/// What became of the replies and watch events of a burst.
#[derive(Clone, Copy, Debug, Default)]
pub struct Messages {
    pub received: usize,
    /// Those whose connection the server has closed.
    pub lost: usize,
    /// Those that had not arrived after [`DURATION_MAX`].
    pub late: usize,
}

impl Burst {
    pub const ALL: [Burst; 5] =
        [Burst::Writes, Burst::Multis, Burst::Reads, Burst::Watches, Burst::Closes];

    pub fn name(self) -> &'static str {
        match self {
            Burst::Writes => "writes",
            Burst::Multis => "multis",
            Burst::Reads => "reads",
            Burst::Watches => "watches",
            Burst::Closes => "closes",
        }
    }

    /// Creates the burst's znodes, sessions and watches.
    pub fn prepare(self, servers: Vec<SocketAddr>) -> io::Result<Clients> {
        let mut clients = Clients { servers, clients: Vec::new() };
        clients.add(1, &[create(ROOT)], &[], 0)?;

        let write = set_data(ROOT, 1);
        let mode = AddWatchMode::PersistentRecursive.to_wire();
        let watch = [Request::AddWatch { path: ROOT.into(), mode }];
        match self {
            Burst::Writes => clients.add(WRITERS, &[], &vec![write; 1000], 0)?,
            Burst::Multis => {
                let multi = Request::Multi(vec![MultiOp::SetData(new_data(ROOT, 1)); MULTI_LEN]);
                clients.add(WRITERS, &[], &vec![multi; 10], 0)?;
            }
            Burst::Reads => {
                let list = Request::GetChildren { path: ROOT.into(), watch: false };
                clients.add(
                    1,
                    &create_children(40_000, CreateMode::PersistentSequential),
                    &[],
                    0,
                )?;
                clients.add(READERS, &[], &[list.clone(), write, list], 0)?;
            }
            Burst::Watches => {
                clients.add(READERS, &watch, &[], WRITERS * 200)?;
                clients.add(WRITERS, &[], &vec![write; 200], 0)?;
            }
            Burst::Closes => {
                for (sessions, znodes) in [(1, 10_000), (100, 10)] {
                    let owned = create_children(znodes, CreateMode::EphemeralSequential);
                    clients.add(sessions, &owned, &[Request::CloseSession], 0)?;
                }
                clients.add(READERS, &watch, &[], 11_000)?;
            }
        }
        Ok(clients)
    }
}

impl Clients {
    /// Sends all requests at once, and waits for the replies and watch events.
    pub fn send(self) -> Messages {
        let deadline = Instant::now() + DURATION_MAX;
        thread::scope(|scope| {
            let running: Vec<_> =
                self.clients.iter().map(|it| scope.spawn(|| (it.run(), Instant::now()))).collect();
            if !wait_until(DURATION_MAX, || running.iter().all(|thread| thread.is_finished())) {
                for client in &self.clients {
                    // The server may have closed it already.
                    let _ = client.stream.shutdown(Shutdown::Both);
                }
            }

            let mut messages = Messages::default();
            for (client, thread) in self.clients.iter().zip(running) {
                let (received, ended) = thread.join().expect("a client does not panic");
                messages.received += received;
                if ended < deadline {
                    messages.lost += client.expected - received;
                } else {
                    messages.late += client.expected - received;
                }
            }
            messages
        })
    }

    /// Connects `count` clients. Each executes `setup` now. In the burst, it sends `requests`, and
    /// expects their replies and this many `events`.
    fn add(
        &mut self,
        count: usize,
        setup: &[Request],
        requests: &[Request],
        events: usize,
    ) -> io::Result<()> {
        let frames: Vec<_> =
            (1..).zip(requests).map(|(n, it)| encode_request(Xid(n), it)).collect();
        for _ in 0..count {
            let server = self.servers[self.clients.len() % self.servers.len()];
            let mut session = RawSession::open(server, TIMEOUTS)?;
            for request in setup {
                session.execute(request)?;
            }

            let expected = requests.len() + events;
            self.clients.push(Client {
                stream: session.stream,
                requests: frames.concat(),
                expected,
            });
        }
        Ok(())
    }
}

impl Client {
    /// Returns the number of messages that have arrived.
    fn run(&self) -> usize {
        // After a failed write, the replies so far still count.
        let _ = (&self.stream).write_all(&self.requests);
        let mut input = BufReader::new(&self.stream);
        std::iter::from_fn(|| read_frame(&mut input).ok().flatten()).take(self.expected).count()
    }
}

fn create_children(count: usize, mode: CreateMode) -> Vec<Request> {
    let creates = vec![MultiOp::Create(new_znode(&format!("{ROOT}/n-"), None, mode)); count];
    creates.chunks(MULTI_LEN).map(|ops| Request::Multi(ops.to_vec())).collect()
}
