//! Finds the text in a file, through any compression and archives, and lists what it skips.

use std::io::{self, BufReader, Read};

use super::{BYTES_MAX, Error, Reader, SkipReason, Skipped, text, zip};
use crate::event::Fact;

/// The number of bytes that show a file's format.
const SAMPLE_LEN: u64 = 512;
const TAR_BLOCK_LEN: u64 = 512;
const TAR_MAGIC_AT: usize = 257;
/// Far more than a path, but a PAX extension also holds a file's attributes.
const TAR_EXTENSION_LEN_MAX: u64 = 1 << 16;
const DEPTH_MAX: usize = 4;
const MEMBERS_MAX: usize = 10_000;
/// The limit that includes the members that are skipped by their names.
const ENTRIES_MAX: usize = 100_000;
/// Bounds the work for the parts of archives that are decompressed, but are not text.
const UNPACKED_BYTES_MAX: u64 = 2 * BYTES_MAX;
const NAME_LEN_MAX: usize = 200;
/// bzip2, xz, Zstandard, LZ4, 7-Zip, RAR, and gzip within gzip.
const UNSUPPORTED: [&[u8]; 7] = [
    b"BZh",
    b"\xfd7zXZ",
    b"\x28\xb5\x2f\xfd",
    b"\x04\x22\x4d\x18",
    b"7z\xbc\xaf",
    b"Rar!",
    b"\x1f\x8b",
];

/// What has been taken from archives so far.
#[derive(Default)]
pub(super) struct Unpacked {
    entries: usize,
    members: usize,
    bytes: u64,
}

/// A file, or a member of an archive.
struct Place {
    file: usize,
    member: Option<String>,
    depth: usize,
}

impl Place {
    fn child(&self, name: &[u8]) -> Place {
        let name = text::clean(name).replace('\\', "/");
        let path = match &self.member {
            Some(parent) => format!("{parent}/{name}"),
            None => name,
        };
        let start = path.ceil_char_boundary(path.len().saturating_sub(NAME_LEN_MAX));
        Place { file: self.file, member: Some(path[start..].to_owned()), depth: self.depth + 1 }
    }

    fn path(&self) -> &str {
        self.member.as_deref().unwrap_or_default()
    }
}

fn invalid(reason: &str) -> Error {
    Error::Unreadable(io::Error::new(io::ErrorKind::InvalidData, reason))
}

impl Reader {
    /// Reads a file or an excerpt, which may hold the lines of several servers. It may be
    /// compressed with gzip, or be a ZIP or tar archive of such files.
    ///
    /// # Errors
    /// Fails if the input cannot be read, or exceeds a limit.
    pub fn add(&mut self, input: &mut dyn Read) -> Result<(), Error> {
        let file = self.files;
        self.files += 1;
        let lines = self.lines.count;
        let skipped = self.skipped.len();
        self.unpack(&Place { file, member: None, depth: 0 }, input)?;

        // An archive that yields nothing is unreadable as a whole.
        for it in &self.skipped[skipped..] {
            if self.lines.count == lines
                && let Some((member, failure)) = it.member.as_ref().zip(it.reason.failure())
            {
                return Err(invalid(&format!("{member} {failure}")));
            }
        }
        Ok(())
    }

    fn unpack(&mut self, place: &Place, input: &mut dyn Read) -> Result<(), Error> {
        let (start, mut content) = text::peek(text::decode(input)?, SAMPLE_LEN)?;
        let is_archive = zip::is_archive(&start) || is_tar(&start);

        if is_archive && place.depth == DEPTH_MAX {
            self.skip(place, SkipReason::Nested);
        } else if zip::is_archive(&start) {
            self.unpack_zip(place, &mut content)?;
        } else if is_archive {
            let result = self.unpack_tar(place, &mut content);
            self.skip_if_damaged(place, result)?;
        } else if UNSUPPORTED.iter().any(|magic| start.starts_with(magic)) {
            self.skip(place, SkipReason::Compression);
        } else if place.depth > 0 && is_binary(place.path(), &start) {
            self.skip(place, SkipReason::Binary);
        } else {
            self.add_log(place, &mut content)?;
        }
        Ok(())
    }

    fn add_log(&mut self, place: &Place, content: &mut dyn Read) -> Result<(), Error> {
        let events = self.entries.events.len();
        let mut content = UntilError { input: content, error: None };
        self.lines.begin_part(place.file, place.member.as_deref());
        self.add_text(&mut BufReader::new(&mut content))?;

        if let Some(error) = content.error {
            return Err(error.into());
        }
        if self.entries.events[events..].iter().all(|it| it.fact == Fact::LastLine) {
            self.skip(place, SkipReason::Unrecognized);
        }
        Ok(())
    }

    fn unpack_zip(&mut self, place: &Place, input: &mut dyn Read) -> Result<(), Error> {
        // The directory of an archive is at its end.
        let mut bytes = Vec::new();
        let result = input.take(BYTES_MAX + 1).read_to_end(&mut bytes);
        self.count_unpacked(bytes.len() as u64)?;
        if result? as u64 > BYTES_MAX {
            return Err(Error::TooLarge);
        }

        let members = zip::members(&bytes, ENTRIES_MAX + 1);
        for member in members.ok_or_else(|| invalid("the ZIP archive is damaged or incomplete"))? {
            let place = place.child(&member.name);
            if !self.admit(&place, member.size)? {
                continue;
            }
            match member.open() {
                Ok(mut content) => self.unpack_member(&place, &mut content)?,
                Err(reason) => self.skip(&place, reason),
            }
        }
        Ok(())
    }

    fn unpack_tar(&mut self, place: &Place, input: &mut dyn Read) -> Result<(), Error> {
        // Raw entries count against the limits, whereas a long name would be read at any size.
        let mut long_name = None;
        for entry in tar::Archive::new(input).entries()?.raw(true) {
            let mut entry = entry?;
            let (kind, size) = (entry.header().entry_type(), entry.size());
            self.count_unpacked(size.saturating_add(TAR_BLOCK_LEN))?;

            if kind.is_gnu_longname() || kind.is_pax_local_extensions() {
                long_name = read_long_name(kind, &mut entry)?.or(long_name);
                continue;
            }
            if kind.is_gnu_longlink() {
                continue;
            }

            let name = long_name.take().unwrap_or_else(|| entry.path_bytes().into_owned());
            let place = place.child(&name);
            let is_file = kind.is_file() || kind.is_symlink() || kind.is_hard_link();
            if is_file && self.admit(&place, size)? {
                self.unpack_member(&place, &mut entry)?;
            }
        }
        Ok(())
    }

    /// Damage to one member does not affect the others.
    fn unpack_member(&mut self, place: &Place, content: &mut dyn Read) -> Result<(), Error> {
        let result = self.unpack(place, content);
        self.skip_if_damaged(place, result)
    }

    fn skip_if_damaged(&mut self, place: &Place, result: Result<(), Error>) -> Result<(), Error> {
        match result {
            Err(Error::Unreadable(_)) if !self.unpacked.has_too_many_files() => {
                self.skip(place, SkipReason::Damaged);
                Ok(())
            }
            result => result,
        }
    }

    /// Checks a member against the limits, and returns whether it is to be read.
    fn admit(&mut self, place: &Place, size: u64) -> Result<bool, Error> {
        let is_directory = place.path().ends_with('/');
        let is_wanted = !is_directory && may_be_log(place.path());
        self.unpacked.entries += 1;
        self.unpacked.members += usize::from(is_wanted);
        if self.unpacked.has_too_many_files() {
            return Err(invalid("the archives have more than 10,000 files"));
        }
        if is_wanted && self.bytes.saturating_add(size) > BYTES_MAX {
            return Err(Error::TooLarge);
        }

        if !is_wanted && !is_directory {
            self.skip(place, SkipReason::Name);
        }
        Ok(is_wanted)
    }

    fn count_unpacked(&mut self, bytes: u64) -> Result<(), Error> {
        self.unpacked.bytes = self.unpacked.bytes.saturating_add(bytes);
        if self.unpacked.bytes > UNPACKED_BYTES_MAX { Err(Error::TooLarge) } else { Ok(()) }
    }

    fn skip(&mut self, place: &Place, reason: SkipReason) {
        self.skipped.push(Skipped { file: place.file, member: place.member.clone(), reason });
    }
}

/// Returns the name that a GNU or PAX extension gives the next member.
fn read_long_name(kind: tar::EntryType, extension: &mut dyn Read) -> io::Result<Option<Vec<u8>>> {
    let mut bytes = Vec::new();
    extension.take(TAR_EXTENSION_LEN_MAX).read_to_end(&mut bytes)?;

    let name = if kind.is_gnu_longname() {
        bytes.split(|byte| *byte == 0).next()
    } else {
        let mut records = tar::PaxExtensions::new(&bytes).flatten();
        records.find(|it| it.key_bytes() == b"path").map(|it| it.value_bytes())
    };
    Ok(name.map(<[u8]>::to_vec))
}

fn is_tar(start: &[u8]) -> bool {
    start.get(TAR_MAGIC_AT..).is_some_and(|rest| rest.starts_with(b"ustar"))
}

impl Unpacked {
    fn has_too_many_files(&self) -> bool {
        self.members > MEMBERS_MAX || self.entries > ENTRIES_MAX
    }
}

/// Ends at an error, so that the lines before it are kept.
struct UntilError<'a> {
    input: &'a mut dyn Read,
    error: Option<io::Error>,
}

impl Read for UntilError<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.error.is_some() {
            return Ok(0);
        }
        match self.input.read(buffer) {
            Err(error) if error.kind() != io::ErrorKind::Interrupted => {
                self.error = Some(error);
                Ok(0)
            }
            result => result,
        }
    }
}

/// Excludes the metadata of macOS, and ZooKeeper's data and program files. They can be
/// large, and must not count toward the limit.
fn may_be_log(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    let is_data = ["log.", "snapshot."].iter().filter_map(|it| name.strip_prefix(it)).any(|zxid| {
        // A rotated log may be named `log.1` or `log.20200101`.
        zxid.len() > 8 && zxid.bytes().all(|byte| byte.is_ascii_hexdigit())
    });
    let is_skipped_directory = path.split('/').any(|it| it == "__MACOSX" || it == "version-2");
    let is_skipped_name = name.starts_with("._") || name.ends_with(".jar");
    !(is_data || is_skipped_directory || is_skipped_name)
}

fn is_binary(path: &str, start: &[u8]) -> bool {
    // A log that was truncated while it was open begins with zeros.
    let has_log_name = [".log", ".out"].iter().any(|it| path.contains(it));
    !has_log_name && start.contains(&0)
}
