//! File operations whose errors name the path.

use std::fs;
use std::path::{Path, PathBuf};

use crate::shell::{Result, at, root};

/// The directories that hold no sources.
const SKIPPED_DIRS: &[&str] = &["target", "node_modules", ".git", "zablab-data"];

/// Reads a text file.
pub fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).map_err(at(path))
}

/// Creates a directory, or removes everything in it.
pub fn empty_dir(path: &Path) -> Result {
    if path.exists() {
        fs::remove_dir_all(path).map_err(at(path))?;
    }
    fs::create_dir_all(path).map_err(at(path))
}

/// Waits until no other process has the lock `name`, and holds it until the file is dropped.
pub fn lock(name: &str) -> Result<fs::File> {
    let directory = root().join("target/locks");
    fs::create_dir_all(&directory).map_err(at(&directory))?;
    let path = directory.join(name);
    let file = fs::File::create(&path).map_err(at(&path))?;
    file.lock().map_err(at(&path))?;
    Ok(file)
}

/// Lists the regular files below `dir` in order, except those in [`SKIPPED_DIRS`].
pub fn files_below(dir: &Path) -> Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(dir).map_err(at(dir))? {
        let entry = entry.map_err(at(dir))?;
        let kind = entry.file_type().map_err(at(dir))?;
        if SKIPPED_DIRS.iter().any(|name| entry.file_name() == *name) {
            continue;
        }

        if kind.is_dir() {
            paths.extend(files_below(&entry.path())?);
        } else if kind.is_file() {
            paths.push(entry.path());
        }
    }
    paths.sort();
    Ok(paths)
}

/// Lists the Rust sources below `dir` in order.
pub fn rust_files(dir: &Path) -> Result<Vec<PathBuf>> {
    let mut paths = files_below(dir)?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "rs"));
    Ok(paths)
}
