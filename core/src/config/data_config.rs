//! The part of a `zoo.cfg` that locates a server's files, for tools that do not start the server.

use alloc::string::String;

use super::keys::ConfigReader;
use super::{ConfigError, FilesConfig, JavaOption};

/// The location and file settings of a server's data.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DataConfig {
    /// `dataDir`.
    pub data_dir: String,
    /// `dataLogDir`, or `dataDir` if it is not set.
    pub data_log_dir: String,
    /// The log and snapshot settings, or the defaults if any of their keys is invalid.
    pub files: FilesConfig,
    /// `autopurge.snapRetainCount`. An invalid value is an error only when purging.
    pub snapshots_kept: Result<usize, ConfigError>,
}

impl DataConfig {
    /// Reads the storage settings from a `zoo.cfg`, ignoring errors in all other keys.
    ///
    /// # Errors
    /// Fails if the text is not a valid properties file or has no `dataDir`.
    pub fn read(zoo_cfg: &str, options: &[JavaOption]) -> Result<DataConfig, ConfigError> {
        let mut keys = ConfigReader::with_options(zoo_cfg, options)
            .or_else(|_| ConfigReader::parse(zoo_cfg))?;
        let data_dir = keys.required("dataDir")?;
        keys.take("autopurge.purgeInterval");
        Ok(DataConfig {
            data_log_dir: keys.data_log_dir().unwrap_or_else(|| data_dir.clone()),
            data_dir,
            files: keys.files().unwrap_or_default(),
            snapshots_kept: keys.purge_config().map(|purging| purging.keep),
        })
    }
}
