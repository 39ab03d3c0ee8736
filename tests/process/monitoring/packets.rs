//! Tests of the packet counters. The interop layer runs the same checks on ZooKeeper.

use std::io::Write;

use bytes::Bytes;
use zablab_core::types::SessionId;
use zablab_core::wire::client::{AuthRequest, Request};
use zablab_harness::requests::create;
use zablab_harness::{
    Ensemble, RawSession, STARTUP_TIMEOUT, Session, Standalone, Timeouts, four_letter, free_ports,
    open_socket, read_frame, wait_until,
};

use super::http::{PROMETHEUS, command, curl};

/// The settings for the checks. `envi` is not in the whitelist.
pub const SETTINGS: &str = "4lw.commands.whitelist=ruok,srvr,srst,crst,cons,stat,mntr,wchp\n";

#[test]
fn a_standalone_server_counts_words_and_frames() {
    let mut server = Ensemble::stopped(1, SETTINGS);
    server.start_all();
    check_words(&server);
    check_sessions(&server);
}

#[test]
fn the_packet_counters_restart_after_an_election() {
    check_election(&mut Ensemble::configured(3, SETTINGS));
}

#[test]
fn the_packet_counters_restart_in_read_only_mode() {
    check_read_only(&mut Ensemble::configured(
        3,
        &format!("{SETTINGS}readonlymode.enabled=true\n"),
    ));
}

#[test]
fn every_interface_reports_the_same_packet_counters() {
    let admin = free_ports(1);
    let metrics = free_ports(1);
    let server = Standalone::started(&format!(
        "{SETTINGS}admin.enableServer=true\nadmin.serverPort={admin}\n\
         {PROMETHEUS}metricsProvider.httpPort={metrics}\n"
    ));
    command(admin, "stat_reset");
    ask(server.port, "ruok");

    let mntr = ask(server.port, "mntr");
    assert!(mntr.contains("zk_packets_received\t2\n") && mntr.contains("zk_packets_sent\t1\n"));
    assert!(ask(server.port, "stat").contains("\nReceived: 3\nSent: 2\n"));

    // HTTP requests are not packets.
    let stats = &command(admin, "server_stats")["server_stats"];
    for fields in [stats, &command(admin, "monitor")] {
        assert!(fields["packets_received"] == 3 && fields["packets_sent"] == 3, "{fields}");
    }
    let (_, text) = curl(&format!("http://127.0.0.1:{metrics}/metrics"), &[]);
    assert!(
        text.contains("\npackets_received 3\n") && text.contains("\npackets_sent 3\n"),
        "{text}"
    );
}

/// Checks how a standalone server counts four-letter words.
pub fn check_words(server: &Ensemble) {
    let port = server.port(1);
    for word in ["ruok", "stat", "cons", "crst", "envi"] {
        assert_counts(port, word, (1, 1), || ask(port, word));
    }
    assert_counts(port, "an unknown word", (0, 0), || four_letter(port, "what"));

    let mut session = server.connect(1);
    session.succeeds(&watch(&format!("/{}", "锁".repeat(9000))));
    assert_connection(port, &session, "recved=2,sent=2");
    assert_counts(port, "a long response", (1, 2), || ask(port, "wchp"));
}

/// Checks how a standalone server counts the frames of sessions.
pub fn check_sessions(server: &Ensemble) {
    let port = server.port(1);
    let mut session = assert_counts(port, "connect", (1, 1), || server.connect(1));
    assert_counts(port, "ping", (1, 1), || session.expect_success(&Request::Ping));
    assert_counts(port, "auth", (1, 1), || session.expect_success(&auth("digest")));
    assert_counts(port, "a watch", (1, 1), || session.succeeds(&watch("/a")));
    assert_counts(port, "a notification", (1, 2), || session.call(&create("/a")).expect("a reply"));

    // `srst` has left the counters of the connection alone.
    assert_connection(port, &session, "recved=5,sent=6");
    ask(port, "crst");
    session.expect_success(&Request::Ping);
    assert_connection(port, &session, "recved=1,sent=1");
    assert_counts(port, "close", (1, 1), || session.expect_success(&Request::CloseSession));

    let expired = Session::with_id(SessionId(7));
    assert_counts(port, "an expired session", (1, 1), || {
        RawSession::resume(server.address(1), expired, Timeouts::DEFAULT).err().expect("a refusal")
    });

    let mut session = server.connect(1);
    assert_connection(port, &session, "recved=1,sent=1");
    assert_counts(port, "a failed auth", (1, 1), || session.succeeds(&auth("unknown")));

    assert_counts(port, "a malformed connect request", (1, 0), || {
        let mut stream = open_socket(server.address(1), STARTUP_TIMEOUT).expect("the port is open");
        stream.write_all(&[0, 0, 0, 1, 0]).expect("the server reads");
        assert!(!matches!(read_frame(&mut stream), Ok(Some(_))), "there is no response");
    });
}

/// Checks that the packets from before an election no longer count after it.
pub fn check_election(ensemble: &mut Ensemble) {
    let leader = ensemble.wait_until_all_serve();
    let others: Vec<u16> = ensemble.ids().filter(|id| *id != leader).collect();
    for &id in &others {
        let pings = vec![Request::Ping; 1000];
        ensemble.connect(id).pipeline(&pings).expect("the server replies");
        assert!(counters(ensemble.port(id)).0 > 1000);
    }

    ensemble.crash(leader);
    let new_leader = ensemble.leader_among(&others);
    for &id in &others {
        ensemble.wait_for_mode(id, if id == new_leader { "leader" } else { "follower" });
        let (received, sent) = counters(ensemble.port(id));
        assert!(received < 1000 && sent < 1000, "server {id}: {received}, {sent}");
    }
}

/// Checks that the packets of a follower no longer count once it serves without a leader.
fn check_read_only(ensemble: &mut Ensemble) {
    ensemble.wait_until_all_serve();
    let left = ensemble.follower();
    let port = ensemble.port(left);
    ensemble.connect(left).pipeline(&vec![Request::Ping; 1000]).expect("the server replies");
    assert!(counters(port).0 > 1000);

    let others: Vec<u16> = ensemble.ids().filter(|id| *id != left).collect();
    for id in others {
        ensemble.crash(id);
    }
    assert!(wait_until(STARTUP_TIMEOUT, || ask(port, "srvr").contains("Mode: read-only")));
    let (received, sent) = counters(port);
    assert!(received < 1000 && sent < 1000, "{received}, {sent}");
}

/// Asserts how many packets `action` makes the server receive and send, and returns its result.
#[track_caller]
fn assert_counts<T>(port: u16, name: &str, expected: (u64, u64), action: impl FnOnce() -> T) -> T {
    ask(port, "srst");
    let result = action();

    // ZooKeeper counts a reply after sending it. Each poll finds its own word counted, and the
    // response to the previous one.
    let mut polls = 0;
    let mut counted = (0, 0);
    let is_counted = wait_until(STARTUP_TIMEOUT, || {
        polls += 1;
        let (received, sent) = counters(port);
        counted = (received - polls, sent - polls);
        counted.1 >= expected.1
    });
    assert!(is_counted && counted == expected, "{name}: {counted:?}, expected {expected:?}");
    result
}

#[track_caller]
fn assert_connection(port: u16, session: &RawSession, expected: &str) {
    let own = format!(":{}[", session.stream.local_addr().expect("a local address").port());
    let is_listed =
        || ask(port, "cons").lines().any(|it| it.contains(&own) && it.contains(expected));
    assert!(wait_until(STARTUP_TIMEOUT, is_listed), "{expected}: {}", ask(port, "cons"));
}

/// Returns the packets received and sent, according to `srvr`.
fn counters(port: u16) -> (u64, u64) {
    let srvr = ask(port, "srvr");
    let field = |name: &str| srvr.lines().find_map(|line| line.strip_prefix(name)?.parse().ok());
    (field("Received: ").expect(&srvr), field("Sent: ").expect(&srvr))
}

fn ask(port: u16, word: &str) -> String {
    four_letter(port, word).expect("the server responds")
}

fn watch(path: &str) -> Request {
    Request::Exists { path: path.into(), watch: true }
}

fn auth(scheme: &str) -> Request {
    let auth = Some(Bytes::from_static(b"user:password"));
    Request::Auth(AuthRequest { scheme: scheme.into(), auth })
}
