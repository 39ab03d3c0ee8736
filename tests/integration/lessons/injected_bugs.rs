//! Checks that an injected bug changes one rule: its run equals the correct run until that rule
//! first takes effect.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use zablab_core::config::Revision;
use zablab_core::injected_bugs::Bug;
use zablab_sim::{TraceEvent, runs, script};

/// Runs a script at `revision` until it ends or fails, and returns its events.
fn trace(text: &str, revision: u32) -> Vec<TraceEvent> {
    let (header, lines) = text.split_once('\n').expect("the script has a header");
    let text = format!("{header}\ngiven revision {revision}\n{lines}");
    let run = runs::play(&script::parse(&text).expect("the script parses"), false);
    run.map_or_else(|error| error.events, |run| run.events)
}

#[test]
fn runs_first_differ_where_the_rule_of_the_bug_applies() {
    let latest = Revision::LATEST.number();
    let mut without_effect: BTreeSet<&str> = Bug::ALL.iter().map(|bug| bug.id()).collect();
    for path in super::scripts() {
        let text = fs::read_to_string(&path).expect("the script can be read");
        // If a script has several bugs, the last one is compared with the others alone.
        let last = text.lines().filter_map(|line| line.strip_prefix("given bug ")).next_back();
        let Some(bug) = last else { continue };
        let wrong = trace(&text, latest);
        let correct = trace(&text.replace(&format!("given bug {bug}\n"), ""), latest);
        if let Some(first) = wrong.iter().zip(&correct).find(|(wrong, correct)| wrong != correct) {
            let first = format!("{first:?}");
            let expected = Bug::from_id(bug).expect("the bug is known").definition().first_effect;
            assert!(
                expected.is_some_and(|event| first.contains(event)),
                "{}: the first_effect of {bug} is {expected:?}, found {first}",
                path.display()
            );
            without_effect.remove(bug);
        }
    }
    if std::env::var_os("LESSON").is_none() {
        let expected = Bug::ALL.iter().filter(|bug| bug.definition().first_effect.is_none());
        assert_eq!(without_effect, expected.map(|bug| bug.id()).collect());
    }
}

/// M21 makes a follower see a gap, which a correct follower reports as a protocol error.
#[test]
fn only_stored_revisions_disable_unrelated_safeguards() {
    let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons");
    let text = fs::read_to_string(lessons.join("scenarios/sync/bug-gap-after-diff.txt"));
    let text = text.expect("the script can be read");
    let is_reported = |at| format!("{:?}", trace(&text, at)).contains("UnexpectedPacket");
    assert_eq!([1, 2, 3].map(is_reported), [false, false, true]);
    let with_unused_bug = text.replace("given bug M21\n", "given bug M21\ngiven bug M42\n");
    assert_eq!(trace(&with_unused_bug, 3), trace(&text, 3));
}
