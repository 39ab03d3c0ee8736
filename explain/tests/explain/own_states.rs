//! What the reader concludes from the lines that only Zablab's server writes.

use zablab_explain::{Arg, Impact, Report};

use crate::{explain, topics};

const LOST: &str = "WARN no longer Following: the connection to the leader, server 3, was closed; \
    see that server's log";

/// A log that is written in the order of its times, which are milliseconds.
#[derive(Clone)]
struct Log(String);

impl AsRef<[u8]> for Log {
    fn as_ref(&self) -> &[u8] {
        self.0.as_bytes()
    }
}

impl Log {
    /// Returns the log of a server in an ensemble whose leader is server 3.
    fn serving(id: u32) -> Log {
        let own = "looking for a leader, round 1: this server votes for itself (epoch 0, zxid 0x0)";
        let mut log = Log(String::new()).start(0, id).line(0, &format!("INFO {own}"));
        for peer in (1..=3).filter(|peer| *peer != id) {
            let vote =
                format!("server {peer} (LOOKING, round 1) for server {peer} (epoch 0, zxid 0x0)");
            log = log.line(10, &format!("INFO notification from {vote}: recorded"));
        }
        log.join(200, id, 3, 1)
    }

    fn line(self, ms: u32, text: &str) -> Log {
        let time = format!("{:02}:{:02}.{:03}000", ms / 60_000, ms / 1000 % 60, ms % 1000);
        Log(format!("{}2031-01-02T03:{time}Z  {text}\n", self.0))
    }

    fn start(self, ms: u32, id: u32) -> Log {
        self.line(ms, "INFO starting zablab 1.0 with zoo.cfg")
            .line(ms, &format!("INFO this server's id is {id}"))
            .line(ms, "INFO role: Looking")
    }

    fn join(self, ms: u32, id: u32, leader: u32, epoch: u32) -> Log {
        let log = if id == leader {
            self.line(ms, &format!("INFO role: Leading, the leader is server {id}"))
                .line(ms, &format!("INFO established leadership in epoch {epoch}"))
        } else {
            self.line(ms, &format!("INFO role: Following, the leader is server {leader}"))
                .line(ms, &format!("INFO synchronized with the leader of epoch {epoch}, last"))
        };
        log.line(ms, "INFO phase: Broadcast")
    }

    /// Adds the start of an election, in which the ports of these servers refuse.
    fn look(self, ms: u32, refusing: &[u32]) -> Log {
        let mut log = self.line(ms, "INFO role: Looking");
        for id in refusing {
            let target = format!("server {id} at zoo{id}:3888 (Election port)");
            log = log.line(ms, &format!("WARN cannot connect to {target}: Connection refused"));
        }
        log
    }
}

/// Returns the topic of the worst incident's cause.
fn cause(report: &Report) -> Option<&'static str> {
    let index = report.summary.incidents[0].cause?;
    Some(report.summary.findings[index].topic)
}

fn headline(report: &Report) -> Vec<&str> {
    report.summary.headline.iter().map(|it| it.key.as_str()).collect()
}

fn names(ids: &[u32]) -> Arg {
    Arg::List(ids.iter().map(|id| format!("S{id}")).collect())
}

#[test]
fn a_leader_that_was_stopped_is_not_suspected_of_a_crash() {
    let follower = |id| Log::serving(id).line(9000, LOST).look(9001, &[3]).join(9300, id, 2, 2);
    let with_leader = |log: Log| explain(&[follower(1), follower(2), log.start(20_000, 3)]);

    // The leader closes its connections before it logs the stop.
    let stopped = with_leader(Log::serving(3).line(9005, "INFO stopped"));
    assert_eq!(cause(&stopped), Some("leader-stopped.clean"));
    assert_eq!(stopped.summary.incidents[0].advice[0].key, "finding.leader-stopped.clean.next");
    assert_eq!(cause(&with_leader(Log::serving(3))), Some("leader-stopped"));
}

#[test]
fn logs_that_end_with_a_stop_do_not_end_in_sync() {
    let report = explain(&[1, 2, 3].map(|id| Log::serving(id).line(9000, "INFO stopped")));
    assert_eq!(headline(&report), ["finding.headline.one", "finding.headline.stopped"]);
    assert_eq!(report.summary.headline[1].args["servers"], names(&[1, 2, 3]));
    assert!(report.summary.incidents.is_empty());
}

#[test]
fn only_zablab_can_log_a_clean_stop() {
    let report = explain(&["[myid:1] INFO LEADING\n2031-01-02 03:04:05,000 INFO stopped"]);
    assert_eq!(topics(&report), ["election.unknown 1"]);
}

#[test]
fn followers_that_were_down_explain_a_lost_quorum() {
    let leader = Log::serving(3)
        .line(9000, "WARN no longer Leading: no quorum responded within syncLimit=5")
        .look(9001, &[1, 2])
        .join(12_300, 3, 3, 2);
    let restart = |log: Log, id| log.start(12_000, id).join(12_300, id, 3, 2);

    for (last_line, expected) in [
        ("INFO snapshot of 0x7 took 1 ms", "port-refused.down"),
        ("INFO stopped", "port-refused.stopped"),
    ] {
        let follower = |id| restart(Log::serving(id).line(8000, last_line), id);
        let report = explain(&[follower(1), follower(2), leader.clone()]);
        assert_eq!(cause(&report), Some(expected));
        let mut effects = report.summary.incidents[0].effect.iter();
        let down = effects.find(|it| it.key == "finding.effect.down");
        assert_eq!(down.map(|it| &it.args["servers"]), Some(&names(&[1, 2])));
    }
}

#[test]
fn the_wait_of_an_empty_voter_is_the_cause_of_an_outage() {
    let wait = "WARN this server has no data, but another has, so it waits for server 1 before it";
    let reminder = "WARN no leader after 20 s; round 2: this server votes for server 3";
    let stopped = Log::serving(1).line(5000, "INFO stopped");
    let empty = Log::serving(2).line(8000, "INFO stopped").start(8500, 2).line(8800, wait);
    let leader = Log::serving(3)
        .line(9000, "WARN no longer Leading: no quorum responded within syncLimit=5")
        .look(9001, &[1]);

    let report = explain(&[stopped, empty.line(28_500, reminder), leader.line(29_000, reminder)]);
    assert_eq!(cause(&report), Some("empty-voter"));
}

#[test]
fn a_comparison_of_trees_is_no_lost_leader() {
    let again = "INFO no longer Following: connecting to the leader, server 3, again, to compare \
        its tree with this server's";
    let follower = Log::serving(1).line(9000, again).look(9000, &[]).join(9100, 1, 3, 1);
    let report = explain(&[follower, Log::serving(2), Log::serving(3)]);
    assert_eq!(cause(&report), Some("sync.compared"));
    assert_eq!(report.summary.incidents[0].severity, Impact::Recovered);
}

#[test]
fn an_election_port_on_loopback_is_found_without_a_warning() {
    let log = Log(String::new())
        .start(0, 1)
        .line(1, "INFO listening on zoo1:3888 (Election port), bound to 127.0.1.1:3888")
        .line(2, "WARN cannot connect to server 2 at zoo2:3888 (Election port): Connection refused")
        .line(5000, "WARN no leader after 5 s; round 1: this server votes for server 1");
    assert_eq!(cause(&explain(&[log])), Some("loopback"));
}
