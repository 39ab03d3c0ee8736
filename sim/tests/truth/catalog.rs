//! Requires each kind of sentence that an ending or a fate can have to occur in a named run, in
//! which it is checked. A sentence without a condition fails that check.
//!
//! For a violation that no known bug causes by itself, that run is a test of the invariant checker.

use zablab_sim::frames::sentence::Sentence;

use super::Checker;
use crate::frames::{lessons, record_any_run, record_run};
use crate::why::script_of;

/// An ending's mechanism can have any sentence about the situation.
const PREFIXES: [&str; 5] = ["ending.", "cause.", "wait.", "quorum.", "state.stuck"];

pub fn kinds() -> impl Iterator<Item = &'static str> {
    Sentence::KEYS.iter().copied().filter(|key| PREFIXES.iter().any(|it| key.starts_with(it)))
}

/// Returns the runs of `named-runs.txt`: each one's name, its required keys, and its script.
pub fn named_runs() -> Vec<(String, Vec<String>, String)> {
    let text = std::fs::read_to_string("tests/truth/named-runs.txt").expect("the file is readable");
    let mut runs = Vec::new();
    for paragraph in text.split("\n\n").filter(|it| !it.starts_with('#')) {
        let mut lines: Vec<&str> = paragraph.lines().collect();
        let (name, keys) = lines[0].split_once(": ").expect("a run begins with its name and keys");
        lines[0] = "zablab script 2";
        let keys = keys.split(' ').map(str::to_owned).collect();
        runs.push((name.to_owned(), keys, script_of(&lines)));
    }
    runs
}

/// Returns the scripts of the tests of endings and fates.
fn scripts_of_other_tests() -> Vec<String> {
    let endings = crate::why::BAD_RUNS.iter().chain(crate::why::unmet_needs::RUNS);
    let fates =
        crate::harms::FATES.iter().map(|(it, _)| script_of(&[crate::harms::BEFORE_FATE, it]));
    endings.map(|(parts, ..)| script_of(parts)).chain(fates).collect()
}

/// Returns the sentences that the tests of the invariant checker have checked and recorded.
fn sentences_of_checker_tests() -> Vec<String> {
    let mut keys = Vec::new();
    for entry in std::fs::read_dir("src/invariants/tests").expect("the directory is readable") {
        let text = std::fs::read_to_string(entry.expect("an entry").path()).expect("a text file");
        let recorded = text.lines().filter_map(|line| line.trim().strip_prefix("Sentences: "));
        keys.extend(recorded.flat_map(|line| line.split(' ')).map(str::to_owned));
    }
    keys
}

fn check_named_runs(checker: &mut Checker) {
    for (name, keys, script) in named_runs() {
        let earlier = std::mem::take(&mut checker.reached);
        checker.check_frames(&name, &script, record_any_run(&script));
        for key in keys.iter().filter(|key| !key.starts_with("why.")) {
            if !checker.reached.contains(key.as_str()) {
                let own = checker.reached.iter().filter(|it| it.starts_with("ending."));
                let problem = format!("{name} lacks {key}, and has {:?}", own.collect::<Vec<_>>());
                checker.failures.entry("named-runs.txt").or_default().push(problem);
            }
        }
        checker.reached.extend(earlier);
    }
}

#[test]
fn every_kind_of_sentence_in_an_ending_occurs_and_is_true() {
    let mut checker = Checker::new();
    check_named_runs(&mut checker);
    for script in scripts_of_other_tests() {
        checker.check_frames(&script.replace('\n', "; "), &script, record_any_run(&script));
    }
    for (name, script) in lessons().iter().filter(|(_, script)| script.contains("expect-violation"))
    {
        checker.check_frames(name, script, record_run(script));
    }

    checker.assert_all_true();

    let mut missing: Vec<&str> = kinds().filter(|key| !checker.reached.contains(key)).collect();
    println!("of {} kinds, no script has these {}: {missing:?}", kinds().count(), missing.len());
    let of_checker_tests = sentences_of_checker_tests();
    missing.retain(|key| of_checker_tests.iter().all(|it| it != key));
    assert!(missing.is_empty(), "add runs to named-runs.txt that have {missing:?}");
}
