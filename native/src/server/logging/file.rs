//! A log file with size-based rotation.
//!
//! The active file always has the same name, so `tail -F` sees every line. Logging continues if
//! another process truncates or removes the file.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::common::file_system::with_suffix;
use crate::server::storage;

/// The size in bytes at which a log file is rotated.
///
/// Runtime limit (disks, bytes): Size of the server log, `zablab.log`. It is rotated to
/// `zablab.log.1`, and three rotated files are kept.
const LENGTH_MAX: u64 = 16 << 20;
/// The number of rotated files to keep, for a total of at most 64 MiB.
const MAX_ROTATED_FILES: u32 = 3;

/// A log file that is rotated when it reaches its size limit.
#[derive(Debug)]
pub struct LogFile {
    path: PathBuf,
    file: File,
    /// The last known length of the file.
    length: u64,
    length_max: u64,
    pub max_rotated_files: u32,
}

impl LogFile {
    /// Opens the file for appending.
    ///
    /// # Errors
    /// Fails if the file cannot be opened for writing.
    pub fn open(path: &Path) -> io::Result<LogFile> {
        let file = open_for_append(path)?;
        Ok(LogFile {
            path: path.to_owned(),
            length: file.metadata()?.len(),
            file,
            length_max: LENGTH_MAX,
            max_rotated_files: MAX_ROTATED_FILES,
        })
    }

    /// Renames the active file to `NAME.1`, `NAME.1` to `NAME.2` and so on, discarding the oldest,
    /// and opens a new file.
    fn rotate(&mut self) -> io::Result<()> {
        for number in (1..self.max_rotated_files).rev() {
            rename_if_exists(&self.rotated_path(number), &self.rotated_path(number + 1))?;
        }
        rename_if_exists(&self.path, &self.rotated_path(1))?;
        self.file = open_for_append(&self.path)?;
        Ok(())
    }

    fn rotated_path(&self, number: u32) -> PathBuf {
        with_suffix(&self.path, &format!(".{number}"))
    }
}

impl Write for LogFile {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        if self.length > 0 && self.length + line.len() as u64 > self.length_max {
            // Another process may have truncated the file.
            self.length = self.file.metadata()?.len();
            if self.length + line.len() as u64 > self.length_max {
                // If rotation fails, truncate the log rather than fill a disk that the server
                // needs.
                self.rotate().or_else(|_| self.file.set_len(0))?;
                self.length = 0;
            }
        }
        let written = self.file.write(line)?;
        self.length += written as u64;
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

/// Opens a log for appending. A new file belongs to the owner of its directory.
///
/// # Errors
/// Fails if the file cannot be opened for writing.
pub fn open_for_append(path: &Path) -> io::Result<File> {
    // The file usually exists already. The open below reports any other error.
    let _ = storage::create_new(path);
    OpenOptions::new().create(true).append(true).open(path)
}

fn rename_if_exists(from: &Path, to: &Path) -> io::Result<()> {
    match fs::rename(from, to) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        renamed => renamed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::testing::TempDir;

    fn open_small(path: &Path) -> LogFile {
        LogFile { length_max: 20, ..LogFile::open(path).expect("log IO failed") }
    }

    fn read(path: &Path) -> String {
        fs::read_to_string(path).unwrap_or_default()
    }

    #[test]
    fn rotation_keeps_newest_lines() {
        let dir = TempDir::new();
        let path = dir.path().join("a.log");
        fs::write(&path, "before\n").expect("write failed");
        let mut log = open_small(&path);
        for number in 10..=40 {
            let line = format!("line {number}\n");
            log.write_all(line.as_bytes()).expect("log IO failed");
        }
        let names: Vec<_> = fs::read_dir(dir.path()).expect("read_dir failed").collect();
        assert_eq!(names.len(), 4);
        assert_eq!(read(&path), "line 39\nline 40\n");
        assert_eq!(read(&log.rotated_path(1)), "line 37\nline 38\n");
        assert_eq!(read(&log.rotated_path(3)), "line 33\nline 34\n");
    }

    #[test]
    fn does_not_rotate_after_external_truncation() {
        let dir = TempDir::new();
        let path = dir.path().join("a.log");
        let mut log = open_small(&path);
        log.write_all(b"0123456789abcdef").expect("log IO failed");
        File::options().write(true).open(&path).and_then(|file| file.set_len(0)).expect("a file");
        log.write_all(b"0123456789").expect("log IO failed");
        assert_eq!(read(&path), "0123456789");
        assert!(!log.rotated_path(1).exists());
    }

    #[test]
    fn truncates_when_rotation_fails() {
        let dir = TempDir::new();
        let path = dir.path().join("a.log");
        let mut log = open_small(&path);
        for folder in [log.rotated_path(2), log.rotated_path(3)] {
            fs::create_dir(&folder).expect("mkdir failed");
            fs::write(folder.join("x"), "").expect("write failed");
        }
        log.write_all(b"0123456789abcdef").expect("log IO failed");
        log.write_all(b"0123456789").expect("the write should truncate the log");
        assert_eq!(read(&path), "0123456789");
    }
}
