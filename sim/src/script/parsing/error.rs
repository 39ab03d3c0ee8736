//! The error type of the script parser.

/// A syntax error in a script or a single line.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("line {line}, column {column}: expected {}, found {found}", summarize(.expected))]
pub struct ParseError {
    /// The line number (1-based).
    pub line: u32,
    /// The column (1-based, in characters).
    pub column: u32,
    /// A description of the expected input.
    pub expected: String,
    /// A description of the input found instead.
    pub found: String,
}

impl ParseError {
    pub(crate) fn new(
        line: u32,
        column: u32,
        expected: impl Into<String>,
        found: impl Into<String>,
    ) -> ParseError {
        ParseError { line, column, expected: expected.into(), found: found.into() }
    }
}

/// Replaces the longest lists of keywords, which serve to suggest a correction, with their kind.
fn summarize(expected: &str) -> &str {
    let kinds = [
        ("one of given ", "a command"),
        ("one of servers ", "a setting name"),
        ("a recipe operation or ", "a client operation"),
        ("NOTIFICATION, * or ", "a message name, such as PROPOSAL, or *"),
    ];
    kinds.iter().find(|(list, _)| expected.starts_with(list)).map_or(expected, |(_, kind)| kind)
}
