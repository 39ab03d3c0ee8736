//! Gives simulated histories to the checker. `ZABLAB_HISTORIES` sets the number of fuzzed ones.

use std::sync::Arc;

use zablab_sim::bugs::{Bug, BugSet};
use zablab_sim::fuzz::{self, FuzzParams};
use zablab_sim::op::ClientOp;
use zablab_sim::scheduler::{Fifo, Scheduler};
use zablab_sim::script::ast::Given;
use zablab_sim::script::{parse, play};
use zablab_sim::step::Step;
use zablab_sim::world::World;

use super::*;

const REGISTERS: u64 = 2;
/// Operator mistakes are omitted, because they can create a second ensemble.
const FAULTS: &str = "all,sites,durations,damage-voter,hang-disk,interrupt-sync,boundaries";

fn register(number: u64) -> Path {
    format!("{REGISTER_PREFIX}{number}").into()
}

fn check_world(world: &World) -> Verdict {
    check(world.clients().map(|(_, client)| client.history()))
}

/// Runs a random schedule, reads every register once more, and checks the history.
fn check_schedule(seed: u64, bugs: BugSet) -> Verdict {
    let servers = if seed.is_multiple_of(10) { 5 } else { 3 };
    let plan = FuzzParams { servers, seed, bugs, faults: FAULTS.parse().expect("valid names") };
    let mut world = fuzz::run_with_requests(plan, &[Given::SyncQuorum(true)], |prng, calls, id| {
        let path = register(prng.below(REGISTERS));
        next_request(prng, calls, path, id)
    });
    // The last client has just written to the healed ensemble.
    let (client, _) = world.clients().last().expect("every run has a client");
    let reads = (0..REGISTERS).map(|it| Request::GetData { path: register(it), watch: false });
    for request in [Request::Sync { path: register(0) }].into_iter().chain(reads) {
        world.apply(&Step::Act { client, op: Arc::new(ClientOp::Request(request)) });
    }
    for _ in 0..200 {
        let Some(step) = Fifo.choose(world.event_queue()) else { break };
        world.apply(&step);
    }
    check_world(&world)
}

#[test]
fn accepts_fuzzed_histories() {
    let count = std::env::var("ZABLAB_HISTORIES").map_or(40, |it| it.parse().expect("a number"));
    let (mut writes, mut unknown, mut reads) = (0, 0, 0);
    for seed in 1..=count {
        let verdict = check_schedule(seed, BugSet::default());
        if let Some((path, history)) = verdict.rejected.first() {
            panic!("seed {seed}: {path} is not linearizable:\n{history}");
        }
        writes += verdict.writes;
        unknown += verdict.unknown_writes;
        reads += verdict.reads;
    }
    println!("{count} histories: {writes} writes, {unknown} unknown outcomes, {reads} reads");
    assert!([writes, unknown, reads].iter().all(|total| *total as u64 > count));
}

#[test]
fn rejects_a_lost_write() {
    let is_rejected = |seed, bugs| !check_schedule(seed, bugs).rejected.is_empty();
    let seed = (1..=300).find(|seed| is_rejected(*seed, BugSet::default().with(Bug::M32)));
    assert!(!is_rejected(seed.expect("M32 loses a write"), BugSet::default()));
}

/// A client of an isolated leader syncs and reads, after the new leader has committed a write.
fn check_deposed_leader(sync_quorum: &str) -> Verdict {
    let script = format!(
        "zablab script 1
        given revision 3
        given servers 5
        given sync-quorum {sync_quorum}
        start all
        run until leads(5) and all(s in all: serving(s)) within 20s
        writer: connect 1 timeout 30s
        reader: connect 5 timeout 30s
        writer: create /register-0 \"old\"
        run until all(s in all: exists(s, /register-0)) and state(reader) == CONNECTED within 5s
        cut 5 from 1..4
        run until leads(4) and serving(1) within 20s
        run until state(writer) == CONNECTED within 5s
        writer: set /register-0 \"new\"
        run until oks(writer) == 2 within 1s
        advance 1ms
        expect role(5) == LEADING
        reader: sync /register-0
        reader: get /register-0
        run until pending(reader) == 0 within 20s"
    );
    let run = play(&parse(&script).expect("script parses"), true).expect("script passes");
    check_world(run.timeline.world())
}

#[test]
fn rejects_a_stale_read_after_sync_from_a_deposed_leader() {
    let stale = check_deposed_leader("off");
    assert_eq!((stale.writes, stale.reads, stale.rejected.len()), (2, 1, 1));
    let refused = check_deposed_leader("on");
    assert_eq!((refused.writes, refused.reads, refused.rejected.len()), (2, 0, 0));
}

fn timed(called: u64, returned: Option<u64>, operation: Operation) -> TimedOperation {
    TimedOperation { called: MonoTime(called), returned: returned.map(MonoTime), operation }
}

fn write(precondition: Precondition, value: &'static str, result: WriteResult) -> Operation {
    Operation::Write { precondition, value: value.into(), result }
}

#[test]
fn unknown_write_happens_at_most_once_and_never_before_its_call() {
    let accepts = |called, reads: &[(i32, &'static str)]| {
        let mut history = vec![
            timed(
                0,
                Some(1),
                write(Precondition::Absent, "a", WriteResult::Applied { version: 0 }),
            ),
            timed(called, None, write(Precondition::Exists, "b", WriteResult::Unknown)),
        ];
        for (at, (version, value)) in (10..).step_by(10).zip(reads) {
            let contents = Contents { version: *version, value: (*value).into() };
            history.push(timed(at, Some(at + 1), Operation::Read(Some(contents))));
        }
        register::is_linearizable(&history)
    };
    assert!(accepts(2, &[(0, "a"), (0, "a")]));
    assert!(accepts(2, &[(0, "a"), (1, "b")]));
    assert!(!accepts(2, &[(1, "b"), (0, "a")]));
    assert!(!accepts(2, &[(1, "b"), (2, "b")]));
    assert!(!accepts(15, &[(1, "b")]));
}

#[test]
fn conflict_needs_an_explanation() {
    let mut history = vec![
        timed(0, Some(1), write(Precondition::Absent, "a", WriteResult::Applied { version: 0 })),
        timed(4, Some(5), write(Precondition::Version(0), "c", WriteResult::Conflict)),
    ];
    assert!(!register::is_linearizable(&history));
    history.push(timed(2, None, write(Precondition::Exists, "b", WriteResult::Unknown)));
    assert!(register::is_linearizable(&history));
}
