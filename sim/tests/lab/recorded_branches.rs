//! Simulated branches of a recording of three real servers, in which a client writes and the leader
//! is killed.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use zablab_core::recording::{Content, ENSEMBLE, Record};
use zablab_sim::frames::sentence::Statement;
use zablab_sim::frames::{Frame, TimelineMark};
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Done, ExportFormat, Request, Source};
use zablab_sim::recorded::StopReason;
use zablab_sim::trace_json;

use super::{SCRIPT, lab_with_leader, run_for};
use crate::support::{act, ask, export, frames, open, predicate_holds, seek};

const RECORDING: &[u8] = include_bytes!("../recordings/failover.zrec");

fn feed_file(file: &[u8]) -> (Lab, Done) {
    let (mut lab, _) = open(Source::Recording(String::new()));
    let data = STANDARD.encode(file);
    let done =
        ask(&mut lab, Request::Feed { data, max_steps: 100_000, end: true, skip_frames: false });
    (lab, done)
}

/// Replays a whole file, which must violate no invariant, and returns its frames.
pub(super) fn open_recording(file: &[u8]) -> (Lab, Vec<Frame>) {
    let (lab, done) = feed_file(file);
    let stop = done.view.recording.and_then(|recording| recording.stop).expect("the file ends");
    assert_eq!(stop.reason, StopReason::End, "{}", stop.message);
    assert_eq!(done.frames.iter().find_map(|frame| frame.broken.first()), None);
    (lab, done.frames)
}

/// Returns the event name, or else the message key, of each caption, except for routine ones.
pub(super) fn captions(frames: &[Frame]) -> Vec<String> {
    let items = frames.iter().filter(|frame| !frame.noise).flat_map(|frame| &frame.narration);
    let key = |item: &Statement| match &item.event {
        Some(event) => trace_json::value(event)["event"].as_str().expect("a name").to_owned(),
        None => item.sentence.key().to_owned(),
    };
    items.map(key).collect()
}

fn find_caption(frames: &[Frame], from: usize, key: &str) -> usize {
    let has_key = |at: &usize| captions(&frames[*at..=*at]).iter().any(|found| found == key);
    (from..frames.len()).find(has_key).unwrap_or_else(|| panic!("no caption {key}"))
}

/// Returns the position at which a client sends its first `create`, and the path.
fn first_create(frames: &[Frame]) -> (usize, String) {
    let mut sent =
        frames.iter().enumerate().flat_map(|(at, frame)| frame.sent.iter().map(move |it| (at, it)));
    let (at, message) = sent.find(|(_, message)| message.kind == "create").expect("a create");
    (at, message.path.clone().expect("a create has a path"))
}

fn leader(lab: &mut Lab) -> i64 {
    (1..=3).find(|sid| predicate_holds(lab, &format!("leads({sid})"))).expect("a leader")
}

/// Returns the result of reading a znode through a new client of one server.
fn exists_on(lab: &mut Lab, sid: i64, path: &str) -> bool {
    act(lab, &format!("reader{sid}: connect {sid}"));
    act(lab, &format!("reader{sid}: get {path}"));
    run_for(lab, 500);
    let is_found = predicate_holds(lab, &format!("result(reader{sid}) == OK"));
    assert!(is_found || predicate_holds(lab, &format!("result(reader{sid}) == NONODE")));
    is_found
}

#[test]
fn real_write_has_the_captions_of_a_simulated_one() {
    // Which acknowledgement completes the quorum, and whether the last is late, depends on timing.
    let kinds = |frames: &[Frame]| -> BTreeSet<String> {
        let start = first_create(frames).0;
        let mut keys = captions(&frames[start..=find_caption(frames, start, "ClientReturned")]);
        keys.retain(|key| key != "acked.late");
        keys.iter().map(|key| key.trim_end_matches(".self").to_owned()).collect()
    };
    let mut simulated = lab_with_leader(SCRIPT);
    let length = ask(&mut simulated, Request::View { server: None }).view.length;
    let expected = kinds(&frames(&mut simulated, 0, 0, length));
    assert!(expected.contains("committed") && expected.contains("request.forwarded"));
    assert_eq!(kinds(&open_recording(RECORDING).1), expected);
}

#[test]
fn branch_before_a_commit_loses_the_write() {
    let (mut lab, frames) = open_recording(RECORDING);
    let (sent, path) = first_create(&frames);
    seek(&mut lab, 0, find_caption(&frames, sent, "proposed") as u64);
    let old = leader(&mut lab);
    act(&mut lab, &format!("isolate {old}"));
    run_for(&mut lab, 20_000);
    act(&mut lab, "heal");
    run_for(&mut lab, 20_000);
    assert!(predicate_holds(&mut lab, "result(a) == CONNECTIONLOSS"));
    assert!((1..=3).all(|sid| !exists_on(&mut lab, sid, &path)));

    seek(&mut lab, 0, find_caption(&frames, sent, "ClientReturned") as u64);
    assert!(exists_on(&mut lab, old, &path));
}

#[test]
fn another_server_can_win_the_election() {
    let (mut lab, frames) = open_recording(RECORDING);
    let marked = |mark| frames.iter().filter(move |frame| frame.mark == Some(mark));
    let killed = marked(TimelineMark::Crashed).next().expect("a kill").position;
    let elected = marked(TimelineMark::Established).find(|frame| frame.position > killed);
    seek(&mut lab, 0, elected.expect("a second leader").position);
    let winner = leader(&mut lab);
    seek(&mut lab, 0, killed - 1);
    let old = leader(&mut lab);
    let other = 1 + 2 + 3 - old - winner;

    // The real winner misses a write.
    act(&mut lab, &format!("crash {winner}"));
    act(&mut lab, &format!("writer: connect {other}"));
    run_for(&mut lab, 500);
    act(&mut lab, &format!("crash {old}"));
    act(&mut lab, &format!("start {winner}"));
    run_for(&mut lab, 10_000);
    assert_eq!(leader(&mut lab), other);

    // The old leader returns in the winner's place.
    seek(&mut lab, 0, killed);
    act(&mut lab, &format!("pause {winner}"));
    act(&mut lab, &format!("start {old}"));
    run_for(&mut lab, 10_000);
    assert_ne!(leader(&mut lab), winner);
}

#[test]
fn simulated_faults_work_in_a_branch() {
    let (mut lab, frames) = open_recording(RECORDING);
    let proposed = find_caption(&frames, first_create(&frames).0, "proposed") as u64;
    let faults = [
        "power-off 3",
        "pause 3 for 20s",
        "partition 1 from 2,3",
        "hold 1->2 *",
        "reset 1 3",
        "slow-disk 1 1s",
        "fail-disk 1",
        "c1: crash",
        "c1: pause",
        "c1: cli \"ls /\"",
    ];
    for (branch, fault) in (1..).zip(faults) {
        seek(&mut lab, 0, proposed);
        assert_eq!(act(&mut lab, fault).view.branch, branch, "{fault}");
        let after = run_for(&mut lab, 25_000).frames;
        assert!(!after.is_empty() && after.iter().all(|frame| frame.broken.is_empty()), "{fault}");
    }
}

#[test]
fn saved_branches_and_cursor_reopen_identically() {
    let (mut lab, recorded) = open_recording(RECORDING);
    let save = |lab: &mut Lab, file: &[u8]| {
        [file, &STANDARD.decode(export(lab, ExportFormat::Recording)).expect("base64")].concat()
    };
    let all_frames = |lab: &mut Lab| {
        let view = ask(lab, Request::View { server: None }).view;
        let branches =
            (0..).zip(&view.branches).map(|(id, branch)| frames(lab, id, 0, branch.length));
        (view.branch, view.position, branches.collect::<Vec<_>>())
    };
    let fork = find_caption(&recorded, first_create(&recorded).0, "proposed") as u64;
    seek(&mut lab, 0, fork);
    act(&mut lab, "crash 3");
    act(&mut lab, "bob: connect 1,2");
    run_for(&mut lab, 3000);
    seek(&mut lab, 1, fork + 5);
    act(&mut lab, "c1: create /other");
    run_for(&mut lab, 3000);
    seek(&mut lab, 2, fork + 9);
    let mut file = save(&mut lab, RECORDING);

    // Saving a reopened file replaces its branches.
    for _ in 0..2 {
        let (mut reopened, _) = open_recording(&file);
        assert!(all_frames(&mut reopened) == all_frames(&mut lab));
        seek(&mut reopened, 0, recorded.len() as u64 - 1);
        act(&mut reopened, "wait 0s");
        (file, lab) = (save(&mut reopened, &file), reopened);
    }

    let content = Content::Branches("nonsense".into());
    Record { server: ENSEMBLE, time_us: 0, content }.encode(&mut file);
    let view = feed_file(&file).1.view;
    let stop = view.recording.and_then(|recording| recording.stop).expect("the file ends");
    assert_eq!(stop.message, "the recording is damaged: invalid branches: not a .zlab file");
    assert_eq!(view.length, recorded.len() as u64 - 1);
}

#[test]
fn recording_has_no_link_or_script() {
    let (mut lab, _) = open_recording(RECORDING);
    act(&mut lab, "wait 0s");
    for format in [ExportFormat::Zlab, ExportFormat::Script] {
        let problem = lab.handle(Request::Export { r#as: format }).expect_err("refused");
        assert!(
            problem.message.ends_with("save it as a .zrec file instead"),
            "{}",
            problem.message
        );
    }
    let request = Request::Export { r#as: ExportFormat::Recording };
    lab_with_leader(SCRIPT).handle(request).expect_err("a simulated run is refused");
}
