//! Tests of the replay of real servers, on the recordings that `recordings/record.sh` makes.
//!
//! `ZABLAB_RECORDINGS=DIR` adds the `.zrec` files of a directory to the tests that take any
//! recording, and `ZABLAB_ROUNDS=N` multiplies their number of samples.

mod command;
mod damage;
mod feed;
mod window;

use std::fmt::Write;
use std::path::PathBuf;

use zablab_cli::testing::pinned;
use zablab_core::client::SessionState;
use zablab_core::process::Input;
use zablab_core::recording::{Content, FILE_HEADER, Reader, Record, RecordedInput};
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_sim::recorded::{Replay, StopReason};
use zablab_sim::simulation::client::Client;
use zablab_sim::simulation::scheduler::Fifo;
use zablab_sim::simulation::timeline::BranchId;
use zablab_sim::{EventKind, Fault, Host, Step, TraceEvent, World, recorded};

use crate::support::{list, read, repository};

fn directory() -> PathBuf {
    repository("sim/tests/recordings")
}

/// Returns the directory of the recordings of protocol revision 2.
fn released_directory() -> PathBuf {
    repository("tests/released/c064ce7c/recordings")
}

fn fixture(name: &str) -> Vec<u8> {
    std::fs::read(directory().join(format!("{name}.zrec"))).expect("the recording exists")
}

/// Returns the names and contents of the recordings in a directory.
fn recordings_in(directory: PathBuf) -> Vec<(String, Vec<u8>)> {
    let mut all = Vec::new();
    for path in list(directory) {
        if let Some(name) = path.file_name().and_then(|it| it.to_str()?.strip_suffix(".zrec")) {
            all.push((name.to_owned(), std::fs::read(&path).expect("the file is readable")));
        }
    }
    all.sort();
    all
}

fn all_recordings() -> Vec<(String, Vec<u8>)> {
    let more = std::env::var_os("ZABLAB_RECORDINGS").map(PathBuf::from);
    std::iter::once(directory()).chain(more).flat_map(recordings_in).collect()
}

fn rounds() -> usize {
    let rounds = std::env::var_os("ZABLAB_ROUNDS");
    rounds.map_or(1, |text| text.to_string_lossy().parse().expect("a number of rounds"))
}

pub fn decode(file: &[u8]) -> Vec<Record> {
    let mut reader = Reader::default();
    reader.push(file);
    std::iter::from_fn(|| reader.next_record().expect("the recording is valid")).collect()
}

pub fn encode(records: &[Record]) -> Vec<u8> {
    let mut file = FILE_HEADER.to_vec();
    records.iter().for_each(|record| record.encode(&mut file));
    file
}

fn replay(file: &[u8]) -> (Replay, Vec<TraceEvent>) {
    let mut events = Vec::new();
    let replay = recorded::replay(file, |event| events.push(event.clone()));
    (replay.expect("the recording opens"), events)
}

/// Returns a line with the name, the steps and the trace hash of each recording.
fn hashes_in(directory: PathBuf) -> String {
    let mut table = String::new();
    for (name, file) in recordings_in(directory) {
        let (Replay { timeline, hash, stop, .. }, _) = replay(&file);
        assert_eq!(stop.reason, StopReason::End, "{name}: {stop:?}");
        let (steps, hash) = (timeline.position(), hash.value());
        writeln!(table, "{name} {steps} {hash:016x}").expect("a String accepts any text");
    }
    table
}

/// `www/tests/engine/replay.test.ts` expects the same results from the WebAssembly module.
#[test]
fn recordings_have_their_pinned_trace_hashes() {
    pinned::check_file(directory().join("hashes.txt"), &hashes_in(directory()));
}

#[test]
fn released_recordings_replay_as_they_did() {
    assert_eq!(hashes_in(released_directory()), read(released_directory().join("hashes.txt")));
}

#[test]
fn seeking_restores_the_recorded_state() {
    let (Replay { mut timeline, .. }, events) = replay(&fixture("failover"));
    let (mut fingerprints, mut repeated) = (Vec::new(), Vec::new());
    timeline.replay(BranchId::ROOT, 0, timeline.position(), |world, _, events| {
        fingerprints.push(world.steps().is_multiple_of(97).then(|| world.fingerprint()));
        repeated.extend_from_slice(events);
    });
    assert_eq!(repeated, events);
    for (position, expected) in fingerprints.iter().enumerate().step_by(97).rev() {
        timeline.seek(position);
        assert_eq!(Some(timeline.world().fingerprint()), *expected, "{position}");
    }
}

#[test]
fn a_step_never_changes_the_recorded_branch() {
    let (Replay { mut timeline, .. }, _) = replay(&fixture("tiny"));
    let len = timeline.position();
    for position in [len, len / 2] {
        timeline.go_to(BranchId::ROOT, position);
        let step = timeline.step_at(BranchId::ROOT, position).cloned();
        timeline.apply(&step.unwrap_or(Step::Wait { us: 0 }));
        let parent = timeline.branches()[timeline.branch().0].parent;
        assert_eq!(parent, Some((BranchId::ROOT, position)));
        assert!(!timeline.world().is_following());
    }
    timeline.truncate(BranchId::ROOT, len / 2);
    assert_eq!(timeline.len(BranchId::ROOT), len);
}

/// Repairs all faults, and runs until every server is serving the same history, and every client is
/// connected and has its replies.
fn assert_recovers(mut world: World, context: &str) {
    let ids: Vec<ServerId> = world.nodes().map(|(sid, _)| sid).collect();
    world.execute(&Step::Fault(Fault::HealAll));
    for server in &ids {
        world.execute(&Step::Fault(Fault::Resume { host: Host::Server(*server) }));
        world.execute(&Step::Fault(Fault::Start { server: *server }));
    }
    let has_recovered = |world: &World| {
        let databases = ids.iter().filter_map(|sid| {
            Some(world.node(*sid)?.process().filter(|process| process.is_serving())?.database())
        });
        let databases: Vec<_> = databases.collect();
        // After a SNAP from an idle leader, the same history has the zxid `(e,0)`.
        let zxids = databases.iter().map(|it| it.last_zxid).filter(|zxid| zxid.counter() > 0);
        let is_idle = |client: &Client| {
            client.pending() == 0 && client.state() != Some(SessionState::Connecting)
        };
        databases.len() == ids.len()
            && zxids.clone().min() == zxids.max()
            && databases.iter().all(|it| it.tree.digest() == databases[0].tree.digest())
            && world.clients().all(|(_, client)| is_idle(client))
    };
    let (earliest, latest) = (world.now().plus_ms(500), world.now().plus_ms(60_000));
    while world.now() < earliest || !has_recovered(&world) {
        assert!(world.now() < latest, "{context}: the ensemble does not recover");
        let Some(step) = Fifo.next_step(world.event_queue()) else { break };
        world.execute(&step);
    }
    assert!(has_recovered(&world), "{context}");
    assert_eq!(world.finish(), [], "{context}");
}

#[test]
fn the_scheduler_continues_from_any_recorded_step() {
    for (name, file) in all_recordings() {
        let (Replay { timeline, .. }, _) = replay(&file);
        // Every step of one recording, and a sample of the others.
        let samples = if name == "failover" { usize::MAX } else { 25 * rounds() };
        let spacing = timeline.position().div_ceil(samples) as u64;
        timeline.replay(BranchId::ROOT, 0, timeline.position(), |world, _, _| {
            if world.steps().is_multiple_of(spacing) {
                assert_recovers(world.clone(), &format!("{name}, step {}", world.steps()));
            }
        });
    }
}

#[test]
fn messages_may_arrive_in_parts() {
    let records = decode(&fixture("tiny"));
    let (whole, _) = replay(&encode(&records));
    // Pause the receiver after the first byte of each chunk, so that a step ends there.
    let mut split = Vec::new();
    for record in &records {
        if let Content::Batch(batch) = &record.content
            && let Some(&RecordedInput::PeerBytes { conn, .. }) = batch.inputs.first()
        {
            let (mut first, mut rest) = (batch.clone(), batch.clone());
            (first.inputs, first.check) = (vec![RecordedInput::PeerBytes { conn, len: 1 }], 0);
            if let RecordedInput::PeerBytes { len, .. } = &mut rest.inputs[0] {
                *len -= 1;
            }
            let contents =
                [Content::Batch(first), Content::Paused, Content::Resumed, Content::Batch(rest)];
            split.extend(contents.map(|content| Record { content, ..record.clone() }));
        } else {
            split.push(record.clone());
        }
    }
    assert!(split.len() > records.len());
    let (Replay { timeline, stop, .. }, _) = replay(&encode(&split));
    assert_eq!(stop, whole.stop);
    timeline.replay(BranchId::ROOT, 0, timeline.position(), |world, step, _| {
        if let Some(Step::Fault(Fault::Resume { host: Host::Server(sid) })) = step {
            // A repeated byte would make the receiver close the connection.
            let (reference, mut world) = (world, world.clone());
            world.execute(&Step::Wait { us: 0 });
            let is_serving = reference.view(*sid).is_some_and(|view| view.serving);
            let until = world.now().plus_ms(100);
            while is_serving && world.now() < until {
                let step = Fifo.next_step(world.event_queue()).expect("a timer is set");
                world.execute(&step);
                assert_eq!(world.role(*sid), reference.role(*sid));
            }
        }
    });
}

#[test]
fn a_paused_server_that_handles_inputs_has_resumed() {
    let mut records = decode(&fixture("standalone"));
    let is_batch = |record: &Record| matches!(record.content, Content::Batch(_));
    let start = records.iter().position(is_batch).expect("the server starts");
    records.insert(start + 1, Record { content: Content::Paused, ..records[start].clone() });
    let faults = replay(&encode(&records)).1.into_iter().filter_map(|event| match event.what {
        EventKind::FaultInjected(fault) => Some(fault),
        _ => None,
    });
    let host = Host::Server(ServerId(0));
    let expected = [Fault::Pause { host }, Fault::Resume { host }];
    assert_eq!(faults.skip(1).take(2).collect::<Vec<_>>(), expected);
}

#[test]
fn a_crash_precedes_its_consequences_even_if_it_is_recorded_late() {
    let mut records = decode(&fixture("failover"));
    let is_exit = |record: &Record| matches!(record.content, Content::Exit { .. });
    let exit = records.iter().position(is_exit).expect("a server is killed");
    let killed = records[exit].server;
    let sees_close = |record: &Record| {
        let is_close = |it: &_| matches!(it, RecordedInput::Input(Input::ConnDown { .. }));
        matches!(&record.content, Content::Batch(batch) if batch.inputs.iter().any(is_close))
    };
    let late = exit + records[exit..].iter().position(sees_close).unwrap_or(0) + 2;
    records[exit..late].rotate_left(1);
    // Servers write batches without effects late, with an old time.
    let content = Content::Action { line: String::new() };
    records.insert(late - 1, Record { content, ..records[0].clone() });
    records[late - 1].time_us -= 1_000_000;
    let (Replay { timeline, stop, .. }, events) = replay(&encode(&records));
    assert_eq!(stop.reason, StopReason::End);
    let is_crash = |event: &TraceEvent| matches!(event.what, EventKind::Crashed { .. });
    let crash = events.iter().position(is_crash).expect("the crash is replayed");
    assert_eq!(events[crash].host, Some(Host::Server(killed)));
    // The followers have not noticed anything yet.
    let mut roles_at_crash = Vec::new();
    timeline.replay(BranchId::ROOT, 0, timeline.position(), |world, _, events| {
        if roles_at_crash.is_empty() && events.iter().any(is_crash) {
            roles_at_crash.extend(world.nodes().filter_map(|(sid, _)| world.role(sid)));
        }
    });
    assert_eq!(roles_at_crash, [Role::Following; 2]);
}
