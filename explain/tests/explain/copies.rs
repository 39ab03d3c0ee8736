//! Lines that are supplied twice count once.

use zablab_explain::Report;

use crate::runs::logs;
use crate::{explain, topics};

/// Returns the whole entries of a log between two percentages of its length.
fn excerpt(log: &str, from: usize, to: usize) -> String {
    let lines: Vec<&str> = log.split_inclusive('\n').collect();
    let boundary = |percent: usize| {
        let mut later = lines.len() * percent / 100..lines.len();
        later.find(|index| lines[*index].starts_with("20")).unwrap_or(lines.len())
    };
    lines[boundary(from)..boundary(to)].concat()
}

fn conclusions(report: &Report) -> String {
    let counts: Vec<u32> = report.summary.findings.iter().map(|it| it.count).collect();
    format!("{:?} {:?} {counts:?}", report.summary.headline, topics(report))
}

#[test]
fn a_log_that_has_grown_is_the_same_server() {
    for run in ["3.9-restart-leader", "zablab-restart-leader"] {
        let logs = logs(run);
        let expected = conclusions(&explain(&logs));

        for percent in [60, 80, 100] {
            let earlier: Vec<String> = logs.iter().map(|it| excerpt(it, 0, percent)).collect();
            for files in [[&earlier[..], &logs[..]].concat(), [&logs[..], &earlier[..]].concat()] {
                assert_eq!(conclusions(&explain(&files)), expected, "{percent}% of {run}");
            }
        }
    }
}

#[test]
fn overlapping_excerpts_form_one_log() {
    let logs = logs("3.9-restart-leader");
    let parts = logs.iter().flat_map(|log| [excerpt(log, 0, 80), excerpt(log, 30, 100)]);
    let joined = explain(&Vec::from_iter(parts));
    let whole = explain(&logs);
    assert_eq!(format!("{:?}", joined.summary.headline), format!("{:?}", whole.summary.headline));
    assert_eq!(topics(&joined), topics(&whole));
}
