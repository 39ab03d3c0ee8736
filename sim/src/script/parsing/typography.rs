//! Tolerates the line ends, quotes and punctuation that editors and input methods produce.

/// Splits text at LF, CRLF and CR. A final line end does not start another line.
pub(crate) fn split_lines(text: &str) -> Vec<&str> {
    text.lines().flat_map(|line| line.trim_end_matches('\r').split('\r')).collect()
}

/// Returns the ASCII character that `c` stands for outside strings and paths, or `c` itself.
/// Invisible characters, including the byte-order mark, become spaces.
pub(crate) fn to_ascii(c: char) -> char {
    match c {
        // The full-width forms are in ASCII order.
        '\u{ff01}'..='\u{ff5e}' => char::from((u32::from(c) - 0xfee0) as u8),
        '、' => ',',
        '。' => '.',
        '》' => '>',
        '《' => '<',
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{1a}' => ' ',
        _ => c,
    }
}

/// Returns the characters that can close a string opened by `opening`, if that is a quote.
pub(super) fn closing_quotes(opening: char) -> Option<&'static str> {
    match opening {
        '"' => Some("\""),
        '“' | '”' | '„' => Some("”“"),
        '\'' => Some("'"),
        '‘' | '’' => Some("’‘"),
        '＂' => Some("＂"),
        '「' => Some("」"),
        '«' => Some("»"),
        _ => None,
    }
}
