//! Tests of the editor's requests.

use zablab_core::types::ServerId;

use super::edit;
use super::messages::{Change, EditorReply, EditorTask, IssueCode, Scenario};
use crate::lab::Lab;
use crate::lab::messages::{Payload, Request, Source};
use crate::runs::runner::play;
use crate::script::parsing::parse::parse;

const NEW: &str = "zablab script 2\n# Exam 2\ngiven servers 3 # the size\n\n\
                   start all\nc1: connect 1,2,3\n";

fn changed(script: &str, changes: impl IntoIterator<Item = Change>) -> Scenario {
    changes.into_iter().fold(edit(script.to_owned(), None), |before, change| {
        let after = edit(before.script, Some(&change));
        assert_eq!(after.rejected, None, "{change:?}");
        after
    })
}

/// Runs a script followed by more lines, checking its expectations and the invariants.
fn assert_holds(scenario: &Scenario, more: &str) {
    let text = format!("{}{more}", scenario.script);
    let script = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    play(&script, true).unwrap_or_else(|error| panic!("{error}\n{text}"));
}

fn zxid(sid: i64, text: &str) -> Change {
    Change::LastZxid { sid: ServerId(sid), text: text.into() }
}

fn setting(key: &str, text: &str) -> Change {
    Change::Setting { key: key.into(), text: text.into() }
}

fn zoo_cfg(text: &str) -> Change {
    Change::ZooCfg { text: text.into() }
}

#[test]
fn an_exam_example_becomes_script_lines_and_keeps_comments() {
    let zxids =
        (1..).zip(["1:9", "0x100000009", "９", "(1,8)", "1：8"]).map(|(sid, it)| zxid(sid, it));
    let down = [1, 2].map(|sid| Change::Up { sid: ServerId(sid), on: false });
    let scenario =
        changed(NEW, [Change::Servers { count: 5 }].into_iter().chain(zxids).chain(down));
    let expected = "zablab script 2\n\
        # Exam 2\n\
        given servers 5 # the size\n\
        given log 4,5: 1:1..1:8\n\
        given log 1..3: 1:1..1:9\n\n\
        start 3..5\n\
        c1: connect 1,2,3,4,5\n";
    assert_eq!(scenario.script, expected);
    assert_eq!((scenario.setup.voters_up, scenario.setup.quorum), (3, Some(3)));
    assert_holds(&scenario, "run until leads(3) within 5s");
}

#[test]
fn zxids_of_real_servers_and_higher_epochs_decide_the_election() {
    let large = changed(NEW, [zxid(1, "0x3000a3f2c"), zxid(2, "0x3000a3f20"), zxid(3, "2:7")]);
    assert!(large.setup.logs_editable);
    assert_holds(&large, "run for 2s\nexpect leads(1) and trees_equal(1,2,3)");
    let epoch = Change::Epoch { sid: ServerId(2), text: "2".into() };
    let scenario = changed(NEW, [epoch, zxid(1, "1:9"), zxid(2, "1:8")]);
    assert_holds(&scenario, "run for 2s\nexpect leads(2) and epoch(2) == 3");
}

#[test]
fn the_start_of_an_epoch_is_a_last_zxid() {
    let scenario = changed(NEW, [zxid(1, "0x200000000"), zxid(2, "1:3"), zxid(3, "1:3")]);
    assert!(scenario.setup.logs_editable && scenario.diagnostics.is_empty());
    let epoch = Change::Epoch { sid: ServerId(3), text: "2".into() };
    let more = "run for 2s\nexpect leads(1) and exists(1, /1-3) and trees_equal(1,2,3)";
    assert_holds(&changed(&scenario.script, [epoch]), more);
}

#[test]
fn two_settings_turn_a_diff_into_a_snap() {
    let misses_three_writes = |mode| {
        format!(
            "run for 3s\ncrash 2\nc1: create /n- sequential times 3\nrun for 3s\nmark back\n\
             start 2\nrun for 1s\nexpect count(SyncChosen mode={mode} since back) == 1"
        )
    };
    let short = changed(NEW, [setting("commitLogCount", "3")]);
    assert_holds(&short, &misses_three_writes("DIFF"));
    let without_log = changed(&short.script, [setting("logDiff", "0")]);
    assert_holds(&without_log, &misses_three_writes("SNAP"));
}

#[test]
fn sites_keep_their_latencies_when_renamed_and_lose_them_when_empty() {
    let site = |sid, name: &str| Change::Site { sid: ServerId(sid), name: Some(name.into()) };
    let latency =
        |to: &str| Change::Latency { from: "a".into(), to: to.into(), text: "12.5".into() };
    let script = format!("{NEW}power-off site a # lose it\n");
    let rename = Change::SiteName { name: "a".into(), text: "北京".into() };
    let sites = [site(1, "a"), site(2, "b"), site(3, "c"), latency("b"), latency("c")];
    let scenario = changed(&script, sites.into_iter().chain([rename, site(3, "b")]));
    assert_eq!(scenario.diagnostics, []);
    assert_eq!(scenario.setup.sites, ["北京", "b"]);
    let latencies: Vec<&str> = scenario.setup.latencies.iter().map(|it| &*it.ms).collect();
    assert_eq!(latencies, ["12.5", "1", "1"]);
    assert!(scenario.script.ends_with("power-off site \"北京\" # lose it\n"));
}

#[test]
fn an_established_ensemble_uses_its_timing_from_the_first_step() {
    let timing = [
        setting("tickTime", "500"),
        setting("syncLimit", "2"),
        setting("maxSessionTimeout", "3 s"),
    ];
    let scenario = changed(NEW, timing.into_iter().chain([Change::Established { on: true }]));
    assert_eq!(scenario.setup.sync_timeout_ms, 1000);
    assert_eq!(scenario.setup.settings["minSessionTimeout"], "1000");
    assert_holds(&scenario, "expect leads(3)\nadvance 1s\nexpect timeout(c1) == 3000");
    let stopped = changed(&scenario.script, [Change::Established { on: false }]);
    assert_holds(&stopped, "expect role(3) == LOOKING");
}

#[test]
fn invalid_values_are_rejected_and_change_nothing() {
    let script = format!("{NEW}# end").replace("\n\n", "\ngiven log 1: 2:1\n\n");
    for (change, code) in [
        (setting("tickTime", "0"), IssueCode::ZeroTick),
        (setting("tickTime", "fast"), IssueCode::ExpectedNumber),
        (setting("syncLimit", "-1"), IssueCode::ExpectedNumber),
        (zxid(1, "1:x"), IssueCode::ExpectedZxid),
        (setting("commitLogCount", "few"), IssueCode::ExpectedNumber),
        (Change::Epoch { sid: ServerId(1), text: "1".into() }, IssueCode::EpochBelowLog),
        (Change::Servers { count: 10 }, IssueCode::ExpectedNumber),
        (zoo_cfg("tickTime=2s"), IssueCode::ZooCfgValue),
        (zoo_cfg("Buy milk."), IssueCode::ZooCfgUnrecognized),
    ] {
        let scenario = edit(script.clone(), Some(&change));
        assert_eq!(scenario.rejected.map(|issue| issue.code), Some(code), "{change:?}");
        assert_eq!(scenario.script, script);
    }
    let custom = edit("given log 1: 1:1 create /a\n".to_owned(), Some(&zxid(2, "1:3")));
    assert_eq!(custom.rejected.map(|issue| issue.code), Some(IssueCode::LogsInScript));
}

#[test]
fn a_zoo_cfg_sets_servers_and_timing_and_reports_the_rest() {
    let file = "# 生产环境\ntickTime=500\ninitLimit=20\nsyncLimit=2\ndataDir=/d\nsynclimit=9\n\
                server.0=a:1:2\nserver.1=b:1:2\nserver.2=c:1:2\nserver.7=d:1:2:observer;2181\n";
    let before = changed(NEW, [setting("minSessionTimeout", "100")]);
    let scenario = changed(&before.script, [zoo_cfg(file)]);
    let expected = "zablab script 2\n\
        # Exam 2\n\
        given servers 4 # the size\n\
        given observers 4\n\
        given tick 500ms\n\
        given init-limit 20\n\
        given sync-limit 2\n\n\
        start all\n\
        c1: connect 1,2,3,4\n";
    assert_eq!(scenario.script, expected);
    let report = scenario.zoo_cfg.expect("a report");
    assert_eq!(report.ignored, ["dataDir"]);
    let notes: Vec<IssueCode> = report.notes.iter().map(|note| note.code).collect();
    assert_eq!(notes, [IssueCode::ZooCfgRenumbered, IssueCode::ZooCfgMisspelledKey]);
    for saved in [file.replace('\n', "\r"), format!("\u{feff}{}", file.replace('\n', " \r\n"))] {
        assert_eq!(changed(&before.script, [zoo_cfg(&saved)]).script, scenario.script);
    }
}

#[test]
fn later_actions_are_listed_and_can_be_skipped() {
    let script = format!("{NEW}step 9\ncrash 3\n----\nS3 Crashed\n\n");
    assert_eq!(edit(script.clone(), None).setup.later_actions, ["crash 3"]);
    let skipped = changed(&script, [Change::SkipCommands]);
    assert_eq!(skipped.script, format!("{NEW}# step 9\n# crash 3\n# ----\n# S3 Crashed\n\n"));
}

#[test]
fn each_fix_resolves_its_diagnostic() {
    for (lines, code, is_error) in [
        ("crush 3", IssueCode::UnknownWord, true),
        ("advance 500", IssueCode::ExpectedDuration, true),
        ("crash 5", IssueCode::NoServer, true),
        ("given seed 2", IssueCode::GivenOrder, true),
        ("wait 5s", IssueCode::ShortWait, false),
        ("run for 5s\npause 3", IssueCode::ShortRun, false),
    ] {
        let scenario = edit(format!("{NEW}{lines}\n"), None);
        let [found] = &scenario.diagnostics[..] else { panic!("{:?}", scenario.diagnostics) };
        assert_eq!((found.line, found.issue.code, found.is_error), (7, code, is_error));
        assert_eq!(changed(&scenario.script, found.fix.clone()).diagnostics, [], "{lines}");
    }
}

#[test]
fn a_script_without_a_revision_gets_a_warning_that_names_the_latest() {
    let scenario = edit("start all\n".to_owned(), None);
    let [found] = &scenario.diagnostics[..] else { panic!("{:?}", scenario.diagnostics) };
    assert!(!found.is_error);
    assert_eq!((found.issue.code, &*found.issue.args["latest"]), (IssueCode::NoRevision, "4"));

    for revision in 1..=4 {
        assert_eq!(edit(format!("given revision {revision}\nstart all\n"), None).diagnostics, []);
    }
}

#[test]
fn settings_go_after_a_header_that_implies_the_revision() {
    let changes = [setting("delay", "5"), Change::Servers { count: 5 }];
    let scenario = changed("zablab script 2\nstart all\n", changes);
    assert_eq!(scenario.script, "zablab script 2\ngiven servers 5\ngiven delay 5ms\nstart all\n");
    assert_eq!(scenario.diagnostics, []);
}

#[test]
fn limits_and_failures_have_their_own_messages() {
    for (script, code) in [
        (String::new(), IssueCode::Empty),
        ("heal\n".repeat(10_001), IssueCode::TooManyLines),
        ("#".repeat(300_000), IssueCode::TooLarge),
        (format!("start {}1", "1,".repeat(500)), IssueCode::LineTooLong),
        ("zablab script 3\nstart all".into(), IssueCode::Version),
        (
            "zablab script 2\ngiven tick 60m\ngiven sync-limit 4000000000\nstart 1".into(),
            IssueCode::InitialState,
        ),
        ("zablab script 2\nstart site east".into(), IssueCode::NoSite),
        ("start 1\nwait 1s\nfly".into(), IssueCode::ShortWait),
        ("given tick 0ms".into(), IssueCode::ZeroTick),
        ("zablab script 2\ngiven established 1".into(), IssueCode::NotEstablished),
        ("given servers 5".into(), IssueCode::NothingStarts),
        ("zablab script 2\nstart 1\nrun until leads(1) within 1s".into(), IssueCode::Timeout),
        ("zablab script 2\nstart 1\nexpect leads(1)".into(), IssueCode::UnmetExpectation),
    ] {
        assert_eq!(edit(script, None).diagnostics[0].issue.code, code);
    }
}

#[test]
fn an_exported_script_keeps_comments_and_unplayed_lines() {
    let source = "zablab script 2\n# Why\nstart all\nrun until leads(3) within 5s # elected\n# Fail over\ncrash 3\n";
    let mut lab = Lab::new();
    let mut export_after = |requests: Vec<Request>| {
        requests.into_iter().for_each(|request| drop(lab.handle(request).expect("valid")));
        let task = EditorTask::Export { source: Some(source.to_owned()), to_cursor: true };
        match lab.handle(Request::Editor { task }).expect("exported").more {
            Payload::Editor(EditorReply::Export { script, exact: true }) => script,
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(export_after(vec![Request::Open(Source::Played(source.to_owned()))]), source);
    let seek = Request::Seek { branch: 0, position: 10, forget: false };
    let expected = "zablab script 2\n\
        # Why\n\
        start all\n\
        step 7\n\
        pause 1\n\n\
        # The original script continued differently:\n\
        # run until leads(3) within 5s # elected\n\
        # Fail over\n\
        # crash 3\n";
    assert_eq!(
        export_after(vec![seek, Request::Act { line: "pause 1".into(), at_us: None }]),
        expected
    );
}
