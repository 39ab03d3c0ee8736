//! Records real ensembles under faults, and replays the recordings in the simulator.
//!
//! `ZABLAB_RECORDED_RUNS=200` sets the number of random runs, `ZABLAB_FIRST_SEED` selects other
//! runs, and `ZABLAB_KEEP_RECORDINGS=DIR` saves their recordings.

mod overload;

use std::io::ErrorKind;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use std::{env, fs, io, thread};

use serde_json::{Value, json};
use zablab_core::prng::Prng;
use zablab_core::trace::{Event, SyncMode};
use zablab_core::tree::Database;
use zablab_core::wire::client::{DeleteRequest, MultiOp, Request};
use zablab_harness::requests::{create, create_ephemeral, new_data, set_data};
use zablab_harness::{
    Control, Ensemble, RawSession, STARTUP_TIMEOUT, Session, SetOnDrop, Timeouts, finish, wait_for,
    wait_until, zablab,
};
use zablab_sim::recorded::{StopReason, replay};
use zablab_sim::simulation::trace::EventKind;

use crate::peers::sockets::occupy;

/// With these settings, a few writes are enough for a snapshot or for a DIFF from the log.
const SETTINGS: &str = "commitLogCount=5\nsnapCount=60\npreAllocSize=16\n";
/// More writes than `commitLogCount`.
const MANY_WRITES: usize = 8;
/// Enough writes for several log files. A leader always sends a DIFF from a single file.
const WRITES_FOR_SNAP: usize = 150;

/// How often leaders chose each way to synchronize a learner.
#[derive(Default, Debug)]
struct Synchronizations {
    diff_from_memory: u32,
    diff_from_log: u32,
    trunc: u32,
    snap: u32,
}

impl Synchronizations {
    fn has_every_kind(&self) -> bool {
        [self.diff_from_memory, self.diff_from_log, self.trunc, self.snap].iter().all(|n| *n > 0)
    }
}

/// A recorded ensemble.
struct Run {
    ensemble: Ensemble,
    control: Control,
    /// The timeout for a reply is short if faults may prevent one.
    timeouts: Timeouts,
}

impl Run {
    /// Starts servers with [`SETTINGS`]. If their number is even, the last one is an observer.
    fn start(servers: u16, tick_time: &str, reply_timeout: Duration) -> Run {
        let ensemble = Ensemble::supervised(servers, &["--tick-time", tick_time]);
        for id in ensemble.ids() {
            let path = ensemble.server_dir(id).join("zoo.cfg");
            let mut text = fs::read_to_string(&path).expect("zoo.cfg exists");
            if servers.is_multiple_of(2) {
                let line = format!("{}:", ensemble.ports(servers).election);
                text = text.replace(&format!("{line}participant"), &format!("{line}observer"));
            }
            fs::write(path, text + SETTINGS).expect("directory is writable");
        }
        let control = ensemble.control();
        control.restart();
        Run { ensemble, control, timeouts: Timeouts { reply: reply_timeout, ..Timeouts::DEFAULT } }
    }

    /// Performs an action, unless it is impossible at the moment.
    fn attempt(&self, action: &str) {
        let body = json!({ "action": action }).to_string();
        let (code, response) = self.control.request("POST /live/action", &body);
        assert!([200, 409].contains(&code), "{action}: {response}");
    }

    /// Ends all faults, and waits until the servers agree.
    fn recover(&self) {
        for action in ["heal", "resume all", "start all", "wait"] {
            self.attempt(action);
        }
    }

    fn connect_to_leader(&self) -> io::Result<(u16, RawSession)> {
        let leader = self.control.status()["leader"].as_u64().ok_or(ErrorKind::NotFound)? as u16;
        Ok((leader, RawSession::open(self.ensemble.address(leader), self.timeouts)?))
    }

    /// Makes a follower miss some writes.
    fn lag(&self, writes: usize) -> io::Result<()> {
        let (_, mut client) = self.connect_to_leader()?;
        client.pipeline(&[set_data("/", 1)])?;
        self.attempt("wait");
        self.attempt("kill follower");
        // The log rolls only between batches.
        (0..writes).try_for_each(|_| client.pipeline(&[set_data("/", 2)]))?;
        self.recover();
        client.pipeline(&[Request::CloseSession])
    }

    /// Makes the leader log a write that no follower receives, and return after the next election.
    fn orphan_a_proposal(&self) -> io::Result<()> {
        let (leader, mut client) = self.connect_to_leader()?;
        self.attempt("wait");
        self.attempt("pause followers");
        client.send(&create("/orphan"))?;
        let is_logged = |txn: &Value| txn["path"] == "/orphan" && txn["durable"] == true;
        // Under random faults, the leader may never log the write.
        let _ = wait_until(self.timeouts.reply, || {
            let server = self.control.server(leader);
            server["state"]["recent"].as_array().is_some_and(|txns| txns.iter().any(is_logged))
        });
        self.attempt("kill all");
        for id in self.ensemble.ids().filter(|id| *id != leader) {
            self.attempt(&format!("start {id}"));
        }
        self.attempt("wait");
        self.recover();
        Ok(())
    }

    /// Replays the recording, and compares each server's tree with its files.
    fn check(self, name: &str, counts: &mut Synchronizations) {
        self.recover();
        self.control.perform("pause all");
        let file = fs::read(self.ensemble.dir().join("live.zrec")).expect("the recording exists");
        let kept = env::var_os("ZABLAB_KEEP_RECORDINGS").unwrap_or(self.ensemble.dir().into());
        fs::create_dir_all(&kept).expect("directory is created");
        fs::write(Path::new(&kept).join(format!("{name}.zrec")), &file).expect("write failed");

        let mut has_read_log = false;
        let replayed = replay(&file, |event| match event.what {
            EventKind::Core(Event::LogRead { records, .. }) => has_read_log = records > 0,
            EventKind::Core(Event::SyncChosen { mode, entries, .. }) => {
                match (mode, std::mem::take(&mut has_read_log)) {
                    (SyncMode::Diff, true) => counts.diff_from_log += 1,
                    (SyncMode::Diff, false) => counts.diff_from_memory += u32::from(entries > 0),
                    (SyncMode::Trunc, _) => counts.trunc += 1,
                    (SyncMode::Snap, _) => counts.snap += 1,
                }
            }
            _ => {}
        });
        let replayed = replayed.expect("the recording opens");
        assert_eq!(replayed.stop.reason, StopReason::End, "{name}: {:?}", replayed.stop);
        let world = replayed.timeline.world();
        assert!(world.violations().is_empty(), "{name}: {:?}", world.violations());
        for (id, (_, node)) in self.ensemble.ids().zip(world.nodes()) {
            let database = node.process().expect("the server is running").database();
            assert_equals_dump(database, &self.ensemble.data_dir(id));
        }
    }
}

/// Asserts that `zablab dump` finds the same znodes in a data directory.
fn assert_equals_dump(database: &Database, data_dir: &Path) {
    let mut dump = Command::new(zablab());
    dump.args(["dump", "--json", "--at", &database.last_zxid.to_string()]).arg(data_dir);
    let printed = finish(&mut dump, "", STARTUP_TIMEOUT);
    let items = printed.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let mut dumped: Vec<String> = (items.filter(|item| item["path"].is_string()))
        .map(|item| {
            let (data, stat) = (item["data"].as_str().unwrap_or_default(), &item["stat"]);
            json!([item["path"], data, stat["mzxid"], stat["mtime"], stat["version"]]).to_string()
        })
        .collect();
    let mut replayed: Vec<String> = (database.tree.walk())
        .map(|(path, znode)| {
            let data = String::from_utf8_lossy(znode.data.as_deref().unwrap_or_default());
            let path = if path.is_empty() { "/" } else { &*path };
            json!([path, data, znode.mzxid.to_string(), znode.mtime.0, znode.version]).to_string()
        })
        .collect();
    for znodes in [&mut dumped, &mut replayed] {
        // A server fills in this znode from `zoo.cfg`, without a transaction.
        znodes.retain(|znode| !znode.starts_with("[\"/zookeeper/config\""));
        znodes.sort();
    }
    assert_eq!(replayed, dumped, "{}", data_dir.display());
}

#[test]
fn every_kind_of_synchronization_replays() -> io::Result<()> {
    let run = Run::start(3, "10s", STARTUP_TIMEOUT);
    run.lag(2)?;
    run.lag(MANY_WRITES)?;
    // Later, a snapshot at a random zxid could turn this TRUNC into a SNAP.
    run.orphan_a_proposal()?;
    run.lag(WRITES_FOR_SNAP)?;
    run.control.perform("isolate follower");
    run.connect_to_leader()?.1.pipeline(&[set_data("/", 3), Request::CloseSession])?;
    let mut counts = Synchronizations::default();
    run.check("synchronization", &mut counts);
    assert!(counts.has_every_kind(), "{counts:?}");
    Ok(())
}

#[test]
fn a_winner_without_its_quorum_port_replays() {
    let run = Run::start(3, "10s", STARTUP_TIMEOUT);
    let leader = run.ensemble.leader();
    let followers: Vec<u16> = run.ensemble.ids().filter(|id| *id != leader).collect();
    let ports = followers.iter().map(|id| run.ensemble.ports(*id).quorum);
    let other_programs: Vec<_> = ports.map(occupy).collect();
    run.attempt("kill leader");

    let has_given_up =
        |id: &&u16| run.ensemble.log(**id).contains("could not open its quorum port");
    wait_for(STARTUP_TIMEOUT, || followers.iter().find(has_given_up)).expect("a winner gives up");
    drop(other_programs);
    run.check("quorum-port", &mut Synchronizations::default());
}

#[test]
fn old_logs_are_left_out_of_a_recording() -> io::Result<()> {
    let run = Run::start(3, "10s", STARTUP_TIMEOUT);
    let (_, mut client) = run.connect_to_leader()?;
    client.pipeline(&[create("/large")])?;
    for len in [[1_000_000; 9].as_slice(), &[1]].concat() {
        client.pipeline(&[set_data("/large", len)])?;
    }
    // These servers start within the recording, and then at the beginning of the next one.
    run.lag(2)?;
    run.control.restart();
    run.lag(MANY_WRITES)?;
    run.orphan_a_proposal()?;
    assert_eq!(run.control.status()["recording"]["state"], "on");
    run.check("old-logs", &mut Synchronizations::default());
    Ok(())
}

/// Returns a request for one of a few znodes, so that clients conflict and watches fire.
fn random_request(prng: &mut Prng) -> Request {
    let path = prng.pick(&["/a", "/b", "/a/c"]);
    let len = prng.index(40);
    let delete = DeleteRequest { path: path.into(), version: -1 };
    match prng.below(10) {
        0 => create(path),
        1 => create_ephemeral(path),
        2 => Request::Delete(delete),
        3 => Request::Multi(vec![MultiOp::SetData(new_data("/b", len)), MultiOp::Delete(delete)]),
        4 => Request::Exists { path: path.into(), watch: true },
        5 => Request::GetData { path: path.into(), watch: true },
        6 => Request::GetChildren { path: "/".into(), watch: true },
        7 => Request::Sync { path: path.into() },
        _ => set_data(path, len),
    }
}

/// Sends random requests to random servers while `is_active` is set, until `is_done` is set.
fn generate_load(
    addresses: &[SocketAddr],
    timeouts: Timeouts,
    mut prng: Prng,
    is_active: &AtomicBool,
    is_done: &AtomicBool,
) {
    let (mut connection, mut session) = (None, Session::default());
    while !is_done.load(Ordering::Relaxed) {
        thread::sleep(Duration::from_millis(prng.below(60)));
        if !is_active.load(Ordering::Relaxed) {
            continue;
        }
        let requests: Vec<_> = (0..=prng.below(4)).map(|_| random_request(&mut prng)).collect();
        let reconnect = || RawSession::resume(prng.pick(addresses), session, timeouts);
        match connection.take().map_or_else(reconnect, Ok) {
            Ok(mut client) => {
                let result = client.pipeline(&requests);
                session = client.session;
                connection = result.inspect_err(assert_no_violation).ok().map(|()| client);
            }
            Err(error) if error.kind() == ErrorKind::NotFound => session = Session::default(),
            Err(error) => assert_no_violation(&error),
        }
    }
}

/// A fault explains a timeout or a closed connection, but not an invalid reply.
fn assert_no_violation(error: &io::Error) {
    assert_ne!(error.kind(), ErrorKind::InvalidData, "{error}");
}

/// Injects one random fault, or several that lead to a particular synchronization.
fn inject_fault(run: &Run, prng: &mut Prng, is_active: &AtomicBool) {
    let servers = run.ensemble.ids().count();
    let one = 1 + prng.index(servers);
    let other = 1 + (one + prng.index(servers - 1)) % servers;
    let target = prng.pick(&["leader".to_owned(), one.to_string()]);
    match prng.below(12) {
        0..3 => run.attempt(&format!("kill {target}")),
        3 => run.attempt(&format!("pause {target}")),
        4 => run.attempt(&format!("isolate {target}")),
        5 => run.attempt(&format!("partition {one}->{other}")),
        6 => run.attempt(&format!("{} set /a", prng.pick(&["lose-request", "lose-reply"]))),
        7..10 => run.attempt(prng.pick(&["start all", "start all", "resume all", "heal"])),
        choice => {
            is_active.store(false, Ordering::Relaxed);
            run.recover();
            // On a busy machine a timeout may interrupt these steps, which is just another fault.
            let result = match choice {
                10 => run.lag(prng.pick(&[2, MANY_WRITES, WRITES_FOR_SNAP])),
                _ => run.orphan_a_proposal(),
            };
            if let Err(error) = result {
                assert_no_violation(&error);
            }
            is_active.store(true, Ordering::Relaxed);
        }
    }
}

#[test]
fn random_runs_replay() {
    let number = |name| env::var(name).ok().map(|text| text.parse::<u64>().expect("a number"));
    let first = number("ZABLAB_FIRST_SEED").unwrap_or(0);
    let runs = number("ZABLAB_RECORDED_RUNS").unwrap_or(1);
    let mut counts = Synchronizations::default();
    for seed in first..first + runs {
        let mut prng = Prng::new(seed);
        let servers = [3, 3, 4, 5][seed as usize % 4];
        let run = Run::start(servers, "100ms", Duration::from_millis(400));
        let addresses: Vec<_> = run.ensemble.ids().map(|id| run.ensemble.address(id)).collect();
        let (is_active, is_done) = (AtomicBool::new(true), AtomicBool::new(false));
        thread::scope(|scope| {
            let _done = SetOnDrop(&is_done);
            for _ in 0..3 {
                let prng = Prng::new(prng.next_u64());
                scope.spawn(|| generate_load(&addresses, run.timeouts, prng, &is_active, &is_done));
            }
            for _ in 0..8 {
                thread::sleep(Duration::from_millis(prng.below(500)));
                inject_fault(&run, &mut prng, &is_active);
            }
        });
        run.check(&format!("random-{seed}"), &mut counts);
    }
    println!("{runs} runs: {counts:?}");
    assert!(runs < 50 || counts.has_every_kind(), "{counts:?}");
}
