//! Tests of listen addresses and connection limits.

use std::net::{TcpListener, TcpStream};
use std::time::Duration;

use zablab_harness::{Periodic, STARTUP_TIMEOUT, mode, wait_for};

use super::{IDS, three_servers};

/// Acts as another program, which closes every connection to its port. Dropping it frees the port.
pub fn occupy(port: u16) -> Periodic {
    let listener = TcpListener::bind(("127.0.0.1", port)).expect("port is free");
    listener.set_nonblocking(true).expect("the socket is open");
    Periodic::start(Duration::from_millis(10), move || drop(listener.accept()))
}

#[test]
fn a_winner_without_its_quorum_port_returns_to_looking_and_leads_once_it_is_free() {
    let mut trio = three_servers();
    trio.start_in_order("");
    // With equal logs, server 2 wins the next election.
    trio.write(3, 1);
    trio.assert_all_replicated();
    let other_program = occupy(trio.ports(2).quorum);
    trio.crash(3);
    trio.wait_for_line(2, "(Quorum port): Address already in use");
    trio.wait_for_line(2, "no longer Leading: this server could not open its quorum port");

    drop(other_program);
    trio.write(trio.wait_until_all_serve(), 1);
    trio.assert_all_replicated();
}

#[test]
fn a_server_whose_quorum_port_is_in_use_starts_and_follows() {
    // Server 3 wins every election that it takes part in. The other two must agree while it is
    // LEADING, and a failed attempt leaves server 2 without a follower for `initLimit`.
    let short_attempts = "initLimit=5\n";
    let mut trio = three_servers();
    let _other_program = occupy(trio.ports(3).quorum);
    trio.spawn_with(3, short_attempts);
    trio.wait_for_line(3, "is in use; this server cannot lead on it");
    trio.spawn_with(2, short_attempts);
    trio.wait_for_line(3, "no longer Leading: this server could not open its quorum port");

    trio.serve_with(1, short_attempts);
    assert_ne!(trio.wait_until_all_serve(), 3);
    trio.write(3, 1);
    trio.assert_all_replicated();
}

#[test]
fn the_only_voter_leads_without_its_quorum_port() {
    let mut trio = three_servers();
    let other_program = occupy(trio.ports(1).quorum);
    trio.configure_members(1, &[1], "standaloneEnabled=false\n");
    trio.spawn(1);
    trio.wait_for_mode(1, "leader");
    trio.write(1, 1);

    drop(other_program);
    trio.wait_for_line(1, "(Quorum port), bound to");
}

#[test]
fn one_free_election_address_suffices() {
    let mut trio = three_servers();
    let _other_program = occupy(trio.ports(3).election);
    let lines = trio.line(3, &["127.0.0.2", "127.0.0.1"]) + "multiAddress.enabled=true\n";
    trio.spawn_with(3, &lines);
    trio.serve_with(2, &lines);
    assert_eq!(trio.wait_until_all_serve(), 3);
}

#[test]
fn listen_on_all_ips_accepts_any_own_address() {
    let mut trio = three_servers();
    for id in [2, 3] {
        trio.spawn_with(id, &(trio.line(id, &["127.0.1.1"]) + "quorumListenOnAllIPs=true\n"));
    }
    assert_eq!(trio.wait_until_all_serve(), 3);
}

#[test]
fn multi_address_uses_reachable_address() {
    let mut trio = three_servers();
    // No server listens on the first advertised network. Each listens on one that the others do not
    // know.
    let others = IDS.map(|id| trio.line(id, &["127.0.0.2", "127.0.0.4"])).concat();
    for id in IDS {
        let own = trio.line(id, &["127.0.0.3", "127.0.0.4"]);
        trio.spawn_with(id, &format!("multiAddress.enabled=true\n{others}{own}"));
    }
    trio.write(trio.wait_until_all_serve(), 1);
    trio.assert_all_replicated();
}

#[test]
fn election_port_bind_retry_zero_retries_forever() {
    let mut trio = three_servers();
    let taken = TcpListener::bind(("127.0.0.1", trio.ports(2).election)).expect("port is free");
    trio.spawn_with(2, "electionPortBindRetry=0\n");
    // The server logs this message when it exceeds the default number of retries.
    trio.wait_for_line(2, "; retrying");
    drop(taken);
    trio.serve_with(3, "");
}

#[test]
fn enforces_max_cnxns() {
    let mut trio = three_servers();
    trio.spawn_with(3, "maxCnxns=2\nnio.sessionlessCnxnTimeout=600000\n");
    trio.spawn_with(2, "");
    let port = trio.port(3);
    wait_for(STARTUP_TIMEOUT, || trio.mode(2)).expect("two servers should form a quorum");
    let [first, _second] = [(); 2].map(|()| TcpStream::connect(("127.0.0.1", port)));
    assert_eq!(mode(port), None);
    drop(first);
    assert_eq!(trio.wait_until_all_serve(), 3);
}
