//! `cargo xtask package`: a tarball and a Debian package, of the program and `native/packaging`.

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::shell::{Result, output, root, run, succeeds};
use crate::{binary, page};

const USAGE: &str = "usage: cargo xtask package [--no-page | --binary FILE]";
const VERSION: &str = env!("CARGO_PKG_VERSION");
const PLAIN: &str = "644";
const EXECUTABLE: &str = "755";
const DOC: &str = "share/doc/zablab";

/// Makes both in `target/package`, and says where they are.
pub fn package(arguments: &[String]) -> Result {
    let program = program(arguments)?;
    let folder = root().join("target/package");
    let stage = folder.join("stage");
    if stage.exists() {
        fs::remove_dir_all(&stage).map_err(|error| format!("{}: {error}", stage.display()))?;
    }
    println!("{}", tarball(&program, &stage, &folder)?.display());
    if !succeeds(Command::new("dpkg-shlibdeps").arg("--version")) {
        return Err("the Debian package needs dpkg-dev: apt-get install dpkg-dev".into());
    }
    println!("{}", debian(&program, &stage, &folder)?.display());
    Ok(())
}

fn program(arguments: &[String]) -> Result<PathBuf> {
    match arguments {
        [] => page::build().and_then(|_| binary::release("page")),
        [flag] if flag == "--no-page" => binary::release(""),
        [flag, file] if flag == "--binary" => {
            let program = fs::canonicalize(file).map_err(|error| format!("{file}: {error}"))?;
            let said = output(Command::new(&program).arg("--version"))?;
            let fits = said.trim() == format!("zablab {VERSION}");
            fits.then_some(program).ok_or_else(|| format!("{file} is not zablab {VERSION}"))
        }
        _ => Err(USAGE.into()),
    }
}

/// It is laid out to be unpacked into `/usr/local`.
fn tarball(program: &Path, stage: &Path, folder: &Path) -> Result<PathBuf> {
    let name = format!("zablab-{VERSION}-{ARCH}-{OS}");
    let prefix = stage.join(&name);
    fill(&prefix, program)?;
    install(&source("zoo.cfg"), &prefix.join("share/zablab/zoo.cfg"), PLAIN)?;
    install(&source("systemd/sysusers.conf"), &prefix.join("lib/sysusers.d/zablab.conf"), PLAIN)?;
    let tarball = folder.join(format!("{name}.tar.gz"));
    let mut tar = Command::new("tar");
    tar.args(["--owner=0", "--group=0", "--sort=name", "-czf"]).arg(&tarball);
    run(tar.arg(name).current_dir(stage))?;
    Ok(tarball)
}

fn debian(program: &Path, stage: &Path, folder: &Path) -> Result<PathBuf> {
    let tree = stage.join("debian/zablab");
    fill(&tree.join("usr"), program)?;
    install(&source("zoo.cfg"), &tree.join("etc/zablab/zoo.cfg"), PLAIN)?;
    install(&root().join("LICENSE"), &tree.join("usr").join(DOC).join("copyright"), PLAIN)?;
    let scripts = ["postinst", "prerm", "postrm"].map(|name| (name, EXECUTABLE));
    for (name, mode) in scripts.into_iter().chain([("conffiles", PLAIN), ("control", PLAIN)]) {
        install(&source("debian").join(name), &tree.join("DEBIAN").join(name), mode)?;
    }
    let architecture = output(Command::new("dpkg").arg("--print-architecture"))?;
    let size = output(Command::new("du").arg("-sk").arg(&tree))?;
    let control = tree.join("DEBIAN/control");
    let failed = |error| format!("{}: {error}", control.display());
    let text = fs::read_to_string(&control)
        .map_err(failed)?
        .replace("@VERSION@", VERSION)
        .replace("@ARCHITECTURE@", architecture.trim())
        .replace("@SIZE@", size.split('\t').next().unwrap_or_default())
        .replace("@LIBRARIES@", &libraries(stage, &tree.join("usr/bin/zablab"))?);
    fs::write(&control, text).map_err(failed)?;
    let package = folder.join(format!("zablab_{VERSION}_{}.deb", architecture.trim()));
    output(Command::new("dpkg-deb").args(["--root-owner-group", "-b"]).args([&tree, &package]))?;
    Ok(package)
}

/// The packages that the program is linked with, in the versions that it needs.
fn libraries(stage: &Path, program: &Path) -> Result<String> {
    // The tool wants to be in a source package, however empty.
    let control = stage.join("debian/control");
    fs::write(&control, "").map_err(|error| format!("{}: {error}", control.display()))?;
    let said = output(Command::new("dpkg-shlibdeps").arg("-O").arg(program).current_dir(stage))?;
    let list = said.trim().strip_prefix("shlibs:Depends=").map(String::from);
    list.ok_or_else(|| format!("dpkg-shlibdeps names no library of {}", program.display()))
}

/// What both have: the program, the units and the manual.
fn fill(prefix: &Path, program: &Path) -> Result {
    let installed = prefix.join("bin/zablab");
    install(program, &installed, EXECUTABLE)?;
    run(Command::new("strip").arg("--strip-debug").arg(installed))?;
    for unit in ["zablab.service", "zablab@.service"] {
        let to = prefix.join("lib/systemd/system").join(unit);
        install(&source("systemd").join(unit), &to, PLAIN)?;
    }
    let mut find = Command::new("find");
    find.args(["LICENSE", "README.md", "CHANGELOG.md", "native/README.md", "docs", "-type", "f"]);
    let pages = output(find.current_dir(root()))?;
    let manual = prefix.join(DOC);
    pages.lines().try_for_each(|page| install(&root().join(page), &manual.join(page), PLAIN))
}

fn source(name: &str) -> PathBuf {
    root().join("native/packaging").join(name)
}

/// Copies a file and makes its folders, with modes that do not depend on the umask.
fn install(from: &Path, to: &Path, mode: &str) -> Result {
    run(Command::new("install").args(["-D", "-m", mode]).args([from, to]))
}
