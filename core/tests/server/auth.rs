//! Authentication fails closed, and every failure is reported with the client and the reason.

use zablab_core::config::ServerConfig;
use zablab_core::reason::Reason;
use zablab_core::trace::Event;

use super::*;

/// The result of sending one frame to a server with verbose events disabled.
#[derive(PartialEq, Debug)]
struct Outcome {
    code: Option<i32>,
    is_closed: bool,
    reasons: Vec<String>,
}

fn send(server: &mut Server, chunk: Bytes) -> Outcome {
    let mut out = Output::new(false);
    server.endpoint.handle(server.now, Input::Bytes { conn: CLIENT, chunk }, &mut out);
    let reasons = out.events.iter().filter_map(|event| match event {
        Event::ClientRefused { why, .. } => Some(why.text.clone()),
        _ => None,
    });
    Outcome {
        code: replies(&out.effects, CLIENT).first().map(|frame| header(frame).err),
        is_closed: is_disconnected(&out.effects, CLIENT),
        reasons: reasons.collect(),
    }
}

fn accepted() -> Outcome {
    Outcome { code: Some(0), is_closed: false, reasons: Vec::new() }
}

fn refused(code: Option<i32>, what: &str, reason: &str) -> Outcome {
    let reasons = vec![format!("{what} from 127.0.0.1:40000 failed: {reason}")];
    Outcome { code, is_closed: true, reasons }
}

/// Returns a server with the given `zoo.cfg` lines, the SASL user bob, no nonce key, and a
/// connected client.
fn connected(lines: &str, subject: Option<&str>) -> Server {
    let text = format!("dataDir=/d\nclientPort=1\njava.security.auth.login.config=/j\n{lines}");
    let mut config = ServerConfig::parse(&text, None).expect("a valid configuration");
    let jaas = "Server { x.DigestLoginModule required user_bob=bobsecret; };";
    config.add_users(jaas).expect("a valid JAAS file");
    let mut server = Server::with_config(config.core);
    let (remote, subject) = (String::from("127.0.0.1:40000"), subject.map(String::from));
    server.handle_input(Input::ConnUp { conn: CLIENT, port: PortKind::Client, remote, subject });
    let written = server.bytes(CLIENT, connect_request(SessionId(0), None).encode());
    server.sync_disk(&written);
    server
}

fn addauth(scheme: &str, text: &'static str) -> Bytes {
    let request = AuthRequest { scheme: scheme.into(), auth: Some(text.into()) };
    encode_request(XID_AUTH, &Request::Auth(request))
}

#[test]
fn sasl_fails_without_a_nonce_key() {
    for key in [None, Some([0; 32])] {
        let mut server = connected("", None);
        if let Some(key) = key {
            server.endpoint.set_nonce_key(key);
        }
        let reason = "no nonce key is set; call Endpoint::set_nonce_key with random bytes";
        assert_eq!(send(&mut server, sasl_request(1, "")), refused(Some(-115), "SASL", reason));
    }
}

#[test]
fn a_failed_sasl_login_is_reported_even_if_the_client_may_stay() {
    let login = |lines, user| {
        let mut server = connected(lines, None);
        server.endpoint.set_nonce_key([7; 32]);
        assert_eq!(send(&mut server, sasl_request(1, "")), accepted());
        send(&mut server, sasl_request(2, &response("0").replace("bob", user)))
    };
    let reason = r#"incorrect username or password (unknown user "eve\n")"#;
    assert_eq!(login("", "eve\n"), refused(Some(-115), "SASL", reason));
    let reason = "incorrect username or password (user \"bob\"); \
                  the connection stays open without this identity";
    let expected = Outcome { is_closed: false, ..refused(Some(0), "SASL", reason) };
    assert_eq!(login("allowSaslFailedClients=true", "bob"), expected);
}

#[test]
fn no_request_type_is_served_before_authentication() {
    let lines = "sessionRequireClientSASLAuth=true\n\
                 enforce.auth.enabled=true\nenforce.auth.schemes=digest";
    let expected = refused(Some(-124), "request", "authentication with scheme sasl is required");
    for op in (-12..=110).filter(|op| ![100, 102].contains(op)) {
        let mut server = connected(lines, None);
        assert_eq!(send(&mut server, addauth("digest", "any:body")), accepted());
        let frame = [8, 1, op].map(i32::to_be_bytes).concat();
        assert_eq!(send(&mut server, frame.into()), expected, "opcode {op}");
    }
}

#[test]
fn addauth_reports_the_scheme_but_not_the_credentials() {
    for (scheme, reason) in [
        ("x509", r#"scheme "x509": the client presented no certificate"#),
        ("sasl", r#"scheme "sasl": this scheme needs a SASL exchange"#),
        ("super", r#"scheme "super": no such authentication provider"#),
        ("ensemble", r#"scheme "ensemble": no such authentication provider"#),
        ("a\nb", r#"scheme "a\nb": no such authentication provider"#),
    ] {
        let outcome = send(&mut connected("", None), addauth(scheme, "bob:secret"));
        assert_eq!(outcome, refused(Some(-115), "addauth", reason));
    }
}

#[test]
fn addauth_x509_succeeds_with_a_certificate_and_adds_no_identity() {
    let mut server = connected("", Some("CN=bob"));
    let whoami = |server: &mut Server| {
        replies(&server.bytes(CLIENT, encode_request(Xid(1), &Request::WhoAmI)), CLIENT)
    };
    let before = whoami(&mut server);
    assert_eq!(send(&mut server, addauth("x509", "CN=admin")), accepted());
    assert_eq!(whoami(&mut server), before);
}

#[test]
fn addauth_ensemble_closes_the_connection_for_another_name() {
    let provider = "authProvider.1=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider";
    assert_eq!(send(&mut connected(provider, None), addauth("ensemble", "green")), accepted());
    let mut server = connected(&format!("{provider}\nensembleAuthName=red, blue"), None);
    for name in ["red", "blue", ""] {
        assert_eq!(send(&mut server, addauth("ensemble", name)), accepted());
    }
    let expected = refused(None, "addauth", "ensemble \"green\" is not in ensembleAuthName");
    assert_eq!(send(&mut server, addauth("ensemble", "green")), expected);
}

#[test]
fn addauth_does_not_apply_to_a_read_that_arrived_before_it() {
    let mut server = connected("", None);
    let id = Id { scheme: "digest".into(), id: "bob:fyVmFCwVbTJYrznoSu1koqYEYF0=".into() };
    let acl = vec![Acl { perms: 31, id }];
    let write = Request::Create(CreateRequest { path: "/a".into(), data: None, acl, flags: 0 });
    let frames = [
        encode_request(Xid(1), &write),
        encode_request(Xid(2), &exists("/a")),
        addauth("digest", "bob:secret"),
        encode_request(Xid(3), &exists("/a")),
        addauth("digest", "eve:secret"),
    ];
    let written = server.bytes(CLIENT, frames.concat().into());
    let answers = replies(&server.sync_disk(&written), CLIENT);
    let codes: Vec<i32> = answers.iter().map(|frame| header(frame).err).collect();
    assert_eq!(codes, [0, ErrorCode::NoAuth.to_wire(), 0]);
}

#[test]
fn a_wrong_session_password_is_a_failed_login_and_other_refusals_are_not() {
    let refusals = |request: ConnectRequest| {
        let (mut server, mut out) = (Server::start(), Output::new(false));
        let remote = String::from("10.0.0.5:41234");
        server.handle_input(Input::ConnUp {
            conn: CLIENT,
            port: PortKind::Client,
            remote,
            subject: None,
        });
        let input = Input::Bytes { conn: CLIENT, chunk: request.encode() };
        server.endpoint.handle(server.now, input, &mut out);
        assert!(is_disconnected(&out.effects, CLIENT));
        match &out.events[..] {
            [Event::ClientRefused { conn: CLIENT, why }] => why.clone(),
            other => panic!("not one refusal: {other:?}"),
        }
    };
    let wrong = connect_request(SessionId(7), Some(Bytes::from_static(&[1; 16])));
    let why = refusals(wrong.clone());
    assert_eq!(why.text, "resuming session 0x7 from 10.0.0.5:41234 failed: wrong password");
    assert_eq!(why.reason, Some(Reason::LoginFailed));

    let reason = refusals(ConnectRequest { last_zxid_seen: Zxid(9), ..wrong }).reason;
    assert_eq!(reason, Some(Reason::ClientAhead));
}
