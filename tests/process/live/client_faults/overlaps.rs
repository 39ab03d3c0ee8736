//! Tests that the end of one fault does not undo another.

use serde_json::{Value, json};
use zablab_core::wire::client::XID_PING;
use zablab_harness::requests::create;
use zablab_harness::{RawSession, STARTUP_TIMEOUT, wait_until};

use super::Fixture;

/// Ends a test scope, which returns only after the rules that fired in it have ended.
fn restore(ensemble: &Fixture, test: &Value) {
    let (code, outcome) = ensemble.control.request("POST /live/test/restore", &test.to_string());
    assert_eq!(code, 200, "{outcome}");
}

fn begin(ensemble: &Fixture) -> Value {
    json!({ "test": ensemble.control.request("POST /live/test/begin", "").1["test"] })
}

fn blocked(ensemble: &Fixture) -> usize {
    ensemble.control.status()["blocked"].as_array().expect("a list of links").len()
}

/// An ensemble with a writer on the leader and a reader on a follower.
struct Lagging {
    ensemble: Fixture,
    writer: RawSession,
    reader: RawSession,
    /// The link between their servers, as an action names it.
    link: String,
}

impl Lagging {
    fn start() -> Lagging {
        let ensemble = Fixture::start(3, &[]);
        let leader = usize::from(ensemble.control.leader());
        let follower = leader % 3 + 1;
        let [writer, reader] = [leader, follower].map(|id| ensemble.connect(id));
        Lagging { ensemble, writer, reader, link: format!("{leader} from {follower}") }
    }

    /// Makes the reader's server lag from the creation of `path` on.
    fn lag(&mut self, path: &str) {
        self.ensemble.control.perform(&format!("lag {} at create {path}", self.reader.session.id));
        assert_eq!(self.writer.succeeds(&create(path)), Some(true));
    }

    /// Waits until the recording shows the end of `count` lags, and all their rules have ended.
    fn wait_for_lags(&self, count: usize) {
        let ended = || {
            let markers = self.ensemble.markers();
            markers.iter().filter(|(_, _, text)| text.contains("catches up")).count() == count
        };
        assert!(wait_until(STARTUP_TIMEOUT, ended), "the lags end");
        // Actions run in turn, so this one follows the end of the lag.
        self.ensemble.control.perform("sessions");
    }
}

#[test]
fn partition_outlasts_lags_and_a_heal_between_them() {
    let mut test = Lagging::start();
    test.lag("/first");
    test.lag("/second");
    for action in ["partition", "heal", "partition"] {
        test.ensemble.control.perform(&format!("{action} {}", test.link));
    }

    test.wait_for_lags(2);
    assert_eq!(blocked(&test.ensemble), 2);
    test.ensemble.control.perform("heal");
    assert_eq!(blocked(&test.ensemble), 0);
}

#[test]
fn scope_undoes_its_partition_of_a_link_that_lagged_at_its_start() {
    let mut test = Lagging::start();
    test.lag("/a");
    let scope = begin(&test.ensemble);
    test.ensemble.control.perform(&format!("partition {}", test.link));
    restore(&test.ensemble, &scope);

    assert!(wait_until(STARTUP_TIMEOUT, || blocked(&test.ensemble) == 0), "all links are healed");
}

#[test]
fn isolation_outlasts_rules_and_scopes_for_the_same_session() {
    for fault in ["isolate", "expire"] {
        let ensemble = Fixture::start(1, &["--tick-time", "250ms"]);
        let target = ensemble.connect(1);
        let mut sender = ensemble.connect(1);
        let id = target.session.id;
        ensemble.control.perform(&format!("isolate {id}"));

        let scope = begin(&ensemble);
        ensemble.control.perform(&format!("{fault} {id} at create /a"));
        sender.send(&create("/a")).expect("write failed");
        // The server answers pings on behalf of a held request.
        while sender.next_header().expect("the connection stays open").xid == XID_PING {}
        restore(&ensemble, &scope);
        assert_eq!(ensemble.control.status()["isolated"], json!([id.to_string()]), "{fault}");
    }
}

#[test]
fn end_of_an_outage_leaves_killed_and_paused_servers_alone() {
    let ensemble = Fixture::start(3, &["--tick-time", "200ms"]);
    let leader = ensemble.control.leader();
    let paused = leader % 3 + 1;
    let other = paused % 3 + 1;
    let mut client = ensemble.connect(leader.into());
    ensemble.control.perform(&format!("pause {paused}"));
    ensemble.control.perform("outage at create /a");
    assert_eq!(client.succeeds(&create("/a")), None);

    ensemble.control.wait_for_server(other, "/process", "down");
    ensemble.control.perform(&format!("kill {leader}"));
    ensemble.control.wait_for_server(other, "/process", "running");
    let states = [leader, paused].map(|id| ensemble.control.server(id)["process"].clone());
    assert_eq!(states, ["down", "paused"]);
}
