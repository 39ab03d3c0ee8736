//! The audit log file, in the format of ZooKeeper's `conf/logback.xml`.
//!
//! Unlike the server log, the audit log has no levels and is not rate-limited.

use std::env;
use std::fmt::Write as _;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;
use tracing::{error, info};
use zablab_core::request::audit::{Audit, Outcome, Record};

use super::file::LogFile;
use super::queue::{Entry, LineQueue, count_lines};
use crate::common::failure::Failure;
use crate::server::storage;

const FILE: &str = "zookeeper_audit.log";
/// The number of rotated files to keep, as in ZooKeeper.
///
/// Runtime limit (disks): Rotated audit log files, of 16 MiB each. The oldest is removed.
const MAX_ROTATED_FILES: u32 = 10;
/// The capacity of the queue.
///
/// Runtime limit (disks, bytes): Audit records that wait for a stalled disk. Further records are
/// dropped, and both logs say how many.
const QUEUE_BYTES_MAX: usize = 32 << 20;

static QUEUE: OnceLock<LineQueue> = OnceLock::new();

/// The audit log of a running server.
#[derive(Debug)]
pub struct AuditLog {
    queue: LineQueue,
    /// The system's time zone, which is looked up once because that reads files.
    zone: TimeZone,
    /// The operating system user that runs the server.
    user: String,
}

impl AuditLog {
    /// Returns the path of the audit log in `log_dir`.
    pub fn path(log_dir: &Path) -> PathBuf {
        log_dir.join(FILE)
    }

    /// Opens the audit log and records the server's start.
    ///
    /// # Errors
    /// Fails if the file cannot be opened for writing.
    pub fn open(log_dir: &Path) -> Result<AuditLog, Failure> {
        let path = AuditLog::path(log_dir);
        let file = storage::create_dirs(log_dir).and_then(|()| LogFile::open(&path));
        let zone = TimeZone::system();
        let queue = file.map(|mut file| {
            file.max_rotated_files = MAX_ROTATED_FILES;
            let zone = zone.clone();
            LineQueue::start("audit", QUEUE_BYTES_MAX, move |it| write_entry(&mut file, &zone, it))
        });
        let queue = queue.map_err(|error| {
            Failure::config(format!("audit.enable: cannot write {}: {error}", path.display()))
        })?;
        info!("writing the audit log to {}", path.display());

        let user = env::var("USER").unwrap_or_else(|_| rustix::process::getuid().to_string());
        QUEUE.get_or_init(|| queue.clone());
        let mut log = AuditLog { queue, zone, user };
        log.write(vec![Record::for_server("serverStart", Outcome::Success)]);
        Ok(log)
    }

    /// Queues the records, which are appended with a single write and not synced.
    pub fn write(&mut self, records: Vec<Record>) {
        if records.is_empty() {
            return;
        }
        let now = format_now(&self.zone);
        let mut lines = String::new();
        for mut record in records {
            record.user.get_or_insert_with(|| self.user.clone());
            let _infallible = writeln!(lines, "{now} INFO o.a.z.a.Slf4jAuditLogger: {record}");
        }
        if self.queue.push(lines.into()) {
            let mebibytes = QUEUE_BYTES_MAX >> 20;
            error!("dropping audit records: {mebibytes} MiB are waiting to be written to {FILE}");
        }
    }

    /// Records the operations that are still pending, and the server's stop.
    pub fn finish(mut self, audit: &mut Audit) {
        audit.abandon_pending();
        self.write(audit.take());
        self.write(vec![Record::for_server("serverStop", Outcome::Invoked)]);
    }
}

/// Waits up to `timeout` for the queued records to be written, and reports any that are not.
pub fn flush(timeout: Duration) {
    if let Some(count @ 1..) = QUEUE.get().map(|queue| queue.flush(timeout)) {
        let seconds = timeout.as_secs();
        error!("up to {count} audit records were not written to {FILE} within {seconds} s");
    }
}

fn write_entry(file: &mut impl Write, zone: &TimeZone, entry: Entry) {
    let text = match entry {
        Entry::Text(text) => text,
        Entry::Dropped(count) => {
            let message = format!("dropped {count} audit records while {FILE} was stalled");
            error!("{message}");
            format!("{} ERROR o.a.z.a.Slf4jAuditLogger: {message}\n", format_now(zone)).into()
        }
    };
    if let Err(why) = file.write_all(&text) {
        error!("cannot write {FILE}, dropping {} audit records: {why}", count_lines(&text));
    }
}

fn format_now(zone: &TimeZone) -> String {
    zone.to_datetime(Timestamp::now()).strftime("%Y-%m-%d %H:%M:%S,%3f").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_dropped_records_in_the_file() {
        let mut file = Vec::new();
        write_entry(&mut file, &TimeZone::UTC, Entry::Dropped(7));
        let line = String::from_utf8_lossy(&file);
        assert!(line.contains(" ERROR ") && line.contains("dropped 7 audit records"), "{line}");
    }
}
