//! The files of a release, in `target/package`: `package` builds those of one platform, `release`
//! adds the shared ones, and `verify` checks them as a user would.

mod glibc;
pub mod package;
pub mod programs;
pub mod verify;
pub mod wheel;

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::files::read;
use crate::page::SINGLE_FILE;
use crate::shell::{Result, at, output, root, run};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const PAGE_ZIP: &str = "zablab-page.zip";
const INSTALL_SCRIPT: &str = "install.sh";
const CHECKSUMS: &str = "SHA256SUMS";
const DOC: &str = "share/doc/zablab";
const PLAIN: &str = "644";
const EXECUTABLE: &str = "755";

/// `cargo xtask release URL`: writes the page as a zip and as one file, the install script and the
/// checksums. `URL` is where the files will be downloaded from, and ends with the release's tag.
pub fn release(arguments: &[String]) -> Result {
    let [url] = arguments else {
        return Err("usage: cargo xtask release DOWNLOAD_URL".into());
    };
    let script = install_script(url)?;
    let directory = release_dir();
    let mut names = package_file_names(&directory)?;

    zip_page(&directory.join(PAGE_ZIP))?;
    let single_file = root().join("www/dist").join(SINGLE_FILE);
    fs::copy(&single_file, directory.join(SINGLE_FILE)).map_err(at(&single_file))?;
    fs::write(directory.join(INSTALL_SCRIPT), script).map_err(at(&directory))?;

    names.extend([PAGE_ZIP, SINGLE_FILE, INSTALL_SCRIPT].map(String::from));
    let checksums = output(Command::new("sha256sum").args(names).current_dir(&directory))?;
    print!("{checksums}");
    fs::write(directory.join(CHECKSUMS), checksums).map_err(at(&directory))
}

fn install_script(url: &str) -> Result<String> {
    // Restrict the URL's characters, because it is interpolated into a shell script.
    if !url.chars().all(|c| c.is_ascii_alphanumeric() || ":/.-_".contains(c)) {
        return Err(format!("invalid URL '{url}': expected only letters, digits and :/.-_"));
    }
    if !url.ends_with(&format!("/v{VERSION}")) {
        return Err(format!("invalid URL '{url}': expected it to end with the tag v{VERSION}"));
    }
    let template = read(&packaging_dir(INSTALL_SCRIPT))?;
    let script = template.replace("@URL@", url).replace("@VERSION@", VERSION);
    Ok(script.replace("@GLIBC@", glibc::VERSION_MIN))
}

/// The names of this version's archives, wheels and Debian packages, sorted.
fn package_file_names(directory: &Path) -> Result<Vec<String>> {
    let prefixes = [format!("zablab-{VERSION}-"), format!("zablab_{VERSION}_")];
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let mut names: Vec<String> = entries.flat_map(|it| it.file_name().into_string()).collect();
    names.retain(|name| prefixes.iter().any(|prefix| name.starts_with(prefix)));
    if names.is_empty() {
        return Err(format!("no archive in {}: run `cargo xtask package`", directory.display()));
    }
    names.sort();
    Ok(names)
}

fn zip_page(zip: &Path) -> Result {
    let page = root().join("www/dist");
    if !page.join("index.html").exists() {
        return Err("the web UI is not built in www/dist: run `cargo xtask page`".into());
    }
    // Remove any old archive first, because `zip` would append to it.
    if zip.exists() {
        fs::remove_file(zip).map_err(at(zip))?;
    }
    let mut command = Command::new("zip");
    command.args(["-qrX9"]).arg(zip).args([".", "-x", "*.br", "*.gz"]);
    run(command.current_dir(page))
}

fn release_dir() -> PathBuf {
    root().join("target/package")
}

/// The name of this platform's archive, without `.tar.gz`. `install.sh` derives the same name.
fn archive_stem() -> String {
    format!("zablab-{VERSION}-{ARCH}-{OS}")
}

fn packaging_dir(name: &str) -> PathBuf {
    root().join("native/packaging").join(name)
}

/// Copies a file and creates its directories, with modes that do not depend on the umask.
fn install(from: &Path, to: &Path, mode: &str) -> Result {
    run(Command::new("install").arg("-d").args(to.parent()))?;
    run(Command::new("install").args(["-m", mode]).args([from, to]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_install_script_names_the_release_of_this_version() {
        let url = format!("https://example.org/download/v{VERSION}");
        let script = install_script(&url).expect("the URL is valid");
        assert!(script.contains(&url) && script.contains(&format!("zablab-{VERSION}-")));
        assert!(script.contains(&format!("glibc {} ", glibc::VERSION_MIN)));
        assert!(install_script("https://example.org/download/v0.0.0").is_err());
        assert!(install_script(&format!("https://example.org/$(id)/v{VERSION}")).is_err());
    }
}
