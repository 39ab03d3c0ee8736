//! Recovers the code of a message from its text, for recordings and old scripts, which have only
//! the text.

use zablab_core::reason::Reason;

/// Returns the code of a message. If the message ends in a cause with a code, returns that.
pub(crate) fn stored_reason(message: &str) -> Option<Reason> {
    let (reason, values) = parse(message)?;
    if reason == Reason::LoginFailed {
        return Some(reason);
    }
    let cause = values.last().and_then(|cause| stored_reason(cause));
    Some(cause.unwrap_or(reason))
}

/// Returns the code and the values of a message, or `None` if it has no code.
pub(super) fn parse(message: &str) -> Option<(Reason, Vec<&str>)> {
    // `LoginFailed` quotes a client, so it precedes the others that start with a value.
    Reason::ALL.iter().find_map(|reason| Some((*reason, values_in(message, *reason)?)))
}

fn values_in(message: &str, reason: Reason) -> Option<Vec<&str>> {
    let mut parts = reason.template().split("{}");
    let mut rest = message.strip_prefix(parts.next()?)?;
    let mut values = Vec::new();
    for part in parts {
        let (value, after) = if part.is_empty() { (rest, "") } else { rest.split_once(part)? };
        values.push(value);
        rest = after;
    }
    if rest.is_empty() { Some(values) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_gives_back_its_code_and_values() {
        for reason in Reason::ALL {
            let message = reason.message(&[&"log.1", &7, &"x y"]).text;
            let values = ["log.1", "7", "x y"][..reason.template().matches("{}").count()].to_vec();
            assert_eq!(parse(&message), Some((*reason, values)));
        }
    }

    #[test]
    fn a_nested_cause_is_the_reason() {
        let failed = |cause: &str| stored_reason(&Reason::WriteFailed.message(&[&3, &cause]).text);
        assert_eq!(failed(&Reason::DiskFull.message(&[]).text), Some(Reason::DiskFull));
        assert_eq!(failed("permission denied"), Some(Reason::WriteFailed));
        assert_eq!(stored_reason("permission denied"), None);
    }

    #[test]
    fn text_from_a_client_does_not_change_the_reason() {
        for other in Reason::ALL {
            let text = other.message(&[&1, &2, &3]).text;
            let what = format!("scheme {text}");
            let message = Reason::LoginFailed.message(&[&what, &"127.0.0.1:9", &text]).text;
            assert_eq!(stored_reason(&message), Some(Reason::LoginFailed), "{message}");
        }
    }
}
