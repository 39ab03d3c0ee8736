//! Reads hand-edited files, whose encoding [`zablab_core::text`] detects.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

pub use zablab_core::text::{ascii_compatible, decode, is_utf16_or_utf32};

/// The size in bytes of the largest file that is read.
///
/// Runtime limit (disks): Bytes of a configuration file, `myid`, a JAAS file or a key store. A
/// larger one is refused.
const CONFIG_FILE_LEN_MAX: u64 = 16 << 20;

/// Reads a configuration file.
///
/// # Errors
/// Fails if the file cannot be read, or is too large.
pub fn read_bytes(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)?.take(CONFIG_FILE_LEN_MAX + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > CONFIG_FILE_LEN_MAX {
        let why = format!("the file is larger than {} MiB", CONFIG_FILE_LEN_MAX >> 20);
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, why));
    }
    Ok(bytes)
}

/// Reads and decodes a text file.
///
/// # Errors
/// Fails if the file cannot be read.
pub fn read(path: &Path) -> io::Result<String> {
    read_bytes(path).map(|bytes| decode(&bytes))
}

/// Like [`read`], for a JAAS file: Java reads it as UTF-8, so an invalid byte becomes U+FFFD.
///
/// # Errors
/// Fails if the file cannot be read.
pub fn read_utf8(path: &Path) -> io::Result<String> {
    read_bytes(path).map(|bytes| String::from_utf8_lossy(&ascii_compatible(&bytes)).into_owned())
}
