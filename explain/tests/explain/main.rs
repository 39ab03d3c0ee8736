//! Tests of the log reader.

mod archives;
mod chart;
mod clients;
mod copies;
mod cuts;
mod evidence;
mod excerpts;
mod incidents;
mod later_lines;
mod layouts;
mod own_messages;
mod own_states;
mod pauses;
mod ports;
mod runs;
mod stalls;
mod timeline;
mod unrecognized;
mod witnesses;

use zablab_explain::{Reader, Report};

/// Returns the topic of each finding, with its server.
fn topics(report: &Report) -> Vec<String> {
    let findings = report.summary.findings.iter();
    findings
        .map(|it| it.server.map_or(it.topic.into(), |id| format!("{} {id}", it.topic)))
        .collect()
}

fn explain(files: &[impl AsRef<[u8]>]) -> Report {
    let mut reader = Reader::default();
    for file in files {
        reader.add(&mut file.as_ref()).expect("readable");
    }
    Report::new(reader).expect("a log")
}
