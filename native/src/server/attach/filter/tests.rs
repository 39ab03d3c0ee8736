use zablab_core::types::Zxid;

use super::FilterStep::{Announce, Close, Deliver, LoseReply, LoseRequest};
use super::*;

const SESSION: i64 = 7;

fn connect() -> Bytes {
    connect_with_version(0)
}

/// Like go-zookeeper before its first reply, this request has no zxid and no read-only flag.
fn connect_with_version(protocol_version: i32) -> Bytes {
    let request = ConnectRequest {
        protocol_version,
        last_zxid_seen: Zxid::ZERO,
        timeout_ms: 1000,
        session: SessionId(SESSION),
        password: None,
        read_only: None,
    };
    request.encode()
}

fn connect_response() -> Message {
    let response = ConnectResponse {
        protocol_version: 0,
        timeout_ms: 1000,
        session: SessionId(SESSION),
        password: None,
        read_only: None,
    };
    response.encode().into()
}

fn policy() -> Policy {
    Policy { patterns: vec![Pattern::new("sync", "/a").expect("valid")], ..Policy::default() }
}

fn sync(xid: i32, path: &str) -> Bytes {
    encode_request(Xid(xid), &Request::Sync { path: path.into() })
}

fn announce(path: &str, is_held: bool) -> FilterStep {
    let request = RequestSummary::new(&Request::Sync { path: path.into() }).expect("it has a path");
    Announce(Arrival { session: Some(SESSION), timeout_ms: 1000, request, is_held, traffic: None })
}

fn join(frames: &[Bytes]) -> Bytes {
    frames.concat().into()
}

/// Returns a filter that holds request 2, which request 3 follows.
fn asking() -> Filter {
    let mut filter = Filter::new(100);
    let input = join(&[connect(), sync(1, "/b"), sync(2, "/a"), sync(3, "/a")]);
    let before = Deliver(join(&[connect(), sync(1, "/b")]));
    let expected = [announce("/b", false), announce("/a", true), before];
    assert_eq!(filter.receive(input, &policy()), expected);
    filter.send(&connect_response(), &policy());
    filter
}

#[test]
fn only_the_connections_of_up_escape_the_faults() {
    let policy =
        Policy { isolated: vec![SESSION], logs_traffic: true, holds_all: true, ..policy() };
    let close = encode_request(Xid(1), &Request::CloseSession);
    let own = join(&[connect_with_version(UP_PROTOCOL_VERSION), close.clone()]);
    assert_eq!(Filter::new(100).receive(own.clone(), &policy), [Deliver(own)]);
    assert_eq!(Filter::new(100).receive(join(&[connect(), close]), &policy), []);
}

#[test]
fn logging_alone_holds_no_request() {
    let policy = Policy { logs_traffic: true, ..Policy::default() };
    let input = join(&[connect(), sync(1, "/a"), sync(2, "/b")]);
    let steps = Filter::new(100).receive(input.clone(), &policy);
    let [Announce(_), Announce(_), Deliver(delivered)] = &steps[..] else { panic!("{steps:?}") };
    assert_eq!(*delivered, input);
}

#[test]
fn reconnection_can_be_held_and_lost() {
    let policy = Policy { logs_traffic: true, holds_all: true, ..policy() };
    let holding = || {
        let mut filter = Filter::new(100);
        let steps = filter.receive(connect(), &policy);
        let [Announce(arrival)] = &steps[..] else { panic!("{steps:?}") };
        assert_eq!((arrival.request.operation, arrival.is_held), (Operation::Reconnect, true));
        assert_eq!(filter.keep_alive(), []);
        filter
    };
    assert_eq!(holding().decide(Some(Loss::Request), &policy), [LoseRequest(connect()), Close]);

    let mut filter = holding();
    filter.decide(Some(Loss::Reply), &policy);
    assert_eq!(filter.send(&connect_response(), &policy), (SendVerdict::DropAndClose, None));
}

#[test]
fn finds_a_request_that_arrives_byte_by_byte() {
    let mut filter = Filter::new(100);
    let input = join(&[connect(), sync(1, "/a"), sync(2, "/b")]);
    let receive = |at| filter.receive(input.slice(at..=at), &policy());
    let steps: Vec<FilterStep> = (0..input.len()).flat_map(receive).collect();
    assert_eq!(steps, [Deliver(connect()), announce("/a", true)]);
    assert_eq!(filter.decide(None, &policy()), [Deliver(sync(1, "/a")), Deliver(sync(2, "/b"))]);
}

#[test]
fn lost_request_takes_later_requests_with_it() {
    let mut filter = asking();
    assert_eq!(filter.decide(Some(Loss::Request), &policy()), [LoseRequest(sync(2, "/a")), Close]);
    assert_eq!(filter.receive(sync(4, "/b"), &Policy::default()), [Close]);
}

#[test]
fn lost_reply_spares_earlier_replies_and_further_rules() {
    let mut filter = asking();
    let expected = [LoseReply(Xid(2)), Deliver(sync(2, "/a")), Deliver(sync(3, "/a"))];
    assert_eq!(filter.decide(Some(Loss::Reply), &policy()), expected);
    // A reply starts with its length and xid, as a request does.
    let verdicts = [1, -1, 2, 3].map(|xid| filter.send(&sync(xid, "/a").into(), &policy()).0);
    let expected =
        [SendVerdict::Send, SendVerdict::Send, SendVerdict::DropAndClose, SendVerdict::Drop];
    assert_eq!(verdicts, expected);
}

#[test]
fn no_message_passes_a_delayed_one() {
    let output = [1, XID_EVENT.0, 2, XID_PING.0, XID_EVENT.0, 3].map(|xid| sync(xid, "/a"));
    for (message, passing) in [(DelayedMessage::Notification, 1), (DelayedMessage::Reply, 2)] {
        let mut filter = asking();
        filter.delay_output(DelayStart { rule: 0, message: Some(message) });
        filter.decide(None, &policy());
        let mut sent = output.to_vec();
        sent.retain(|it| filter.send(&it.clone().into(), &policy()).0 == SendVerdict::Send);
        assert_eq!(sent.len(), passing);
        filter.delay_output(DelayStart { rule: 0, message: None });
        sent.extend(filter.release_output().into_iter().map(Message::into_bytes));
        assert_eq!(sent, output);
        assert_eq!(filter.send(&output[1].clone().into(), &policy()).0, SendVerdict::Send);
    }
}

#[test]
fn end_of_one_delay_leaves_the_messages_of_another() {
    let output = [XID_EVENT.0, 2, 3].map(|xid| sync(xid, "/a"));
    for (first, last, released) in [(1, 0, 0), (0, 1, 1)] {
        let mut filter = asking();
        filter.delay_output(DelayStart { rule: 0, message: Some(DelayedMessage::Notification) });
        filter.delay_output(DelayStart { rule: 1, message: Some(DelayedMessage::Reply) });
        filter.decide(None, &policy());
        for message in &output {
            filter.send(&message.clone().into(), &policy());
        }

        let mut release = |rule| {
            filter.delay_output(DelayStart { rule, message: None });
            Vec::from_iter(filter.release_output().into_iter().map(Message::into_bytes))
        };
        assert_eq!(release(first), output[..released]);
        assert_eq!(release(last), output[released..]);
    }
}

#[test]
fn held_requests_precede_the_end_of_the_connection() {
    let mut filter = asking();
    assert!(filter.defers_close());
    assert_eq!(filter.decide(None, &policy()), [Deliver(sync(2, "/a")), announce("/a", true)]);
    assert_eq!(filter.decide(None, &policy()), [Deliver(sync(3, "/a")), Close]);
}

#[test]
fn held_session_stays_alive_with_or_without_its_own_pings() {
    let mut filter = asking();
    filter.decide(None, &policy());
    assert_eq!(filter.receive(ping(), &policy()), [Deliver(ping())]);
    assert_eq!(filter.keep_alive(), []);
    assert_eq!(filter.keep_alive(), [Deliver(ping())]);
    assert_eq!(filter.decide(None, &policy()), [Deliver(sync(3, "/a"))]);
    assert_eq!(filter.keep_alive(), []);
}

#[test]
fn isolation_drops_old_and_new_connections_until_it_ends() {
    let isolating = Policy { isolated: vec![SESSION], ..policy() };
    let mut old = asking();
    let mut new = Filter::new(100);
    assert_eq!(old.apply(&isolating), []);
    assert_eq!(old.decide(None, &isolating), []);
    assert_eq!(new.receive(connect(), &isolating), []);
    for mut filter in [old, new] {
        assert_eq!(filter.receive(ping(), &isolating), []);
        assert_eq!(filter.send(&sync(1, "/b").into(), &isolating).0, SendVerdict::Drop);
        assert_eq!(filter.apply(&policy()), [Close]);
    }
}

#[test]
fn passes_input_that_is_not_a_frame() {
    let too_long = join(&[connect(), Bytes::from_static(&[0, 0, 0, 101])]);
    for input in [Bytes::from_static(b"srvr"), too_long] {
        let mut filter = Filter::new(100);
        assert_eq!(filter.receive(input.clone(), &policy()), [Deliver(input)]);
        assert_eq!(filter.receive(sync(1, "/a"), &policy()), [Deliver(sync(1, "/a"))]);
    }
}
