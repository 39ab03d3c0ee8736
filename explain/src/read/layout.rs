//! Reads the parts of a line around the message: prefixes, the time, the level and the thread.

use std::borrow::Cow;

use crate::event::Sid;
use crate::time::{DAY_MS, UNKNOWN_YEAR, days};

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

pub(super) fn is_level(word: &[u8]) -> bool {
    matches!(word, b"INFO" | b"WARN" | b"WARNING" | b"ERROR" | b"FATAL" | b"DEBUG" | b"TRACE")
}

/// Returns the offset of the first level, such as `INFO`.
pub(super) fn find_level(line: &str) -> Option<usize> {
    let mut at = 0;
    for word in line.as_bytes().split(|byte| !byte.is_ascii_uppercase()) {
        if word.len() >= 4 && is_level(word) {
            return Some(at);
        }
        at += word.len() + 1;
    }
    None
}

/// Removes the quote marks of mail, the bold marks of Markdown, and the escapes of JSON and HTML.
pub(super) fn unquote(line: &str) -> Cow<'_, str> {
    let line = line.trim_start_matches(['>', ' ', '\t']);

    // Asterisks also mask parts of an address.
    if line.contains('*')
        && !line.contains("***")
        && !line.contains(".**")
        && !line.starts_with('{')
    {
        return line.replace("**", "").into();
    }

    if !line.starts_with('{') && !line.contains('&') {
        return line.into();
    }
    let line =
        line.strip_prefix("{\"log\":\"").map_or(line, |it| it.split("\\n\",").next().unwrap_or(it));
    let escapes = [("\\n", " "), ("\\t", " "), ("\\u0009", " "), ("\\u003e", ">"), ("&gt;", ">")];
    escapes.iter().fold(line.to_owned(), |line, (from, to)| line.replace(from, to)).into()
}

/// Splits off the name with which Compose, kubectl, grep or journald marks a line's source.
pub(super) fn split_source(line: &str) -> (&str, &str) {
    let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
    let is_name = first.starts_with(char::is_alphabetic) && !is_level(first.as_bytes());

    // Docker Compose writes `NAME | `.
    if is_name && let Some(rest) = rest.trim_ascii_start().strip_prefix('|') {
        return (first, rest);
    }

    // kubectl writes `[pod/NAME/CONTAINER] `.
    if first.starts_with("[pod/") {
        return (first, rest);
    }

    // grep writes `FILE:`.
    if let Some((file, _)) = first.split_once(':')
        && (file.ends_with(".log") || file.ends_with(".out"))
    {
        return (file, &line[file.len() + 1..]);
    }

    journald_source(line, first).unwrap_or(("", line))
}

/// `Dec 29 08:00:00 host unit[pid]: …`. The journal's time stays if the line has none of its own.
fn journald_source<'a>(line: &'a str, first: &str) -> Option<(&'a str, &'a str)> {
    let is_iso = first.as_bytes().get(10) == Some(&b'T');
    let time_words = if MONTHS.contains(&first) {
        3
    } else if is_iso {
        1
    } else {
        return None;
    };

    let mut words = line.split_ascii_whitespace().skip(time_words);
    let host = words.next()?;
    let unit = words.next()?;
    let is_prefix = unit.ends_with(':') && !host.ends_with(':') && !is_level(host.as_bytes());
    if !is_prefix || (is_iso && !unit.ends_with("]:")) {
        return None;
    }

    let rest = line.split_once(unit)?.1;
    Some((host, if find_level(rest).is_some() && time(rest).is_none() { line } else { rest }))
}

/// Returns a stack frame from its method on. A time or a mark may precede it.
pub(super) fn stack_frame(line: &str) -> Option<&str> {
    let line =
        line.trim_start_matches(|c: char| !c.is_ascii_alphabetic() || matches!(c, 'T' | 'Z'));
    line.strip_prefix("at ").filter(|it| it.split(' ').next().is_some_and(|it| it.contains('.')))
}

pub(super) fn is_exception(line: &str) -> bool {
    line.match_indices('E').any(|(at, _)| {
        let (before, name) = line.split_at(at);
        let after = name.strip_prefix("Exception").or(name.strip_prefix("Error"));
        after.is_some_and(|it| it.is_empty() || it.starts_with(':'))
            && before.ends_with(|c: char| c.is_ascii_alphabetic() || c == '.')
    })
}

pub(super) fn is_from_server(line: &str) -> bool {
    ["[myid", "zookeeper.server", "ServerCnxn", "QuorumPeer", "LearnerHandler"]
        .iter()
        .any(|sign| line.contains(sign))
}

/// Whether the text before a level ends like Zablab's header: a time in UTC, with microseconds.
pub(super) fn is_zablab_header(before_level: &str) -> bool {
    const SHAPE: &[u8] = b"T00:00:00.000000Z";
    let bytes = before_level.trim_ascii_end().as_bytes();
    bytes.len().checked_sub(SHAPE.len()).is_some_and(|at| has_shape(&bytes[at..], SHAPE))
}

/// Restores the lines of a stack trace whose line breaks were lost.
pub(super) fn split_trace(mut rest: &str) -> impl Iterator<Item = &str> {
    // The fields of a JSON object may follow its stack trace.
    let is_flat = rest.len() > 200
        && !rest.starts_with('{')
        && rest.match_indices('j').any(|(at, _)| rest[at..].starts_with("java:"));

    std::iter::from_fn(move || {
        let end = if is_flat { next_trace_line(rest) } else { None };
        let (line, after) = rest.split_at(end.unwrap_or(rest.len()));
        rest = after.trim_ascii_start();
        if line.is_empty() { None } else { Some(line.trim_ascii_end()) }
    })
}

/// Returns the offset of the space before the next frame or cause of a flattened stack trace.
fn next_trace_line(text: &str) -> Option<usize> {
    const STARTS: [&str; 5] = ["at org.", "at java", "at sun.", "at io.", "Caused by: "];
    let mut spaces = text.match_indices([' ', '\t']).map(|(at, _)| at);
    spaces.find(|at| STARTS.iter().any(|start| text[at + 1..].starts_with(start)))
}

/// Whether a comment may introduce another server's log, as "On the leader:" does.
pub(super) fn is_heading(line: &str) -> bool {
    const WORDS: [&str; 16] = [
        "log",
        "server",
        "node",
        "host",
        "leader",
        "follower",
        "other",
        "zk",
        "zoo",
        "pod",
        "==>",
        "master",
        "日志",
        "节点",
        "服务器",
        "台",
    ];
    const CODE: [&str; 7] =
        ["exception", "error:", "apache", "java", "myid=", ":participant", "(n."];
    let line = line.to_ascii_lowercase();
    !CODE.iter().any(|it| line.contains(it)) && WORDS.iter().any(|it| line.contains(it))
}

/// In a shape, `0` is any digit and `?` any byte.
fn has_shape(bytes: &[u8], shape: &[u8]) -> bool {
    let fits = |(byte, wanted): (&u8, &u8)| match wanted {
        b'0' => byte.is_ascii_digit(),
        _ => wanted == byte || *wanted == b'?',
    };
    bytes.len() >= shape.len() && bytes.iter().zip(shape).all(fits)
}

/// Returns the offset of a further entry in a line whose line breaks were lost.
pub(super) fn next_entry(line: &str, level: Option<usize>) -> Option<usize> {
    // The time may follow the level.
    let from = level.filter(|at| *at > 12).unwrap_or(100);
    let commas = line.get(from..)?.match_indices(',').filter_map(|(at, _)| at.checked_sub(19));
    let mut starts = commas.map(|at| from + at);
    starts.find(|at| has_shape(&line.as_bytes()[*at..], b"0000-00-00?00:00:00,000"))
}

/// Returns the first time in milliseconds since the year 0, or since midnight if it has no date.
pub(super) fn time(header: &str) -> Option<i64> {
    let bytes = header.as_bytes();
    let mut starts = header.match_indices(':').filter_map(|(at, _)| at.checked_sub(2));
    let at = starts.find(|at| has_shape(&bytes[*at..], b"00:00:00"))?;
    let number = |at: usize, len: usize| header.get(at..at + len)?.trim().parse::<i64>().ok();
    let seconds = (number(at, 2)? * 60 + number(at + 3, 2)?) * 60 + number(at + 6, 2)?;
    let has_ms = [b",000", b".000", b":000"].iter().any(|it| has_shape(&bytes[at + 8..], *it));
    let ms = if has_ms { number(at + 9, 3)? } else { 0 };

    let iso = || {
        let at = at.checked_sub(11).filter(|at| has_shape(&bytes[*at..], b"0000?00?00"))?;
        days(number(at, 4)? as i16, number(at + 5, 2)? as i8, number(at + 8, 2)? as i8)
    };
    let syslog = || {
        let name = header.get(at.checked_sub(7)?..at - 4)?;
        let (month, _) = (1..).zip(MONTHS).find(|it| it.1 == name)?;
        days(UNKNOWN_YEAR, month, number(at - 3, 2)? as i8)
    };

    Some(iso().or_else(syslog).unwrap_or(0) * DAY_MS + seconds * 1000 + ms)
}

/// Returns the id from `[myid:1]` or from the name of the thread.
pub(super) fn own_id(text: &str) -> Option<Sid> {
    text.bytes().enumerate().filter(|it| matches!(it.1, b':' | b'=')).find_map(|(at, _)| {
        let before = &text[..at];
        let after = &text[at + 1..];
        let digits = leading_digits(after);
        // A client puts its server's address there.
        if after[digits.len()..].starts_with('.') {
            return None;
        }
        let id = digits.parse().ok()?;
        // A standalone server names its threads with 0.
        let threads = ["SyncThread", "CommitProcessor", "ProcessThread(sid"];
        let is_thread = || id != 0 && threads.iter().any(|it| before.ends_with(it));
        if before.ends_with("[myid") || is_thread() { Some(id) } else { None }
    })
}

/// Returns the port in a thread name such as `LearnerHandler-/10.0.0.1:41604`.
pub(super) fn handler(text: &str) -> Option<u16> {
    let name = text.split_once("LearnerHandler-")?.1.split([' ', '@']).next()?;
    name.rsplit(':').find_map(|part| leading_digits(part).parse().ok())
}

fn leading_digits(text: &str) -> &str {
    &text[..text.bytes().take_while(u8::is_ascii_digit).count()]
}
