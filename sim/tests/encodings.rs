//! Tests the guess between GBK and Windows-1252, which the page must make in the same way.

use zablab_sim::formats::input::{DecodeError, decode_text};

#[test]
fn legacy_encodings_are_told_apart() {
    for case in include_str!("encodings.txt").lines().filter(|line| !line.starts_with('#')) {
        let [encoding, hex, text] = case.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("invalid case: {case}");
        };
        let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("two hexadecimal digits");
        let bytes: Vec<u8> = (0..hex.len()).step_by(2).map(byte).collect();

        let expected = match encoding {
            "GBK" => Err(DecodeError::Gbk { line: 1 }),
            _ => Ok(text.to_owned()),
        };
        assert_eq!(decode_text(&bytes).map(|it| it.text), expected, "{case}");
    }
}
