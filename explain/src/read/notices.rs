//! Parses `notices.txt`, the table of the lines that are findings by themselves.
//!
//! A pattern's captures are the finding's arguments. The finding is about `{peer}`, or else about
//! the line's server. The pattern `at CLASS.METHOD` matches a stack frame of ZooKeeper.

use std::sync::LazyLock;

use crate::kinds::Topic;
use crate::notice::Notice;

fn parse(row: &'static str) -> Option<Notice> {
    if row.starts_with('#') {
        return None;
    }
    let (head, pattern) = row.split_once('|')?;

    let mut words = head.split_ascii_whitespace();
    let name = words.next()?;
    let Some(topic) = Topic::named(name) else { unreachable!("kinds.rs lacks the topic {name}") };
    let mut notice = Notice { pattern: pattern.trim(), ..Notice::new(topic) };
    for flag in words {
        match flag {
            "inside" => notice.is_inside = true,
            "shared" => notice.is_shared = true,
            "general" => notice.is_general = true,
            "fallback" => notice.is_fallback = true,
            "routine" => notice.is_routine = true,
            "joined" => notice.is_joined = true,
            "own" => notice.is_own = true,
            "quoted" => notice.is_quoted = true,
            _ => unreachable!("unknown flag in notices.txt: {flag}"),
        }
    }
    notice.is_fallback |= notice.is_quoted && !notice.is_general;
    Some(notice)
}

/// The rows for stack frames, and those for messages.
static TABLE: LazyLock<(Vec<Notice>, Vec<Notice>)> = LazyLock::new(|| {
    let rows = include_str!("notices.txt").split('\n').filter_map(parse);
    rows.partition(|notice| notice.pattern.starts_with("at "))
});

/// An error that matches no form. It captures the `hash` of the message.
pub(super) static UNRECOGNIZED: Notice =
    Notice { is_shared: true, ..Notice::new(Topic::Unrecognized) };

/// A warning or an exception that matches no form.
pub(super) static UNRECOGNIZED_WARNING: Notice =
    Notice { is_shared: true, ..Notice::new(Topic::UnrecognizedWarning) };

/// A warning of Zablab that begins with no fixed words, such as one about a setting.
pub(super) static OWN_WARNING: Notice =
    Notice { is_quoted: true, ..Notice::new(Topic::ServerMessageWarning) };

/// An error of Zablab that begins with no fixed words, such as the reason for its exit.
pub(super) static OWN_ERROR: Notice =
    Notice { is_quoted: true, ..Notice::new(Topic::ServerMessageError) };

/// Zablab's exit message, if the server had started.
pub(super) static OWN_EXIT: Notice =
    Notice { is_general: true, is_quoted: true, ..Notice::new(Topic::FatalErrorQuoted) };

pub(super) fn messages() -> &'static [Notice] {
    &TABLE.1
}

/// Returns the row for the qualified method name at the beginning of the text.
pub(super) fn for_frame(text: &str) -> Option<&'static Notice> {
    let method = text.strip_prefix("org.apache.zookeeper.")?.split('(').next()?;
    TABLE.0.iter().find(|notice| method.ends_with(&notice.pattern["at ".len()..]))
}
