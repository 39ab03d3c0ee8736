//! Warnings and errors that the reader does not understand are counted and cited.

use std::fs;

use crate::explain;
use crate::runs::logs;

#[test]
fn every_entry_is_counted_and_every_kind_is_cited() {
    let frequent: String = (0..50).map(|it| format!("[myid:1] WARN Unknown {it}\n")).collect();
    let rest = "[myid:1] INFO Other\n[myid:1] WARN Rare\njava.io.IOException\n[myid:1] ERROR Worst";
    let report = explain(&[frequent + rest]);

    let unrecognized = report.summary.unrecognized;
    assert_eq!((unrecognized.lines, unrecognized.kinds), (52, 3));
    let evidence = report.summary.findings.iter().flat_map(|it| &it.evidence);
    let rows = evidence.filter_map(|position| report.explained_row(*position));
    let mut numbers: Vec<u32> = rows.map(|row| row.number).collect();
    numbers.sort_unstable();
    assert_eq!(numbers, [1, 52, 54]);
}

#[test]
fn routine_warnings_beyond_their_limit_are_still_understood() {
    let report = explain(&["[myid:1] WARN Send worker leaving thread\n".repeat(50)]);
    assert_eq!(report.summary.unrecognized.lines, 0);
}

#[test]
fn the_warnings_of_a_start_and_a_failover_are_understood() {
    let runs = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/runs")).expect("runs");
    let names = runs.map(|it| it.expect("a run").file_name().to_string_lossy().into_owned());
    let failovers: Vec<String> = names.filter(|name| name.ends_with("-leader")).collect();
    assert!(failovers.len() >= 5);
    for name in failovers {
        assert_eq!(explain(&logs(&name)).summary.unrecognized.lines, 0, "{name}");
    }
}
