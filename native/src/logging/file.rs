//! A log file of bounded length, with a few older ones beside it.
//!
//! It keeps its name, by which people and monitoring know it. Whoever follows it by name (`tail
//! -F`) sees every line; a log that was emptied or taken away by somebody else is written on all
//! the same.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::storage;

/// The length at which a log file becomes the first of the older ones, in bytes.
///
/// Operators see (disks, bytes): The server's own log, `zablab.log`. It becomes `zablab.log.1`, and
/// three of these stay.
const LENGTH_MAX: u64 = 16 << 20;
/// How many older ones stay. All together have 64 MiB at most.
const OLDER_MAX: u32 = 3;

/// The file that is written.
#[derive(Debug)]
pub struct LogFile {
    path: PathBuf,
    file: File,
    /// Its length, as far as this process knows.
    length: u64,
    length_max: u64,
    older_max: u32,
}

impl LogFile {
    /// Goes on behind what the file holds.
    ///
    /// # Errors
    /// It cannot be written.
    pub fn open(path: &Path) -> io::Result<LogFile> {
        LogFile::bounded(path, LENGTH_MAX)
    }

    fn bounded(path: &Path, length_max: u64) -> io::Result<LogFile> {
        let file = append_to(path)?;
        let length = file.metadata()?.len();
        Ok(LogFile { path: path.to_owned(), file, length, length_max, older_max: OLDER_MAX })
    }

    /// The same with so many older ones beside it.
    #[must_use]
    pub fn keeping(self, older_max: u32) -> LogFile {
        LogFile { older_max, ..self }
    }

    /// Begins a new file; the present one becomes `NAME.1`, that one `NAME.2`, the last one goes.
    fn rotate(&mut self) -> io::Result<()> {
        for number in (1..self.older_max).rev() {
            rename_if_there(&self.older(number), &self.older(number + 1))?;
        }
        rename_if_there(&self.path, &self.older(1))?;
        self.file = append_to(&self.path)?;
        Ok(())
    }

    fn older(&self, number: u32) -> PathBuf {
        let mut path = self.path.clone().into_os_string();
        path.push(format!(".{number}"));
        PathBuf::from(path)
    }
}

impl Write for LogFile {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        if self.length > 0 && self.length + line.len() as u64 > self.length_max {
            // Somebody else may have emptied it.
            self.length = self.file.metadata()?.len();
            if self.length + line.len() as u64 > self.length_max {
                // The disk is the one that the server needs: rather an empty log than a full disk.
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
/// It cannot be written.
pub fn append_to(path: &Path) -> io::Result<File> {
    // Usually the file exists; any other error recurs below.
    let _ = storage::create_new(path);
    OpenOptions::new().create(true).append(true).open(path)
}

fn rename_if_there(from: &Path, to: &Path) -> io::Result<()> {
    match fs::rename(from, to) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        renamed => renamed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::TempDir;

    fn read(path: &Path) -> String {
        fs::read_to_string(path).unwrap_or_default()
    }

    #[test]
    fn all_files_together_are_bounded_and_the_newest_lines_stay() {
        let dir = TempDir::new();
        let path = dir.path().join("a.log");
        fs::write(&path, "before\n").expect("the folder takes files");
        let mut log = LogFile::bounded(&path, 20).expect("the file can be written");
        for number in 10..=40 {
            let line = format!("line {number}\n");
            log.write_all(line.as_bytes()).expect("the file can be written");
        }
        let names: Vec<_> = fs::read_dir(dir.path()).expect("a folder").collect();
        assert_eq!(names.len(), 4);
        assert_eq!(read(&path), "line 39\nline 40\n");
        assert_eq!(read(&log.older(1)), "line 37\nline 38\n");
        assert_eq!(read(&log.older(3)), "line 33\nline 34\n");
    }

    #[test]
    fn a_log_that_somebody_emptied_goes_on_where_it_is() {
        let dir = TempDir::new();
        let path = dir.path().join("a.log");
        let mut log = LogFile::bounded(&path, 20).expect("the file can be written");
        log.write_all(b"0123456789abcdef").expect("the file can be written");
        File::options().write(true).open(&path).and_then(|file| file.set_len(0)).expect("a file");
        log.write_all(b"0123456789").expect("the file can be written");
        assert_eq!(read(&path), "0123456789");
        assert!(!log.older(1).exists());
    }

    #[test]
    fn where_no_older_file_can_be_made_the_log_begins_anew() {
        let dir = TempDir::new();
        let path = dir.path().join("a.log");
        let mut log = LogFile::bounded(&path, 20).expect("the file can be written");
        for folder in [log.older(2), log.older(3)] {
            fs::create_dir(&folder).expect("the folder takes folders");
            fs::write(folder.join("x"), "").expect("the folder takes files");
        }
        log.write_all(b"0123456789abcdef").expect("the file can be written");
        log.write_all(b"0123456789").expect("it is bounded, not refused");
        assert_eq!(read(&path), "0123456789");
    }
}
