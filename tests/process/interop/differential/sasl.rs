//! Sends the same SASL DIGEST-MD5 tokens to both servers and compares the responses.

use std::fs;

use bytes::Bytes;
use md5::{Digest, Md5};
use zablab_core::txn::{Acl, Id};
use zablab_core::types::{Xid, Zxid};
use zablab_core::wire::client::{
    CreateMode, OpCode, ReplyHeader, Request, Response, decode_sasl_token,
};
use zablab_core::wire::jute::Writer;
use zablab_harness::TempDir;
use zablab_tests::workload::driver::Server;

use super::NO_CONTAINER_CLEANUP;
use super::pair::{Pair, create_request};
use super::sockets::ServerProcess;

const JAAS: &str = "Server {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n  \
    user_bob=\"bobsecret\" user_boss=\"bosssecret\";\n};\n";
/// The client that authenticates.
const CLIENT: usize = 1;
const CNONCE: &str = "OA6MHXh6VqTrRk";

/// The credentials for a login attempt, and an optional modification of its token.
struct LoginAttempt {
    user: &'static str,
    password: &'static str,
    /// The nonce count (`nc`).
    count: &'static str,
    change: fn(String) -> String,
}

/// The nonce count for the first use of a nonce.
const FIRST_NONCE_COUNT: &str = "00000001";

const fn claim(user: &'static str, password: &'static str) -> LoginAttempt {
    LoginAttempt { user, password, count: FIRST_NONCE_COUNT, change: |token| token }
}

const fn changed(change: fn(String) -> String) -> LoginAttempt {
    LoginAttempt { change, ..claim("bob", "bobsecret") }
}

#[test]
fn sasl_authentication_matches_zookeeper() {
    let folder = TempDir::new();
    let jaas = folder.path().join("jaas.conf");
    fs::write(&jaas, JAAS).expect("directory is writable");
    let login = format!("java.security.auth.login.config={}", jaas.display());
    let provider = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
    let boss = "superUser=boss";
    let mut pair = Pair::start(&[NO_CONTAINER_CLEANUP, &login, provider, boss], 2);

    let bobs = Acl { perms: 31, id: Id { scheme: "sasl".into(), id: "bob".into() } };
    for (at, right) in [claim("bob", "bobsecret"), claim("boss", "bosssecret")].iter().enumerate() {
        let [ours, theirs] = exchange(&mut pair, right);
        assert_eq!(ours, theirs, "{}", right.user);
        assert!(is_authenticated(&ours), "{ours:?}");
        let who = pair.ask(CLIENT, Request::WhoAmI).expect("whoami succeeds");
        let Response::Identities(who) = who else { panic!("{who:?}") };
        assert!(who.iter().any(|id| (&*id.scheme, &*id.user) == ("sasl", right.user)), "{who:?}");
        if at == 0 {
            let mut create = create_request("/bobs".into(), CreateMode::Persistent, "mine");
            create.acl = vec![bobs.clone()];
            pair.ask(CLIENT, Request::Create2(create)).expect("create succeeds");
        }
        let read = || Request::GetData { path: "/bobs".into(), watch: false };
        pair.ask(CLIENT, read()).expect("both users have access");
        assert_eq!(pair.ask(0, read()), Err(-102));
        pair.ask(CLIENT, Request::GetAcl { path: "/bobs".into() }).expect("both users have access");
        pair.connect(CLIENT);
    }
    // ACLs with unknown or malformed SASL principals.
    let ids = ["eve", "", "bob@realm", "a/b@c", "a/b/c", "a/b/c@d", "a@b@c", "a@b/c", "@", "/"];
    for id in ids {
        let mut create = create_request("/l-".into(), CreateMode::PersistentSequential, "");
        create.acl = vec![Acl { perms: 31, id: Id { scheme: "sasl".into(), id: id.into() } }];
        let _ = pair.ask(0, Request::Create2(create));
    }

    let wrong: [LoginAttempt; 11] = [
        claim("bob", "wrong"),
        claim("eve", "nobodys"),
        changed(|token| token.replace("nonce=\"", "nonce=\"x")),
        changed(|token| token.replace("zk-sasl-md5\",nonce", "elsewhere\",nonce")),
        changed(|token| token.replace("zookeeper/zk-sasl-md5", "imap/zk-sasl-md5")),
        changed(|token| token.replace("qop=auth", "qop=auth-conf")),
        changed(|token| token.replace("response=", "answer=")),
        changed(|token| token + ",authzid=\"boss\""),
        changed(|_| String::new()),
        changed(|_| String::from("nonsense")),
        LoginAttempt { count: "00000002", ..claim("bob", "bobsecret") },
    ];
    let mut differences = Vec::new();
    for (at, claim) in wrong.iter().enumerate() {
        let [ours, theirs] = exchange(&mut pair, claim);
        if ours != theirs || is_authenticated(&ours) {
            differences.push(format!("claim {at}:\n  ours {ours:?}\ntheirs {theirs:?}"));
        }
        pair.connect(CLIENT);
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));

    // ZooKeeper authenticates an unknown user with the password of the last known user.
    exchange(&mut pair, &claim("bob", "bobsecret"));
    pair.connect(CLIENT);
    let [ours, theirs] = exchange(&mut pair, &claim("eve", "bobsecret"));
    assert!(!is_authenticated(&ours) && is_authenticated(&theirs), "{ours:?}\n{theirs:?}");
    pair.connect(CLIENT);

    // ZooKeeper treats any first token as empty.
    let [ours, theirs] = pair.servers().map(|server| {
        send_token(server, b"username=\"bob\"");
        read_reply(server, "")
    });
    assert_eq!((ours.map(|heard| heard.err), theirs.map(|heard| heard.err)), (Some(-115), Some(0)));
}

/// A server's replies to the first and the second token.
type Exchange = (SaslReply, Option<SaslReply>);

/// Runs one SASL exchange with each server.
fn exchange(pair: &mut Pair, claim: &LoginAttempt) -> [Exchange; 2] {
    pair.servers().map(|server| {
        send_token(server, b"");
        let mut begun = read_reply(server, "").expect("reply to the first token");
        let challenge = begun.token.expect("reply has a challenge");
        let nonce = challenge.split('"').nth(3).expect("challenge has a nonce").to_owned();
        let token = format!(
            "charset=utf-8,username=\"{}\",realm=\"zk-sasl-md5\",nonce=\"{nonce}\",nc={},\
             cnonce=\"{CNONCE}\",digest-uri=\"zookeeper/zk-sasl-md5\",maxbuf=65536,response={},\
             qop=auth",
            claim.user,
            claim.count,
            response(claim, &nonce, "AUTHENTICATE")
        );
        send_token(server, (claim.change)(token).as_bytes());
        begun.token = Some(challenge.replace(&nonce, "N"));
        (begun, read_reply(server, &response(claim, &nonce, "")))
    })
}

fn is_authenticated((_, answer): &Exchange) -> bool {
    answer.as_ref().is_some_and(|heard| heard.err == 0 && heard.token.is_some())
}

/// A server's reply to a SASL token.
#[derive(Clone, PartialEq, Eq, Debug)]
struct SaslReply {
    zxid: Zxid,
    err: i32,
    token: Option<String>,
    closed: bool,
}

fn send_token(server: &mut ServerProcess, token: &[u8]) {
    let mut out = Writer::default();
    out.int(1);
    out.int(OpCode::Sasl.to_wire());
    out.buffer(Some(token));
    let body = out.finish();
    let mut frame = (body.len() as u32).to_be_bytes().to_vec();
    frame.extend_from_slice(&body);
    server.send(CLIENT, &frame.into());
}

/// Reads a SASL reply, if any, replacing the expected `rspauth` value with a placeholder.
fn read_reply(server: &mut ServerProcess, proof: &str) -> Option<SaslReply> {
    let frame = server.receive(CLIENT)?;
    let (header, body) = ReplyHeader::decode(frame).expect("a header");
    let token = (!body.is_empty()).then(|| token_of(&body)).flatten();
    let token = token.map(|token| token.replace(&format!("rspauth={proof}"), "proof"));
    let closed = header.err != 0 && server.receive(CLIENT).is_none();
    assert_eq!(header.xid, Xid(1));
    Some(SaslReply { zxid: header.zxid, err: header.err, token, closed })
}

fn token_of(body: &Bytes) -> Option<String> {
    let token = decode_sasl_token(body.clone()).expect("a token");
    (!token.is_empty()).then(|| String::from_utf8_lossy(&token).into_owned())
}

/// Computes the `response` directive, or the server's `rspauth` if `method` is empty (RFC 2831,
/// 2.1.2.1).
fn response(claim: &LoginAttempt, nonce: &str, method: &str) -> String {
    let secret = Md5::digest(format!("{}:zk-sasl-md5:{}", claim.user, claim.password));
    let mut a1 = secret.to_vec();
    a1.extend_from_slice(format!(":{nonce}:{CNONCE}").as_bytes());
    let (a1, a2) = (hex(&a1), hex(format!("{method}:zookeeper/zk-sasl-md5").as_bytes()));
    hex(format!("{a1}:{nonce}:{}:{CNONCE}:auth:{a2}", claim.count).as_bytes())
}

fn hex(bytes: &[u8]) -> String {
    Md5::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}
