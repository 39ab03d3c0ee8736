//! The syntax of the actions that affect clients.

use std::fmt;

use super::rule::{Delayed, Fault, Rule, Trigger};
use crate::server::attach::pattern::{Pattern, parse_path};
use crate::server::attach::request::Operation;
use crate::server::attach::session::SessionSelector;

/// An action that affects clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientFault {
    /// Adds a rule, which injects a fault at a later request.
    Add(Rule),
    /// Closes a session's connection.
    Disconnect(SessionSelector),
    /// Ends a session.
    Expire(SessionSelector),
    /// Drops all traffic of a session without closing its connections, until `heal`.
    Isolate(SessionSelector),
    /// Removes the rules that have not fired.
    Clear,
    /// Adds a mark with this text to the recording.
    Mark(String),
    /// Lists the sessions.
    Sessions,
}

impl ClientFault {
    /// Parses an action. Returns `None` if it is not one that affects clients.
    pub fn parse(words: &[&str]) -> Option<Result<ClientFault, String>> {
        let (&name, arguments) = words.split_first()?;

        let rule = |fault, request: &[&str]| {
            let prefix = words[..words.len() - request.len()].join(" ");
            Ok(ClientFault::Add(Rule { fault, trigger: parse_trigger(&prefix, request)? }))
        };

        let on_session = |now: fn(_) -> ClientFault, later: fn(_) -> Fault| match arguments {
            ["owner", path, "at", request @ ..] if request.len() > 1 || is_on_session(request) => {
                rule(later(SessionSelector::Owner(parse_path(path)?)), request)
            }
            ["owner", path @ ..] if !path.is_empty() => {
                Ok(now(SessionSelector::Owner(parse_path(&path.join(" "))?)))
            }
            [session, "at", request @ ..] => rule(later(parse_session(session)?), request),
            [session] if *session != "owner" => parse_session(session).map(now),
            _ => Err(format!("expected `{name} SESSION_ID` or `{name} owner PATH`")),
        };

        let delay = |message, rest: &[&str]| {
            let prefix = words[..words.len() - rest.len()].join(" ");
            let mut requests = rest.splitn(2, |word| *word == "until");
            let trigger = parse_trigger(&prefix, requests.next().unwrap_or_default())?;
            let until = requests.next().map(|it| parse_trigger("until", it)).transpose()?;
            if until.as_ref().is_some_and(|it| it.pattern.operation.is_on_session()) {
                return Err("expected `until OPERATION PATH`, with an operation on a znode".into());
            }
            Ok(ClientFault::Add(Rule {
                fault: Fault::Delay(message, until.map(Box::new)),
                trigger,
            }))
        };

        Some(match (name, arguments) {
            ("delay-request", _) => delay(Delayed::Request, arguments),
            ("delay-reply", _) => delay(Delayed::Reply, arguments),
            ("delay-event", _) => parse_target(name, arguments)
                .and_then(|(session, request)| delay(Delayed::Notification(session), request)),
            ("lag", _) => parse_target(name, arguments)
                .and_then(|(session, request)| rule(Fault::Lag(session), request)),
            ("outage", ["at", request @ ..]) => rule(Fault::Outage, request),
            ("outage", _) => Err("expected `outage at OPERATION PATH`".to_owned()),
            ("lose-request", _) => rule(Fault::LoseRequest, arguments),
            ("lose-reply", _) => rule(Fault::LoseReply, arguments),
            ("kill" | "crash", ["leader", "at", request @ ..]) => rule(Fault::KillLeader, request),
            ("disconnect", _) => on_session(ClientFault::Disconnect, Fault::Disconnect),
            ("expire", _) => on_session(ClientFault::Expire, Fault::Expire),
            ("isolate", [first, ..]) if names_session(first) => {
                on_session(ClientFault::Isolate, Fault::Isolate)
            }
            ("mark", []) => Err("expected `mark TEXT`".to_owned()),
            ("mark", _) => Ok(ClientFault::Mark(arguments.join(" "))),
            ("clear", []) => Ok(ClientFault::Clear),
            ("sessions", []) => Ok(ClientFault::Sessions),
            ("clear" | "sessions", _) => Err(format!("`{name}` takes no arguments")),
            _ => return None,
        })
    }
}

/// Parses `SESSION at`, and also returns the words after it.
fn parse_target<'a>(
    name: &str,
    words: &'a [&'a str],
) -> Result<(SessionSelector, &'a [&'a str]), String> {
    match words {
        ["owner", path, "at", rest @ ..] => Ok((SessionSelector::Owner(parse_path(path)?), rest)),
        [session, "at", rest @ ..] => Ok((parse_session(session)?, rest)),
        _ => Err(format!("expected `{name} SESSION at OPERATION PATH`")),
    }
}

/// Returns whether a request ends with an operation that takes no path.
fn is_on_session(request: &[&str]) -> bool {
    let has_path = request.iter().any(|word| word.starts_with('/'));
    let operation = request.last().and_then(|word| Operation::parse(word).ok());
    !has_path && operation.is_some_and(Operation::is_on_session)
}

/// Parses `[SESSION] [NTH] OPERATION PATH`, which follows `prefix`. The path comes last because it
/// may contain spaces.
fn parse_trigger(prefix: &str, words: &[&str]) -> Result<Trigger, String> {
    let usage = || format!("expected `{prefix} OPERATION PATH`, such as `{prefix} create /lock`");
    let path_start = words.iter().position(|word| word.starts_with('/'));
    let (before, path) = if is_on_session(words) {
        (words, &["/"][..])
    } else {
        words.split_at(path_start.unwrap_or(words.len().saturating_sub(1)))
    };
    let (operation, options) = before.split_last().ok_or_else(usage)?;
    let pattern = Pattern::new(operation, &path.join(" "))?;
    if pattern.operation.is_on_session() && !is_on_session(words) {
        return Err(format!("`{operation}` takes no path"));
    }

    let (session, occurrence) = match options {
        [] => (None, None),
        [word] if ordinal_digits(word).is_some() => (None, Some(word)),
        [session] => (Some(session), None),
        [session, occurrence] => (Some(session), Some(occurrence)),
        _ => return Err(usage()),
    };
    Ok(Trigger {
        session: session.map(|word| parse_session(word)).transpose()?,
        occurrence: occurrence.map_or(Ok(1), |word| parse_occurrence(word))?,
        pattern,
    })
}

fn ordinal_digits(word: &str) -> Option<&str> {
    ["st", "nd", "rd", "th"].iter().find_map(|suffix| word.strip_suffix(suffix))
}

fn parse_occurrence(word: &str) -> Result<u32, String> {
    let number = ordinal_digits(word).and_then(|digits| digits.parse().ok());
    let number = number.filter(|number| *number > 0);
    number.ok_or_else(|| format!("invalid occurrence '{word}'; expected 1st, 2nd, 3rd and so on"))
}

/// Returns whether the first argument of `isolate` is a session, and not a server.
fn names_session(word: &str) -> bool {
    // Session ids contain a timestamp, so they are far larger than server ids.
    let is_id = |id: i64| word.starts_with("0x") || i32::try_from(id).is_err();
    match parse_session(word) {
        Ok(SessionSelector::Id(id)) => is_id(id),
        Ok(_) => true,
        Err(_) => word == "owner" || word.starts_with("0x"),
    }
}

/// Parses a session's name, or its id as servers print it or as client libraries return it.
fn parse_session(text: &str) -> Result<SessionSelector, String> {
    let id = match text.strip_prefix("0x") {
        Some(digits) => u64::from_str_radix(digits, 16).map(u64::cast_signed),
        None => text.parse(),
    };
    id.map(SessionSelector::Id).or_else(|_| text.parse().map(SessionSelector::Name)).map_err(|_| {
        format!("invalid session id '{text}'; expected a decimal or 0x number, or a name such as A")
    })
}

impl fmt::Display for ClientFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ClientFault::Add(rule) => write!(f, "{rule}"),
            ClientFault::Disconnect(session) => write!(f, "disconnect {session}"),
            ClientFault::Expire(session) => write!(f, "expire {session}"),
            ClientFault::Isolate(session) => write!(f, "isolate {session}"),
            ClientFault::Clear => f.write_str("clear"),
            ClientFault::Mark(text) => write!(f, "mark {text}"),
            ClientFault::Sessions => f.write_str("sessions"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Option<Result<String, String>> {
        let words: Vec<&str> = line.split_whitespace().collect();
        Some(ClientFault::parse(&words)?.map(|fault| fault.to_string()))
    }

    #[test]
    fn prints_the_canonical_form() {
        for (line, canonical) in [
            ("lose-request set /a b", "lose-request setData /a b"),
            ("lose-reply getacl /", "lose-reply getACL /"),
            ("disconnect 255", "disconnect 0xff"),
            ("expire -1", "expire 0xffffffffffffffff"),
            ("expire owner /a", "expire owner /a"),
            ("expire owner /a at b", "expire owner /a at b"),
            ("lose-reply Z 1st ls /*", "lose-reply Z getChildren /*"),
            ("lose-reply 12nd create /a /b", "lose-reply 12th create /a /b"),
            ("lose-request 255 22th get /", "lose-request 0xff 22nd getData /"),
            ("expire owner /a at AA 3rd set /b", "expire owner /a at AA 3rd setData /b"),
            ("isolate ZZ at AAA stat /b", "isolate ZZ at AAA exists /b"),
            ("isolate 72057594037927936", "isolate 0x100000000000000"),
            ("crash leader at set /a", "kill leader at setData /a"),
            ("outage at B set /a", "outage at B setData /a"),
            ("delay-request B set /a", "delay-request B setData /a"),
            ("delay-reply get /a until C 2nd sync /", "delay-reply getData /a until C 2nd sync /"),
            ("delay-event B at A set /a", "delay-event B at A setData /a"),
            ("lag owner /b at set /a", "lag owner /b at setData /a"),
            ("lose-request closesession", "lose-request closeSession"),
            ("lose-reply B 2nd reconnect", "lose-reply B 2nd reconnect"),
            ("expire owner /a at auth", "expire owner /a at auth"),
            ("delay-request setWatches until set /a", "delay-request setWatches until setData /a"),
            ("mark test  1", "mark test 1"),
            ("clear", "clear"),
        ] {
            assert_eq!(parse(line), Some(Ok(canonical.to_owned())));
            assert_eq!(parse(canonical), Some(Ok(canonical.to_owned())));
        }
        for line in ["kill 1", "kill leader", "isolate 1", "isolate leader", "isolate"] {
            assert_eq!(parse(line), None);
        }
    }

    #[test]
    fn errors_name_the_cause() {
        for (line, cause) in [
            ("lose-reply /a", "expected `lose-reply OPERATION PATH`"),
            ("lose-reply make /a", "unknown operation 'make'"),
            ("lose-request create a", "invalid path 'a'"),
            ("expire owner", "expected `expire SESSION_ID`"),
            ("expire 0xg", "invalid session id '0xg'"),
            ("disconnect owner /a/", "invalid path '/a/'"),
            ("lose-reply 0th create /a", "invalid occurrence '0th'"),
            ("lose-reply A 2 create /a", "invalid occurrence '2'"),
            ("lose-reply a create /a", "invalid session id 'a'"),
            ("expire A at", "expected `expire A at OPERATION PATH`"),
            ("delay-reply get /a until", "expected `until OPERATION PATH`"),
            ("delay-request until get /a", "expected `delay-request OPERATION PATH`"),
            ("lose-request auth /a", "`auth` takes no path"),
            ("delay-reply get /a until B auth", "expected `until OPERATION PATH`"),
            ("lag B", "expected `lag SESSION at OPERATION PATH`"),
            ("outage", "expected `outage at OPERATION PATH`"),
            ("mark", "expected `mark TEXT`"),
            ("clear all", "`clear` takes no arguments"),
        ] {
            let error = parse(line).expect("a client fault").expect_err(line);
            assert!(error.starts_with(cause), "{line}: {error}");
        }
    }
}
