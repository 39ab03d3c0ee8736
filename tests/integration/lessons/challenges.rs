//! Checks that the goal of each script under `lessons/challenges` depends on its wrong rule and on
//! its actions. The parent module checks that the scripts reach their goals within their budgets.

use std::fs;
use std::path::Path;

use zablab_sim::script::ast::Given;
use zablab_sim::script::{Command, Failure, Line, Script};
use zablab_sim::{runs, script};

/// The simulated time after which an undisturbed run has passed all session and quorum timeouts.
const IDLE_US: u64 = 60_000_000;

pub(super) fn is_challenge(path: &Path) -> bool {
    path.ancestors().nth(2).is_some_and(|parent| parent.ends_with("challenges"))
}

/// Runs `check` on the lines of each script that has a goal, and reports all failures.
fn check_each(check: impl Fn(Vec<Line>) -> Result<(), String>) {
    let mut failures = Vec::new();
    for path in super::scripts().iter().filter(|path| is_challenge(path)) {
        let text = fs::read_to_string(path).expect("the script can be read");
        let lines = script::parse(&text).expect("the script parses").lines;
        if lines.iter().any(is_goal)
            && let Err(why) = check(lines)
        {
            failures.push(format!("{}: {why}", path.display()));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

fn is_goal(line: &Line) -> bool {
    matches!(line.command, Command::Goal { .. })
}

fn is_bug(line: &Line) -> bool {
    matches!(line.command, Command::Given(Given::Bug(_)))
}

fn expects_violation(line: &Line) -> bool {
    matches!(line.command, Command::ExpectViolation(_))
}

/// Plays `lines`, lets time pass, and checks that the goal has not been reached.
fn play_without_reaching_goal(lines: Vec<Line>) -> Result<(), String> {
    let commands = [Command::RunFor(IDLE_US), Command::ExpectUnreached];
    let script: Script = lines.into_iter().map(|line| line.command).chain(commands).collect();
    match runs::play(&script, false) {
        // A shortened script need not cause all the violations that it expects.
        Err(error) if !matches!(error.failure, Failure::NotBroken { .. }) => Err(error.to_string()),
        Ok(_) | Err(_) => Ok(()),
    }
}

#[test]
fn challenge_actions_are_harmless_on_correct_servers() {
    check_each(|mut lines| {
        if !lines.iter().any(is_bug) {
            return Ok(());
        }
        lines.retain(|line| !is_bug(line) && !expects_violation(line));
        play_without_reaching_goal(lines)
    });
}

#[test]
fn waiting_alone_solves_no_challenge() {
    check_each(|mut lines| {
        lines.truncate(lines.iter().position(is_goal).map_or(0, |goal| goal + 1));
        play_without_reaching_goal(lines)
    });
}

#[test]
fn each_wrong_choice_violates_a_named_invariant() {
    check_each(|lines| {
        let is_choice = !lines.iter().any(|line| matches!(line.command, Command::Allow(_)));
        match !is_choice || lines.iter().any(expects_violation) {
            true => Ok(()),
            false => Err("expected an `expect-violation` line".to_owned()),
        }
    });
}
