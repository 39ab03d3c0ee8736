//! The answer to every key and `-D` option of ZooKeeper 3.9: served, harmless, ignored or refused.
//!
//! The rows are in [`rows`], and `docs/configuration.md` is made from them. Not here: what a served
//! key does; whoever knows that takes it from [`super::keys::Keys`].

mod rows;
#[cfg(test)]
mod tests;

use alloc::format;
use alloc::string::String;

/// What most of ZooKeeper's system properties begin with.
pub(super) const PREFIX: &str = "zookeeper.";
/// The key of the JAAS file.
pub(super) const JAAS_FILE: &str = "java.security.auth.login.config";

/// Keys that have one answer.
#[derive(Debug)]
pub(super) struct Row {
    /// With blanks between them. An end `.N` or `.*` stands for any end.
    keys: &'static str,
    pub(super) place: Place,
    pub(super) form: Form,
    pub(super) answer: Answer,
    /// What a served key means; of any other, what the server does instead.
    pub(super) text: &'static str,
}

/// Where ZooKeeper reads a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Place {
    /// In `zoo.cfg` alone, where a wrong value stops the start.
    File,
    /// There, or as `-Dzookeeper.KEY`: a system property, whose wrong values Java passes over.
    Both,
    /// As `-DKEY` alone.
    Bare,
}

/// What a value is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Form {
    /// Numbers, switches, addresses, known words: a `#` can only be meant to begin a comment.
    Word,
    /// A switch that protects: it is never taken for off if it may be meant to be on.
    Guard,
    /// A path, a name or a password, of which every character counts.
    Text,
}

/// What the server makes of a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Answer {
    /// It has its effect; with its default, for the manual.
    Served(&'static str),
    /// It tunes what this server does not have.
    Harmless,
    /// A warning, unless it has this value, which asks for what is done anyway.
    Ignored(&'static str),
    /// No start, unless it has this value: it asks for a protection that is not there.
    Refused(&'static str),
}

impl Row {
    fn keys(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.keys.split_whitespace()
    }

    /// The name of the system property for one of its keys, if ZooKeeper reads one.
    pub(super) fn option(&self, key: &str) -> Option<String> {
        match self.place {
            Place::File => None,
            Place::Both => Some(format!("{PREFIX}{key}")),
            Place::Bare => Some(String::from(key)),
        }
    }
}

fn all() -> impl Iterator<Item = &'static Row> {
    rows::SECTIONS.iter().flat_map(|(_, rows)| *rows)
}

/// What all keys of a family begin with, such as `server.` of `server.N`.
fn stem(known: &str) -> Option<&str> {
    known.strip_suffix(['N', '*']).filter(|stem| stem.ends_with('.'))
}

/// The row of a key, which is without [`PREFIX`].
pub(super) fn find(key: &str) -> Option<&'static Row> {
    let is_it = |known| stem(known).map_or(known == key, |stem| key.starts_with(stem));
    all().find(|row| row.keys().any(is_it))
}

/// The known key that an unknown one differs from only in letter case, signs or one letter.
pub(super) fn meant_by(key: &str) -> Option<&'static str> {
    let letters = |key: &str| {
        key.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_ascii_lowercase()
    };
    let given = letters(key);
    let given = given.strip_prefix("zookeeper").unwrap_or(&given);
    let known = all().flat_map(Row::keys);
    let near = known.filter_map(|known| {
        let slips = slips(given.as_bytes(), letters(stem(known).unwrap_or(known)).as_bytes())?;
        Some((slips, known))
    });
    near.min().map(|(_, known)| known)
}

/// 0 for equal words, 1 if one letter is wrong, missing, too many or swapped with the next.
fn slips(left: &[u8], right: &[u8]) -> Option<u8> {
    match (left, right) {
        ([], []) => Some(0),
        ([a, left @ ..], [b, right @ ..]) | ([left @ .., a], [right @ .., b]) if a == b => {
            slips(left, right)
        }
        ([] | [_], [] | [_]) => Some(1),
        ([a, b], [c, d]) if (a, b) == (d, c) => Some(1),
        _ => None,
    }
}
