//! Generates the page's copy of the table of known bugs.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::path::Path;

use serde_json::{Map, Value, json};
use zablab_cli::testing::pinned;
use zablab_core::injected_bugs::{Bug, Definition, Detection, Origin, Subject};

use crate::support::{list, read, repository};

const HEADER: &str = "\
// Generated from core/src/injected_bugs/table.rs and lessons/scenarios. To regenerate this file:
//   REWRITE=1 cargo test --profile ci --workspace --test integration bug_definitions
";

#[test]
fn ids_are_unique_and_ordered() {
    for pair in Bug::ALL.windows(2) {
        let [first, second] = [pair[0].id(), pair[1].id()];
        assert!(sort_key(first) < sort_key(second), "{second} cannot follow {first}");
    }
}

#[test]
fn generated_file_is_pinned() {
    let subjects: BTreeSet<Subject> = Bug::ALL.iter().map(|bug| bug.definition().subject).collect();
    let subjects: Value = subjects.iter().map(variant_name).collect();
    let rows = Bug::ALL.iter().map(|bug| (bug.id().to_owned(), row(bug.definition())));
    let fresh = [
        HEADER.to_owned(),
        format!("export const SUBJECTS = {subjects} as const;\n"),
        export("BUG_DEFINITIONS", rows),
        export("BUG_SCENARIOS", scenarios()),
        export("BUG_MESSAGES", messages()),
    ]
    .join("\n");

    pinned::check_file(repository("www/src/engine/bug-definitions.ts"), &fresh);
}

/// Orders ids by their number, and then by their suffix.
fn sort_key(id: &str) -> (u32, &str) {
    let digits = id.trim_start_matches('M').trim_end_matches(char::is_lowercase);
    (digits.parse().expect("an id has the form M18 or M18c"), id)
}

/// Returns the declaration of an object, with one line for each property.
fn export(name: &str, properties: impl IntoIterator<Item = (String, Value)>) -> String {
    let mut text = format!("export const {name} = {{\n");
    for (key, value) in properties {
        text += &format!("  {key:?}: {value},\n");
    }
    text + "} as const;\n"
}

fn row(bug: &Definition) -> Value {
    let origin = match bug.origin {
        Origin::Reported(issues) => json!({ "issue": issues[0], "kind": "reported" }),
        other => json!({ "kind": variant_name(other) }),
    };
    let undetected = match bug.scenario_detection {
        Detection::Immediately => None,
        other => Some(variant_name(other)),
    };
    let ensemble = without_defaults([
        ("given", json!(bug.lab_given)),
        ("observer", json!(bug.lab_observer)),
        ("reconfig", json!(bug.lab_reconfig)),
        ("servers", json!(bug.lab_servers)),
    ]);
    let lines = without_defaults([
        ("order", json!(bug.line_order)),
        ("untraced", json!(bug.untraced_lines)),
        ("wrong", bug.wrong_lines.iter().map(|line| line.id).collect()),
    ]);

    json!({
        "ensemble": ensemble,
        "lines": lines,
        "origin": origin,
        "subject": variant_name(bug.subject),
        "undetected": undetected,
    })
}

fn without_defaults(properties: impl IntoIterator<Item = (&'static str, Value)>) -> Value {
    let defaults = [Value::Null, json!(false), json!([])];
    let mut object = Map::new();
    for (key, value) in properties {
        if !defaults.contains(&value) {
            object.insert(key.to_owned(), value);
        }
    }
    object.into()
}

/// Returns the scenarios named `bug-*`, in the order in which each topic's `en.md` describes them.
fn scenarios() -> Vec<(String, Value)> {
    let topics = list(repository("lessons/scenarios"));

    let mut scenarios = Vec::new();
    for directory in topics.iter().filter(|path| path.is_dir()) {
        let topic = directory.file_name().and_then(|name| name.to_str());
        for line in read(directory.join("en.md")).lines() {
            if let Some(heading) = line.strip_prefix("## ")
                && let Some((name, _)) = heading.split_once(':')
                && name.starts_with("bug-")
            {
                let bug = first_bug(&directory.join(format!("{name}.txt")));
                let mark = bug.definition().scenario_mark;
                let scenario = json!({ "bug": bug.id(), "mark": mark, "topic": topic });
                scenarios.push((name.to_owned(), scenario));
            }
        }
    }
    scenarios
}

fn first_bug(script: &Path) -> Bug {
    let text = read(script);
    let id = text.lines().find_map(|line| line.strip_prefix("given bug "));
    let bug = id.and_then(|id| Bug::from_id(id.trim()));
    bug.unwrap_or_else(|| panic!("{} has no `given bug` with a known id", script.display()))
}

/// Returns the texts of all bugs in both languages, by the page's key for each.
fn messages() -> Vec<(String, Value)> {
    let mut messages = Vec::new();
    for bug in Bug::ALL {
        let Definition { en, zh, wrong_lines, .. } = *bug.definition();
        messages.push((format!("bug.{}", bug.id()), json!({ "en": en, "zh-CN": zh })));

        for line in wrong_lines {
            let key = format!("wrong.{}.{}", bug.id(), line.id);
            messages.push((key, json!({ "en": line.en, "zh-CN": line.zh })));
        }
    }
    messages
}

/// Returns the page's name for a variant without fields.
fn variant_name(variant: impl Debug) -> String {
    format!("{variant:?}").to_lowercase()
}
