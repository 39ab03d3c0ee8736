//! The worker's requests for a recording.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use zablab_sim::frames::Frame;
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{FramesRequest, ProblemKind, RecordingView, Request, Source};
use zablab_sim::recorded::StopReason;

use super::{fixture, replay};
use crate::support::{act, ask, seek};

fn open() -> Lab {
    let mut lab = Lab::new();
    let done = ask(&mut lab, Request::Open(Source::Recording(String::new())));
    assert!(done.frames.is_empty() && done.view.servers.is_empty());
    lab
}

/// Feeds bytes and replays all of them. Returns the new frames and the state of the replay.
fn feed(lab: &mut Lab, bytes: &[u8], max_steps: u64, end: bool) -> (Vec<Frame>, RecordingView) {
    let (mut frames, mut data) = (Vec::new(), STANDARD.encode(bytes));
    loop {
        let data = std::mem::take(&mut data);
        let done = ask(lab, Request::Feed { data, max_steps, end, skip_frames: false });
        frames.extend(done.frames);
        let view = done.view.recording.expect("a recording is open");
        if !view.pending {
            return (frames, view);
        }
    }
}

pub(super) fn open_file(file: &[u8]) -> (Lab, Vec<Frame>, RecordingView) {
    let mut lab = open();
    let (frames, view) = feed(&mut lab, file, 10_000, true);
    (lab, frames, view)
}

/// Erases the names of the clients. A name is recorded after its session's first steps.
fn without_names(frames: &[Frame]) -> Vec<Frame> {
    let mut frames = frames.to_vec();
    for client in frames.iter_mut().flat_map(|frame| &mut frame.clients) {
        client.name.clear();
    }
    frames
}

#[test]
fn frames_do_not_depend_on_how_the_bytes_arrive() {
    for (name, chunk_len, max_steps) in
        [("tiny", 1, 1000), ("observer", 999, 1), ("failover", 333, 7)]
    {
        let file = fixture(name);
        let (_, expected, view) = open_file(&file);
        assert_eq!(view.hash, format!("{:016x}", replay(&file).0.hash.value()));
        assert!(expected.iter().map(|frame| frame.position).eq(0..=view.length));
        let (mut lab, mut frames) = (open(), Vec::new());
        for chunk in file.chunks(chunk_len) {
            frames.extend(feed(&mut lab, chunk, max_steps, false).0);
        }
        let (last, last_view) = feed(&mut lab, &[], max_steps, true);
        frames.extend(last);
        assert!(without_names(&frames) == without_names(&expected), "{name}");
        assert_eq!(last_view, view, "{name}");
        let again = ask(&mut lab, Request::Frames(FramesRequest::new(0, 0, view.length)));
        assert!(without_names(&again.frames) == without_names(&expected[1..]), "{name}");
    }
}

#[test]
fn a_request_takes_few_more_steps_than_it_asks_for() {
    let (mut lab, data) = (open(), STANDARD.encode(fixture("observer")));
    let done = ask(&mut lab, Request::Feed { data, max_steps: 50, end: true, skip_frames: true });
    let view = done.view.recording.expect("a recording is open");
    assert!(view.pending && (50..100).contains(&view.length), "{view:?}");
    assert_eq!(done.frames.len(), 1, "only the initial frame");
    let (frames, _) = feed(&mut lab, &[], 1000, true);
    assert!(frames == open_file(&fixture("observer")).1[view.length as usize + 1..]);
}

#[test]
fn the_recording_grows_while_a_branch_is_simulated() {
    let file = fixture("observer");
    let (first, rest) = file.split_at(file.len() / 2);
    let mut lab = open();
    let (_, half) = feed(&mut lab, first, 1000, false);
    assert_eq!(half.stop, None);
    seek(&mut lab, 0, half.length);
    let until_us = half.until_us.plus_ms(5000);
    let idle = ask(&mut lab, Request::Advance { until_us, max_steps: 100, abridge_from: None });
    assert!(idle.frames.is_empty(), "the recorded branch is never simulated");
    act(&mut lab, "crash 1");
    let before =
        ask(&mut lab, Request::Advance { until_us, max_steps: 100, abridge_from: None }).view;

    let (_, whole) = feed(&mut lab, rest, 1000, true);
    assert!(whole.simulated);
    assert_eq!(whole.hash, open_file(&file).2.hash);
    assert_eq!(whole.stop.map(|stop| stop.reason), Some(StopReason::End));
    let after = ask(&mut lab, Request::View { server: None }).view;
    assert_eq!((after.branch, after.position), (1, before.position));
    assert_eq!(after.servers, before.servers);
    let back = ask(&mut lab, Request::Seek { branch: 0, position: half.length, forget: true });
    assert_eq!(back.view.length, whole.length);
}

#[test]
fn only_real_processes_have_a_pid() {
    let (mut lab, frames, view) = open_file(&fixture("tiny"));
    let process = |frames: &[Frame]| {
        let mut servers = frames.iter().flat_map(|frame| &frame.servers);
        servers.rfind(|it| it.sid.0 == 1 && it.up.is_some()).and_then(|it| it.process)
    };
    let real = process(&frames).expect("server 1 starts");
    assert!(real.pid.is_some() && real.port > 0);
    seek(&mut lab, 0, view.length / 2);
    let branch = act(&mut lab, "pause 2");
    let simulated = process(&branch.frames).expect("server 1 becomes simulated");
    assert_eq!((simulated.port, simulated.pid), (real.port, None));
}

#[test]
fn invalid_requests_leave_the_run_unchanged() {
    let request = |data: &str| Request::Feed {
        data: data.into(),
        max_steps: 1,
        end: false,
        skip_frames: false,
    };
    let (mut lab, _, view) = open_file(&fixture("standalone"));
    for invalid in [request("?"), Request::Open(Source::Recording("?".into()))] {
        assert_eq!(lab.handle(invalid).map_err(|it| it.kind).err(), Some(ProblemKind::Request));
    }
    assert_eq!(ask(&mut lab, request("")).view.recording, Some(view));
    let script =
        ask(&mut lab, Request::Open(Source::Script("zablab script 2\ngiven servers 1\n".into())));
    assert_eq!(script.view.recording, None);
    assert_eq!(lab.handle(request("")).expect_err("no recording").message, "no recording is open");
}
