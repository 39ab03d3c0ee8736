//! `cargo xtask upgrade`: tests a rolling upgrade from a release, and the way back
//! (`tests/process/upgrade`).

use std::fs;
use std::path::{self, Path, PathBuf};
use std::process::Command;

use crate::files::empty_dir;
use crate::shell::{Result, at, cargo, git, output, run, succeeds};
use crate::{binary, wrapper};

/// The latest release, which is also the first row of the table in `CHANGELOG.md`.
const PREVIOUS_RELEASE: &str = "237b6ca9";
const USAGE: &str = "usage: cargo xtask upgrade [COMMIT | --binary FILE]";

/// Runs the test with a release that is built from the history, or with an existing binary.
pub fn upgrade(arguments: &[String]) -> Result {
    run(&mut test_command(arguments)?)
}

/// Builds the earlier release if needed, and returns the command that runs the test.
pub fn test_command(arguments: &[String]) -> Result<Command> {
    let previous = match arguments {
        [] => build_release(PREVIOUS_RELEASE)?,
        [commit] if !commit.starts_with('-') => build_release(commit)?,
        [option, file] if option == "--binary" => existing_binary(Path::new(file))?,
        _ => return Err(USAGE.into()),
    };
    let mut test = cargo();
    wrapper::enable(&mut test).env("ZABLAB_PREVIOUS", previous);
    test.args(["test", "--locked", "--profile", "ci", "--workspace", "--test", "process"]);
    test.args(["--quiet", "--", "--ignored", "--nocapture", "upgrade::"]);
    Ok(test)
}

fn existing_binary(file: &Path) -> Result<PathBuf> {
    let file = path::absolute(file).map_err(at(file))?;
    if !succeeds(Command::new(&file).arg("--version")) {
        return Err(format!("cannot run {}: expected a zablab binary", file.display()));
    }
    Ok(file)
}

/// Builds the server of `commit` unless an earlier run has, and returns its path.
fn build_release(commit: &str) -> Result<PathBuf> {
    let hash = resolve(commit)?;
    let current = PathBuf::from(binary::build("zablab")?);
    let profile_dir = current.parent().expect("an executable is in a directory");
    let releases = profile_dir.with_file_name("releases");
    let server = releases.join(format!("zablab-{hash}"));
    if server.exists() {
        return Ok(server);
    }

    eprintln!("building the server of {commit}");
    let source = releases.join("source");
    empty_dir(&source)?;
    let archive = source.join("source.tar");
    run(git().args(["archive", "--output"]).arg(&archive).arg(&hash))?;
    run(Command::new("tar").arg("-xf").arg(&archive).current_dir(&source))?;

    // In a shared target directory, cargo would take the release's crates for today's.
    let target = source.join("target");
    copy_dependencies(profile_dir, &target.join("ci"))?;
    let mut build = cargo();
    build.current_dir(&source).args(["build", "--locked", "--profile", "ci", "--workspace"]);
    build.args(["--bin", "zablab", "--target-dir"]).arg(&target);
    let built = binary::build_executable(build, "zablab")?;
    fs::rename(built, &server).map_err(at(&server))?;
    fs::remove_dir_all(&source).map_err(at(&source))?;
    Ok(server)
}

/// Returns the full hash of `commit`.
fn resolve(commit: &str) -> Result<String> {
    let mut parse = git();
    parse.args(["rev-parse", "--quiet", "--verify", &format!("{commit}^{{commit}}")]);
    match output(&mut parse) {
        Ok(hash) => Ok(hash.trim().to_owned()),
        Err(_) => Err(format!(
            "cannot find the commit {commit} in the git history; in a shallow clone, run `git \
             fetch --unshallow`, or pass that release's server with `--binary FILE`"
        )),
    }
}

/// Copies the compiled third-party crates with their timestamps, so that cargo reuses them.
fn copy_dependencies(from: &Path, to: &Path) -> Result {
    let (source, destination) = (from.join("build"), to.join("build"));
    // With `build.build-dir`, the directory is elsewhere, and cargo compiles everything.
    let Ok(entries) = fs::read_dir(&source) else { return Ok(()) };
    let packages = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok());
    let third_party = packages.filter(|package| !package.contains("zablab"));
    fs::create_dir_all(&destination).map_err(at(&destination))?;
    run(Command::new("cp").arg("-pR").args(third_party).arg(destination).current_dir(source))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::root;

    #[test]
    fn a_missing_commit_is_reported_with_a_remedy() {
        let error = resolve("0000000f").expect_err("no such commit exists");
        assert!(error.contains("0000000f") && error.contains("--unshallow"), "{error}");
    }

    #[test]
    fn the_default_is_the_newest_release_in_the_changelog() {
        let changelog = fs::read_to_string(root().join("CHANGELOG.md")).expect("the file exists");
        let newest = changelog.lines().find(|line| line.starts_with("| `"));
        assert!(newest.is_some_and(|row| row.contains(PREVIOUS_RELEASE)), "{newest:?}");
    }
}
