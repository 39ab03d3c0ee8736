//! Formats integers without `fmt` or allocation. A trace line contains about eight of them.

/// The length of the longest 64-bit integer plus a one-letter prefix or suffix.
const LEN_MAX: usize = 21;

/// A short ASCII string that is built from right to left.
pub(super) struct Decimal {
    bytes: [u8; LEN_MAX],
    start: usize,
}

impl Decimal {
    pub(super) fn new() -> Decimal {
        Decimal { bytes: [0; LEN_MAX], start: LEN_MAX }
    }

    #[inline(always)]
    pub(super) fn prepend(&mut self, letter: u8) -> &mut Decimal {
        self.start -= 1;
        self.bytes[self.start] = letter;
        self
    }

    pub(super) fn prepend_unsigned(&mut self, mut number: u64) -> &mut Decimal {
        while number >= 10 {
            self.prepend(b'0' + (number % 10) as u8);
            number /= 10;
        }
        self.prepend(b'0' + number as u8)
    }

    pub(super) fn prepend_signed(&mut self, number: i64) -> &mut Decimal {
        self.prepend_unsigned(number.unsigned_abs());
        if number < 0 { self.prepend(b'-') } else { self }
    }

    #[inline(always)]
    pub(super) fn as_bytes(&self) -> &[u8] {
        &self.bytes[self.start..]
    }

    pub(super) fn as_str(&self) -> &str {
        str::from_utf8(self.as_bytes()).expect("digits and letters are ASCII")
    }
}
