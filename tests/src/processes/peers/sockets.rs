//! Tests of listen addresses and connection limits.

use std::net::{TcpListener, TcpStream};

use super::trio::{IDS, ThreeServerEnsemble};
use crate::processes::ensemble::STARTUP_TIMEOUT;
use crate::processes::tools::{mode, wait_for};

#[test]
fn listen_on_all_ips_accepts_any_own_address() {
    let mut trio = ThreeServerEnsemble::new();
    for id in [2, 3] {
        trio.spawn(id, &(trio.line(id, &["127.0.1.1"]) + "quorumListenOnAllIPs=true\n"));
    }
    assert_eq!(trio.leader(), 3);
}

#[test]
fn multi_address_uses_reachable_address() {
    let mut trio = ThreeServerEnsemble::new();
    // No server listens on the first advertised network. Each listens on one that the others do not
    // know.
    let others = IDS.map(|id| trio.line(id, &["127.0.0.2", "127.0.0.4"])).concat();
    for id in IDS {
        let own = trio.line(id, &["127.0.0.3", "127.0.0.4"]);
        trio.spawn(id, &format!("multiAddress.enabled=true\n{others}{own}"));
    }
    trio.write(trio.leader(), 1);
    trio.assert_all_replicated();
}

#[test]
fn election_port_bind_retry_zero_retries_forever() {
    let mut trio = ThreeServerEnsemble::new();
    let taken = TcpListener::bind(("127.0.0.1", trio.ports(2)[2])).expect("port is free");
    trio.spawn(2, "electionPortBindRetry=0\n");
    // The server logs this message when it exceeds the default number of retries.
    trio.wait_for_line(2, "; retrying");
    drop(taken);
    trio.serve(3, "");
}

#[test]
fn enforces_max_cnxns() {
    let mut trio = ThreeServerEnsemble::new();
    trio.spawn(3, "maxCnxns=2\nnio.sessionlessCnxnTimeout=600000\n");
    trio.spawn(2, "");
    let ([port, ..], [other, ..]) = (trio.ports(3), trio.ports(2));
    wait_for(STARTUP_TIMEOUT, || mode(other)).expect("two servers should form a quorum");
    let [first, _second] = [(); 2].map(|()| TcpStream::connect(("127.0.0.1", port)));
    assert_eq!(mode(port), None);
    drop(first);
    assert_eq!(trio.leader(), 3);
}
