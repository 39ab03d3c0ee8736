//! `cargo xtask package`: this platform's archive and wheel, and on Linux the Debian package.

use std::env::consts::OS;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::programs::{self, Programs};
use super::{DOC, EXECUTABLE, PLAIN, VERSION, archive_stem, glibc, install, packaging_dir, wheel};
use crate::files::{empty_dir, read};
use crate::install::install_wheel_tools;
use crate::shell::{Result, at, output, root, run, succeeds};
use crate::{os, page};

const USAGE: &str = "usage: cargo xtask package [--no-page | --binary FILE]";
const MANUAL: [&str; 6] =
    ["LICENSE", "README.md", "README.zh-CN.md", "CHANGELOG.md", "native/README.md", "docs"];

/// Builds the packages and prints their paths.
pub fn package(arguments: &[String]) -> Result {
    os::require_server_support()?;
    let programs = select_programs(arguments)?;
    let directory = super::release_dir();
    let stage = directory.join("stage");
    empty_dir(&stage)?;

    // Each package needs its own tools, so a missing one does not prevent the others.
    let mut results = vec![
        build_tarball(&programs, &stage, &directory),
        build_wheel(&programs, &stage, &directory),
    ];
    if OS == "linux" {
        results.push(build_debian_package(&programs, &stage, &directory));
    }

    let mut errors = Vec::new();
    for result in results {
        match result {
            Ok(package) => println!("{}", package.display()),
            Err(error) => errors.push(error),
        }
    }
    if errors.is_empty() { Ok(()) } else { Err(errors.join("\n")) }
}

fn select_programs(arguments: &[String]) -> Result<Programs> {
    match arguments {
        [] => page::build().and_then(|_| Programs::build("page")),
        [flag] if flag == "--no-page" => Programs::build(""),
        [flag, file] if flag == "--binary" => Programs::existing(Path::new(file)),
        _ => Err(USAGE.into()),
    }
}

fn build_wheel(programs: &Programs, stage: &Path, directory: &Path) -> Result<PathBuf> {
    install_wheel_tools()?;
    wheel::build(programs, None, &stage.join("wheel"), directory)
}

/// The archive's layout is that of `/usr/local`.
fn build_tarball(programs: &Programs, stage: &Path, directory: &Path) -> Result<PathBuf> {
    let name = archive_stem();
    let prefix = stage.join(&name);
    install_common(&prefix, programs)?;
    install(&packaging_dir("zoo.cfg"), &prefix.join("share/zablab/zoo.cfg"), PLAIN)?;

    let mut tar = Command::new("tar");
    if OS == "linux" {
        let sysusers = prefix.join("lib/sysusers.d/zablab.conf");
        install(&packaging_dir("systemd/sysusers.conf"), &sysusers, PLAIN)?;
        tar.args(["--owner=0", "--group=0", "--sort=name"]);
    } else {
        // BSD tar. This environment variable keeps macOS metadata files out of the archive.
        tar.args(["--uid", "0", "--gid", "0"]).env("COPYFILE_DISABLE", "1");
    }

    let tarball = directory.join(format!("{name}.tar.gz"));
    run(tar.arg("-czf").arg(&tarball).arg(name).current_dir(stage))?;
    Ok(tarball)
}

fn build_debian_package(programs: &Programs, stage: &Path, directory: &Path) -> Result<PathBuf> {
    if !succeeds(Command::new("dpkg-shlibdeps").arg("--version")) {
        return Err("the Debian package needs dpkg-dev: apt-get install dpkg-dev".into());
    }

    let tree = stage.join("debian/zablab");
    install_common(&tree.join("usr"), programs)?;
    install(&packaging_dir("zoo.cfg"), &tree.join("etc/zablab/zoo.cfg"), PLAIN)?;
    install(&root().join("LICENSE"), &tree.join("usr").join(DOC).join("copyright"), PLAIN)?;
    let scripts = ["postinst", "prerm", "postrm"].map(|name| (name, EXECUTABLE));
    for (name, mode) in scripts.into_iter().chain([("conffiles", PLAIN), ("control", PLAIN)]) {
        install(&packaging_dir("debian").join(name), &tree.join("DEBIAN").join(name), mode)?;
    }

    let architecture = output(Command::new("dpkg").arg("--print-architecture"))?;
    let size = output(Command::new("du").arg("-sk").arg(&tree))?;
    let control = tree.join("DEBIAN/control");
    let text = read(&control)?
        .replace("@VERSION@", VERSION)
        .replace("@ARCHITECTURE@", architecture.trim())
        .replace("@SIZE@", size.split('\t').next().unwrap_or_default())
        .replace("@LIBRARIES@", &shared_library_dependencies(stage, &tree.join("usr"))?);
    fs::write(&control, text).map_err(at(&control))?;

    let package = directory.join(format!("zablab_{VERSION}_{}.deb", architecture.trim()));
    // Ubuntu's default compression is zstd, which Debian cannot unpack before version 12.
    let mut dpkg_deb = Command::new("dpkg-deb");
    output(dpkg_deb.args(["--root-owner-group", "-Zxz", "-b"]).args([&tree, &package]))?;
    Ok(package)
}

/// The `Depends` entries for the shared libraries of the programs in `prefix`.
fn shared_library_dependencies(stage: &Path, prefix: &Path) -> Result<String> {
    // dpkg-shlibdeps requires a control file, even an empty one.
    let control = stage.join("debian/control");
    fs::write(&control, "").map_err(at(&control))?;

    // Warn only about missing symbols: libpthread looks unused here, but an old glibc needs it.
    let programs = programs::paths(prefix);
    let mut shlibdeps = Command::new("dpkg-shlibdeps");
    let printed =
        output(shlibdeps.args(["-O", "--warnings=1"]).args(&programs).current_dir(stage))?;
    let list = printed.trim().strip_prefix("shlibs:Depends=").ok_or_else(|| {
        format!("dpkg-shlibdeps found no shared library dependencies in {}", prefix.display())
    })?;

    if programs.iter().all(|program| glibc::check_program(program).is_ok()) {
        return Ok(with_oldest_glibc(list));
    }
    Ok(list.to_owned())
}

/// Sets the version of `libc6` in a `Depends` list to the oldest supported one.
///
/// dpkg-shlibdeps assumes that a program was linked against this system's libraries. It asks for
/// glibc 2.34 if the program uses threads, because that version moved them into `libc.so.6`.
fn with_oldest_glibc(list: &str) -> String {
    let mut entries = vec![format!("libc6 (>= {})", glibc::VERSION_MIN)];
    let others = list.split(", ").filter(|entry| !entry.starts_with("libc6 "));
    entries.extend(others.map(String::from));
    entries.join(", ")
}

/// Installs the programs, the systemd units and the manual.
fn install_common(prefix: &Path, programs: &Programs) -> Result {
    programs.install_in(prefix)?;

    let units: &[&str] = if OS == "linux" { &["zablab.service", "zablab@.service"] } else { &[] };
    for unit in units {
        let to = prefix.join("lib/systemd/system").join(unit);
        install(&packaging_dir("systemd").join(unit), &to, PLAIN)?;
    }

    let mut find = Command::new("find");
    find.args(MANUAL.into_iter().filter(|path| root().join(path).exists())).args(["-type", "f"]);
    let pages = output(find.current_dir(root()))?;
    let manual = prefix.join(DOC);
    pages.lines().try_for_each(|page| install(&root().join(page), &manual.join(page), PLAIN))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_dependency_on_glibc_is_lowered() {
        let list = with_oldest_glibc("libc6 (>= 2.34), libgcc-s1 (>= 4.2)");
        assert_eq!(list, "libc6 (>= 2.28), libgcc-s1 (>= 4.2)");
    }
}
