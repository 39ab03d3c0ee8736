//! Tests of ACLs: their validation, and the permission that each operation needs.

use super::*;

#[test]
fn validates_and_expands_acls() {
    let server = Server::new();
    let auth =
        [id("ip", "127.0.0.1"), id("digest", "bob:hash"), id("sasl", "eve"), id("super", "")];
    let fixed = |acl: Vec<Acl>, auth: &[Id]| {
        let request = Request::Create(CreateRequest { acl, ..create("/a", PERSISTENT) });
        match server.prep_as(&request, auth) {
            Txn::Create(create) => Ok(create.acl),
            Txn::Error(code) => Err(code),
            other => panic!("{other:?}"),
        }
    };
    let valid = [
        ("world", "anyone"),
        ("ip", "10.0.0.1"),
        ("ip", "10.0.0.0/8"),
        ("ip", "10.0.0.0/32"),
        ("ip", "::1/128"),
        ("digest", "bob:hash"),
        ("digest", ":hash"),
        ("sasl", "eve"),
        ("x509", "CN=eve"),
    ];
    for (scheme, name) in valid {
        let acl = vec![entry(scheme, name)];
        assert_eq!(fixed(acl.clone(), &[]), Ok(acl), "{scheme}:{name}");
    }
    let invalid = [
        ("world", "someone"),
        ("ip", ""),
        ("ip", "10.0.0"),
        ("ip", "10.0.0.0/33"),
        ("ip", "10.0.0.0/-1"),
        ("ip", "::1/129"),
        ("digest", "bob"),
        ("digest", "bob:"),
        ("digest", "a:b:c"),
        ("auth", ""),
        ("sasl", "a/b/c@REALM"),
        ("x509", "eve"),
        ("super", "x:y"),
        ("nonsense", "x"),
        ("", ""),
    ];
    for (scheme, name) in invalid {
        let both = vec![entry("world", "anyone"), entry(scheme, name)];
        assert_eq!(fixed(both, &[]), Err(INVALID_ACL), "{scheme}:{name}");
    }
    let twice = vec![entry("world", "anyone"), entry("world", "anyone")];
    assert_eq!(fixed(twice, &[]), Ok(vec![entry("world", "anyone")]));
    let mine = vec![entry("digest", "bob:hash"), entry("sasl", "eve")];
    assert_eq!(fixed(vec![entry("auth", "ignored")], &auth), Ok(mine));
    assert_eq!(
        fixed(vec![entry("auth", "")], &auth[..1]),
        Err(INVALID_ACL),
        "ip is not authenticated"
    );
    assert_eq!(fixed(vec![], &auth), Err(INVALID_ACL));
}

#[test]
fn set_acl_validates_in_zookeeper_order() {
    let mut server = Server::with(&[("/a", PERSISTENT)]);
    let set = |path: &str, acl: Vec<Acl>, version| {
        Request::SetAcl(SetAclRequest { path: path.into(), acl, version })
    };
    let read_only = || vec![Acl { perms: 17, ..entry("world", "anyone") }];
    for (path, acl, version, code) in [
        ("/a/", vec![], 7, ErrorCode::BadArguments),
        ("/nope", vec![], 7, ErrorCode::InvalidAcl),
        ("/nope", read_only(), 7, ErrorCode::NoNode),
        ("/a", read_only(), 1, ErrorCode::BadVersion),
    ] {
        assert_eq!(server.prep(set(path, acl, version)), error(code), "{path}");
    }
    for version in [0, -1] {
        let before = server.database.tree.get("/a").expect("znode exists").stat();
        let Ok(Response::Stat(stat)) = server.write(set("/a", read_only(), version)) else {
            panic!("expected success with a matching version");
        };
        assert_eq!(stat.aversion, before.aversion + 1);
        assert_eq!((stat.mzxid, stat.version, stat.pzxid), (Zxid(1), 0, Zxid(1)));
    }
    let read = server.read(Request::GetAcl { path: "/a".into() });
    assert!(matches!(read.result, Ok(Response::Acl { acl, .. }) if acl == read_only()));
    server.session = SessionId(2);
    assert_eq!(server.prep(set("/a/", vec![], 7)), error(ErrorCode::SessionExpired));
}

/// Creates a znode that grants `perms` to anyone and all permissions to bob.
fn create_with_perms(server: &mut Server, path: &str, perms: i32) {
    let acl = vec![Acl { perms, ..entry("world", "anyone") }, entry("digest", "bob:hash")];
    let request = Request::Create(CreateRequest { acl, ..create(path, PERSISTENT) });
    server.write(request).expect("create should succeed");
}

#[test]
fn every_operation_needs_its_permission() {
    const READ: i32 = 1;
    const WRITE: i32 = 2;
    const CREATE: i32 = 4;
    const DELETE: i32 = 8;
    const ADMIN: i32 = 16;
    let path = || Path::from("/g");
    let acl = vec![entry("world", "anyone")];
    let cases = [
        (READ, Request::GetData { path: path(), watch: true }),
        (READ, Request::Exists { path: path(), watch: true }),
        (READ, Request::GetChildren { path: path(), watch: true }),
        (READ, Request::GetChildren2 { path: path(), watch: true }),
        (READ, Request::GetAllChildrenNumber { path: path() }),
        (READ | ADMIN, Request::GetAcl { path: path() }),
        (WRITE, Request::SetData(set_data("/g", -1))),
        (ADMIN, Request::SetAcl(SetAclRequest { path: path(), acl, version: -1 })),
        (CREATE, Request::Create(create("/g/x", PERSISTENT))),
        (CREATE, Request::Create2(create("/g/x", PERSISTENT_SEQUENTIAL))),
        (CREATE, Request::CreateContainer(create("/g/x", CONTAINER))),
        (DELETE, Request::Delete(delete("/g/c", -1))),
    ];
    for perms in 0..32 {
        let mut server = Server::with(&[]);
        create_with_perms(&mut server, "/g", perms);
        let child = Request::Create(create("/g/c", PERSISTENT));
        let bob = [id("digest", "bob:hash")];
        let header = server.header();
        let txn = server.prep_as(&child, &bob);
        server.database.apply(&header, &txn);
        for (needed, request) in &cases {
            let code = |auth: &[Id]| match request.op().is_write() {
                true => match server.prep_as(request, auth) {
                    Txn::Error(code) => code,
                    _ => 0,
                },
                false => {
                    let ReadOutcome { result, watches } = server.read_as(request, auth);
                    assert!(result.is_ok() || watches.is_empty(), "{request:?} {perms}");
                    result.err().map_or(0, ErrorCode::to_wire)
                }
            };
            let expected = if perms & needed == 0 { NO_AUTH } else { 0 };
            assert_eq!(code(&[]), expected, "{request:?} {perms}");
            assert_eq!(code(&bob), 0, "{request:?} {perms}");
            assert_eq!(code(&[id("super", "")]), 0, "{request:?} {perms}");
        }
        let checked = server.prep(Request::Multi(vec![MultiOp::Check(check("/g", -1))]));
        let denied = checked == Txn::Multi(vec![Txn::Error(NO_AUTH)]);
        assert_eq!(denied, perms & READ == 0, "a check in a multi, {perms}");
    }
}

#[test]
fn checks_permissions_in_zookeeper_order() {
    let mut server = Server::with(&[]);
    create_with_perms(&mut server, "/g", 0);
    let no_acl =
        |path: &str| Request::Create(CreateRequest { acl: vec![], ..create(path, PERSISTENT) });
    let acl = || vec![entry("world", "anyone")];
    let set_acl = |path: &str, acl, version| {
        Request::SetAcl(SetAclRequest { path: path.into(), acl, version })
    };
    for (request, code) in [
        (no_acl("/g/x"), ErrorCode::InvalidAcl),
        (Request::Create(create("/g/", PERSISTENT)), ErrorCode::NoAuth),
        (Request::Create(create("/g/x/y", PERSISTENT)), ErrorCode::NoNode),
        (Request::Delete(delete("/g/nope", 9)), ErrorCode::NoAuth),
        (Request::SetData(set_data("/g", 9)), ErrorCode::NoAuth),
        (Request::SetData(set_data("/g/nope", 9)), ErrorCode::NoNode),
        (set_acl("/g", vec![], 9), ErrorCode::InvalidAcl),
        (set_acl("/g", acl(), 9), ErrorCode::NoAuth),
        (Request::SetData(set_data("/zookeeper/config", -1)), ErrorCode::NoAuth),
    ] {
        assert_eq!(server.prep(request.clone()), error(code), "{request:?}");
    }
    let read = server.read(Request::GetData { path: "/zookeeper/config".into(), watch: false });
    assert!(read.result.is_ok());
    server.features.skip_acl = true;
    assert!(matches!(server.prep(set_acl("/g", acl(), 0)), Txn::SetAcl { version: 1, .. }));
    assert!(server.read(Request::GetData { path: "/g".into(), watch: true }).result.is_ok());
}

#[test]
fn get_acl_masks_digest_without_admin_permission() {
    let mut server = Server::with(&[]);
    create_with_perms(&mut server, "/g", 1);
    let shown =
        |auth: &[Id]| match server.read_as(&Request::GetAcl { path: "/g".into() }, auth).result {
            Ok(Response::Acl { acl, .. }) => acl[1].id.id.clone(),
            other => panic!("{other:?}"),
        };
    assert_eq!(shown(&[]), "bob:x");
    assert_eq!(shown(&[id("digest", "bob:hash")]), "bob:hash");
    assert_eq!(shown(&[id("super", "")]), "bob:hash");
}
