//! Who has no credentials gets nothing from the ports between servers.

use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;

use zablab_core::types::ServerId;
use zablab_core::wire::election::InitialMessage;

use super::trio::Trio;
use super::{sasl, stores, tls};
use crate::processes::ensemble::SERVING_FOR;
use crate::processes::tools::mode;

/// FOLLOWERINFO of server 1: type, zxid, its number and versions, no identities.
const FOLLOWER_INFO: &[u8] = b"\0\0\0\x0b\0\0\0\0\0\0\0\0\0\0\0\x14\
    \0\0\0\0\0\0\0\x01\0\x01\0\0\0\0\0\0\0\0\0\0\xff\xff\xff\xff";
/// All that a port with TLS says to plain text.
const ALERT_LEN: u64 = 7;

/// Whether a port answers this with more than an alert.
fn answers(port: u16, said: &[u8]) -> bool {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).expect("it listens");
    stream.set_read_timeout(Some(SERVING_FOR)).expect("it is a socket");
    stream.write_all(said).expect("it is open");
    let mut answer = Vec::new();
    if let Err(error) = stream.take(ALERT_LEN + 1).read_to_end(&mut answer) {
        assert_eq!(error.kind(), ErrorKind::ConnectionReset);
    }
    answer.len() as u64 > ALERT_LEN
}

/// Starts 2 and 3; whether the quorum port and the election port answer who only names a number.
fn are_open(trio: &mut Trio, lines: &str) -> [bool; 2] {
    trio.spawn(3, lines);
    trio.serve(2, lines);
    let ([_, quorum, _], [_, _, election]) = (trio.ports(3), trio.ports(2));
    // Behind the greeting, the length of a notification.
    let greeting = [&InitialMessage::Sid { sid: ServerId(3) }.encode()[..], b"\0\0\0\x28"].concat();
    [answers(quorum, FOLLOWER_INFO), answers(election, &greeting)]
}

/// Server 1 is turned away with each of these, and the leader says why.
fn assert_kept_out(trio: &mut Trio, attempts: [(String, &str); 2]) {
    for (lines, why) in attempts {
        trio.spawn(1, &lines);
        trio.wait_for_line(3, why);
        assert_eq!(mode(trio.ports(1)[0]), None, "{why}");
        assert_eq!(trio.metric(3, "zk_learners"), 1, "{why}");
    }
}

#[test]
fn without_protection_a_number_is_enough() {
    assert_eq!(are_open(&mut Trio::new(), ""), [true, true]);
}

#[test]
fn sasl_keeps_out_who_has_no_password() {
    let mut trio = Trio::new();
    let lines = sasl(&trio);
    assert_eq!(are_open(&mut trio, &lines), [false, false]);
    let wrong = (lines.clone() + &trio.jaas("wrong"), "the user or the password is wrong");
    assert_kept_out(&mut trio, [(String::new(), "it hangs up before SASL is done"), wrong]);
    trio.serve(1, &lines);
}

#[test]
fn tls_keeps_out_who_has_no_certificate() {
    let mut trio = Trio::new();
    assert_eq!(are_open(&mut trio, &tls()), [false, false]);
    let untrusted = (tls() + &stores("openssl.p12", "members.jks"), "unknown issuer");
    let distrusting = (tls() + &stores("java8.jks", "root.pem"), "unknown CA");
    assert_kept_out(&mut trio, [untrusted, distrusting]);
    trio.serve(1, &tls());
}
