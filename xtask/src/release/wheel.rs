//! The Python wheel, with the programs and the pytest plugin of `native/python`.
//!
//! Hatchling packs programs that are already built, so the wheel shares them with the other
//! packages, and the tests need no further compilation.

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::programs::Programs;
use crate::install::{self, python_command};
use crate::shell::{Result, at, root, run_merged};

/// The first macOS for ARM64, and Rust's default target there. Rust's target for x86-64 is older.
const MACOS_VERSION: &str = "11_0";

/// Builds the wheel in `directory`, and returns its path. `stage` must not exist yet.
///
/// `page` is the lab for a server that does not embed it.
pub fn build(
    programs: &Programs,
    page: Option<&Path>,
    stage: &Path,
    directory: &Path,
) -> Result<PathBuf> {
    let prefix = stage.join("prefix");
    programs.install_in(&prefix)?;
    if let Some(page) = page {
        copy_page(page, &prefix.join("share/zablab/page"))?;
    }

    let mut wheel = pack(&prefix, &stage.join("packed"))?;
    if OS == "linux" {
        wheel = add_manylinux_tag(&wheel, &stage.join("manylinux"))?;
    }

    let target = directory.join(wheel.file_name().expect("a directory entry has a name"));
    fs::rename(&wheel, &target).map_err(at(&wheel))?;
    Ok(target)
}

/// Returns the command that installs this platform's wheel from `directory`, and tests it.
pub fn test_command(directory: &Path) -> Command {
    let mut pytest = python_command();
    pytest.args(["-m", "pytest", "-q", "--tb=short", "tests/wheel"]).current_dir(root());
    pytest.env("ZABLAB_WHEELS", directory);
    pytest
}

/// Packs the Python package with the files in `prefix`, and returns the wheel in `directory`.
fn pack(prefix: &Path, directory: &Path) -> Result<PathBuf> {
    let mut hatchling = python_command();
    hatchling.args(["-m", "hatchling", "build", "--target", "wheel", "--directory"]).arg(directory);
    hatchling.env("ZABLAB_WHEEL_PREFIX", prefix).env("ZABLAB_WHEEL_PLATFORM", platform_tag());
    run_wheel_tool(hatchling.current_dir(install::python_package_dir()), directory)
}

fn platform_tag() -> String {
    match (OS, ARCH) {
        ("macos", "aarch64") => format!("macosx_{MACOS_VERSION}_arm64"),
        ("macos", _) => format!("macosx_{MACOS_VERSION}_{ARCH}"),
        _ => format!("{OS}_{ARCH}"),
    }
}

/// Tags the wheel with the oldest glibc that its programs run with, so that pip rejects it on an
/// older system. Returns the new wheel in `directory`.
fn add_manylinux_tag(wheel: &Path, directory: &Path) -> Result<PathBuf> {
    // The programs need only the system's libraries, so nothing has to be patched.
    let mut auditwheel = python_command();
    auditwheel.args(["-m", "auditwheel", "repair", "--patcher", "none", "--wheel-dir"]);
    run_wheel_tool(auditwheel.arg(directory).arg(wheel), directory)
}

/// Runs a tool that writes one wheel into the new `directory`, and returns that wheel. Only a
/// failure shows the tool's output.
fn run_wheel_tool(tool: &mut Command, directory: &Path) -> Result<PathBuf> {
    let mut log = String::new();
    let result = run_merged(tool, |line| log += &format!("{line}\n"));
    result.map_err(|error| format!("{log}{error}"))?;

    let entry = fs::read_dir(directory).map_err(at(directory))?.next();
    let entry = entry.ok_or_else(|| format!("no wheel in {}", directory.display()))?;
    Ok(entry.map_err(at(directory))?.path())
}

/// Copies the page without its compressed files, which gain nothing over loopback.
fn copy_page(from: &Path, to: &Path) -> Result {
    fs::create_dir_all(to).map_err(at(to))?;
    for entry in fs::read_dir(from).map_err(at(from))? {
        let entry = entry.map_err(at(from))?;
        let source = entry.path();
        let target = to.join(entry.file_name());
        let is_compressed = source.extension().is_some_and(|it| it == "br" || it == "gz");
        if source.is_dir() {
            copy_page(&source, &target)?;
        } else if !is_compressed {
            fs::copy(&source, &target).map_err(at(&source))?;
        }
    }
    Ok(())
}
