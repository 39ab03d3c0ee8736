//! Hides the passwords in a command line, whether or not the line is valid.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::command::all;
use super::deprecated::current_name;
use super::pasted::is_data_next;
use super::words::split;
use crate::client::{acl_text, parse_acl};
use crate::config::DigestAlg;
use crate::request::passwords::{HIDDEN, hide_credentials, hide_in_acl, is_public_scheme};
use crate::text::pasted::normalize;

/// Returns a line with the same effect and [no password](crate::request::passwords). A line that
/// has none is not changed.
pub fn hide_passwords(line: &str, alg: DigestAlg) -> String {
    match split(line) {
        Ok(words) => match hide_in_words(&words, alg) {
            hidden if hidden == words => line.to_owned(),
            hidden => hidden.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" "),
        },
        // The open quote stays, so that the line fails in the same way.
        Err(_) => {
            let bare = line.replace(['"', '\''], "");
            match hide_passwords(&bare, alg) {
                hidden if hidden == bare => line.to_owned(),
                hidden => format!("{hidden} \""),
            }
        }
    }
}

fn hide_in_words(words: &[String], alg: DigestAlg) -> Vec<String> {
    let mut hidden = words.to_vec();
    let name = current_name(words.first().map_or("", String::as_str));
    let is_known = all().iter().any(|spec| spec.name == name);
    if (name == "addauth" || !is_known)
        && let Some(start) = credentials_start(words)
    {
        let mut credentials = hidden[start..].iter_mut();
        if let Some(first) = credentials.next() {
            *first = hide_credentials(&words[start - 1], first, alg);
        }
        credentials.for_each(|word| *word = HIDDEN.into());
    } else if matches!(name, "create" | "setAcl") || !is_known {
        for (at, word) in hidden.iter_mut().enumerate() {
            if !word.starts_with('/') && !is_data_next(&words[..at]) {
                *word = hide_in_acl_text(word, alg);
            }
        }
    }
    hidden
}

/// Returns the position of the credentials in an `addauth`, which may be misspelled.
fn credentials_start(words: &[String]) -> Option<usize> {
    let position =
        |name: &str| words.iter().position(|it| normalize(it).eq_ignore_ascii_case(name));
    let Some(command) = position("addauth") else { return Some(position("digest")? + 1) };
    let has_scheme = match &words[command + 1..] {
        [] => false,
        [only] => only == "digest" || is_public_scheme(only),
        [first, ..] => !first.contains(':'),
    };
    Some(command + 1 + usize::from(has_scheme))
}

fn hide_in_acl_text(text: &str, alg: DigestAlg) -> String {
    if let Some(acl) = parse_acl(text) {
        let mut hidden = acl.clone();
        hide_in_acl(&mut hidden, alg);
        return if hidden == acl { text.to_owned() } else { acl_text(&hidden) };
    }

    // A password can contain a comma, so the whole rest of an invalid ACL is hidden.
    let ends = ["auth:", "digest:"].map(|scheme| Some(text.find(scheme)? + scheme.len()));
    match ends.into_iter().flatten().min() {
        Some(end) => format!("{}{HIDDEN}", &text[..end]),
        None => text.to_owned(),
    }
}

/// Returns the form of a word that [`split`] accepts.
fn quote(word: &str) -> String {
    if split(word).is_ok_and(|words| words == [word]) {
        word.to_owned()
    } else if word.contains('"') {
        format!("'{word}'")
    } else {
        format!("\"{word}\"")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hide(line: &str) -> String {
        hide_passwords(line, DigestAlg::SHA1)
    }

    #[test]
    fn a_valid_line_keeps_its_other_words() {
        for (line, hidden) in [
            (
                "addauth digest bob:secret",
                "addauth digest bob:{hashed}fyVmFCwVbTJYrznoSu1koqYEYF0=",
            ),
            ("addauth bearer secret", "addauth bearer {hidden}"),
            ("create -e /a 'b c' auth:bob:secret:r", "create -e /a \"b c\" auth:{hidden}:r"),
            ("setAcl /a ip:::1:r,digest:bob:secret:r", "setAcl /a ip:::1:r,digest:bob:{hidden}:r"),
        ] {
            assert_eq!(hide(line), hidden);
        }
    }

    #[test]
    fn a_mistake_reveals_no_password() {
        for line in [
            "addauth digest secret",
            "addauth digest bob secret",
            "addauth digest bob：secret",
            "addauth digest 'bob:my secret'",
            "addauth digest \"bob:my secret",
            "addauth bob:secret",
            "addauth secret",
            "addAuth digest bob:secret",
            "adauth digest bob:secret",
            "zkCli.sh -server S1 addauth digest bob:secret",
            "setAcl /a auth:bob:secret",
            "setAcl /a digest:bob:my,secret:r",
            "setacl /a digest:bob:secret:r",
            "create /a x bob:secret:r",
        ] {
            let hidden = hide(line);
            assert!(!hidden.contains("secret"), "{hidden}");
            assert_eq!(hide(&hidden), hidden);
            assert_eq!(split(&hidden).is_ok(), split(line).is_ok(), "{hidden}");
        }
    }

    #[test]
    fn a_line_without_a_password_is_not_changed() {
        for line in [
            "",
            "addauth  digest",
            "addauth ensemble green",
            "set /a digest -v 1",
            "set /a auth:bob:data:r",
            "create  /a auth:bob:data:r 'auth::rc'",
            "create /a x digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=:rc",
            "setAcl /a world:anyone:x",
            "set /a \"x",
        ] {
            assert_eq!(hide(line), line);
        }
    }
}
