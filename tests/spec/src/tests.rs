//! Tests of everything but TLC: they inspect the traces that it would be given.

use std::path::{Path, PathBuf};

use zablab_core::config::Defaults;
use zablab_core::injected_bugs::Bugs;
use zablab_sim::formats::zlab;
use zablab_sim::fuzz::FuzzParams;
use zablab_sim::{runs, script};

use crate::report::{Summary, explain};
use crate::run::{NoTrace, Source};
use crate::tlc::{Progress, TRACE_ZAB, Tlc, parse_output};
use crate::trace::{EXTENSIONS, Trace};

const ESTABLISHED: &str = "zablab script 2\ngiven servers 3\nstart 2,3\n\
    run until leads(3) and serving(2) within 20s\nc: connect 3\nrun for 1s\n";

fn repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

fn script(text: &str) -> Source {
    Source::Script(script::parse(text).expect("the script is valid"))
}

fn scenario(name: &str) -> Source {
    Source::read(&repository(&format!("lessons/scenarios/{name}.txt"))).expect("the file is valid")
}

fn translate(source: &Source) -> Result<Trace, NoTrace> {
    source.execute()?.trace()
}

fn steps(source: &Source) -> Vec<String> {
    let trace = translate(source).expect("the run has a trace");
    trace.steps.iter().map(|step| step.to_string().replace("<<", "(").replace(">>", ")")).collect()
}

/// Asserts that the steps include `expected`, in that order.
#[track_caller]
fn assert_includes(steps: &[String], expected: &[&str]) {
    let mut rest = steps.iter();
    for step in expected {
        assert!(rest.any(|it| it == step), "{step} is missing or early in {steps:#?}");
    }
}

#[test]
fn an_election_and_a_write_become_the_actions_of_the_three_phases() {
    let mut actions = steps(&script(ESTABLISHED));
    actions.retain(|step| !step.starts_with("Check"));
    let expected = [
        "UpdateLeader(3)",
        "FollowLeader(2)",
        "ConnectAndFollowerSendCEPOCH(3, 2, 0)",
        "LeaderProcessCEPOCH(3, 2)",
        "FollowerProcessNEWEPOCH(2, 3, 1, TRUE)",
        "LeaderProcessACKEPOCH(3, 2)",
        "FollowerProcessNEWLEADER(2, 3)",
        "LeaderProcessACKLD(3, 2)",
        "FollowerProcessCOMMITLD(2, 3)",
        "LeaderProcessRequest(3, ((1, 1), 0))",
        "LeaderBroadcastPROPOSE(3, (1, 1), {(2, 0)}, {})",
        "FollowerProcessPROPOSE(2, 3, ((1, 1), 0))",
        "LeaderProcessACK(3, 2, (1, 1))",
        "FollowerProcessCOMMIT(2, 3, (1, 1))",
        "Restart(3)",
    ];
    assert_eq!(actions, expected);
}

#[test]
fn the_run_ends_with_what_survives_a_power_failure_and_with_all_invariants() {
    let expected =
        ["CheckHistories()", "CheckDisk(3, 1, 1, (1, 1), (((1, 1), 0)))", "CheckOrder()"];
    assert_includes(&steps(&script(ESTABLISHED)), &expected);
}

#[test]
fn an_election_before_the_first_step_is_included() {
    let steps = steps(&script("zablab script 2\ngiven servers 3\ngiven established\n"));
    assert_includes(&steps, &["UpdateLeader(3)", "FollowerProcessCOMMITLD(1, 3)"]);
}

#[test]
fn the_initial_history_includes_the_transactions_in_a_snapshot() {
    let given =
        "zablab script 2\ngiven servers 2\ngiven log 1: (5,1)..(5,2)\ngiven snapshot 1: (5,2)\n";
    let trace = translate(&script(given)).expect("the run has a trace");
    let disks: Vec<_> = trace.disks.values().map(ToString::to_string).collect();
    assert_eq!(disks, ["<<5, 5, <<<<<<5, 1>>, -2>>, <<<<5, 2>>, -3>>>>>>", "<<0, 0, <<>>>>"]);
}

#[test]
fn a_leader_that_crashes_before_its_fsync_loses_the_proposal() {
    let text = format!("{ESTABLISHED}slow-disk 3 60s\nc: create /a\nrun for 1s\n");
    let steps = steps(&script(&text));
    assert_includes(
        &steps,
        &["FollowerProcessPROPOSE(2, 3, ((1, 2), 1))", "LoseProposals(3, (1, 1))"],
    );
    // The specification would commit on this ACK, although the leader has not logged the proposal.
    assert!(!steps.contains(&"LeaderProcessACK(3, 2, (1, 2))".to_owned()));
}

#[test]
fn a_leader_that_crashes_while_it_writes_current_epoch_establishes_nothing() {
    let text = "zablab script 2\ngiven servers 3\nslow-disk 3 7s\nstart 2,3\nrun for 10s\n";
    let steps = steps(&script(text));
    assert_includes(&steps, &["FollowerProcessNEWLEADER(2, 3)", "LoseCurrentEpoch(3, 0)"]);
    assert!(!steps.contains(&"LeaderProcessACKLD(3, 2)".to_owned()));
}

#[test]
fn a_proposal_that_a_follower_has_not_synced_is_not_in_its_history() {
    let text = format!("{ESTABLISHED}slow-disk 2 60s\nc: create /a\nrun for 1s\n");
    let steps = steps(&script(&text));
    assert_includes(&steps, &["LeaderBroadcastPROPOSE(3, (1, 2), {(2, 1)}, {})"]);
    assert!(!steps.contains(&"FollowerProcessPROPOSE(2, 3, ((1, 2), 1))".to_owned()));
}

#[test]
fn an_ack_from_a_crashed_follower_is_processed_before_the_disconnect() {
    let faults = "start 1\nrun for 2s\nhold 1->3 ACK\nhold 2->3 ACK\nc: create /a\nrun for 1s\n\
        crash 2\nstart 2\nrelease\nrun for 1s\n";
    let steps = steps(&script(&format!("{ESTABLISHED}{faults}")));
    let expected = ["LeaderProcessACK(3, 2, (1, 2))", "Timeout(3, 2)", "FollowLeader(2)"];
    assert_includes(&steps, &expected);
}

#[test]
fn a_bug_is_passed_on_as_it_happened() {
    for (name, with_bug, without_bug) in [
        (
            "sync/bug-proposal-missed-in-sync",
            "LeaderBroadcastPROPOSE(2, (1, 2), {(1, 1)}, {3})",
            "LeaderBroadcastPROPOSE(2, (1, 2), {(1, 1), (3, 1)}, {})",
        ),
        (
            "sync/bug-commit-missed-in-sync",
            "CheckUpToDate(2, 3, (1, 1))",
            "CheckUpToDate(2, 3, (1, 2))",
        ),
    ] {
        let source = scenario(name);
        assert_includes(&steps(&source), &[with_bug]);
        assert_includes(&steps(&source.without_bugs().expect("it has a bug")), &[without_bug]);
    }
}

#[test]
fn runs_outside_the_specification_are_skipped_with_a_reason() {
    for (text, why) in [
        ("zablab script 2\ngiven servers 1\nstart 1\n", "a single voter"),
        (
            include_str!("../../../sim/tests/scripts/observer-raises-epoch.txt"),
            "an observer determines the new epoch",
        ),
        ("zablab script 2\ngiven servers 3\ngiven counter all: 7\n", "a preset zxid counter"),
        ("zablab script 2\nlose-sectors 1 2\n", "a voter's synced data is damaged"),
        ("zablab script 2\ngiven servers 3\nwipe 1\n", "a voter's synced data is damaged"),
    ] {
        assert_eq!(translate(&script(text)).err(), Some(NoTrace::Skipped(why)), "{text}");
    }
    assert!(translate(&script("zablab script 2\nstart 1\nlose-sectors 1 2\n")).is_ok());
    assert!(
        translate(&script("zablab script 2\ngiven servers 3\ngiven observers 3\nwipe 3\n")).is_ok()
    );
}

#[test]
fn random_runs_and_a_recording_have_a_trace_of_steps_that_the_module_defines() {
    let bugs = Bugs::default();
    let faults = crate::default_faults();
    let fuzzed = [1, 2, 12].map(|seed| {
        Source::Fuzzer(FuzzParams { servers: 3, seed, bugs, faults, defaults: Defaults::ZooKeeper })
    });
    let recording = Source::Recording(repository("sim/tests/recordings/failover.zrec"));
    for source in fuzzed.iter().chain([&recording]) {
        let trace = translate(source).expect("the run has a trace");
        assert!(trace.steps.iter().any(|step| step.name == "FollowerProcessCOMMIT"));
        for name in trace.steps.iter().map(|step| step.name).chain(EXTENSIONS) {
            assert!(TRACE_ZAB.contains(&format!("\"{name}\"")), "{name} is not defined");
        }
    }
}

#[test]
fn a_rejection_names_the_step_the_action_both_states_and_a_link() {
    let mut run = scenario("sync/bug-commit-missed-in-sync").execute().expect("the script runs");
    let trace = run.trace().expect("the run has a trace");
    let is_wrong = |it: &crate::trace::Step| it.to_string() == "CheckUpToDate(2, 3, <<1, 1>>)";
    let taken = trace.steps.iter().position(is_wrong).expect("the commit is missed");
    let progress = Progress { taken, violated: None, state: vec!["server 2: LEADING".to_owned()] };
    let text = explain(&mut run, &trace, &progress, "http://lab/");
    let step = trace.steps[taken].origin;
    let start = format!(
        "step {step}: the specification does not allow CheckUpToDate(2, 3, (1, 1))\n  \
         specification:\n    server 2: LEADING\n  Zablab after step {step}:\n    server 1: FOLLOWING"
    );
    assert!(text.starts_with(&start), "{text}");
    let opened = runs::open(&zlab::from_text(&text).expect("it has a link")).expect("it opens");
    assert_eq!((opened.played.timeline.position(), opened.same), (step, true));
}

#[test]
fn only_a_trace_that_tlc_followed_to_its_end_is_accepted() {
    let trace = translate(&script(ESTABLISHED)).expect("the run has a trace");
    let end = trace.steps.len() + 1;
    let output = format!(
        "\"zablab at 1 {end}\"\n\"zablab at 2 7\"\n\"zablab at 3 {end}\"\n\
         \"zablab violated 3 Agreement\"\n"
    );
    assert!(parse_output(&output, 4).is_err(), "TLC has not finished");
    let progress = parse_output(&format!("{output}No error has been found."), 4).expect("finished");
    let accepted: Vec<_> = progress.iter().map(|it| it.accepts(&trace)).collect();
    assert_eq!(accepted, [true, false, false, false]);
    assert_eq!((progress[1].taken, progress[2].violated.as_deref()), (6, Some("Agreement")));
}

#[test]
fn the_check_fails_if_a_run_is_unmapped_or_none_is_checked() {
    assert!(Summary { accepted: 1, ..Summary::default() }.is_success());
    assert!(!Summary { accepted: 1, unmapped: 1, ..Summary::default() }.is_success());
    assert!(!Summary { skipped: [("Paxos", 1)].into(), ..Summary::default() }.is_success());
    assert!(matches!(Source::read(&repository("Cargo.toml")), Err(NoTrace::Unmapped(_))));
}

#[test]
fn a_missing_specification_is_reported_with_its_source() {
    let error = Tlc::new(&repository("docs"), Path::new("tla2tools.jar")).expect_err("no file");
    assert!(error.contains("Zab.tla") && error.contains("git clone"), "{error}");
}

#[test]
fn a_delayed_ackepoch_on_an_abandoned_connection_is_lost() {
    let steps = steps(&script(&format!(
        "{ESTABLISHED}start 1\nrun until event PacketSent server=3 to=1 kind=LEADERINFO within 5s\n\
         delay 1->3 3s\nrun for 100ms\ndelay 1->3 10ms\ncrash 1\nstart 1\nrun for 5s\n"
    )));
    let count = |prefix| steps.iter().filter(|step| step.starts_with(prefix)).count();
    assert_eq!(count("FollowerProcessNEWEPOCH(1, 3,"), 2, "{steps:#?}");
    assert_eq!(count("LeaderProcessACKEPOCH(3, 1)"), 1, "{steps:#?}");
}
