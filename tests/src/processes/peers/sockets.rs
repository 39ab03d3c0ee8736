//! Where servers listen, and for how many.

use std::net::{TcpListener, TcpStream};

use super::trio::{IDS, Trio};
use crate::processes::ensemble::SERVING_FOR;
use crate::processes::tools::{mode, wait_for};

#[test]
fn servers_that_listen_on_all_addresses_may_know_themselves_by_any() {
    let mut trio = Trio::new();
    for id in [2, 3] {
        trio.spawn(id, &(trio.line(id, &["127.0.1.1"]) + "quorumListenOnAllIPs=true\n"));
    }
    assert_eq!(trio.leader(), 3);
}

#[test]
fn a_server_is_called_at_the_address_that_answers() {
    let mut trio = Trio::new();
    // Each has lost the first network, and listens in one that the others do not know.
    let others = IDS.map(|id| trio.line(id, &["127.0.0.2", "127.0.0.4"])).concat();
    for id in IDS {
        let own = trio.line(id, &["127.0.0.3", "127.0.0.4"]);
        trio.spawn(id, &format!("multiAddress.enabled=true\n{others}{own}"));
    }
    trio.write(trio.leader(), 1);
    trio.assert_agreed();
}

#[test]
fn the_election_port_is_tried_for_as_long_as_asked() {
    let mut trio = Trio::new();
    let taken = TcpListener::bind(("127.0.0.1", trio.ports(2)[2])).expect("it is free");
    trio.spawn(2, "electionPortBindRetry=0\n");
    // It says so when it would have given up by default.
    trio.wait_for_line(2, "it is tried again");
    drop(taken);
    trio.serve(3, "");
}

#[test]
fn a_client_port_takes_no_more_than_max_cnxns() {
    let mut trio = Trio::new();
    trio.spawn(3, "maxCnxns=2\nnio.sessionlessCnxnTimeout=600000\n");
    trio.spawn(2, "");
    let ([port, ..], [other, ..]) = (trio.ports(3), trio.ports(2));
    wait_for(SERVING_FOR, || mode(other)).expect("the two are a quorum");
    let [first, _second] = [(); 2].map(|()| TcpStream::connect(("127.0.0.1", port)));
    assert_eq!(mode(port), None);
    drop(first);
    assert_eq!(trio.leader(), 3);
}
