//! The `commands` request, which finds the zkCli commands in typed or pasted text.
//!
//! The page enters the resulting lines, so a run contains only zkCli's own syntax, and replays the
//! same whatever the rules for pasted text become.

use zablab_core::zkcli::pasted::read_commands;

use super::messages::{Payload, Problem, ProblemKind};
use crate::script::SCRIPT_LEN_MAX;
use crate::trace_json::to_text;

/// Answers with a JSON array of command lines in `data`.
pub(super) fn find_commands(text: &str) -> Result<Payload, Problem> {
    if text.len() > SCRIPT_LEN_MAX {
        let message = format!("the text is longer than {SCRIPT_LEN_MAX} bytes");
        return Err(Problem { kind: ProblemKind::Request, message, line: None, column: None });
    }
    Ok(Payload::Data(to_text(&read_commands(text))))
}
