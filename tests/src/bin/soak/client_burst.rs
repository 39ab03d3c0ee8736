//! Bursts of hundreds of short-lived clients, half of which leave without closing their sessions.

use std::net::SocketAddr;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use zablab_core::prng::Prng;
use zablab_core::wire::client::Request;
use zablab_harness::requests::create_ephemeral;
use zablab_harness::{RawSession, Timeouts};

use crate::report::Report;
use crate::writers::ROOT_PATH;

/// The number of clients in a burst.
const CLIENTS: u64 = 300;
/// The session timeout is short, so that abandoned sessions expire quickly.
const TIMEOUTS: Timeouts =
    Timeouts { session: Duration::from_secs(3), reply: Duration::from_secs(1) };
/// The number of pings that each client sends before it leaves.
const PINGS: u32 = 5;

/// Spawns a thread that runs one burst. Each client opens a session and creates an ephemeral znode.
pub fn spawn_burst(report: &Arc<Report>, servers: &[SocketAddr], seed: u64) -> JoinHandle<()> {
    let report = Arc::clone(report);
    let servers = servers.to_vec();
    std::thread::spawn(move || {
        let mut prng = Prng::new(seed);
        let mut crowd = Vec::new();
        for number in 0..CLIENTS {
            let server = servers[prng.below(servers.len() as u64) as usize];
            let path = format!("{ROOT_PATH}/crowd-{seed:x}-{number}");
            // Ignore failures, because the server may be under a fault.
            if let Ok(mut client) = RawSession::open(server, TIMEOUTS)
                && client.execute(&create_ephemeral(&path)).is_ok()
            {
                report.count("burst clients");
                crowd.push(client);
            }
        }
        for _ in 0..PINGS {
            std::thread::sleep(TIMEOUTS.session / 5);
            crowd.retain_mut(|client| client.call(&Request::Ping).is_ok());
        }
        for mut client in crowd.into_iter().step_by(2) {
            let _ = client.call(&Request::CloseSession);
        }
    })
}
