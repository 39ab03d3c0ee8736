//! Reads the messages in stored trace events, and restores their released wordings.
//!
//! Messages have had three wordings: the first, the second (release c064ce7c) and the current one.
//! The hashes of runs before protocol revision 3 cover the first, and old scripts may quote the
//! first or the second. A message is restored in two steps:
//!
//! 1. If it has a code, its second wording is rebuilt from that code and its values, so the
//!    current wording does not matter. Any other message is assumed to be unchanged since then.
//! 2. A table of replacements turns the second wording into the first.

mod codes;
mod template;
mod wordings;

use zablab_core::trace::{Event, Phase, Role, RoleExitReason};

use crate::simulation::trace::EventKind;
pub(crate) use codes::stored_reason;

/// Converts an event to the form in which revisions 1 and 2 hash it. Returns whether the result is
/// exact, which means that it does not depend on the current wording.
pub(crate) fn restore_event(event: &mut EventKind) -> bool {
    restore_disk_timeout(event);

    let mut is_exact = true;
    event.replace_messages(|message| {
        let second = second_wording(&message.text);
        is_exact &= second.is_exact;
        first_wording(&second.text)
    });
    is_exact
}

/// Returns the ways in which an old script may quote a message: its first and second wording.
pub(crate) fn quotations(message: &str) -> [String; 2] {
    let second = second_wording(message).text;
    [first_wording(&second), second]
}

/// Old runs blamed a peer for a timeout before the broadcast phase, even if the server's own disk
/// had caused it.
fn restore_disk_timeout(event: &mut EventKind) {
    if let EventKind::Core(Event::DiskTimedOut { role, phase, .. }) = *event
        && phase != Phase::Broadcast
    {
        let why = match role {
            Role::Leading => RoleExitReason::NoQuorumInTime,
            _ => RoleExitReason::LeaderSilent,
        };
        *event = EventKind::Core(Event::RoleLeft { role, why });
    }
}

/// A message in its second wording.
struct SecondWording {
    text: String,
    /// False if the message contains a phrase without a code, which may have been reworded.
    is_exact: bool,
}

fn second_wording(message: &str) -> SecondWording {
    if let Some((reason, values)) = codes::parse(message) {
        // A value may be a nested message.
        let values: Vec<SecondWording> = values.into_iter().map(second_wording).collect();
        let texts: Vec<&str> = values.iter().map(|value| value.text.as_str()).collect();
        return SecondWording {
            text: template::fill(wordings::second_template(reason), &texts),
            is_exact: values.iter().all(|value| value.is_exact),
        };
    }

    // A single word is a value, such as a zxid or a file name.
    SecondWording { text: message.to_owned(), is_exact: !message.contains(' ') }
}

fn first_wording(second_wording: &str) -> String {
    let mut text = second_wording.to_owned();
    for (second, first) in wordings::REWORDED {
        template::replace_all(&mut text, second, first);
    }
    text
}

#[cfg(test)]
mod tests {
    use zablab_core::reason::{Diagnostic, Reason};

    use super::*;

    #[test]
    fn nested_errors_are_restored() {
        let later = "no valid snapshot found; cannot load the newest, snapshot.1: \
                     invalid snapshot entry at byte 9: unexpected null value at byte 4";
        let first = "no snapshot is whole; the newest, snapshot.1: item at byte 9: null at byte 4";
        assert_eq!(quotations(later), [first, later]);
    }

    #[test]
    fn a_message_is_exact_only_if_every_phrase_has_a_code() {
        let restore = |cause: Diagnostic| {
            let why = Reason::WriteFailed.caused_by(&3, &cause);
            let mut event = EventKind::Stopped { why, exit_code: None };
            (restore_event(&mut event), event.messages()[0].text.clone())
        };
        let first = "write 3 failed and is not tried again: transaction 1 does not come after 2";
        assert_eq!(restore(Reason::OutOfOrder.message(&[&1, &2])), (true, first.into()));
        assert!(!restore("permission denied".into()).0);
    }
}
