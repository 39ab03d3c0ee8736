//! Tests of `zablab-sim run --narrate` that no script in `reports/narrations` can hold.

use crate::support::{pin, save, script_of, simulator};

const CONNECTED: &str = "zablab script 2; given established; c1: connect 3; advance 500ms";

/// Returns the exit code and standard output.
fn narrate(arguments: &[&str]) -> (Option<i32>, String) {
    let (code, output, _) = simulator(&[&["run", "--narrate"], arguments].concat());
    (code, output)
}

/// `www/tests/engine/beats.test.ts` checks the page against the same times.
#[test]
fn lines_are_those_of_the_page() {
    let (_, output) = narrate(&["sim/tests/beats.txt"]);
    let times: Vec<&str> =
        output.lines().filter_map(|line| Some(line.split_once(" s  ")?.0.trim())).collect();
    let expected = include_str!("beats.txt").lines().filter_map(|it| it.strip_prefix("# At: "));
    assert_eq!(times, expected.flat_map(str::split_whitespace).collect::<Vec<_>>());
}

/// The crash of S1 comes after that line.
#[test]
fn the_narration_up_to_a_failing_line_is_pinned() {
    for line in ["expect leads(1)", "run until leads(1) within 1s", "torn-write 1"] {
        let script = script_of(&[CONNECTED, "crash 3", line, "crash 1; advance 1s"]);
        let (code, output) = narrate(&[&save("failed.txt", script)]);
        assert_eq!(code, Some(1), "{output}");
        pin(&format!("run --narrate, which fails at `{line}`"), &output);
    }

    let invalid = save("invalid.txt", "zablab script 2\nno such command\n");
    assert_eq!(narrate(&[&invalid]), (Some(1), String::new()));
}

#[test]
fn user_text_is_neither_a_template_nor_a_control_sequence() {
    let script = script_of(&[
        "zablab script 2; given paxos acceptors 3; given paxos proposers 1",
        "P1: propose \"{host}\\n\u{1b}[2J\u{202e}\"; advance 1s",
    ]);
    let (_, output) = narrate(&[&save("text.txt", script)]);
    let outcome = output.lines().last().expect("the run has an outcome");
    assert!(outcome.contains(r"{host}\n\u{1b}[2J\u{202e}"), "{output}");
    assert!(!output.contains(['\u{1b}', '\u{202e}']), "{output:?}");
}

#[test]
fn a_link_follows_the_narration_and_has_the_same_one() {
    let script = save("script", script_of(&[CONNECTED, "alice: connect 1; advance 1s"]));
    let (_, narration) = narrate(&[&script]);
    let (_, output) = narrate(&["--link", &script]);
    let link = save("link", output.strip_prefix(&narration).expect("the narration comes first"));

    let both = format!("\n==> {script} <==\n{narration}\n==> {link} <==\n{narration}");
    assert_eq!(narrate(&[&script, &link]), (Some(0), both));
    assert_eq!(narrate(&["--trace", &script]), (Some(2), String::new()));
}
