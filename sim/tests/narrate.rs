//! Tests of `zablab-sim run --narrate`.

use std::path::Path;
use std::process::Command;

const CONNECTED: &str = "given servers 3; given established; c1: connect 3; advance 500ms";
const PAXOS: &str = "given paxos acceptors 3; given paxos proposers 1";
const DIRECTORY: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/narrate");

fn save(name: &str, content: &str) {
    std::fs::create_dir_all(DIRECTORY).expect("the directory is created");
    std::fs::write(Path::new(DIRECTORY).join(name), content).expect("the file is written");
}

/// Returns the exit code and standard output.
fn run(arguments: &[&str]) -> (Option<i32>, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_zablab-sim"))
        .current_dir(DIRECTORY)
        .args(["run", "--narrate"])
        .args(arguments)
        .output()
        .expect("the simulator starts");
    (output.status.code(), String::from_utf8(output.stdout).expect("the output is UTF-8"))
}

/// Narrates a script whose lines are separated by semicolons, and checks the exit code.
#[track_caller]
fn narrate(name: &str, parts: &[&str], exit_code: i32) -> String {
    save(name, &format!("zablab script 2; {}\n", parts.join("; ")).replace("; ", "\n"));
    let (code, output) = run(&[name]);
    assert_eq!(code, Some(exit_code), "{output}");
    output
}

#[track_caller]
fn assert_in_order(output: &str, parts: &[&str]) {
    let mut rest = output;
    for part in parts {
        (_, rest) = rest.split_once(part).unwrap_or_else(|| panic!("no {part:?} in\n{output}"));
    }
}

#[test]
fn a_failover_has_its_lines_and_ends_with_the_situation() {
    let output =
        narrate("failover", &["given servers 3; start all; advance 1s; crash 3; advance 1s"], 0);
    assert!(
        output.starts_with("0.000 s  S1, S2 and S3 start and look for a leader.\n"),
        "{output}"
    );
    assert_in_order(&output, &["S3 wins", "\n1.000 s  ", "S2 wins", "S2 proposes epoch 2"]);
    assert!(
        output.ends_with(
            "At the end (2.000 s):\n  S2 leads, and S1 and S2 serve writes.\n  S3 is down.\n"
        ),
        "{output}"
    );
}

/// `www/tests/engine/beats.test.ts` checks the page against the same times.
#[test]
fn lines_are_those_of_the_page() {
    let script = include_str!("beats.txt");
    save("beats", script);
    let (_, output) = run(&["beats"]);
    let times: Vec<&str> =
        output.lines().filter_map(|line| Some(line.split_once(" s  ")?.0.trim())).collect();
    let expected = script.lines().filter_map(|line| line.strip_prefix("# At: "));
    assert_eq!(times, expected.flat_map(str::split_whitespace).collect::<Vec<_>>());
}

#[test]
fn each_loser_of_an_election_has_its_reason() {
    let logs = "given servers 5; given log all: (1,1)..(1,8); given log 1..3: (1,9)";
    let output = narrate("losers", &[logs, "start all; advance 1s"], 0);
    assert_in_order(
        &output,
        &["S3 wins", "S1 and S2 have the same", "S4 and S5 lose by their zxid"],
    );
}

#[test]
fn the_state_at_rest_names_each_server_that_is_left_out_and_a_join_has_no_detour() {
    let faults = "isolate 5; advance 1s; isolate 1; advance 14s; heal 1 from 2,3,4,5; advance 5s";
    let output = narrate("left-out", &["given servers 5; given established", faults], 0);
    assert_in_order(
        &output,
        &["S1 has 1 of the 3 votes", "S5 has 1 of the 3 votes", "no longer", "S1 joins S4"],
    );
    assert_in_order(&output, &["At the end", "S5 can join S4 only after hearing from S4"]);
    assert!(!output.contains("gives up its quorum"), "{output}");
}

#[test]
fn a_line_covers_its_whole_batch() {
    let writes = r#"c1: create /a; advance 2s; c1: set /a "x"; c1: set /a "y"; advance 1s"#;
    let output = narrate("batch", &[CONNECTED, writes], 0);
    let parts = ["“x” and “y” with zxids 1:3 to 1:4", "log 1:3 to 1:4", "commits 1:3 to 1:4"];
    assert_in_order(&output, &parts);
}

#[test]
fn the_commits_of_a_workload_are_told_or_counted() {
    let writes = "c1: create /n sequential; advance 200ms; ".repeat(30);
    let output = narrate("workload", &[CONNECTED, &writes], 0);
    let (told, counted) = output.split_once("Further commits: ").expect("a line counts them");
    let counted: usize = counted.split('.').next().and_then(|it| it.parse().ok()).expect("a count");
    assert_eq!(told.matches(" commits ").count() + counted, 30, "{output}");
}

#[test]
fn a_client_moves_to_any_server_and_keeps_its_session() {
    let output =
        narrate("move", &[CONNECTED, "c1: move-to 1; advance 3s; c1: move-to 2; advance 3s"], 0);
    assert_in_order(&output, &["to S1, and keeps its session", "to S2, and keeps its session"]);
}

#[test]
fn a_partition_is_one_caption_even_as_the_last_action() {
    let output = narrate("partition", &[CONNECTED, "partition 3 from 1,2"], 0);
    assert_eq!(output.matches("A partition").count(), 1, "{output}");
    assert_in_order(&output, &["A partition separates S3 from S1 and S2."]);
}

#[test]
fn a_quiet_period_is_stated_and_a_bad_run_ends_with_its_harm() {
    let output = narrate("no-quorum", &[CONNECTED, "crash 2,3; advance 5s; c1: get /"], 0);
    assert_in_order(
        &output,
        &[
            "S2 and S3 crash",
            " s  The ensemble cannot commit",
            "C1 queues",
            "At the end",
            "has no quorum",
        ],
    );
}

#[test]
fn errors_recipes_sessions_and_messages_have_names() {
    let script = "c1: get /none; c1: create /lock; advance 1s; c1: lock /lock; advance 1s; \
        c1: pause; advance 15s; hold 3->1 PROPOSAL; c2: connect 3; advance 1s";
    let output = narrate("names", &[CONNECTED, script], 0);
    assert_in_order(
        &output,
        &["(NONODE)", "/lock/…lock-", "1:4 to close C1's session", "holds PROPOSAL 1:5 S3→S1"],
    );
}

#[test]
fn a_client_that_waits_for_a_lock_gets_the_reply_to_another_request() {
    let script = "c2: connect 2; c2: lock /l; advance 1s; c1: lock /l; advance 1s; \
        c1: create /a; advance 1s";
    let output = narrate("waiter", &[CONNECTED, script], 0);
    assert_in_order(&output, &["C1 waits for /l", "C1 calls create /a", "C1 receives OK"]);
    assert_eq!(output.matches("C1 waits for /l").count(), 1, "{output}");
}

#[test]
fn paxos_ends_with_the_chosen_value() {
    let output = narrate("chosen", &[PAXOS, r#"P1: propose "a"; advance 1s"#], 0);
    assert_in_order(&output, &["A1, A2 and A3 promise 1·P1", "At the end", "“a” is chosen."]);

    let output = narrate("undecided", &[PAXOS, r#"P1: prepare 1 "a"; advance 1s"#], 0);
    assert_in_order(&output, &["At the end", "No value has been chosen"]);
}

#[test]
fn a_reused_proposal_number_is_not_a_second_chosen_value() {
    let script = r#"given bug M46; P1: prepare 1 "a"; run for 50ms; partition P1 from A1..A3
        P1: accept; run for 50ms; crash P1; heal; start P1
        expect-violation X4; P1: propose "b"; run for 2s"#;
    let output = narrate("reused", &[PAXOS, script], 1);
    assert_in_order(
        &output,
        &["“b” is chosen", "At the end", "P1 used one proposal number twice."],
    );
}

#[test]
fn a_lost_write_names_the_quorum_of_the_leaders_own_configuration() {
    let script = "given servers 4; given reconfig on; given skip-acl on; given joining 4; \
        given bug M49; start all; advance 1s; c1: connect 3; advance 1s; partition 1,2 from 3,4; \
        expect-violation L5; expect-violation Z10; c1: reconfig members 3,4; advance 5s; \
        crash 3,4; advance 10s";
    let output = narrate("old-quorum", &[script], 1);
    assert_in_order(&output, &["At the end", "S1 and S2 formed a quorum"]);
}

#[test]
fn a_failed_script_is_narrated_up_to_its_failing_line() {
    for (line, ending) in [
        ("expect leads(1)", "still follow S3"),
        ("run until leads(1) within 1s", "S2 wins"),
        ("torn-write 1", "still follow S3"),
    ] {
        let output = narrate("failed", &[CONNECTED, "crash 3", line, "crash 1; advance 1s"], 1);
        assert_in_order(&output, &["crashes", ending]);
        assert_in_order(&output, &["At the end", "where line", "fails:"]);
        assert!(!output.contains("S1 crashes"), "{output}");
    }
    assert_eq!(narrate("invalid", &["no such command"], 1), "");
}

#[test]
fn user_text_is_neither_a_template_nor_a_control_sequence() {
    let output =
        narrate("text", &[PAXOS, "P1: propose \"{host}\\n\u{1b}[2J\u{202e}\"; advance 1s"], 0);
    assert_in_order(&output, &["At the end", r"“{host}\n\u{1b}[2J\u{202e}” is chosen."]);
    assert!(!output.contains(['\u{1b}', '\u{202e}']), "{output:?}");
}

#[test]
fn a_link_follows_the_narration_and_has_the_same_one() {
    let narration = narrate("script", &[CONNECTED, "alice: connect 1; advance 1s"], 0);
    let (_, output) = run(&["--link", "script"]);
    save("link", output.strip_prefix(&narration).expect("the narration comes first"));

    let both = format!("\n==> script <==\n{narration}\n==> link <==\n{narration}");
    assert_eq!(run(&["script", "link"]), (Some(0), both));
    assert_eq!(run(&["--trace", "script"]), (Some(2), String::new()));
}
