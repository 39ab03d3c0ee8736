//! The start of a recorded server: its configuration and the files that recovery reads.

use std::path::Path;

use bytes::Bytes;
use tracing::{info, warn};
use zablab_core::config::{Revision, ServerConfig};
use zablab_core::recording::{Content, EndReason, Start, recorded_zoo_cfg, server_config};
use zablab_core::request::session_passwords::SessionPasswords;
use zablab_core::storage::txnlog::HEADER_LEN;
use zablab_core::storage::{FileId, PurgePlan, ReadError};
use zablab_core::types::ServerId;

use super::file::{Ending, RecordingFile};
use super::redaction::Redaction;
use super::{Recorder, START_DATA_BYTES_MAX};
use crate::common::text;
use crate::server::storage::{Disk, PlannedPurge, Reader, is_copied_mark};

/// The number of bytes read from a data file at once.
const READ_BYTES: usize = 64 << 10;
/// Up to this total size, old snapshots and logs are recorded too.
const ALL_FILES_BYTES_MAX: usize = 1 << 20;

/// A server's state before recovery. It is recorded once recovery has succeeded.
#[derive(Debug)]
pub struct PendingStart {
    file: RecordingFile,
    server: ServerId,
    zoo_cfg: String,
    files: Vec<(FileId, Bytes)>,
}

impl PendingStart {
    /// Opens the recording at `path` for the server with id `server`, and reads the server's files.
    /// Returns `None` if the recording has ended, or must end because of this server.
    pub fn read(
        path: &Path,
        server: u16,
        config: &ServerConfig,
        disk: &Disk,
    ) -> Option<PendingStart> {
        let server = ServerId(server.into());
        let file = RecordingFile::open(path, server)
            .inspect_err(|error| warn!("not recording: cannot open {}: {error}", path.display()))
            .ok()??;
        let state = read_zoo_cfg(server, config)
            .and_then(|zoo_cfg| Ok((zoo_cfg, read_data_files(server, disk)?)));
        match state {
            Ok((zoo_cfg, files)) => Some(PendingStart { file, server, zoo_cfg, files }),
            Err(ending) => {
                info!("not recording: {}", ending.detail);
                file.end(ending);
                None
            }
        }
    }

    /// Records the start, and returns the recorder for the server's inputs.
    pub fn record(
        self,
        seed: u64,
        config: &ServerConfig,
        passwords: &SessionPasswords,
    ) -> Recorder {
        let PendingStart { file, server, zoo_cfg, files } = self;
        let start = Start { pid: std::process::id(), seed, zoo_cfg, files };
        file.append_record(server, Content::Start(start));
        Recorder::new(
            file,
            server,
            Redaction::new(passwords.clone(), config.core.features.digest_alg),
        )
    }
}

/// Returns the text of `zoo.cfg`, if it determines the server's behavior and involves no keys.
fn read_zoo_cfg(server: ServerId, config: &ServerConfig) -> Result<String, Ending> {
    let unsupported = |what| {
        let detail = format!("server {server} uses {what}, which cannot be recorded");
        Err(Ending::new(EndReason::Unsupported, detail))
    };
    if config.tls.is_some() || config.quorum_tls.is_some() {
        return unsupported("TLS");
    }
    if config.jaas.is_some() || config.quorum_auth.is_some() {
        return unsupported("SASL");
    }
    if config.core.features.reconfig {
        return unsupported("reconfigEnabled");
    }

    let path = &config.membership.file;
    let zoo_cfg = text::read(Path::new(path)).map_err(|error| unreadable(server, path, error))?;
    let zoo_cfg = recorded_zoo_cfg(&zoo_cfg, &config.core);
    let is_same = server_config(&zoo_cfg, server, Revision::LATEST).is_ok_and(|mut replayed| {
        replayed.membership.file.clone_from(path);
        (&replayed.membership, &replayed.core, replayed.files)
            == (&config.membership, &config.core, config.files)
            && replayed.four_letter_whitelist == config.four_letter_whitelist
    });
    if is_same {
        Ok(zoo_cfg)
    } else {
        unsupported("a -D option or another setting outside zoo.cfg")
    }
}

/// Reads all data files if they are small, and otherwise only those that recovery needs.
fn read_data_files(server: ServerId, disk: &Disk) -> Result<Vec<(FileId, Bytes)>, Ending> {
    let unlisted = |error| unreadable(server, "its data directory", error);
    let mut files = disk.list().map_err(unlisted)?;
    files.retain(|file| file.is_data_file() && !is_copied_mark(disk, file));
    if let Some(all) = read_files(server, disk, &files, ALL_FILES_BYTES_MAX)? {
        return Ok(all);
    }

    remove_superseded(&mut files, &PlannedPurge::new(disk, 1).map_err(unlisted)?.purge);
    read_files(server, disk, &files, START_DATA_BYTES_MAX)?.ok_or_else(|| {
        let mebibytes = START_DATA_BYTES_MAX >> 20;
        let detail =
            format!("the newest snapshot and logs of server {server} exceed {mebibytes} MiB");
        Ending::new(EndReason::DataTooLarge, detail)
    })
}

/// Removes the files from the list that precede the only snapshot that `purge` retains.
fn remove_superseded(files: &mut Vec<FileId>, purge: &PurgePlan) {
    let Some(snapshot) = purge.oldest else { return };
    let starts = files.iter().filter_map(FileId::log_start);
    let first_log = starts.filter(|start| start.0 <= snapshot.0.saturating_add(1)).max();
    files.retain(|file| match file.log_start() {
        Some(start) => Some(start) >= first_log,
        None => !purge.snapshots.contains(file),
    });
}

/// Returns `None` if the files have more than `room` bytes in total.
fn read_files(
    server: ServerId,
    disk: &Disk,
    files: &[FileId],
    mut room: usize,
) -> Result<Option<Vec<(FileId, Bytes)>>, Ending> {
    let mut reader = disk.reader();
    let mut read = Vec::new();
    for file in files {
        let contents = read_file(&mut reader, file, room)
            .map_err(|error| unreadable(server, &file.name, error))?;
        let Some(contents) = contents else { return Ok(None) };
        room -= contents.len();
        read.push((file.clone(), contents.into()));
    }
    Ok(Some(read))
}

/// Reads a file, without the preallocated zeros if it is a log. Returns `None` if the result would
/// be longer than `len_max`.
fn read_file(
    reader: &mut Reader<'_>,
    file: &FileId,
    len_max: usize,
) -> Result<Option<Vec<u8>>, ReadError> {
    static ZEROS: [u8; READ_BYTES] = [0; READ_BYTES];
    let mut contents = Vec::new();
    let mut offset = 0;
    loop {
        let chunk = reader.read(file, offset as u64, READ_BYTES)?;
        if chunk.is_empty() {
            return Ok(Some(contents));
        }

        // A log's header ends with zeros, but a complete record does not.
        let header_len = if offset == 0 { chunk.len().min(HEADER_LEN as usize) } else { 0 };
        let len = match file.log_start() {
            None => chunk.len(),
            Some(_) if chunk == ZEROS[..chunk.len()] => header_len,
            Some(_) => {
                header_len.max(chunk.iter().rposition(|byte| *byte != 0).map_or(0, |at| at + 1))
            }
        };

        if len > 0 {
            if offset + len > len_max {
                return Ok(None);
            }
            contents.resize(offset, 0);
            contents.extend_from_slice(&chunk[..len]);
        }
        offset += chunk.len();
    }
}

fn unreadable(server: ServerId, what: &str, error: impl std::fmt::Display) -> Ending {
    Ending::new(EndReason::WriteFailed, format!("server {server} cannot read {what}: {error}"))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use zablab_core::storage::StorageDir;

    use super::*;
    use crate::common::testing::TempDir;

    #[test]
    fn drops_only_the_zeros_at_the_end_of_a_log() {
        let dir = TempDir::new();
        let disk = Disk::new(dir.path(), dir.path()).expect("the directory is writable");
        let zeros = vec![0; 2 * READ_BYTES + 5];
        let sparse = [b"a", &zeros[..], b"b"].concat();
        for (name, start, len) in [
            ("log.1", &sparse[..], sparse.len()),
            ("log.2", b"ZKLG", HEADER_LEN as usize),
            ("snapshot.1", b"a", 1 + zeros.len()),
        ] {
            let file = FileId { folder: StorageDir::for_file_name(name), name: name.into() };
            let contents = [start, &zeros].concat();
            fs::write(disk.path(&file), &contents).expect("the directory is writable");
            let read = |len_max| read_file(&mut disk.reader(), &file, len_max);
            assert!(read(len) == Ok(Some(contents[..len].to_vec())), "{name}");
            assert_eq!(read(len - 1), Ok(None), "{name}");
        }
    }
}
