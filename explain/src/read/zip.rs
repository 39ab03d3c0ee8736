//! Lists and decompresses the members of a ZIP archive.

use std::io::{self, Read};

use flate2::CrcReader;
use flate2::bufread::DeflateDecoder;
use rawzip::{CompressionMethod, ZipArchive};

use super::SkipReason;

pub(super) struct Member<'a> {
    pub name: Vec<u8>,
    /// The size that the archive declares.
    pub size: u64,
    data: Option<&'a [u8]>,
    method: CompressionMethod,
    is_encrypted: bool,
    crc: u32,
}

pub(super) fn is_archive(start: &[u8]) -> bool {
    start.starts_with(b"PK\x03\x04") || start.starts_with(b"PK\x05\x06")
}

/// Lists the first members from the central directory. Returns `None` if that is damaged.
pub(super) fn members(bytes: &[u8], limit: usize) -> Option<Vec<Member<'_>>> {
    let archive = ZipArchive::from_slice(bytes).ok()?;
    let mut members = Vec::new();
    for record in archive.entries().take(limit) {
        let record = record.ok()?;
        let range = archive.get_entry(record.wayfinder()).ok().map(|it| it.compressed_data_range());
        members.push(Member {
            name: record.file_path().as_bytes().to_vec(),
            size: record.uncompressed_size_hint(),
            data: range.and_then(|(start, end)| bytes.get(start as usize..end as usize)),
            method: record.compression_method(),
            is_encrypted: record.flags().is_encrypted(),
            crc: record.crc32(),
        });
    }
    Some(members)
}

impl Member<'_> {
    pub(crate) fn open(&self) -> Result<impl Read, SkipReason> {
        let data = self.data.ok_or(SkipReason::Damaged)?;
        let content: Box<dyn Read> = match self.method {
            _ if self.is_encrypted => return Err(SkipReason::Encrypted),
            CompressionMethod::STORE => Box::new(data),
            CompressionMethod::DEFLATE => Box::new(DeflateDecoder::new(data)),
            _ => return Err(SkipReason::Compression),
        };

        // The declared size is checked against the limit, so no more may be extracted.
        Ok(Verified { content: CrcReader::new(content.take(self.size)), crc: self.crc })
    }
}

/// Fails at the end of the content if its checksum is wrong.
struct Verified<R> {
    content: CrcReader<R>,
    crc: u32,
}

impl<R: Read> Read for Verified<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let len = self.content.read(buffer)?;
        if len == 0 && !buffer.is_empty() && self.content.crc().sum() != self.crc {
            return Err(io::ErrorKind::InvalidData.into());
        }
        Ok(len)
    }
}
