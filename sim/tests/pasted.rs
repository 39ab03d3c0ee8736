//! Tests of text as people paste it: zkCli commands, scripts, `zoo.cfg` files and real zxids.

mod commands;
mod given_states;
mod logs;
mod no_effect;
mod scripts;
mod textbook;
mod zoo_cfg;

use zablab_sim::lab::Lab;
use zablab_sim::lab::editor::messages::{Change, EditorReply, EditorTask, Issue, Scenario};
use zablab_sim::lab::messages::{Payload, Request};

fn edit(script: &str, change: Option<Change>) -> Scenario {
    let task = EditorTask::Edit { script: script.to_owned(), change };
    match Lab::new().handle(Request::Editor { task }).expect("a reply").more {
        Payload::Editor(EditorReply::Edit { scenario }) => *scenario,
        other => panic!("{other:?}"),
    }
}

/// Returns the name of the message that the page shows.
fn case(issue: &Issue) -> String {
    let code = serde_json::to_value(issue.code).expect("a code is JSON");
    let code = code.as_str().expect("a code is a string");
    issue.variant.as_ref().map_or(code.to_owned(), |variant| format!("{code}.{variant}"))
}
