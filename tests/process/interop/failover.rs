//! Tests that an interactive `zkCli.sh` session survives a leader failover.

use std::collections::VecDeque;
use std::io::pipe;
use std::sync::mpsc::Receiver;
use std::time::{Duration, Instant};

use zablab_harness::{ChildProcess, Ensemble, cli_command, finish, spawn_line_reader};

use super::commands;

/// The timeout for one command, long enough to cover an election.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(60);
/// A local command whose output marks the end of the previous command's output.
const MARKER_COMMAND: &str = "version";
const MARKER_OUTPUT: &str = "ZooKeeper CLI version: ";
/// The number of writes in flight when the leader is killed.
const BURST: usize = 40;

/// An interactive `zkCli.sh` process.
struct ZkCli {
    client: ChildProcess,
    lines: Receiver<String>,
    /// The watch events that the test has not consumed yet.
    events: VecDeque<String>,
}

impl ZkCli {
    fn start(hosts: &str) -> ZkCli {
        let (reader, writer) = pipe().expect("pipe is created");
        let mut command = commands::zk_cli();
        command.args(["-waitforconnection", "-server", hosts]);
        // Use one pipe so that errors stay in order with the other output.
        command.stderr(writer.try_clone().expect("pipe is cloned")).stdout(writer);
        let client = ChildProcess::start(&mut command);
        let lines = spawn_line_reader(reader);
        let mut client = ZkCli { client, lines, events: VecDeque::new() };
        client.run_command("sync /");
        client
    }

    fn send_line(&mut self, command: &str) {
        self.client.send(format!("{command}\n"));
    }

    /// Returns the next output line that is not a watch event.
    fn next(&mut self, end: Instant) -> Option<String> {
        loop {
            let left = end.saturating_duration_since(Instant::now());
            let line = self.lines.recv_timeout(left).ok()?;
            if line.starts_with("WatchedEvent ") {
                // Since 3.9, the event also includes the zxid of the change.
                let event = line.split(" zxid: ").next().unwrap_or_default();
                self.events.push_back(event.trim_end().to_owned());
            } else if !line.is_empty() && line != "WATCHER::" {
                return Some(line);
            }
        }
    }

    /// Returns the output up to the next marker.
    fn read_until_marker(&mut self) -> Vec<String> {
        let end = Instant::now() + COMMAND_TIMEOUT;
        let mut printed = Vec::new();
        loop {
            match self.next(end) {
                Some(line) if line.starts_with(MARKER_OUTPUT) => return printed,
                Some(line) => printed.push(line),
                None => panic!("timed out after {printed:#?} and {:#?}", self.events),
            }
        }
    }

    /// Runs `command` and returns its output.
    fn run_command(&mut self, command: &str) -> Vec<String> {
        self.send_line(command);
        self.send_line(MARKER_COMMAND);
        self.read_until_marker()
    }

    /// Asserts that `command` prints exactly `lines`.
    fn expect(&mut self, command: &str, lines: &[&str]) {
        assert_eq!(self.run_command(command), lines, "{command}");
    }

    /// Asserts that the output of `command` includes `lines` in order.
    fn expect_among(&mut self, command: &str, lines: &[&str]) {
        let printed = self.run_command(command);
        let mut rest = printed.iter();
        for line in lines {
            assert!(rest.any(|printed| printed == line), "{command}: no {line:?} in {printed:#?}");
        }
    }

    /// Asserts that `command` prints a list of exactly `names`, in any order.
    fn expect_list(&mut self, command: &str, names: &[&str]) {
        let printed = self.run_command(command);
        let list = printed.last().and_then(|list| list.strip_prefix('[')?.strip_suffix(']'));
        let list = list.unwrap_or_else(|| panic!("{command}: no list in {printed:#?}"));
        let mut found: Vec<&str> = list.split(", ").collect();
        found.sort_unstable();
        assert_eq!(found, names, "{command}");
    }

    /// Waits for `event`, discarding any earlier events.
    fn await_event(&mut self, event: &str) {
        let end = Instant::now() + COMMAND_TIMEOUT;
        let event = format!("WatchedEvent {event}");
        let mut missed = Vec::new();
        loop {
            match self.events.pop_front() {
                Some(found) if found == event => return,
                Some(other) => missed.push(other),
                None if Instant::now() > end => panic!("no {event} after {missed:#?}"),
                // Events are only collected while reading up to a marker.
                None => assert_eq!(self.run_command("printwatches"), ["printwatches is on"]),
            }
        }
    }

    fn quit(mut self) {
        self.send_line("quit");
        self.client.finish(COMMAND_TIMEOUT);
    }
}

/// Runs a command in a separate `zablab cli` session and returns its output.
fn run_in_other_session(ensemble: &Ensemble, words: &[&str]) -> String {
    let mut client = cli_command(&ensemble.all_hosts());
    finish(client.arg("--wait-for-connection").args(words), "", COMMAND_TIMEOUT)
}

#[test]
fn zk_cli_session_survives_leader_failover() {
    let mut ensemble = Ensemble::start(3);
    let mut client = ZkCli::start(&ensemble.all_hosts());
    client.expect("create /s", &["Created /s"]);
    client.expect("create /s/log", &["Created /s/log"]);
    client.expect("create -s -e /s/e- x", &["Created /s/e-0000000001"]);
    client.expect("create -e /s/eph mine", &["Created /s/eph"]);
    client.expect("create /s/eph/child x", &["Ephemerals cannot have children: /s/eph/child"]);
    client.expect("create /s/data one", &["Created /s/data"]);
    client.expect_list("ls /s", &["data", "e-0000000001", "eph", "log"]);
    client.expect("set -v 0 /s/data two", &[]);
    client.expect("set -v 0 /s/data three", &["version No is not valid : /s/data"]);
    client.expect_among("get -s /s/data", &["two", "dataVersion = 1", "dataLength = 3"]);
    client.expect_among("stat /s", &["cversion = 4", "ephemeralOwner = 0x0", "numChildren = 4"]);
    client.expect("create /s/gone", &["Created /s/gone"]);
    client.expect("delete -v 3 /s/gone", &["version No is not valid : /s/gone"]);
    client.expect("delete /s/gone", &[]);
    client.expect("get /s/gone", &["Node does not exist: /s/gone"]);
    client.expect("addauth digest bob:secret", &[]);
    client.expect_among("whoami", &["digest: bob", "ip: 127.0.0.1"]);
    client.expect("create /s/mine d auth::cdrwa", &["Created /s/mine"]);
    client.expect("setAcl /s/data world:anyone:rw", &[]);
    client.expect("getAcl /s/data", &["'world,'anyone", ": rw"]);
    client.expect("setquota -n 99 /s", &[]);
    client.expect_among("listquota /s", &["absolute path is /zookeeper/quota/s/zookeeper_limits"]);
    client.expect("sync /s", &["Sync is OK"]);
    client.expect_list("getEphemerals /s", &["/s/e-0000000001", "/s/eph"]);
    client.expect("getAllChildrenNumber /s", &["5"]);
    let configuration = client.run_command("config");
    assert_eq!(configuration.len(), 4, "three servers and a version: {configuration:#?}");
    client.expect("addWatch -m PERSISTENT /s/log", &[]);
    client.expect("get -w /s/data", &["two"]);
    client.expect("get -w /s/mine", &["d"]);
    client.expect("removewatches -d /s/mine", &[]);
    client.await_event("state:SyncConnected type:DataWatchRemoved path:/s/mine");

    // Send a burst of writes. Some get no reply because the leader is killed.
    let leader = ensemble.leader();
    for _ in 0..BURST {
        client.send_line("create -s /s/log/n- x");
    }
    client.send_line(MARKER_COMMAND);
    let end = Instant::now() + COMMAND_TIMEOUT;
    let first = client.next(end).expect("the first write is acknowledged");
    ensemble.crash(leader);
    let mut acknowledged = Vec::new();
    for line in [first].into_iter().chain(client.read_until_marker()) {
        match line.strip_prefix("Created /s/log/") {
            Some(name) => acknowledged.push(name.to_owned()),
            None => assert_eq!(line, "KeeperErrorCode = ConnectionLoss for /s/log/n-"),
        }
    }
    client.await_event("state:Disconnected type:None path:null");
    client.await_event("state:SyncConnected type:None path:null");
    let new_leader = ensemble.leader();
    assert_ne!(new_leader, leader);

    let kept = client.run_command("ls /s/log").pop().expect("a list is printed");
    for name in &acknowledged {
        assert!(kept.contains(name.as_str()), "{name} of {acknowledged:?} is not in {kept}");
    }
    client.expect_list("getEphemerals", &["/s/e-0000000001", "/s/eph"]);
    assert!(run_in_other_session(&ensemble, &["get", "/s/eph"]).contains("mine"));
    // The client resent its credentials to the new server.
    client.expect_among("whoami", &["digest: bob", "ip: 127.0.0.1"]);
    client.expect("get /s/mine", &["d"]);
    client.expect_among("listquota /s", &["absolute path is /zookeeper/quota/s/zookeeper_limits"]);
    // It also restored its one-time and persistent watches, but not the removed one.
    run_in_other_session(&ensemble, &["set", "/s/data", "three"]);
    client.await_event("state:SyncConnected type:NodeDataChanged path:/s/data");
    run_in_other_session(&ensemble, &["set", "/s/data", "four"]);
    for value in ["x", "y"] {
        run_in_other_session(&ensemble, &["set", "/s/log", value]);
        client.await_event("state:SyncConnected type:NodeDataChanged path:/s/log");
    }
    client.expect("set /s/mine e", &[]);
    client.expect("get /s/data", &["four"]);
    client.expect("sync /s", &["Sync is OK"]);
    assert!(client.events.is_empty(), "{:#?}", client.events);
    client.expect("removewatches -a /s/log", &[]);
    client.await_event("state:SyncConnected type:PersistentWatchRemoved path:/s/log");

    ensemble.serve(leader);
    client.expect("delquota /s", &[]);
    client.expect("create -e /s/late x", &["Created /s/late"]);
    client.expect("deleteall /s/log", &[]);
    client.expect_list("ls /s", &["data", "e-0000000001", "eph", "late", "mine"]);
    client.quit();
    assert_eq!(run_in_other_session(&ensemble, &["ls", "/s"]), "[data, mine]\n");
}
