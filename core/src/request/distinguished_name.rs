//! Validation of X.500 distinguished names, which identify certificate subjects in `x509` ACLs.
//!
//! This module checks syntax only; the driver formats certificate subjects. Source: Java's
//! `X500Principal(String)`, which accepts the RFC 1779 and RFC 2253 formats.

/// The attribute types that have a keyword. All others must be written as OIDs.
const ATTRIBUTE_KEYWORDS: [&str; 21] = [
    "C",
    "CN",
    "DC",
    "DNQ",
    "DNQUALIFIER",
    "EMAIL",
    "EMAILADDRESS",
    "GENERATION",
    "GIVENNAME",
    "INITIALS",
    "IP",
    "L",
    "O",
    "OU",
    "S",
    "SERIALNUMBER",
    "ST",
    "STREET",
    "SURNAME",
    "T",
    "UID",
];
/// The characters that may follow a backslash, in addition to a pair of hex digits.
const ESCAPABLE: &str = ",+=<>#;\\\" \n";

/// Returns whether `name` is a valid distinguished name. The empty string is valid.
pub(crate) fn is_distinguished_name(name: &str) -> bool {
    if name.is_empty() {
        return true;
    }
    let mut rest = name;
    loop {
        let Some((attribute, value)) = rest.split_once('=') else { return false };
        let Some(after) = skip_value(value.trim_start_matches([' ', '\n'])) else { return false };
        if !is_attribute_type(attribute.trim_matches(|c| c <= ' ')) {
            return false;
        }
        match after {
            "" => return true,
            more => rest = &more[1..],
        }
    }
}

fn is_attribute_type(name: &str) -> bool {
    let name = match name.get(..4) {
        Some(prefix) if prefix.eq_ignore_ascii_case("OID.") => &name[4..],
        _ if ATTRIBUTE_KEYWORDS.iter().any(|word| word.eq_ignore_ascii_case(name)) => return true,
        _ => name,
    };
    let is_number = |arc: &str| !arc.is_empty() && arc.bytes().all(|byte| byte.is_ascii_digit());
    let mut arcs = name.split('.').map(str::parse::<u8>);
    name.split('.').all(is_number)
        && matches!(
            (arcs.next(), arcs.next()),
            (Some(Ok(0 | 1)), Some(Ok(0..40))) | (Some(Ok(2)), Some(_))
        )
}

/// Skips an attribute value and returns the rest, which is empty or starts with a separator.
/// Returns `None` if the value is invalid.
fn skip_value(value: &str) -> Option<&str> {
    let is_hex = value.starts_with('#');
    let is_quoted = value.starts_with('"');
    let start = usize::from(is_hex || is_quoted);

    let mut closed = false;
    let mut chars = value.char_indices().skip(start);
    let mut end = value.len();
    while let Some((at, c)) = chars.next() {
        match c {
            ' ' | '\n' if closed => {}
            ',' | ';' | '+' if closed || !is_quoted => {
                end = at;
                break;
            }
            _ if closed => return None,
            '"' if is_quoted => closed = true,
            '\\' => {
                let (_, escaped) = chars.next()?;
                if !ESCAPABLE.contains(escaped) || (is_quoted && escaped == ' ') {
                    let (_, low) = chars.next()?;
                    if !escaped.is_ascii_hexdigit() || !low.is_ascii_hexdigit() {
                        return None;
                    }
                }
            }
            '<' | '>' | '"' if !is_quoted => return None,
            _ => {}
        }
    }

    let digits = &value[start..end];
    let is_valid = match (is_hex, is_quoted) {
        (true, _) => {
            let even = !digits.is_empty() && digits.len().is_multiple_of(2);
            even && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
                && is_single_der_value(digits)
        }
        (_, true) => closed,
        (false, false) => true,
    };
    if is_valid { Some(&value[end..]) } else { None }
}

/// Returns whether the hex digits encode exactly one X.690 value: tag, definite length, contents.
fn is_single_der_value(digits: &str) -> bool {
    let number =
        |from: usize, to: usize| usize::from_str_radix(digits.get(2 * from..2 * to)?, 16).ok();
    let (Some(tag), Some(first)) = (number(0, 1), number(1, 2)) else { return false };
    let (header, length) = match first {
        0..=0x7f => (2, Some(first)),
        0x81..=0x84 => (2 + first - 0x80, number(2, 2 + first - 0x80)),
        _ => return false,
    };
    tag & 0x1f != 0x1f && length.is_some_and(|length| digits.len() / 2 - header == length)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected results are those of Java 17's `X500Principal`.
    #[test]
    fn validation_matches_java() {
        let names = [
            "",
            "CN=bob",
            "CN=",
            "CN=a,O=b",
            "CN=a;O=b",
            "CN=a+O=b",
            "1.2.3=b",
            "OID.1.2.3=b",
            "2.25.329800735698586629295641978511506172918=b",
            "cn=b",
            "EMAILADDRESS=a@b",
            "CN=\"a,b\"",
            "CN=a\\,b",
            "1.2.3=#0401ff",
            "CN=#0400",
            "CN=#04820001ff",
            "CN=a=b",
            "CN=a:b",
            "CN = a",
            "S=x",
            "T=x",
            "DNQ=x",
            "GIVENNAME=x",
            "SURNAME=x",
            "UID=x",
            "CN=a#b",
            "CN=a\nb",
            " CN=a ",
            "CN=\\ff",
            "CN=\u{e9}\u{4e2d}, O=b",
        ];
        for name in names {
            assert!(is_distinguished_name(name), "{name}");
        }
        let others = [
            "bob",
            "=x",
            "CN=a,",
            "CN=a,,O=b",
            "xyz=b",
            "E=a@b",
            "CN=\"a",
            "CN=a\\",
            "1.2.3=#zz",
            "CN=a<b",
            "anyone",
            "CN=#zz",
            "1=x",
            "3.2.3=b",
            "1.40=b",
            "+1.2=b",
            "\u{a0}O=b",
            "CN=\"a\\ b\"",
            "CN=#41",
            "CN=#0c0261",
            "CN=#0c0161 ",
            "CN=a>b",
            "CN=a\"b",
            "CN=\\4",
            "CN=\\zz",
            "CN=\"a\"b",
            "CN=#123",
            "CN=#04",
            "CN=#0402ff",
            "CN=#0401ffff",
            "CN=#1f0100",
            "CN=#0480",
            "CN=#0481",
            "CN=#04850000000001ff",
            "\u{e9}\u{e9}=x",
            "CN=\\",
            ",",
            "+",
        ];
        for other in others {
            assert!(!is_distinguished_name(other), "{other}");
        }
    }
}
