//! Skips a build step whose inputs have not changed since it last succeeded.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;
use std::process::Stdio;

use crate::shell::{Result, at, git, root};

/// A hash of a step's inputs, and the file that has the hash of its last run. That file can be
/// served with the page, so it must not reveal any paths.
pub struct Stamp {
    path: PathBuf,
    hash: String,
}

impl Stamp {
    /// Hashes each file's path, size and modification time. `settings` are the other inputs.
    pub fn new(path: PathBuf, files: &[PathBuf], settings: &str) -> Stamp {
        let mut hasher = DefaultHasher::new();
        settings.hash(&mut hasher);
        for file in files {
            let state = fs::metadata(file).ok().map(|it| (it.len(), it.modified().ok()));
            (file, state).hash(&mut hasher);
        }
        Stamp { path, hash: format!("{:016x}", hasher.finish()) }
    }

    /// Runs `step`, unless it last succeeded with the same inputs.
    pub fn run_if_outdated(&self, step: impl FnOnce() -> Result) -> Result {
        if fs::read_to_string(&self.path).is_ok_and(|previous| previous == self.hash) {
            return Ok(());
        }

        // Otherwise the output of an interrupted step could pass for that of the previous run.
        if self.path.exists() {
            fs::remove_file(&self.path).map_err(at(&self.path))?;
        }
        step()?;
        fs::write(&self.path, &self.hash).map_err(at(&self.path))
    }
}

/// Returns the files that Git does not ignore, or `None` if the workspace is not a clone.
pub fn repository_files() -> Option<Vec<PathBuf>> {
    if !root().join(".git").exists() {
        return None;
    }
    let arguments = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
    let listed = git().args(arguments).stderr(Stdio::null()).output().ok()?;
    if !listed.status.success() {
        return None;
    }
    let names = String::from_utf8(listed.stdout).ok()?;
    Some(names.split_terminator('\0').map(|name| root().join(name)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_runs_again_after_a_change_or_a_failure() -> Result {
        let directory = std::env::temp_dir().join(format!("zablab-stamp-{}", std::process::id()));
        fs::create_dir_all(&directory).map_err(at(&directory))?;
        let input = directory.join("input");
        let runs = |settings: &str, result: Result| {
            let stamp = Stamp::new(directory.join("stamp"), std::slice::from_ref(&input), settings);
            let mut has_run = false;
            _ = stamp.run_if_outdated(|| {
                has_run = true;
                result
            });
            has_run
        };

        assert!(runs("a", Ok(())));
        assert!(!runs("a", Ok(())));
        assert!(fs::read_to_string(directory.join("stamp")).is_ok_and(|it| !it.contains("input")));
        fs::write(&input, "new").map_err(at(&input))?;
        assert!(runs("a", Ok(())));
        assert!(runs("b", Err("interrupted".into())));
        assert!(runs("a", Ok(())));
        fs::remove_dir_all(&directory).map_err(at(&directory))
    }
}
