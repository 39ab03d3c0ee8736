//! The chart shows a quiet leader for as long as other logs show that it was followed.

use serde_json::Value;

use crate::explain;
use crate::pauses::{LEADS, own_log, successor};

const CLOSED: &str = "the connection to the leader, server 3, was closed; see that server's log";

/// Returns the bars of S3, each with the minute and second at which it ends.
fn bars(logs: &[String], incident: Option<usize>) -> Vec<String> {
    let report = explain(logs);
    let position = incident.map_or(0, |index| report.summary.incidents[index].position);
    let moment = serde_json::to_value(report.moment(position, incident)).expect("JSON");
    let describe = |span: &Value| {
        let end = span["to"]["time"].as_str().expect("a time");
        format!("{} until {}", span["role"].as_str().expect("a role"), &end[14..19])
    };
    let spans = moment["spans"].as_array().expect("spans").iter();
    spans.filter(|span| span["server"] == 3).map(describe).collect()
}

#[test]
fn a_leader_that_was_quiet_before_its_crash_is_in_the_chart() {
    let logs = [successor("30:00", CLOSED), own_log(3, &LEADS)];
    assert_eq!(bars(&logs, None), ["Leading until 00:01", "Followed until 30:00"]);
    assert_eq!(bars(&logs, Some(0)).last().expect("a bar"), "Followed until 30:00");
}

#[test]
fn without_a_followers_log_the_leader_ends_with_its_last_line() {
    let restart = ["30:00 starting zablab 1.0 with zoo.cfg"];
    assert_eq!(
        bars(&[own_log(3, &[&LEADS[..], &restart].concat())], None),
        ["Leading until 00:01"]
    );
}

#[test]
fn a_follower_that_notices_late_does_not_prolong_the_leader() {
    let late = successor("30:00", CLOSED);

    let restarted = own_log(3, &[&LEADS[..], &["10:00 starting zablab 1.0 with zoo.cfg"]].concat());
    assert_eq!(bars(&[late.clone(), restarted], None)[1], "Followed until 10:00");

    let takeover =
        ["20:00 role: Leading, the leader is server 1", "20:00 established leadership in epoch 3"];
    let logs = [own_log(1, &takeover), late, own_log(3, &LEADS)];
    assert_eq!(bars(&logs, None)[1], "Followed until 20:00");
}
