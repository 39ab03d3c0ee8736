//! Gives simulated histories to the linearizability checker. `ZABLAB_HISTORIES` sets the number of
//! fuzzed ones, and `ZABLAB_SEED` their first seed.

use std::sync::Arc;

use zablab_core::client::{CallError, CallId};
use zablab_core::config::Defaults;
use zablab_core::injected_bugs::{Bug, Bugs};
use zablab_core::types::{MonoTime, Path, SessionId};
use zablab_core::wire::client::{
    CreateMode, CreateRequest, DeleteRequest, ErrorCode, MultiOp, MultiResult, Request, Response,
    SetDataRequest,
};
use zablab_core::wire::records::Stat;
use zablab_sim::fuzz::{self, FuzzParams};
use zablab_sim::runs::play;
use zablab_sim::script::ast::Given;
use zablab_sim::script::parse;
use zablab_sim::simulation::client::{Call, Outcome};
use zablab_sim::simulation::op::ClientOp;
use zablab_sim::simulation::scheduler::Fifo;
use zablab_sim::simulation::step::Step;
use zablab_sim::simulation::world::World;
use zablab_tests::linearizability::{
    REGISTER_KINDS, STEPS_MAX, Totals, Verdict, check, next_request, register_path, twin_path,
};

const REGISTERS: u64 = REGISTER_KINDS;
/// Operator mistakes are omitted, because they can create a second ensemble.
const FAULTS: &str = "all,sites,durations,damage-voter,hang-disk,interrupt-sync,boundaries";
/// The number of steps that the final reads may take.
const FINAL_STEPS: usize = 2000;

fn check_world(world: &World) -> Verdict {
    let mut histories: Vec<Vec<Call>> =
        world.clients().map(|(_, client)| client.history().to_vec()).collect();
    // ZooKeeper also gives these writes another write's result, so their outcome is unknown.
    for call in histories.iter_mut().flatten() {
        if world.checker().is_misanswered(call.id) {
            call.returned = None;
        }
    }
    check(histories.iter().map(Vec::as_slice), STEPS_MAX)
}

/// Runs a random schedule and reads every register once more. Returns the verdict, and whether the
/// final reads were checked.
fn check_schedule(seed: u64, bugs: Bugs, sync_quorum: bool) -> (Verdict, bool) {
    let servers = if seed.is_multiple_of(10) { 5 } else { 3 };
    let plan = FuzzParams {
        servers,
        seed,
        bugs,
        faults: FAULTS.parse().expect("valid names"),
        defaults: Defaults::ZooKeeper,
    };
    let settings = [Given::SyncQuorum(sync_quorum)];
    let mut world = fuzz::run_with_requests(plan, &settings, |prng, calls, id| {
        let register = prng.below(REGISTERS);
        next_request(prng, calls, register, id)
    });
    // The last client has just written to the healed ensemble.
    let (client, _) = world.clients().last().expect("every run has a client");
    let paths: Vec<Path> =
        (0..REGISTERS).map(register_path).chain((0..REGISTERS).filter_map(twin_path)).collect();
    let reads = paths.iter().map(|path| Request::GetData { path: path.clone(), watch: false });
    for request in [Request::Sync { path: register_path(0) }].into_iter().chain(reads) {
        world.execute(&Step::Act { client, op: Arc::new(ClientOp::Request(request)) });
    }
    for _ in 0..FINAL_STEPS {
        let is_pending = world.client(client).is_some_and(|client| client.pending() > 0);
        let Some(step) = Fifo.next_step(world.event_queue()).filter(|_| is_pending) else { break };
        world.execute(&step);
    }
    let history = world.client(client).expect("the client exists").history();
    let is_answered = |call: &Call| {
        let code = call.returned.as_ref().map(|(_, outcome)| outcome.code());
        [ErrorCode::Ok, ErrorCode::NoNode].iter().any(|it| Some(it.to_wire()) == code)
    };
    (check_world(&world), history.iter().rev().take(1 + paths.len()).all(is_answered))
}

#[test]
fn accepts_fuzzed_histories() {
    let number =
        |name, default: u64| std::env::var(name).map_or(default, |it| it.parse().expect(name));
    let usual = zablab_tests::sweep::seeds(40);
    let first = number("ZABLAB_SEED", usual.start + 1);
    let count = number("ZABLAB_HISTORIES", usual.end - usual.start);
    let (mut totals, mut unread, mut failed) = (Totals::default(), 0, Vec::new());
    for seed in first..first + count {
        let (verdict, has_final_reads) = check_schedule(seed, Bugs::default(), true);
        if let Some(failure) = verdict.failures().first() {
            println!("seed {seed}: {failure}");
            failed.push(seed);
        }
        totals += verdict.totals;
        unread += u64::from(!has_final_reads);
    }
    println!("{count} histories, {unread} without final reads: {totals}");
    assert!(failed.is_empty(), "the histories of seeds {failed:?} were not accepted");
    // A single seed may have an idle workload.
    if count >= 40 {
        let Totals { applied_writes, unknown_writes, reads, leader_changes, .. } = totals;
        let numbers = [applied_writes, unknown_writes, reads, leader_changes];
        assert!(numbers.iter().all(|number| *number as u64 > count / 2) && unread < count / 10);
        assert!(totals.deletes > 0 && totals.multis > 0 && totals.ephemeral_creates > 0);
    }
}

#[test]
fn rejects_a_lost_write() {
    let with_bug = |seed| check_schedule(seed, Bugs::default().with(Bug::AckBeforeFsync), true).0;
    // The search begins at a seed that is known to lose a write, because few seeds do.
    let seed = (364..=1364).find(|seed| !with_bug(*seed).rejected.is_empty());
    let seed = seed.expect("M32 loses a write");
    println!("M32 is rejected at seed {seed}");
    assert_eq!(check_schedule(seed, Bugs::default(), true).0.failures(), [""; 0]);
}

/// A client of an isolated leader syncs and reads, after the new leader has committed a write.
fn check_deposed_leader(sync_quorum: &str) -> Verdict {
    let script = format!(
        "zablab script 2
        given servers 5
        given sync-quorum {sync_quorum}
        start all
        run until leads(5) and all(s in all: serving(s)) within 20s
        writer: connect 1 timeout 30s
        reader: connect 5 timeout 30s
        writer: create /register-0 \"old\"
        run until all(s in all: exists(s, /register-0)) and state(reader) == CONNECTED within 5s
        partition 5 from 1..4
        run until leads(4) and serving(1) within 20s
        run until state(writer) == CONNECTED within 5s
        writer: set /register-0 \"new\"
        run until successes(writer) == 2 within 1s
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
    assert_eq!((stale.totals.applied_writes, stale.totals.reads, stale.rejected.len()), (2, 1, 1));
    let safe = check_deposed_leader("on");
    assert_eq!((safe.totals.applied_writes, safe.totals.reads, safe.failures().len()), (2, 0, 0));
}

type Reply = Result<Response, CallError>;

const LOST: Reply = Err(CallError::ConnectionLoss);

fn call((called, returned): (u64, u64), request: Request, result: Reply) -> Call {
    let (called, returned) =
        (MonoTime(called), Some((MonoTime(returned), Outcome { zxid: None, result })));
    Call { id: CallId(0), session: 1, request, read_only: false, called, returned }
}

fn set(times: (u64, u64), value: &str, version: i32, result: Reply) -> Call {
    let data = Some(value.to_owned().into());
    call(times, Request::SetData(SetDataRequest { path: register_path(0), data, version }), result)
}

fn applied(version: i32) -> Reply {
    Ok(Response::Stat(Stat { version, ..Stat::default() }))
}

/// Returns the calls of a client that syncs and reads, starting at time `at`.
fn read(at: u64, version: i32, value: &'static str) -> Vec<Call> {
    let stat = Stat { version, ..Stat::default() };
    read_path(at, register_path(0), Ok(Response::Data { data: Some(value.into()), stat }))
}

fn read_path(at: u64, path: Path, data: Reply) -> Vec<Call> {
    vec![
        call(
            (at, at + 1),
            Request::Sync { path: path.clone() },
            Ok(Response::Sync { path: path.clone() }),
        ),
        call((at + 2, at + 3), Request::GetData { path, watch: false }, data),
    ]
}

/// Checks these clients' calls to a register that is created with the value "a" before time 2.
fn check_calls(clients: &[Vec<Call>], steps_max: u64) -> Verdict {
    let path = register_path(0);
    let create =
        CreateRequest { path: path.clone(), data: Some("a".into()), acl: vec![], flags: 0 };
    let creator = [call((0, 1), Request::Create(create), Ok(Response::Create { path }))];
    check(clients.iter().map(Vec::as_slice).chain([&creator[..]]), steps_max)
}

fn accepts(clients: &[Vec<Call>]) -> bool {
    let verdict = check_calls(clients, STEPS_MAX);
    assert!(verdict.undecided.is_empty());
    verdict.rejected.is_empty()
}

#[test]
fn unknown_write_happens_at_most_once_and_never_before_its_call() {
    let lost = |at| vec![set((at, at + 1), "b", -1, LOST)];
    assert!(accepts(&[lost(2), read(10, 0, "a"), read(20, 0, "a")]));
    assert!(accepts(&[lost(2), read(10, 0, "a"), read(20, 1, "b")]));
    assert!(!accepts(&[lost(2), read(10, 1, "b"), read(20, 0, "a")]));
    assert!(!accepts(&[lost(2), read(10, 1, "b"), read(20, 2, "b")]));
    assert!(!accepts(&[lost(15), read(10, 1, "b")]));
}

#[test]
fn conflict_needs_an_explanation() {
    let conflict = vec![set((4, 5), "c", 0, refused(ErrorCode::BadVersion))];
    assert!(!accepts(std::slice::from_ref(&conflict)));
    assert!(accepts(&[conflict, vec![set((2, 3), "b", -1, LOST)]]));
}

#[test]
fn read_is_checked_only_from_the_sync_of_its_session() {
    let write = |at| vec![set((at, at), "b", -1, applied(1))];
    assert!(!accepts(&[write(9), read(10, 0, "a")]));
    assert!(accepts(&[write(11), read(10, 0, "a")]));
    let mut in_new_session = read(10, 0, "a");
    in_new_session[1].session = 2;
    assert!(accepts(&[write(9), in_new_session]));
}

#[test]
fn pipelined_writes_keep_their_order() {
    let (first, second) = (set((2, 9), "b", -1, applied(2)), set((3, 9), "c", -1, applied(1)));
    assert!(accepts(&[vec![first.clone()], vec![second.clone()]]));
    assert!(!accepts(&[vec![first, second]]));
}

#[test]
fn many_unknown_writes_explain_only_as_many_versions() {
    let lost: Vec<Call> = (0..100).map(|it| set((2, 3), &it.to_string(), -1, LOST)).collect();
    let history = |version| [lost.clone(), vec![set((4, 5), "b", -1, applied(version))]];
    assert!(accepts(&history(50)) && accepts(&history(101)));
    assert!(!accepts(&history(102)));
}

#[test]
fn search_that_exceeds_its_limit_is_a_failure() {
    let verdict = check_calls(&[read(10, 0, "a")], 1);
    assert_eq!((verdict.rejected.len(), verdict.undecided.len()), (0, 1));
    assert!(verdict.failures()[0].contains("exceeds its limit"));
}

fn refused(code: ErrorCode) -> Reply {
    Err(CallError::Refused { code: code.to_wire() })
}

fn read_absent(at: u64) -> Vec<Call> {
    read_path(at, register_path(0), refused(ErrorCode::NoNode))
}

fn delete(at: u64, version: i32, result: Reply) -> Vec<Call> {
    let request = Request::Delete(DeleteRequest { path: register_path(0), version });
    vec![call((at, at + 1), request, result)]
}

fn create(at: u64, value: &'static str, mode: CreateMode) -> Call {
    let path = register_path(0);
    let data = Some(value.into());
    let create = CreateRequest { path: path.clone(), data, acl: vec![], flags: mode.to_wire() };
    call((at, at + 1), Request::Create(create), Ok(Response::Create { path }))
}

const DELETED: Reply = Ok(Response::Empty);

#[test]
fn deleted_register_is_absent_until_it_is_created_again() {
    assert!(accepts(&[delete(2, 0, DELETED), read_absent(10)]));
    assert!(!accepts(&[read_absent(10)]));
    assert!(!accepts(&[delete(2, 0, DELETED), read(10, 0, "a")]));
    assert!(!accepts(&[delete(2, 1, DELETED)]));
    assert!(!accepts(&[delete(2, -1, DELETED), delete(2, -1, DELETED)]));

    let again = || vec![create(4, "b", CreateMode::Persistent)];
    assert!(accepts(&[delete(2, 0, DELETED), again(), read(10, 0, "b")]));
    assert!(!accepts(&[again()]));
}

#[test]
fn unknown_delete_happens_at_most_once() {
    let again = || vec![create(20, "b", CreateMode::Persistent)];
    assert!(accepts(&[delete(2, -1, LOST), read(10, 0, "a"), again(), read(30, 0, "b")]));
    assert!(!accepts(&[delete(2, -1, LOST), again(), read_absent(30)]));
}

#[test]
fn ephemeral_register_lasts_as_long_as_its_session() {
    let accepts_owner = |later: Vec<Call>, other: Vec<Call>| {
        let owner = [vec![create(4, "b", CreateMode::Ephemeral)], later].concat();
        accepts(&[delete(2, -1, DELETED), owner, other])
    };
    assert!(accepts_owner(vec![], read_absent(10)));

    // A later write, to any register, proves that the session was still alive.
    let write = |session| {
        let path = register_path(1);
        let create = CreateRequest { path: path.clone(), data: None, acl: vec![], flags: 0 };
        let write = call((20, 21), Request::Create(create), Ok(Response::Create { path }));
        vec![Call { session, ..write }]
    };
    assert!(!accepts_owner(write(1), read_absent(10)));
    assert!(!accepts_owner(write(1), vec![create(10, "c", CreateMode::Ephemeral)]));
    assert!(accepts_owner(write(1), read_absent(30)));
    assert!(accepts_owner(write(2), read_absent(10)));

    // The register cannot come back, or become persistent.
    let stat = Stat { ephemeral_owner: SessionId(7), ..Stat::default() };
    let data = Ok(Response::Data { data: Some("b".into()), stat });
    let read_ephemeral = read_path(20, register_path(0), data);
    assert!(accepts_owner(vec![], read_ephemeral.clone()));
    assert!(!accepts_owner(vec![], [read_absent(10), read_ephemeral].concat()));
    assert!(!accepts_owner(vec![], read(20, 0, "b")));
}

#[test]
fn multi_changes_both_znodes_or_neither() {
    let first = register_path(2);
    let twin = twin_path(2).expect("register 2 has a twin");
    let read = |at, path: &Path, version, value: &'static str| {
        let stat = Stat { version, ..Stat::default() };
        read_path(at, path.clone(), Ok(Response::Data { data: Some(value.into()), stat }))
    };
    // Checks a multi that sets both znodes from "a" to "b", if the twin has this version.
    let accepts_multi = |version, result: Reply, reads: &[Vec<Call>]| {
        let creates = [&first, &twin].map(|path| {
            let data = Some("a".into());
            MultiOp::Create(CreateRequest { path: path.clone(), data, acl: vec![], flags: 0 })
        });
        let created = [&first, &twin].map(|path| MultiResult::Create { path: path.clone() });
        let sets = [(&first, -1), (&twin, version)].map(|(path, version)| {
            MultiOp::SetData(SetDataRequest { path: path.clone(), data: Some("b".into()), version })
        });
        let writer = vec![
            call((0, 1), Request::Multi(creates.into()), Ok(Response::Multi(created.into()))),
            call((2, 3), Request::Multi(sets.into()), result),
        ];
        accepts(&[writer, reads.concat()])
    };
    let applied = |versions: [i32; 2]| {
        let result = |version| MultiResult::SetData { stat: Stat { version, ..Stat::default() } };
        Ok(Response::Multi(versions.map(result).into()))
    };

    assert!(accepts_multi(
        0,
        applied([1, 1]),
        &[read(10, &first, 1, "b"), read(20, &twin, 1, "b")]
    ));
    assert!(!accepts_multi(0, applied([1, 1]), &[read(10, &twin, 0, "a")]));
    assert!(!accepts_multi(0, applied([1, 2]), &[]));
    assert!(accepts_multi(0, LOST, &[read(10, &first, 0, "a"), read(20, &twin, 1, "b")]));
    assert!(!accepts_multi(0, LOST, &[read(10, &first, 1, "b"), read(20, &twin, 0, "a")]));

    let errors = [ErrorCode::Ok, ErrorCode::BadVersion].map(|it| MultiResult::Error(it.to_wire()));
    let failed = || Ok(Response::Multi(errors.to_vec()));
    assert!(accepts_multi(7, failed(), &[read(10, &first, 0, "a")]));
    assert!(!accepts_multi(7, failed(), &[read(10, &first, 1, "b")]));
}
