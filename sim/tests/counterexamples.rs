//! Keeps the runs that show why stories and lessons state their conditions.

use std::fs;
use std::path::Path;

use zablab_sim::{runs, script};

#[test]
fn every_counterexample_holds_and_its_texts_state_the_condition() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for entry in fs::read_dir(root.join("tests/counterexamples")).expect("the directory exists") {
        let path = entry.expect("the entry is readable").path();
        let name = path.display();
        let text = fs::read_to_string(&path).expect("the file is UTF-8");
        let parsed = script::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        runs::play(&parsed, true).unwrap_or_else(|error| panic!("{name}: {error}"));

        let conditions: Vec<(&str, &str)> = text.lines().filter_map(condition).collect();
        assert!(!conditions.is_empty(), "{name} names no text");
        for (directory, words) in conditions {
            let prose = fs::read_to_string(root.join("../lessons").join(directory).join("en.md"));
            assert!(prose.is_ok_and(|it| it.contains(words)), "{directory} lacks “{words}”");
        }
    }
}

/// Returns the directory and the words of a comment such as `# course/locks: a connected holder`.
fn condition(line: &str) -> Option<(&str, &str)> {
    let (directory, words) = line.strip_prefix("# ")?.split_once(": ")?;
    let is_text = directory.starts_with("course/") || directory.starts_with("scenarios/");
    if is_text { Some((directory, words)) } else { None }
}
