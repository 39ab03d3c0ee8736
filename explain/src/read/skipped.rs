//! The parts of the input that the conclusions do not rest on.

use serde::Serialize;

/// A file or a member of an archive that was not read, or only in part.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Skipped {
    /// The index of the file, in the order of reading.
    pub file: usize,
    /// The path inside that file, if it is an archive.
    pub member: Option<String>,
    /// Its sentence is `finding.skipped.REASON`.
    pub reason: SkipReason,
}

/// Why a file was skipped. An earlier reason is more likely to hide a log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum SkipReason {
    /// It was read up to the damage.
    Damaged,
    /// It needs a password.
    Encrypted,
    /// It has another compression than gzip or Deflate.
    Compression,
    /// It is inside too many archives.
    Nested,
    /// None of its lines was recognized.
    Unrecognized,
    /// It is not text.
    Binary,
    /// Its name is that of data, a program or metadata.
    Name,
}

impl SkipReason {
    /// Describes a failure to unpack a file. The other reasons say that it is not a log.
    pub(crate) fn failure(self) -> Option<&'static str> {
        match self {
            SkipReason::Damaged => Some("is damaged or incomplete"),
            SkipReason::Encrypted => Some("is encrypted; unpack it first"),
            SkipReason::Compression => Some("uses an unsupported compression; unpack it first"),
            SkipReason::Nested => Some("is inside too many archives; unpack it first"),
            SkipReason::Unrecognized | SkipReason::Binary | SkipReason::Name => None,
        }
    }
}
