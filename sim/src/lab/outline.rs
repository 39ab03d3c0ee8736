//! The request `outline`, which returns where the parts of a script end, for the page's build.

use serde::Serialize;

use super::messages::{Payload, Problem};
use crate::script::Action;
use crate::script::parsing::parse::parse;
use crate::script::syntax::ast::{Call, ClientAction, Command, Predicate, Script, Term};
use crate::script::syntax::vocabulary::{ClientFn, ServerFn};
use crate::trace_json::to_text;

/// The answer to `outline`, as JSON in `data`. Lines are counted from 1.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct ScriptOutline {
    marks: Vec<MarkLine>,
    /// The last line that waits for the servers to start or the clients to connect, before anything
    /// else happens. It is 0 if there is none.
    setup_end: u32,
}

/// A `mark` line.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct MarkLine {
    name: String,
    line: u32,
}

pub(super) fn outline(text: &str) -> Result<Payload, Problem> {
    let script = parse(text)?;
    let marks = script.lines.iter().filter_map(|line| match &line.command {
        Command::Mark(name) => Some(MarkLine { name: name.clone(), line: line.number }),
        _ => None,
    });
    let outline = ScriptOutline { marks: marks.collect(), setup_end: setup_end(&script) };
    Ok(Payload::Data(to_text(&outline)))
}

fn setup_end(script: &Script) -> u32 {
    let mut end = 0;
    for line in &script.lines {
        match &line.command {
            Command::RunUntil { predicate, .. } if is_readiness(predicate) => end = line.number,
            Command::Given(_)
            | Command::Expect(_)
            | Command::Act(Action::Start(_))
            | Command::Act(Action::Client { op: ClientAction::Connect { .. }, .. }) => {}
            _ => break,
        }
        // A script records only the output that it is about.
        if line.expected.is_some() {
            break;
        }
    }
    end
}

/// Returns true for a predicate that begins with a serving ensemble or a connected client.
fn is_readiness(predicate: &Predicate) -> bool {
    match predicate {
        Predicate::And(operands) | Predicate::Or(operands) => match operands.as_slice() {
            [
                Predicate::Truth(Call::Server(ServerFn::Leads, _)),
                Predicate::Each { all: true, .. },
                ..,
            ] => true,
            operands => operands.first().is_some_and(is_readiness),
        },
        Predicate::Compare(Term::Call(Call::Client(ClientFn::State, _)), _, Term::Word(state)) => {
            state == "CONNECTED"
        }
        Predicate::Compare(Term::Call(Call::Count(pattern)), ..) => {
            pattern.event == "ClientConnected" && pattern.fields.is_empty()
        }
        _ => false,
    }
}
