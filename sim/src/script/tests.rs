//! Tests that parse, print and run scripts through the public API.

use proptest::prelude::*;

use super::parse_predicate;
use super::parsing::parse::parse_syntax;
use crate::runs::{play, rewrite};
use crate::script::{Script, parse, parse_action};

const HEADER: &str = "zablab script 1";

/// One example of each `given` line, in canonical form.
const GIVEN: &[&str] = &[
    "given servers 5",
    "given observers 4,5",
    "given standalone",
    "given clients c d",
    "given jitter 1ms",
    "given fsync-jitter 1ms",
    "given tcp-timeout 15s",
    "given snap-count 100",
    "given commit-log-count 3",
    "given cross-epoch trunc-diff",
    "given defaults zablab",
    "given autocreate off",
    "given log-diff 500",
    "given sync-chunk-size 300",
    "given sync-quorum on",
    "given revision 2",
    "given local-sessions on",
    "given local-sessions-upgrading on",
    "given read-only-mode on",
    "given reconfig on",
    "given skip-acl on",
    "given extended-types on",
    "given enforce-quota on",
    "given defaults-revision 1",
    "given joining 4,5",
    "given site eu-west-1: 1,2",
    "given site \"rack 2\": 3",
    "given latency eu-west-1 \"rack 2\" 95ms",
    "given election-alg 2",
    "given group 1,2: 7",
    "given weight 3: 0",
    "given clock-ppm 1: -1000",
    "given seed 18446744073709551615",
    "given scheduler random",
    "given tick 2s",
    "given init-limit 10",
    "given sync-limit 5",
    "given delay 1500us",
    "given fsync-time 1ms",
    "given accepted-epoch 1..3: 2",
    "given current-epoch all: 1",
    "given log 1,2: (1,1)..(1,4)",
    "given log 1: (1,5) create \"/a\" \"x # \\\" \\\\ \\n\"",
    "given log 1: (1,6) set \"/a\" \"\"",
    "given log 1: (1,7) delete \"/a\"",
    "given log all: (1,6) create \"/n\" \"\" number 2147483646",
    "given log all: (0,1) session c 10s",
    "given snapshot voters: (1,3)",
    "given round 1: 3",
    "given counter 2: 4294967292",
    "given commit-log 1: (5,1)..(5,5)",
    "given bug M32",
    "given paxos acceptors 3",
    "given paxos proposers 2",
    "given paxos learners 1",
    "given paxos peers 3",
    "given promised 1,2: (2,P1)",
    "given accepted 3: (2,P1) \"v 1\"",
];

const ACTIONS: &[&str] = &[
    "start 1..3,5",
    "crash 1",
    "crash 1,2 keep all",
    "crash observers keep 3,2,17,1",
    "wipe 2",
    "partition 1 from 2,3",
    "partition 1->2",
    "heal 1 from 2",
    "heal",
    "heal 1->2",
    "isolate site eu-west-1",
    "isolate 1,2 for 8s",
    "crash 1 for 1500ms",
    "power-off site \"rack 2\" keep all for 30s",
    "partition site a from site b for 1s",
    "partition c->1 for 1s",
    "pause 3 for 8s",
    "c: pause for 8s",
    "delay 3->1 150ms",
    "hold 3->1 PROPOSAL",
    "drop 3->1 CHALLENGE",
    "forge 1->2 vote 3 (1,9) round 1 tag 7 challenge 99",
    "hold c->1 *",
    "release 3->1",
    "release",
    "drop 1->3 NOTIFICATION",
    "reset 1 c",
    "deliver 5->4",
    "deliver 5->4 ACK",
    "slow-disk 2 12s",
    "fail-disk 2",
    "fill-disk 1,2",
    "fill-disk 3 17",
    "free-disk 1,2",
    "flip-byte 1 record (1,3)",
    "flip-byte 1 snapshot (1,3) at 0",
    "flip-byte 2 accepted-epoch",
    "flip-byte 2 current-epoch at 1",
    "backup-disk 1",
    "restore-disk 1",
    "pause 3",
    "resume 1..3",
    "myid 2 is 1",
    "zoo-cfg 4,5 names 1..5",
    "jump-clock 1 1800s",
    "jump-clock 1 back 1800s",
    "c: pause",
    "c: resume",
    "c: connect 1,2 timeout 4s",
    "c: disconnect",
    "c: crash",
    "c: close",
    "c: create \"/a\" \"1\" ephemeral sequential times 121",
    "c: set \"/a\" \"1\" version -1",
    "c: delete \"/a\"",
    "c: create \"/a\" \"\" acl \"world:anyone:r,digest:bob:x=:cdrwa\"",
    "c: set \"/a\" bytes 1048576 version 3",
    "c: auth digest \"bob:secret\"",
    "c: get-acl \"/a\"",
    "c: set-acl \"/a\" \"auth::rw\" version 2",
    "c: add-watch \"/a\" recursive",
    "c: add-watch \"/a\"",
    "c: remove-watches \"/a\"",
    "c: on-reconnect restart-xids",
    "c: cli \"set /a \\\"two words\\\"\"",
    "c: lock \"/l\"",
    "c: lock \"/l\" try",
    "c: herd-lock \"/l\" within 2s for 500ms",
    "c: put \"/q\" \"item\" number 3",
    "c: enter \"/b\" number 4",
    "c: multi { create \"/x\" \"\"; check \"/y\" version 2; delete \"/z\" version 0 }",
    "c: get \"/a\" watch",
    "c: exists \"/a\" times 12",
    "c: children \"/\"",
    "c: sync \"/a\"",
    "partition P1 from 1,2",
    "duplicate P1->2 ACCEPT",
    "duplicate-all 1->2",
    "duplicate-all 1->P2",
    "P1: prepare 2 \"x\"",
    "P9: prepare \"x\"",
    "P1: accept",
    "P1: prepare 2 \"x\" to A1,A3..A5",
    "P1: accept to all",
    "A1: propose \"x\"",
    "A3: read",
];

const CHECKS: &[&str] = &[
    "step 12",
    "narrate",
    "why details harm 2",
    "vary fault slow-disk setting disk-latency json",
    "mark late",
    "run until leads(2) within 5s",
    "run until event PacketSent kind=PROPOSAL|ACK server!=1 zxid.epoch=3 since start times 2 \
     within 1s",
    "run for 10ms",
    "expect role(1) == LEADING and (epoch(2) == 2 or not up(3)) and vote(3) == (3,9)",
    "expect all(s in 1..3: applied(s) == (1,4) and count(VoteChanged server=s) == 1)",
    "expect any(s in up: vote(s) != (3,(1,9)))",
    "expect last_logged(1) <= last_logged(2) and trees_equal(1, 2, 3) and time() < 500",
    "expect data(1, \"/a\") == \"1\" and exists(1, \"/a\") and result(c) == NONODE",
    "expect leader(1) == none and count(Established) == 0",
    "predict q1 role(3) after leads(2) within 5s as LEADING=wins FOLLOWING=follows *=nothing",
    "predict q2 leader(1) after not (up(2) and up(3)) within 1s",
    "expect promised(1) == (2,11) and accepted(2) == (2,\"x\") and proposal(P1) != none",
    "expect stage(P1) == READY and reading(1) == FAILED and read(1) == none",
    "expect learned(L1) == \"x\" and chosen() == \"x\" and steps() < 9 and not violated(X5)",
    "expect count(BallotRefused server=2 to=11 ballot=1 promised=(2,11)) == 1",
    "goal alone leads(1) and not up(2)",
    "expect-violation Z10",
];

fn script_of(lines: &[&str]) -> String {
    lines.iter().fold(format!("{HEADER}\n"), |text, line| text + line + "\n")
}

fn print(script: &Script) -> String {
    script
        .lines
        .iter()
        .fold(format!("{HEADER}\n"), |text, line| format!("{text}{}\n", line.command))
}

#[test]
fn canonical_lines_round_trip() {
    for lines in [GIVEN, ACTIONS, CHECKS] {
        let text = script_of(lines);
        let script = parse_syntax(&text).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(print(&script), text);
    }
}

#[test]
fn abbreviations_print_in_canonical_form() {
    let read = |line: &str| parse_action(line).map(|action| action.to_string());
    assert_eq!(read("c: create /a"), Ok("c: create \"/a\" \"\"".into()));
    assert_eq!(read("crash 1 keep nothing  # it is gone"), Ok("crash 1".into()));
    assert_eq!(read("deliver 5->4 *"), Ok("deliver 5->4".into()));
    assert_eq!(read("hold A3->L1 accepted"), Ok("hold 3->L1 accepted".into()));
    let predicate = parse_predicate("all(a in A1..A3: promised(a) == (2,P1))");
    let shown = predicate.map(|p| p.to_string());
    assert_eq!(shown, Ok("all(a in 1..3: promised(a) == (2,11))".into()));
    let predicate = parse_predicate("data(1,/a)==\"#\"").map(|p| p.to_string());
    assert_eq!(predicate, Ok("data(1, \"/a\") == \"#\"".into()));
}

#[test]
fn output_block_ends_at_blank_line() {
    let text =
        format!("{HEADER}\r\nstart 1 # first\n----\nS1 Elected\n  indented\n\nstep 1\n----\n");
    let script = parse_syntax(&text).expect("the script is well formed");
    let blocks: Vec<_> = script.lines.iter().map(|l| l.expected.clone()).collect();
    let first = blocks[0].as_ref().expect("the first command has a block");
    assert_eq!((first.number, script.lines[1].number), (3, 7));
    assert_eq!(first.lines, ["S1 Elected", "  indented"]);
    assert_eq!(blocks[1].as_ref().map(|b| b.lines.len()), Some(0));
}

#[test]
fn parse_errors_report_position_and_expectation() {
    let cases = [
        ("start 1 2", 2, 9, "the end of the line"),
        ("given revision 0", 2, 16, "a revision from 1 to 4"),
        ("given revision 5", 2, 16, "a revision from 1 to 4"),
        ("given election-alg x", 2, 20, "an algorithm from 0 to 3"),
        ("start 10", 2, 7, "a server id from 0 to 9"),
        ("run until leads(1)", 2, 19, "\"within\""),
        ("run for 2h", 2, 9, "a duration"),
        ("expect role(1) == LEADNG", 2, 19, "one of DOWN"),
        ("expect epoch(1) == (1,2)", 2, 20, "a number"),
        ("expect role(1) < LEADING", 2, 16, "\"==\" or \"!=\""),
        ("expect leads(s)", 2, 14, "a server id"),
        ("expect epoch(1)", 2, 16, "a comparison"),
        ("expect sped(1) == 1", 2, 8, "a function's name"),
        ("expect count(PacketSend) == 0", 2, 14, "the name of an event"),
        ("expect count(PacketSent form=1) == 0", 2, 25, "one of server to kind zxid"),
        ("expect \"abc", 2, 8, "a closing quote"),
        ("hold 1->2 PROPOSE", 2, 11, "a message name"),
        ("start 1\ncrush 2", 3, 1, "a command"),
        ("given sead 1", 2, 7, "a setting name"),
        ("c1: make /a", 2, 5, "a client operation"),
        ("P1: promise", 2, 5, "prepare, accept, propose or read"),
        ("given log 1: (1,4)..(1,2)", 2, 21, "a later zxid"),
        ("start 1\ngiven servers 3", 3, 1, "given lines before"),
        ("expect count(PacketSent kind=ACK|PROPOSLA) == 0", 2, 34, "one of REQUEST"),
        ("expect count(PacketSent kind=2) == 0", 2, 30, "one of REQUEST"),
        ("expect count(ClientReturned result!=NONOED) == 0", 2, 37, "one of OK"),
        ("expect count(RoleLeft why=TooSlow) == 0", 2, 27, "one of LeaderUnreachable"),
        ("expect count(NotificationSent state=Loking) == 0", 2, 37, "one of Looking"),
        ("expect count(Replied error=NONODE) == 0", 2, 28, "a number"),
        ("expect count(Elected since nosuch) == 0", 2, 28, "an earlier mark"),
        ("run until event Elected since a within 1s\nmark a", 2, 31, "an earlier mark"),
        ("mark a\nmark a", 3, 6, "a unique mark name"),
        ("\n----\n", 3, 1, "a command before"),
        ("step 1 ~", 2, 8, "a word"),
    ];
    for (text, line, column, expected) in cases {
        let error = parse(&format!("{HEADER}\n{text}")).expect_err(text);
        assert_eq!((error.line, error.column), (line, column), "{text}: {error}");
        assert!(error.expected.starts_with(expected), "{text}: {error}");
    }
}

#[test]
fn the_header_selects_the_revision_unless_a_line_does() {
    for (text, expected) in [
        ("zablab script 2\nstart 1", Some(4)),
        ("# A title\n\nZablab Script 2 # new\nstart 1", Some(4)),
        ("zablab script 2\ngiven revision 3\nstart 1", Some(3)),
        ("zablab script 1\ngiven revision 4\nstart 1", Some(4)),
        ("zablab script 1\nstart 1", None),
        ("start 1", None),
    ] {
        let script = parse_syntax(text).expect(text);
        assert_eq!(script.revision().map(|it| it.number()), expected, "{text}");
        assert_eq!(script.lines.len(), 1 + usize::from(expected.is_some()), "{text}");
    }
}

#[test]
fn an_unknown_version_is_rejected() {
    let error = parse("# New\nzablab script 3\nstart 1").expect_err("version 3 does not exist");
    assert_eq!(
        error.to_string(),
        "line 2, column 1: expected a supported version, \"zablab script 1\" or \
         \"zablab script 2\", found \"zablab script 3\""
    );
}

#[test]
#[cfg(debug_assertions)]
fn a_test_must_ask_for_an_old_revision() {
    for text in ["start 1", "zablab script 1\nstart 1"] {
        let error = parse(text).expect_err(text);
        assert!(error.expected.ends_with("in a test"), "{error}");
        assert_eq!(parse(&format!("{text}\n# default revision")), parse_syntax(text));
    }
    assert!(parse("given revision 1\nstart 1").is_ok());
}

#[test]
fn only_event_counts_read_the_event_history() {
    let reads_events = |text| parse_predicate(text).expect(text).reads_events();
    assert!(reads_events("up(1) and not any(s in all: 0 < count(Elected server=s))"));
    assert!(!reads_events("data(1, /count) == \"count\" or state(counter) == CONNECTED"));
}

#[test]
fn depth_is_limited() {
    let deep = format!("{}up(1){}", "not (".repeat(40), ")".repeat(40));
    let error = parse_predicate(&deep).expect_err("too deep");
    assert!(error.expected.contains("32 levels"), "{error}");
}

/// Runs a script and returns its outputs or its error message.
fn run_script(lines: &str) -> Result<Vec<Vec<String>>, String> {
    let script = parse(&format!("zablab script 2\n{lines}")).map_err(|error| error.to_string())?;
    let run_script = play(&script, true).map_err(|error| error.to_string())?;
    Ok(run_script.outputs.into_values().collect())
}

#[test]
fn failing_lines_report_the_cause() {
    let not_true = run_script("start 1\nexpect role(1) == LEADING and all(s in 2: up(s))");
    let why = "line 3: expectation failed\n  role(1) is LOOKING\n  s = 2:\n  up(s) is false";
    assert_eq!(not_true, Err(why.into()));
    let late = run_script("start 1\nrun until leads(1) within 1s");
    assert_eq!(
        late,
        Err("line 3: timed out waiting for the condition\n  leads(1) is false".into())
    );
    let events = run_script("start 1,2\nrun until event Elected times 3 within 2s");
    assert_eq!(events, Err("line 3: timed out after 2 of 3 events".into()));
    let nothing = run_script("run until up(1) within 1s");
    assert_eq!(nothing, Err("line 2: no more steps are possible\n  up(1) is false".into()));
    assert_eq!(run_script("start 4"), Err("line 2: there is no server 4".into()));
    let deliver = Err("line 2: no matching message is ready for delivery".into());
    assert_eq!(run_script("deliver 1->2"), deliver);
    let output = run_script("start 1\n----\nS2 Elected\n\n");
    let found = "S1 VoteChanged reason=OwnVote vote=(1,(0,0))";
    assert_eq!(
        output,
        Err(format!("line 2: output mismatch, found:\n{found}\nexpected:\nS2 Elected"))
    );
}

#[test]
fn goals_are_reached_between_marks() {
    let early = run_script("goal idle not up(1)\n");
    assert!(early.is_err_and(|why| why.contains("goal idle is already satisfied")));
    let missed = run_script("goal run up(1)\nmark next\nstart 1");
    assert!(missed.is_err_and(|why| why.contains("goal run was not reached")));
    assert!(run_script("goal run up(1)\nstart 1\ncrash 1\nmark next").is_ok());
}

#[test]
fn task_conditions_follow_a_goal_and_count_from_it() {
    let goal = "goal again count(Crashed since again) == 1";
    let conditions = "fail both count(Crashed since again) == 2\nadvise idle up(2)";
    let script = format!("start all\ncrash 1\n{goal}\n{conditions}\ncrash 2");
    assert_eq!(run_script(&script).map(|_| ()), Ok(()));
    let alone = run_script("start all\nfail down not up(1)");
    assert!(alone.is_err_and(|why| why.contains("a goal before this line")));
}

#[test]
fn prediction_does_not_modify_the_run() {
    let question = "predict q role(2) after leads(2) within 5s as LEADING=wins *=loses";
    let outputs = run_script(&format!("start 1,2\n{question}\nexpect role(2) == LOOKING"));
    assert_eq!(outputs.map(|lines| lines[2].clone()), Ok(vec!["q wins".to_owned()]));
}

#[test]
fn invariant_violation_fails_unless_expected() {
    let bug = "given bug M32\ngiven fsync-time 50ms\nstart 1..3\n\
               run until all(s in 1..3: serving(s)) within 20s\n\
               c: connect 3\nrun until state(c) == CONNECTED within 5s\nc: create /a\n\
               run until result(c) == OK within 1s\n";
    let broken = run_script(bug);
    assert!(broken.as_ref().is_err_and(|why| why.contains("violated at step")), "{broken:?}");
    let expected =
        bug.replace("start 1..3", "start 1..3\nexpect-violation L4\nexpect-violation Z10");
    assert_eq!(run_script(&expected).map(|_| ()), Ok(()));
    let kept = run_script("start 1\nexpect-violation Z1");
    assert_eq!(kept, Err("line 3: expected a violation of invariant Z1, but none occurred".into()));
}

#[test]
fn given_lines_set_initial_server_state() {
    let lines = "given log 1,2: (1,1)..(1,4)\ngiven snapshot 2: (1,2)\ngiven round 1: 6\n\
                 given accepted-epoch 2: 4\ngiven commit-log 1: (1,3)..(1,4)\nstart 1,2\n\
                 expect round(1) == 7 and round(2) == 1 and accepted_epoch(2) == 4\n\
                 expect current_epoch(1) == 1 and last_logged(2) == (1,4)\n\
                 expect min_committed(1) == (1,3) and min_committed(2) == (1,3)\n\
                 expect applied(1) == (1,4) and exists(1, /1-4) and trees_equal(1,2)";
    assert_eq!(run_script(lines).map(|_| ()), Ok(()));
    let twice = run_script("given log 1: (1,2)..(1,4)\ngiven log 1: (1,4)\nstart 1");
    assert!(twice.is_err_and(|why| why.contains("zxids must increase")));
    let parent = run_script("given log 1: (1,1) create /a/b\nstart 1");
    assert!(parent.is_err_and(|why| why.contains("its parent is missing")));
}

#[test]
fn rewrite_changes_only_output_blocks() {
    let text = "zablab script 2\n\n# Why.\nstart 1\n----\nold\n\nexpect up(1)\n----\n\n# End.\n";
    let script = parse(text).expect("the script is well formed");
    let result = play(&script, false).expect("output is not compared");
    let expected = text.replace("old", "S1 VoteChanged reason=OwnVote vote=(1,(0,0))");
    assert_eq!(rewrite(text, &script, &result.outputs), expected);
}

fn any_line() -> impl Strategy<Value = String> {
    let known = [GIVEN, ACTIONS, CHECKS].concat();
    prop_oneof![
        ".{0,60}",
        "[a-z(),.:>0-9=\"/ #-]{0,60}",
        (proptest::sample::select(known), 0..40usize, "[ -~]{0,3}").prop_map(|(line, at, junk)| {
            let at = at.min(line.len());
            let end = (at + junk.len()).min(line.len());
            format!("{}{junk}{}", &line[..at], &line[end..])
        }),
    ]
}

fn any_order(lines: &'static [&'static str]) -> impl Strategy<Value = Vec<&'static str>> {
    proptest::sample::subsequence(lines, 0..lines.len()).prop_shuffle()
}

proptest! {
    #[test]
    fn parser_never_panics(lines in prop::collection::vec(any_line(), 0..8)) {
        let text = lines.iter().fold(format!("{HEADER}\n"), |text, line| text + line + "\n");
        if let Ok(script) = parse_syntax(&text) {
            let again: Script = parse_syntax(&print(&script)).expect("a printed script parses");
            prop_assert_eq!(print(&again), print(&script));
        }
    }

    #[test]
    fn shuffled_scripts_round_trip(
        given in any_order(GIVEN),
        acts in any_order(ACTIONS),
        checks in any_order(CHECKS),
    ) {
        let text = script_of(&[given, acts, checks].concat());
        let script = parse_syntax(&text).expect("every line is well formed");
        prop_assert_eq!(parse_syntax(&print(&script)), Ok(script));
    }
}

#[test]
fn a_printed_string_has_escapes_instead_of_control_characters() {
    let action = parse_action("c1: create /a \"\u{1b}[2J\u{7}\u{2028}\"").expect("it parses");
    let printed = action.to_string();
    assert!(printed.ends_with(r#""\u001b[2J\u0007\u2028""#), "{printed}");
    assert_eq!(parse_action(&printed).ok(), Some(action));

    for escape in [r"\u1b", r"\ud800", r"\u"] {
        assert!(parse_action(&format!("c1: create /a \"{escape}\"")).is_err(), "{escape}");
    }
}
