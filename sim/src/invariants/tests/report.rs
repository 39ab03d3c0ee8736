//! Prints a checker's violations, each with the sentences of its ending.
//!
//! No known bug causes some of these violations by itself, so only these runs have their sentences.

#[path = "../../../tests/truth/endings/findings.rs"]
mod findings;

use zablab_core::types::ServerId;

use crate::frames::ending::sentences_of_violation;
use crate::frames::sentence::{Sentence, SentenceArg};
use crate::invariants::{Checker, Invariant, Violation};
use crate::simulation::ids::Host;
use crate::simulation::world::history::ViolationContext;

const COLUMNS_MAX: usize = 80;

/// Returns the text that the tests record. Panics if a sentence does not state its finding.
pub(super) fn report(checker: &Checker) -> String {
    let mut text = String::new();
    for violation in checker.violations() {
        text += &wrap_text(&violation.to_string());
        // X3 has an ending only if two values were chosen.
        if violation.invariant == Invariant::X3 && !checker.has_chosen_two_values() {
            continue;
        }

        let is_leading = |sid: &ServerId| checker.shadow_state.server(*sid).leading.is_some();
        let is_paxos = violation.invariant.id().starts_with('X');
        let is_at_leader = !is_paxos && violation.servers.first().is_some_and(is_leading);
        let context = ViolationContext { is_at_leader, ..ViolationContext::default() };

        let [harm, mechanism] = sentences_of_violation(violation, context);
        for sentence in [&harm, &mechanism] {
            let is_true = *sentence == Sentence::TwoValues || findings::states(sentence, violation);
            assert!(is_true, "{sentence:?} does not state this finding: {violation}");
        }
        text += &format!("    Sentences: {} {}\n", harm.key(), mechanism.key());
    }
    text
}

/// Wraps text, indenting the continuation lines.
fn wrap_text(text: &str) -> String {
    let mut lines = String::new();
    let mut column = 0;
    for word in text.split(' ') {
        if column > 0 && column + word.len() > COLUMNS_MAX {
            lines.push_str("\n   ");
            column = 3;
        }
        if column > 0 {
            lines.push(' ');
        }
        lines.push_str(word);
        column += word.len() + 1;
    }
    lines + "\n"
}
