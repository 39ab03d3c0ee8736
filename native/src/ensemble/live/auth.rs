//! Decides who may use the control routes.
//!
//! The token keeps out other users of the machine. The `Host` check prevents DNS rebinding, and the
//! `Origin` check rejects requests from other web pages.

use std::fmt;
use std::fs::File;
use std::hint::black_box;
use std::io::Read;

use axum::http::header::{AUTHORIZATION, HOST, ORIGIN};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName};

use crate::common::failure::Failure;

/// The operating system's source of random bytes.
const RANDOM_DEVICE: &str = "/dev/urandom";
const LOOPBACK_HOSTS: [&str; 3] = ["127.0.0.1", "localhost", "[::1]"];
const DEFAULT_HTTP_PORT: u16 = 80;

/// A random 128-bit secret, as 32 hexadecimal digits.
#[derive(Clone)]
pub struct Token(String);

impl Token {
    /// Generates a token.
    pub fn generate() -> Result<Token, Failure> {
        let mut bytes = [0; 16];
        let read = File::open(RANDOM_DEVICE).and_then(|mut file| file.read_exact(&mut bytes));
        read.map_err(|error| Failure::general(format!("cannot read {RANDOM_DEVICE}: {error}")))?;
        Ok(Token(format!("{:032x}", u128::from_be_bytes(bytes))))
    }

    /// Compares `candidate` with the token, in a time that does not depend on where they differ.
    pub fn matches(&self, candidate: &str) -> bool {
        let pairs = self.0.bytes().zip(candidate.bytes());
        let difference = pairs.fold(0, |difference, (a, b)| black_box(difference | (a ^ b)));
        candidate.len() == self.0.len() && difference == 0
    }
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Checks a request to the control routes that `zablab COMMAND` serves on `port`.
///
/// # Errors
/// Returns the reason for rejecting the request.
pub fn check(head: &Parts, port: u16, token: &Token, command: &str) -> Result<(), String> {
    let host = single_header(&head.headers, HOST).filter(|host| {
        is_loopback(host, port) && head.uri.authority().is_none_or(|it| it.as_str() == *host)
    });
    let Some(host) = host else {
        return Err(format!("invalid Host header: expected 127.0.0.1:{port} or localhost:{port}"));
    };
    let origin = single_header(&head.headers, ORIGIN).and_then(|it| it.strip_prefix("http://"));
    if head.headers.contains_key(ORIGIN) && !origin.is_some_and(|it| it.eq_ignore_ascii_case(host))
    {
        return Err("invalid Origin header: requests from other pages are not allowed".into());
    }
    match single_header(&head.headers, AUTHORIZATION).and_then(|value| value.split_once(' ')) {
        Some((scheme, sent)) if scheme.eq_ignore_ascii_case("bearer") && token.matches(sent) => {
            Ok(())
        }
        _ => Err(format!(
            "missing or invalid token: use the address that `zablab {command}` printed"
        )),
    }
}

/// Returns the value of a header that occurs exactly once.
fn single_header(headers: &HeaderMap, name: HeaderName) -> Option<&str> {
    let mut values = headers.get_all(name).iter();
    let value = values.next()?;
    if values.next().is_some() {
        return None;
    }
    value.to_str().ok()
}

fn is_loopback(host: &str, port: u16) -> bool {
    let name = match host.strip_suffix(&format!(":{port}")) {
        Some(name) => name,
        None if port == DEFAULT_HTTP_PORT => host,
        None => return false,
    };
    LOOPBACK_HOSTS.iter().any(|known| name.eq_ignore_ascii_case(known))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_whole_token_matches() {
        let token = Token::generate().expect("random bytes");
        let text = token.to_string();
        assert_eq!(text.len(), 32);
        assert!(token.matches(&text));
        let other = Token::generate().expect("random bytes").to_string();
        for wrong in ["", &text[..31], &format!("{text}0"), &other] {
            assert!(!token.matches(wrong), "{wrong}");
        }
    }

    #[test]
    fn the_host_needs_the_port_unless_it_is_the_default() {
        for (host, port) in [("127.0.0.1:8080", 8080), ("LocalHost:8080", 8080), ("[::1]", 80)] {
            assert!(is_loopback(host, port), "{host}");
        }
        for host in ["localhost", "localhost:80", "a.localhost:8080", "a@localhost:8080", ""] {
            assert!(!is_loopback(host, 8080), "{host}");
        }
    }
}
