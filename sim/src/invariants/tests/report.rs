//! Pins a checker's violations in `reports.txt`, each with the sentences of its ending.
//!
//! No known bug causes some of these violations by itself, so only these runs have their sentences.

#[path = "../../../tests/truth/endings/findings.rs"]
mod findings;

use std::cell::Cell;

use zablab_cli::testing::pinned;
use zablab_core::types::ServerId;

use crate::frames::ending::sentences_of_violation;
use crate::frames::sentence::{Sentence, SentenceArg};
use crate::invariants::{Checker, Invariant, Violation};
use crate::simulation::ids::Host;
use crate::simulation::world::history::ViolationContext;

const COLUMNS_MAX: usize = 80;
const REPORTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/invariants/tests/reports.txt");

thread_local! {
    /// The number of reports that the running test has pinned.
    static REPORT_COUNT: Cell<u32> = const { Cell::new(0) };
}

/// Asserts that exactly these invariants are violated, and pins the report under the test's name.
#[track_caller]
pub(super) fn assert_violations(checker: &Checker, invariants: &[&str]) {
    let text = report(checker);
    let violated: Vec<&str> = checker.violations().iter().map(|it| it.invariant.id()).collect();
    assert_eq!(violated, invariants, "{text}");
    if violated.is_empty() {
        return;
    }

    let thread = std::thread::current();
    let name = thread.name().and_then(|name| name.strip_prefix("invariants::tests::"));
    let mut heading = name.expect("a test's thread has the test's name").to_owned();
    REPORT_COUNT.set(REPORT_COUNT.get() + 1);
    if REPORT_COUNT.get() > 1 {
        heading += &format!(" ({})", REPORT_COUNT.get());
    }
    pinned::check_section(REPORTS, &heading, &text);
}

/// Returns the text that the tests pin. Panics if a sentence does not state its finding.
fn report(checker: &Checker) -> String {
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
