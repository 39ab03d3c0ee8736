//! Steps a server's wall clock with libfaketime. Its monotonic clock is not changed.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::commands::run_words;

const SETTINGS: [&str; 3] = [
    "FAKETIME_DONT_FAKE_MONOTONIC=1",
    // With this workaround for old versions of glibc, Java's timed waits return at once.
    "FAKETIME_FORCE_MONOTONIC_FIX=0",
    // The seconds after which a server reads the offset again.
    "FAKETIME_CACHE_DURATION=1",
];

/// The wall clock of one server.
pub struct Clock {
    /// The file from which libfaketime reads the offset.
    file: PathBuf,
    offset_s: i64,
}

impl Clock {
    /// Creates a correct clock for the server in `folder`.
    ///
    /// # Errors
    /// Fails if the offset cannot be written.
    pub fn new(folder: &Path) -> io::Result<Clock> {
        let mut clock = Clock { file: folder.join("clock"), offset_s: 0 };
        clock.step(0)?;
        Ok(clock)
    }

    /// Adds `step_s` seconds to the clock.
    ///
    /// # Errors
    /// Fails if the offset cannot be written.
    pub fn step(&mut self, step_s: i64) -> io::Result<()> {
        self.offset_s += step_s;
        // The server must never read an empty file.
        let next = self.file.with_extension("next");
        fs::write(&next, format!("{:+}\n", self.offset_s))?;
        fs::rename(next, &self.file)
    }

    /// Extends `launcher`, so that the program in its next arguments uses this clock.
    ///
    /// # Errors
    /// Fails if libfaketime is not installed.
    pub fn attach(&self, launcher: &mut Command) -> io::Result<()> {
        // `faketime` knows the library's path, but would not pass signals on to the server.
        let library = run_words("faketime", "-m -f +0 printenv LD_PRELOAD")?;
        launcher.arg("env").arg(format!("LD_PRELOAD={}", library.trim())).args(SETTINGS);
        launcher.arg(format!("FAKETIME_TIMESTAMP_FILE={}", self.file.display()));
        Ok(())
    }
}
