//! A statement needs evidence, and one trouble is one incident.

use zablab_explain::{Arg, Impact, Message};

use crate::incidents::{kinds, violations};
use crate::runs::logs;
use crate::{explain, topics};

pub fn keys(messages: &[Message]) -> Vec<&str> {
    messages.iter().map(|it| &it.key["finding.".len()..]).collect()
}

/// Returns a log from its last line that has this text, or nothing.
fn from_last<'a>(log: &'a str, text: &str) -> &'a str {
    let start = log.rfind(text).and_then(|at| log[..at].rfind('\n'));
    &log[start.unwrap_or(log.len())..]
}

/// Each line begins with its minute and second.
pub fn log(header: &str, lines: &[&str]) -> String {
    let line = |it: &&str| format!("2031-03-04 09:{},000 {header} -{}\n", &it[..5], &it[5..]);
    lines.iter().map(line).collect()
}

#[test]
fn a_leader_whose_log_has_ended_may_be_down() {
    let report = explain(&logs("3.9-lone-restart"));
    assert_eq!(
        keys(&report.summary.incidents[0].effect),
        ["effect.serverOut", "effect.othersDown", "effect.open"]
    );
}

#[test]
fn foreign_data_is_a_loss_before_the_last_server_returns() {
    let logs = logs("3.9-foreign-data");
    assert!(topics(&explain(&logs[..2])).contains(&"data-lost.foreign 1".into()));
}

#[test]
fn a_discarded_transaction_is_a_loss_only_if_a_majority_had_it() {
    let lines = |id| {
        [
            format!("00:01 Have smaller server identifier, so dropping the connection: ({id}, 1)"),
            format!(
                "00:01 Synchronizing with Learner sid: {id} maxCommittedLog=0x100000002 \
                 minCommittedLog=0x100000001 lastProcessedZxid=0x100000002 peerLastZxid=0x100000009"
            ),
        ]
    };
    let established =
        "00:00 Have quorum of supporters, sids: [[1, 2]]; last processed zxid: 0x200000000";
    let mut text = log("[myid:1] INFO", &[established]);
    for (id, expected) in [(2, vec![]), (3, vec!["data-lost"])] {
        text += &log("[myid:1] INFO", &lines(id).each_ref().map(String::as_str));
        assert_eq!(violations(&explain(&[&text])), expected);
    }
}

#[test]
fn a_reconfiguration_is_no_problem_in_any_log() {
    for run in ["3.9-replace-leader", "3.9-replace-follower"] {
        let logs = logs(run);
        for logs in logs.chunks(1).chain([&logs[..]]) {
            let summary = explain(logs).summary;
            let problem = summary.incidents.iter().find(|it| it.severity != Impact::Recovered);
            assert!(problem.is_none(), "{run}: {problem:?}");
            assert_eq!(summary.unrecognized.lines, 0, "{run}");
        }
    }
}

#[test]
fn a_flapping_follower_is_one_incident_with_its_settings() {
    let logs = logs("3.9-flapping-follower");
    let report = explain(&logs);
    let incident = &report.summary.incidents[0];
    let returns = logs[0].matches("UPTODATE").count() - 1;
    assert_eq!(incident.count as usize, returns);
    assert_eq!(report.summary.incidents.iter().filter(|it| !it.is_open).count(), 1);
    let values = ["100 (S1)", "500 (S2)", "500 (S3)"].map(String::from).to_vec();
    assert_eq!(incident.advice[1].args["values"], Arg::List(values));
}

#[test]
fn an_excerpt_of_a_failover_is_one_incident() {
    let logs = logs("3.9-restart-leader");
    let report =
        explain(&Vec::from_iter(logs.iter().map(|it| from_last(it, "Exception when following"))));
    let incidents = report.summary.incidents.iter().map(|it| kinds(&report, it));
    assert_eq!(Vec::from_iter(incidents), [["failover", "leader-stopped"]]);
}

#[test]
fn clocks_that_disagree_do_not_repeat_a_failover() {
    let incidents = explain(&logs("zablab-restart-leader")).summary.incidents;
    assert_eq!(Vec::from_iter(incidents.iter().map(|it| (it.kind, it.count))), [("failover", 1)]);
}

#[test]
fn an_outage_begins_when_the_quorum_is_lost() {
    let follower = |id, loss| {
        log(
            &format!("[myid:{id}] INFO"),
            &[
                "00:00 FOLLOWING",
                "00:01 Learner received UPTODATE message",
                &format!("{loss} Exception when following the leader"),
                &format!("{loss} LOOKING"),
                "02:00 Notification time out: 25600",
            ],
        )
    };
    let report = explain(&[follower(1, "01:00"), follower(2, "01:40")]);
    let outage = &report.summary.incidents[0];
    assert_eq!((outage.kind, outage.duration_ms), ("outage", Some(20_000)));
}

#[test]
fn a_refusal_by_the_server_is_the_cause_for_its_client() {
    let client = log("INFO", &["00:01 Unable to read additional data from server sessionid 0x0"]);
    for (line, kind) in [
        ("00:01 Too many connections from /10.0.0.9 - max is 60", "connection-limit"),
        (
            "00:01 Refusing session request as it has seen zxid 0x9 our last zxid is 0x1",
            "client-ahead",
        ),
    ] {
        let report = explain(&[&client, &log("INFO", &[line])]);
        let incidents = report.summary.incidents.iter().map(|it| kinds(&report, it));
        assert_eq!(Vec::from_iter(incidents), [["client-connect", kind]]);
    }
}

#[test]
fn a_clock_that_is_set_back_adds_no_restart() {
    let incidents = explain(&logs("3.9-clock-set-back")).summary.incidents;
    let restarts = incidents.iter().filter(|it| it.kind == "restart");
    assert_eq!(restarts.map(|it| it.count).sum::<u32>(), 1);
}

#[test]
fn an_incident_has_the_period_of_the_problem_in_its_title() {
    let lines = [
        "00:01 Cannot open channel to 1 at election address /10.0.0.1:3888",
        "00:20 Failed to authenticate using SASL",
        "00:25 Failed to authenticate using SASL",
        "00:40 Cannot open channel to 1 at election address /10.0.0.1:3888",
    ];
    let incidents = explain(&[log("[myid:2] WARN", &lines)]).summary.incidents;
    assert_eq!(Vec::from_iter(incidents.iter().map(|it| it.duration_ms)), [Some(5000)]);
}

#[test]
fn an_earlier_synchronization_is_no_part_of_an_outage() {
    let lines = [
        "00:00 Have quorum of supporters, sids: [[2, 3]]; last processed zxid: 0x100000000",
        "00:10 Synchronizing with Learner sid: 1 maxCommittedLog=0x100000009 \
         minCommittedLog=0x100000001 lastProcessedZxid=0x100000009 peerLastZxid=0x100000002",
        "00:10 Sending snapshot last zxid of peer is 0x100000002, zxid of leader is 0x100000009",
        "00:15 Severe unrecoverable error, from thread : SyncThread:3",
        "00:15 LOOKING",
    ];
    let summary = explain(&[log("[myid:3] INFO", &lines)]).summary;
    let sync = summary.findings.iter().find(|it| it.kind == "sync").expect("a synchronization");
    assert_eq!((summary.incidents.len(), sync.incident), (1, None));
}

#[test]
fn an_accepted_connection_does_not_identify_the_leader() {
    let texts = include_str!("../../../messages/en/findings.json");
    assert!(!texts.contains("connected to {leader}"));
}

#[test]
fn a_role_does_not_continue_on_another_machine_with_the_same_id() {
    let first = log("[myid:1] INFO", &["00:00 LEADING"])
        + &log("[myid:2] INFO", &["00:10 Starting quorum peer"]);
    let second = log("[myid:1] INFO", &["00:20 LOOKING"]);
    let moment = serde_json::to_value(explain(&[first, second]).moment(0, None)).expect("JSON");
    let span = &moment["spans"][0];
    assert_eq!(span["role"], "Leading");
    assert_eq!(span["to"], span["from"]);
}

#[test]
fn a_synchronization_is_dated_by_its_own_leader() {
    let led_by = |leader: u32, time: &str| {
        let lines = [
            "LEADING",
            "Synchronizing with Learner sid: 1 maxCommittedLog=0x0 minCommittedLog=0x0 \
             lastProcessedZxid=0x0 peerLastZxid=0x0",
            "Sending DIFF zxid=0x0 for peer sid: 1",
        ];
        let lines = lines.map(|line| format!("{time} {line}"));
        log(&format!("[myid:{leader}] INFO"), &lines.each_ref().map(String::as_str))
    };
    let report = explain(&[led_by(2, "30:00"), led_by(3, "10:00")]);
    let syncs = report.summary.findings.iter().filter(|it| it.topic.starts_with("sync"));
    assert_eq!(syncs.count(), 2, "{:?}", topics(&report));
}
