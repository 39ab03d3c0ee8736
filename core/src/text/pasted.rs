//! What web pages, word processors and input methods add to a command or change in it.
//!
//! The readers of zkCli commands, scripts and pasted `zoo.cfg` files share these rules.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Splits text at LF, CRLF and CR. A final line end does not start another line.
pub fn split_lines(text: &str) -> Vec<&str> {
    text.lines().flat_map(|line| line.trim_end_matches('\r').split('\r')).collect()
}

/// Returns true for a character without width, such as a byte-order mark or a soft hyphen.
pub fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{1a}' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{2069}' | '\u{feff}'
    )
}

/// Returns the ASCII character that `c` stands for outside data, or `c` itself. Invisible
/// characters become spaces.
pub fn to_ascii(c: char) -> char {
    match c {
        // The full-width forms are in ASCII order.
        '\u{ff01}'..='\u{ff5e}' => char::from((u32::from(c) - 0xfee0) as u8),
        '、' => ',',
        '。' => '.',
        '》' => '>',
        '《' => '<',
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{fe63}' => '-',
        _ if is_invisible(c) || (c.is_whitespace() && !c.is_ascii()) => ' ',
        _ => c,
    }
}

/// Applies [`to_ascii`] to a text, but removes invisible characters.
pub fn normalize(text: &str) -> String {
    text.chars().filter(|c| !is_invisible(*c)).map(to_ascii).collect()
}

/// Returns the characters that can close a string opened by `opening`, if that is a quote.
pub fn closing_quotes(opening: char) -> Option<&'static str> {
    match opening {
        '"' => Some("\""),
        '“' | '”' | '„' => Some("”“"),
        '\'' => Some("'"),
        '‘' | '’' => Some("’‘"),
        '＂' => Some("＂"),
        '＇' => Some("＇"),
        '「' => Some("」"),
        '«' => Some("»"),
        _ => None,
    }
}

/// Returns true if `c` is invisible, or is easily mistaken for an ASCII character.
pub fn is_lookalike(c: char) -> bool {
    to_ascii(c) != c || (!c.is_ascii() && closing_quotes(c).is_some())
}

/// Names a character in an English message.
pub fn describe(c: char) -> String {
    let code = u32::from(c);
    match c {
        _ if is_invisible(c) || c.is_whitespace() || c.is_control() => {
            format!("the invisible character U+{code:04X}")
        }
        _ if c.is_ascii() => format!("\"{c}\""),
        _ => format!("\"{c}\" (U+{code:04X})"),
    }
}

/// Returns true if `text` begins with `#` or `//`.
pub fn starts_comment(text: &str) -> bool {
    text.starts_with(['#', '＃']) || text.starts_with("//")
}

/// Returns true for a line that opens or closes a Markdown code block.
pub fn is_fence(line: &str) -> bool {
    let line = line.trim_start_matches(|c| is_blank(c) || c == '>');
    line.starts_with("~~~")
        || (line.starts_with("```") && !line.trim_start_matches('`').contains('`'))
}

/// The part of a line inside its prompts and Markdown markup.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Content<'a> {
    /// The text, which is empty for a code fence.
    pub text: &'a str,
    /// The byte offset of the text in the line.
    pub start: usize,
    /// Whether a zkCli prompt precedes the text.
    pub has_prompt: bool,
}

/// Removes indentation, prompts, quotation and list markers, and the backquotes of inline code. No
/// command or `zoo.cfg` key begins with any of them.
pub fn strip_markup(line: &str) -> Content<'_> {
    let mut text = if is_fence(line) { "" } else { line };
    let mut has_prompt = false;
    let mut in_code = false;
    loop {
        text = text.trim_start_matches(is_blank);
        text = if let Some(rest) = strip_prompt(text) {
            has_prompt = true;
            rest
        } else if text.starts_with('`') {
            in_code = !in_code;
            text.trim_start_matches('`')
        } else if let Some(rest) = strip_marker(text) {
            rest
        } else {
            break;
        };
    }

    let start = line.len() - text.len();
    if in_code && let Some((code, _)) = text.rsplit_once('`') {
        text = code.trim_end_matches('`');
    }
    Content { text, start, has_prompt }
}

fn is_blank(c: char) -> bool {
    c.is_whitespace() || is_invisible(c)
}

/// Strips `>`, a shell's `$`, a bullet, or the number of a list item.
fn strip_marker(text: &str) -> Option<&str> {
    let after_number = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_numbered = after_number.len() < text.len();
    let rest = if is_numbered {
        after_number.strip_prefix(['.', ')'])
    } else {
        text.strip_prefix(['$', '%', '-', '*', '•'])
    };
    rest.filter(|rest| rest.starts_with(is_blank)).or(text.strip_prefix('>'))
}

/// Strips `[zk: localhost:2181(CONNECTED) 0]`, `[zkshell: 8]` or `[zk]`.
fn strip_prompt(text: &str) -> Option<&str> {
    let rest = text.strip_prefix("[zkshell").or(text.strip_prefix("[zk"))?;
    if !rest.starts_with([':', '：']) {
        return rest.strip_prefix(']');
    }
    // An IPv6 address also ends with a bracket, but without a command number before it.
    let mut ends = rest.match_indices(']').map(|(at, _)| at);
    let end = ends.find(|at| {
        let before = rest[..*at].trim_end_matches(|c: char| c.is_ascii_digit());
        before.ends_with(|c| is_blank(c) || c == ')')
    })?;
    Some(&rest[end + 1..])
}
