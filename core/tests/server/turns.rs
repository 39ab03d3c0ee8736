//! Tests of the server-wide limits, which many connections share.

use std::collections::BTreeMap;

use zablab_core::config::{LoadControl, LoadLimits};
use zablab_core::limits::OUTSTANDING_BYTES_MAX;
use zablab_core::wire::client::MultiOp;

use super::*;

const LARGE: usize = 1_000_000;

/// A server whose disk syncs only on request, with the connections 1 to `count`.
struct Crowd {
    server: Server,
    last_write: Option<WriteSeq>,
    /// The number of replies on each connection, apart from the connect response.
    answered: BTreeMap<u64, usize>,
    closed: Vec<ConnId>,
}

impl Crowd {
    fn connect(count: u64) -> Crowd {
        Crowd::connect_with(count, LoadLimits::default())
    }

    fn connect_with(count: u64, limits: LoadLimits) -> Crowd {
        let load = LoadControl::Limited(limits);
        let server = Server::with_config(Config { max_client_cnxns: 0, load, ..Config::default() });
        let mut crowd =
            Crowd { server, last_write: None, answered: BTreeMap::new(), closed: Vec::new() };
        for conn in 1..=count {
            let request = connect_request(SessionId(0), None);
            let written = crowd.server.send_connect(ConnId(conn), &request);
            crowd.server.sync_disk(&written);
        }
        crowd
    }

    /// Sends `request` `times` times in one chunk.
    fn send(&mut self, conn: u64, request: &Request, times: usize) {
        let chunk = encode_request(Xid(1), request).repeat(times).into();
        self.handle(Input::Bytes { conn: ConnId(conn), chunk });
    }

    /// Completes the writes so far. Returns false if there were none.
    fn commit(&mut self) -> bool {
        let Some(through) = self.last_write.take() else { return false };
        self.handle(Input::Persisted { through });
        true
    }

    /// Handles an input. The clients read every reply at once.
    fn handle(&mut self, input: Input) {
        let mut inputs = vec![input];
        while let Some(input) = inputs.pop() {
            let mut receivers = Vec::new();
            for effect in self.server.handle_input(input) {
                match effect {
                    Effect::Persist { ticket, .. } => self.last_write = Some(ticket),
                    Effect::Disconnect { conn } => self.closed.push(conn),
                    Effect::Send { conn, .. } => {
                        *self.answered.entry(conn.0).or_default() += 1;
                        receivers.push(conn);
                    }
                    _ => {}
                }
            }
            receivers.dedup();
            inputs.extend(receivers.into_iter().map(|conn| Input::Drained { conn, through: !0 }));
        }
    }

    fn answered(&self, conn: u64) -> usize {
        self.answered.get(&conn).copied().unwrap_or(0)
    }

    fn pending_writes(&self) -> usize {
        self.server.endpoint.history().pending().len()
    }
}

fn write(size: usize) -> Request {
    let data = Some(Bytes::from(vec![7; size]));
    Request::SetData(SetDataRequest { path: "/".into(), data, version: -1 })
}

#[test]
fn quiet_client_is_served_at_the_limit() {
    let mut crowd = Crowd::connect(21);
    (1..=20).for_each(|conn| crowd.send(conn, &write(1), 2000));
    let pending = crowd.pending_writes();
    assert!((OUTSTANDING_LIMIT..=OUTSTANDING_LIMIT + 20).contains(&pending), "{pending}");

    crowd.send(21, &Request::Ping, 1);
    crowd.send(21, &exists(&format!("/{}", "long".repeat(10_000))), 1);
    assert_eq!(crowd.answered(21), 2);
    crowd.send(21, &write(1), 1);
    assert_eq!(crowd.pending_writes(), pending + 1);
}

/// Returns the most commits that any of three writes of a quiet client waits for, beside `busy`
/// connections that pipeline `load`.
fn longest_quiet_wait(busy: u64, load: &Request, quiet_write: &Request) -> usize {
    let quiet = busy + 1;
    let mut crowd = Crowd::connect(quiet);
    let times = (1 << 20) / encode_request(Xid(1), load).len().max(2000) + 3;
    (1..=busy).for_each(|conn| crowd.send(conn, load, times));
    // Until it has written, a busy connection looks like a quiet one.
    while (1..=busy).any(|conn| crowd.answered(conn) < 2) {
        crowd.commit();
    }

    let mut longest = 0;
    for written in 1..=3 {
        crowd.send(quiet, quiet_write, 1);
        let mut commits = 0;
        while crowd.answered(quiet) < written {
            assert!(crowd.commit());
            commits += 1;
        }
        longest = longest.max(commits);
    }
    assert!(crowd.commit(), "the busy connections have finished too early");
    longest
}

#[test]
fn quiet_write_does_not_wait_for_the_number_of_requests() {
    let Request::SetData(part) = write(3000) else { unreachable!() };
    let multi = Request::Multi(vec![MultiOp::SetData(part); 2]);
    for quiet_write in [write(5000), write(LARGE), multi] {
        assert_eq!(longest_quiet_wait(100, &write(1), &quiet_write), 1);
    }
}

#[test]
fn quiet_write_does_not_wait_for_other_large_writes() {
    for size in [5000, LARGE / 2] {
        assert!(longest_quiet_wait(60, &write(LARGE), &write(size)) <= 2, "{size} bytes");
    }
}

/// Connections that have written nothing keep arriving, and each outranks the one that has.
#[test]
fn new_connections_do_not_starve_a_busy_one() {
    let mut crowd = Crowd::connect(100);
    crowd.send(1, &write(LARGE), 1);
    crowd.commit();

    let mut newcomers = 2..=100;
    newcomers.by_ref().take(20).for_each(|conn| crowd.send(conn, &write(LARGE), 1));
    crowd.send(1, &write(LARGE), 1);
    for _ in 0..6 {
        newcomers.by_ref().take(10).for_each(|conn| crowd.send(conn, &write(LARGE), 1));
        crowd.commit();
    }
    assert_eq!(crowd.answered(1), 2);
}

#[test]
fn global_outstanding_limit_bounds_the_backlog() {
    for limit in [1, 7, 3000] {
        let mut crowd = Crowd::connect_with(2, LoadLimits::new(Some(limit as i64), None));
        (1..=2).for_each(|conn| crowd.send(conn, &write(1), 4000));
        assert_eq!(crowd.pending_writes(), limit + 2);

        while crowd.commit() {
            assert!(crowd.pending_writes() <= limit + 2);
        }
        assert_eq!(crowd.answered, BTreeMap::from([(1, 4000), (2, 4000)]));
    }
}

#[test]
fn busy_connections_get_equal_shares() {
    let mut crowd = Crowd::connect(40);
    (1..=40).for_each(|conn| crowd.send(conn, &write(1), 3000));
    crowd.commit();

    // The first connections filled the server while no other was waiting.
    crowd.answered.clear();
    for _ in 0..20 {
        crowd.commit();
        assert!(crowd.pending_writes() <= OUTSTANDING_LIMIT + 40);
    }
    let shares: Vec<usize> = (1..=40).map(|conn| crowd.answered(conn)).collect();
    let (least, most) = (shares.iter().min().expect("40"), shares.iter().max().expect("40"));
    assert!(*least > 0 && *most <= 2 * least, "{shares:?}");
}

#[test]
fn large_writes_take_turns_within_the_size_limit() {
    let mut crowd = Crowd::connect(40);
    (1..=40).for_each(|conn| crowd.send(conn, &write(LARGE), 1));
    loop {
        let backlog = crowd.pending_writes() * LARGE;
        assert!(backlog <= OUTSTANDING_BYTES_MAX as usize + LARGE, "{backlog} bytes");
        if !crowd.commit() {
            break;
        }
    }
    assert!((1..=40).all(|conn| crowd.answered(conn) == 1), "{:?}", crowd.answered);
}

/// Each of the many connections has only one write outstanding, and so never waits.
#[test]
fn small_writes_of_many_connections_do_not_keep_a_large_one_waiting() {
    let size = 4000;
    let many = OUTSTANDING_BYTES_MAX / size as u64 + 1;
    let mut crowd = Crowd::connect(many + 1);
    (1..=many).for_each(|conn| crowd.send(conn, &write(size), 1));
    crowd.send(many + 1, &write(LARGE), 1);
    assert_eq!(crowd.pending_writes() as u64, many + 1);
}

#[test]
fn closed_connections_keep_their_load_until_it_commits() {
    let mut crowd = Crowd::connect(12);
    (1..=12).for_each(|conn| crowd.send(conn, &write(LARGE), 1));
    let pending = crowd.pending_writes();
    (1..=11).for_each(|conn| crowd.handle(Input::ConnDown { conn: ConnId(conn) }));
    assert_eq!(crowd.pending_writes(), pending);

    while crowd.commit() {}
    assert_eq!(crowd.answered, BTreeMap::from([(12, 1)]));
}

/// The server does not read the pings of these connections, so it must not miss them.
#[test]
fn waiting_sessions_do_not_expire() {
    let mut crowd = Crowd::connect(20);
    (1..=20).for_each(|conn| crowd.send(conn, &write(LARGE), 6));
    for second in 1..60 {
        crowd.server.now.mono = MonoTime(second * 1_000_000);
        crowd.handle(Input::Tick);
    }

    while crowd.commit() {}
    assert_eq!(crowd.closed, []);
    assert!((1..=20).all(|conn| crowd.answered(conn) == 6), "{:?}", crowd.answered);
}
