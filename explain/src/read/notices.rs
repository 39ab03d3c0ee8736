//! Parses `notices.txt`, the table of the lines that are findings by themselves.
//!
//! A pattern's captures are the finding's arguments. The finding is about `{peer}`, or else about
//! the line's server. The pattern `at CLASS.METHOD` matches a stack frame of ZooKeeper.

use std::sync::LazyLock;

use crate::notice::Notice;

fn parse(row: &'static str) -> Option<Notice> {
    if row.starts_with('#') {
        return None;
    }
    let (head, pattern) = row.split_once('|')?;

    let mut words = head.split_ascii_whitespace();
    let mut notice = Notice { topic: words.next()?, pattern: pattern.trim(), ..Notice::default() };
    for flag in words {
        match flag {
            "inside" => notice.is_inside = true,
            "shared" => notice.is_shared = true,
            "general" => notice.is_general = true,
            "fallback" => notice.is_fallback = true,
            "routine" => notice.is_routine = true,
            "joined" => notice.is_joined = true,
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

/// An error that matches no form. Its value is a hash of the message.
pub(super) static UNRECOGNIZED: LazyLock<Notice> =
    LazyLock::new(|| Notice { topic: "unrecognized", is_shared: true, ..Notice::default() });

/// A warning or an exception that matches no form.
pub(super) static UNRECOGNIZED_WARNING: LazyLock<Notice> =
    LazyLock::new(|| Notice { topic: "unrecognized.warning", ..*UNRECOGNIZED });

/// A warning of Zablab that begins with no fixed words, such as one about a setting.
pub(super) static OWN_WARNING: LazyLock<Notice> = LazyLock::new(|| Notice {
    topic: "server-message.warning",
    is_quoted: true,
    ..Notice::default()
});

/// An error of Zablab that begins with no fixed words, such as the reason for its exit.
pub(super) static OWN_ERROR: LazyLock<Notice> =
    LazyLock::new(|| Notice { topic: "server-message.error", ..*OWN_WARNING });

/// Zablab's exit message, if the server had started.
pub(super) static OWN_EXIT: LazyLock<Notice> =
    LazyLock::new(|| Notice { topic: "fatal-error.quoted", is_general: true, ..*OWN_WARNING });

pub(super) fn messages() -> &'static [Notice] {
    &TABLE.1
}

/// Returns the row for the qualified method name at the beginning of the text.
pub(super) fn for_frame(text: &str) -> Option<&'static Notice> {
    let method = text.strip_prefix("org.apache.zookeeper.")?.split('(').next()?;
    TABLE.0.iter().find(|notice| method.ends_with(&notice.pattern["at ".len()..]))
}
