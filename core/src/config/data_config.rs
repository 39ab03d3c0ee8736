//! The part of a `zoo.cfg` that locates a server's files, for tools that do not start the server.

use alloc::string::String;

use super::keys::Keys;
use super::{ConfigError, FilesConfig, JavaOption};

/// Where a server's data is, and how it is read.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct DataConfig {
    /// `dataDir`.
    pub data_dir: String,
    /// `dataLogDir`, or `dataDir` if it is not set.
    pub data_log_dir: String,
    /// The defaults if one of its keys is invalid.
    pub files: FilesConfig,
    /// `autopurge.snapRetainCount`. An invalid value matters only to a purge.
    pub snapshots_kept: Result<usize, ConfigError>,
}

impl DataConfig {
    /// Reads these keys, and ignores errors in all others.
    ///
    /// # Errors
    /// The text is not a properties file, or has no `dataDir`.
    pub fn read(zoo_cfg: &str, options: &[JavaOption]) -> Result<DataConfig, ConfigError> {
        let mut keys = Keys::with_options(zoo_cfg, options).or_else(|_| Keys::parse(zoo_cfg))?;
        let data_dir = keys.required("dataDir")?;
        keys.take("autopurge.purgeInterval");
        Ok(DataConfig {
            data_log_dir: keys.data_log_dir().unwrap_or_else(|| data_dir.clone()),
            data_dir,
            files: keys.files().unwrap_or_default(),
            snapshots_kept: keys.purging().map(|purging| purging.keep),
        })
    }
}
