//! Tests for the W invariants, and for the state comparison of Z16.

use zablab_core::client::CallId;
use zablab_core::tree::Database;
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::client::{Request, Response};
use zablab_core::wire::records::Stat;

use super::{TestRun, after_one_write, z};
use crate::simulation::ids::ClientId;

const CLIENT: ClientId = ClientId(1);

impl TestRun {
    /// Simulates a read of `/a` that returns `set` as both the mzxid and the reply zxid.
    fn read(&mut self, call: u64, watch: bool, set: Zxid) {
        let request = Request::GetData { path: "/a".into(), watch };
        self.checker.on_client_call(CLIENT, CallId(call), &request);
        let stat = Stat { czxid: z(1, 1), mzxid: set, pzxid: z(1, 1), ..Stat::default() };
        self.finish_call(1, call, set, Response::Data { data: None, stat });
    }

    fn notify(&mut self, zxid: Zxid, watchers: &[u64]) {
        let watchers: Vec<CallId> = watchers.iter().copied().map(CallId).collect();
        self.next().on_client_event(CLIENT, &"/a".into(), Some(zxid), &watchers);
    }

    fn connected(&mut self) {
        self.next().on_client_connected(CLIENT, SessionId(5));
    }
}

#[test]
fn correct_watches_have_no_violations() {
    let mut run = TestRun::new();
    run.connected();
    run.read(1, true, z(1, 1));
    run.read(2, true, z(1, 1));
    run.notify(z(1, 3), &[1, 2]);
    run.read(3, true, z(1, 3));
    run.connected();
    run.notify(z(1, 5), &[3]);
    run.read(4, false, z(1, 4));
    run.read(5, false, z(1, 6));
    run.assert_violations(&[]);
}

#[test]
fn w1_detects_notification_after_reply() {
    let mut run = TestRun::new();
    run.connected();
    run.read(1, true, z(1, 1));
    run.checker.on_client_call(CLIENT, CallId(2), &Request::Sync { path: "/a".into() });
    run.finish_call(1, 2, z(1, 2), Response::Sync { path: "/a".into() });
    run.notify(z(1, 2), &[1]);
    run.assert_violations(&["W1"]);
}

#[test]
fn w1_w4_detect_missing_notification() {
    let mut run = TestRun::new();
    run.connected();
    run.read(1, true, z(1, 1));
    run.connected();
    run.read(2, false, z(1, 2));
    run.assert_violations(&["W1", "W4"]);
}

#[test]
fn w2_detects_reordered_notifications() {
    let mut run = TestRun::new();
    run.connected();
    run.read(1, true, z(1, 1));
    run.notify(z(1, 3), &[1]);
    run.notify(z(1, 2), &[]);
    run.assert_violations(&["W2"]);
}

#[test]
fn w3_detects_notification_for_seen_change() {
    let mut run = TestRun::new();
    run.connected();
    run.read(1, true, z(1, 2));
    run.connected();
    run.notify(z(1, 2), &[1]);
    run.assert_violations(&["W3"]);
}

#[test]
fn w3_detects_watch_firing_twice() {
    let mut run = TestRun::new();
    run.connected();
    run.read(1, true, z(1, 1));
    run.notify(z(1, 2), &[1]);
    run.notify(z(1, 3), &[1]);
    run.assert_violations(&["W3"]);
}

#[test]
fn z16_detects_diverged_replicas() {
    let mut run = after_one_write();
    let state = Database { last_zxid: z(1, 1), ..Database::initial() };
    let mut other = state.clone();
    other.sessions.insert(SessionId(5), 4000);
    run.next().on_state(ServerId(3), &state);
    run.next().on_state(ServerId(1), &other);
    run.next().on_state(ServerId(2), &other);
    run.assert_violations(&["Z16"]);
}
