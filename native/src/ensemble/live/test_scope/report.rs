//! The report of a test: the request that each rule hit, and the trace.

use serde::Serialize;
use zablab_core::types::SessionId;

use super::Checkpoint;
use crate::common::report_text::Text;
use crate::ensemble::live::Live;
use crate::ensemble::live::client_faults::state::FaultState;
use crate::ensemble::live::client_faults::trace;
use crate::server::attach::session::SessionName;

/// The events since a checkpoint.
#[derive(Serialize)]
pub struct Report {
    pub text: String,
    /// A message for each of the test's rules that still waits, or could not inject its fault.
    unfired: Vec<String>,
}

impl Report {
    /// Describes the rules and requests since `start`.
    pub async fn since(live: &Live, start: &Checkpoint) -> Report {
        // A server answers only after it has reported its earlier traffic.
        live.supervisor.observe_all().await;
        let recording_end = live.recording().status().message;

        let state = live.faults();
        let mut text = Text::default();
        write_rules(&mut text, &state, start);
        write_trace(&mut text, &state, start);
        if let Some(reason) = recording_end {
            text.line(format_args!("  Warning:   {reason}"));
        }
        Report { text: text.0, unfired: unfired(&state, start) }
    }
}

fn unfired(state: &FaultState, start: &Checkpoint) -> Vec<String> {
    let pending = state
        .rules
        .pending_indices()
        .range(start.first_rule..)
        .map(|index| &state.rules.added()[*index]);
    let missed = pending.map(|added| (added.rule.clone(), added.describe_miss()));
    let all = state.rules.failures.iter().skip(start.failed).cloned().chain(missed);
    all.map(|(rule, reason)| format!("the rule '{rule}' never fired: {reason}")).collect()
}

fn write_rules(text: &mut Text, state: &FaultState, start: &Checkpoint) {
    let earlier = start.pending.iter().map(|index| &state.rules.added()[*index]);
    for added in earlier.chain(&state.rules.added()[start.first_rule..]) {
        let outcome = match &added.hit {
            Some(request) => format!("hit {request}"),
            None => format!("never fired: {}", added.describe_miss()),
        };
        text.line(format_args!("  The rule '{}' {outcome}.", added.rule));
    }
    for (rule, reason) in state.rules.failures.iter().skip(start.failed) {
        text.line(format_args!("  The rule '{rule}' could not inject its fault: {reason}."));
    }
}

fn write_trace(text: &mut Text, state: &FaultState, start: &Checkpoint) {
    let Some(log) = &state.log else { return };
    let lines = trace::excerpt_to_end(log.since(start.time), state.sessions.ids());
    if lines.is_empty() {
        text.line("  The servers received no request on a znode.");
    }
    trace::write_table(text, &lines, 0);

    let mut sessions = Vec::new();
    for (index, id) in state.sessions.ids().iter().enumerate() {
        let name = SessionName(index).to_string();
        if lines.iter().any(|line| line.session.as_ref() == Some(&name)) {
            sessions.push(format!("{name} = {}", SessionId(*id)));
        }
    }
    if !sessions.is_empty() {
        text.line("");
        text.line(format_args!("  Sessions:  {}", sessions.join(", ")));
    }
}
