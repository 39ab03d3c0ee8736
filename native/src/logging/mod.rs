//! Sets up logging and bounds its disk usage: [`rate_limit`] limits the lines per call site, and
//! [`file`] limits the file size.
//!
//! For the log lines of core events, see [`crate::event_logger`].

mod audit;
mod file;
mod rate_limit;

use std::io::{self, IsTerminal};
use std::path::Path;
use std::sync::Mutex;

use tracing::level_filters::LevelFilter;
use tracing_subscriber::fmt::writer::BoxMakeWriter;

pub use self::audit::AuditLog;
use self::file::LogFile;
pub use self::file::open_for_append;
use self::rate_limit::RateLimitedFormat;

/// Initializes logging at `level`, to the file at `path` or to standard error.
///
/// # Errors
/// Fails if the file cannot be opened for writing.
pub fn init(level: LevelFilter, path: Option<&Path>) -> io::Result<()> {
    let (writer, ansi) = match path {
        Some(path) => (BoxMakeWriter::new(Mutex::new(LogFile::open(path)?)), false),
        None => (BoxMakeWriter::new(io::stderr), io::stderr().is_terminal()),
    };
    let format = tracing_subscriber::fmt::format().with_target(false).with_ansi(ansi);
    tracing_subscriber::fmt()
        .with_ansi(ansi)
        // Do not report log write errors on standard error: if it is on the same full disk, that
        // write panics.
        .log_internal_errors(false)
        .event_format(RateLimitedFormat::new(format))
        .with_max_level(level)
        .with_writer(writer)
        .init();
    Ok(())
}
