//! Reproduces on ZooKeeper the stalled election that decision 10 avoids.
//!
//! Every notification restarts ZooKeeper's resend timer. If the server with the worse vote resends
//! slightly more often, as it does with a faster clock, the better vote is never sent again.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

use bytes::Bytes;
use zablab_core::types::{ElectionEpoch, Epoch, ServerId, Zxid};
use zablab_core::wire::election::{Notification, PeerState, Vote};
use zablab_harness::{Fault, Ports, STARTUP_TIMEOUT, mode, read_frame, wait_for, wait_until};

use super::mixed_ensemble::mixed;

/// The resend intervals of servers 2 and 3. By default, both grow to 60 s. The difference only has
/// to exceed the scheduling delays of a busy machine.
const INTERVALS_MS: [u64; 2] = [4500, 6000];

/// Plays server 1: accepts an election connection, votes for `leader`, and waits until the peer
/// votes in the same round.
fn vote(listener: &TcpListener, leader: i64, round: u64) -> TcpStream {
    let (mut stream, _) = listener.accept().expect("ZooKeeper connects");
    stream.set_read_timeout(Some(STARTUP_TIMEOUT)).expect("a valid timeout");
    let (election_epoch, peer_epoch) = (ElectionEpoch(round), Epoch(0));
    let vote = Vote { leader: ServerId(leader), zxid: Zxid::ZERO, election_epoch, peer_epoch };
    let notification = Notification::new(PeerState::Looking, vote, Bytes::new());
    stream.write_all(&notification.encode()).expect("write succeeds");
    // The initial message has a version, an id and an address.
    stream.read_exact(&mut [0; 16]).expect("an initial message");
    let mut next_frame = || read_frame(&mut stream).expect("read failed").expect("a frame");
    next_frame();
    // The round follows the state, the candidate and the zxid.
    while next_frame()[20..28] != round.to_be_bytes() {}
    stream
}

#[test]
#[ignore = "tests only ZooKeeper, and depends on its timers"]
fn zookeeper_elects_no_leader_while_a_worse_vote_restarts_the_resend_timer() {
    let mut trio = mixed(&[2, 3]);
    let [two, three] = INTERVALS_MS.map(|ms| {
        format!(
            "initLimit=30\nfastleader.minNotificationInterval={ms}\n\
             fastleader.maxNotificationInterval={ms}\n"
        )
    });
    let Ports { client: client_port, quorum: quorum_port, .. } = trio.ports(2);
    let wait_until_two_leads = |leads: bool| {
        let is_so = || TcpStream::connect(("127.0.0.1", quorum_port)).is_ok() == leads;
        assert!(wait_until(STARTUP_TIMEOUT, is_so), "server 2 changes its role");
    };
    // Server 1 takes server 3 to round 2, elects server 2 in round 1, and crashes.
    let listener = TcpListener::bind(("127.0.0.1", trio.ports(1).election)).expect("port is free");
    trio.spawn_with(3, &three);
    let to_three = vote(&listener, 1, 2);
    trio.inject(Fault::Pause, &[3]);
    trio.spawn_with(2, &two);
    let to_two = vote(&listener, 2, 1);
    wait_until_two_leads(true);
    drop((listener, to_two, to_three));
    // Server 2 drops the better vote while it waits for followers, and then enters round 2.
    trio.inject(Fault::Resume, &[3]);
    wait_until_two_leads(false);
    let interval = Duration::from_millis(INTERVALS_MS[1]);
    assert_eq!(wait_for(10 * interval, || mode(client_port)), None, "the election has ended");
    // One interval without the worse vote is enough.
    trio.inject(Fault::Pause, &[2]);
    std::thread::sleep(2 * interval);
    trio.inject(Fault::Resume, &[2]);
    assert_eq!(trio.wait_until_all_serve(), 3);
}
