//! The tools of wasm-bindgen: installed ones of the right version, or those of `xtask/bindgen`.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::progress::{Progress, Step};
use crate::shell::{Priority, Result, background_cargo, output, root, run};

/// The version of wasm-bindgen in `wasm/Cargo.toml`. The tools refuse modules of any other.
const VERSION: &str = "0.2.132";
const INSTALLED_GENERATOR: &str = "wasm-bindgen";
const INSTALLED_TEST_RUNNER: &str = "wasm-bindgen-test-runner";
/// A separate target directory, so that other builds do not wait for its lock.
const TARGET_DIR: &str = "target/bindgen";
/// The name of a program in `xtask/bindgen`, and of the feature that it needs.
const TEST_RUNNER: &str = "test-runner";

/// Compiles the generator of the bindings, unless it is installed.
pub fn build(progress: &Progress) -> Result {
    if is_installed(INSTALLED_GENERATOR) {
        return Ok(());
    }
    progress.run(Step::Bindgen, &mut build_command())
}

/// Returns the command that writes `module` and its bindings into `directory`.
pub fn command(module: &Path, directory: &Path) -> Command {
    if !is_installed(INSTALLED_GENERATOR) {
        let mut own = Command::new(built_path("bindgen"));
        own.args([module, directory]);
        return own;
    }

    // The options of `xtask/bindgen/src/main.rs`.
    let mut installed = Command::new(INSTALLED_GENERATOR);
    installed.args(["--target=web", "--no-demangle"]);
    installed.args(["--remove-name-section", "--remove-producers-section"]);
    installed.arg("--out-dir").args([directory, module]);
    installed
}

/// Compiles the test runner, unless it is installed.
pub fn build_test_runner() -> Result {
    if is_installed(INSTALLED_TEST_RUNNER) {
        return Ok(());
    }
    run(build_command().args(["--quiet", "--features", TEST_RUNNER, "--bin", TEST_RUNNER]))
}

/// Returns the program that runs a module's tests.
pub fn test_runner() -> PathBuf {
    if is_installed(INSTALLED_TEST_RUNNER) {
        INSTALLED_TEST_RUNNER.into()
    } else {
        built_path(TEST_RUNNER)
    }
}

fn is_installed(program: &str) -> bool {
    output(Command::new(program).arg("--version")).is_ok_and(|printed| has_version(&printed))
}

/// A tool prints its name and its version, and some builds also a commit.
fn has_version(printed: &str) -> bool {
    printed.split_whitespace().nth(1) == Some(VERSION)
}

fn build_command() -> Command {
    // It fills the time in which the compiler of the simulator uses only one core.
    let mut build = background_cargo(Priority::Low);
    build.args(["build", "--locked", "--manifest-path", "xtask/bindgen/Cargo.toml"]);
    build.args(["--target-dir", TARGET_DIR]);
    build
}

fn built_path(name: &str) -> PathBuf {
    root().join(TARGET_DIR).join(format!("debug/{name}{EXE_SUFFIX}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_tool_of_the_modules_version_is_used() {
        let required = format!("wasm-bindgen = \"={VERSION}\"");
        assert!(include_str!("../../wasm/Cargo.toml").contains(&required));
        assert!(has_version(&format!("wasm-bindgen {VERSION} (0123abc)\n")));
        assert!(!has_version(&format!("wasm-bindgen {VERSION}0\n")));
    }
}
