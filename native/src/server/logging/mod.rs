//! Sets up logging and bounds its cost: [`rate_limit`] limits the lines per call site, [`file`]
//! limits the file size, and [`queue`] keeps a server running while its log is stalled.
//!
//! For the log lines of core events, see [`crate::server::event_logger`].

mod audit;
mod file;
mod queue;
mod rate_limit;

use std::io::{self, IsTerminal, Write};
use std::path::Path;
use std::sync::{Arc, OnceLock, mpsc};
use std::time::Duration;
use std::{panic, process, thread};

use jiff::Timestamp;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::fmt::writer::BoxMakeWriter;

pub(super) use self::audit::AuditLog;
use self::file::LogFile;
pub use self::file::open_for_append;
use self::queue::{Entry, LineQueue};
use self::rate_limit::RateLimitedFormat;

/// The capacity of the server log's queue.
///
/// Runtime limit (disks, bytes): Lines of the server log that wait for a stalled disk or pipe.
/// Further lines are dropped and counted.
const QUEUE_BYTES_MAX: usize = 4 << 20;
/// How long to wait for each stalled log.
///
/// Runtime limit (disks, s): Time that an exiting server waits for a stalled server log or audit
/// log. The remaining lines are lost.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(3);

static SERVER_LOG: OnceLock<LineQueue> = OnceLock::new();

/// Initializes the logging of a command-line tool, which writes directly to standard error.
pub fn init_for_tool(level: LevelFilter) {
    install(level, BoxMakeWriter::new(io::stderr), io::stderr().is_terminal());
}

/// Initializes the logging of a server, to the file at `path` or to standard error. [`flush`] must
/// be called before the process exits.
///
/// # Errors
/// Fails if the file cannot be opened for writing.
pub fn init_for_server(level: LevelFilter, path: Option<&Path>) -> io::Result<()> {
    let (mut output, ansi): (Box<dyn Write + Send>, bool) = match path {
        Some(path) => (Box::new(LogFile::open(path)?), false),
        None => (Box::new(io::stderr()), io::stderr().is_terminal()),
    };
    let write = move |entry| {
        // There is nowhere to report a failure.
        let _ = output.write_all(&match entry {
            Entry::Text(text) => text,
            Entry::Dropped(count) => {
                let now = Timestamp::now();
                format!("{now:.6}  WARN dropped {count} lines while this log was stalled\n").into()
            }
        });
    };

    let queue = LineQueue::start("logger", QUEUE_BYTES_MAX, write);
    SERVER_LOG.get_or_init(|| queue.clone());
    install(level, BoxMakeWriter::new(Arc::new(queue)), ansi);
    flush_on_panic();
    Ok(())
}

/// Waits a limited time until the queued lines of a server have been written.
pub fn flush() {
    audit::flush(FLUSH_TIMEOUT);
    if let Some(queue) = SERVER_LOG.get() {
        queue.flush(FLUSH_TIMEOUT);
    }
}

/// Prints the last line of the process to standard error. A server waits only a limited time.
pub fn print_last_line(line: String) {
    // On a full disk `eprintln!` would panic, and change the exit code.
    let print = move || drop(writeln!(io::stderr(), "{line}"));
    if SERVER_LOG.get().is_none() {
        return print();
    }

    let (sender, printed) = mpsc::channel();
    let in_background = print.clone();
    let spawned = thread::Builder::new().spawn(move || {
        in_background();
        let _ = sender.send(());
    });
    match spawned {
        Ok(_) => drop(printed.recv_timeout(FLUSH_TIMEOUT)),
        Err(_) => print(),
    }
}

/// Makes a panic write the queued lines before its own message.
fn flush_on_panic() {
    let print = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        flush();
        // A server must not outlive a panic, even if standard error is stalled.
        let _ = thread::Builder::new().spawn(|| {
            thread::sleep(FLUSH_TIMEOUT);
            process::abort();
        });
        print(panic);
    }));
}

fn install(level: LevelFilter, writer: BoxMakeWriter, ansi: bool) {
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
}
