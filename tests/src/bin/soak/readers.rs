//! Clients that only read, and know what no session may see: a state older than one that it has
//! seen, or than what was acknowledged before its sync.

use std::net::SocketAddr;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use zablab_core::prng::Prng;
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{Request, Response};

use crate::client::Client;
use crate::writers::{Common, FOLDER, value};

/// The session timeout of a reader.
const TIMEOUT: Duration = Duration::from_secs(4);

/// All readers of a run.
pub struct Readers {
    threads: Vec<JoinHandle<()>>,
}

impl Readers {
    /// Lets `count` clients of these servers read what `writers` clients write.
    pub fn start(
        common: &Arc<Common>,
        servers: &[SocketAddr],
        (count, writers): (u64, u64),
        seed: u64,
    ) -> Readers {
        let reader = |number| {
            let seed = seed.wrapping_mul(1000).wrapping_add(500 + number);
            let client = Client::new(servers, TIMEOUT, seed);
            let (common, prng) = (Arc::clone(common), Prng::new(seed));
            let mut reader =
                Reader { common, client, writers, prng, sessions: 0, seen: Zxid::ZERO };
            std::thread::spawn(move || {
                while !reader.common.is_over() {
                    reader.client.rest(reader.common.interval);
                    reader.look();
                }
                reader.client.close();
            })
        };
        Readers { threads: (0..count).map(reader).collect() }
    }

    /// Waits for all; the writers are to be ended first.
    pub fn finish(self, common: &Common) {
        for thread in self.threads {
            if thread.join().is_err() {
                common.report.wrong("a reader panicked".to_owned());
            }
        }
    }
}

struct Reader {
    common: Arc<Common>,
    client: Client,
    writers: u64,
    prng: Prng,
    /// How many sessions the client has had, and the greatest zxid that the last one has seen.
    sessions: u64,
    seen: Zxid,
}

impl Reader {
    /// Looks at the znodes of one writer: it makes them in order, and the oldest go first.
    fn look(&mut self) {
        let folder: Path = format!("{FOLDER}/{}", self.prng.below(self.writers)).into();
        if self.prng.below(4) == 0 {
            let latest = self.common.latest();
            let synced = self.ask(Request::Sync { path: folder.clone() });
            if synced.is_some() && self.common.has_quorum_sync && self.seen < latest {
                let what = format!("a sync ended at {}, not at {latest}", self.seen);
                self.common.report.wrong(what);
            }
        }
        let children = Request::GetChildren { path: folder.clone(), watch: false };
        let Some(Response::Children(names)) = self.ask(children) else { return };
        let mut numbers: Vec<u64> = names.iter().filter_map(|name| name.parse().ok()).collect();
        numbers.sort_unstable();
        if let Some(gap) = numbers.windows(2).find(|pair| pair[1] != pair[0] + 1) {
            self.common.report.wrong(format!("{folder} has {} and {} only", gap[0], gap[1]));
        }
        let Some(number) = numbers.last() else { return };
        let path: Path = format!("{folder}/{number}").into();
        // It may have gone since.
        let read = Request::GetData { path: path.clone(), watch: false };
        let Some(Response::Data { data, stat }) = self.ask(read) else { return };
        if data.as_deref() != Some(value(*number, stat.version).as_bytes()) {
            let what = format!("{path} has not what belongs to its version {}", stat.version);
            self.common.report.wrong(what);
        }
    }

    /// The answer, if there is one; no server may be behind what this session has seen.
    fn ask(&mut self, request: Request) -> Option<Response> {
        let answer = self.client.ask(request);
        if self.client.sessions() != self.sessions {
            (self.sessions, self.seen) = (self.client.sessions(), Zxid::ZERO);
        }
        let response = answer.result.ok()?;
        if answer.zxid < self.seen {
            let what = format!("a session saw {}, and then {}", self.seen, answer.zxid);
            self.common.report.wrong(what);
        }
        self.seen = self.seen.max(answer.zxid);
        self.common.report.count("reads");
        Some(response)
    }
}
