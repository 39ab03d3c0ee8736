//! Crash tests: no acknowledged write is lost, and a restarted server catches up.

use std::process::Stdio;
use std::sync::mpsc::Receiver;
use std::time::Duration;

use zablab_harness::{ChildProcess, Ensemble, Fault};

use super::clients::kazoo;
use super::commands;

const NUMBERS: usize = 1000;
const TIMEOUT: Duration = Duration::from_secs(180);
/// The maximum time between two acknowledgements, including an election.
const ACK_TIMEOUT: Duration = Duration::from_secs(60);

/// A client that writes a sequence of numbers and counts the acknowledgements.
pub struct Writer {
    client: ChildProcess,
    lines: Receiver<String>,
    count: usize,
    acknowledged: usize,
}

impl Writer {
    /// Starts writing the numbers from 1 to `count`.
    pub fn start(hosts: &str, count: usize) -> Writer {
        let mut command = commands::python("write_numbers.py");
        command.args([hosts, &count.to_string()]);
        let mut client = ChildProcess::start(command.stdout(Stdio::piped()));
        Writer { lines: client.lines(), client, count, acknowledged: 0 }
    }

    /// Waits until `count` writes have been acknowledged.
    pub fn until_acknowledged(&mut self, count: usize) {
        while self.acknowledged < count {
            let line = self.lines.recv_timeout(ACK_TIMEOUT);
            let line = line.unwrap_or_else(|error| {
                panic!("after {} acknowledgements: {error}", self.acknowledged)
            });
            assert!(line.starts_with("ack "), "{line}");
            self.acknowledged += 1;
        }
    }

    /// Waits until all writes have been acknowledged.
    pub fn finish(mut self) {
        self.until_acknowledged(self.count);
        self.client.finish(TIMEOUT);
    }
}

/// Asserts that every server in `hosts` has all `count` numbers.
pub fn check_numbers(hosts: &str, count: usize) {
    kazoo("check_numbers.py", &[hosts, &count.to_string()], TIMEOUT);
}

/// The client reconnects automatically. Every acknowledged number must be on the surviving servers,
/// on the restarted leader, and on all servers after a full restart.
#[test]
fn acknowledged_writes_survive_kill_9_of_the_leader_and_of_all() {
    let mut ensemble = Ensemble::start(3);
    let mut writer = Writer::start(&ensemble.all_hosts(), NUMBERS);
    writer.until_acknowledged(NUMBERS / 3);
    let leader = ensemble.leader();
    ensemble.crash(leader);
    writer.finish();
    let alive: Vec<u16> = ensemble.ids().filter(|id| *id != leader).collect();
    check_numbers(&ensemble.hosts(alive), NUMBERS);
    ensemble.serve(leader);
    check_numbers(&ensemble.all_hosts(), NUMBERS);

    for id in ensemble.ids() {
        ensemble.crash(id);
    }
    ensemble.start_up(&[]);
    check_numbers(&ensemble.all_hosts(), NUMBERS);
}

#[test]
fn wiped_follower_recovers_through_snap() {
    let mut ensemble = Ensemble::start(3);
    Writer::start(&ensemble.all_hosts(), NUMBERS).finish();
    let follower = ensemble.follower();
    ensemble.crash(follower);
    ensemble.inject(Fault::Wipe, &[follower]);
    let leader = ensemble.leader();
    let before = ensemble.metric(leader, "zk_snap_count");
    ensemble.serve(follower);
    assert_eq!(ensemble.metric(leader, "zk_snap_count"), before + 1);
    check_numbers(&ensemble.hosts([follower]), NUMBERS);
}
