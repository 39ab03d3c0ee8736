//! Tests of endings and their causes, through `zablab-sim why` and through the lab's requests.

pub mod unmet_needs;

use std::collections::BTreeSet;
use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use zablab_core::config::Defaults;
use zablab_core::injected_bugs::Bugs;
use zablab_sim::fuzz::{Failure, FaultSet, FuzzParams};
use zablab_sim::lab::Lab;
use zablab_sim::why::{self, SuspectGroup};
use zablab_sim::{fuzz, script};

use crate::frames::lessons;
use zablab_sim::why::Source;

pub fn explain_text(text: &str) -> why::Explanation {
    let source = Source::play(&script::parse(text).expect("valid")).expect("runs");
    why::explain(source).expect("runs")
}

const THREE: &str = "zablab script 2; given established; c1: connect 3; advance 1s";
const LOST_WRITE: &str = "delay 1->3 20ms; crash 1; c1: create /a \"x\"; advance 1s; crash 2,3; \
    wipe 2; start 1,2; advance 3s; start 3; advance 3s";

/// Returns a script with the lines that semicolons separate. The header can be in any part, so
/// that settings can precede a shared beginning.
pub fn script_of(parts: &[&str]) -> String {
    let mut lines: Vec<&str> = parts.iter().flat_map(|part| part.split("; ")).collect();
    lines.sort_by_key(|line| !line.starts_with("zablab script"));
    lines.iter().map(|line| format!("{line}\n")).collect()
}

/// Runs `zablab-sim why` on a text, and returns its exit code and its output.
pub fn why_command(text: &str, flags: &[&str]) -> (Option<i32>, String) {
    let directory = std::path::Path::new(env!("CARGO_TARGET_TMPDIR"));
    let hash =
        text.bytes().fold(0_u64, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
    let path = directory.join(format!("why-{hash:x}-{}.txt", flags.concat()));
    std::fs::File::create(&path)
        .and_then(|mut file| file.write_all(text.as_bytes()))
        .expect("written");
    let mut command = Command::new(env!("CARGO_BIN_EXE_zablab-sim"));
    let output =
        command.arg("why").args(flags).arg(&path).stdin(Stdio::null()).output().expect("starts");
    let text = [output.stdout, output.stderr].concat();
    (output.status.code(), String::from_utf8_lossy(&text).into_owned())
}

pub fn why_json(text: &str) -> Value {
    let (code, output) = why_command(text, &["--json"]);
    assert_eq!(code, Some(0), "{output}");
    serde_json::from_str(&output).expect(&output)
}

/// Returns the text of the explained harm, followed by its history.
pub fn account_in(result: &Value) -> String {
    let rows = result["history"].as_array().expect("a list").iter();
    let texts = [&result["ending"]].into_iter().chain(rows).filter_map(|it| it["text"].as_str());
    texts.collect::<Vec<_>>().join(" ")
}

/// Returns the script lines that a list of suspects names.
pub fn lines_in<'a>(text: &'a str, suspects: &Value) -> Vec<&'a str> {
    let line = |it: &Value| text.lines().nth(it["line"].as_u64().expect("a line") as usize - 1);
    suspects.as_array().expect("a list").iter().filter_map(line).collect()
}

/// Sends a request to a lab, and returns the response.
pub fn ask(lab: &mut Lab, mut request: Value) -> Value {
    request["v"] = 1.into();
    request["id"] = 1.into();
    serde_json::from_str(&lab.respond(&request).encode()).expect("JSON")
}

/// Searches in small parts, as the page does.
pub fn search_in_lab(lab: &mut Lab, branch: u64, position: &Value) -> Value {
    for part in 0.. {
        let request = json!({
            "do": "why", "branch": branch, "position": position, "max_steps": 100, "resume": part > 0,
        });
        let response = ask(lab, request);
        let progress: Value =
            serde_json::from_str(response["data"].as_str().expect("data")).expect("JSON");
        if !progress["explanation"].is_null() {
            return progress["explanation"].clone();
        }
    }
    unreachable!("the loop only ends with a result")
}

/// A run, its ending's kind, a part of its text, and the lines that are its causes.
pub type BadRun = (&'static [&'static str], &'static str, &'static str, &'static [&'static str]);

pub const BAD_RUNS: &[BadRun] = &[
    (
        &[THREE, LOST_WRITE],
        "write-lost",
        "C1's create /a is lost, although C1 got OK. S1 and S2 formed a quorum, and neither had \
         that write. S3 discarded the last copy",
        &["wipe 2", "crash 1", "crash 2,3"],
    ),
    // The new ensemble uses epoch 1 again, which invariant K6 does not compare.
    (
        &[THREE, "c1: create /a; advance 1s; crash all; wipe all; start all; advance 2s"],
        "write-lost",
        "neither had that write",
        &["wipe all"],
    ),
    (
        &["zablab script 2; given standalone; start 0; c1: connect 0; c1: create /a; advance 1s; \
           crash 0; wipe 0; start 0; advance 1s"],
        "write-lost",
        "S0 began to serve on its own",
        &["wipe 0"],
    ),
    (
        &[THREE, "crash 1; zoo-cfg 1 names 1; jump-clock 2 5s; start 1; advance 2s"],
        "split-brain",
        "S1's zoo.cfg has an edited server list",
        &["zoo-cfg 1 names 1"],
    ),
    (
        &[THREE, "slow-disk 3 5ms; fill-disk 1,2; c1: create /a; advance 5s"],
        "no-quorum",
        "S1 and S2 halted because of a full disk. A quorum needs 2 of the 3 voters.",
        &["fill-disk 1,2"],
    ),
    (
        &["zablab script 2; given servers 6; given group 1,2,3: 1; given group 4,5,6: 2; \
           given established; crash 1,2; advance 5s"],
        "no-quorum",
        "cannot reach a majority in the group of S1, S2 and S3",
        &["given group 1,2,3: 1", "crash 1,2"],
    ),
    (
        &["zablab script 2; given group all: 1; given weight 3: 5; given established; crash 3; \
           advance 5s"],
        "no-quorum",
        "can reach a weight of 2, but a quorum needs over half of 7",
        &["given weight 3: 5", "crash 3"],
    ),
    (
        &["zablab script 2; given accepted-epoch 2: 7; start 1,3; advance 1s; start 2; advance 1s"],
        "retry-loop",
        "S2 promised epoch 7, but S3 leads the older epoch 1.",
        &["given accepted-epoch 2: 7"],
    ),
    (
        &["zablab script 2; given tick 100ms; given init-limit 2; given delay 150ms; start all; \
           advance 20s"],
        "retry-loop",
        "Synchronization does not finish within initLimit (0.2 s).",
        &["given tick 100ms", "given init-limit 2", "given delay 150ms"],
    ),
    (
        &[THREE, "block-port all election; crash 3; advance 20s"],
        "no-leader",
        "election port is blocked",
        &["block-port all election", "crash 3"],
    ),
    (
        &[THREE, "stall-requests 3; c1: create /a; advance 10s"],
        "no-leader",
        "its leader processes no requests",
        &["stall-requests 3"],
    ),
    (
        &[THREE, "stall-requests 3 for 5s; advance 10s"],
        "no-leader",
        "S3 still sends heartbeats, so it stays leader",
        &["stall-requests 3 for 5s"],
    ),
    (
        &[THREE, "firewall 1->3; firewall 2->3; c1: create /a; advance 5s"],
        "request-stalled",
        "stalls TCP in both directions",
        &["firewall 1->3", "firewall 2->3"],
    ),
    (
        &["given data-size 5GB", THREE, "crash 3; advance 24s"],
        "no-leader",
        "does not finish within initLimit (20 s)",
        &["given data-size 5GB", "crash 3"],
    ),
    (
        &[THREE, "fail-disk 1; c1: create /a; advance 2s"],
        "halted",
        "S1 halted because of a failed fsync.",
        &["fail-disk 1"],
    ),
    (
        &[THREE, "crash 1; flip-byte 1 current-epoch at 0; start 1; advance 1s"],
        "start-refused",
        "S1 refuses to start because of a corrupt epoch file.",
        &["flip-byte 1 current-epoch at 0"],
    ),
    (
        &[
            "zablab script 2; given read-only-mode on; given established; c1: connect 3; advance 1s; \
           isolate 3; advance 30s",
        ],
        "session-refused",
        "S3 is read-only, and C1 does not accept read-only mode.",
        &["isolate 3"],
    ),
    (
        &[THREE, "hold 1->3 ACK; advance 1ms; hold 2->3 ACK; c1: create /a; advance 4s"],
        "request-stalled",
        "C1 is still waiting for the answer to its create /a.",
        &["hold 1->3 ACK", "hold 2->3 ACK"],
    ),
    (
        &["zablab script 2; given servers 5; given established; c1: connect 1; advance 1s; \
           crash 4; advance 1s; slow-disk 3,5 10m; c1: create /a; advance 20s"],
        "request-stalled",
        "The leader, S5, has not committed C1's create /a yet.",
        &["crash 4", "slow-disk 3,5 10m"],
    ),
    (
        &[THREE, "slow-disk 1 30ms; partition c1 from 3; advance 12s"],
        "cannot-connect",
        "C1 has lost its connection, and cannot get a new one. C1 is cut off from S3.",
        &["partition c1 from 3"],
    ),
    (
        &[THREE, "c1: lock /l; advance 1s; c2: connect 2; c2: lock /l; c1: pause; advance 20s"],
        "two-holders",
        "C1 and C2 both believe that they hold /l.",
        &["c1: pause"],
    ),
    (
        &["given bug M32", THREE, "delay 1->2 5ms; c1: create /a; advance 1s"],
        "write-at-risk",
        "A rule that protects committed writes against crashes was broken.",
        &["given bug M32"],
    ),
];

#[test]
fn bad_runs_have_their_endings_and_causes() {
    for (parts, kind, words, causes) in BAD_RUNS.iter().chain(unmet_needs::RUNS) {
        let text = script_of(parts);
        let result = why_json(&text);
        assert_eq!(result["ending"]["kind"], *kind, "{text}{result:#}");
        assert!(account_in(&result).contains(words), "{result:#}");
        assert_eq!(lines_in(&text, &result["causes"]), *causes, "{result:#}");
        assert_eq!(result["caveats"], json!([]), "{text}");
    }
}

/// The lab stores single steps, so a cause can name fewer servers than its line in the script.
#[test]
fn the_lab_finds_the_same_causes() {
    for (parts, kind, _, _) in BAD_RUNS {
        let text = script_of(parts);
        let mut lab = Lab::new();
        let length = ask(&mut lab, json!({"do": "open", "played": text}))["view"]["length"].clone();
        let explanation = search_in_lab(&mut lab, 0, &length);
        assert_eq!(explanation["ending"]["kind"], *kind, "{text}");

        let expected = explain_text(&text);
        let expected = expected.suspects.iter().filter(|it| it.group.is_cause());
        // Only the lab can merge one server's share of a crash with its wipe.
        let expected: BTreeSet<&str> =
            expected.map(|it| it.phrase.key.trim_end_matches(".stopped")).collect();
        let suspects = explanation["suspects"].as_array().expect("a list").iter();
        let keys = suspects
            .filter(|it| it["group"] == "alone")
            .filter_map(|it| it["phrase"]["key"].as_str());
        let keys: BTreeSet<&str> = keys.map(|key| key.trim_end_matches(".stopped")).collect();
        assert_eq!(keys, expected, "{text}");
    }
}

#[test]
fn the_lab_separates_simultaneous_faults_of_which_only_some_matter() {
    let text = script_of(&["zablab script 2; given servers 4; given observers 4; \
        given established; crash 4; crash 1; crash 2; advance 2s"]);
    let mut lab = Lab::new();
    let length = ask(&mut lab, json!({"do": "open", "played": text}))["view"]["length"].clone();
    let suspects = search_in_lab(&mut lab, 0, &length)["suspects"].clone();
    let of = |index: usize| {
        json!([suspects[index]["group"], suspects[index]["phrase"]["args"]["hosts"]["hosts"]])
    };
    assert_eq!(of(0), json!(["alone", ["s1", "s2"]]));
    assert_eq!(of(1), json!(["minor", ["s4"]]));
}

#[test]
fn runs_that_recover_have_no_ending() {
    for actions in [
        "crash 3; advance 5s",
        "isolate 2; advance 12s; heal; advance 5s",
        "crash 1,2; advance 1s; start 1; advance 5s",
        "c1: create /a; crash 3; advance 5s; c1: create /a; advance 1s",
        "c1: lock /l; advance 1s; c2: connect 1; c2: lock /l; advance 5s",
        "c1: lock /l; advance 1s; c2: connect 1; c2: lock /l; c1: crash; advance 15s",
        "c1: take /q; advance 5s",
        "crash 1 for 2s; advance 5s; crash 2 for 2s; advance 5s; crash 3 for 2s; advance 5s",
        "c1: get /a; c1: create /a; c1: create /a; c1: delete /a version 7; advance 1s",
        "c1: create /a; c1: set-acl /a \"world:anyone:a\"; c1: get /a; \
         c1: set-acl /a \"world:anyone:r\"; c1: get /a; advance 1s",
        "c1: create /a; c1: follow /a; advance 1s; c2: connect 1; c2: set /a \"1\" times 3; advance 5s",
        "c1: create /a; advance 1s; crash 1; wipe 1; start 1; advance 2s",
    ] {
        let start = "zablab script 2; given established; c1: connect 3,2,1; advance 1s";
        let result = why_json(&script_of(&[start, actions]));
        assert_eq!((&result["ending"], &result["causes"]), (&Value::Null, &json!([])), "{actions}");
    }
}

#[test]
fn faults_that_replace_each_other_are_named_together() {
    for (actions, joint, causes) in [
        ("crash 1; advance 1s; crash 2; advance 1s; crash 3", "Without all 3: 0 s", 3),
        ("crash 1,2; advance 1s; isolate 1,2; partition 1 from 2", "Without all 3: 0 s", 3),
        ("crash 1,2; advance 1s; power-off 2,3", "Without both: 0 s", 2),
        ("crash 1; advance 1s; isolate 2; advance 1s; pause 2", "Without both: 0 s", 3),
    ] {
        let text = script_of(&[THREE, "jump-clock 1 5s", actions, "advance 2s"]);
        let result = why_json(&text);
        assert!(result["joint"][0].as_str().is_some_and(|it| it.starts_with(joint)), "{result:#}");
        assert_eq!(result["causes"].as_array().map(Vec::len), Some(causes), "{result:#}");
        assert_eq!(lines_in(&text, &result["irrelevant"]), ["jump-clock 1 5s"]);
    }
}

#[test]
fn a_write_is_not_lost_while_one_side_of_a_split_serves_it() {
    let text = include_str!("../../lessons/scenarios/outages/second-ensemble.txt");
    let result = why_json(text);
    let harms = result["harms"].as_array().expect("a list");
    assert_eq!(result["ending"]["kind"], "split-brain");
    assert!(harms.iter().all(|it| it["kind"] != "write-lost"), "{result:#}");
}

#[test]
fn a_rule_that_meets_no_message_is_only_quoted() {
    let rules = "hold 1->2 ACK; drop 2->1 COMMIT; hold 1->3 ACK; drop 3->2 COMMIT";
    let text = script_of(&[THREE, rules, "c1: create /a; advance 1s; crash all; advance 9s"]);
    let suspects = explain_text(&text).suspects;
    let keys: Vec<&str> = suspects.iter().map(|it| it.phrase.key).collect();
    let count = |key| keys.iter().filter(|it| **it == key).count();
    assert_eq!(["action", "hold", "drop"].map(count), [2, 1, 1], "{keys:?}");
}

/// Without the crash of S1 the write survives, although the ensemble then ends without a quorum.
#[test]
fn another_harm_does_not_hide_a_cause() {
    let text = script_of(&[THREE, LOST_WRITE, "crash 2,3; advance 1s"]);
    let result = why_json(&text);
    assert_eq!(lines_in(&text, &result["causes"]), ["wipe 2", "crash 1", "crash 2,3"]);
}

#[test]
fn a_hand_picked_delivery_that_cannot_be_followed_is_reported() {
    let mut reported = 0;
    for (bug, seed) in [("M13", 1), ("M07", 1)] {
        let bugs: Bugs = bug.parse().expect("a bug");
        let runs = (seed..).map(|seed| {
            fuzz::run(FuzzParams {
                servers: 3,
                seed,
                bugs,
                faults: FaultSet::ALL,
                defaults: Defaults::ZooKeeper,
            })
        });
        let report = runs.take(200).find(|it| matches!(it.failure, Some(Failure::Broken(_))));
        let short = fuzz::shrink(&report.expect("the bug is found")).expect("it failed");
        let explanation =
            why::explain(Source::up_to_cursor(&short.schedule.to_zlab().expect("a file")))
                .expect("runs");

        assert!(explanation.ending.is_some_and(|it| it.breaks_guarantee), "{bug}");
        let mut causes = explanation.suspects.iter().filter(|it| it.group.is_cause());
        assert!(causes.any(|it| it.phrase.key == "bug"), "{bug}");
        let has_unknown = explanation.suspects.iter().any(|it| it.group == SuspectGroup::Unknown);
        assert_eq!(has_unknown, explanation.caveats.iter().any(|it| it.key == "caveat.picks"));
        reported += usize::from(has_unknown);
    }
    assert!(reported > 0, "no schedule depends on its order");
}

#[test]
fn a_lasting_outage_is_dated_from_its_start_whatever_its_kind() {
    let retry_loop = "given tick 100ms; given init-limit 2; given delay 150ms; start all";
    for (actions, kind) in
        [("given established; crash 1,2", "no-quorum"), (retry_loop, "retry-loop")]
    {
        let text = script_of(&["zablab script 2", actions, "advance 6s"]);
        assert_eq!(why_json(&text)["ending"]["kind"], kind);
        assert!(why_command(&text, &[]).1.contains("Outage since"), "{kind}");
    }
}

#[test]
fn a_search_that_reaches_its_limit_says_so() {
    let faults = vec!["jump-clock 1 1s; advance 1ms"; 600];
    let text =
        script_of(&[&["zablab script 2; given established; crash 1,2"], &faults[..]].concat());
    let result = why_json(&text);
    assert_eq!(lines_in(&text, &result["causes"]), ["crash 1,2"]);
    assert!(result["caveats"][0].as_str().is_some_and(|it| it.contains("limit")), "{result:#}");
    assert!(result["unknown"].as_array().is_some_and(|it| it.len() > 100));
}

#[test]
fn every_demo_of_a_bug_is_blamed_on_its_bug() {
    let demos = lessons().into_iter().filter(|(name, text)| {
        name.contains("/bug-") && text.contains("given bug") && text.contains("expect-violation")
    });
    let mut count = 0;
    for (name, text) in demos.step_by(2) {
        let explanation = explain_text(&text);
        assert!(explanation.ending.is_some(), "{name}");
        let mut causes = explanation.suspects.iter().filter(|it| it.group.is_cause());
        assert!(causes.any(|it| it.phrase.key == "bug"), "{name}: {:?}", explanation.suspects);
        count += 1;
    }
    assert!(count > 15, "{count}");
}

#[test]
fn a_run_without_a_cause_is_a_branch_that_can_be_shared() {
    let mut lab = Lab::new();
    let opened = ask(&mut lab, json!({"do": "open", "played": script_of(&[THREE, LOST_WRITE])}));
    let length = &opened["view"]["length"];
    let explanation = search_in_lab(&mut lab, 0, length);

    for (branch, cause) in (1..).zip(&explanation["suspects"].as_array().expect("a list")[..3]) {
        let request =
            json!({"do": "without", "branch": 0, "position": length, "omit": cause["omit"]});
        let view = ask(&mut lab, request)["view"].clone();
        assert_eq!(view["branch"], branch);
        let fork = view["branches"][branch as usize]["parent"]["at"].as_u64();
        assert!(
            fork < cause["position"].as_u64() && fork.map(|at| at + 4) > cause["position"].as_u64()
        );
        assert_ne!(
            search_in_lab(&mut lab, branch, &view["length"])["ending"]["kind"],
            "write-lost"
        );
    }

    let link = ask(&mut lab, json!({"do": "export", "as": "zlab"}))["data"].clone();
    assert_eq!(ask(&mut Lab::new(), json!({"do": "open", "link": link}))["value"], true);
    let unknown = json!({"do": "without", "branch": 0, "position": length, "omit": [99]});
    assert_eq!(ask(&mut lab, unknown)["ok"], false);
}

#[test]
fn a_run_without_a_bug_is_a_link() {
    let mut lab = Lab::new();
    let text = script_of(&["given bug M32", THREE, "c1: create /a; advance 1s"]);
    let length = ask(&mut lab, json!({"do": "open", "played": text}))["view"]["length"].clone();
    let omit = search_in_lab(&mut lab, 0, &length)["suspects"][0]["omit"].clone();
    let request = json!({"do": "without", "branch": 0, "position": length, "omit": omit});
    let link = ask(&mut lab, request)["data"].clone();

    let opened = ask(&mut lab, json!({"do": "open", "link": link}));
    assert_eq!((&opened["value"], &opened["view"]["bugs"]), (&json!(true), &json!([])));
    assert!(search_in_lab(&mut lab, 0, &opened["view"]["length"])["ending"].is_null());
}

#[test]
fn the_command_reads_links_and_reports_bad_input() {
    let text = script_of(&[THREE, LOST_WRITE]);
    let mut lab = Lab::new();
    let length = ask(&mut lab, json!({"do": "open", "played": text}))["view"]["length"].clone();
    ask(&mut lab, json!({"do": "seek", "branch": 0, "position": length}));
    let link = ask(&mut lab, json!({"do": "export", "as": "zlab"}))["data"].clone();

    let (code, output) = why_command(link.as_str().expect("a link"), &[]);
    assert_eq!(code, Some(0));
    let (_, details) = why_command(link.as_str().expect("a link"), &["--details"]);
    expect_test::expect_file!["why_output.txt"].assert_eq(&format!("{output}----\n{details}"));

    // A wait that times out is a common way for a bad run to end.
    let stuck = script_of(&[THREE, "crash 2,3; run until serving(1) and leads(1) within 5s"]);
    assert_eq!(why_json(&stuck)["ending"]["kind"], "no-quorum");
    let (code, output) = why_command("zablab script 2\ngiven servers 3\ncrash 9\n", &[]);
    assert_eq!(code, Some(2));
    assert!(output.contains("server 9"), "{output}");
}

#[test]
fn every_phrase_has_a_message_in_both_languages() {
    let sources = [
        include_str!("../src/why/wording.rs"),
        include_str!("../src/why/explanation.rs"),
        include_str!("../src/why/causes.rs"),
        include_str!("../src/why/reading.rs"),
    ];
    let code = sources.iter().flat_map(|text| text.lines()).filter(|it| !it.contains("cfg_attr"));
    let has_literal_quote = |line: &str| line.contains("\\\"") || line.contains("'\"'");
    let code: String =
        code.filter(|it| !it.contains("#[serde") && !has_literal_quote(it)).collect();
    let literals = code.split('"').skip(1).step_by(2);
    let arguments = [
        "hosts", "others", "count", "value", "duration", "reconfig", "query", "reading",
        "original", "seconds", "start", "end", "op",
    ];
    let is_key = |it: &&str| it.starts_with(char::is_alphabetic) && !arguments.contains(it);
    let keys: Vec<&str> = literals.filter(is_key).collect();
    assert!(keys.len() > 60, "{keys:?}");

    for bundle in [
        include_str!("../../messages/en/endings.json"),
        include_str!("../../messages/zh-CN/endings.json"),
    ] {
        let messages: Value = serde_json::from_str(bundle).expect("JSON");
        for key in &keys {
            assert!(!messages[format!("why.{key}")].is_null(), "{key}");
        }
    }
}
