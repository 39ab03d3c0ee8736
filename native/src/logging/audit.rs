//! The file of the audit log, with lines as ZooKeeper's `conf/logback.xml` lays them out.
//!
//! Unlike the server's own log it has no levels, and no line is left out when many come.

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
/// How many older files stay, as many as in ZooKeeper.
///
/// Operators see (disks): Older files of the audit log, of 16 MiB each. The oldest is
/// removed.
const OLDER_MAX: u32 = 10;

/// The audit log of a running server.
#[derive(Debug)]
pub struct AuditLog {
    file: LogFile,
    /// Who runs the server.
    user: String,
}

impl AuditLog {
    /// The file in this log directory.
    pub fn path(log_dir: &Path) -> PathBuf {
        log_dir.join(FILE)
    }

    /// Opens it, and records the start.
    ///
    /// # Errors
    /// It cannot be written.
    pub fn begin(log_dir: &Path) -> Result<AuditLog, Failure> {
        let path = AuditLog::path(log_dir);
        let file = storage::create_dirs(log_dir).and_then(|()| LogFile::open(&path));
        let file = file.map_err(|error| {
            Failure::config(format!("audit.enable: cannot write {}: {error}", path.display()))
        })?;
        info!("the audit log is {}", path.display());
        let user = env::var("USER").unwrap_or_else(|_| rustix::process::getuid().to_string());
        let mut log = AuditLog { file: file.keeping(OLDER_MAX), user };
        log.write(vec![Record::of_server("serverStart", Outcome::Success)]);
        Ok(log)
    }

    /// Hands the records to the system with one write, and does not wait for the disk.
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
            error!("lines of {FILE} are lost: {why}");
        }
    }

    /// Records what is still under way, and the stop.
    pub fn finish(mut self, audit: &mut Audit) {
        audit.give_up();
        self.write(audit.take());
        self.write(vec![Record::of_server("serverStop", Outcome::Invoked)]);
    }
}
