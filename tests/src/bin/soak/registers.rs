//! Clients that share a few znodes and record their histories for the linearizability check.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use zablab_core::client::CallId;
use zablab_core::prng::Prng;
use zablab_core::types::MonoTime;
use zablab_core::wire::client::Request;
use zablab_sim::client::{Call, Outcome};
use zablab_tests::linearizability::{self, REGISTER_PREFIX};

use crate::client::Client;
use crate::report::Report;
use crate::writers::SharedState;

const CLIENTS: u64 = 4;
const SESSION_TIMEOUT: Duration = Duration::from_secs(6);
/// The number of requests after which the clients move on to a new register. The checker's memory
/// grows with the square of a history's length. The old register still gets some of the requests,
/// so that a late loss of its last writes shows.
const REQUESTS_PER_REGISTER: u64 = 400;

/// The client threads of a run.
pub struct RegisterClients {
    threads: Vec<JoinHandle<Vec<Call>>>,
}

impl RegisterClients {
    /// Starts the clients.
    pub fn start(common: &Arc<SharedState>, servers: &[SocketAddr], seed: u64) -> RegisterClients {
        let (began, requests) = (Instant::now(), Arc::new(AtomicU64::new(0)));
        let spawn = |number| {
            let seed = seed.wrapping_mul(1000).wrapping_add(700 + number);
            let client = Client::new(servers, SESSION_TIMEOUT, seed);
            let (common, requests) = (Arc::clone(common), Arc::clone(&requests));
            std::thread::spawn(move || record(client, Prng::new(seed), &common, &requests, began))
        };
        RegisterClients { threads: (0..CLIENTS).map(spawn).collect() }
    }

    /// Waits for the clients and checks their histories. The writers must be stopped first.
    pub fn finish(self, report: &Report) {
        let histories: Result<Vec<_>, _> = self.threads.into_iter().map(JoinHandle::join).collect();
        let Ok(histories) = histories else {
            return report.record_failure("a register client panicked".to_owned());
        };
        let verdict = linearizability::check(histories.iter().map(Vec::as_slice));
        report.log(format!(
            "checked for linearizability: {} writes, {} with an unknown outcome, {} reads",
            verdict.writes + verdict.unknown_writes,
            verdict.unknown_writes,
            verdict.reads
        ));
        for (path, history) in verdict.rejected {
            report.record_failure(format!("the history of {path} is not linearizable:\n{history}"));
        }
    }
}

/// Sends requests until the run stops, and returns them with their times and results.
fn record(
    mut client: Client,
    mut prng: Prng,
    common: &SharedState,
    requests: &AtomicU64,
    began: Instant,
) -> Vec<Call> {
    let now = || MonoTime(u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX));
    let mut history = Vec::new();
    while !common.is_stopped() {
        client.idle(common.interval);
        let number = requests.fetch_add(1, Ordering::Relaxed);
        let register = number / REQUESTS_PER_REGISTER + prng.below(2);
        let path = format!("{REGISTER_PREFIX}{register}").into();
        let request = linearizability::next_request(&mut prng, &history, path, number);
        // Without `sync.quorum`, a read may be stale even after a `sync`.
        if matches!(request, Request::Sync { .. }) && !common.has_quorum_sync {
            continue;
        }
        let called = now();
        let result = common.unless_paused(|| client.send_request(request.clone())).result;
        history.push(Call {
            id: CallId(number),
            session: u32::try_from(client.sessions()).unwrap_or(u32::MAX),
            request,
            read_only: false,
            called,
            returned: Some((now(), Outcome { zxid: None, result })),
        });
    }
    client.close();
    history
}
