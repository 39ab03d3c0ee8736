//! The errors of the script parser.
//!
//! The editor's diagnostics, suggestions and completions match on a [`SyntaxError`]. Public
//! functions return it as a [`ParseError`], which has only descriptions.

use zablab_core::text::pasted;

use crate::script::vocabulary::ValueType;
use crate::script::{LINE_LEN_MAX, LINES_MAX};

/// A syntax error in a script or a single line.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("line {line}, column {column}: expected {expected}, found {found}")]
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

impl From<SyntaxError> for ParseError {
    fn from(SyntaxError { line, column, expected, found }: SyntaxError) -> ParseError {
        ParseError { line, column, expected: expected.to_string(), found: found.to_string() }
    }
}

/// A syntax error. Its position is that of a [`ParseError`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SyntaxError {
    pub(crate) line: u32,
    pub(crate) column: u32,
    /// Boxed, because every function of the parser returns this error.
    pub(crate) expected: Box<Expected>,
    pub(crate) found: Found,
}

impl SyntaxError {
    pub(crate) fn new(
        line: u32,
        column: u32,
        expected: impl Into<Expected>,
        found: Found,
    ) -> SyntaxError {
        SyntaxError { line, column, expected: Box::new(expected.into()), found }
    }
}

/// The input that the parser expected. A list of `words` is separated by spaces.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum Expected {
    #[error("a supported version, \"zablab script 1\" or \"zablab script 2\"")]
    Header,
    #[error("at most {LINES_MAX} lines")]
    FewerLines,
    #[error("at most {LINE_LEN_MAX} characters in a line")]
    ShorterLine,
    #[error("given lines before all others")]
    GivenFirst,
    #[error("a tick of at least 1ms")]
    LongerTick,

    #[error("a word, a number, a string, a path or an operator")]
    AnyToken,
    /// A certain keyword or punctuation mark.
    #[error("\"{0}\"")]
    Literal(String),
    #[error("a closing quote")]
    ClosingQuote,
    #[error("the end of the line")]
    EndOfLine,

    #[error("{what} from {min} to {max}")]
    Number { what: String, min: i128, max: i128 },
    #[error("a duration up to one hour, such as 10ms or 5s")]
    Duration,
    #[error("a duration above zero")]
    PositiveDuration,
    #[error("a size up to 1TB, such as 500MB")]
    Size,
    #[error("a speed above zero and up to 1TB/s, such as 100Mbit/s or 50MB/s")]
    Speed,
    /// The two readings of an ambiguous size or speed.
    #[error("{bytes} for bytes or {bits} for bits")]
    BitsOrBytes { bytes: String, bits: String },
    #[error("a zxid, such as 1:9")]
    Zxid,
    #[error("a string in quotes")]
    String,
    #[error("a path")]
    Path,
    /// A term of a predicate.
    #[error("{}", .0.describe())]
    Value(ValueType),

    /// One of a few words.
    #[error("{}", join_with_or(.0))]
    Either(&'static [&'static str]),
    #[error("one of {words}")]
    OneOf { words: String },
    /// One of the `words`. The message names only their `kind`.
    #[error("{kind}")]
    Keyword { kind: &'static str, words: String },
    /// One of too many `words` for a message.
    #[error("{list}")]
    Listed { list: KeywordList, words: String },
    #[error("an action or a client operation, such as crash")]
    ActionKeyword,
    #[error("a function's name before \"(\"")]
    FunctionName,

    /// A description that is only shown.
    #[error("{0}")]
    Other(String),
}

impl Expected {
    pub(crate) fn is_client_operation(&self) -> bool {
        matches!(self, Expected::Listed { list: KeywordList::ClientOperations, .. })
    }

    /// Returns the words that the parser is known to accept instead.
    pub(crate) fn words(&self) -> Vec<&str> {
        match self {
            Expected::Literal(word) => vec![word],
            Expected::Either(words) | Expected::Value(ValueType::Word(words)) => words.to_vec(),
            Expected::OneOf { words }
            | Expected::Keyword { words, .. }
            | Expected::Listed { words, .. } => words.split_whitespace().collect(),
            Expected::ActionKeyword => vec!["crash"],
            _ => Vec::new(),
        }
    }
}

/// The kind of the keywords in a list that is too long for a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum KeywordList {
    #[error("a command")]
    Commands,
    #[error("a setting name")]
    Settings,
    #[error("a client operation")]
    ClientOperations,
    #[error("a message name, such as PROPOSAL, or *")]
    Messages,
}

impl From<String> for Expected {
    fn from(description: String) -> Expected {
        Expected::Other(description)
    }
}

impl From<&str> for Expected {
    fn from(description: &str) -> Expected {
        Expected::Other(description.to_owned())
    }
}

/// The input that the parser found instead.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum Found {
    /// A part of the script.
    #[error("\"{0}\"")]
    Text(String),
    /// A character that is part of no token.
    #[error("{}", pasted::describe(*.0))]
    Character(char),
    #[error("a string")]
    String,
    #[error("the end of the line")]
    EndOfLine,
    #[error("an empty script")]
    EmptyScript,
    #[error("{0}")]
    Count(usize),
    #[error("more")]
    More,
    #[error("none")]
    Nothing,
}

/// Formats words as in "create, set or delete".
fn join_with_or(words: &[&str]) -> String {
    match words {
        [others @ .., last] if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => words.concat(),
    }
}
