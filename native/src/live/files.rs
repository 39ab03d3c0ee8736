//! The files through which servers and `zablab fault` find a running `zablab up`.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use rustix::fs::{Mode, OFlags};
use rustix::io::Errno;
use rustix::process::geteuid;
use serde::{Deserialize, Serialize};
use tracing::warn;

use super::protocol::encode;
use super::recorder::Recording;
use crate::admin::secret_files::{ATTACH_FILE, CONTROL_FILE, RECORDING_FILE};
use crate::failure::Failure;
use crate::file_system::{LockOutcome, probe_lock, try_lock};
use crate::process::Process;

/// The version of [`ControlInfo`].
pub const CONTROL_VERSION: u32 = 1;

/// Checks that the files which `up` replaces in `data` are absent, or left from an earlier run.
///
/// # Errors
/// Fails if one of them may be the user's own file.
pub fn require_replaceable(data: &Path) -> Result<(), Failure> {
    require_leftover(&data.join(CONTROL_FILE), |file| {
        Ok(serde_json::from_reader::<_, ControlInfo>(io::BufReader::new(file)).is_ok())
    })?;
    require_leftover(&data.join(RECORDING_FILE), Recording::is_leftover)
}

fn require_leftover(
    path: &Path,
    is_leftover: fn(&File) -> io::Result<bool>,
) -> Result<(), Failure> {
    if path.symlink_metadata().is_err() {
        return Ok(());
    }
    // A full disk leaves an empty file.
    let check = |file: File| Ok(file.metadata()?.len() == 0 || is_leftover(&file)?);
    let reason = match open_regular(path).and_then(check) {
        Ok(true) => return Ok(()),
        Ok(false) => "it is not a temporary file of `zablab up`".to_owned(),
        Err(error) => error.to_string(),
    };
    let path = path.display();
    Err(Failure::data(format!("cannot replace {path}: {reason}; move it, or use another --data")))
}

/// Opens a regular file for reading, without following a symbolic link or waiting for a FIFO.
fn open_regular(path: &Path) -> io::Result<File> {
    let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
    let file = match rustix::fs::open(path, flags, Mode::empty()) {
        Err(Errno::LOOP) => return Err(io::Error::other("it is a symbolic link")),
        opened => File::from(opened?),
    };
    match file.metadata()?.is_file() {
        true => Ok(file),
        false => Err(io::Error::other("it is not a regular file")),
    }
}

/// Opens a regular file that belongs to this user.
fn open_owned(path: &Path) -> io::Result<File> {
    let file = open_regular(path)?;
    if file.metadata()?.uid() != geteuid().as_raw() {
        return Err(io::Error::other("it belongs to another user"));
    }
    Ok(file)
}

/// The content of `control.json`.
#[derive(Serialize, Deserialize)]
pub struct ControlInfo {
    /// The format version.
    pub v: u32,
    /// The connect string of the ensemble.
    pub servers: String,
    /// The base URL of the control routes.
    pub control: String,
    /// The token that the control routes require.
    pub token: String,
}

impl ControlInfo {
    /// Writes the file.
    pub(super) fn write(&self, path: &Path) -> Result<PrivateFile, Failure> {
        PrivateFile::create(path, &encode(self))
    }
}

/// The content of `zablab.attach`.
#[derive(Serialize, Deserialize)]
pub struct AttachInfo {
    /// The loopback port on which `up` accepts its servers.
    pub port: u16,
    /// The token that `up` requires on that port.
    pub token: String,
    /// The id under which `up` knows the server.
    pub server: u16,
}

impl AttachInfo {
    /// Writes the file into `data_dir`.
    pub(super) fn write(&self, data_dir: &Path) -> Result<PrivateFile, Failure> {
        let path = data_dir.join(ATTACH_FILE);
        let file = PrivateFile::create(&path, &encode(self))?;
        // The server would ignore the file, and `up` would wait for it in vain.
        let metadata = open_owned(&path).and_then(|file| file.metadata()).map_err(|error| {
            let advice = "use --temporary, or --data on a file system with Unix permissions";
            Failure::general(format!("cannot use {}: {error}; {advice}", path.display()))
        })?;
        // Some file systems ignore the mode, such as Windows drives under WSL.
        if self.server == 1 && metadata.mode() & 0o077 != 0 {
            warn!("this file system lets other users read the token and the recording");
        }
        Ok(file)
    }

    /// Reads the file in `data_dir`, if a running `up` holds its lock. The file of a killed `up` is
    /// ignored, because its port may belong to another program by now. So is a file that another
    /// user has created, because its author would control the server.
    pub fn read(data_dir: &Path) -> Option<AttachInfo> {
        let path = data_dir.join(ATTACH_FILE);
        path.symlink_metadata().ok()?;
        let ignore = |error: &io::Error| warn!("ignoring {}: {error}", path.display());
        let file = open_owned(&path).inspect_err(ignore).ok()?;
        let is_locked = match probe_lock(&file).ok()? {
            LockOutcome::Acquired => false,
            LockOutcome::Busy => true,
            LockOutcome::Unsupported => Process::all().any(|process| process.writes_to(&path)),
        };
        serde_json::from_reader(is_locked.then(|| io::BufReader::new(file))?).ok()
    }
}

/// A locked file that only its owner can read, and that is removed when dropped.
pub(super) struct PrivateFile {
    path: PathBuf,
    _locked: File,
}

impl PrivateFile {
    fn create(path: &Path, text: &str) -> Result<PrivateFile, Failure> {
        let create = || -> io::Result<File> {
            // An existing file would keep its mode. If it cannot be removed, the next call fails.
            let _ = fs::remove_file(path);
            let mut file =
                OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?;
            file.write_all(text.as_bytes())?;
            if try_lock(&file, path)? == LockOutcome::Busy {
                // A starting server is probing the lock.
                file.lock()?;
            }
            Ok(file)
        };
        let failed = |error| Failure::general(format!("cannot write {}: {error}", path.display()));
        Ok(PrivateFile { _locked: create().map_err(failed)?, path: path.to_owned() })
    }
}

impl Drop for PrivateFile {
    fn drop(&mut self) {
        // A file that remains is harmless, because its token is no longer valid.
        let _ = fs::remove_file(&self.path);
    }
}

#[cfg(test)]
mod tests {
    use std::fs::Permissions;
    use std::os::unix::fs::{PermissionsExt, symlink};
    use std::process::Command;

    use super::*;
    use crate::testing::TempDir;

    #[test]
    fn only_a_regular_file_is_trusted() {
        let (dir, other) = (TempDir::new(), TempDir::new());
        let (path, other_path) = (dir.path().join(ATTACH_FILE), other.path().join(ATTACH_FILE));
        let file = AttachInfo { port: 1, token: "secret".into(), server: 1 }.write(dir.path());
        assert!(file.is_ok() && AttachInfo::read(dir.path()).is_some());

        symlink(&path, &other_path).expect("a link");
        assert!(AttachInfo::read(other.path()).is_none());
        fs::remove_file(&other_path).expect("it exists");
        assert!(Command::new("mkfifo").arg(&other_path).status().expect("mkfifo runs").success());
        assert!(AttachInfo::read(other.path()).is_none());
        // As on a file system without Unix permissions.
        fs::set_permissions(&path, Permissions::from_mode(0o777)).expect("it exists");
        assert!(AttachInfo::read(dir.path()).is_some());
    }

    #[test]
    fn only_leftovers_are_replaced() {
        let control = r#"{"v":1,"servers":"","control":"","token":""}"#;
        for (name, text, is_replaceable) in [
            (CONTROL_FILE, control, true),
            (CONTROL_FILE, "", true),
            (CONTROL_FILE, r#"{"mine":1}"#, false),
            (RECORDING_FILE, "ZREC\x01", true),
            (RECORDING_FILE, "my notes", false),
        ] {
            let dir = TempDir::new();
            fs::write(dir.path().join(name), text).expect("write failed");
            assert_eq!(require_replaceable(dir.path()).is_ok(), is_replaceable, "{name}: {text}");
        }
    }
}
