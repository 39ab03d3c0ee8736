//! The file from which a standalone server derives its session passwords.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

use serde::{Deserialize, Serialize};
use zablab_core::request::session_passwords::SessionSecret;
use zablab_core::types::SessionId;

use super::owner::create_new;
use crate::common::file_system::sync_dir;

/// The file's name in `dataDir`.
pub const FILE_NAME: &str = "sessionSecret";

/// The file's content, as JSON.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Stored {
    key: [u8; 32],
    older_sessions: Vec<i64>,
}

/// Reads the secret in `data_dir`, if there is one.
///
/// # Errors
/// Fails if the file is unreadable or damaged.
pub fn read(data_dir: &Path) -> io::Result<Option<SessionSecret>> {
    let json = match fs::read(data_dir.join(FILE_NAME)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        result => result?,
    };
    let Stored { key, older_sessions } = serde_json::from_slice(&json)?;
    Ok(Some(SessionSecret {
        key,
        older_sessions: older_sessions.into_iter().map(SessionId).collect(),
    }))
}

/// Writes the secret durably. After a crash, the file is whole or absent.
///
/// # Errors
/// Fails if a file system operation fails.
pub fn write(data_dir: &Path, secret: &SessionSecret) -> io::Result<()> {
    let older_sessions = secret.older_sessions.iter().map(|session| session.0).collect();
    let json = serde_json::to_vec(&Stored { key: secret.key, older_sessions })?;

    let path = data_dir.join(FILE_NAME);
    let temporary = path.with_extension("tmp");
    // If a leftover cannot be removed, the next call reports that.
    let _ = fs::remove_file(&temporary);
    let mut file = create_new(&temporary)?;
    file.write_all(&json)?;
    file.sync_data()?;
    fs::rename(temporary, path)?;
    sync_dir(&File::open(data_dir)?, data_dir)
}
