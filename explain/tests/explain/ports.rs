//! Traffic on the wrong port is named, and causes no other finding.

use zablab_explain::Arg;

use crate::{explain, topics};

#[test]
fn clients_on_the_election_port_are_named_by_the_line_before() {
    let attempt = |host: &str, delay: &str| {
        format!(
            "10:00:00,100 [myid:1] INFO Received connection request from /{host}:41000\n\
             10:00:00,{delay} [myid:1] WARN Connection broken for id 193273528320, my id = 1\n"
        )
    };
    let log = [attempt("10.0.0.7", "101"), attempt("10.0.0.8", "102"), attempt("10.0.0.2", "900")];
    let report = explain(&[log.concat()]);

    assert_eq!(topics(&report), ["foreign-protocol.client 1"]);
    let hosts = Arg::List(vec!["10.0.0.7".into(), "10.0.0.8".into()]);
    assert_eq!(report.summary.findings[0].args["senders"], hosts);
}

#[test]
fn swapped_ports_account_for_the_failed_connections() {
    let sender = "[myid:2] INFO Notification time out: 400
        [myid:2] WARN Cannot open channel to 1 at election address zk1:2888
        java.net.ConnectException: Connection refused
        [myid:2] INFO Have smaller server identifier, so dropping the connection: (3, 2)
        [myid:2] INFO Notification time out: 800
        [myid:2] INFO Have smaller server identifier, so dropping the connection: (3, 2)";
    let follower = "[myid:1] INFO My election bind port: zk1:3888";
    let leader =
        "[myid:3] ERROR [LearnerHandler-/10.0.0.2:37630] Unexpected exception in LearnerHandler:
        java.io.IOException: Unreasonable length = 842674744
        at org.apache.zookeeper.data.Id.deserialize(Id.java:62)";
    assert!(topics(&explain(&[sender, follower])).contains(&"no-callback 3".into()));

    let report = explain(&[sender, follower, leader]);
    assert_eq!(topics(&report), ["no-quorum 2", "foreign-protocol.swapped 3"]);
    assert_eq!(report.summary.findings[1].args["senders"], Arg::List(vec!["10.0.0.2".into()]));
}
