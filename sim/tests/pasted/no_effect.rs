//! Valid lines that have no effect.

use zablab_sim::{runs, script};

use super::{case, edit};

/// Lines are separated by `;`. A comment names the warning that its line must get.
const CASES: &[&str] = &[
    "a: create /x #NoSession; a: lock /l #NoSession; a: close #NoSession; b: pause #NoSession",
    "a: connect 3; a: crash; a: get / #NoSession; a: crash #NoSession; a: connect 1",
    "a: connect 3; advance 1s; a: disconnect; a: connect 1 #LiveSession",
    "a: connect 3 timeout 5s; a: disconnect; a: disconnect #Unchanged; a: connect 3",
    "a: connect 3; a: connect 3 #Unchanged; a: connect 3 timeout 5s #LiveSession",
    "a: connect 3,1; advance 1s; reset a 3; advance 3s; expect count(SessionAttached server=1) == 1",
    "a: connect 3; a: resume #NotPaused; a: pause; a: get / #Paused; a: resume",
    "a: connect 3; a: unlock /l #Ignored; a: lock /l; a: lock /l #Ignored; advance 1s; a: lock /l; \
     a: unlock /l; a: unlock /l",
    "start 1 #Running; wipe 1 #Running; crash 1; crash 1 #Stopped; pause 1 #Stopped; start all",
    "crash 1 for 1s; crash 1; power-off 1; restore-disk 1 #NoFile; flip-byte 1 record 9:9 #NoFile",
    "heal #NoFault; isolate 1; partition 1->2 #Unchanged; heal 2 from 3 #NoFault; heal",
    "release #NoFault; free-disk 1 #NoFault; stop-chaos #NoFault; unblock-port 1 quorum #NoFault",
    "partition 1 from 1 #NoTarget; crash observers #NoTarget; delay 1->1 1s #NoTarget",
    "delay 1->2 1s; delay 1->2 1s #Unchanged; duplicate-all 1->2 #NoDatagrams; advance 0s #NoTime",
    "hold 1->3 COMMIT #NoMatch; drop 1->2 ACK #NoMatch; hold 3->1 PING; drop 3->2 *; advance 3s",
    "hold 3->1 PING #NoMatch; release; hold 3->1 *; advance 3s; release",
    "given tick 1s #Overridden; given tick 2s; given weight 1: 2 #Inapplicable",
    "given observers 3 #Overridden; given servers 5",
    "given clock-ppm all: 1; given clock-ppm 1: 2 #Overridden; given clock-ppm 1,2: 3",
    "given paxos acceptors 3; given paxos proposers 1; P1: accept #Ignored; crash P1; \
     P1: propose \"v\" #Stopped; block-port 1 quorum #Inapplicable",
];

#[test]
fn the_editor_and_the_runner_name_each_line_without_effect() {
    let messages = include_str!("../../../messages/en/editor.json");
    for lines in CASES {
        let start = if lines.contains("paxos") { "" } else { "given established\n" };
        let text = format!("zablab script 2\n{start}{}\n", lines.replace("; ", "\n"));
        let expected: Vec<(u32, String)> = (1..)
            .zip(text.lines())
            .filter_map(|(number, line)| {
                Some((number, format!("no-effect.{}", line.split_once('#')?.1)))
            })
            .collect();
        let diagnostics = edit(&text, None).diagnostics;
        let found: Vec<_> = diagnostics.iter().map(|it| (it.line, case(&it.issue))).collect();
        assert_eq!(found, expected, "{text}");
        assert!(diagnostics.iter().all(|it| !it.is_error), "{text}");
        assert!(found.iter().all(|(_, key)| messages.contains(&format!("\"issue.{key}\""))));

        let (result, warnings) =
            runs::play_with_warnings(&script::parse(&text).expect("valid"), true);
        assert!(result.is_ok(), "{text}");
        assert!(warnings.iter().map(|it| it.line).eq(expected.iter().map(|it| it.0)), "{text}");
    }
}

#[test]
fn a_rule_is_not_reported_if_the_editor_stops_early() {
    for rest in ["fly", "advance 60m"] {
        let diagnostics =
            edit(&format!("given established\nhold 3->1 COMMIT\n{rest}\n"), None).diagnostics;
        assert!(diagnostics.iter().all(|it| it.line != 2), "{diagnostics:?}");
    }
}
