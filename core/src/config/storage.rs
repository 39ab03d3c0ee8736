//! Configuration of transaction logs and snapshots.

use super::ConfigError;
use super::keys::ConfigReader;
use crate::limits;

/// The largest `preAllocSize`, in KiB: 1 TiB.
const PREALLOCATE_KIB_MAX: i64 = 1 << 30;
/// The maximum `snapSizeLimitInKb` that does not overflow when converted to bytes.
const SNAP_KIB_MAX: i64 = i64::MAX / 1024;

/// Settings for writing and recovering transaction logs and snapshots.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct FilesConfig {
    /// The preallocation size of log files, in bytes. 0 disables preallocation.
    pub preallocate: u64,
    /// The snapshot compression method (`snapshot.compression.method`).
    pub packing: Option<Compression>,
    /// Whether to recover from logs alone when there is no snapshot (`snapshot.trust.empty`), as in
    /// a new data directory of ZooKeeper before 3.5.3.
    pub trusts_logs: bool,
}

impl Default for FilesConfig {
    fn default() -> Self {
        FilesConfig { preallocate: limits::LOG_PREALLOCATE, packing: None, trusts_logs: false }
    }
}

/// A snapshot compression method, identified by the file extension. The driver does the
/// compression.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum Compression {
    /// `.gz`: gzip.
    Gzip,
    /// `.snappy`: Snappy with `snappy-java` framing.
    Snappy,
}

impl Compression {
    /// Returns the compression method indicated by a file name.
    pub fn from_file_name(name: &str) -> Option<Compression> {
        [Compression::Gzip, Compression::Snappy].into_iter().find(|it| name.ends_with(it.suffix()))
    }

    /// Returns the file extension, including the dot.
    pub(crate) fn suffix(self) -> &'static str {
        match self {
            Compression::Gzip => ".gz",
            Compression::Snappy => ".snappy",
        }
    }
}

impl ConfigReader {
    pub(super) fn files(&mut self) -> Result<FilesConfig, ConfigError> {
        let preallocate = self.read_integer("preAllocSize", i64::MIN..=PREALLOCATE_KIB_MAX)?;
        Ok(FilesConfig {
            preallocate: preallocate
                .map_or(limits::LOG_PREALLOCATE, |kib| kib.max(0).unsigned_abs() << 10),
            packing: self.compression(),
            trusts_logs: self.read_boolean("snapshot.trust.empty", false)?,
        })
    }

    /// Reads the compression method. As in ZooKeeper, an unknown one disables compression, but with
    /// a warning.
    fn compression(&mut self) -> Option<Compression> {
        let property = self.take("snapshot.compression.method")?;
        match property.value.to_ascii_lowercase().as_str() {
            "gz" => Some(Compression::Gzip),
            "snappy" => Some(Compression::Snappy),
            "" | "checked" => None,
            _ => {
                self.warn_about(&property, "is neither gz nor snappy; compression is disabled");
                None
            }
        }
    }

    /// Reads `snapCount`. As in ZooKeeper, the minimum is 2, because the random offset is drawn
    /// from half of the value.
    pub(super) fn snap_count(&mut self) -> Result<u64, ConfigError> {
        let given = self.read_integer("snapCount", i64::MIN..=i64::MAX)?;
        if given.is_some_and(|count| count < 2) {
            self.warn("snapCount was raised to 2".into());
        }
        Ok(given.map_or(limits::SNAP_COUNT, |count| count.max(2).unsigned_abs()))
    }

    /// Reads `snapSizeLimitInKb` as bytes. As in ZooKeeper, zero or a negative value means no
    /// limit.
    pub(super) fn snap_bytes(&mut self) -> Result<Option<u64>, ConfigError> {
        let limit = self.read_integer("snapSizeLimitInKb", i64::MIN..=SNAP_KIB_MAX)?;
        Ok(match limit {
            Some(kib) if kib > 0 => Some(kib.unsigned_abs() << 10),
            Some(_) => None,
            None => Some(limits::SNAP_BYTES),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::zoo_cfg::tests::parse_standalone as parse;

    #[test]
    fn reads_log_and_snapshot_keys() {
        let usual = parse("");
        assert_eq!(usual.files, FilesConfig::default());
        assert_eq!(usual.core.snap_bytes, Some(4 << 30));
        let given = parse(
            "preAllocSize=100\nsnapshot.compression.method=GZ\n\
             snapshot.trust.empty=true\nsnapSizeLimitInKb=8",
        );
        let packing = Some(Compression::Gzip);
        let files = FilesConfig { preallocate: 102_400, packing, trusts_logs: true };
        assert_eq!((given.files, given.core.snap_bytes), (files, Some(8192)));
        assert!(given.warnings.is_empty());
        assert_eq!(parse("snapSizeLimitInKb=-1").core.snap_bytes, None);
        let unknown = parse("snapshot.compression.method=zstd");
        assert_eq!((unknown.files.packing, unknown.warnings.len()), (None, 1));
    }
}
