//! Keeps the Linux programs running on systems with an old C library.
//!
//! A program needs the symbol versions of the glibc that it was linked against. Zig links against
//! those of any chosen glibc, so the builder's own does not matter. The programs stay dynamically
//! linked, because a static C library would resolve names without the system's NSS modules.

use std::path::Path;
use std::process::Command;

use crate::install::{pip_install, python_command};
use crate::shell::{Result, output, root, rustc_print};

/// The oldest glibc that the packages run with: that of RHEL 8 and Debian 10.
pub const VERSION_MIN: &str = "2.28";
/// Whether this platform's programs use glibc.
pub const IS_USED: bool = cfg!(all(target_os = "linux", target_env = "gnu"));

const CARGO_ZIGBUILD: &str = "cargo-zigbuild==0.24.1";
const ZIG: &str = "ziglang==0.16.0";

/// Returns the equivalent of `cargo build` for this processor and glibc [`VERSION_MIN`], and
/// installs its tools.
///
/// Zig also compiles the C code of mimalloc and ring. cargo-zigbuild passes on the profile's
/// optimization level, turns Zig's sanitizer off, and selects the architecture's baseline CPU.
pub fn build_command() -> Result<Command> {
    pip_install(&[CARGO_ZIGBUILD, ZIG]).map_err(|error| {
        format!(
            "cannot install Zig, which links for glibc {VERSION_MIN}: {error}\n\
             `cargo xtask package --binary FILE` packages programs that you have built yourself"
        )
    })?;

    let python = Path::new(python_command().get_program()).to_owned();
    let host = rustc_print("rustc", "host-tuple")?;
    let cache = root().join("target/zig");

    // Cargo searches `~/.cargo/bin` for a subcommand first, so the pinned one is run directly.
    let mut build = Command::new(python.with_file_name("cargo-zigbuild"));
    build.args(["zigbuild", "--target", &format!("{host}.{VERSION_MIN}")]);
    build.env("CARGO_ZIGBUILD_PYTHON_PATH", python);
    build.env("CARGO_ZIGBUILD_CACHE_DIR", &cache).env("ZIG_GLOBAL_CACHE_DIR", &cache);
    build.current_dir(root());
    Ok(build)
}

/// Fails if `program` needs a newer glibc than [`VERSION_MIN`].
pub fn check_program(program: &Path) -> Result {
    let mut readelf = Command::new("readelf");
    readelf.args(["--wide", "--version-info"]).arg(program).env("LC_ALL", "C");
    check_version_info(&output(&mut readelf)?)
        .map_err(|error| format!("cannot package {}: {error}", program.display()))
}

/// Checks the output of `readelf --version-info`.
fn check_version_info(info: &str) -> Result {
    let mut needed: Vec<&str> = info.lines().filter_map(parse_needed_version).collect();
    if needed.is_empty() {
        return Err("it is not linked dynamically to glibc".into());
    }

    needed.retain(|version| !is_supported(version));
    if !needed.is_empty() {
        return Err(format!(
            "it needs glibc {}, but must run with {VERSION_MIN}; \
             check that RUSTFLAGS and Cargo's configuration select no linker",
            needed.join(", ")
        ));
    }
    Ok(())
}

/// Returns the version in a line such as `0x00d0:   Name: GLIBC_2.28  Flags: none  Version: 10`.
fn parse_needed_version(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once("Name: GLIBC_")?;
    rest.split_whitespace().next()
}

/// Whether glibc [`VERSION_MIN`] has this symbol version. One that is not a number, such as
/// `ABI_DT_RELR`, names a feature of a newer glibc.
fn is_supported(version: &str) -> bool {
    let oldest = parse_version(VERSION_MIN).expect("the constant is a version");
    parse_version(version).is_some_and(|version| version <= oldest)
}

fn parse_version(version: &str) -> Option<Vec<u32>> {
    version.split('.').map(|part| part.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check_needs(names: &[&str]) -> Result {
        let mut info = String::from("  0x0010: Version: 1  File: libc.so.6  Cnt: 8\n");
        for name in names {
            info += &format!("  0x0060:   Name: {name}  Flags: none  Version: 2\n");
        }
        check_version_info(&info)
    }

    #[test]
    fn accepts_versions_up_to_the_oldest_glibc() -> Result {
        check_needs(&["GLIBC_2.2.5", "GLIBC_2.3", "GLIBC_2.9", "GLIBC_2.28", "GCC_4.2.0"])
    }

    #[test]
    fn names_a_newer_version() {
        for newer in ["2.29", "2.100", "3.0", "ABI_DT_RELR"] {
            let result = check_needs(&["GLIBC_2.2.5", &format!("GLIBC_{newer}")]);
            assert!(result.is_err_and(|error| error.contains(&format!("needs glibc {newer},"))));
        }
    }

    #[test]
    fn rejects_a_static_program() {
        assert!(check_version_info("No version information found in this file.\n").is_err());
    }
}
