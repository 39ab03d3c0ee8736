//! Benchmarks of the core's hot paths. Run them with `cargo xtask bench`.
//! See `docs/reference/performance.md`.

mod servers;

use std::hint::black_box;

use bytes::Bytes;
use criterion::{BatchSize, Criterion};
use mimalloc::MiMalloc;
use zablab_core::storage::{in_memory, snapshot};
use zablab_core::tree::Database;
use zablab_core::tree::acl_cache::{self, world_anyone};
use zablab_core::txn::{CreateKind, CreateTxn, LogRecord, Txn, TxnHeader};
use zablab_core::types::{Epoch, Path, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::client::{CreateMode, CreateRequest, Request, SetDataRequest};
use zablab_core::wire::txn;

use servers::Servers;

/// Uses the same allocator as the server.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

/// The number of operations per iteration. `cargo xtask bench` divides by the same value.
const BATCH: u32 = 1000;
/// The number of znodes that exist before a benchmark starts, all under one parent.
const ZNODES: u32 = 10 * BATCH;

fn main() {
    let mut criterion = Criterion::default().sample_size(20).configure_from_args();
    bench_requests(&mut criterion, "standalone/get", 1, get);
    bench_requests(&mut criterion, "standalone/set", 1, set);
    bench_requests(&mut criterion, "standalone/create", 1, |n| create(ZNODES + n));
    bench_requests(&mut criterion, "ensemble/set", 3, set);
    bench_transactions(&mut criterion);
    bench_snapshots(&mut criterion);
    criterion.final_summary();
}

/// Benchmarks `work`, calling `prepare` for fresh input before each iteration.
fn bench<S, R>(
    criterion: &mut Criterion,
    name: &str,
    prepare: impl Fn() -> S,
    work: impl Fn(&mut S) -> R,
) {
    criterion.bench_function(name, |bencher| {
        bencher.iter_batched_ref(&prepare, |state| measured(state, &work), BatchSize::PerIteration);
    });
}

/// Runs `work`. Callgrind counts instructions inside this function, which it finds by name.
#[inline(never)]
fn measured<S, R>(state: &mut S, work: &impl Fn(&mut S) -> R) -> R {
    black_box(work(state))
}

fn bench_requests(
    criterion: &mut Criterion,
    name: &str,
    count: usize,
    request: fn(u32) -> Request,
) {
    let prepare = || {
        let mut servers = Servers::start(count);
        let creates = servers.encode((0..ZNODES).map(create));
        servers.serve(&creates);
        (servers.encode((0..BATCH).map(request)), servers)
    };
    bench(criterion, name, prepare, |(frames, servers)| servers.serve(frames));
}

fn bench_transactions(criterion: &mut Criterion) {
    let creates = || records(ZNODES, BATCH, create_txn);
    let sets = || {
        records(ZNODES, BATCH, |n| Txn::SetData {
            path: path(n - ZNODES),
            data: data(),
            version: 1,
            reconfig: false,
        })
    };

    bench(criterion, "tree/create", || (tree(ZNODES), creates()), |(tree, log)| apply(tree, log));
    bench(criterion, "tree/set", || (tree(ZNODES), sets()), |(tree, log)| apply(tree, log));

    bench(criterion, "txn/encode", creates, |log| {
        for record in log {
            black_box(txn::encode(&record.header, &record.txn, record.digest));
        }
    });
    bench(criterion, "txn/decode", creates, |log| {
        for record in log {
            black_box(txn::decode(record.encoded.clone()).expect("valid encoding"));
        }
    });
}

fn bench_snapshots(criterion: &mut Criterion) {
    let encode = |tree: &mut Database| snapshot::encode_file(tree).collect::<Vec<_>>();
    bench(criterion, "snapshot/encode", || tree(BATCH), encode);
    let file = || Bytes::from(encode(&mut tree(BATCH)).concat());
    bench(criterion, "snapshot/load", file, |file| {
        snapshot::decode_file(in_memory(file.clone())).expect("valid encoding")
    });
}

/// Returns the path of znode `n`. Reversing the bits spreads consecutive indexes across the key
/// space.
fn path(n: u32) -> Path {
    Path::from(format!("/n{:08x}", n.reverse_bits()))
}

fn data() -> Option<Bytes> {
    Some(vec![7; 128].into())
}

fn get(n: u32) -> Request {
    Request::GetData { path: path(n), watch: false }
}

fn set(n: u32) -> Request {
    Request::SetData(SetDataRequest { path: path(n), data: data(), version: -1 })
}

fn create(n: u32) -> Request {
    let acl = vec![world_anyone(acl_cache::ALL)];
    let flags = CreateMode::Persistent.to_wire();
    Request::Create(CreateRequest { path: path(n), data: data(), acl, flags })
}

fn create_txn(n: u32) -> Txn {
    Txn::Create(CreateTxn {
        path: path(n),
        data: data(),
        acl: vec![world_anyone(acl_cache::ALL)],
        kind: CreateKind::Create,
        ephemeral: false,
        parent_cversion: n.cast_signed() + 1,
    })
}

fn records(first: u32, count: u32, make: fn(u32) -> Txn) -> Vec<LogRecord> {
    let record = |n| {
        let zxid = Zxid::new(Epoch(1), n + 1);
        let header = TxnHeader { session: SessionId(1), cxid: Xid(1), zxid, time: WallMs(1) };
        txn::record(header, make(n), Some(0))
    };
    (first..first + count).map(record).collect()
}

fn tree(znodes: u32) -> Database {
    let mut tree = Database::initial();
    apply(&mut tree, &records(0, znodes, create_txn));
    tree
}

fn apply(tree: &mut Database, log: &[LogRecord]) {
    for record in log {
        assert_eq!(tree.apply(&record.header, &record.txn).error, 0);
    }
}
