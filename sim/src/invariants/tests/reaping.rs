//! Tests for the part of K8 that concerns container and TTL znodes.

use zablab_core::storage::Write;
use zablab_core::txn::{CreateKind, CreateTxn, Txn, TxnHeader};
use zablab_core::types::{WallMs, Xid};
use zablab_core::wire::txn;

use super::{SESSION, TestRun, after_one_write, z};

fn create(path: &str, kind: CreateKind) -> Txn {
    let path = path.into();
    let acl = Vec::new();
    Txn::Create(CreateTxn { path, data: None, acl, kind, ephemeral: false, parent_cversion: 1 })
}

fn refresh() -> Txn {
    Txn::SetData { path: "/a".into(), data: None, version: 1, reconfig: false }
}

fn reap() -> Txn {
    Txn::Delete { path: "/a".into(), container: true }
}

/// Returns a run whose leader has logged these transactions, each at its time in milliseconds.
fn after(txns: &[(i64, Txn)]) -> TestRun {
    let mut run = after_one_write();
    for (counter, (ms, txn)) in (2..).zip(txns) {
        let zxid = z(1, counter);
        let header = TxnHeader { session: SESSION, cxid: Xid(0), zxid, time: WallMs(*ms) };
        run.issue(3, Write::Append { zxid, record: txn::encode(&header, txn, None) });
    }
    run
}

#[test]
fn k8_counts_a_ttl_from_the_last_change() {
    let deleted_at =
        |ms| after(&[(0, create("/a", CreateKind::Ttl(1000))), (900, refresh()), (ms, reap())]);
    deleted_at(1901).assert_violations(&[]);
    deleted_at(1900).assert_violations(&["K8"]);
}

#[test]
fn k8_requires_a_child_since_the_container_was_created() {
    let container = (0, create("/a", CreateKind::Container));
    let child = (0, create("/a/b", CreateKind::Create));
    after(&[container.clone(), child.clone(), (0, reap())]).assert_violations(&[]);
    after(&[container.clone(), child, container, (0, reap())]).assert_violations(&["K8"]);
}
