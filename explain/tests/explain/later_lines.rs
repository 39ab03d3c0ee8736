//! A finding states no effect that later lines refute.

use zablab_explain::{Arg, Impact};

use crate::evidence::{keys, log};
use crate::runs::logs;
use crate::{explain, topics};

const EXPIRY: &str = "01:00 Expiring session 0x1a, timeout of 4000ms exceeded";
const OWN_CLOSE: &str = "01:02 Submitting global closeSession request for session 0x1a";
const RESIGNATION: &str = "01:03 Not sufficient followers synced, only synced with sids: [ 3 ]";

fn expiries(logs: &[&String]) -> Vec<String> {
    let mut topics = topics(&explain(logs));
    topics.retain(|it| it.contains("expired"));
    topics
}

#[test]
fn a_session_that_is_used_after_its_leader_was_deposed_has_survived() {
    let deposed = log("[myid:3] INFO", &[EXPIRY, OWN_CLOSE, RESIGNATION]);
    let crashed = log("[myid:3] INFO", &[EXPIRY, "01:30 Starting quorum peer"]);
    let uses = [
        log("[myid:1] INFO", &["01:15 Submitting global closeSession request for session 0x1a"]),
        log("[myid:1] INFO", &["01:05 Established session 0x1a with negotiated timeout 4000"]),
        log("INFO", &["01:05 Session establishment complete on server a:1, session id = 0x1a"]),
    ];
    for leader in [&deposed, &crashed] {
        assert_eq!(expiries(&[leader]), ["session-expired 3"]);
        for later in &uses {
            assert_eq!(expiries(&[leader, later]), ["session-expired.undone 3"], "{later}");
        }
    }

    let successor = log("[myid:2] INFO", &[&EXPIRY.replace("01:00", "01:10")]);
    assert_eq!(
        expiries(&[&deposed, &successor]),
        ["session-expired 2", "session-expired.undone 3"]
    );
}

#[test]
fn an_earlier_use_or_another_session_does_not_undo_an_expiry() {
    let deposed = log("[myid:3] INFO", &[EXPIRY, RESIGNATION]);
    let follower = log(
        "[myid:1] INFO",
        &[
            "00:05 Established session 0x1a with negotiated timeout 4000",
            "01:05 Established session 0x2b with negotiated timeout 4000",
        ],
    );
    assert_eq!(expiries(&[&deposed, &follower]), ["session-expired 3"]);
}

#[test]
fn a_connection_did_not_end_by_an_expiry_if_its_session_was_resumed() {
    let client = log(
        "INFO",
        &[
            "00:10 Unable to read additional data from server sessionid 0x1a",
            "00:11 Session establishment complete on server a:1, session id = 0x1a",
        ],
    );
    assert_eq!(expiries(&[&client, &log("[myid:3] INFO", &[EXPIRY])]), ["session-expired 3"]);
}

#[test]
fn a_failover_that_a_timeout_revealed_has_only_a_lower_bound() {
    for (run, is_lower_bound) in [("3.9-long-pause", true), ("3.9-restart-leader", false)] {
        let incidents = explain(&logs(run)).summary.incidents;
        let effect = keys(&incidents[0].effect);
        assert_eq!(incidents[0].is_open, is_lower_bound, "{run}");
        assert_eq!(effect.contains(&"effect.noticedLate"), is_lower_bound, "{run}");
        assert!(!effect.contains(&"effect.open"), "{run}");
    }
}

#[test]
fn a_normal_close_is_no_incident_in_any_release() {
    let start = "An exception was thrown while closing send thread for session 0x1a";
    let closed = "Unable to read additional data from server sessionid 0x1a, likely server";
    for entry in [
        format!("DEBUG {start} : {closed}"),
        format!("WARN {start}.\norg.apache.zookeeper.ClientCnxn$EndOfStreamException: {closed}"),
        format!("WARN {start}.\nEndOfStreamException: channel for sessionid 0x1a is lost"),
        format!("WARN {start}.\njava.io.IOException: Connection reset by peer"),
    ] {
        let report = explain(&[format!("{entry}\nINFO Session: 0x1a closed")]);
        assert_eq!(topics(&report), ["client-log"], "{entry}");
        assert_eq!(report.summary.unrecognized.lines, 0, "{entry}");
    }
}

/// Returns the zxids before and after the loss that a restart between these lines shows.
fn standalone_loss(before: &[&str], after: &str) -> Option<[Arg; 2]> {
    let process = |minute: u32, lines: &[&str]| {
        let start = [
            "Reading configuration from: zoo.cfg",
            "Either no config or no quorum defined in config",
        ];
        let lines = start.iter().chain(lines).map(|it| format!("0{minute}:00 {it}"));
        let lines: Vec<String> = lines.collect();
        log("INFO", &Vec::from_iter(lines.iter().map(String::as_str)))
    };
    let summary = explain(&[process(0, before) + &process(5, &[after])]).summary;
    let loss = summary.findings.iter().find(|it| it.kind == "data-reset")?;
    assert_eq!(summary.incidents[loss.incident?].severity, Impact::Problem);
    Some([loss.args["zxid"].clone(), loss.args["ownZxid"].clone()])
}

#[test]
fn a_standalone_server_that_restarts_with_an_older_zxid_has_lost_data() {
    let loaded = |zxid| format!("Snapshot loaded in 5 ms, highest zxid is {zxid}, digest is 1");
    let zxids = |zxids: [&str; 2]| Some(zxids.map(|it| Arg::Text(it.into())));
    let first_file = "Creating new log file: log.1";
    let later_file = "Creating new log file: log.2b";

    assert_eq!(standalone_loss(&[first_file], first_file), zxids(["0x1", "0x0"]));
    assert_eq!(standalone_loss(&[later_file], &loaded("0x10")), zxids(["0x2b", "0x10"]));
    assert_eq!(
        standalone_loss(&["Snapshotting: 0x40 to /data/snapshot.40"], later_file),
        zxids(["0x40", "0x2a"])
    );
    assert_eq!(
        standalone_loss(&["recovered up to 0x9 in 1 ms"], "recovered up to 0x0 in 1 ms"),
        zxids(["0x9", "0x0"])
    );

    assert_eq!(standalone_loss(&[later_file], &loaded("0x2b")), None);
    assert_eq!(standalone_loss(&[&loaded("0x2a")], later_file), None);
    let failure = "Severe unrecoverable error, from thread : SyncThread:0";
    assert_eq!(standalone_loss(&[later_file, failure], &loaded("0x2a")), None);
}

#[test]
fn a_refused_quorum_port_is_not_blamed_on_a_firewall() {
    let mut logs = logs("3.8-block-quorum-port");
    for log in &mut logs {
        *log = log.replace("onnect timed out", "onnection refused");
    }
    let findings = explain(&logs).summary.findings;
    let refusal = findings.iter().find(|it| it.kind == "quorum-port").expect("a finding");
    assert_eq!(refusal.topic, "quorum-port.refused");
    assert_ne!(refusal.next.key, "finding.witness.quorumPort");
}

#[test]
fn suppressed_lines_count_for_their_server_and_finding() {
    let refusal = "WARN no longer Following: the leader, server 2, proposed epoch 1, but this \
                   server's acceptedEpoch is 2";
    let line = |second: u32, text: &str| format!("2031-03-14T02:10:{second:02}.000000Z  {text}\n");
    let log = [
        line(0, "INFO this server's id is 1"),
        line(1, refusal),
        line(9, "INFO phase: Election"),
        line(1, &format!("{refusal} [170 similar lines suppressed]")),
    ];
    let findings = explain(&[log.concat()]).summary.findings;
    let conflicts = findings.iter().filter(|it| it.kind == "epoch-conflict");
    assert_eq!(Vec::from_iter(conflicts.map(|it| (it.server, it.count))), [(Some(1), 171)]);
}
