//! A client's log is joined with the servers' logs by session id.

use zablab_explain::{Arg, Finding, Report};

use crate::{explain, topics};

const EXPIRED: &str = "WARN Unable to reconnect to ZooKeeper service, session 0x1a has expired";

fn finding<'a>(report: &'a Report, topic: &str) -> &'a Finding {
    let found = report.summary.findings.iter().find(|it| it.topic == topic);
    found.unwrap_or_else(|| panic!("no {topic} in {:?}", topics(report)))
}

fn cited_files(report: &Report, finding: &Finding) -> Vec<usize> {
    let rows = finding.evidence.iter().filter_map(|it| report.explained_row(*it));
    let mut files: Vec<usize> = rows.map(|row| row.file).collect();
    files.sort_unstable();
    files
}

#[test]
fn an_expiry_cites_the_server_that_decided_it() {
    let server = "[myid:2] INFO Expiring session 0x1a, timeout of 4000ms exceeded";
    let report = explain(&[EXPIRED, server]);
    let expiry = finding(&report, "client-expired.confirmed");
    assert_eq!(cited_files(&report, expiry), [0, 1]);
    assert_eq!(expiry.args["other"], Arg::Text("S2".into()));
}

#[test]
fn another_session_is_not_joined() {
    let server = "[myid:2] INFO Expiring session 0x1b, timeout of 4000ms exceeded";
    let report = explain(&[EXPIRED, server]);
    assert_eq!(cited_files(&report, finding(&report, "client-expired")), [0]);
}

#[test]
fn the_servers_timeout_reveals_a_pause() {
    let client =
        "WARN Client session timed out, have not heard from server in 60000ms for sessionid 0x1a";
    let server = "INFO Expiring session 0x1a, timeout of 4000ms exceeded";
    assert_eq!(topics(&explain(&[client])), ["client-disconnected.silent"]);
    let report = explain(&[client, server]);
    assert_eq!(cited_files(&report, finding(&report, "client-paused")), [0, 1]);
}

#[test]
fn the_server_explains_a_closed_connection() {
    let client = "INFO Unable to read additional data from server sessionid 0x1a, likely server";
    let server = "WARN Close of session 0x1a\njava.io.IOException: Len error 2000000";
    let report = explain(&[client, server]);
    assert_eq!(cited_files(&report, finding(&report, "client-too-large.request")), [0, 1]);
}

#[test]
fn a_failure_names_the_server_of_its_attempt() {
    let report = explain(&["INFO Opening socket connection to server zk1/10.0.0.1:2181.\n\
        WARN Session 0x0 for server null, unexpected error\n\
        java.net.ConnectException: Connection refused"]);
    let refusal = finding(&report, "client-connect.refused");
    assert_eq!(refusal.args["address"], Arg::Text("zk1:2181".into()));
}

#[test]
fn a_line_gets_a_session_only_if_the_log_has_no_other() {
    let connected =
        |id| format!("INFO Session establishment complete on server a:1, sessionid = {id}\n");
    let session_of_loss = |log: String| {
        let report = explain(&[log + "INFO State change: SUSPENDED"]);
        finding(&report, "client-disconnected").args.get("session").cloned()
    };
    assert_eq!(session_of_loss(connected("0x1a")), Some(Arg::Text("0x1a".into())));
    assert_eq!(session_of_loss(connected("0x1a") + &connected("0x1b")), None);
}

#[test]
fn kazoo_reports_one_expiry_in_two_lines() {
    let report = explain(&["INFO Connecting to zk1(10.0.0.1):2181, use_ssl: False
        WARNING Session has expired
        INFO Zookeeper session closed, state: EXPIRED_SESSION"]);
    let expiry = finding(&report, "client-expired");
    assert_eq!((expiry.count, &expiry.args["address"]), (1, &Arg::Text("zk1:2181".into())));
}
