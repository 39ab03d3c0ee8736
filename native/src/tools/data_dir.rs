//! Resolves a command-line path, either a `zoo.cfg` or a directory, to a server's data directories.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use zablab_core::config::FilesConfig;

use crate::common::failure::Failure;
use crate::common::file_system::may_exist;
use crate::server::config_file::{self, config_error};
use crate::server::in_use::{self, Port};
use crate::server::script_variables::default_pid_file;
use crate::server::storage::{self, Disk, VERSION_DIR};

/// A server's snapshot and transaction log directories.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DataDir {
    /// The `dataDir` directory.
    pub data: PathBuf,
    /// The `dataLogDir` directory.
    pub logs: PathBuf,
    /// The storage settings from the configuration.
    pub files: FilesConfig,
    /// The configured number of snapshots to retain, if there is a configuration. Only `purge`
    /// requires a valid value.
    pub keep: Result<Option<usize>, Failure>,
    /// The `zoo.cfg` that names the directories, if there is one.
    pub config: Option<PathBuf>,
}

impl DataDir {
    /// Resolves `path`, which is a `zoo.cfg`, a `dataDir` or its `version-2` subdirectory. If
    /// `path` is a directory, `logs` optionally gives a separate log directory.
    ///
    /// # Errors
    /// Fails if `path` is neither a configuration file nor a data directory.
    pub fn resolve(path: &Path, logs: Option<&Path>) -> Result<DataDir, Failure> {
        if path.is_dir() {
            let data = find_data_dir(path)?;
            let logs = logs.map_or(Ok(data.clone()), find_data_dir)?;
            let files = FilesConfig::default();
            return Ok(DataDir { data, logs, files, keep: Ok(None), config: None });
        }
        DataDir::from_config(path)
    }

    /// Reads the directories from a `zoo.cfg`. The other settings do not have to be valid.
    ///
    /// # Errors
    /// Fails if the file cannot be read or has no `dataDir`.
    pub fn from_config(path: &Path) -> Result<DataDir, Failure> {
        let config = config_file::load_data_config(path)?;
        Ok(DataDir {
            data: config.data_dir.into(),
            logs: config.data_log_dir.into(),
            files: config.files,
            keep: config.snapshots_kept.map(Some).map_err(|error| config_error(path, error)),
            config: Some(path.to_owned()),
        })
    }

    /// Checks that no process is using the data or listening on a configured port.
    ///
    /// # Errors
    /// The error names the process or the port that is in use.
    pub fn require_unused(&self) -> Result<(), Failure> {
        for dir in [&self.data, &self.logs] {
            if let Some(pid) = storage::holder_pid(dir) {
                let dir = dir.display();
                let message = format!("{dir} is in use by process {pid}; stop that process first");
                return Err(Failure::data(message));
            }
        }
        in_use::require_unused(&[&self.data, &self.logs])?;
        in_use::check_pid_file_process(&default_pid_file(&self.data))?;
        let config = self.config.as_deref().and_then(|path| config_file::load(path).ok());
        match config.iter().flat_map(Port::all).find(Port::is_bound) {
            Some(Port { addr, .. }) => Err(Failure::data(format!(
                "a process is listening on {addr} and may be using {}; stop that process first",
                self.data.display()
            ))),
            None => Ok(()),
        }
    }

    /// Checks that both directories can be listed. Unlike a server, a tool accepts files in the
    /// wrong one.
    ///
    /// # Errors
    /// Fails with the cause for which a server would refuse the directories, if there is one.
    pub fn require_readable(&self) -> Result<(), Failure> {
        let disk = Disk::at(&self.data, &self.logs);
        let Err(error) = disk.list() else { return Ok(()) };
        storage::check_layout(&disk).map_err(Failure::data)?;

        if error.source.kind() == ErrorKind::NotFound
            && let Some(cause) = storage::missing_dir_cause(&error.path)
        {
            return Err(Failure::data(format!("cannot find {}: {cause}", error.path.display())));
        }
        Err(Failure::data(error))
    }

    /// Returns a [`Disk`] for these directories, which reads the logs as a starting server would.
    pub fn disk(&self) -> Disk {
        storage::hide_interrupted_move(Disk::at(&self.data, &self.logs))
    }
}

fn find_data_dir(path: &Path) -> Result<PathBuf, Failure> {
    if may_exist(&path.join(VERSION_DIR)) && !path.join(VERSION_DIR).is_file() {
        return Ok(path.to_owned());
    }
    match path.parent() {
        Some(parent) if path.ends_with(VERSION_DIR) => Ok(parent.to_owned()),
        Some(_) | None => {
            let dir = path.join(VERSION_DIR);
            Err(Failure::data(match storage::missing_dir_cause(&dir) {
                Some(cause) => format!("cannot find {}: {cause}", dir.display()),
                None => {
                    format!("{} is not a data directory: missing {VERSION_DIR}", path.display())
                }
            }))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::testing::TempDir;

    #[test]
    fn resolves_config_file_and_directory_paths() {
        let dir = TempDir::new();
        let data = dir.path().join("data");
        let logs = dir.path().join("logs");
        let zoo_cfg = dir.path().join("zoo.cfg");
        let text = format!(
            "clientPort=1\ndataDir={}\ndataLogDir={}\nautopurge.snapRetainCount=7\n",
            data.display(),
            logs.display()
        );
        std::fs::write(&zoo_cfg, text).expect("write failed");
        assert_eq!(DataDir::resolve(dir.path(), None).expect_err("there is no data").code, 3);
        Disk::new(&data, &logs).expect("failed to create the directories");
        let by_config = DataDir::resolve(&zoo_cfg, None).expect("a zoo.cfg");
        assert_eq!((&by_config.data, &by_config.logs), (&data, &logs));
        assert_eq!(by_config.keep, Ok(Some(7)));
        for path in [data.clone(), data.join("version-2")] {
            let alone = DataDir {
                data: data.clone(),
                logs: data.clone(),
                files: FilesConfig::default(),
                keep: Ok(None),
                config: None,
            };
            assert_eq!(DataDir::resolve(&path, None), Ok(alone.clone()));
            let both = DataDir { logs: logs.clone(), ..alone };
            assert_eq!(DataDir::resolve(&path, Some(&logs)), Ok(both));
        }
    }
}
