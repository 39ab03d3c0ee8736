//! Scripts.

use zablab_sim::formats::input::{TextKind, identify};
use zablab_sim::lab::editor::messages::Change;
use zablab_sim::runs::{open, play, record, rewrite};
use zablab_sim::script::{Command, parse};

use super::{case, edit};

fn commands(text: &str) -> Vec<Command> {
    let text = format!("{text}\n# default revision");
    let script = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    script.lines.into_iter().map(|line| line.command).collect()
}

/// Checks the expectations, and that the saved run opens again.
fn assert_holds(text: &str) {
    let text = format!("zablab script 2\n{text}");
    let script = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let played = play(&script, true).unwrap_or_else(|error| panic!("{error}\n{text}"));
    assert!(open(&record(&script, &played)).expect("the run opens").same);
}

#[test]
fn markup_comments_and_server_names_give_the_clean_script() {
    for (written, clean) in [
        ("```text\nzablab script 1 // v1\nstart 1\n----\nx\n```\nheal", "start 1\nheal"),
        ("> crash 1\n$ heal\n- `start 1`\n2. heal", "crash 1\nheal\nstart 1\nheal"),
        ("// 说明\ncrash 1 // it's “down”", "crash 1"),
        ("c: set /a \"x // y\" // z", "c: set /a \"x // y\""),
        ("c: get //a", "c: get \"//a\""),
        (
            "given log S1..s3: 1:1\npartition S1 from S2,S3",
            "given log 1..3: 1:1\npartition 1 from 2,3",
        ),
        (
            "expect leader(S1) == S3 and vote(S1) == (S3,0)",
            "expect leader(1) == 3 and vote(1) == (3,0)",
        ),
        (
            "expect count(PacketSent server=S1 to=S2) > 0",
            "expect count(PacketSent server=1 to=2) > 0",
        ),
        ("partition c from all for 1s", "isolate c for 1s"),
        ("partition S1,S2 from c\nheal 1 from c", "partition c from 1,2\nheal c from 1"),
    ] {
        assert_eq!(commands(written), commands(clean), "{written}");
        assert_eq!(identify(written), TextKind::Script, "{written}");
    }
}

#[test]
fn a_zkcli_session_gets_one_error_that_points_to_the_console() {
    let session = "[zk: h:2181(CONNECTED) 0] create /a x\nCreated /a\n[zkshell: 1] get /a\nx\n";
    for (before, line) in [("", 1), ("start all\n", 2), (&*"Connecting to h\n".repeat(40), 41)] {
        let diagnostics = edit(&format!("{before}{session}"), None).diagnostics;
        let found: Vec<_> = diagnostics.iter().map(|it| (it.line, case(&it.issue))).collect();
        assert_eq!(found, [(line, "zkcli-session".to_owned())]);
    }
    assert_eq!(edit("zablab script 2\n[zk] start all", None).diagnostics, []);
}

#[test]
fn a_server_name_in_a_link_is_a_client_only_if_one_has_that_name() {
    assert_holds("given established\npartition S1->S2\nexpect blocked(1,2)");
    assert_holds("given established\npartition s1->2\ns1: connect 1\nexpect not blocked(1,2)");
}

#[test]
fn one_line_partitions_a_client_from_servers() {
    let start =
        "given established\na: connect 1,2,3 timeout 6s\na: create /a ephemeral\nadvance 1s\n";
    let lost = "advance 12s\nexpect not exists(1,/a) and not blocked(1,2)";
    let kept = "advance 12s\nexpect exists(1,/a)";
    assert_holds(&format!("{start}isolate a\n{lost}"));
    assert_holds(&format!("{start}isolate a for 1s\n{kept}"));
    assert_holds(&format!("{start}partition a from all\nheal a from all\n{kept}"));
    assert_holds(&format!("{start}partition a from 1..3\n{lost}"));
    assert_holds(&format!("{start}partition a from 1,2\n{kept}"));
    assert_holds(&format!("{start}isolate a\nheal a from 1\n{kept}"));
    let typo = parse(&format!("zablab script 2\n{start}isolate leader")).expect("valid syntax");
    assert!(play(&typo, true).expect_err("no such client").to_string().contains("client leader"));
    for line in ["isolate a for 1s", "heal a from all", "partition a from site \"x y\" for 1s"] {
        assert_eq!(commands(line)[0].to_string(), line);
    }
}

#[test]
fn a_rewritten_script_without_a_header_is_still_a_script() {
    let text = "given revision 4\nstart all\nadvance 5s\n----\n\n";
    let script = parse(text).expect("valid");
    let rewritten = rewrite(text, &script, &play(&script, false).expect("it runs").outputs);
    assert!(rewritten.lines().count() > 10);
    assert_eq!(identify(&rewritten), TextKind::Script);
    assert_eq!(identify("START ALL\nADVANCE 5S"), TextKind::Script);
}

#[test]
fn messages_name_the_character_and_list_no_keywords() {
    for (line, expected, character) in [
        ("cra\u{200b}sh 1", "split-word", "\u{200b}"),
        ("crash ①", "foreign-character", "①"),
        ("c: get /app\u{200b}", "path-character", "\u{200b}"),
    ] {
        let scenario = edit(&format!("zablab script 2\nstart all\nc: connect 1\n{line}"), None);
        let issue = &scenario.diagnostics[0].issue;
        assert_eq!((&*case(issue), &*issue.args["character"]), (expected, character));
    }
    let message = parse("crush 1").expect_err("no such command").to_string();
    assert_eq!(message, "line 1, column 1: expected a command, found \"crush\"");
}

#[test]
fn the_form_keeps_the_comments_of_pasted_lines() {
    let resize = |script| edit(script, Some(Change::Servers { count: 5 })).script;
    assert_eq!(resize("given servers 3 // n\nstart all"), "given servers 5 // n\nstart all\n");
    assert_eq!(resize("`given servers 3`\nstart all"), "given servers 5\nstart all\n");
    let large = "#".repeat(300_000);
    assert_eq!(resize(&large), large);
}
