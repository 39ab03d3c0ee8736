//! Runs the phases of Paxos with selected acceptors, as in textbook problems.

use zablab_core::types::ServerId;
use zablab_sim::Host;
use zablab_sim::frames::sentence::Sentence;

use crate::frames::record_run;

/// Runs the lines, lets each action finish, and returns the narration. An `expect` must hold.
fn narrate(lines: &[&str]) -> Vec<Sentence> {
    let mut script =
        "zablab script 2\ngiven paxos acceptors 3\ngiven paxos proposers 2\n".to_owned();
    for line in lines {
        script.push_str(&format!("{line}\nadvance 100ms\n"));
    }
    let frames = record_run(&script).frames;
    frames.into_iter().flat_map(|frame| frame.narration).map(|it| it.sentence).collect()
}

fn acceptors<const N: usize>(numbers: [i64; N]) -> Vec<Host> {
    numbers.into_iter().map(|number| Host::Server(ServerId(number))).collect()
}

#[test]
fn a_phase_reaches_only_its_acceptors() {
    let narration = narrate(&[
        r#"P1: prepare 2 "x" to A1,A2"#,
        "P1: accept to A2",
        r#"expect promised(A3) == none and accepted(A1) == none and accepted(A2) == (2,"x")"#,
        r#"P2: prepare 4 "y" to A2,A3"#,
        "P2: accept to A1,A3",
        r#"expect chosen() == "x" and accepted(A2) == (2,"x") and accepted(A3) == (4,"x")"#,
    ]);

    assert!(narration.iter().any(|it| matches!(it,
        Sentence::ValueAdopted { accepted, servers, .. }
            if accepted.round == 2 && *servers == acceptors([2, 3]))));
    assert!(narration.iter().any(
        |it| matches!(it, Sentence::ValueChosen { servers, .. } if *servers == acceptors([1, 3]))
    ));
}

#[test]
fn a_proposer_gives_up_only_without_a_possible_majority() {
    let narration = narrate(&[
        r#"P2: prepare 5 "y" to A1"#,
        r#"P1: prepare 4 "x" to all"#,
        "expect stage(P1) == READY and count(BallotRefused) == 1",
        r#"P2: prepare 5 "y" to A2"#,
        "P1: accept to all",
        r#"expect stage(P1) == REFUSED and accepted(A3) == (4,"x") and chosen() == none"#,
    ]);

    assert!(narration.iter().any(
        |it| matches!(it, Sentence::PaxosPreempted { servers, .. } if *servers == acceptors([1, 2]))
    ));
}

#[test]
fn a_repeated_phase_reaches_further_acceptors_with_the_same_proposal() {
    narrate(&[
        r#"P1: prepare 3 "x" to A1"#,
        r#"P1: prepare 3 "x" to A2"#,
        "P1: accept to A1",
        "expect chosen() == none",
        "P1: accept to A3",
        r#"expect chosen() == "x" and stage(P1) == DONE and count(BallotBegun) == 1"#,
    ]);
}

#[test]
fn a_number_is_not_used_for_a_second_attempt() {
    let narration = narrate(&[
        r#"P1: prepare 3 "x" to all"#,
        r#"P1: prepare 3 "y" to all"#,
        r#"P1: prepare 2 "x""#,
        "crash P1",
        "start P1",
        r#"P1: prepare 3 "x" to all"#,
        "expect count(BallotBegun) == 1 and count(PromiseGiven) == 3",
    ]);

    let refusals = narration.iter().filter(|it| **it == Sentence::PaxosNumberUsed { used: 3 });
    assert_eq!(refusals.count(), 3);
}
