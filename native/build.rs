//! Selects the page that `src/ensemble/web/page.rs` embeds. `PAGE` is its directory, and `NO_PAGE`
//! the reason if there is none.
//!
//! Building the page takes minutes and needs Node, so in a clone it is embedded only with the
//! feature `page`, after `cargo xtask page`. `cargo install --git` cannot run a command first, so
//! in that case this script builds the page, and leaves it out if that fails.

use std::path::{Path, PathBuf};
use std::process::{Command, exit};
use std::{env, fs, io};

/// Cargo creates this file in its own checkouts, such as those of `cargo install --git`.
const CARGO_CHECKOUT_MARKER: &str = ".cargo-ok";

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let root = path_from_env("CARGO_MANIFEST_DIR").join("..");
    let page = root.join("www/dist");

    if env::var_os("CARGO_FEATURE_PAGE").is_some() {
        println!("cargo::rerun-if-changed={}", page.display());
        if !page.join("index.html").is_file() {
            println!(
                "cargo::error=the feature `page` needs www/dist: run `cargo xtask page` first"
            );
            exit(1);
        }
        select(&compressed(&page), "");
    } else if root.join(CARGO_CHECKOUT_MARKER).is_file() {
        match build(&root) {
            Ok(()) => select(&compressed(&page), ""),
            Err(reason) => select(&empty(), &reason),
        }
    } else {
        select(&empty(), "it was built without the feature `page`");
    }
}

fn select(page: &Path, missing_reason: &str) {
    println!("cargo::rustc-env=PAGE={}", page.display());
    println!("cargo::rustc-env=NO_PAGE={missing_reason}");
}

/// Builds `www/dist`. The error is a single line.
fn build(root: &Path) -> Result<(), String> {
    let mut cargo = Command::new(path_from_env("CARGO"));
    cargo.args(["run", "--quiet", "--locked", "--package", "xtask", "--", "page"]);
    cargo.current_dir(root);
    // The settings for compiling the server do not apply to the page's builds.
    for name in ["CARGO_ENCODED_RUSTFLAGS", "CARGO_TARGET_DIR", "CARGO_BUILD_TARGET", "RUSTC"] {
        cargo.env_remove(name);
    }

    // No system packages may be installed. Only rustup's WebAssembly target is added if missing.
    let output = cargo.env("ZABLAB_INSTALLS", "no").output().map_err(|error| error.to_string())?;
    if output.status.success() {
        return Ok(());
    }

    let stderr = String::from_utf8_lossy(&output.stderr);
    let last = stderr.lines().rfind(|line| !line.trim().is_empty());
    Err(last.unwrap_or("`cargo xtask page` failed").to_owned())
}

/// Copies the page, leaving out plain files that have a compressed copy. The server decompresses
/// these for the rare client that needs it.
fn compressed(page: &Path) -> PathBuf {
    let copy = path_from_env("OUT_DIR").join("page");
    if copy.is_dir() {
        fs::remove_dir_all(&copy).expect("OUT_DIR is writable");
    }
    copy_compressed(page, &copy).expect("the page is readable and OUT_DIR is writable");
    copy
}

fn copy_compressed(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let path = entry?.path();
        let name = path.file_name().expect("a directory entry has a name");
        let mut gzipped = path.clone().into_os_string();
        gzipped.push(".gz");
        if path.is_dir() {
            copy_compressed(&path, &to.join(name))?;
        } else if !Path::new(&gzipped).is_file() {
            fs::copy(&path, to.join(name))?;
        }
    }
    Ok(())
}

fn empty() -> PathBuf {
    let empty = path_from_env("OUT_DIR").join("no-page");
    fs::create_dir_all(&empty).expect("OUT_DIR is writable");
    empty
}

fn path_from_env(name: &str) -> PathBuf {
    env::var_os(name).unwrap_or_else(|| panic!("cargo sets {name}")).into()
}
