//! Authors copy the repository's scripts, so these must be written as the manual teaches.

use std::path::{Path, PathBuf};

use zablab_sim::legacy::keywords::current_keyword;

use crate::support::{list, read, repository};

const SCRIPT_DIRECTORIES: [&str; 8] = [
    "docs",
    "lessons",
    "sim",
    "tests/browser",
    "tests/integration",
    "wasm",
    "www/src",
    "www/tests",
];

/// Adds the scripts below `path` to `scripts`, except those that earlier releases wrote.
fn collect_scripts(path: &Path, scripts: &mut Vec<(PathBuf, String)>) {
    if path.ends_with("released") {
        return;
    }
    if path.is_dir() {
        for entry in list(path) {
            collect_scripts(&entry, scripts);
        }
    } else if path.extension().is_some_and(|extension| extension == "txt" || extension == "zls") {
        let text = read(path);
        if text.lines().any(|line| line.starts_with("given ") || line.starts_with("zablab script"))
        {
            scripts.push((path.to_owned(), text));
        }
    }
}

fn repository_scripts() -> Vec<(PathBuf, String)> {
    let mut scripts = Vec::new();
    for directory in SCRIPT_DIRECTORIES {
        collect_scripts(&repository(directory), &mut scripts);
    }
    assert!(scripts.len() > 300, "found only {} scripts", scripts.len());
    scripts
}

/// Returns the legacy keywords of a line. It is not parsed, because templates have placeholders.
fn legacy_keywords(line: &str) -> Vec<&str> {
    let code = line.split('#').next().unwrap_or_default();
    let words: Vec<&str> = code.split_whitespace().collect();
    let mut keywords = match words.as_slice() {
        ["allow", actions @ ..] => actions.to_vec(),
        ["given", keyword, ..] | [keyword, ..] => vec![*keyword],
        [] => Vec::new(),
    };

    // A function's name is the word before an opening parenthesis.
    for (at, _) in code.match_indices('(') {
        keywords.extend(code[..at].rsplit(|c: char| !c.is_alphanumeric() && c != '_').next());
    }

    keywords.retain(|keyword| current_keyword(keyword) != *keyword);
    keywords
}

#[test]
fn a_legacy_spelling_counts_only_where_it_is_a_keyword() {
    assert_eq!(legacy_keywords("cut 1 from 2"), ["cut"]);
    assert_eq!(legacy_keywords("given window 3"), ["window"]);
    assert_eq!(legacy_keywords("allow crash 1 lose *"), ["lose"]);
    assert_eq!(legacy_keywords("expect not (broken(Z1) or oks(c) == {n})"), ["broken", "oks"]);
    for line in ["mark cut", "cut: close", "zoo-cfg 1 names 1..3", "expect child_names(c) # oks(c)"]
    {
        assert!(legacy_keywords(line).is_empty(), "{line}");
    }
}

#[test]
fn scripts_use_the_current_keywords() {
    for (path, text) in repository_scripts() {
        let paragraphs = text.split("\n\n").filter_map(|it| it.split("\n----\n").next());
        for line in paragraphs.flat_map(str::lines) {
            let legacy = legacy_keywords(line);
            assert!(legacy.is_empty(), "{}: `{line}` uses {legacy:?}", path.display());
        }
    }
}

#[test]
fn scripts_have_version_2() {
    for (path, text) in repository_scripts() {
        let first = text.lines().find(|line| !line.starts_with('#'));
        assert_eq!(first, Some("zablab script 2"), "{}", path.display());
    }
}
