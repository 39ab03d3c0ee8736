//! Temporary directories, and the files in a directory.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};

/// A temporary directory that is deleted when dropped.
pub struct TempDir(PathBuf);

impl TempDir {
    /// Creates an empty temporary directory.
    pub fn new() -> TempDir {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let count = COUNT.fetch_add(1, Ordering::Relaxed);
        let name = format!("zablab-test-{}-{count}", std::process::id());
        let path = std::env::temp_dir().join(name);
        fs::create_dir_all(&path).expect("temporary directory is created");
        TempDir(path)
    }

    /// Returns the path of the directory.
    pub fn path(&self) -> &Path {
        &self.0
    }
}

impl Default for TempDir {
    fn default() -> TempDir {
        TempDir::new()
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        // Keep the logs after a failure.
        if !std::thread::panicking() {
            let _ = fs::remove_dir_all(&self.0);
        }
    }
}

/// Copies the directory `from`, with its subdirectories, to `to`.
///
/// # Errors
/// Fails if a file cannot be copied.
pub fn copy_directory(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let from = entry.path();
        let to = to.join(entry.file_name());
        let copied =
            if from.is_dir() { copy_directory(&from, &to) } else { fs::copy(from, to).map(drop) };
        match copied {
            // A running server may have renamed a temporary file.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            result => result?,
        }
    }
    Ok(())
}

/// Returns the files in `version-2` of a data directory whose names start with `prefix`, sorted.
pub fn data_files(data_dir: &Path, prefix: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(data_dir.join("version-2")).expect("data directory exists");
    let entries = entries.map(|entry| entry.expect("entry is readable"));
    let named = entries.filter(|entry| entry.file_name().to_string_lossy().starts_with(prefix));
    let mut paths: Vec<PathBuf> = named.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// Returns everything below `dir`, with the content of each file.
pub fn contents(dir: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(dir).expect("a directory") {
        let path = entry.expect("entry is readable").path();
        if path.is_dir() {
            files.extend(contents(&path));
        }
        let content = if path.is_file() { fs::read(&path) } else { Ok(Vec::new()) };
        files.insert(path, content.expect("file is readable"));
    }
    files
}
