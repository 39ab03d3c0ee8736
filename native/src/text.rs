//! Text as editors save it: with a byte-order mark, in UTF-16 or UTF-32, in any code page.
//!
//! Every file that people write for the server is read through here. A code page cannot be told
//! from its bytes, so what is not Unicode is ISO 8859-1, as for Java's `Properties.load`.

use std::fs;
use std::io;
use std::path::Path;

const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();
/// DOS ends a text with it, and so does `copy a+b` on Windows.
const END_OF_FILE: &[u8] = b"\x1a";

/// The text of a file.
///
/// # Errors
/// It cannot be read.
pub fn read(path: &Path) -> io::Result<String> {
    fs::read(path).map(|bytes| decode(&bytes))
}

/// Like [`read`], for a JAAS file: Java reads it as UTF-8, so an invalid byte becomes U+FFFD.
///
/// # Errors
/// It cannot be read.
pub fn read_utf8(path: &Path) -> io::Result<String> {
    fs::read(path).map(|bytes| String::from_utf8_lossy(&ascii_compatible(&bytes)).into_owned())
}

/// The text of these bytes. Each line is judged alone: several editors may have written one file.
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

/// The same text without marks, and in UTF-8 if it was in UTF-16 or UTF-32. The bytes of a code
/// page stay, so that nothing is lost if they are written again.
pub fn ascii_compatible(bytes: &[u8]) -> Vec<u8> {
    let wide = decode_wide(bytes);
    let bytes = wide.as_ref().map_or(bytes, String::as_bytes);
    let bytes = bytes.strip_suffix(END_OF_FILE).unwrap_or(bytes);
    // A file that was joined from others has a mark where each of them began.
    let unmarked = lines(bytes).map(|line| line.strip_prefix(BYTE_ORDER_MARK).unwrap_or(line));
    unmarked.flatten().copied().collect()
}

/// Whether the text is in UTF-16 or UTF-32.
pub fn is_wide(bytes: &[u8]) -> bool {
    decode_wide(bytes).is_some()
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|byte| matches!(byte, b'\n' | b'\r'))
}

/// Without a mark the zeros of the first character tell, as all these files begin with ASCII.
fn decode_wide(bytes: &[u8]) -> Option<String> {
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
    fn every_form_of_unicode_is_the_same_text() {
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
    fn a_line_in_a_code_page_spoils_no_other() {
        let bytes = b"# gr\xf6\xdfer\ndataDir=/gr\xc3\xbcn\n";
        assert_eq!(decode(bytes), "# größer\ndataDir=/grün\n");
        assert_eq!(ascii_compatible(bytes), bytes);
    }

    #[test]
    fn files_that_were_joined_lose_all_their_marks() {
        assert_eq!(decode("\u{feff}a=1\n\u{feff}b=2\n\x1a".as_bytes()), "a=1\nb=2\n");
    }
}
