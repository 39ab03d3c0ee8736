//! Decodes text that may have a byte-order mark, or use UTF-16, UTF-32 or a legacy code page.
//!
//! A code page cannot be detected from the bytes, so non-Unicode text is read as ISO 8859-1, as in
//! Java's `Properties.load`.

pub mod pasted;
pub mod quantity;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();
/// The end-of-file marker that DOS, and `copy a+b` on Windows, append to text files.
const END_OF_FILE: &[u8] = b"\x1a";

/// Decodes text line by line, because different editors may have written different lines of one
/// file.
pub fn decode(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for line in lines(&ascii_compatible(bytes)) {
        match str::from_utf8(line) {
            Ok(line) => text.push_str(line),
            Err(_) => text.extend(line.iter().copied().map(char::from)),
        }
    }
    text
}

/// Removes byte-order marks and converts UTF-16 or UTF-32 to UTF-8. Bytes in a legacy code page are
/// kept, so that the text can be written back losslessly.
pub fn ascii_compatible(bytes: &[u8]) -> Vec<u8> {
    let wide = decode_utf16_or_utf32(bytes);
    let bytes = wide.as_ref().map_or(bytes, String::as_bytes);
    let bytes = bytes.strip_suffix(END_OF_FILE).unwrap_or(bytes);
    // A concatenated file can have a byte-order mark at the start of each part.
    let unmarked = lines(bytes).map(|line| line.strip_prefix(BYTE_ORDER_MARK).unwrap_or(line));
    unmarked.flatten().copied().collect()
}

/// Returns whether the text is in UTF-16 or UTF-32.
pub fn is_utf16_or_utf32(bytes: &[u8]) -> bool {
    decode_utf16_or_utf32(bytes).is_some()
}

/// Returns the first `chars_max` characters of a text, and an ellipsis if it has more.
pub fn shorten(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|byte| matches!(byte, b'\n' | b'\r'))
}

/// Decodes UTF-16 or UTF-32. Without a byte-order mark, the encoding is detected from the zero
/// bytes of the first character, which is ASCII in all supported files.
fn decode_utf16_or_utf32(bytes: &[u8]) -> Option<String> {
    match bytes {
        [0xff, 0xfe, 0, 0, ..] | [1..=0x7f, 0, 0, 0, ..] => Some(utf_32(bytes, u32::from_le_bytes)),
        [0, 0, 0xfe, 0xff, ..] | [0, 0, 0, 1..=0x7f, ..] => Some(utf_32(bytes, u32::from_be_bytes)),
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => Some(utf_16(bytes, u16::from_le_bytes)),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => Some(utf_16(bytes, u16::from_be_bytes)),
        _ => None,
    }
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
    let units: Vec<u16> = bytes.as_chunks().0.iter().copied().map(unit).collect();
    String::from_utf16_lossy(&units)
}

fn utf_32(bytes: &[u8], unit: fn([u8; 4]) -> u32) -> String {
    let units = bytes.as_chunks().0.iter().copied().map(unit);
    units.map(|unit| char::from_u32(unit).unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decodes_all_unicode_encodings() {
        for text in ["1", "# 心跳 🦓\r\ntickTime=2500\n"] {
            for saved in [text.to_owned(), format!("\u{feff}{text}")] {
                let forms: [Vec<u8>; 5] = [
                    saved.bytes().collect(),
                    saved.encode_utf16().flat_map(u16::to_le_bytes).collect(),
                    saved.encode_utf16().flat_map(u16::to_be_bytes).collect(),
                    saved.chars().map(u32::from).flat_map(u32::to_le_bytes).collect(),
                    saved.chars().map(u32::from).flat_map(u32::to_be_bytes).collect(),
                ];
                for bytes in forms {
                    assert_eq!(decode(&bytes), text, "{bytes:x?}");
                }
            }
        }
    }

    #[test]
    fn decodes_mixed_encodings_per_line() {
        let bytes = b"# gr\xf6\xdfer\ndataDir=/gr\xc3\xbcn\n";
        assert_eq!(decode(bytes), "# größer\ndataDir=/grün\n");
        assert_eq!(ascii_compatible(bytes), bytes);
    }

    #[test]
    fn strips_all_boms_from_concatenated_files() {
        assert_eq!(decode("\u{feff}a=1\n\u{feff}b=2\n\x1a".as_bytes()), "a=1\nb=2\n");
    }

    #[test]
    fn marks_a_text_exactly_if_it_was_shortened() {
        for (text, shortened) in [
            ("", ""),
            ("abc", "abc"),
            ("abcd", "abc…"),
            ("心跳🦓", "心跳🦓"),
            ("心跳🦓a", "心跳🦓…"),
        ] {
            assert_eq!(shorten(text, 3), shortened);
        }
    }
}
