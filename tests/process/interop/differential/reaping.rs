//! Compares the automatic deletion of empty containers and expired TTL znodes.

use std::time::Duration;

use zablab_core::wire::client::{
    CreateMode, CreateTtlRequest, DeleteRequest, MultiOp, Request, Response,
};
use zablab_harness::requests::new_data;

use super::pair::{Pair, create_request, deleted};

/// The interval between two cleanup passes, in ms.
const INTERVAL_MS: u64 = 400;
/// The client that watches.
const LISTENER: usize = 1;
/// The modes of `addWatch`.
const PERSISTENT: i32 = 0;
const RECURSIVE: i32 = 1;

#[test]
fn container_and_ttl_cleanup_matches_zookeeper() {
    let interval = format!("znode.container.checkIntervalMs={INTERVAL_MS}");
    let mut pair = Pair::start(&[&interval], 2);
    check_containers(&mut pair);
    check_expiry(&mut pair);
    check_children_and_changes(&mut pair);
    check_replies(&mut pair);

    for left in ["/", "/full", "/fresh"] {
        let list = Request::GetChildren2 { path: left.into(), watch: false };
        pair.ask(LISTENER, list).expect("znode exists");
    }
}

fn check_containers(pair: &mut Pair) {
    // Containers that never had a child, still have one, will lose theirs, and are nested.
    for container in ["/fresh", "/full", "/empty", "/outer", "/outer/inner"] {
        pair.create(0, container, CreateMode::Container, "").expect("create succeeds");
    }
    for child in ["/full/child", "/empty/child", "/outer/inner/child"] {
        pair.create(0, child, CreateMode::Persistent, "").expect("create succeeds");
    }
    for container in ["/fresh", "/full", "/empty"] {
        watch_existing(pair, container);
    }
    pair.expect_no_events_for(3 * INTERVAL_MS);
    expect_deletion(pair, Request::Delete(delete("/empty/child")), "/empty", 0);

    // The inner container is deleted first, which leaves the outer one empty.
    watch_existing(pair, "/outer");
    expect_deletion(pair, Request::Delete(delete("/outer/inner/child")), "/outer", 0);
    let list = Request::GetChildren2 { path: "/".into(), watch: false };
    pair.ask(LISTENER, list).expect("root exists");
}

/// The watch precedes the znodes, because they could expire before the next request.
fn check_expiry(pair: &mut Pair) {
    pair.create(0, "/ttl", CreateMode::Persistent, "").expect("create succeeds");
    let watch = Request::AddWatch { path: "/ttl".into(), mode: RECURSIVE };
    pair.ask(LISTENER, watch).expect("the watch is set");

    let sequential = with_ttl("/ttl/s-", CreateMode::PersistentSequentialWithTtl, 300);
    expect_deletion(pair, Request::CreateTtl(sequential), "/ttl/s-0000000000", 300);
    let plain = with_ttl("/ttl/short", CreateMode::PersistentWithTtl, 300);
    expect_deletion(pair, Request::CreateTtl(plain), "/ttl/short", 300);
}

/// A child prevents the deletion, and a change restarts the TTL.
fn check_children_and_changes(pair: &mut Pair) {
    let ttl_ms = 2 * INTERVAL_MS;
    for path in ["/parent", "/touched"] {
        let parent = with_ttl(path, CreateMode::PersistentWithTtl, ttl_ms);
        let child = create_request(format!("{path}/child").into(), CreateMode::Persistent, "");
        let both = Request::Multi(vec![MultiOp::CreateTtl(parent), MultiOp::Create(child)]);
        pair.ask(0, both).expect("create succeeds");
    }
    watch_existing(pair, "/parent");
    let watch = Request::AddWatch { path: "/touched".into(), mode: PERSISTENT };
    pair.ask(LISTENER, watch).expect("the watch is set");
    pair.expect_no_events_for(ttl_ms + 2 * INTERVAL_MS);

    expect_deletion(pair, Request::Delete(delete("/parent/child")), "/parent", 0);
    let touch =
        vec![MultiOp::SetData(new_data("/touched", 1)), MultiOp::Delete(delete("/touched/child"))];
    expect_deletion(pair, Request::Multi(touch), "/touched", ttl_ms);
}

/// Compares the replies to `createTTL`, with znodes that outlive the test.
fn check_replies(pair: &mut Pair) {
    for mode in [CreateMode::PersistentWithTtl, CreateMode::PersistentSequentialWithTtl] {
        let reply = pair.ask(0, Request::CreateTtl(with_ttl("/lasting", mode, 3_600_000)));
        assert!(matches!(reply, Ok(Response::Create2 { .. })), "{reply:?}");
    }
}

/// Asserts that both servers delete `path`, at least `delay_ms` after `request`.
#[track_caller]
fn expect_deletion(pair: &mut Pair, request: Request, path: &str, delay_ms: u64) {
    let events = pair.trigger_deletion(request, LISTENER, Duration::from_millis(delay_ms));
    assert_eq!(deleted(&events), [path]);
}

fn watch_existing(pair: &mut Pair, path: &str) {
    pair.ask(LISTENER, Request::Exists { path: path.into(), watch: true }).expect("znode exists");
}

fn with_ttl(path: &str, mode: CreateMode, ttl_ms: u64) -> CreateTtlRequest {
    CreateTtlRequest { create: create_request(path.into(), mode, ""), ttl_ms: ttl_ms as i64 }
}

fn delete(path: &str) -> DeleteRequest {
    DeleteRequest { path: path.into(), version: -1 }
}
