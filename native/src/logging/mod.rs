//! Where log lines go, and what keeps them from filling the disk: [`flood`] bounds how many lines
//! of one kind are written, [`file`] how long the file gets.
//!
//! Not here: which events of the core have a line (see [`crate::journal`]).

mod audit;
mod file;
mod flood;

use std::io::{self, IsTerminal};
use std::path::Path;
use std::sync::Mutex;

use tracing::level_filters::LevelFilter;
use tracing_subscriber::fmt::writer::BoxMakeWriter;

pub use self::audit::AuditLog;
use self::file::LogFile;
pub use self::file::append_to;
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
        // It would report a full disk on standard error, and panic if that is on the same disk.
        .log_internal_errors(false)
        .event_format(Flood::new(format))
        .with_max_level(level)
        .with_writer(writer)
        .init();
    Ok(())
}
