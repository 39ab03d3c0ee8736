//! Finds the command in a line that was copied from a web page or a chat.
//!
//! Every rule applies only to lines that are otherwise invalid, so stored scripts are unaffected.

use zablab_core::text::pasted::{is_invisible, strip_markup};

use super::parse_command;
use crate::script::parsing::error::{Expected, Found, SyntaxError};
use crate::script::parsing::lexer::Tokens;

/// Tokenizes a line without its prompts, its Markdown markup and its `//` comment.
pub(crate) fn tokenize(number: u32, text: &str) -> Result<Tokens, SyntaxError> {
    let content = strip_markup(text);
    // Spaces preserve the columns.
    let code = " ".repeat(text[..content.start].chars().count()) + content.text;
    let as_written = Tokens::new(number, &code);
    if (code.is_ascii() && !code.contains("//")) || is_valid(&as_written) {
        return as_written;
    }

    if let Some((column, c)) = (1..).zip(code.chars()).find(|(_, c)| is_invisible(*c))
        && is_valid(&Tokens::new(number, &code.replace(is_invisible, "")))
    {
        return Err(SyntaxError::new(number, column, Expected::AnyToken, Found::Character(c)));
    }

    // A path can also begin with two slashes, and a string can contain them.
    let commands = code.match_indices("//").map(|(at, _)| &code[..at]);
    let commands = commands.filter(|it| it.is_empty() || it.ends_with(char::is_whitespace));
    commands
        .take(COMMENT_STARTS_MAX)
        .find_map(|it| Tokens::new(number, it).ok())
        .map_or(as_written, Ok)
}

/// The number of `//` in a line that are tried as the start of its comment.
const COMMENT_STARTS_MAX: usize = 8;

fn is_valid(tokens: &Result<Tokens, SyntaxError>) -> bool {
    tokens.clone().is_ok_and(|mut tokens| tokens.is_done() || parse_command(&mut tokens).is_ok())
}
