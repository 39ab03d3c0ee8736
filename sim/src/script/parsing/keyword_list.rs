//! The lists of keywords that are too long for an error message.
//!
//! The public field `ParseError::expected` has such a list in full, and the message its summary.

/// The kind of the keywords in a list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum KeywordList {
    Commands,
    Settings,
    ClientOperations,
    Messages,
}

impl KeywordList {
    pub(super) fn summary(self) -> &'static str {
        match self {
            KeywordList::Commands => "a command",
            KeywordList::Settings => "a setting name",
            KeywordList::ClientOperations => "a client operation",
            KeywordList::Messages => "a message name, such as PROPOSAL, or *",
        }
    }

    pub(super) fn in_full(self, words: &str) -> String {
        match self {
            KeywordList::Commands => {
                format!("one of {words}, or the name of a client or Paxos process and \":\"")
            }
            KeywordList::Settings => format!("one of {words}"),
            KeywordList::ClientOperations => format!("a recipe operation or one of {words}"),
            KeywordList::Messages => words.replacen(' ', ", * or one of ", 1),
        }
    }
}

/// Returns the summary of a full list, and any other description unchanged. It matches on text,
/// because `ParseError` is released and cannot get a field for the kind.
pub(super) fn summarize(expected: &str) -> &str {
    let beginnings = [
        ("one of given ", KeywordList::Commands),
        ("one of servers ", KeywordList::Settings),
        ("a recipe operation or ", KeywordList::ClientOperations),
        ("NOTIFICATION, * or ", KeywordList::Messages),
    ];
    let found = beginnings.iter().find(|(beginning, _)| expected.starts_with(beginning));
    found.map_or(expected, |(_, list)| list.summary())
}

#[cfg(test)]
mod tests {
    use crate::script::HEADER;
    use crate::script::parsing::parse::parse;

    #[test]
    fn the_field_has_the_keywords_and_the_message_their_kind() {
        for (line, keyword, kind) in [
            ("crush 1", " crash ", "a command"),
            ("given sead 1", " seed ", "a setting name"),
            ("c1: make /a", " create ", "a client operation"),
            ("hold 1->2 PROPOSE", " PROPOSAL ", "a message name"),
        ] {
            let error = parse(&format!("{HEADER}\n{line}")).expect_err(line);
            assert!(error.expected.contains(keyword), "{error:?}");
            assert!(error.to_string().contains(&format!("expected {kind},")), "{error}");
        }
    }
}
