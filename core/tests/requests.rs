//! Tests of request processing: validation order, the resulting transactions, and reads.

mod acls;
mod quotas;
mod reads;

use bytes::Bytes;
use zablab_core::config::FeatureFlags;
use zablab_core::request::prep::{PrepContext, prep};
use zablab_core::request::read::{ReadContext, ReadOutcome, read};
use zablab_core::tree::{ChangeKind, Database, Watch};
use zablab_core::txn::{Acl, CreateKind, CreateTxn, Id, Txn, TxnHeader};
use zablab_core::types::{Path, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::client::{
    CheckVersionRequest, ClientInfo, CreateRequest, CreateTtlRequest, DeleteRequest, ErrorCode,
    MultiOp, MultiResult, ReadOp, ReadResult, Request, Response, SetAclRequest, SetDataRequest,
};

const SESSION: SessionId = SessionId(0x100_0000_0000_0001);

// The flags of a create request, as they are on the wire.
const PERSISTENT: i32 = 0;
const EPHEMERAL: i32 = 1;
const PERSISTENT_SEQUENTIAL: i32 = 2;
const EPHEMERAL_SEQUENTIAL: i32 = 3;
const CONTAINER: i32 = 4;
const PERSISTENT_WITH_TTL: i32 = 5;
const UNKNOWN_FLAGS: i32 = 9;

// Error codes, as they are on the wire.
const RUNTIME_INCONSISTENCY: i32 = -2;
const NO_NODE: i32 = -101;
const NO_AUTH: i32 = -102;
const BAD_VERSION: i32 = -103;
const INVALID_ACL: i32 = -114;

fn id(scheme: &str, id: &str) -> Id {
    Id { scheme: scheme.into(), id: id.into() }
}

fn entry(scheme: &str, name: &str) -> Acl {
    Acl { perms: 31, id: id(scheme, name) }
}

fn create(path: &str, flags: i32) -> CreateRequest {
    CreateRequest { path: path.into(), data: None, acl: vec![entry("world", "anyone")], flags }
}

fn delete(path: &str, version: i32) -> DeleteRequest {
    DeleteRequest { path: path.into(), version }
}

fn set_data(path: &str, version: i32) -> SetDataRequest {
    SetDataRequest { path: path.into(), data: Some(Bytes::from_static(b"new")), version }
}

fn check(path: &str, version: i32) -> CheckVersionRequest {
    CheckVersionRequest { path: path.into(), version }
}

/// A database with a single client session.
struct Server {
    database: Database,
    session: SessionId,
    features: FeatureFlags,
}

impl Server {
    fn new() -> Server {
        let mut database = Database::initial();
        database.sessions.insert(SESSION, 4000);
        let features =
            FeatureFlags { extended_types: true, names_sasl: true, ..FeatureFlags::default() };
        let features = FeatureFlags { names_x509: true, ..features };
        Server { database, session: SESSION, features }
    }

    /// Creates a server with the given znodes, created in order.
    fn with(paths: &[(&str, i32)]) -> Server {
        let mut server = Server::new();
        for (path, flags) in paths {
            server.write(Request::Create(create(path, *flags))).expect("create should succeed");
        }
        server
    }

    fn header(&self) -> TxnHeader {
        let zxid = Zxid(self.database.last_zxid.0 + 1);
        TxnHeader { session: self.session, cxid: Xid(1), zxid, time: WallMs(zxid.0 as i64 * 1000) }
    }

    fn prep_as(&self, request: &Request, auth: &[Id]) -> Txn {
        let (header, features) = (self.header(), self.features);
        let context = PrepContext { header, auth, features, is_local: false, members: None };
        prep(request, &context, &self.database, &mut Vec::new())
    }

    fn prep(&self, request: Request) -> Txn {
        self.prep_as(&request, &[])
    }

    fn write(&mut self, request: Request) -> Result<Response, i32> {
        let txn = self.prep(request);
        let applied = self.database.apply(&self.header(), &txn);
        if applied.error == 0 { Ok(applied.result) } else { Err(applied.error) }
    }

    fn read(&self, request: Request) -> ReadOutcome {
        self.read_as(&request, &[])
    }

    fn read_as(&self, request: &Request, auth: &[Id]) -> ReadOutcome {
        let context = ReadContext { session: self.session, auth, features: self.features };
        read(request, &context, &self.database)
    }
}

fn error(code: ErrorCode) -> Txn {
    Txn::Error(code.to_wire())
}

#[track_caller]
fn assert_create(server: &Server, path: &str, flags: i32, code: ErrorCode) {
    assert_eq!(server.prep(Request::Create(create(path, flags))), error(code), "{path}");
    let multi = server.prep(Request::Multi(vec![MultiOp::Create2(create(path, flags))]));
    assert_eq!(multi, Txn::Multi(vec![error(code)]), "{path} in a multi");
}

#[test]
fn create_validates_in_zookeeper_order() {
    let mut server = Server::with(&[("/a", PERSISTENT), ("/e", EPHEMERAL)]);
    assert_create(&server, "x", UNKNOWN_FLAGS, ErrorCode::BadArguments);
    assert_create(&server, "x", PERSISTENT, ErrorCode::BadArguments);
    assert_create(&server, "/no\0/x", PERSISTENT, ErrorCode::BadArguments);
    assert_create(&server, "/a//b", PERSISTENT, ErrorCode::NoNode);
    assert_create(&server, "/a/./b", PERSISTENT, ErrorCode::NoNode);
    assert_create(&server, "/nope/x", PERSISTENT, ErrorCode::NoNode);
    assert_create(&server, "/a/", PERSISTENT, ErrorCode::BadArguments);
    assert_create(&server, "//b", PERSISTENT, ErrorCode::BadArguments);
    assert_create(&server, "/a/..", PERSISTENT, ErrorCode::BadArguments);
    assert_create(&server, "/a", PERSISTENT, ErrorCode::NodeExists);
    assert_create(&server, "/", PERSISTENT, ErrorCode::NodeExists);
    assert_create(&server, "/e/x", PERSISTENT, ErrorCode::NoChildrenForEphemerals);
    for flags in [-1, 5, 6, 7, 9] {
        assert_create(&server, "/ok", flags, ErrorCode::BadArguments);
    }
    let no_acl =
        |path: &str| Request::Create(CreateRequest { acl: vec![], ..create(path, PERSISTENT) });
    assert_eq!(server.prep(no_acl("x")), error(ErrorCode::BadArguments));
    assert_eq!(server.prep(no_acl("/nope/x")), error(ErrorCode::InvalidAcl));
    server.session = SessionId(2);
    assert_create(&server, "x", UNKNOWN_FLAGS, ErrorCode::BadArguments);
    assert_create(&server, "x", PERSISTENT, ErrorCode::SessionExpired);
}

#[test]
fn create_txn_contains_derived_fields() {
    let mut server = Server::with(&[("/a", PERSISTENT)]);
    let made = |path: &str, kind, ephemeral, parent_cversion| {
        let (path, acl) = (Path::from(path), vec![entry("world", "anyone")]);
        Txn::Create(CreateTxn { path, data: None, acl, kind, ephemeral, parent_cversion })
    };
    let plain = server.prep(Request::Create(create("/a/x", PERSISTENT)));
    assert_eq!(plain, made("/a/x", CreateKind::Create, false, 1));
    let ephemeral = server.prep(Request::Create2(create("/a/x", EPHEMERAL)));
    assert_eq!(ephemeral, made("/a/x", CreateKind::Create2, true, 1));
    // The opcode determines whether the znode is a container, not the create flag.
    let container = server.prep(Request::Create(create("/a/x", CONTAINER)));
    assert_eq!(container, made("/a/x", CreateKind::Create, false, 1));
    let result = server.write(Request::Create2(create("/a/x", EPHEMERAL)));
    let Ok(Response::Create2 { path, stat }) = result else { panic!("{result:?}") };
    assert_eq!(&*path, "/a/x");
    assert_eq!((stat.czxid, stat.mzxid, stat.pzxid), (Zxid(2), Zxid(2), Zxid(2)));
    assert_eq!((stat.ctime, stat.mtime), (WallMs(2000), WallMs(2000)));
    assert_eq!((stat.version, stat.cversion, stat.aversion), (0, 0, 0));
    assert_eq!(stat.ephemeral_owner, SESSION);
    let parent = server.database.tree.get("/a").expect("znode exists").stat();
    assert_eq!((parent.pzxid, parent.cversion, parent.num_children), (Zxid(2), 1, 1));
    assert_eq!((parent.mzxid, parent.mtime), (Zxid(1), WallMs(1000)));
}

#[test]
fn sequence_number_counts_creates_but_not_deletes() {
    let mut server = Server::with(&[("/a", PERSISTENT), ("/a/b", PERSISTENT)]);
    server.write(Request::Delete(delete("/a/b", -1))).expect("delete should succeed");
    let made = server.write(Request::Create(create("/a/s-", PERSISTENT_SEQUENTIAL)));
    assert_eq!(made, Ok(Response::Create { path: "/a/s-0000000001".into() }));
    let made = server.write(Request::Create(create("/a/", EPHEMERAL_SEQUENTIAL)));
    assert_eq!(made, Ok(Response::Create { path: "/a/0000000002".into() }));
    let stat = server.database.tree.get("/a").expect("znode exists").stat();
    assert_eq!(stat.cversion, 4, "three creates and a delete");
}

#[test]
fn a_sequence_number_may_be_negative() {
    let mut server = Server::new();
    let parent_cversion = |parent_cversion| {
        Txn::Create(CreateTxn {
            path: format!("/x{parent_cversion}").into(),
            data: None,
            acl: vec![entry("world", "anyone")],
            kind: CreateKind::Create,
            ephemeral: false,
            parent_cversion,
        })
    };
    server.database.apply(&server.header(), &parent_cversion(i32::MAX));
    let Txn::Create(last) = server.prep(Request::Create(create("/s-", PERSISTENT_SEQUENTIAL)))
    else {
        panic!()
    };
    assert_eq!(&*last.path, "/s-2147483647");
    assert_eq!(last.parent_cversion, i32::MIN);
    let mut snapshot = zablab_core::tree::DataTree::empty();
    for (path, znode) in Database::initial().tree.walk() {
        let mut znode = znode.clone();
        znode.cversion = i32::MIN;
        znode.acl = zablab_core::tree::AclKey::OPEN;
        snapshot.insert_loaded(path.clone(), znode).expect("parent should be loaded first");
    }
    server.database.tree = snapshot;
    let Txn::Create(wrapped) = server.prep(Request::Create(create("/s-", PERSISTENT_SEQUENTIAL)))
    else {
        panic!()
    };
    assert_eq!(&*wrapped.path, "/s--2147483648");
}

#[test]
fn delete_validates_in_zookeeper_order() {
    let mut server = Server::with(&[("/a", PERSISTENT), ("/a/b", PERSISTENT)]);
    let cases = [
        ("x", -1, ErrorCode::BadArguments),
        ("", -1, ErrorCode::BadArguments),
        ("/\0", -1, ErrorCode::BadArguments),
        ("/", -1, ErrorCode::BadArguments),
        ("/zookeeper", -1, ErrorCode::BadArguments),
        ("/zookeeper/quota", -1, ErrorCode::BadArguments),
        ("/zookeeper/config", -1, ErrorCode::BadArguments),
        ("/nope/x", -1, ErrorCode::NoNode),
        ("/a/", -1, ErrorCode::NoNode),
        ("/nope", -1, ErrorCode::NoNode),
        ("/a", 1, ErrorCode::BadVersion),
        ("/a", 0, ErrorCode::NotEmpty),
    ];
    for (path, version, code) in cases {
        assert_eq!(server.prep(Request::Delete(delete(path, version))), error(code), "{path}");
    }
    let stored = server.database.tree.get("/a").expect("znode exists").cversion;
    assert_eq!(server.write(Request::Delete(delete("/a/b", 0))), Ok(Response::Empty));
    let parent = server.database.tree.get("/a").expect("znode exists");
    assert_eq!((parent.pzxid, parent.cversion), (Zxid(3), stored));
    assert_eq!(server.write(Request::Delete(delete("/a", -1))), Ok(Response::Empty));
    server.session = SessionId(2);
    let refused = server.prep(Request::Delete(delete("x", -1)));
    assert_eq!(refused, error(ErrorCode::SessionExpired));
}

#[test]
fn set_data_validates_in_zookeeper_order() {
    let mut server = Server::with(&[("/a", PERSISTENT)]);
    for (path, version, code) in [
        ("/a/", -1, ErrorCode::BadArguments),
        ("/nope", 7, ErrorCode::NoNode),
        ("/a", 1, ErrorCode::BadVersion),
        ("/a", -2, ErrorCode::BadVersion),
    ] {
        assert_eq!(server.prep(Request::SetData(set_data(path, version))), error(code), "{path}");
    }
    let Ok(Response::Stat(stat)) = server.write(Request::SetData(set_data("/a", 0))) else {
        panic!("expected success with a matching version");
    };
    assert_eq!((stat.version, stat.mzxid, stat.mtime), (1, Zxid(2), WallMs(2000)));
    assert_eq!((stat.czxid, stat.ctime, stat.pzxid), (Zxid(1), WallMs(1000), Zxid(1)));
    assert_eq!(stat.data_length, 3);
    assert!(server.write(Request::SetData(set_data("/", -1))).is_ok());
}

#[test]
fn null_and_empty_data_differ() {
    let mut server = Server::new();
    for (path, data) in [("/null", None), ("/empty", Some(Bytes::new()))] {
        let request = CreateRequest { data: data.clone(), ..create(path, PERSISTENT) };
        server.write(Request::Create(request)).expect("create should succeed");
        let read = server.read(Request::GetData { path: path.into(), watch: false });
        let Ok(Response::Data { data: found, .. }) = read.result else { panic!("{path}") };
        assert_eq!(found, data);
    }
}

#[test]
fn multi_ops_see_earlier_ops_and_share_zxid() {
    let mut server = Server::new();
    let request = Request::Multi(vec![
        MultiOp::Create(create("/m", PERSISTENT)),
        MultiOp::Create2(create("/m/s-", PERSISTENT_SEQUENTIAL)),
        MultiOp::Create(create("/m/s-", PERSISTENT_SEQUENTIAL)),
        MultiOp::SetData(set_data("/m", 0)),
        MultiOp::Check(check("/m", 1)),
        MultiOp::Delete(delete("/m/s-0000000000", 0)),
    ]);
    let txn = server.prep(request);
    let applied = server.database.apply(&server.header(), &txn);
    let Response::Multi(results) = &applied.result else { panic!("{applied:?}") };
    let [first, second, third, fourth, fifth, sixth] = &results[..] else { panic!("{results:?}") };
    assert_eq!(*first, MultiResult::Create { path: "/m".into() });
    let MultiResult::Create2 { path, stat } = second else { panic!("{second:?}") };
    assert_eq!((&**path, stat.czxid), ("/m/s-0000000000", Zxid(1)));
    assert_eq!(*third, MultiResult::Create { path: "/m/s-0000000001".into() });
    let MultiResult::SetData { stat } = fourth else { panic!("{fourth:?}") };
    assert_eq!((stat.version, stat.mzxid, stat.num_children), (1, Zxid(1), 2));
    assert_eq!((fifth, sixth), (&MultiResult::Check, &MultiResult::Delete));
    let kinds: Vec<_> = applied.changes.iter().map(|change| change.kind).collect();
    use ChangeKind::{Created, DataChanged, Deleted};
    assert_eq!(kinds, [Created, Created, Created, DataChanged, Deleted]);
    let Txn::Multi(parts) = txn else { panic!("{txn:?}") };
    assert_eq!(parts[4], Txn::Check { path: "/m".into(), version: 2 }, "checked version plus 1");
}

#[test]
fn failed_multi_changes_nothing_and_reports_failing_op() {
    let mut server = Server::with(&[("/a", PERSISTENT)]);
    let before = server.database.tree.clone();
    let txn = server.prep(Request::Multi(vec![
        MultiOp::SetData(set_data("/a", 0)),
        MultiOp::Check(check("/a", 9)),
        MultiOp::Create(create("/b", PERSISTENT)),
    ]));
    let Txn::Multi(parts) = &txn else { panic!("{txn:?}") };
    assert!(matches!(parts[0], Txn::SetData { version: 1, .. }), "first op should be kept");
    assert_eq!(parts[1..], [Txn::Error(BAD_VERSION), Txn::Error(RUNTIME_INCONSISTENCY)]);
    let applied = server.database.apply(&server.header(), &txn);
    assert_eq!((applied.error, applied.changes), (0, vec![]));
    let errors = [0, BAD_VERSION, RUNTIME_INCONSISTENCY].map(MultiResult::Error);
    assert_eq!(applied.result, Response::Multi(errors.into()));
    assert_eq!(server.database.tree, before);
    assert_eq!(server.database.last_zxid, Zxid(2), "a failed multi should consume a zxid");
}

#[test]
fn an_empty_multi_succeeds() {
    let mut server = Server::new();
    assert_eq!(server.write(Request::Multi(vec![])), Ok(Response::Multi(vec![])));
    assert_eq!(server.database.last_zxid, Zxid(1));
}

#[test]
fn close_session_deletes_ephemerals() {
    let mut server = Server::with(&[
        ("/a", PERSISTENT),
        ("/a/e", EPHEMERAL),
        ("/f", EPHEMERAL),
        ("/p", PERSISTENT),
    ]);
    let txn = server.prep(Request::CloseSession);
    let listed = vec![Path::from("/a/e"), Path::from("/f")];
    assert_eq!(txn, Txn::CloseSession { paths: Some(listed) });
    // Logs written before ZooKeeper 3.6 do not list the ephemeral paths.
    for txn in [txn, Txn::CloseSession { paths: None }] {
        let mut database = server.database.clone();
        let applied = database.apply(&server.header(), &txn);
        let deleted = applied.changes.iter().map(|change| (change.kind, &*change.path));
        let deleted: Vec<(ChangeKind, &str)> = deleted.collect();
        assert_eq!(deleted, [(ChangeKind::Deleted, "/a/e"), (ChangeKind::Deleted, "/f")]);
        assert_eq!(database.tree.ephemeral_count(), 0);
        assert!(database.sessions.is_empty());
        assert!(database.tree.get("/p").is_some());
        assert_eq!(database.tree.get("/a").expect("znode exists").pzxid, Zxid(5));
    }
    server.write(Request::CloseSession).expect("closeSession should succeed");
    assert_create(&server, "/late", EPHEMERAL, ErrorCode::SessionExpired);
}

#[test]
fn session_exists_after_create_session_is_applied() {
    let mut server = Server::new();
    server.session = SessionId(9);
    let created = server.write(Request::CreateSession { timeout_ms: 6000 });
    assert_eq!(created, Ok(Response::Empty));
    assert_eq!(server.database.sessions.get(&SessionId(9)), Some(&6000));
}

#[test]
fn misrouted_request_fails_with_unimplemented() {
    let server = Server::with(&[("/a", PERSISTENT)]);
    for request in [
        Request::Check(check("/a", -1)),
        Request::Ping,
        Request::Sync { path: "/a".into() },
        Request::Exists { path: "/a".into(), watch: true },
    ] {
        assert_eq!(server.prep(request), error(ErrorCode::Unimplemented));
    }
    let read = server.read(Request::Ping);
    assert_eq!(read, ReadOutcome { result: Err(ErrorCode::Unimplemented), watches: vec![] });
}

#[test]
fn validates_opcode_and_flags_of_container_and_ttl_creates() {
    let mut server = Server::new();
    let container = |flags| Request::CreateContainer(create("/c", flags));
    let ttl = |flags, ttl_ms| {
        Request::CreateTtl(CreateTtlRequest { create: create("/t", flags), ttl_ms })
    };
    for flags in [0, 1, 4] {
        let Txn::Create(made) = server.prep(container(flags)) else { panic!("{flags}") };
        assert_eq!((made.kind, made.ephemeral), (CreateKind::Container, false), "{flags}");
    }
    assert!(
        matches!(server.prep(container(2)), Txn::Create(made) if &*made.path == "/c0000000000")
    );
    assert_eq!(server.prep(container(5)), error(ErrorCode::BadArguments));
    let Txn::Create(made) = server.prep(ttl(6, 7)) else { panic!("expected a create") };
    assert_eq!((made.kind, &*made.path), (CreateKind::Ttl(7), "/t0000000000"));
    for (flags, ms) in [(5, 0), (5, -1), (5, 1 << 40), (0, -1), (0, 7), (1, -1), (4, -1)] {
        assert_eq!(server.prep(ttl(flags, ms)), error(ErrorCode::BadArguments), "{flags} {ms}");
    }
    let made = server.write(ttl(5, (1 << 40) - 1)).expect("maximum TTL is valid");
    assert!(matches!(made, Response::Create2 { stat, .. } if stat.ephemeral_owner == SessionId(0)));
    let multi = vec![
        MultiOp::CreateContainer(create("/m", CONTAINER)),
        MultiOp::CreateTtl(CreateTtlRequest {
            create: create("/m/t", PERSISTENT_WITH_TTL),
            ttl_ms: 9,
        }),
    ];
    let Ok(Response::Multi(results)) = server.write(Request::Multi(multi)) else { panic!() };
    assert!(results.iter().all(|result| matches!(result, MultiResult::Create2 { .. })));
    server.features.extended_types = false;
    for request in
        [ttl(5, 1), ttl(0, -1), container(6), Request::Create(create("/t", PERSISTENT_WITH_TTL))]
    {
        assert_eq!(server.prep(request), error(ErrorCode::Unimplemented));
    }
    assert!(matches!(server.prep(container(4)), Txn::Create(_)), "containers stay enabled");
}

#[test]
fn containers_and_ttl_znodes_are_reaped_while_childless() {
    let mut server = Server::with(&[("/p", PERSISTENT)]);
    server.write(Request::CreateContainer(create("/c", CONTAINER))).expect("create should succeed");
    let ttl = CreateTtlRequest { create: create("/t", PERSISTENT_WITH_TTL), ttl_ms: 9 };
    server.write(Request::CreateTtl(ttl)).expect("create should succeed");
    server.write(Request::Create(create("/c/x", PERSISTENT))).expect("create should succeed");
    server.session = SessionId(0);
    let reap = |path: &str| Request::DeleteContainer { path: path.into() };
    assert_eq!(server.prep(reap("/c")), error(ErrorCode::NotEmpty));
    assert_eq!(server.prep(reap("/p")), error(ErrorCode::BadVersion));
    assert_eq!(server.prep(reap("/x")), error(ErrorCode::NoNode));
    let reapable = |server: &Server, after: &str| {
        let found = server.database.tree.reapable_after(after).map(|(path, _)| path.to_string());
        found.collect::<Vec<_>>().join(" ")
    };
    let found = ["", "/c", "/d"].map(|after| reapable(&server, after));
    assert_eq!(found, ["/c /t", "/t", "/t"]);
    let txn = server.prep(reap("/t"));
    assert_eq!(txn, Txn::Delete { path: "/t".into(), container: true });
    let applied = server.database.apply(&server.header(), &txn);
    assert_eq!((applied.error, applied.changes[0].kind), (0, ChangeKind::Deleted));
    assert_eq!(reapable(&server, ""), "/c");
}
