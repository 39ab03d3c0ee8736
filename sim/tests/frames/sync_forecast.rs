//! Tests that the forecast of DIFF, TRUNC or SNAP is the choice that the leader later makes.

use std::collections::BTreeSet;

use super::record_run;

/// Compares every forecast since the ensemble's last commit or change of leader with the choice.
/// Returns the reasons of the choices that had a forecast.
fn check_forecasts(script: &str) -> Vec<&'static str> {
    let (mut since, mut forecasts, mut reasons) = (None, Vec::new(), Vec::new());
    for frame in record_run(script).frames {
        for sync in frame.syncs.iter().flatten() {
            let made = forecasts.extract_if(.., |(learner, _)| *learner == sync.learner);
            let made: BTreeSet<_> = made.map(|(_, forecast)| forecast).collect();
            let mode = sync.why.split('.').next().unwrap_or_default().to_uppercase();
            let choice = Some((mode.as_str(), sync.entries)).filter(|it| *it != ("DIFF", 0));
            assert_eq!(made, choice.into_iter().collect(), "{sync:?} in\n{script}");
            reasons.extend(choice.map(|_| sync.why));
        }
        let Some(ensemble) = frame.ensemble else { continue };
        let now = (ensemble.leader, ensemble.last_committed, ensemble.available);
        if since.replace(now) != Some(now) {
            forecasts.clear();
        }
        let made = ensemble.sync_forecasts.iter();
        forecasts.extend(made.map(|it| (it.learner, (it.mode, it.entries))));
    }
    reasons
}

#[test]
fn the_forecast_equals_the_later_choice() {
    let logs = ["(1,1)", "(1,1)..(1,5)", "(1,1)..(1,7)", "(1,1)..(1,6)\ngiven log 1: (2,1)..(2,3)"];
    let joins = [
        "start 1,3",
        "start 2,3\nrun for 1s\nstart 1",
        "start 2,3\nrun for 1s\nc1: connect 3\nrun for 1s\nstart 1",
        "start all\nrun for 1s\nisolate 1\nc1: connect 3\nc1: create /a\nrun for 15s\nheal",
        "start all\nrun for 1s\ncrash 1\nc1: connect 3\nc1: create /a sequential times 6\n\
         run for 1s\nstart 1",
    ];
    let mut reasons = BTreeSet::new();
    for settings in ["", "given log-diff 0", "given revision 3"] {
        for (log, join) in logs.iter().flat_map(|log| joins.map(|join| (log, join))) {
            reasons.extend(check_forecasts(&format!(
                "zablab script 2\n{settings}\ngiven servers 3\ngiven commit-log-count 5\n\
                 given log 2,3: (1,1)..(1,6)\ngiven log 2,3: (2,1)..(2,2)\ngiven log 1: {log}\n\
                 {join}\nrun until serving(1) within 60s\n"
            )));
        }
    }
    for reason in ["diff.window", "diff.log", "trunc.ahead", "snap.old", "snap.other"] {
        assert!(reasons.contains(reason), "{reason} is not among {reasons:?}");
    }
}
