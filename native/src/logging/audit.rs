//! The audit log file, in the format of ZooKeeper's `conf/logback.xml`.
//!
//! Unlike the server log, the audit log has no levels and is not rate-limited.

use std::env;
use std::fmt::Write as _;
use std::io::Write;
use std::path::{Path, PathBuf};

use jiff::Zoned;
use tracing::{error, info};
use zablab_core::request::audit::{Audit, Outcome, Record};

use super::file::LogFile;
use crate::failure::Failure;
use crate::storage;

const FILE: &str = "zookeeper_audit.log";
/// The number of rotated files to keep, as in ZooKeeper.
///
/// Runtime limit (disks): Rotated audit log files, of 16 MiB each. The oldest is removed.
const MAX_ROTATED_FILES: u32 = 10;

/// The audit log of a running server.
#[derive(Debug)]
pub struct AuditLog {
    file: LogFile,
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
        let file = file.map_err(|error| {
            Failure::config(format!("audit.enable: cannot write {}: {error}", path.display()))
        })?;
        info!("writing the audit log to {}", path.display());
        let user = env::var("USER").unwrap_or_else(|_| rustix::process::getuid().to_string());
        let mut log = AuditLog { file: file.with_max_rotated_files(MAX_ROTATED_FILES), user };
        log.write(vec![Record::for_server("serverStart", Outcome::Success)]);
        Ok(log)
    }

    /// Appends the records with a single write, without syncing.
    pub fn write(&mut self, records: Vec<Record>) {
        if records.is_empty() {
            return;
        }
        let now = Zoned::now().strftime("%Y-%m-%d %H:%M:%S,%3f").to_string();
        let mut lines = String::new();
        for mut record in records {
            record.user.get_or_insert_with(|| self.user.clone());
            let _infallible = writeln!(lines, "{now} INFO o.a.z.a.Slf4jAuditLogger: {record}");
        }
        if let Err(why) = self.file.write_all(lines.as_bytes()) {
            error!("cannot write {FILE}, dropping audit records: {why}");
        }
    }

    /// Records the operations that are still pending, and the server's stop.
    pub fn finish(mut self, audit: &mut Audit) {
        audit.abandon_pending();
        self.write(audit.take());
        self.write(vec![Record::for_server("serverStop", Outcome::Invoked)]);
    }
}
