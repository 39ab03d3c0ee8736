//! Checks that the core and its dependencies need only `core` and `alloc`, by compiling them
//! against a sysroot that has no `std`.

use std::fs;
use std::path::Path;

use crate::files::empty_dir;
use crate::shell::{Result, at, cargo, root, run, rustc_print};

const TARGET_DIR: &str = "target/no-std";
/// File name prefixes of the libraries that the sysroot keeps.
const LIBRARIES: [&str; 4] =
    ["libcore-", "liballoc-", "libcompiler_builtins-", "librustc_std_workspace_core-"];

/// Fails if the core does not compile without `std`.
pub fn check() -> Result {
    let host = rustc_print("rustc", "host-tuple")?;
    let sysroot = root().join(TARGET_DIR).join("sysroot");
    let libraries = sysroot.join("lib/rustlib").join(&host).join("lib");
    copy_libraries(Path::new(&rustc_print("rustc", "target-libdir")?), &libraries)?;

    let mut check = cargo();
    check.args(["check", "--quiet", "--locked", "--profile", "ci", "--package", "zablab-core"]);
    // With an explicit target, the flags do not apply to build scripts and procedural macros.
    check.args(["--target", &host, "--target-dir", TARGET_DIR]);
    run(check.env("CARGO_ENCODED_RUSTFLAGS", format!("--sysroot={}", sysroot.display())))
}

/// Replaces the directory `to` with the [`LIBRARIES`] in `from`.
fn copy_libraries(from: &Path, to: &Path) -> Result {
    empty_dir(to)?;
    for entry in fs::read_dir(from).map_err(at(from))? {
        let name = entry.map_err(at(from))?.file_name();
        if LIBRARIES.iter().any(|prefix| name.to_string_lossy().starts_with(prefix)) {
            fs::copy(from.join(&name), to.join(&name)).map_err(at(to))?;
        }
    }
    Ok(())
}
