//! Recovers the code of a message from its text, for released programs and for stored traces and
//! recordings, which have only the text.
//!
//! These methods are deprecated, so the build warns of any other use.

use alloc::vec::Vec;

use crate::reason::Reason;
use crate::trace::Event;

#[doc(hidden)]
impl Event {
    /// Returns whether this event reports a failed client login.
    #[deprecated = "use `Endpoint::refusal_reason`"]
    pub fn is_failed_login(&self) -> bool {
        matches!(self, Event::ClientRefused { .. }) && self.reason() == Some(Reason::LoginFailed)
    }

    /// Returns the code of the reason for a refusal or a halt, if it has one.
    #[deprecated = "use `Endpoint::refusal_reason` or `Endpoint::halt_reason`"]
    pub fn reason(&self) -> Option<Reason> {
        match self {
            Event::ClientRefused { why, .. } | Event::Halted { why } => Reason::of(why),
            _ => None,
        }
    }
}

#[doc(hidden)]
impl Reason {
    /// Returns the code and the values of a message, or `None` if it has no code.
    #[deprecated = "only for stored messages; get the code from the source of the message"]
    pub fn parse(message: &str) -> Option<(Reason, Vec<&str>)> {
        // `LoginFailed` quotes a client, so it precedes the others that start with a value.
        Reason::ALL.iter().find_map(|reason| Some((*reason, reason.values(message)?)))
    }

    /// Returns the code of a message. If the message ends in a cause with a code, returns that.
    #[deprecated = "only for stored messages; get the code from the source of the message"]
    pub fn of(message: &str) -> Option<Reason> {
        let (reason, values) = Reason::parse(message)?;
        if reason == Reason::LoginFailed {
            return Some(reason);
        }
        let cause = values.last().and_then(|cause| Reason::of(cause));
        Some(cause.unwrap_or(reason))
    }

    fn values(self, message: &str) -> Option<Vec<&str>> {
        let mut parts = self.template().split("{}");
        let mut rest = message.strip_prefix(parts.next()?)?;
        let mut values = Vec::new();
        for part in parts {
            let (value, after) = if part.is_empty() { (rest, "") } else { rest.split_once(part)? };
            values.push(value);
            rest = after;
        }
        if rest.is_empty() { Some(values) } else { None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_gives_back_its_code_and_values() {
        for reason in Reason::ALL {
            let message = reason.message(&[&"log.1", &7, &"x y"]);
            let values = ["log.1", "7", "x y"][..reason.template().matches("{}").count()].to_vec();
            assert_eq!(Reason::parse(&message), Some((*reason, values)));
        }
    }

    #[test]
    fn a_nested_cause_is_the_reason() {
        let failed = |cause: &str| Reason::of(&Reason::WriteFailed.message(&[&3, &cause]));
        assert_eq!(failed(&Reason::DiskFull.message(&[])), Some(Reason::DiskFull));
        assert_eq!(failed("permission denied"), Some(Reason::WriteFailed));
        assert_eq!(Reason::of("permission denied"), None);
    }

    #[test]
    fn text_from_a_client_does_not_change_the_reason() {
        for other in Reason::ALL {
            let text = other.message(&[&1, &2, &3]);
            let what = alloc::format!("scheme {text}");
            let message = Reason::LoginFailed.message(&[&what, &"127.0.0.1:9", &text]);
            assert_eq!(Reason::of(&message), Some(Reason::LoginFailed), "{message}");
        }
    }
}
