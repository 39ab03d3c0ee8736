use proptest::prelude::*;

use super::*;
use crate::types::ServerId;

type Outcome = Result<Option<Bytes>, AuthError>;

const USER: &str = "z\"k\\愛";
const GREETING: InitialMessage = InitialMessage::Sid { sid: ServerId(2) };

fn users() -> SortedMap<String, Password> {
    [(USER.into(), Password::new("größe"))].into()
}

fn login(username: &str, password: &str) -> Login {
    Login { username: username.into(), password: Password::new(password) }
}

/// Delivers the in-flight bytes to `side` one at a time, and leaves its response in `wire`.
fn deliver(side: &mut impl Handshake, wire: &mut Vec<Bytes>) -> Outcome {
    let bytes = core::mem::take(wire).concat();
    bytes.into_iter().try_fold(None, |_, byte| side.on_bytes(Bytes::from(vec![byte]), wire))
}

/// Runs a full handshake and returns the outcomes for the server and the learner.
fn exchange(login: &Login, port: PortKind, is_required: bool) -> (Outcome, Outcome) {
    let (users, mut wire) = (users(), Vec::new());
    let initial_message = (port == PortKind::Election).then_some(GREETING);
    let mut learner = AuthLearner::begin(login, initial_message.as_ref(), "c".into(), &mut wire);
    let mut server = AuthServer::new(&users, is_required, port, "n".into());
    assert_eq!(deliver(&mut server, &mut wire), Ok(None));
    assert_eq!(server.on_timeout(), None, "a started handshake must be completed");
    assert_eq!(deliver(&mut learner, &mut wire), Ok(None));
    (deliver(&mut server, &mut wire), deliver(&mut learner, &mut wire))
}

#[test]
fn correct_password_is_accepted() {
    for (port, rest) in [(PortKind::Election, GREETING.encode()), (PortKind::Quorum, Bytes::new())]
    {
        let outcomes = exchange(&login(USER, "größe"), port, true);
        assert_eq!(outcomes, (Ok(Some(rest)), Ok(Some(Bytes::new()))));
    }
}

#[test]
fn rejects_bad_credentials_even_if_auth_is_optional() {
    for login in [login(USER, "wrong"), login("eve", "größe")] {
        for is_required in [true, false] {
            let outcomes = exchange(&login, PortKind::Quorum, is_required);
            assert_eq!(outcomes, (Err(SaslError::Refused.into()), Err(AuthError::Refused)));
        }
    }
}

#[test]
fn admits_unauthenticated_peer_only_if_auth_is_optional() {
    let (users, next) = (users(), Bytes::from_static(b"\0\0\0\x28"));
    let all = Bytes::from([GREETING.encode(), next.clone()].concat());
    let refused = Err(AuthPacketError::NoMagic.into());
    for (is_required, expected) in [(true, refused), (false, Ok(Some(all)))] {
        let mut server = AuthServer::new(&users, is_required, PortKind::Election, "n".into());
        let mut out = Vec::new();
        assert_eq!(server.on_bytes(GREETING.encode(), &mut out), Ok(None));
        assert_eq!(server.on_timeout(), (!is_required).then(|| GREETING.encode()));
        assert_eq!(server.on_bytes(next.clone(), &mut out), expected);
        assert!(out.is_empty());
    }
}

#[test]
fn learner_verifies_server_response() {
    let (users, login, mut wire) = (users(), login(USER, "größe"), Vec::new());
    let welcome = || vec![encode_auth_packet(AuthStatus::Success, format!("rspauth={:032}", 0))];
    let mut hasty = AuthLearner::begin(&login, None, "c".into(), &mut Vec::new());
    assert_eq!(deliver(&mut hasty, &mut welcome()), Err(AuthError::OutOfTurn));
    let mut learner = AuthLearner::begin(&login, None, "c".into(), &mut wire);
    let mut server = AuthServer::new(&users, true, PortKind::Quorum, "n".into());
    assert_eq!(deliver(&mut server, &mut wire), Ok(None));
    assert_eq!(deliver(&mut learner, &mut wire), Ok(None));
    let wrong = SaslError::Directive { directive: "rspauth" };
    assert_eq!(deliver(&mut learner, &mut welcome()), Err(wrong.into()));
}

#[test]
fn failed_login_reports_username() {
    let (users, login, mut wire) = (users(), login("eve\n", "größe"), Vec::new());
    let mut learner = AuthLearner::begin(&login, None, "c".into(), &mut wire);
    let mut server = AuthServer::new(&users, true, PortKind::Quorum, "n".into());
    assert_eq!(deliver(&mut server, &mut wire), Ok(None));
    assert_eq!(deliver(&mut learner, &mut wire), Ok(None));
    assert_eq!(deliver(&mut server, &mut wire), Err(SaslError::Refused.into()));
    assert_eq!(server.refused_user(), Some(r#"unknown user "eve\n""#));
}

#[test]
fn a_learner_refuses_a_challenge_that_requires_a_security_layer() {
    let login = login(USER, "größe");
    let mut learner = AuthLearner::begin(&login, None, "c".into(), &mut Vec::new());
    let challenge =
        "realm=zk-quorum-sasl-md5,nonce=n,charset=utf-8,algorithm=md5-sess,qop=auth-conf";
    let outcome = deliver(
        &mut learner,
        &mut vec![encode_auth_packet(AuthStatus::InProgress, challenge.into())],
    );
    assert_eq!(outcome, Err(SaslError::Directive { directive: "qop" }.into()));
}

#[test]
fn rejects_oversized_token_early() {
    let users = users();
    let mut server = AuthServer::new(&users, true, PortKind::Quorum, "n".into());
    let head = encode_auth_packet(AuthStatus::InProgress, "x".repeat(4097)).slice(..16);
    assert_eq!(
        server.on_bytes(head, &mut Vec::new()),
        Err(AuthPacketError::BadLength(4097).into())
    );
}

proptest! {
    #[test]
    fn random_bytes_never_authenticate(kept in 0..=32usize, noise: Vec<u8>) {
        let (users, login) = (users(), login(USER, "größe"));
        let begun = encode_auth_packet(AuthStatus::InProgress, String::new()).repeat(2);
        let bytes = Bytes::from([&begun[..kept], &noise].concat());
        let mut server = AuthServer::new(&users, true, PortKind::Quorum, "n".into());
        let mut learner = AuthLearner::begin(&login, None, "c".into(), &mut Vec::new());
        for side in [&mut server as &mut dyn Handshake, &mut learner] {
            prop_assert!(!matches!(side.on_bytes(bytes.clone(), &mut Vec::new()), Ok(Some(_))));
            prop_assert_eq!(side.on_timeout(), None);
        }
    }
}
