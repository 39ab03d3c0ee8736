//! A follower's timeouts for a leader that it has just failed to reach.

use super::*;

const INIT_LIMIT_MS: u64 = 20_000;
const RETRY_MS: u64 = 500;

/// Server 1, with an election connection from server 3.
struct Follower {
    server: Server,
    election: ConnId,
    round: u64,
}

impl Follower {
    fn start() -> Follower {
        let (mut server, _) = Server::start(1);
        let election = server.accept_voter(3, "three");
        Follower { server, election, round: 0 }
    }

    /// Lets server 3 win the next round, and returns the connection that server 1 dials.
    fn follow(&mut self) -> ConnId {
        self.round += 1;
        self.receive_vote(PeerState::Looking);
        dialed(&self.server.wait_ms(200), PortKind::Quorum)[0].0
    }

    fn receive_vote(&mut self, state: PeerState) {
        let election_epoch = ElectionEpoch(self.round);
        let vote =
            Vote { leader: ServerId(3), zxid: Zxid::ZERO, election_epoch, peer_epoch: Epoch(0) };
        let notification = Notification::new(state, vote, Bytes::new());
        self.server.bytes(self.election, notification.encode());
    }

    /// Waits for the timeout of the current attempt, and returns its length in ms.
    fn time_out(&mut self) -> u64 {
        let waited_ms = self.next_timer_ms();
        self.server.wait_ms(waited_ms);
        assert_eq!(self.server.view().role, Role::Looking);
        waited_ms
    }

    fn next_timer_ms(&self) -> u64 {
        let deadline = self.server.endpoint.deadline().expect("a timer is set");
        (deadline.0 - self.server.now.mono.0) / 1000
    }

    /// Waits for the next resend of the vote, and returns whether it leaves out server 3.
    fn delays_vote(&mut self) -> bool {
        // The timer resends a vote only if the last one has left a queue, as on a new connection.
        self.election = self.server.accept_voter(3, "three");

        self.server.now.mono = self.server.now.mono.plus_ms(self.next_timer_ms());
        let mut traced = Output::new(true);
        self.server.endpoint.handle(self.server.now, Input::Tick, &mut traced);

        let mut events = traced.events.iter();
        !events.any(|event| matches!(event, Event::NotificationSent { to: ServerId(3), .. }))
    }
}

#[test]
fn retries_are_short_for_two_init_limits() {
    let mut follower = Follower::start();
    follower.follow();
    assert_eq!((follower.time_out(), follower.delays_vote()), (INIT_LIMIT_MS, false));
    follower.follow();
    assert_eq!((follower.time_out(), follower.delays_vote()), (RETRY_MS, true));

    follower.server.wait_ms(2 * INIT_LIMIT_MS);
    follower.follow();
    assert_eq!((follower.time_out(), follower.delays_vote()), (INIT_LIMIT_MS, false));
}

#[test]
fn a_retry_shortens_only_the_step_that_failed() {
    let mut follower = Follower::start();
    follower.follow();
    follower.time_out();

    // The port now accepts connections, but nothing answers.
    for expected_ms in [INIT_LIMIT_MS, RETRY_MS] {
        let conn = follower.follow();
        follower.server.open_connection(conn, PortKind::Quorum);
        assert_eq!((follower.time_out(), follower.delays_vote()), (expected_ms, true));
    }
}

#[test]
fn a_connection_that_closes_twice_delays_the_vote() {
    let mut follower = Follower::start();
    for is_retry in [false, true] {
        let conn = follower.follow();
        follower.server.open_connection(conn, PortKind::Quorum);
        follower.server.handle_input(Input::ConnDown { conn });
        assert_eq!(follower.delays_vote(), is_retry);
    }
}

#[test]
fn leaderinfo_ends_the_retries() {
    let mut follower = Follower::start();
    follower.follow();
    follower.time_out();

    let conn = follower.follow();
    follower.server.open_connection(conn, PortKind::Quorum);
    follower.server.begin_epoch(conn);
    follower.server.handle_input(Input::ConnDown { conn });
    assert!(!follower.delays_vote());
    follower.follow();
    assert_eq!(follower.time_out(), INIT_LIMIT_MS);
}

#[test]
fn a_reply_from_the_unreached_leader_delays_the_votes_for_two_seconds() {
    let mut follower = Follower::start();
    follower.follow();
    follower.time_out();
    follower.receive_vote(PeerState::Leading);

    // The vote is resent after 0.2, 0.6, 1.4 and 3 s.
    let delayed = [(); 4].map(|()| follower.delays_vote());
    assert_eq!(delayed, [true, true, true, false]);
}
