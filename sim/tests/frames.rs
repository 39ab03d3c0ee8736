//! Tests that frames match the state of the simulated world, regardless of how that state was
//! reached.

mod facts;
mod sync_forecast;

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::sorted::SortedMap;
use zablab_core::types::ServerId;
use zablab_sim::frames::sentence::Statement;
use zablab_sim::frames::{
    Frame, FrameBuilder, LogEntryState, MessageCategory, MessageId, MessageOutcome, QuorumKind,
    QuorumSlotState, TimelineMark, ZnodeFrame, step_text,
};
use zablab_sim::script::{InitialState, parse};
use zablab_sim::simulation::ids::{ClientId, Host};
use zablab_sim::simulation::link::Segment;
use zablab_sim::simulation::world::World;
use zablab_sim::{Step, trace_json};

use crate::support::{list, play, play_any, read, repository};

/// A script with an initial election, a late joiner, a write and a leader crash.
const ELECTION: &str = "zablab script 2
given servers 3
given clients c1
start 1..2
run until leads(2) within 10s
start 3
run until serving(3) within 10s
c1: connect 1
run until state(c1) == CONNECTED within 5s
c1: create /a \"hello\"
run until result(c1) == OK within 5s
run for 50ms
crash 2
run until leads(1) or leads(3) within 60s
run until state(c1) == CONNECTED within 60s
run for 200ms
";

/// A script with five servers, including an observer, and with an ephemeral znode, a watch, a
/// partition and a torn write.
const FIVE: &str = "zablab script 2
given servers 5
given observers 5
given clients c1 c2
start 1..5
run until leads(4) within 10s
run until all(s in all: serving(s)) within 10s
c1: connect 1
c2: connect 2
run until state(c1) == CONNECTED and state(c2) == CONNECTED within 5s
c1: create /a \"1\" ephemeral
run until result(c1) == OK within 5s
c2: get /a watch
run until result(c2) == OK within 5s
hold 4 -> 2 COMMIT
c1: set /a \"2\"
run until successes(c1) == 2 within 5s
drop 4 -> 2 COMMIT
run for 30ms
c1: set /a \"3\"
run until event Appended server=3 within 1s
partition 1 from 4
crash 3 keep 1,0,9,0
run for 2s
heal
start 3
run for 2s
";

/// A Paxos script with held, duplicated and dropped datagrams, a partition and a crash.
const PAXOS: &str = "zablab script 2
given paxos acceptors 3
given paxos proposers 2
given paxos learners 1
given accepted A2,A3: (1,P1) \"old\"
hold P2->A1 *
P2: propose \"new\"
run for 12ms
duplicate A2->P2 PROMISE
lose A3->P2 PROMISE
cut P2 from A2
run for 60ms
release
heal
crash A2
run for 30ms
start A2
A1: read
run for 5s
";

pub struct RecordedRun {
    pub frames: Vec<Frame>,
    world: World,
    pub steps: Vec<Step>,
    names: SortedMap<ClientId, String>,
}

pub fn initial_world(text: &str) -> (World, SortedMap<ClientId, String>) {
    let script = parse(text).expect("script parses");
    let start = InitialState::new(&script).expect("valid setup");
    let world = World::new(start.given, start.bugs).expect("valid initial disks");
    (world, start.clients.into_iter().map(|(name, id)| (id, name)).collect())
}

pub fn record_run(text: &str) -> RecordedRun {
    let played = play(text);
    record_steps(text, played.timeline.steps(played.timeline.branch()).cloned().collect())
}

/// Like [`record_run`], but the script may violate invariants.
pub fn record_any_run(text: &str) -> RecordedRun {
    record_steps(text, steps_of(text))
}

/// Returns the steps of a script that may violate invariants.
pub fn steps_of(text: &str) -> Vec<Step> {
    let timeline = play_any(text).timeline;
    timeline.steps(timeline.branch()).cloned().collect()
}

fn record_steps(text: &str, steps: Vec<Step>) -> RecordedRun {
    let (mut world, names) = initial_world(text);
    let events = world.drain_events();
    let mut camera = FrameBuilder::new(&world, 0, &names);
    let mut frames = vec![camera.frame_of_state(&world, &events)];
    for step in &steps {
        let events = world.execute(step);
        frames.push(camera.frame_of_step(&world, step, &events));
    }
    RecordedRun { frames, world, steps, names }
}

/// The state accumulated from incremental frames, as in the web UI.
#[derive(Default)]
struct AccumulatedState {
    last: Option<Frame>,
    flights: BTreeMap<MessageId, zablab_sim::frames::MessageFrame>,
    stored: BTreeMap<(ServerId, String), ZnodeFrame>,
}

impl AccumulatedState {
    fn add(&mut self, frame: &Frame) {
        for flight in &frame.sent {
            assert!(self.flights.insert(flight.id.clone(), flight.clone()).is_none());
        }
        for end in &frame.ended {
            assert!(self.flights.remove(&end.id).is_some(), "{:?} was never sent", end.id);
        }
        store(&mut self.stored, frame);
        let Some(last) = &mut self.last else {
            self.last = Some(frame.clone());
            return;
        };
        for server in &frame.servers {
            let known = last.servers.iter_mut().find(|known| known.sid == server.sid);
            *known.expect("frame 0 has every server") = server.clone();
        }
        for client in &frame.clients {
            match last.clients.iter_mut().find(|known| known.host == client.host) {
                Some(known) => *known = client.clone(),
                None => last.clients.push(client.clone()),
            }
        }
        last.cuts = frame.cuts.clone().or(last.cuts.take());
        last.held = frame.held.clone().or(last.held.take());
        last.ensemble = frame.ensemble.clone().or(last.ensemble.take());
        last.broken.extend(frame.broken.clone());
    }

    /// Asserts that the accumulated state equals a full frame of `world`.
    fn check(&self, world: &World, names: &SortedMap<ClientId, String>) {
        let fresh = FrameBuilder::new(world, world.steps(), names).frame_of_state(world, &[]);
        let last = self.last.as_ref().expect("at least one frame");
        assert_eq!(last.servers, fresh.servers);
        assert_eq!(last.clients, fresh.clients);
        assert_eq!(last.ensemble, fresh.ensemble);
        assert_eq!((&last.cuts, &last.held), (&fresh.cuts, &fresh.held));
        let mut stored = BTreeMap::new();
        store(&mut stored, &fresh);
        assert_eq!(self.stored, stored);
        let flying: BTreeSet<&MessageId> = self.flights.keys().collect();
        assert_eq!(flying, fresh.sent.iter().map(|flight| &flight.id).collect());
    }
}

fn store(stored: &mut BTreeMap<(ServerId, String), ZnodeFrame>, frame: &Frame) {
    for tree in &frame.trees {
        for path in &tree.gone {
            assert!(stored.remove(&(tree.sid, path.clone())).is_some(), "{path} was never added");
        }
        let new = tree.znodes.iter().map(|znode| ((tree.sid, znode.path.clone()), znode.clone()));
        stored.extend(new);
    }
}

#[test]
fn incremental_frames_add_up_to_full_frame() {
    for text in [ELECTION, FIVE, PAXOS] {
        let filmed = record_run(text);
        let (mut world, names) = initial_world(text);
        let mut folded = AccumulatedState::default();
        folded.add(&filmed.frames[0]);
        folded.check(&world, &names);
        for (step, frame) in filmed.steps.iter().zip(&filmed.frames[1..]) {
            world.execute(step);
            folded.add(frame);
            folded.check(&world, &names);
        }
        assert_eq!(folded.flights.len(), messages_in(&filmed.world).len());
    }
}

#[test]
fn frames_include_paxos_messages_and_state() {
    let filmed = record_run(PAXOS);
    let sent = || filmed.frames.iter().flat_map(|frame| &frame.sent);
    for kind in ["PREPARE", "PROMISE", "ACCEPT", "ACCEPTED", "READ", "STATE"] {
        assert!(sent().any(|flight| flight.kind == kind), "{kind}");
    }
    let servers = || filmed.frames.iter().flat_map(|frame| &frame.servers);
    let paxos = || servers().filter_map(|server| server.paxos.as_ref());
    assert!(paxos().any(|process| process.name == "A2" && process.up.is_none()));
    let last = paxos().rfind(|process| process.name == "P2");
    let up = last.and_then(|process| process.up.as_ref()).expect("P2 runs");
    assert_eq!(up.learned.as_deref(), Some("old"));
}

pub fn messages_in(world: &World) -> Vec<MessageId> {
    let mut ids = Vec::new();
    for (lane, link) in world.net().half_connections() {
        let messages = link.in_flight(lane.to).filter(|it| matches!(it.cargo, Segment::Message(_)));
        ids.extend(messages.map(|item| MessageId::new(lane, item.seq)));
    }
    ids
}

#[test]
fn frame_builder_started_mid_run_gives_same_frames() {
    let filmed = record_run(ELECTION);
    for from in (0..filmed.steps.len()).step_by(37) {
        let (mut world, names) = initial_world(ELECTION);
        filmed.steps[..from].iter().for_each(|step| drop(world.execute(step)));
        world.drain_events();
        let mut camera = FrameBuilder::new(&world, from as u64, &names);
        for (step, frame) in filmed.steps[from..].iter().zip(&filmed.frames[from + 1..]).take(60) {
            let events = world.execute(step);
            assert_eq!(camera.frame_of_step(&world, step, &events), *frame);
        }
    }
}

#[test]
fn frames_include_election_messages_and_quorums() {
    let filmed = record_run(ELECTION);
    let marks: Vec<TimelineMark> = filmed.frames.iter().filter_map(|frame| frame.mark).collect();
    for mark in [
        TimelineMark::Elected,
        TimelineMark::Established,
        TimelineMark::Committed,
        TimelineMark::Crashed,
        TimelineMark::Started,
    ] {
        assert!(marks.contains(&mark), "{mark:?} in {marks:?}");
    }
    let sent = || filmed.frames.iter().flat_map(|frame| &frame.sent);
    for kind in [
        "NOTIFICATION",
        "FOLLOWERINFO",
        "LEADERINFO",
        "ACKEPOCH",
        "DIFF",
        "NEWLEADER",
        "ACK",
        "UPTODATE",
        "connect",
        "REQUEST",
        "PROPOSAL",
        "COMMIT",
        "create",
        "reply",
    ] {
        assert!(sent().any(|flight| flight.kind == kind && !flight.quiet), "no {kind}");
    }
    let pings = || sent().filter(|flight| flight.family == MessageCategory::Heartbeat);
    assert!(pings().count() > 0 && pings().all(|ping| ping.quiet));
    assert!(sent().all(|flight| flight.kind != "UNKNOWN"));
    let proposal = sent().find(|flight| flight.letters == "P").expect("a proposal was sent");
    assert!(proposal.fields.iter().any(|field| field.name == "type"));
    let trays = filmed.frames.iter().flat_map(|frame| &frame.servers);
    let trays: Vec<_> =
        trays.filter_map(|server| Some((server.sid, server.up.as_ref()?.tray.clone()?))).collect();
    for of in [QuorumKind::Votes, QuorumKind::Promises, QuorumKind::Synced, QuorumKind::Acks] {
        assert!(trays.iter().any(|(_, tray)| tray.of == of && tray.need == 2), "{of:?}");
    }
    let down = |tray: &zablab_sim::frames::QuorumProgress| {
        tray.slots.iter().any(|slot| slot.state == QuorumSlotState::Down)
    };
    assert!(trays.iter().any(|(_, tray)| down(tray)));
    let client = filmed.frames.iter().rev().find_map(|frame| frame.clients.first());
    let client = client.expect("a frame has the client");
    assert_eq!((client.name.as_str(), client.done[0].result.as_deref()), ("c1", Some("OK")));
}

#[test]
fn log_entries_pass_through_all_states() {
    let filmed = record_run(FIVE);
    let tiles = filmed.frames.iter().flat_map(|frame| &frame.servers).flat_map(|it| &it.log);
    let states: Vec<LogEntryState> = tiles.map(|tile| tile.state).collect();
    for state in [
        LogEntryState::Memory,
        LogEntryState::Disk,
        LogEntryState::Acked,
        LogEntryState::Applied,
        LogEntryState::Torn,
    ] {
        assert!(states.contains(&state), "{state:?}");
    }
    assert!(filmed.frames.iter().any(|frame| frame.held.as_ref().is_some_and(|h| !h.is_empty())));
    let lost = filmed.frames.iter().flat_map(|frame| &frame.ended);
    assert!(lost.into_iter().any(|end| end.how == MessageOutcome::Lost));
    assert!(filmed.frames.iter().any(|frame| frame.mark == Some(TimelineMark::Watch)));
}

#[test]
fn every_step_has_description() {
    let filmed = record_run(FIVE);
    for step in &filmed.steps {
        assert_ne!(step_text(step, &filmed.names), "", "{step:?}");
    }
    let words: BTreeSet<_> = filmed.frames.iter().filter_map(|frame| frame.step.clone()).collect();
    for wanted in ["start 3", "crash 3 keep 1,0,9,0", "partition 1 from 4", "heal", "c1: connect 1"]
    {
        assert!(words.contains(wanted), "{wanted}");
    }
}

/// Returns all lesson and scenario scripts, keyed by their path relative to `lessons/`.
pub fn lessons() -> BTreeMap<String, String> {
    let root = repository("lessons");
    let folders = ["course", "scenarios"].into_iter().flat_map(|part| list(root.join(part)));
    let folders = folders.filter(|path| path.is_dir());
    let scripts = folders.flat_map(list);
    let scripts = scripts.filter(|path| path.extension().is_some_and(|end| end == "txt"));
    let scripts = scripts.filter(|path| !path.ends_with("practice.txt"));
    let named = scripts.map(|path| {
        let name = path.strip_prefix(&root).expect("path is under the root").display().to_string();
        (name, read(&path))
    });
    named.collect()
}

/// Returns the message key of a narration item.
fn key_of(item: &Statement) -> &str {
    item.sentence.key()
}

#[test]
fn reused_epoch_is_not_narrated_as_the_correct_rule() {
    let states_rule = |text: &str| {
        narration_items(&record_run(text)).iter().any(|item| key_of(item) == "epoch.proposed")
    };
    let text = &lessons()["scenarios/epochs/bug-accepted-epoch-proposed.txt"];
    assert!(!states_rule(text));
    assert!(states_rule(&text.replace("given bug M57\n", "").replace("expect-violation Z2\n", "")));
}

#[test]
fn frame_numbers_are_safe_javascript_integers() {
    let filmed = record_run(FIVE);
    for frame in &filmed.frames {
        let mut value = serde_json::to_value(frame).expect("frame serializes to JSON");
        let before = value.clone();
        trace_json::nullify_unsafe_integers(&mut value);
        assert_eq!(value, before);
    }
}

/// Returns the narration in order, without restated events.
fn narration_items(filmed: &RecordedRun) -> Vec<&Statement> {
    filmed
        .frames
        .iter()
        .flat_map(|frame| &frame.narration)
        .filter(|it| it.event.is_none())
        .collect()
}

#[test]
fn manual_paxos_narrates_when_proposer_is_ready() {
    let begin = "zablab script 2\ngiven paxos acceptors 3\ngiven paxos proposers 2\n";
    let filmed = record_run(&format!(
        "{begin}P1: prepare \"v1\"\nrun for 1s\nP2: prepare \"v2\"\nrun for 1s\nP1: accept\n\
         run for 1s\n"
    ));
    let narration = narration_items(&filmed);
    let narration = narration.iter().filter(|item| key_of(item).starts_with("paxos"));
    let narration: Vec<_> =
        narration.map(|item| (key_of(item), item.host.expect("host").to_string())).collect();
    let of = |code, host: &str| (code, host.to_owned());
    assert_eq!(
        narration,
        [of("paxos.ready", "s11"), of("paxos.ready", "s12"), of("paxos.refused", "s11")]
    );
}

#[test]
fn lock_recipe_is_narrated_as_lock_operations() {
    let filmed = record_run(
        "zablab script 2
given servers 3
given clients c1 c2
start 1..3
c1: connect 1
c2: connect 2
run for 2s
c1: create /lock
run for 1s
c1: lock /lock
run for 1s
c2: lock /lock
run for 1s
c1: unlock /lock
run for 1s
",
    );
    let narration = narration_items(&filmed);
    let narration = narration
        .iter()
        .filter(|item| key_of(item).starts_with("client."))
        .map(|item| (key_of(item), item.host.expect("host").to_string()));
    let narration: Vec<_> = narration.skip_while(|(key, _)| *key != "client.wants").collect();
    let of = |code, host: &str| (code, host.to_owned());
    assert_eq!(
        narration,
        [
            // c1 joins the queue and is first in line.
            of("client.wants", "c1"),
            of("client.asks.for", "c1"),
            of("client.asks.for", "c1"),
            of("client.holds.first.in.line", "c1"),
            // c2 joins the queue and watches c1's znode.
            of("client.wants", "c2"),
            of("client.asks.for", "c2"),
            of("client.asks.for", "c2"),
            of("client.asks.for", "c2"),
            of("client.waits.in.line", "c2"),
            of("client.wants", "c1"),
            of("client.asks", "c1"),
            of("client.asks.for", "c2"),
            of("client.holds.first.in.line", "c2"),
        ]
    );
}

/// A script in which only server 1 has logged the last transaction.
const UNREPLICATED_TXN: &str = "zablab script 2
given servers 3
given log all: (1,1)
given log 1: (1,2)
start 1
run for 2s
start 2..3
";

#[test]
fn unreplicated_entry_is_not_shown_as_committed() {
    let filmed = record_run(&format!("{UNREPLICATED_TXN}run for 10ms\n"));
    let states = |filmed: &RecordedRun, counter| {
        let tiles = filmed.frames.iter().flat_map(|frame| &frame.servers);
        let tiles = tiles.filter(|server| server.sid.0 == 1).flat_map(|server| &server.log);
        let tiles = tiles.filter(|tile| tile.zxid.counter() == counter);
        tiles.map(|tile| tile.state).collect::<Vec<_>>()
    };
    assert!(!states(&filmed, 2).is_empty());
    assert!(states(&filmed, 2).iter().all(|state| *state == LogEntryState::Disk));
    // Server 1 wins the election, which commits its transaction.
    let filmed =
        record_run(&format!("{UNREPLICATED_TXN}run until all(s in all: serving(s)) within 20s\n"));
    assert_eq!(states(&filmed, 2).last(), Some(&LogEntryState::Applied));
}

#[test]
fn each_snap_reason_has_distinct_narration() {
    let empty = "start 1..2\nrun until leads(2) within 20s\nc: connect 2\n\
        run until state(c) == CONNECTED within 5s\nstart 3\nrun until serving(3) within 20s\n";
    let old = "given commit-log-count 1\ngiven log-diff 0\nstart 1..3\n\
        run until leads(3) and serving(1) within 20s\nc: connect 3\n\
        run until state(c) == CONNECTED within 5s\ncrash 1\nc: create /n- sequential times 6\n\
        run until successes(c) == 6 within 5s\nstart 1\nrun until serving(1) within 20s\n";
    let other = "given log all: (1,1)\ngiven log 1: (1,2)\ngiven log 2,3: (2,1)\n\
        start 2..3\nrun until leads(3) within 20s\nstart 1\nrun until serving(1) within 20s\n";
    let idle = "given log all: (1,1)\ngiven snapshot all: (1,1)\n\
        start 2..3\nrun until leads(3) within 20s\nstart 1\nrun until serving(1) within 20s\n";
    let cases =
        [(empty, "snap.empty"), (old, "snap.old"), (other, "snap.other"), (idle, "snap.idle")];
    for (script, code) in cases {
        let filmed = record_run(&format!("zablab script 2\ngiven servers 3\n{script}"));
        let narration = narration_items(&filmed);
        let narration = narration.iter().filter(|item| key_of(item).starts_with("snap."));
        assert_eq!(narration.map(|item| key_of(item)).collect::<Vec<_>>(), [code]);
    }
}

#[test]
fn an_idle_leader_writes_a_snapshot_and_votes_with_the_start_of_its_epoch() {
    let filmed = record_run(
        "zablab script 2\ngiven log all: (1,1)\nstart 1,2\nrun for 1s\n\
         force-election\nrun for 5s\n",
    );
    let narration = narration_items(&filmed);
    let hosts = |key: &str| -> Vec<Host> {
        narration
            .iter()
            .filter(|item| key_of(item) == key)
            .map(|item| item.host.expect("host"))
            .collect()
    };
    let leader = Host::Server(ServerId(2));
    assert_eq!(hosts("vote.own.idle"), [leader]);
    assert_eq!(hosts("snapshot.leader"), [leader, leader]);
}

#[test]
fn a_vote_that_finalize_wait_discards_is_narrated() {
    // S1's vote is from a newer round, but no better than the one for S3.
    let filmed = record_run(
        "zablab script 2\ngiven round 1: 5\nstart 2,3\n\
         run until event QuorumReached server=3 within 1s\nstart 1\nrun for 150ms\n",
    );
    let narration = narration_items(&filmed);
    let discards = narration.iter().filter(|item| key_of(item) == "vote.discarded");
    assert!(
        discards.map(|item| item.host.expect("host")).any(|host| host == Host::Server(ServerId(3)))
    );
}

#[test]
fn violation_identifies_premature_message() {
    let lessons = lessons();
    for (lesson, early, asked, has_record) in [
        ("scenarios/recovery/bug-newleader-ack-before-fsync.txt", "ACK", Some("NEWLEADER"), true),
        ("scenarios/epochs/bug-epoch-reused.txt", "LEADERINFO", None, false),
        ("scenarios/broadcast/bug-follower-acks-before-fsync.txt", "ACK", Some("PROPOSAL"), true),
    ] {
        let filmed = record_run(&lessons[lesson]);
        let frame = filmed.frames.iter().find(|frame| !frame.broken.is_empty()).expect("violation");
        let broken = &frame.broken[0];
        let named: Vec<_> = broken.witnesses.iter().map(|one| (one.is, &*one.kind)).collect();
        assert_eq!(named[0], ("early", early), "{lesson}");
        assert_eq!(named.get(1).copied(), asked.map(|kind| ("asked", kind)), "{lesson}");
        let zxid = broken.witnesses[0].zxid;
        assert!(frame.sent.iter().any(|sent| sent.kind == early && sent.zxid == zxid), "{lesson}");
        assert_eq!(broken.record.is_some(), has_record, "{lesson}");
    }
}

#[test]
fn the_earliest_timer_of_a_server_is_the_one_that_fires() {
    let mut seen = BTreeSet::new();
    for frame in [ELECTION, FIVE].into_iter().flat_map(|text| record_run(text).frames) {
        for up in frame.servers.iter().filter_map(|server| server.up.as_ref()) {
            let earliest = up.timers.iter().map(|(_, due)| *due).min();
            assert_eq!(earliest, up.timer.map(|timer| timer.due_us), "step {}", frame.position);
            seen.extend(up.timers.iter().map(|(alarm, _)| format!("{alarm:?}")));
        }
    }
    for alarm in ["Canvass", "Decide", "Join", "Silence", "HalfTick", "Expire"] {
        assert!(seen.contains(alarm), "{alarm} is not among {seen:?}");
    }
}

#[test]
fn frame_predicts_session_expiry_when_leader_started_late() {
    let filmed = record_run(
        "zablab script 2\ngiven servers 3\nstart 1\nrun for 700ms\nstart 2\n\
         run until leads(2) within 20s\nc: connect 2 timeout 4s\n\
         run until state(c) == CONNECTED within 5s\nc: crash\nrun for 20s\n",
    );
    let end = filmed.frames.iter().position(|frame| frame.mark == Some(TimelineMark::Expired));
    let (before, after) = filmed.frames.split_at(end.expect("session expires"));
    let states = before.iter().flat_map(|frame| &frame.servers).filter_map(|one| one.up.as_ref());
    let mut said = states.flat_map(|up| &up.sessions).filter_map(|session| session.expires_us);
    assert_eq!(said.next_back(), Some(after[0].at_us));
}

#[test]
fn standalone_persistent_watch_satisfies_invariants() {
    let filmed = record_run(
        "zablab script 2\ngiven standalone\nstart 0\n\
         c: connect 0\nc: add-watch /a\n\
         c: create /a\nc: delete /a\nrun until count(ClientNotified) == 2 within 5s\n",
    );
    assert_eq!(filmed.world.violations(), []);
    assert_eq!(filmed.world.checker().committed_count(), 3);
}

#[test]
fn quorum_progress_uses_active_configuration() {
    let filmed = record_run(
        "zablab script 2\ngiven servers 5\n\
         given observers 4,5\ngiven reconfig on\n\
         given skip-acl on\nstart all\nrun for 3s\nc: connect 3 timeout 40s\n\
         c: reconfig joining 4,5\nrun for 10s\nc: create /a\nrun until successes(c) == 2 within 9s\n",
    );
    let mut filled = filmed.frames.iter().flat_map(|frame| &frame.filled);
    let tray = &filled.next_back().expect("a write").tray;
    assert_eq!((tray.have, tray.need, tray.slots.len()), (3, 3, 5));
}
