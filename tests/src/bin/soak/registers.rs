//! Clients that share a few znodes and record their histories for the linearizability check.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use zablab_core::client::{CallError, CallId};
use zablab_core::prng::Prng;
use zablab_core::types::MonoTime;
use zablab_core::wire::client::{CreateMode, MultiOp, Request};
use zablab_sim::simulation::client::{Call, Outcome};
use zablab_tests::linearizability::{self, STEPS_MAX, register_path};

use crate::client::{Answer, Client};
use crate::report::Report;
use crate::writers::SharedState;

const CLIENTS: u64 = 4;
const SESSION_TIMEOUT: Duration = Duration::from_secs(6);
/// The minimum pause between a client's requests, which limits the size of the history.
const INTERVAL_MIN: Duration = Duration::from_millis(10);
/// How often a client tries its final read of a register.
const FINAL_READ_ATTEMPTS: usize = 5;
/// The number of requests after which the clients move on to a new register. The checker's memory
/// grows with the square of a history's length.
const REQUESTS_PER_REGISTER: u64 = 400;

/// The client threads of a run.
pub struct RegisterClients {
    threads: Vec<JoinHandle<Vec<Call>>>,
}

impl RegisterClients {
    /// Starts the clients.
    pub fn start(common: &Arc<SharedState>, servers: &[SocketAddr], seed: u64) -> RegisterClients {
        let began = Instant::now();
        let requests = Arc::new(AtomicU64::new(0));
        let spawn = |number| {
            let seed = seed.wrapping_mul(1000).wrapping_add(700 + number);
            let client = Client::new(servers, SESSION_TIMEOUT, seed);
            let common = Arc::clone(common);
            let requests = Arc::clone(&requests);
            let recorder = Recorder { client, began, history: Vec::new() };
            std::thread::spawn(move || recorder.run(Prng::new(seed), &common, &requests))
        };
        RegisterClients { threads: (0..CLIENTS).map(spawn).collect() }
    }

    /// Waits for the clients and checks their histories. The writers must be stopped first.
    pub fn finish(self, report: &Report) {
        let histories: Result<Vec<_>, _> = self.threads.into_iter().map(JoinHandle::join).collect();
        let Ok(histories) = histories else {
            return report.record_failure("a register client panicked".to_owned());
        };
        let verdict = linearizability::check(histories.iter().map(Vec::as_slice), STEPS_MAX);
        let failures = verdict.failures();
        let result = if failures.is_empty() { "passed" } else { "failed" };
        report.log(format!("linearizability check {result}: {}", verdict.totals));
        failures.into_iter().for_each(|failure| report.record_failure(failure));
        if verdict.totals.applied_writes == 0 {
            report.record_failure("no write to a register succeeded".to_owned());
        }
    }
}

/// A client that records its requests with their times and results.
struct Recorder {
    client: Client,
    /// The origin of the clock that all recorders share.
    began: Instant,
    history: Vec<Call>,
}

impl Recorder {
    /// Sends requests until the run stops, and returns the history.
    fn run(mut self, mut prng: Prng, common: &SharedState, requests: &AtomicU64) -> Vec<Call> {
        let mut oldest = 0;
        while !common.is_stopped() {
            self.client.idle(common.interval.max(INTERVAL_MIN));
            let number = requests.fetch_add(1, Ordering::Relaxed);
            oldest = number / REQUESTS_PER_REGISTER;
            let register = oldest + prng.below(2);
            let request = linearizability::next_request(&mut prng, &self.history, register, number);
            let request = make_persistent(request);
            // Without `sync.quorum`, a read may be stale even after a `sync`.
            if common.has_quorum_sync || !matches!(request, Request::Sync { .. }) {
                common.unless_paused(|| self.send(request));
            }
        }

        // The final reads show a write that was lost after the clients had left its register.
        if common.has_quorum_sync && !(0..oldest + 2).all(|number| self.read(number)) {
            common.report.record_failure("cannot read the registers after the run".to_owned());
        }
        self.client.close();
        self.history
    }

    /// Reads a register after a `sync`. Returns false if no attempt gets a reply.
    fn read(&mut self, number: u64) -> bool {
        (0..FINAL_READ_ATTEMPTS).any(|_| {
            self.send(Request::Sync { path: register_path(number) })
                && self.send(Request::GetData { path: register_path(number), watch: false })
        })
    }

    /// Sends and records a request. Returns true if a server replied.
    fn send(&mut self, request: Request) -> bool {
        let called = self.now();
        let Answer { zxid, result } = self.client.send_request(request.clone());
        let has_reply = matches!(result, Ok(_) | Err(CallError::Refused { .. }));
        let zxid = if has_reply { Some(zxid) } else { None };
        self.history.push(Call {
            id: CallId(self.history.len() as u64),
            session: u32::try_from(self.client.sessions()).unwrap_or(u32::MAX),
            request,
            read_only: false,
            called,
            returned: Some((self.now(), Outcome { zxid, result })),
        });
        has_reply
    }

    fn now(&self) -> MonoTime {
        MonoTime(u64::try_from(self.began.elapsed().as_micros()).unwrap_or(u64::MAX))
    }
}

/// Makes a request's new znodes persistent. A session can expire while the writers are paused, and
/// its ephemeral znodes would then disappear during the comparison of the trees.
fn make_persistent(mut request: Request) -> Request {
    let persistent = CreateMode::Persistent.to_wire();
    match &mut request {
        Request::Create(create) => create.flags = persistent,
        Request::Multi(parts) => {
            for part in parts {
                if let MultiOp::Create(create) = part {
                    create.flags = persistent;
                }
            }
        }
        _ => {}
    }
    request
}
