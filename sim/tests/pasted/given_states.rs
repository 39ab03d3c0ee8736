//! Given states: what completes them, and the rules that they can break.

use std::fmt::Write;

use zablab_core::prng::Prng;
use zablab_sim::formats::zlab;
use zablab_sim::{runs, script};

use super::{case, edit};
use crate::support::play;

const PAXOS: &str = "zablab script 2\ngiven paxos acceptors 3\ngiven paxos proposers 2\n";

/// `given` lines, separated by `;`. A comment names the rule that its line breaks.
const PAXOS_CASES: &[&str] = &[
    r#"accepted A1: (1,P1) "x"; accepted A2: (1,P1) "y" #two-values"#,
    r#"promised A1: (1,P1); accepted A1,A2: (2,P1) "x" #accepted-above-promise"#,
    r#"accepted A1,A2: (2,P1) "x" #accepted-above-promise; promised A1: (1,P1)"#,
    r#"accepted A1,A2: (1,P1) "x"; accepted A3: (2,P2) "y" #contradicts-chosen"#,
    r#"accepted A3: (5,P2) "x" #too-few-promises; promised A1: (4,P1)"#,
    r#"accepted A1: (1,P1) "x"; promised A1: (2,P2); accepted A2: (2,P2) "y" #ignores-report"#,
    "promised A1: (2,1) #not-proposer",
    "promised A1: (2,P1) #forgotten-number; round P1: 1",
    r#"accepted A1: (1,P1) "x"; accepted A2,A3: (2,P2) "y""#,
    // A1 may have accepted "x" in round 3, which outranks the report of A2.
    r#"accepted A1: (5,P1) "x"; accepted A2: (2,P2) "y"; promised A2: (5,P1); promised A3: (3,P1)"#,
];

const ZAB_CASES: &[&str] = &[
    "log 1: 1:1; log 1: 1:3 #gap",
    "log 1: 1:1; log 1: 2:2 #gap",
    "log 1: 1:1 create /a; log 2: 1:1 create /b #two-transactions",
    "log all: 1:1; log 1,2: 1:2; log 3: 2:1 #lacks-committed; current-epoch 2: 3",
    "log all: 1:1; log 1: 1:2; log 1,2: 2:1 #different-histories",
    "log all: 1:1; log 1: 1:2; log 2: 2:1; current-epoch 1: 2 #different-histories",
    "log all: 1:1; log 3: 2:1 #epoch-without-quorum",
    "log all: 1:1; log 1: 1:2; log 2,3: 2:1",
    "log all: 1:1; log 1: 1:2; log 3: 2:1; current-epoch 2: 2",
    "servers 5; joining 4,5; log 1,2: 1:1; log 3..5: 7:1",
    "log all: 1:7..1:9; snapshot 1: 1:8",
];

fn warnings(text: &str) -> Vec<script::Warning> {
    runs::play_with_warnings(&script::parse(text).expect("valid"), true).1
}

#[test]
fn the_editor_and_the_runner_name_each_broken_rule() {
    let messages = include_str!("../../../messages/en/editor.json");
    let paxos = PAXOS_CASES.iter().map(|lines| (PAXOS, lines, ""));
    let zab = ZAB_CASES.iter().map(|lines| ("zablab script 2\n", lines, "start 3"));
    for (start, lines, end) in paxos.chain(zab) {
        let text = format!("{start}given {}\n{end}", lines.replace("; ", "\ngiven "));
        let expected: Vec<(u32, String)> = (1..)
            .zip(text.lines())
            .filter_map(|(number, line)| {
                Some((number, format!("rule.{}", line.split_once('#')?.1)))
            })
            .collect();

        let diagnostics = edit(&text, None).diagnostics;
        let found: Vec<_> = diagnostics.iter().map(|it| (it.line, case(&it.issue))).collect();
        assert_eq!(found, expected, "{text}");
        assert_eq!(warnings(&text).len(), expected.len(), "{text}");

        // The page and the command line state the same rule, with the same values.
        for (diagnostic, warning) in diagnostics.iter().zip(warnings(&text)) {
            let key = format!("\"issue.{}\": \"", case(&diagnostic.issue));
            let (_, message) = messages.split_once(&key).expect("the page has the message");
            let mut message = message.to_lowercase().replace(". ", "; ");
            for (name, value) in &diagnostic.issue.args {
                message = message.replace(&format!("{{{name}}}"), &value.to_lowercase());
            }
            let printed = warning.to_string().to_lowercase();
            let (_, rule) = printed.split_once("impossible state: ").expect("a broken rule");
            assert!(message.starts_with(rule), "{rule}");
        }
    }
}

/// Returns the acceptors' `given` lines after some rounds of Paxos that lose messages at random.
fn reachable_state(prng: &mut Prng, count: usize) -> String {
    let mut promised = vec![0; count];
    let mut accepted: Vec<Option<(u64, u64)>> = vec![None; count];
    let mut used = Vec::new();
    for _ in 0..6 {
        let round = 1 + prng.below(9);
        if used.contains(&round) {
            continue;
        }
        used.push(round);

        let quorum: Vec<usize> =
            (0..count).filter(|it| promised[*it] < round && prng.below(3) > 0).collect();
        quorum.iter().for_each(|it| promised[*it] = round);
        if quorum.len() * 2 <= count {
            continue;
        }
        let value = quorum.iter().filter_map(|it| accepted[*it]).max().map_or(round, |it| it.1);
        for it in 0..count {
            if promised[it] <= round && prng.below(3) == 0 {
                promised[it] = round;
                accepted[it] = Some((round, value));
            }
        }
    }

    let mut lines = String::new();
    for (sid, (promised, accepted)) in (1..).zip(promised.into_iter().zip(accepted)) {
        if promised > 0 {
            writeln!(lines, "given promised A{sid}: ({promised},P1)").expect("text");
        }
        if let Some((round, value)) = accepted {
            writeln!(lines, "given accepted A{sid}: ({round},P1) \"{value}\"").expect("text");
        }
    }
    lines
}

#[test]
fn a_reachable_state_gets_no_remark_and_stays_safe() {
    let mut prng = Prng::new(1);
    for count in [3, 4, 5].repeat(100) {
        let state = reachable_state(&mut prng, count);
        let text = format!(
            "zablab script 2\ngiven paxos acceptors {count}\ngiven paxos proposers 2\n{state}\
             crash A1\nP1: propose \"y\"\nadvance 1s\nstart A1\ncrash A2\nP2: propose \"z\"\n\
             advance 1s\n"
        );
        let (result, warnings) =
            runs::play_with_warnings(&script::parse(&text).expect("valid"), true);
        assert_eq!(warnings, [], "{text}");
        result.unwrap_or_else(|error| panic!("{error}\n{text}"));
    }
}

#[test]
fn a_proposer_remembers_its_given_numbers_across_a_restart() {
    for (processes, proposer, state) in [
        (PAXOS, "P1", "promised A3: (4,P1)"),
        (PAXOS, "P1", "accepted A2,A3: (4,P1) \"x\""),
        (PAXOS, "P1", "round P1: 4"),
        ("zablab script 2\ngiven paxos peers 3\n", "A1", "promised A3: (4,A1)"),
    ] {
        let text = format!(
            "{processes}given {state}\ncrash {proposer}\nstart {proposer}\n\
             {proposer}: prepare \"y\"\nadvance 1s\nexpect promised(A2) == 5"
        );
        play(&text);
    }
}

/// The script of [`RELEASED_LINK`], in which release 0.4.0 let P1 use round 1 again.
const REUSED_ROUND: &str = "given promised A2: (1,P1)\ngiven accepted A3: (1,P1) \"x\"\n\
                            P1: propose \"x\"\nadvance 1s\n";
const RELEASED_LINK: &str = include_str!("../../../tests/released/ba346efe/given-ballots.txt");

#[test]
fn released_and_new_links_replay_as_they_were_recorded() {
    let released = zlab::from_text(RELEASED_LINK).expect("a link");
    assert!(runs::open(&released).expect("the run opens").same);
    let link = zlab::to_link(&released).expect("a link");
    assert!(RELEASED_LINK.trim().ends_with(&link));

    let script = script::parse(&format!("{PAXOS}{REUSED_ROUND}")).expect("valid");
    let new = runs::record(&script, &runs::play(&script, true).expect("the script runs"));
    assert_ne!(new.hash, released.hash);
    assert_eq!(zlab::from_link(&zlab::to_link(&new).expect("a link")).expect("a link"), new);
}
