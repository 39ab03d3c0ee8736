//! Workloads that send a stream of requests: closed-loop, fixed-rate, or building a tree.

use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use tokio::sync::Notify;
use zablab_core::prng::Prng;

use super::args::{Access, LoadArgs, Tree};
use super::pool::{NextAction, Pool};
use super::report::Report;
use super::run::Run;
use super::znodes::Op;
use crate::common::threads;

/// The mix of request types.
#[derive(Clone, Copy)]
enum Mix {
    Creates,
    Access { znodes: u64, reads_percent: u64 },
}

impl Mix {
    fn next_request(self, run: &Run, prng: &mut Prng, due: Instant) -> NextAction {
        match self {
            Mix::Creates => NextAction::Send(Op::Create, run.znodes.next_index(), due),
            Mix::Access { znodes, reads_percent } => {
                let op = if prng.below(100) < reads_percent { Op::Get } else { Op::Set };
                NextAction::Send(op, prng.below(znodes), due)
            }
        }
    }
}

/// Runs a mix of `getData` and `setData` requests. `reads` is the percentage of reads.
pub async fn run_access_workload(run: &Arc<Run>, args: &Access, reads: u8, report: &mut Report) {
    report.add("znodes", args.znodes);
    report.add("reads_percent", reads);
    let mut pool = Pool::open(run).await;
    let znodes = args.znodes.into();
    pool.create(znodes, args.pace.depth).await;
    pool.sync().await;
    run_load(pool, Mix::Access { znodes, reads_percent: reads.into() }, &args.pace, report).await;
}

pub async fn create(run: &Arc<Run>, pace: &LoadArgs, report: &mut Report) {
    run_load(Pool::open(run).await, Mix::Creates, pace, report).await;
}

pub async fn run_tree_workload(run: &Arc<Run>, args: &Tree, report: &mut Report) {
    report.add("znodes", args.znodes);
    report.add("children", if args.flat { args.znodes } else { args.children });
    report.add("depth", args.depth);

    let mut pool = Pool::open(run).await;
    run.measure(report, pool.create(args.znodes.into(), args.depth)).await;
    pool.sync().await;

    run.meter().begin_phase("reading");
    pool.apply_to_range(Op::Get, 0..args.znodes.into(), args.depth).await;
    if !run.is_stopped() {
        report.add_rounded("reads_per_second", run.meter().per_second(), 0);
    }
    pool.close().await;
}

async fn run_load(mut pool: Pool, mix: Mix, pace: &LoadArgs, report: &mut Report) {
    report.add("depth", pace.depth);
    if let Some(rate) = pace.rate {
        report.add("rate", rate);
    }
    let run = pool.run.clone();
    run.meter().begin_phase("warming up");
    send_for_duration(pace.warmup, &mut pool, mix, pace).await;
    run.measure(report, send_for_duration(pace.duration, &mut pool, mix, pace)).await;
    pool.close().await;
}

/// Sends every request that is scheduled within `time`, however late. Skipping late requests would
/// hide the highest latencies (coordinated omission).
async fn send_for_duration(time: Duration, pool: &mut Pool, mix: Mix, pace: &LoadArgs) {
    let start = Instant::now();
    let clients = pool.clients.len() as u64;
    let end = start + time;
    let schedule = pace.rate.map(|rate| Schedule { start, end, rate });
    if let Some(schedule) = schedule {
        let wakers: Vec<_> = pool.clients.iter().map(|client| client.wakeup.clone()).collect();
        let run = pool.run.clone();
        threads::start_or_exit("schedule", move || schedule.wake_clients(&wakers, &run));
    }

    pool.for_each_client(|place, client| {
        let run = client.run.clone();
        let mut turn = place as u64;
        let mut prng = Prng::new(turn);
        client.drive(pace.depth, move |now| match schedule.map_or(now, |it| it.due_time(turn)) {
            due if run.is_stopped() || due.min(now) >= end => NextAction::Done,
            due if due > now => NextAction::Wait,
            due => {
                turn += clients;
                mix.next_request(&run, &mut prng, due)
            }
        })
    })
    .await;
}

/// A schedule of evenly spaced requests, assigned to the clients round-robin.
#[derive(Clone, Copy)]
struct Schedule {
    start: Instant,
    end: Instant,
    rate: u32,
}

impl Schedule {
    fn due_time(self, turn: u64) -> Instant {
        self.start + Duration::from_secs(turn) / self.rate
    }

    /// Wakes each client when its request is due, and all clients at the end. Runs on a dedicated
    /// thread because tokio's timers can be a millisecond late, which would be counted as server
    /// latency.
    fn wake_clients(self, wakers: &[Arc<Notify>], run: &Run) {
        for (turn, alarm) in (0..).zip(wakers.iter().cycle()) {
            let due = self.due_time(turn).min(self.end);
            thread::sleep(due.saturating_duration_since(Instant::now()));
            if due == self.end || run.is_stopped() {
                break;
            }
            alarm.notify_one();
        }
        wakers.iter().for_each(|alarm| alarm.notify_one());
    }
}
