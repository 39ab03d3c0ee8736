//! The tasks that test the container image under Podman (`tests/containers`).

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use super::directories::CONTAINER_TESTS;
use super::rust;
use super::task::Context;
use crate::files::empty_dir;
use crate::shell::{Result, at, root, run};
use crate::{apt, install, page};

const DISTRIBUTION: &str = "bookworm";
/// The packages that the Containerfile would otherwise download.
const PACKAGES: &str = "busybox,curl,netcat-openbsd,wget";

/// Returns the directory with the files of the base image. Its name changes with its contents.
fn base_dir() -> PathBuf {
    root().join("target/containers").join(format!("{DISTRIBUTION}-{}", PACKAGES.replace(',', "-")))
}

/// Installs Podman, and makes a base image from Debian's packages, so that none is pulled.
pub fn set_up() -> Result {
    if !apt::is_root() {
        return Err("the layer `containers` needs root, for debootstrap and its networks".into());
    }
    install::install_podman()?;
    install::install_kazoo()?;

    let base = base_dir();
    if base.exists() {
        return Ok(());
    }
    let unfinished = base.with_file_name("unfinished");
    empty_dir(&unfinished)?;

    // If debootstrap is interrupted, its mounts end with the namespace.
    let mut debootstrap = Command::new("unshare");
    debootstrap.args(["--mount", "debootstrap", "--variant=minbase"]);
    debootstrap.arg(format!("--include={PACKAGES}")).arg(DISTRIBUTION).arg(&unfinished);
    run(debootstrap.stdout(std::process::Stdio::null()))?;
    fs::rename(&unfinished, &base).map_err(at(&base))
}

/// Runs the tests in namespaces of their own, with which their containers and networks end.
pub fn test(context: &mut Context) -> Result {
    let mut tests = Command::new("unshare");
    tests.args(["--net", "--mount", "--pid", "--mount-proc", "--kill-child"]);
    tests.arg(install::python_command().get_program());
    tests.args(["-m", "pytest", "-q", "--tb=short", CONTAINER_TESTS]).current_dir(root());
    tests.env("ZABLAB", rust::server_binary()?).env("ZABLAB_PAGE", page::output_dir(context.page));
    context.run(tests.env("ZABLAB_BASE", base_dir()))
}
