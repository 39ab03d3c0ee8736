//! Exercises: their answers, their links, and what stays hidden.

use zablab_sim::lab::messages::{Exercise, FramesRequest};

use super::*;

const EXAM: &str = r#"zablab script 2
given title "作业 3 <b>"
given question "Who \"leads\"?\nWhy?"
given answer leader
given servers 5
given log 1..3: (1,1)..(1,9)
given log 4,5: (1,1)..(1,8)
start 3..5
"#;
const RUNNING: &str = "start all
run until all(s in all: serving(s)) within 5s
c1: connect 1
c1: create /a \"old\"
c1: create /e \"\" ephemeral
run until successes(c1) == 2 within 5s
mark question
";

fn exercise_of(done: Done) -> Exercise {
    match done.more {
        Payload::Exercise(exercise, true) => *exercise,
        other => panic!("expected an exercise with an unchanged trace, got {other:?}"),
    }
}

fn open(source: Source) -> (Lab, Exercise) {
    let (lab, done) = super::open(source);
    (lab, exercise_of(done))
}

#[test]
fn computes_the_answer_and_keeps_it_in_the_link() {
    let (_, exercise) = open(Source::Played(EXAM.into()));
    assert_eq!((&*exercise.title, &*exercise.question), ("作业 3 <b>", "Who \"leads\"?\nWhy?"));
    assert_eq!(exercise.choices, ["1", "2", "3", "4", "5", "none"]);
    assert_eq!((exercise.answer.as_deref(), exercise.position), (Some("3"), 3));
    assert_eq!(open(Source::Link(exercise.link.clone())).1, exercise);

    let (mut lab, solution) = super::open(Source::Link(exercise.solution));
    assert_eq!(solution.more, Payload::Value(true));
    assert_eq!(exercise.reasons.last(), Some(&solution.view.position));
    assert!(exercise.reasons.len() > 1 && predicate_holds(&mut lab, "leads(3)"));
}

#[test]
fn hidden_future_cannot_be_reached_or_exported() {
    let script = format!("{EXAM}run for 1s\ncrash 3\n");
    let (mut lab, exercise) = open(Source::Played(script.clone()));
    let after = run_for(&mut lab, 5000);
    assert_eq!((after.view.length, after.frames.len()), (3, 0));
    for request in [
        Request::Step(StepSelection::Count(1)),
        Request::Act { line: "crash 4".into(), at_us: None },
        Request::Frames(FramesRequest::new(0, 3, 4)),
        Request::Predict { line: "predict q leader(4) after serving(4) within 5s".into() },
    ] {
        let shown = format!("{request:?}");
        assert!(lab.handle(request).is_err(), "{shown}");
    }
    assert!(!export(&mut lab, ExportFormat::Script).contains("crash"));
    assert!(!export(&mut lab, ExportFormat::Jsonl).contains("Elected"));
    assert_eq!(export(&mut lab, ExportFormat::Zlab), exercise.link);

    let shown = script.replace("given servers", "given hide-future off\ngiven servers");
    let (mut lab, exercise) = open(Source::Played(shown));
    assert!(!exercise.hidden && !frames(&mut lab, 0, 3, 20).is_empty());
}

#[test]
fn answers_each_kind_of_question() {
    for (query, future, answer) in [
        ("leader", "crash 3", Some("2")),
        ("leader", "pause 3", Some("2")),
        ("leader", "crash 2,3", Some("none")),
        ("epoch", "crash 3", Some("2")),
        ("epoch", "crash 2,3", None),
        ("election", "crash 2", Some("no")),
        ("election", "pause 3", Some("yes")),
        ("sync 2", "crash 2\nstart 2", Some("DIFF")),
        ("sync 2", "", None),
        ("exists /e", "c1: crash", Some("no")),
        ("exists /e", "crash 3", Some("yes")),
        ("value /a", "c1: set /a \"new\"", Some("new")),
        ("value /missing", "", None),
        ("result c1", "c1: create /a \"\"", Some("NODEEXISTS")),
        ("expires c1", "c1: pause", Some("yes")),
        ("expires c1", "crash 2", Some("no")),
        ("predict q role(1) after leads(2) within 9s as FOLLOWING=f *=x", "crash 3", Some("f")),
    ] {
        let head = format!("zablab script 2\ngiven title \"t\"\ngiven answer {query}\n");
        let (_, exercise) = open(Source::Played(format!("{head}{RUNNING}{future}\n")));
        assert_eq!(exercise.answer.as_deref(), answer, "{query} after {future}");
        let is_offered = exercise.choices.iter().any(|choice| Some(&**choice) == answer);
        assert!(is_offered || exercise.choices.is_empty() || answer.is_none(), "{query}");
    }
}

#[test]
fn predict_line_sets_the_position_and_the_answer() {
    let script = "zablab script 2\ngiven question \"Who?\"\nstart 1,2\nstep 4\n\
                  predict q leader(1) after serving(1) within 5s as 2=two 1=one\n";
    let (_, exercise) = open(Source::Played(script.into()));
    assert_eq!((exercise.position, exercise.answer.as_deref()), (6, Some("two")));
    assert_eq!(exercise.choices, ["one", "two"]);
}

#[test]
fn creates_an_exercise_from_a_branch_without_changing_the_run() {
    let mut lab = lab_with_leader(SCRIPT);
    let fork = act(&mut lab, "crash 1").view.position - 1;
    seek(&mut lab, 0, fork);
    let asked_at = act(&mut lab, "crash 3").view.position;
    let before = export(&mut lab, ExportFormat::Zlab);
    let request = |settings: &[&str]| Request::Exercise {
        settings: settings.iter().map(|setting| (*setting).to_owned()).collect(),
    };
    let exercise = exercise_of(ask(&mut lab, request(&["title \"t\"", "answer leader"])));
    assert_eq!((exercise.position, exercise.answer.as_deref()), (asked_at, Some("2")));
    assert_eq!(export(&mut lab, ExportFormat::Zlab), before);
    for invalid in [&["answer leader"][..], &["servers 5"], &["title \"t\"", "answer result x"]] {
        assert!(lab.handle(request(invalid)).is_err(), "{invalid:?}");
    }
}
