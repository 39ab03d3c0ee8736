//! The incidents of recorded runs, and of short logs that isolate one rule.

use zablab_explain::{Impact, Incident, Report, Severity};

use crate::explain;
use crate::runs::{all_runs, logs, truth};

/// Returns the kind of an incident, and that of its cause.
pub fn kinds<'a>(report: &'a Report, incident: &'a Incident) -> Vec<&'a str> {
    let cause = incident.cause.map(|index| report.summary.findings[index].kind);
    [incident.kind].into_iter().chain(cause).collect()
}

pub fn violations(report: &Report) -> Vec<&str> {
    let incidents = report.summary.incidents.iter();
    incidents.filter(|it| it.severity == Impact::Violation).map(|it| it.kind).collect()
}

/// Moves the first time in each line by whole minutes.
fn shift(log: &str, minutes: i32) -> String {
    let shift_line = |line: &str| {
        let colon = line.find(':').filter(|at| (12..20).contains(at))?;
        let hour: i32 = line.get(colon - 2..colon)?.parse().ok()?;
        let minute: i32 = line.get(colon + 1..colon + 3)?.parse().ok()?;
        let time = (hour * 60 + minute + minutes).clamp(0, 24 * 60 - 1);
        Some(format!(
            "{}{:02}:{:02}{}",
            &line[..colon - 2],
            time / 60,
            time % 60,
            &line[colon + 3..]
        ))
    };
    log.lines().map(|line| shift_line(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

/// Returns the logs as they are, and with each one missing, a minute off, or with a gap.
fn variants(logs: &[String]) -> Vec<(String, Vec<String>)> {
    let mut variants = vec![("all logs".to_owned(), logs.to_vec())];
    for (index, log) in logs.iter().enumerate() {
        let lines: Vec<&str> = log.split_inclusive('\n').collect();
        let without_fifth = |fifth: usize| {
            let from = fifth * lines.len() / 5;
            let to = (fifth + 1) * lines.len() / 5;
            (format!("without part {fifth}"), lines[..from].concat() + &lines[to..].concat())
        };
        let changes = [
            ("missing".to_owned(), String::new()),
            ("a minute ahead".to_owned(), shift(log, 1)),
            ("a minute behind".to_owned(), shift(log, -1)),
        ];

        for (name, changed) in changes.into_iter().chain((0..5).map(without_fifth)) {
            let mut logs = logs.to_vec();
            logs[index] = changed;
            variants.push((format!("log {} {name}", index + 1), logs));
        }
    }
    variants
}

#[test]
fn the_headline_names_the_staged_trouble() {
    let runs = all_runs();
    let mut misses = Vec::new();
    for run in &runs {
        let report = explain(&logs(run));
        let named = report.summary.incidents.first().map_or(Vec::new(), |it| kinds(&report, it));
        let trouble = truth(run).trouble;
        if !named.iter().any(|kind| trouble.iter().any(|it| it == kind)) {
            misses.push(format!("{}: {named:?} instead of {trouble:?}", run.display()));
        }
    }

    println!("{} of {} runs\n{}", runs.len() - misses.len(), runs.len(), misses.join("\n"));
    let allowed = if std::env::var_os("LOG_RUNS").is_some() { runs.len() / 10 } else { 0 };
    assert!(misses.len() <= allowed);
}

#[test]
fn no_legal_run_is_said_to_break_a_guarantee() {
    let mut errors = Vec::new();
    let mut count = 0;
    for run in all_runs().iter().filter(|run| truth(run).broken.is_none()) {
        for (name, logs) in variants(&logs(run)) {
            count += 1;
            let report = explain(&logs);
            if !violations(&report).is_empty() {
                errors.push(format!("{}, {name}: {:?}", run.display(), violations(&report)));
            }
        }
    }
    println!("{count} variants");
    assert!(count > 400 && errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn a_violation_is_found_whatever_the_clocks_say() {
    for (run, kind) in
        [("3.9-grow-with-separate-starts", "two-leaders"), ("3.9-wiped-majority", "data-lost")]
    {
        for (name, logs) in variants(&logs(run)).iter().filter(|it| it.0.contains("minute")) {
            assert_eq!(violations(&explain(logs)), [kind], "{run}, {name}");
        }
    }
}

/// Returns a log of server 1. Each line begins with the day of March 2031 and the time.
fn log(lines: &[&str]) -> String {
    let line = |line: &&str| {
        let (time, message) = line.split_at("04 09:00:00".len());
        format!("2031-03-{time},000 [myid:1] - INFO  [main] -{message}\n")
    };
    lines.iter().map(line).collect()
}

fn times(report: &Report) -> Vec<(&str, Option<u64>, bool)> {
    let incidents = report.summary.incidents.iter();
    incidents.map(|it| (it.start.as_deref().unwrap_or(""), it.duration_ms, it.is_open)).collect()
}

#[test]
fn outages_that_are_weeks_apart_stay_apart() {
    let report = explain(&[log(&[
        "04 09:00:00 LOOKING",
        "04 09:01:10 Notification time out: 60000",
        "04 09:01:11 FOLLOWING",
        "27 23:00:00 LOOKING",
        "28 01:00:00 Notification time out: 60000",
    ])]);
    assert_eq!(
        times(&report),
        [
            ("2031-03-27T23:00:00.000", Some(7_200_000), true),
            ("2031-03-04T09:00:00.000", Some(71_000), false)
        ]
    );
}

#[test]
fn warnings_that_are_days_apart_keep_their_own_figures() {
    let line =
        |time, ms| format!("{time} fsync-ing the write ahead log in SyncThread:1 took {ms}ms");
    let lines = [line("04 09:00:00", 9000), line("04 09:00:20", 1500), line("09 03:00:00", 2000)];
    let report = explain(&[log(&lines.each_ref().map(String::as_str))]);
    let figures =
        report.summary.findings.iter().map(|it| (it.count, format!("{:?}", it.args["ms"])));
    assert_eq!(Vec::from_iter(figures), [(2, "Number(9000)".into()), (1, "Number(2000)".into())]);
    assert_eq!(report.summary.incidents.len(), 2);
}

#[test]
fn a_healthy_start_has_no_problem_and_a_failover_has_only_its_cause() {
    let logs = logs("3.9-restart-leader");
    let problems = |report: &Report| {
        let findings = report.summary.findings.iter();
        Vec::from_iter(findings.filter(|it| it.severity == Severity::Problem).map(|it| it.kind))
    };

    let until_serving =
        |log: &String| log[..log.find("- broadcast").expect("it served")].to_owned();
    let start = explain(&Vec::from_iter(logs.iter().map(until_serving)));
    assert_eq!((problems(&start), start.summary.incidents.len()), (vec![], 0));

    let whole = explain(&logs);
    let [failover] = &whole.summary.incidents[..] else { panic!("{:?}", whole.summary.incidents) };
    assert_eq!((failover.severity, failover.duration_ms), (Impact::Recovered, Some(856)));
    assert_eq!(
        (kinds(&whole, failover), problems(&whole)),
        (vec!["failover", "leader-stopped"], vec!["leader-stopped"])
    );
}

#[test]
fn advice_uses_the_log_that_it_would_ask_for() {
    let logs = logs("3.8-block-quorum-port");
    let advice = |logs: &[String]| {
        let findings = explain(logs).summary.findings;
        findings.into_iter().find(|it| it.kind == "quorum-port").expect("a finding").next.key
    };
    assert_eq!(advice(&logs), "finding.witness.quorumPort");
    assert_eq!(advice(&logs[..1]), "finding.quorum-port.silent.next");
}

#[test]
fn a_client_has_one_incident_and_one_lane_for_its_expired_session() {
    let connected = |server, session| {
        format!(
            "Session establishment complete on server {server}:2181, session id = {session}, \
             negotiated timeout = 6000"
        )
    };
    let report = explain(&[format!(
        "2031-03-04 10:00:00,000 INFO {}\n\
         2031-03-04 10:05:00,000 WARN Client session timed out, have not heard from server in \
         30000ms for session id 0x1a\n\
         2031-03-04 10:05:02,000 WARN Unable to reconnect to ZooKeeper service, session 0x1a has \
         expired\n\
         2031-03-04 10:05:03,000 INFO {}",
        connected("zk1", "0x1a"),
        connected("zk2", "0x2b"),
    )]);
    let [incident] = &report.summary.incidents[..] else {
        panic!("{:?}", report.summary.incidents)
    };
    assert_eq!(kinds(&report, incident), ["client-expired", "client-paused"]);
    assert_eq!(times(&report), [("2031-03-04T10:05:00.000", Some(3000), false)]);

    let moment = serde_json::to_value(report.moment(incident.position, Some(0))).expect("JSON");
    let spans = moment["spans"].as_array().expect("spans").iter();
    let lanes = Vec::from_iter(
        spans.map(|it| format!("{} {}", it["session"], it["role"]).replace('"', "")),
    );
    assert_eq!(lanes, ["0x1a Connected", "0x1a Disconnected", "0x1a Expired", "0x2b Connected"]);
}
