//! If a majority runs without a leader, the loss of the old leader is not the cause.

use zablab_explain::{Incident, Report};

use crate::evidence::{keys, log};
use crate::explain;

/// Returns the log of a server whose leader, S1, stops at 01:00.
fn survivor(id: u32, role: &str, election: &[&str]) -> String {
    let loss = [
        &format!("00:00 {role}"),
        "00:00 Successfully connected to leader, using address: zk1/10.0.0.1:2888",
        "00:01 Learner received UPTODATE message",
        "01:00 Exception when following the leader\njava.io.EOFException",
        "01:00 LOOKING",
        &refusal("01:00", 1),
    ];
    log(&format!("[myid:{id}] INFO"), &[&loss, election].concat())
}

fn refusal(time: &str, id: u32) -> String {
    format!(
        "{time} Cannot open channel to {id} at election address zk{id}/10.0.0.{id}:3888\n\
         java.net.ConnectException: Connection refused"
    )
}

fn vote(time: &str, id: u32) -> String {
    format!(
        "{time} Notification: {id} (n.leader), 0x0 (n.zxid), 0x2 (n.round), LOOKING (n.state), \
         {id} (n.sid), 0x1 (n.peerEpoch) LOOKING (my state)"
    )
}

const TIMEOUT: &str = "02:30 Notification time out: 60000";

fn outage(report: &Report) -> &Incident {
    report.summary.incidents.iter().find(|it| it.kind == "outage").expect("an outage")
}

fn cause(report: &Report) -> Option<(&str, Option<u32>)> {
    let finding = &report.summary.findings[outage(report).cause?];
    Some((finding.topic, finding.server))
}

/// Returns the report on S2, which logs this line during its election, and S3.
fn with_line(line: &str, third_role: &str) -> Report {
    let second = survivor(2, "FOLLOWING", &[line, TIMEOUT]);
    explain(&[second, survivor(3, third_role, &[TIMEOUT])])
}

#[test]
fn without_a_visible_reason_the_cause_is_unknown() {
    let report = with_line(&refusal("01:30", 1), "FOLLOWING");
    assert_eq!(cause(&report), None);
    let outage = outage(&report);
    assert_eq!(
        keys(&outage.effect),
        ["effect.outage", "effect.stall", "effect.open", "effect.noCause"]
    );
    assert_eq!(keys(&outage.advice), ["advice.stall"]);
    assert!(outage.findings.iter().any(|it| report.summary.findings[*it].kind == "leader-stopped"));
}

#[test]
fn a_finding_about_the_running_servers_is_the_cause() {
    let ignored = "01:01 Ignoring notification for";
    let observer = format!("{ignored} non-cluster member sid {} from sid 3", i64::MIN);
    let outsider = format!("{ignored} sid 3 from non-quorum member sid 3");
    for (line, role, topic) in [
        (refusal("01:30", 3), "FOLLOWING", "port-refused"),
        (observer, "OBSERVING", "member-lists.observer"),
        (outsider, "FOLLOWING", "member-lists.vote"),
    ] {
        assert_eq!(cause(&with_line(&line, role)), Some((topic, Some(3))));
    }
}

#[test]
fn the_votes_in_one_log_show_that_a_majority_ran() {
    let report =
        explain(&[survivor(2, "FOLLOWING", &[&vote("01:01", 3), &vote("02:00", 3), TIMEOUT])]);
    assert_eq!(cause(&report), None);
}

#[test]
fn the_leader_is_the_cause_if_no_majority_of_voters_ran() {
    let stopped = Some(("leader-stopped", Some(1)));
    let lines = [&vote("01:01", 3), &refusal("01:05", 3), TIMEOUT, &vote("02:31", 3)];
    assert_eq!(cause(&explain(&[survivor(2, "FOLLOWING", &lines)])), stopped);

    let report = with_line(&refusal("01:30", 1), "OBSERVING");
    assert_eq!(cause(&report), stopped);
    assert!(keys(&outage(&report).effect).contains(&"effect.observers"));
}
