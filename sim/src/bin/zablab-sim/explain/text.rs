//! The output for a terminal.

use std::collections::BTreeSet;

use zablab_explain::{Finding, Impact, Incident, Severity};

use super::wording::{Wording, readable, when};

/// The incidents, and the findings of each, that are printed without `--details`.
const SHOWN: usize = 10;
/// The supporting lines that are printed for a cause or a finding.
const LINES_SHOWN: usize = 3;

pub(super) fn print(wording: &Wording, has_details: bool) {
    let summary = &wording.report.summary;
    // A line whose line breaks were lost holds several messages.
    let explained = summary.explained.min(summary.lines as usize);
    let counts = format!("Explained {explained} of {} lines.", summary.lines);
    print_line!("{}", format!("{} {counts}", wording.summary()).trim_start());
    for epoch in &summary.epochs {
        print_line!("  epoch {}: leader S{}", epoch.epoch, epoch.leader);
    }

    let limit = if has_details { usize::MAX } else { SHOWN };
    for skipped in summary.skipped.iter().take(limit) {
        let (file, reason) = wording.skipped(skipped);
        print_line!("  skipped {file}: {reason}");
    }
    for incident in summary.incidents.iter().take(limit) {
        print_incident(wording, incident, has_details);
    }

    // Without an incident, the events are the answer. An unknown error may matter in any case.
    let is_shown = |finding: &&Finding| {
        let is_answer = summary.incidents.is_empty()
            && (finding.severity == Severity::Event || summary.epochs.is_empty());
        has_details || is_answer || finding.topic == "unrecognized"
    };
    let others = summary.findings.iter().filter(|it| it.incident.is_none());
    let (shown, hidden): (Vec<&Finding>, Vec<&Finding>) = others.partition(is_shown);
    for finding in shown {
        print_line!("");
        print_finding(wording, finding, "");
    }

    let hidden_incidents = summary.incidents.len().saturating_sub(limit);
    let hidden_files = summary.skipped.len().saturating_sub(limit);
    let hidden =
        [(hidden_incidents, "incident"), (hidden.len(), "finding"), (hidden_files, "skipped file")];
    let hidden = hidden.into_iter().filter(|it| it.0 > 0).map(|(count, noun)| further(count, noun));
    let hidden: Vec<String> = hidden.collect();
    if !hidden.is_empty() {
        print_line!("\n--details prints {}.", hidden.join(" and "));
    }
}

fn further(count: usize, noun: &str) -> String {
    format!("{count} further {noun}{}", if count == 1 { "" } else { "s" })
}

fn print_incident(wording: &Wording, incident: &Incident, has_details: bool) {
    let impact = match incident.severity {
        Impact::Violation => "VIOLATION",
        Impact::Recovered => "recovered",
        _ => "PROBLEM",
    };
    let when = when(incident).map(|it| format!(" {it}")).unwrap_or_default();
    print_line!("\n[{impact}{when}] {}", wording.paragraph([&incident.title]));
    print_line!("  What happened: {}", wording.paragraph(&incident.effect));

    let cause = wording.cause(incident);
    if cause.is_none() || incident.severity == Impact::Violation {
        print_lines(wording, &incident.evidence, LINES_SHOWN, "");
    }
    if let Some(cause) = cause {
        print_line!("  Probable cause: {} {}", wording.title(cause), wording.explanation(cause));
        print_lines(wording, &cause.evidence, LINES_SHOWN, "");
    }

    let advice = wording.paragraph(&incident.advice);
    if !advice.is_empty() {
        print_line!("  What to do: {advice}");
    }
    print_line!("  Lesson: #/lesson/{}", incident.lesson);

    let findings = incident.findings.iter().map(|index| &wording.report.summary.findings[*index]);
    if has_details {
        for finding in findings {
            print_finding(wording, finding, "  ");
        }
        return;
    }
    let listed: Vec<&Finding> = findings.filter(|it| it.severity != Severity::Detail).collect();
    for finding in listed.iter().take(SHOWN) {
        print_line!("  - {}", wording.title(finding));
    }
    if listed.len() > SHOWN {
        print_line!("  --details prints {}.", further(listed.len() - SHOWN, "finding"));
    }
}

fn print_finding(wording: &Wording, finding: &Finding, indent: &str) {
    let time = finding.start.as_ref().map(|it| format!(" {}", readable(it))).unwrap_or_default();
    print_line!("{indent}[{}{time}] {}", finding.kind, wording.title(finding));
    print_line!("{indent}  {}", wording.explanation(finding));
    if let Some(next) = wording.sentence(&finding.next) {
        print_line!("{indent}  Next: {next}");
    }
    print_line!("{indent}  Lesson: #/lesson/{}", finding.lesson);

    let shown = if finding.severity == Severity::Detail { 1 } else { LINES_SHOWN };
    print_lines(wording, &finding.evidence, shown, indent);
}

fn print_lines(wording: &Wording, positions: &BTreeSet<u32>, limit: usize, indent: &str) {
    let rows = wording.rows(positions);
    for row in rows.iter().take(limit) {
        let text = row.text.replace('\n', &format!("\n{indent}      "));
        print_line!("{indent}    {}:{}: {text}", wording.file_name(row), row.number);
    }
    if rows.len() > limit {
        print_line!("{indent}    --json prints {}.", further(rows.len() - limit, "line"));
    }
}
