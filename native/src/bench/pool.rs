//! Connections that each keep several requests under way, and check and time the replies.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::{Duration, Instant};

use tokio::sync::Notify;
use zablab_core::wire::client::{OpCode, Request};

use super::connection::{Connection, Error};
use super::run::Run;
use super::znodes::{Op, Seen};

/// The depth of work that is not measured.
pub const CHORE_DEPTH: u16 = 512;
/// More callers at once could overflow a server's backlog, which is 50 by Java's default.
const OPENING_MAX: usize = 32;

/// What a connection does next.
pub enum Next {
    /// A request about this znode, timed from that moment.
    Send(Op, u64, Instant),
    /// Nothing until [`Client::alarm`] rings.
    Wait,
    Done,
}

/// One connection of a run.
pub struct Client {
    pub run: Arc<Run>,
    pub connection: Connection,
    pub alarm: Arc<Notify>,
    /// How many of the znodes that it asked for were not there.
    pub missed: u64,
    waiting: VecDeque<(OpCode, u64, Instant)>,
    seen: Seen,
}

impl Client {
    pub fn new(run: Arc<Run>, connection: Connection) -> Client {
        let (alarm, waiting, seen) = Default::default();
        Client { run, connection, alarm, missed: 0, waiting, seen }
    }

    /// Lets its server catch up with what was written through others.
    pub async fn sync(mut self) -> Result<Client, Error> {
        self.connection.call(&Request::Sync { path: self.run.znodes.root.clone() }).await?;
        Ok(self)
    }

    /// Sends what `source` says when it is told the time, until all is answered.
    pub async fn drive(
        mut self,
        depth: u16,
        mut source: impl FnMut(Instant) -> Next,
    ) -> Result<Client, Error> {
        let mut latencies = Vec::new();
        loop {
            let now = Instant::now();
            while self.waiting.len() < depth.into() && !self.connection.is_full() {
                match source(now) {
                    Next::Send(op, znode, since) => {
                        let request = self.run.znodes.request(op, znode);
                        self.connection.send(&request);
                        self.waiting.push_back((request.op(), znode, since));
                    }
                    Next::Done if self.waiting.is_empty() => return Ok(self),
                    Next::Done | Next::Wait => break,
                }
            }
            tokio::select! {
                biased;
                exchanged = self.connection.exchange() => exchanged?,
                () = self.alarm.notified() => continue,
            }
            self.take_replies(&mut latencies)?;
            let mut meter = self.run.meter();
            latencies.drain(..).for_each(|time| meter.latencies.record(time));
        }
    }

    fn take_replies(&mut self, latencies: &mut Vec<Duration>) -> Result<(), Error> {
        let now = Instant::now();
        while let Some(&(op, znode, since)) = self.waiting.front() {
            match self.connection.reply(op) {
                Ok(None) => break,
                Ok(Some(response)) => match self.seen.check(&self.run.znodes, znode, &response) {
                    Ok(()) => latencies.push(now - since),
                    Err(what) => self.run.count_error(self.connection.wrong(what)),
                },
                // Its create was refused, or lost with a connection.
                Err(error) if op == OpCode::Delete && error.is_no_node() => {}
                Err(error @ Error::Refused(..)) => {
                    self.missed += u64::from(error.is_no_node());
                    self.run.count_error(error);
                }
                Err(error) => return Err(error),
            }
            self.waiting.pop_front();
        }
        Ok(())
    }
}

/// The clients that have not failed.
pub struct Pool {
    pub run: Arc<Run>,
    pub clients: Vec<Client>,
}

impl Pool {
    pub fn of(run: &Arc<Run>, connections: impl IntoIterator<Item = Connection>) -> Pool {
        let clients = connections.into_iter().map(|it| Client::new(run.clone(), it)).collect();
        Pool { run: run.clone(), clients }
    }

    /// The connections of the run, spread evenly over the servers.
    pub async fn open(run: &Arc<Run>) -> Pool {
        let mut connections = Vec::new();
        while connections.len() < run.connections && !run.is_stopped() {
            let opening = (connections.len()..run.connections).take(OPENING_MAX).map(|n| {
                let run = run.clone();
                async move { run.servers.open(n).await }
            });
            connections.extend(run.all(opening).await);
        }
        Pool::of(run, connections)
    }

    /// Lets all clients work at once; `work` is told their places in the pool.
    pub async fn each<F>(&mut self, mut work: impl FnMut(usize, Client) -> F)
    where
        F: Future<Output = Result<Client, Error>> + Send + 'static,
    {
        let tasks = self.clients.drain(..).enumerate().map(|(n, client)| work(n, client));
        self.clients = self.run.all(tasks).await;
    }

    pub async fn sync(&mut self) {
        self.each(|_, client| client.sync()).await;
    }

    /// Does `op` once to each of these znodes.
    pub async fn sweep(&mut self, op: Op, znodes: Range<u64>, depth: u16) {
        let (next, end) = (Arc::new(AtomicU64::new(znodes.start)), znodes.end);
        self.each(|_, client| {
            let (run, next) = (client.run.clone(), next.clone());
            client.drive(depth, move |now| match next.fetch_add(1, Relaxed) {
                znode if znode < end && !run.is_stopped() => Next::Send(op, znode, now),
                _ => Next::Done,
            })
        })
        .await;
    }

    /// Creates so many znodes, parents first.
    pub async fn create(&mut self, count: u64, depth: u16) {
        for level in self.run.znodes.levels(count) {
            self.sweep(Op::Create, level, depth).await;
        }
    }

    pub async fn close(self) {
        self.run.all(self.clients.into_iter().map(|client| client.connection.close())).await;
    }
}
