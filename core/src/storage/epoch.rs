//! The format of the `acceptedEpoch` and `currentEpoch` files.
//!
//! The epoch is written as ASCII decimal digits without a newline, and read with or without one.
//! As in ZooKeeper, only the first line is read; earlier releases wrote member lists after it. See
//! [`super::files`] for the write order.
//! Source: ZooKeeper's `QuorumPeer.readLongFromFile` and `writeLongToFile`.

use alloc::string::{String, ToString};
use bytes::Bytes;

use crate::text::shorten;
use crate::types::Epoch;

/// The name of the file that stores [`crate::types::Epochs::accepted`].
pub const ACCEPTED_EPOCH: &str = "acceptedEpoch";
/// The name of the file that stores [`crate::types::Epochs::current`].
pub const CURRENT_EPOCH: &str = "currentEpoch";

/// An epoch file does not contain a decimal number from 0 to [`Epoch::MAX`].
#[derive(Clone, PartialEq, Eq, Debug, Hash, thiserror::Error)]
#[error("invalid epoch file content: {text:?}")]
pub struct EpochError {
    /// The file's contents, truncated to 32 bytes.
    pub text: String,
}

/// Encodes an epoch file.
pub fn encode(epoch: Epoch) -> Bytes {
    Bytes::from(epoch.to_string())
}

/// Decodes the epoch from an epoch file.
///
/// # Errors
/// Returns an [`EpochError`] unless the first line is a decimal number in range, with optional
/// surrounding whitespace.
pub fn decode(file: &[u8]) -> Result<Epoch, EpochError> {
    let digits = file.trim_ascii_start().split(|byte| *byte == b'\n').next().unwrap_or_default();
    let digits = digits.trim_ascii_end();
    let all_digits = !digits.is_empty() && digits.iter().all(u8::is_ascii_digit);
    let text = if all_digits { core::str::from_utf8(digits).ok() } else { None };
    let epoch = text.and_then(|text| text.parse().ok()).map(Epoch);
    epoch
        .filter(|epoch| *epoch <= Epoch::MAX)
        .ok_or_else(|| EpochError { text: shorten(&String::from_utf8_lossy(file), 32) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trips_and_accepts_a_newline() {
        for epoch in [Epoch(0), Epoch(1), Epoch::MAX] {
            assert_eq!(decode(&encode(epoch)), Ok(epoch));
        }
        assert_eq!(encode(Epoch(1)).as_ref(), &[0x31]);
        assert_eq!(decode(b"12\n"), Ok(Epoch(12)));
    }

    #[test]
    fn rejects_invalid_epochs() {
        for bad in [&b""[..], b"\n", b"-1", b"+1", b"1 2", b"2147483648", b"99999999999", b"\xff"] {
            assert!(decode(bad).is_err(), "{bad:?}");
        }
    }

    #[test]
    fn the_error_marks_a_shortened_file() {
        let quoted = |file: &str| decode(file.as_bytes()).expect_err("not a number").text;
        assert_eq!(quoted(&"锁".repeat(32)), "锁".repeat(32));
        assert_eq!(quoted(&"锁".repeat(33)), "锁".repeat(32) + "…");
    }
}
