//! The server side of SASL DIGEST-MD5: challenge, response and `rspauth`.
//!
//! Only authentication is supported (`qop=auth`), without integrity or confidentiality protection,
//! and each challenge can be answered once. The challenge is byte-identical to Java's. Source: RFC
//! 2831; Java's `DigestMD5Server` with ZooKeeper's `SaslServerCallbackHandler`.

mod client;
mod directives;

pub use client::Response;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use md5::{Digest, Md5};

use self::directives::Directives;
use crate::config::Password;
use crate::sorted::SortedMap;

/// The realm and digest URI that ZooKeeper uses on the client port.
const CLIENT_SERVICE: Service = Service { realm: "zk-sasl-md5", uri: "zookeeper/zk-sasl-md5" };

/// The maximum number of peer-supplied characters quoted in a log message.
const QUOTED_CHARS_MAX: usize = 64;

/// The service that a digest is bound to. A digest for one service is invalid for any other.
#[derive(Clone, Copy, Debug)]
pub struct Service {
    /// The realm.
    pub realm: &'static str,
    /// The client's `digest-uri`.
    pub uri: &'static str,
}

/// The reason that a SASL token was rejected.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum SaslError {
    /// The server has no SASL users configured.
    #[error("this server has no SASL users")]
    Disabled,
    /// The driver has not supplied a nonce key, so a challenge would be predictable.
    #[error("no nonce key is set; call Endpoint::set_nonce_key with random bytes")]
    NoNonceKey,
    /// The exchange does not begin with an empty token.
    #[error("the initial SASL token must be empty")]
    InitialResponse,
    /// The token is not a list of directives.
    #[error("malformed DIGEST-MD5 response")]
    Syntax,
    /// A directive is missing, duplicated or has an invalid value.
    #[error("{directive} is missing or invalid in the DIGEST-MD5 response")]
    Directive {
        /// The directive.
        directive: &'static str,
    },
    /// The user is unknown or the password is wrong.
    #[error("incorrect username or password")]
    Refused,
    /// The exchange has already finished.
    #[error("the SASL exchange is already complete")]
    Over,
}

/// The server-side state of a SASL exchange.
#[derive(Clone, PartialEq, Eq, Debug, Hash, Default)]
pub enum Exchange {
    /// No token has been received yet.
    #[default]
    New,
    /// The challenge was sent.
    Challenged {
        /// The server's nonce.
        nonce: String,
    },
    /// The exchange has finished and accepts no more tokens.
    Over,
}

/// The result of processing one client token.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The server's token.
    pub token: String,
    /// The authenticated user name, once the exchange has succeeded.
    pub user: Option<String>,
}

impl Exchange {
    /// Processes the client's next token. `nonce` must return an unpredictable value.
    ///
    /// # Errors
    /// Returns the reason that authentication failed, which ends the exchange.
    pub(crate) fn evaluate(
        &mut self,
        users: &SortedMap<String, Password>,
        token: &[u8],
        nonce: impl FnOnce() -> String,
    ) -> Result<Step, SaslError> {
        self.evaluate_for(&CLIENT_SERVICE, users, token, nonce)
    }

    /// Processes the client's next token for the given service.
    ///
    /// # Errors
    /// See [`Exchange::evaluate`].
    pub(crate) fn evaluate_for(
        &mut self,
        service: &Service,
        users: &SortedMap<String, Password>,
        token: &[u8],
        nonce: impl FnOnce() -> String,
    ) -> Result<Step, SaslError> {
        match core::mem::replace(self, Exchange::Over) {
            Exchange::New if !token.is_empty() => Err(SaslError::InitialResponse),
            Exchange::New => {
                let realm = service.realm;
                let nonce = nonce();
                let token =
                    format!("realm=\"{realm}\",nonce=\"{nonce}\",charset=utf-8,algorithm=md5-sess");
                *self = Exchange::Challenged { nonce };
                Ok(Step { token, user: None })
            }
            Exchange::Challenged { nonce } => verify_response(service, users, &nonce, token),
            Exchange::Over => Err(SaslError::Over),
        }
    }
}

/// Derives a nonce from a secret key and a counter value, which must not be reused.
pub(crate) fn derive_nonce(secret: &[u8; 32], number: u64) -> String {
    STANDARD
        .encode(sha1::Sha1::new_with_prefix(secret).chain_update(number.to_be_bytes()).finalize())
}

/// Quotes a peer's text for a log message: escaped, and truncated if it is long.
pub(crate) fn quote(text: &str) -> String {
    let shown: String = text.chars().take(QUOTED_CHARS_MAX).collect();
    let ellipsis = if shown.len() < text.len() { "..." } else { "" };
    format!("\"{}\"{ellipsis}", shown.escape_debug())
}

/// Describes the user named in a response, for the log message about a failed login.
pub(crate) fn describe_user(users: &SortedMap<String, Password>, token: &[u8]) -> Option<String> {
    let directives = Directives::parse(token).ok()?;
    let name = String::from_utf8_lossy(directives.get("username")?);
    let kind = if users.contains_key(&*name) { "user" } else { "unknown user" };
    Some(format!("{kind} {}", quote(&name)))
}

/// Returns whether Java's `KerberosName` accepts the name: `name[/instance]@realm`, or any text
/// without `@`. ZooKeeper requires this of every client's SASL identity.
pub(super) fn is_principal(name: &str) -> bool {
    name.split_once('@')
        .is_none_or(|(name, realm)| name.matches('/').count() <= 1 && !realm.contains(['/', '@']))
}

fn verify_response(
    service: &Service,
    users: &SortedMap<String, Password>,
    nonce: &str,
    token: &[u8],
) -> Result<Step, SaslError> {
    let directives = Directives::parse(token)?;
    directives.check_optional("charset", |charset| charset == "utf-8")?;
    directives.check("realm", |realm| realm == service.realm)?;
    directives.check("nonce", |echoed| echoed == nonce)?;
    directives.check("nc", |count| count == "00000001")?; // each challenge is answered once
    // Java's SASL server reads the nonce count from this directive.
    directives.check_optional("nonce-count", |count| i32::from_str_radix(count, 16) == Ok(1))?;
    directives.check_optional("qop", |qop| qop == "auth")?;
    directives.check_optional("maxbuf", |size| size.parse::<i32>().is_ok())?;
    directives.check("digest-uri", |uri| uri.eq_ignore_ascii_case(service.uri))?;

    // As in Java, the name is UTF-8 whether or not the response has a charset directive.
    let username = directives.text("username")?;
    let is_client = service.uri == CLIENT_SERVICE.uri;
    directives.check("username", |name| !name.is_empty() && (!is_client || is_principal(name)))?;
    directives.check_optional("authzid", |authzid| authzid == username)?;

    let proof = DigestInput {
        username,
        realm: service.realm,
        password: users.get(username).ok_or(SaslError::Refused)?.reveal(),
        nonce,
        cnonce: directives.required("cnonce")?,
        uri: directives.required("digest-uri")?,
        authzid: directives.get("authzid"),
    };
    if !constant_time_eq(
        directives.required("response")?,
        proof.response("AUTHENTICATE").as_bytes(),
    ) {
        return Err(SaslError::Refused);
    }
    Ok(Step { token: format!("rspauth={}", proof.response("")), user: Some(username.into()) })
}

/// The inputs to the digest, which both sides know.
struct DigestInput<'a> {
    username: &'a str,
    realm: &'a str,
    password: &'a str,
    nonce: &'a str,
    cnonce: &'a [u8],
    uri: &'a [u8],
    authzid: Option<&'a [u8]>,
}

impl DigestInput<'_> {
    /// Computes the `response` directive, or `rspauth` if `method` is empty (RFC 2831, sections
    /// 2.1.2.1 and 2.1.3).
    fn response(&self, method: &str) -> String {
        let secret = [self.username, self.realm, self.password].map(encode_credential).join(&b':');
        let mut a1 = Vec::from(&Md5::digest(secret)[..]);
        for part in [Some(self.nonce.as_bytes()), Some(self.cnonce), self.authzid] {
            let Some(part) = part else { continue };
            a1.push(b':');
            a1.extend_from_slice(part);
        }
        let a1 = md5_hex(&a1);
        let a2 = md5_hex(&join(&[method.as_bytes(), self.uri]));
        let nonce = self.nonce.as_bytes();
        md5_hex(&join(&[a1.as_bytes(), nonce, b"00000001", self.cnonce, b"auth", a2.as_bytes()]))
    }
}

fn join(parts: &[&[u8]]) -> Vec<u8> {
    parts.join(&b':')
}

fn md5_hex(bytes: &[u8]) -> String {
    let mut text = String::new();
    for byte in Md5::digest(bytes) {
        write!(text, "{byte:02x}").expect("writing to a String cannot fail");
    }
    text
}

/// Encodes a name or password for hashing: ISO 8859-1 if possible, otherwise UTF-8.
fn encode_credential(text: &str) -> Vec<u8> {
    let latin: Option<Vec<u8>> = text.chars().map(|letter| u8::try_from(letter).ok()).collect();
    latin.unwrap_or_else(|| Vec::from(text))
}

/// Compares two byte strings in constant time.
pub(super) fn constant_time_eq(one: &[u8], other: &[u8]) -> bool {
    one.len() == other.len() && one.iter().zip(other).fold(0, |sum, (a, b)| sum | (a ^ b)) == 0
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const REALM: &str = CLIENT_SERVICE.realm;
    const URI: &str = CLIENT_SERVICE.uri;
    const NONCE: &str = "OA6MG9tEQGm2hh";

    fn users() -> SortedMap<String, Password> {
        let users = [("bob", "bobsecret"), ("jürgen", "größe"), ("愛", "密碼")];
        users.into_iter().map(|(user, secret)| (user.into(), Password::new(secret))).collect()
    }

    fn challenged() -> Exchange {
        let mut exchange = Exchange::default();
        let step = exchange.evaluate(&users(), b"", || NONCE.into()).expect("challenge");
        let expected = "realm=\"zk-sasl-md5\",nonce=\"OA6MG9tEQGm2hh\",charset=utf-8,\
                        algorithm=md5-sess";
        assert_eq!(step, Step { token: expected.into(), user: None });
        exchange
    }

    fn digest_input<'a>(username: &'a str, password: &'a str) -> DigestInput<'a> {
        let (cnonce, uri) = (&b"OA6MHXh6VqTrRk"[..], URI.as_bytes());
        let authzid = None;
        DigestInput { username, realm: REALM, password, nonce: NONCE, cnonce, uri, authzid }
    }

    fn token(proof: &DigestInput<'_>) -> String {
        format!(
            "charset=utf-8,username=\"{}\",realm=\"zk-sasl-md5\",nonce=\"{NONCE}\",nc=00000001,\
             cnonce=\"OA6MHXh6VqTrRk\",digest-uri=\"{URI}\",maxbuf=65536,response={},qop=auth",
            proof.username,
            proof.response("AUTHENTICATE")
        )
    }

    /// The two examples of RFC 2831, section 4.
    #[test]
    fn digests_match_rfc_examples() {
        let imap = DigestInput {
            username: "chris",
            realm: "elwood.innosoft.com",
            password: "secret",
            nonce: NONCE,
            cnonce: b"OA6MHXh6VqTrRk",
            uri: b"imap/elwood.innosoft.com",
            authzid: None,
        };
        assert_eq!(imap.response("AUTHENTICATE"), "d388dad90d4bbd760a152321f2143af7");
        assert_eq!(imap.response(""), "ea40f60335c427b5527b84dbabcdfffd");
        let uri = b"acap/elwood.innosoft.com";
        let acap = DigestInput { nonce: "OA9BSXrbuRhWay", cnonce: b"OA9BSuZWMSpW8m", uri, ..imap };
        assert_eq!(acap.response("AUTHENTICATE"), "6084c6db3fede7352c551284490fd0fc");
        assert_eq!(acap.response(""), "2f0b3d7c3c2e486600ef710726aa2eae");
    }

    #[test]
    fn accepts_correct_password() {
        for (username, password) in [("bob", "bobsecret"), ("jürgen", "größe"), ("愛", "密碼")]
        {
            let proof = digest_input(username, password);
            let mut exchange = challenged();
            let step = exchange.evaluate(&users(), token(&proof).as_bytes(), String::new);
            let expected = format!("rspauth={}", proof.response(""));
            assert_eq!(step, Ok(Step { token: expected, user: Some(username.into()) }));
            assert_eq!(exchange.evaluate(&users(), b"", String::new), Err(SaslError::Over));
        }
    }

    #[test]
    fn rejects_invalid_responses() {
        let refuse = |token: &str| {
            let mut exchange = challenged();
            let error = exchange.evaluate(&users(), token.as_bytes(), String::new);
            assert_eq!(
                exchange.evaluate(&users(), b"", String::new),
                Err(SaslError::Over),
                "{token}"
            );
            error.expect_err(token)
        };
        let good = token(&digest_input("bob", "bobsecret"));
        assert_eq!(refuse(&token(&digest_input("bob", "wrong"))), SaslError::Refused);
        assert_eq!(refuse(&token(&digest_input("eve", "bobsecret"))), SaslError::Refused);
        for (from, to, directive) in [
            ("nc=00000001", "nc=00000002", "nc"),
            (NONCE, "another", "nonce"),
            ("realm=\"zk-sasl-md5\"", "realm=\"other\"", "realm"),
            ("zookeeper/", "imap/", "digest-uri"),
            ("qop=auth", "qop=auth-int", "qop"),
            ("qop=auth", "authzid=eve", "authzid"),
            ("charset=utf-8", "charset=utf-7", "charset"),
            ("response=", "answer=", "response"),
            ("cnonce=", "mynonce=", "cnonce"),
            ("qop=auth", "QOP=auth-conf", "qop"),
            ("qop=auth", "AuthzId=eve", "authzid"),
            ("qop=auth", "nonce-count=2", "nonce-count"),
            ("maxbuf=65536", "maxbuf=many", "maxbuf"),
            ("\"bob\"", "\"a@b@c\"", "username"),
        ] {
            assert_eq!(refuse(&good.replace(from, to)), SaslError::Directive { directive }, "{to}");
        }
        for broken in ["username=\"bob", "username", "=x", "a=1,a=2", "a=\"1\"b", "\u{0}"] {
            assert_eq!(refuse(broken), SaslError::Syntax, "{broken:?}");
        }
        for more in [",USERNAME=\"eve\"", ",a b=1", ",a,b=1", ",a=", ",a=1 2", "\u{c}b"] {
            let token = good.replace(",qop=auth", ",qop=\"auth\"") + more;
            assert_eq!(refuse(&token), SaslError::Syntax, "{more:?}");
        }
        assert_eq!(refuse(""), SaslError::Directive { directive: "realm" });
        let mut eager = Exchange::default();
        let first = eager.evaluate(&users(), good.as_bytes(), String::new);
        assert_eq!(first, Err(SaslError::InitialResponse));
    }

    #[test]
    fn omitting_the_charset_does_not_change_the_password() {
        let users = [(String::from("bob"), Password::new("secret-€"))].into();
        let login = |password| {
            let token = token(&digest_input("bob", password)).replace("charset=utf-8,", "");
            challenged().evaluate(&users, token.as_bytes(), String::new).map(|step| step.user)
        };
        assert_eq!(login(""), Err(SaslError::Refused));
        assert_eq!(login("secret-?"), Err(SaslError::Refused));
        assert_eq!(login("secret-€"), Ok(Some("bob".into())));
    }

    #[test]
    fn an_empty_user_name_is_refused_even_if_it_is_defined() {
        let users = [(String::new(), Password::new("secret"))].into();
        let error = challenged().evaluate(
            &users,
            token(&digest_input("", "secret")).as_bytes(),
            String::new,
        );
        assert_eq!(error, Err(SaslError::Directive { directive: "username" }));
    }

    #[test]
    fn a_user_name_in_latin_1_is_refused() {
        let token = encode_credential(
            &token(&digest_input("jürgen", "größe")).replace("charset=utf-8,", ""),
        );
        let error = challenged().evaluate(&users(), &token, String::new);
        assert_eq!(error, Err(SaslError::Directive { directive: "username" }));
    }

    #[test]
    fn directive_names_ignore_case_and_empty_list_elements_are_skipped() {
        let token =
            token(&digest_input("bob", "bobsecret")).replace(",username=", ", ,\r\n UserName = ");
        let step = challenged().evaluate(&users(), token.as_bytes(), String::new);
        assert_eq!(step.map(|step| step.user), Ok(Some("bob".into())));
    }

    #[test]
    fn user_names_are_escaped_and_truncated_for_the_log() {
        let describe =
            |name: &str| describe_user(&users(), token(&digest_input(name, "")).as_bytes());
        assert_eq!(describe("bob").as_deref(), Some("user \"bob\""));
        assert_eq!(describe("a\n\u{1b}").as_deref(), Some(r#"unknown user "a\n\u{1b}""#));
        assert_eq!(quote(&"x".repeat(65)), format!("\"{}\"...", "x".repeat(64)));
    }

    #[test]
    fn nonces_differ_by_secret_and_number() {
        let nonce = derive_nonce(&[0; 32], 1);
        assert_eq!(nonce.len(), 28);
        assert!(nonce != derive_nonce(&[0; 32], 2) && nonce != derive_nonce(&[1; 32], 1));
    }

    proptest! {
        #[test]
        fn arbitrary_tokens_do_not_panic(token in proptest::collection::vec(any::<u8>(), 0..80)) {
            let _ = challenged().evaluate(&users(), &token, String::new);
        }

        #[test]
        fn arbitrary_directives_do_not_panic(
            token in "([a-z-]{1,8}=(\"?[a-z\\\\,]{0,8}\"?)[, ]{0,2}){0,6}",
        ) {
            let _ = Directives::parse(token.as_bytes());
        }
    }
}
