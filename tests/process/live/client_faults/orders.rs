//! Checks, from what clients receive, that delays and lags keep ZooKeeper's ordering guarantees.

use std::thread;

use zablab_core::types::{Xid, Zxid};
use zablab_core::wire::client::{Request, Response, SetDataRequest, XID_EVENT};
use zablab_harness::RawSession;
use zablab_harness::requests::{create, create_ephemeral};

use super::Fixture;

fn get(path: &str) -> Request {
    Request::GetData { path: path.into(), watch: true }
}

fn set(path: &str) -> Request {
    Request::SetData(SetDataRequest { path: path.into(), data: None, version: -1 })
}

/// A session that uses one znode, and asserts the guarantees for each message that it receives.
struct Observer {
    client: RawSession,
    xid: i32,
    zxid: Zxid,
    version: i32,
    is_watching: bool,
}

impl Observer {
    fn new(client: RawSession) -> Observer {
        Observer { client, xid: 0, zxid: Zxid::ZERO, version: 0, is_watching: false }
    }

    /// Sends the requests at once, and returns the versions that its writes have created.
    fn pipeline(&mut self, requests: &[Request]) -> Vec<i32> {
        for request in requests {
            self.client.send(request).expect("write failed");
        }
        requests.iter().filter_map(|request| self.receive_reply(request)).collect()
    }

    fn receive_reply(&mut self, request: &Request) -> Option<i32> {
        let reply = self.client.receive().expect("a valid reply");
        let (header, body) = reply.expect("the connection stays open");
        if header.xid == XID_EVENT {
            assert!(self.is_watching, "a notification precedes the reply that set its watch");
            self.is_watching = false;
            return self.receive_reply(request);
        }
        self.xid += 1;
        assert_eq!((header.xid, header.err), (Xid(self.xid), 0), "replies are out of order");
        assert!(header.zxid >= self.zxid, "the session goes back in time");
        self.zxid = header.zxid;
        let (version, is_write) = match Response::decode(request.op(), body).expect("a result") {
            Response::Data { stat, .. } => (stat.version, false),
            Response::Stat(stat) => (stat.version, true),
            _ => return None,
        };
        assert!(version >= self.version + i32::from(is_write), "requests ran out of order");
        assert!(version == self.version || !self.is_watching, "data precedes its notification");
        (self.version, self.is_watching) = (version, !is_write);
        is_write.then_some(version)
    }
}

/// Creates a znode, and returns a session on a follower and one on the leader that watch it.
fn observers(ensemble: &Fixture, path: &str) -> [Observer; 2] {
    let leader = usize::from(ensemble.control.leader());
    let request = create(path);
    assert_eq!(ensemble.connect(leader).succeeds(&request), Some(true));
    [leader % 3 + 1, leader].map(|server| {
        let mut observer = Observer::new(ensemble.connect(server));
        observer.pipeline(&[get(path)]);
        observer
    })
}

#[test]
fn every_delay_at_every_request_keeps_the_guarantees() {
    let ensemble = Fixture::start(3, &[]);
    let [mut slow, mut fast] = observers(&ensemble, "/a");
    let slow_id = slow.client.session.id;
    let fast_id = fast.client.session.id;
    let requests = [get("/a"), set("/a"), get("/a"), set("/a"), get("/a")];
    let mut versions = Vec::new();
    for request in ["1st get", "1st set", "2nd get", "2nd set"] {
        for rule in [
            format!("delay-request {slow_id} {request} /a"),
            format!("delay-request {slow_id} {request} /a until {fast_id} set /a"),
            format!("delay-reply {slow_id} {request} /a"),
            format!("delay-event {slow_id} at {slow_id} {request} /a"),
            format!("lag {slow_id} at {fast_id} {request} /a"),
        ] {
            ensemble.control.perform(&rule);
            thread::scope(|scope| {
                let other = scope.spawn(|| slow.pipeline(&requests));
                versions.extend(fast.pipeline(&requests));
                versions.extend(other.join().expect(&rule));
            });
            slow.pipeline(&[Request::Sync { path: "/a".into() }, get("/a")]);
            assert_eq!(slow.version as usize, versions.len(), "{rule}: stale after sync");
        }
    }
    versions.sort_unstable();
    assert_eq!(versions, (1..=80).collect::<Vec<_>>());
    let is_delay = |kind| kind == zablab_sim::recorded::MarkerKind::Delay;
    assert_eq!(ensemble.markers().iter().filter(|it| is_delay(it.0)).count(), 16);
}

#[test]
fn session_survives_an_outage_that_exceeds_its_timeout() {
    let ensemble = Fixture::start(1, &["--tick-time", "200ms"]);
    let mut client = ensemble.connect(1);
    assert_eq!(client.succeeds(&create_ephemeral("/kept")), Some(true));
    ensemble.control.perform("outage at create /lost");
    assert_eq!(client.succeeds(&create_ephemeral("/lost")), None);
    ensemble.control.wait_for_server(1, "/process", "down");
    ensemble.control.wait_for_server(1, "/process", "running");
    ensemble.control.perform("wait");
    let mut client = ensemble.resume(1, client.session.id).expect("the session is alive");
    assert_eq!([client.exists("/kept", false), client.exists("/lost", false)], [true, false]);
}
