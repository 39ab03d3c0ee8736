//! Tests that the quorum and election ports reject unauthenticated peers.

use std::io::{ErrorKind, Read, Write};

use zablab_core::types::ServerId;
use zablab_core::wire::election::InitialMessage;
use zablab_harness::{Ensemble, STARTUP_TIMEOUT, loopback, mode, open_socket};

use super::{jaas, sasl, stores, three_servers, tls};

/// A FOLLOWERINFO packet from server 1: type, zxid, server id and versions, and no identities.
const FOLLOWER_INFO: &[u8] = b"\0\0\0\x0b\0\0\0\0\0\0\0\0\0\0\0\x14\
    \0\0\0\0\0\0\0\x01\0\x01\0\0\0\0\0\0\0\0\0\0\xff\xff\xff\xff";
/// The length of the TLS alert that a TLS port sends in response to plaintext.
const ALERT_LEN: u64 = 7;

/// Returns true if the port responds to `said` with more than a TLS alert.
fn responds_to(port: u16, said: &[u8]) -> bool {
    let mut stream = open_socket(loopback(port), STARTUP_TIMEOUT).expect("server is listening");
    stream.write_all(said).expect("write succeeds");
    let mut answer = Vec::new();
    if let Err(error) = stream.take(ALERT_LEN + 1).read_to_end(&mut answer) {
        assert_eq!(error.kind(), ErrorKind::ConnectionReset);
    }
    answer.len() as u64 > ALERT_LEN
}

/// Starts servers 2 and 3, and returns whether the quorum and election ports respond to a peer that
/// presents only a server id.
fn probe_peer_ports(trio: &mut Ensemble, lines: &str) -> [bool; 2] {
    trio.spawn_with(3, lines);
    trio.serve_with(2, lines);
    let quorum = trio.ports(3).quorum;
    let election = trio.ports(2).election;
    // The initial message, followed by the length of a notification.
    let greeting = [&InitialMessage::Sid { sid: ServerId(3) }.encode()[..], b"\0\0\0\x28"].concat();
    [responds_to(quorum, FOLLOWER_INFO), responds_to(election, &greeting)]
}

/// Asserts that server 1 is rejected with each config, and that the leader logs the reason.
fn assert_rejected(trio: &mut Ensemble, attempts: [(String, &str); 2]) {
    for (lines, why) in attempts {
        trio.spawn_with(1, &lines);
        trio.wait_for_line(3, why);
        assert_eq!(mode(trio.port(1)), None, "{why}");
        assert_eq!(trio.metric(3, "zk_learners"), 1, "{why}");
    }
}

#[test]
fn unsecured_ports_accept_any_peer_with_server_id() {
    assert_eq!(probe_peer_ports(&mut three_servers(), ""), [true, true]);
}

#[test]
fn sasl_rejects_peer_without_valid_password() {
    let mut trio = three_servers();
    let lines = sasl(&trio);
    assert_eq!(probe_peer_ports(&mut trio, &lines), [false, false]);
    let wrong = (lines.clone() + &jaas(&trio, "wrong"), "incorrect username or password");
    assert_rejected(&mut trio, [(String::new(), "during the SASL handshake"), wrong]);
    trio.serve_with(1, &lines);
}

#[test]
fn tls_rejects_peer_without_trusted_certificate() {
    let mut trio = three_servers();
    assert_eq!(probe_peer_ports(&mut trio, &tls()), [false, false]);
    let untrusted = (tls() + &stores("openssl.p12", "members.jks"), "unknown issuer");
    let distrusting = (tls() + &stores("java8.jks", "root.pem"), "unknown CA");
    assert_rejected(&mut trio, [untrusted, distrusting]);
    trio.serve_with(1, &tls());
}
