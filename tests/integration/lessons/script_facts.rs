//! What the page needs to know about the source of a lesson's script, which it does not parse.

use serde_json::{Map, Value, json};
use zablab_sim::script::ast::Given;
use zablab_sim::script::{Command, Line, Script};

/// Returns the fields of `run.json` that `www/src/course/lesson/script-facts.ts` describes.
pub fn script_facts(script: &Script) -> Map<String, Value> {
    let mut bugs = Vec::new();
    let mut hosts = Vec::new();
    let mut questions = Map::new();
    let mut goals = Map::new();
    for (index, line) in script.lines.iter().enumerate() {
        match &line.command {
            Command::Given(Given::Bug(id)) => bugs.push(id.clone()),
            Command::Given(given @ (Given::Servers(_) | Given::Site(..))) => {
                hosts.push(given.to_string());
            }
            Command::Predict(prediction) => {
                let facts = question_facts(&script.lines[..index], line);
                questions.insert(prediction.name.clone(), facts);
            }
            Command::Goal { name, .. } => {
                goals.entry(name.clone()).or_insert(line.number.into());
            }
            _ => {}
        }
    }

    let mut facts = Map::new();
    if !bugs.is_empty() {
        facts.insert("bugs".to_owned(), bugs.into());
    }
    if !hosts.is_empty() {
        facts.insert("hosts".to_owned(), hosts.join("; ").into());
    }
    if !questions.is_empty() {
        facts.insert("questions".to_owned(), questions.into());
    }
    if !goals.is_empty() {
        facts.insert("goals".to_owned(), goals.into());
    }
    facts
}

fn question_facts(earlier: &[Line], question: &Line) -> Value {
    // The recorded output is the question's name, followed by its answer.
    let output = question.expected.as_ref().and_then(|block| block.lines.first());
    let correct = output.and_then(|text| text.split_once(' ')).map(|(_, answer)| answer);

    let mut settings_end = 0;
    let mut assertions = Vec::new();
    for line in earlier {
        match line.command {
            Command::Given(_) => settings_end = line.number,
            Command::Expect(_) | Command::Predict(_) => assertions.push(line.number),
            _ => {}
        }
        if let Some(block) = &line.expected {
            assertions.extend(block.number..=block.number + block.lines.len() as u32);
        }
    }
    json!({
        "correct": correct,
        "line": question.number,
        "settings_end": settings_end,
        "assertions": assertions,
    })
}
