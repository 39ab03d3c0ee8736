//! The clients' requests and results around the fault of a run.

use std::collections::BTreeMap;

use serde::Serialize;

use super::run::Run;
use crate::live::client_faults::log::LogEntry;
use crate::live::client_faults::session::SessionName;
use crate::live::client_faults::traffic::Traffic;

/// The numbers of lines that are shown before and after the fault.
const BEFORE: usize = 8;
const AFTER: usize = 20;
const NO_REPLY: &str = "no reply";

/// One event, or several equal ones in a row.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Line {
    /// The time since the fault, which is negative before it.
    pub ms: i64,
    /// The session's name. A fault or a mark has none.
    pub session: Option<String>,
    pub text: String,
    /// The result, if the event is a request.
    pub result: Option<String>,
    pub count: usize,
    pub is_fault: bool,
}

/// Returns the lines around the first fault, and the number of later lines that are left out.
pub fn around_fault(run: &Run) -> (Vec<Line>, usize) {
    let mut lines = lines(run);
    lines.dedup_by(|next, line| {
        let is_same =
            (&next.session, &next.text, &next.result) == (&line.session, &line.text, &line.result);
        line.count += usize::from(is_same);
        is_same
    });
    let fault = lines.iter().position(|line| line.is_fault).unwrap_or_default();
    let fault_ms = lines.get(fault).map_or(0, |line| line.ms);
    let omitted = lines.len().saturating_sub(fault + 1 + AFTER);
    lines.truncate(lines.len() - omitted);
    let shown = lines.into_iter().skip(fault.saturating_sub(BEFORE));
    (shown.map(|line| Line { ms: line.ms - fault_ms, ..line }).collect(), omitted)
}

fn lines(run: &Run) -> Vec<Line> {
    let names: BTreeMap<i64, SessionName> =
        run.sessions.iter().copied().zip((0..).map(SessionName)).collect();
    let (mut lines, mut unanswered) = (Vec::<Line>::new(), BTreeMap::new());
    for (time, entry) in &run.log.entries {
        let (session, text) = match entry {
            LogEntry::Candidate(_) => continue,
            LogEntry::Fault(text) | LogEntry::Note(text) => (None, text.clone()),
            LogEntry::Traffic { session, link, traffic } => {
                let Some(name) = names.get(session) else { continue };
                let text = match traffic {
                    Traffic::Opened => format!("opens a new session on server {}", link.0),
                    Traffic::Resumed => format!("reconnects to server {}", link.0),
                    Traffic::Expired => "reconnects, and learns that its session expired".into(),
                    Traffic::Closed => "closes its session".into(),
                    Traffic::Notification { text, is_lost: false } => {
                        format!("is notified: {text}")
                    }
                    Traffic::Notification { text, is_lost: true } => {
                        format!("misses the notification {text}")
                    }
                    Traffic::Request { xid, text } => {
                        unanswered.insert((link, xid), lines.len());
                        text.clone()
                    }
                    Traffic::Reply { xid, text, is_lost } => {
                        if let Some(index) = unanswered.remove(&(link, xid)) {
                            let loss =
                                if *is_lost { " (the client never gets this reply)" } else { "" };
                            lines[index].result = Some(format!("{text}{loss}"));
                        }
                        continue;
                    }
                };
                (Some(name.to_string()), text)
            }
        };
        let ms = i64::try_from(time.as_millis()).unwrap_or(i64::MAX);
        let is_fault = matches!(entry, LogEntry::Fault(_));
        lines.push(Line { ms, session, text, result: None, count: 1, is_fault });
    }
    for index in unanswered.into_values() {
        lines[index].result = Some(NO_REPLY.into());
    }
    lines
}
