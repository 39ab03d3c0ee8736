//! Keeps the runs that show why stories and lessons state their conditions.

use crate::support::{list, play, read, repository};

#[test]
fn every_counterexample_holds_and_its_texts_state_the_condition() {
    for path in list(repository("sim/tests/counterexamples")) {
        let name = path.display();
        let text = read(&path);
        play(&text);

        let conditions: Vec<(&str, &str)> = text.lines().filter_map(condition).collect();
        assert!(!conditions.is_empty(), "{name} names no text");
        for (directory, words) in conditions {
            let prose = read(repository("lessons").join(directory).join("en.md"));
            assert!(prose.contains(words), "{directory} lacks “{words}”");
        }
    }
}

/// Returns the directory and the words of a comment such as `# course/locks: a connected holder`.
fn condition(line: &str) -> Option<(&str, &str)> {
    let (directory, words) = line.strip_prefix("# ")?.split_once(": ")?;
    let is_text = directory.starts_with("course/") || directory.starts_with("scenarios/");
    if is_text { Some((directory, words)) } else { None }
}
