//! The script parser, for the language of version 0.3.0. Every error reports the line, the column
//! and the expected input.
//!
//! The parser does not check that servers exist; that happens when the script runs.

use super::ast::{Action, Line, Script};
use crate::compat::conversions::{Convert, unreleased_line};
use crate::script::ParseError;
use crate::script::parsing::parse as current;

#[doc(hidden)]
pub use crate::compat::script_parse::*;
pub use crate::script::parsing::parse::{parse_predicate, parse_predict};

/// Parses a script.
///
/// # Errors
/// Returns the first syntax error or exceeded limit. A command that is newer than version 0.3.0
/// needs [`crate::current::script::parse()`].
pub fn parse(text: &str) -> Result<Script, ParseError> {
    let lines = current::parse(text)?.lines.into_iter().map(|line| {
        Line::from_current(line.clone())
            .ok_or_else(|| unreleased_line(line.number, &line.command, "script::parse"))
    });
    Ok(Script { lines: lines.collect::<Result<_, _>>()? })
}

/// Parses a single action, as sent by the page or stored in a `.zlab` file.
///
/// # Errors
/// Fails if the text is not a valid action. The error's line number is 1. An action that is newer
/// than version 0.3.0 needs [`crate::current::script::parse_action`].
pub fn parse_action(text: &str) -> Result<Action, ParseError> {
    Action::from_current(current::parse_action(text)?)
        .ok_or_else(|| unreleased_line(1, &text.trim(), "script::parse_action"))
}
