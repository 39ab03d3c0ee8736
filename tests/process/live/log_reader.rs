//! The log reader on the logs of real servers, whose fault is known.

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use zablab_core::prng::Prng;
use zablab_explain::{Reader, Report};
use zablab_harness::{Ensemble, SetOnDrop, capture, cli, cli_command};
use zablab_tests::sweep;

/// Each fault with the action that ends it, and the kinds of findings that describe it.
const FAULTS: [(&str, &str, &[&str]); 3] = [
    ("kill", "start ID", &["leader-stopped"]),
    ("pause", "resume ID", &["pause", "leader-timed-out", "quorum-lost"]),
    ("isolate", "heal", &["leader-timed-out", "quorum-lost"]),
];

#[test]
fn a_failover_leads_the_report_and_no_consequence_is_its_cause() {
    for seed in sweep::seeds(30) {
        let mut random = Prng::new(seed);
        let (fault, repair, causes) = FAULTS[seed as usize % FAULTS.len()];
        let size = 3 + 2 * random.below(2) as u16;
        let ensemble = Ensemble::supervised(size, &["--tick-time", "200ms"]);
        let control = ensemble.control();
        let (leader, hosts) = (control.leader(), ensemble.all_hosts());

        let is_over = AtomicBool::new(false);
        thread::scope(|scope| {
            for _ in 0..=random.below(2) {
                scope.spawn(|| write_until(&hosts, &is_over));
            }
            let _end = SetOnDrop(&is_over);
            cli(&hosts, "create /before");
            control.perform(&format!("{fault} {leader}"));
            control.perform("wait");
            control.perform(&repair.replace("ID", &leader.to_string()));
            control.wait_for_server(leader, "/state/role", "Following");
            control.perform("wait");
        });

        let logs = Vec::from_iter(ensemble.ids().map(|id| ensemble.log(id)));
        let mut reader = Reader::default();
        for log in &logs {
            reader.add(&mut log.as_bytes()).expect("readable");
        }
        let summary = Report::new(reader).expect("a log").summary;
        let headline = &summary.incidents[0];
        let cause = headline.cause.map(|index| &summary.findings[index]);
        let found = (headline.kind, cause.map(|it| (it.topic, it.server)));
        let context = format!("seed {seed}, {fault} {leader}: {found:?}");
        assert!(["failover", "outage"].contains(&headline.kind), "{context}");
        if let Some(cause) = cause {
            assert!(causes.contains(&cause.kind), "{context}");
            assert_eq!(cause.server, Some(leader.into()), "{context}");
        }
    }
}

/// Some of these writes meet the failover, and are turned away.
fn write_until(hosts: &str, is_over: &AtomicBool) {
    while !is_over.load(Ordering::Relaxed) {
        capture(cli_command(hosts).args(["--timeout", "1000", "create", "-s", "/n"]));
    }
}
