//! Requires each kind of sentence that an ending or a fate can have to occur in a named run, in
//! which it is checked. A sentence without a condition fails that check.
//!
//! For a violation that no known bug causes by itself, that run is a test of the invariant checker.

use zablab_sim::frames::sentence::Sentence;

use super::Checker;
use crate::frames::{lessons, record_any_run, record_run};
use crate::support::{read, repository, script_of, scripts_in};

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

/// Returns the sentences that the tests of the invariant checker have checked and pinned.
fn sentences_of_checker_tests() -> Vec<String> {
    let text = read(repository("sim/src/invariants/tests/reports.txt"));
    let pinned = text.lines().filter_map(|line| line.trim().strip_prefix("Sentences: "));
    pinned.flat_map(|line| line.split(' ')).map(str::to_owned).collect()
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
    for path in ["reports/endings", "reports/unmet-needs", "reports/fates"].map(scripts_in).concat()
    {
        let script = read(&path);
        checker.check_frames(&path.display().to_string(), &script, record_any_run(&script));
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
