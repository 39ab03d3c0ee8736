//! Tests of quota accounting and enforcement.

use super::*;

/// Returns a server with a quota on `/q`.
fn with_quota(limits: &'static str) -> Server {
    let mut server = Server::with(&[
        ("/q", PERSISTENT),
        ("/q/a", PERSISTENT),
        ("/zookeeper/quota/q", PERSISTENT),
    ]);
    for (name, data) in [("limits", limits), ("stats", "")] {
        let path = format!("/zookeeper/quota/q/zookeeper_{name}");
        let data = Some(Bytes::from_static(data.as_bytes()));
        let request = CreateRequest { data, ..create(&path, 0) };
        server.write(Request::Create(request)).expect("create should succeed");
    }
    server
}

fn quota_usage(server: &Server) -> String {
    let stats =
        server.database.tree.get("/zookeeper/quota/q/zookeeper_stats").expect("znode exists");
    assert_eq!((stats.version, stats.mzxid), (0, stats.czxid), "version should not change");
    String::from_utf8(stats.data.clone().expect("quota stats").to_vec()).expect("valid UTF-8")
}

#[test]
fn quota_stats_include_existing_znodes_and_track_writes() {
    let mut server = with_quota("count=2,bytes=100");
    assert_eq!(quota_usage(&server), "count=2,bytes=0");
    let digest = server.database.tree.digest();
    for (request, expected) in [
        (Request::SetData(set_data("/q/a", -1)), "count=2,bytes=3"),
        (Request::Create(create("/q/a/b", PERSISTENT)), "count=3,bytes=3"),
        (Request::Create(create("/qq", PERSISTENT)), "count=3,bytes=3"),
        (Request::SetData(set_data("/q", -1)), "count=3,bytes=6"),
        (Request::Delete(delete("/q/a/b", -1)), "count=2,bytes=6"),
        (Request::Delete(delete("/q/a", -1)), "count=1,bytes=3"),
    ] {
        server.write(request.clone()).expect("soft limits should not reject writes");
        assert_eq!(quota_usage(&server), expected, "{request:?}");
    }
    assert_ne!(server.database.tree.digest(), digest);
    let limits = "/zookeeper/quota/q/zookeeper_limits";
    server.write(Request::Delete(delete(limits, -1))).expect("delete should succeed");
    server.write(Request::Create(create("/q/c", PERSISTENT))).expect("create should succeed");
    assert_eq!(quota_usage(&server), "count=1,bytes=3", "stats should no longer be updated");
}

#[test]
fn enforces_hard_quota_when_enabled() {
    let mut server = with_quota("count=1,bytes=-1=;byteHardLimit=4;countHardLimit=3");
    let exceeded = ErrorCode::QuotaExceeded;
    let big = |path: &str, version| SetDataRequest {
        data: Some(Bytes::from_static(b"12345")),
        ..set_data(path, version)
    };
    server.write(Request::SetData(big("/q", -1))).expect("hard limits are off");
    server.features.enforce_quota = true;
    assert_eq!(
        server.prep(Request::SetData(set_data("/q/a", 9))),
        error(exceeded),
        "quota should be checked before the version"
    );
    server.write(Request::SetData(set_data("/q", -1))).expect("shrinking should succeed");
    assert_eq!(quota_usage(&server), "count=2,bytes=3");
    assert_eq!(server.prep(Request::SetData(big("/q", -1))), error(exceeded));
    let two = vec![
        MultiOp::Create(create("/q/b", PERSISTENT)),
        MultiOp::Create(create("/q/c", PERSISTENT)),
    ];
    let Txn::Multi(parts) = server.prep(Request::Multi(two)) else { panic!() };
    assert_eq!(parts[1], error(exceeded), "earlier ops should count against the quota");
    server.write(Request::Create(create("/q/b", PERSISTENT))).expect("within the count limit");
    assert_create(&server, "/q/c", PERSISTENT, exceeded);
    assert_create(&server, "/q/b", PERSISTENT, ErrorCode::NodeExists);
    server.write(Request::Create(create("/else", PERSISTENT))).expect("path has no quota");
}

/// Returns a server that enforces quotas. `/open` has a quota, and only alice has any permission on
/// its child `/open/app`.
fn with_protected_subtree() -> Server {
    let mut server = Server::with(&[
        ("/open", PERSISTENT),
        ("/open/app", PERSISTENT),
        ("/open/app/public", PERSISTENT),
        ("/zookeeper/quota/open", PERSISTENT),
        ("/zookeeper/quota/open/zookeeper_limits", PERSISTENT),
        ("/zookeeper/quota/open/app", PERSISTENT),
        ("/zookeeper/quota/open/app/future", PERSISTENT),
        ("/zookeeper/quota/open/app/public", PERSISTENT),
    ]);
    let acl = vec![entry("sasl", "alice")];
    let request = SetAclRequest { path: "/open/app".into(), acl, version: -1 };
    server.write(Request::SetAcl(request)).expect("setAcl should succeed");
    server.features.enforce_quota = true;
    server
}

#[track_caller]
fn assert_only_alice_may(server: &Server, request: Request) {
    assert_eq!(server.prep(request.clone()), error(ErrorCode::NoAuth), "{request:?}");
    let txn = server.prep_as(&request, &[id("sasl", "alice")]);
    assert!(!matches!(txn, Txn::Error(_)), "{request:?}: {txn:?}");
}

#[test]
fn changing_an_enforced_quota_needs_admin_on_its_subtree() {
    let mut server = with_protected_subtree();
    let limits = "/zookeeper/quota/open/app/zookeeper_limits";
    let stats = "/zookeeper/quota/open/app/zookeeper_stats";
    for path in [limits, stats, "/zookeeper/quota/open/app/future/zookeeper_limits"] {
        assert_only_alice_may(&server, Request::Create(create(path, PERSISTENT)));
        assert_create(&server, path, PERSISTENT, ErrorCode::NoAuth);
    }

    server.features.enforce_quota = false;
    for path in [limits, stats] {
        server.write(Request::Create(create(path, PERSISTENT))).expect("as in ZooKeeper");
    }
    server.features.enforce_quota = true;
    for path in [limits, stats] {
        let acl = vec![entry("sasl", "mallory")];
        let set_acl = SetAclRequest { path: path.into(), acl, version: -1 };
        assert_only_alice_may(&server, Request::SetAcl(set_acl));
        assert_only_alice_may(&server, Request::SetData(set_data(path, -1)));
        assert_only_alice_may(&server, Request::Delete(delete(path, -1)));
    }

    // An inner quota would take `/open/app/public` out of alice's.
    let inner = create("/zookeeper/quota/open/app/public/zookeeper_limits", PERSISTENT);
    assert_only_alice_may(&server, Request::Create(inner));
}

#[test]
fn a_hard_limit_needs_admin_on_every_znode_that_it_limits() {
    let mut server = with_protected_subtree();
    let set = |limits: &'static str| {
        let request = set_data("/zookeeper/quota/open/zookeeper_limits", -1);
        Request::SetData(SetDataRequest { data: Some(Bytes::from(limits)), ..request })
    };
    assert_only_alice_may(&server, set("countHardLimit=1"));
    assert_only_alice_may(&server, set("byteHardLimit=0"));
    server.write(set("count=1")).expect("a soft limit rejects no write");
}
