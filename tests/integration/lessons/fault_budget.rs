//! Checks `allow` and `expect-unreached` in scripts, and the fault budget of an interactive run.

use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Payload, ProblemKind, Request, Source};
use zablab_sim::runs::play;
use zablab_sim::script::{Script, parse};

fn print_commands(script: &Script) -> String {
    let lines = script.lines.iter().map(|line| format!("{}\n", line.command));
    lines.filter(|line| !line.starts_with("given")).collect()
}

fn run(lines: &str) -> Result<(), String> {
    let text = format!("zablab script 2\nstart all\nrun for 1s\n{lines}\n");
    let script = parse(&text).map_err(|error| error.to_string())?;
    let printed = print_commands(&script);
    let again = parse(&format!("zablab script 2\n{printed}")).expect("the printed lines parse");
    assert_eq!(print_commands(&again), printed);
    play(&script, true).map(|_| ()).map_err(|error| error.to_string())
}

#[test]
fn actions_within_the_budget_pass() {
    for lines in [
        "allow crash 2 start *\ncrash 1,2\nstart 1,2\nrun for 1s\nwait 1ms",
        "allow partition 1\npartition 1 from 2,3\nexpect blocked(3, 1) and not blocked(2, 3)",
        "allow connect 1 create * reconfig 1\nc: connect 1\nc: create /a\nc: create /b",
        "allow crash 1\ncrash 1\nmark free\ncrash 2\nwipe 2",
    ] {
        assert_eq!(run(lines), Ok(()), "{lines}");
    }
}

#[test]
fn invalid_budgets_and_excess_actions_fail() {
    for (lines, why) in [
        ("allow crash 1\ncrash 1,2", "line 5: `crash` exceeds its fault budget of 1"),
        ("allow crash 1\npause 1", "`pause` is not allowed"),
        ("allow crash 1\nc: connect 1", "`connect` is not allowed"),
        ("allow crash 1\nreset 1 3", "`reset` is not allowed"),
        ("allow partition 1\npartition 1->2\nrun for 2s\npartition 2->3", "budget of 1"),
        ("allow crsh 1", "an action or a client operation"),
        ("allow crash 1 crash 2", "each action only once"),
        ("allow crash", "a number of uses"),
    ] {
        let error = run(lines).expect_err(lines);
        assert!(error.contains(why), "{lines}: {error}");
    }
}

#[test]
fn a_goal_can_be_expected_to_stay_unreached() {
    assert_eq!(run("goal down not up(1)\ncrash 2\nexpect-unreached"), Ok(()));
    let reached = run("goal down not up(1)\ncrash 1\nstart 1\nexpect-unreached");
    assert!(reached.is_err_and(|why| why.contains("no goal is still unreached")));
}

#[test]
fn the_lab_refuses_actions_over_budget_and_refunds_on_going_back() {
    let mut lab = Lab::new();
    let mut ask = |request| lab.handle(request).map(|done| done.more).map_err(|error| error.kind);
    let act = |line: &str| Request::Act { line: line.to_owned(), at_us: None };
    let seek = |position| Request::Seek { branch: 0, position, forget: false };
    let restrict = || Request::Restrict { allow: Some("crash 1".to_owned()), from: 3 };
    let used = |result| match result {
        Ok(Payload::Budget(allowances)) => allowances.first().map(|crash| crash.used),
        _ => None,
    };
    assert!(ask(Request::Open(Source::Script("zablab script 2\n".to_owned()))).is_ok());
    assert!(ask(act("start all")).is_ok());
    assert_eq!(used(ask(restrict())), Some(0));
    assert_eq!(ask(act("pause 1")), Err(ProblemKind::Forbidden));
    assert_eq!(ask(act("crash 1,2")), Err(ProblemKind::Spent));
    assert!(ask(act("crash 1")).is_ok());
    assert_eq!(used(ask(restrict())), Some(1));
    assert_eq!(ask(act("crash 2")), Err(ProblemKind::Spent));
    assert!(ask(seek(2)).is_ok());
    assert_eq!(ask(act("crash 2")), Err(ProblemKind::Forbidden));
    assert!(ask(seek(3)).is_ok());
    assert!(ask(act("crash 2")).is_ok());
    assert!(ask(Request::Restrict { allow: None, from: 0 }).is_ok());
    assert!(ask(act("pause 1")).is_ok());
}
