//! Where log lines go, and what keeps them from filling the disk: [`flood`] bounds how many lines
//! of one kind are written, [`file`] how long the file gets.
//!
//! Not here: which events of the core have a line (see [`crate::journal`]).

mod audit;
mod file;
mod flood;

use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use tracing::level_filters::LevelFilter;
use tracing_subscriber::fmt::writer::BoxMakeWriter;

pub use self::audit::AuditLog;
use self::file::LogFile;
use self::flood::Flood;

/// From now on lines of this level and graver ones go to the file, or to standard error.
///
/// # Errors
/// The file cannot be written.
pub fn begin(level: LevelFilter, path: Option<&Path>) -> io::Result<()> {
    let (writer, ansi) = match path {
        Some(path) => (BoxMakeWriter::new(Mutex::new(LogFile::open(path)?)), false),
        None => (BoxMakeWriter::new(io::stderr), io::stderr().is_terminal()),
    };
    let format = tracing_subscriber::fmt::format().with_target(false).with_ansi(ansi);
    tracing_subscriber::fmt()
        .with_ansi(ansi)
        .event_format(Flood::new(format))
        .with_max_level(level)
        .with_writer(writer)
        .init();
    Ok(())
}

/// Where the logs of a server with this `dataDir` are.
pub fn folder(data_dir: &str) -> PathBuf {
    let folder = std::env::var_os("ZOO_LOG_DIR").filter(|folder| !folder.is_empty());
    folder.map_or(PathBuf::from(data_dir), PathBuf::from)
}
