//! The legacy spellings of script keywords and fault names.
//!
//! Parsers accept both spellings, and everything is written in the current one. Only the fuzzer's
//! JSON report keeps the legacy fault names, because they are its field names.

/// The legacy and current spelling of each renamed action, command, setting, step and function.
pub const KEYWORDS: &[(&str, &str)] = &[
    ("cut", "partition"),
    ("lose", "drop"),
    ("tear", "torn-write"),
    ("double", "duplicate-all"),
    ("lossy", "packet-loss"),
    ("copy-disk", "backup-disk"),
    ("oversleep", "pause-until-expired"),
    ("elect", "force-election"),
    ("trouble", "chaos"),
    ("calm", "stop-chaos"),
    ("expect-broken", "expect-violation"),
    ("chooser", "scheduler"),
    ("window", "commit-log-count"),
    ("give-up", "tcp-timeout"),
    ("history-part", "sync-chunk-size"),
    ("sync-time", "fsync-time"),
    ("sync-jitter", "fsync-jitter"),
    ("broken", "violated"),
    ("oks", "successes"),
    ("names", "child_names"),
];

/// The legacy and current name of each renamed fuzzer fault that is not in [`KEYWORDS`].
pub(crate) const FAULT_NAMES: &[(&str, &str)] = &[
    ("cut-one-way", "partition-one-way"),
    ("slow-way", "delay"),
    ("drop-client", "crash-client"),
    ("wipe-disk", "wipe"),
];

/// Returns the current spelling of a keyword.
pub fn current_keyword(word: &str) -> &str {
    KEYWORDS.iter().find(|(legacy, _)| *legacy == word).map_or(word, |(_, current)| current)
}

/// Returns the current name of a fuzzer fault, or else the current spelling of a keyword.
pub fn current_fault_name(name: &str) -> &str {
    let renamed = FAULT_NAMES.iter().find(|(legacy, _)| *legacy == name);
    renamed.map_or_else(|| current_keyword(name), |(_, current)| current)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formats::zlab::ExactStep;
    use crate::fuzz::{FaultSet, Kind};
    use crate::script::parsing::parse::parse_line;
    use crate::script::syntax::ast::Command;

    /// One line for each entry of [`KEYWORDS`], with `_` in place of the keyword.
    const EXAMPLES: [&str; KEYWORDS.len()] = [
        "_ 1 from 2,3",
        "_ 1->2 ACK",
        "_ 1",
        "_ 1->2",
        "_ 1->2 20",
        "_ 1",
        "_ c",
        "_",
        "_ seed 1 every 2s times 3",
        "_",
        "_ Z10",
        "given _ random",
        "given _ 3",
        "given _ 15s",
        "given _ 300",
        "given _ 5ms",
        "given _ 1ms",
        "expect _(Z10)",
        "expect _(c) == 1",
        "expect _(c) == \"a\"",
    ];

    fn command(line: &str) -> Command {
        parse_line(line).expect(line)
    }

    #[test]
    fn both_spellings_parse_to_the_same_command() {
        for ((legacy, current), example) in KEYWORDS.iter().zip(EXAMPLES) {
            let (legacy, current) = (example.replace('_', legacy), example.replace('_', current));
            let parsed = command(&legacy);
            assert_eq!(parsed, command(&current));
            assert_eq!(parsed.to_string(), current);
        }
    }

    #[test]
    fn both_spellings_parse_to_the_same_step() {
        for (legacy, current) in [("lose 3a.1", "drop 3a.1"), ("give-up 3a", "tcp-timeout 3a")] {
            let step = ExactStep::try_from(legacy.to_owned()).expect(legacy);
            assert_eq!(ExactStep::try_from(current.to_owned()), Ok(step));
            assert_eq!(String::from(step), current);
        }
    }

    #[test]
    fn both_names_select_the_same_fault() {
        for fault in Kind::faults() {
            for name in [fault.label(), current_fault_name(fault.label())] {
                assert_eq!(name.parse(), Ok(FaultSet::NONE.with(fault)), "{name}");
            }
        }
        for (legacy, _) in FAULT_NAMES {
            assert!(Kind::faults().any(|fault| fault.label() == *legacy), "{legacy}");
        }
    }

    #[test]
    fn scripts_accept_the_legacy_names_of_the_fuzzer() {
        assert_eq!(command("wipe-disk 1"), command("wipe 1"));
        assert_eq!(command("slow-way 1->2 1s"), command("delay 1->2 1s"));
        assert_eq!(command("allow wipe-disk 1"), command("allow wipe 1"));
    }

    #[test]
    fn client_names_are_not_respelled() {
        for line in ["cut: close", "drop: close", "reset cut drop"] {
            assert_eq!(command(line).to_string(), line);
        }
    }
}
