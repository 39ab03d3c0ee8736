//! Skips a build step whose inputs have not changed since it last succeeded.

use std::fmt::Write;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use crate::shell::{Result, at, root};

/// A description of a step's inputs, and the file that has those of its last run.
pub struct Stamp {
    path: PathBuf,
    inputs: String,
}

impl Stamp {
    /// Describes each file by its size and modification time. `settings` are the other inputs.
    pub fn new(path: PathBuf, files: &[PathBuf], settings: &str) -> Stamp {
        let mut inputs = format!("{settings}\n");
        for file in files {
            let state = fs::metadata(file).ok().map(|it| (it.len(), it.modified().ok()));
            _ = writeln!(inputs, "{} {state:?}", file.display());
        }
        Stamp { path, inputs }
    }

    /// Runs `step`, unless it last succeeded with the same inputs.
    pub fn run_if_outdated(&self, step: impl FnOnce() -> Result) -> Result {
        if fs::read_to_string(&self.path).is_ok_and(|previous| previous == self.inputs) {
            return Ok(());
        }

        // Otherwise the output of an interrupted step could pass for that of the previous run.
        if self.path.exists() {
            fs::remove_file(&self.path).map_err(at(&self.path))?;
        }
        step()?;
        fs::write(&self.path, &self.inputs).map_err(at(&self.path))
    }
}

/// Returns the files that Git does not ignore, or `None` if the workspace is not a clone.
pub fn repository_files() -> Option<Vec<PathBuf>> {
    if !root().join(".git").exists() {
        return None;
    }
    let mut git = Command::new("git");
    git.args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
    let listed = git.current_dir(root()).stderr(Stdio::null()).output().ok()?;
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
        fs::write(&input, "new").map_err(at(&input))?;
        assert!(runs("a", Ok(())));
        assert!(runs("b", Err("interrupted".into())));
        assert!(runs("a", Ok(())));
        fs::remove_dir_all(&directory).map_err(at(&directory))
    }
}
