//! Unpacks the logs in a ZIP archive.

use std::io::{self, Read};

use flate2::CrcReader;
use flate2::bufread::DeflateDecoder;
use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord};

use super::{Error, text};

/// The number of bytes that show whether a member is binary.
pub(super) const SAMPLE_LEN: u64 = 512;
const MEMBERS_MAX: usize = 10_000;
const NAME_LEN_MAX: usize = 200;
const DAMAGED: &str = "the ZIP archive is damaged or incomplete";

/// A file in an archive that may be a log.
pub(super) struct Member<'a> {
    /// The path, without control characters.
    pub name: String,
    /// The size that the archive declares.
    pub size: u64,
    data: &'a [u8],
    is_deflated: bool,
    crc: u32,
}

pub(super) fn is_archive(start: &[u8]) -> bool {
    start.starts_with(b"PK\x03\x04") || start.starts_with(b"PK\x05\x06")
}

fn invalid(reason: &'static str) -> Error {
    Error::Unreadable(io::Error::new(io::ErrorKind::InvalidData, reason))
}

/// Lists the members from the central directory, without unpacking any.
pub(super) fn members(bytes: &[u8]) -> Result<Vec<Member<'_>>, Error> {
    let archive = ZipArchive::from_slice(bytes).map_err(|_| invalid(DAMAGED))?;
    let mut members = Vec::new();
    for record in archive.entries() {
        let record = record.map_err(|_| invalid(DAMAGED))?;
        let name = text::clean(record.file_path().as_bytes()).replace('\\', "/");
        if !may_be_log(&name) {
            continue;
        }
        if members.len() == MEMBERS_MAX {
            return Err(invalid("the ZIP archive has more than 10,000 files"));
        }

        let is_deflated = is_deflated(&record)?;
        let entry = archive.get_entry(record.wayfinder()).map_err(|_| invalid(DAMAGED))?;
        let (start, end) = entry.compressed_data_range();
        members.push(Member {
            name: name[name.ceil_char_boundary(name.len().saturating_sub(NAME_LEN_MAX))..].into(),
            size: record.uncompressed_size_hint(),
            data: bytes.get(start as usize..end as usize).ok_or_else(|| invalid(DAMAGED))?,
            is_deflated,
            crc: record.crc32(),
        });
    }
    Ok(members)
}

fn is_deflated(record: &ZipFileHeaderRecord<'_>) -> Result<bool, Error> {
    if record.flags().is_encrypted() {
        return Err(invalid("the ZIP archive is encrypted; unpack it first"));
    }
    match record.compression_method() {
        CompressionMethod::STORE => Ok(false),
        CompressionMethod::DEFLATE => Ok(true),
        _ => Err(invalid("the ZIP archive uses an unsupported compression; unpack it first")),
    }
}

/// Excludes directories, the metadata of macOS, and ZooKeeper's data and program files. They can be
/// large, and must not count toward the limit.
fn may_be_log(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    let is_data = ["log.", "snapshot."].iter().filter_map(|it| name.strip_prefix(it)).any(|zxid| {
        // A rotated log may be named `log.1` or `log.20200101`.
        zxid.len() > 8 && zxid.bytes().all(|byte| byte.is_ascii_hexdigit())
    });
    let is_skipped_directory = path.split('/').any(|it| it == "__MACOSX" || it == "version-2");
    let is_skipped_name = name.is_empty() || name.starts_with("._") || name.ends_with(".jar");
    !(is_data || is_skipped_directory || is_skipped_name)
}

impl Member<'_> {
    /// Passes the content to `read`, which returns whether it read all of it.
    pub fn unpack(
        &self,
        read: &mut dyn FnMut(&mut dyn Read) -> Result<bool, Error>,
    ) -> Result<(), Error> {
        let content: Box<dyn Read> = if self.is_deflated {
            Box::new(DeflateDecoder::new(self.data))
        } else {
            Box::new(self.data)
        };

        // The declared size has been checked against the limit, so no more may be extracted.
        let mut content = CrcReader::new(content.take(self.size));
        match read(&mut content) {
            Ok(true) if content.crc().sum() != self.crc => Err(invalid(DAMAGED)),
            Err(Error::Unreadable(_)) => Err(invalid(DAMAGED)),
            result => result.map(drop),
        }
    }
}

/// Whether a member's first bytes, after decompression, are not those of a log or a tar file.
pub(super) fn is_binary(name: &str, start: &[u8]) -> bool {
    // A log that was truncated while it was open begins with zeros.
    let has_log_name = [".log", ".out", ".tar", ".tgz"].iter().any(|it| name.contains(it));
    !has_log_name && start.contains(&0)
}
