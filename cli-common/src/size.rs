//! The grammar of every size on a command line: a number and an optional unit.

use clap::builder::{StringValueParser, TypedValueParser, ValueParser};
use zablab_core::text::pasted::to_ascii;
use zablab_core::text::quantity;

pub(crate) const SYNTAX_ERROR: &str = "expected a size such as 1KB or 4KiB (units: B, KB, MB, GB, \
                                       KiB, MiB, GiB; a bare number means bytes)";

/// Parses the value of one size option, such as `1KB`, `1.5MiB` or `128`, as a number of bytes. It
/// can be given to clap as a `value_parser`.
#[derive(Clone, Copy, Debug)]
pub struct SizeParser {
    bytes_max: usize,
}

impl SizeParser {
    /// Creates a parser that accepts from 0 to `bytes_max` bytes.
    pub const fn at_most(bytes_max: usize) -> SizeParser {
        SizeParser { bytes_max }
    }

    fn parse(&self, text: &str) -> Result<usize, String> {
        let mut text: String = text.trim().chars().map(to_ascii).collect();
        // A fraction without a unit is a mistake, rather than a number of bytes.
        if text.ends_with(|c: char| c.is_ascii_digit()) && !text.contains('.') {
            text.push('B');
        }

        match quantity::size_bytes(&text) {
            Ok((bytes, "")) => match usize::try_from(bytes) {
                Ok(bytes) if bytes <= self.bytes_max => Ok(bytes),
                Ok(_) | Err(_) => Err(format!("expected at most {} bytes", self.bytes_max)),
            },
            Err(quantity::Error::Negative) => Err("a size cannot be negative".to_owned()),
            Err(quantity::Error::BitsOrBytes { number, prefix }) => {
                Err(format!("write {number}{prefix}B for bytes, or {number}{prefix}bit for bits"))
            }
            Ok(_) | Err(_) => Err(SYNTAX_ERROR.to_owned()),
        }
    }
}

impl From<SizeParser> for ValueParser {
    fn from(parser: SizeParser) -> ValueParser {
        StringValueParser::new().try_map(move |text| parser.parse(&text)).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PARSER: SizeParser = SizeParser::at_most(1 << 30);

    #[test]
    fn parses_bare_numbers_and_every_unit() {
        for (text, bytes) in [
            ("0", 0),
            ("-0", 0),
            ("+128", 128),
            ("007", 7),
            ("1,024", 1024),
            ("12B", 12),
            ("1k", 1000),
            ("1KB", 1000),
            ("１ kb", 1000),
            ("1.5KiB", 1536),
            ("2MB", 2_000_000),
            ("2MiB", 2 << 20),
            ("1GB", 1_000_000_000),
            ("1GiB", 1 << 30),
        ] {
            assert_eq!(PARSER.parse(text), Ok(bytes), "{text}");
        }
    }

    #[test]
    fn errors_name_the_cause() {
        for (text, cause) in [
            ("", SYNTAX_ERROR),
            ("KB", SYNTAX_ERROR),
            ("1.5", SYNTAX_ERROR),
            ("5s", SYNTAX_ERROR),
            ("1KB2", SYNTAX_ERROR),
            ("-1", "cannot be negative"),
            ("-1KB", "cannot be negative"),
            ("2Mb", "write 2MB for bytes, or 2Mbit for bits"),
            ("1073741825", "at most 1073741824 bytes"),
            (&"9".repeat(400), "at most"),
        ] {
            let error = PARSER.parse(text).expect_err(text);
            assert!(error.contains(cause), "{text}: {error}");
        }
    }
}
