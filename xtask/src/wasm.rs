//! Builds the simulator and the log reader as WebAssembly modules with JavaScript bindings.
//!
//! The standard library for the target comes from rustup. Where rustup cannot download it, Debian's
//! `rustc-web` compiles it from source.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::apt::apt;
use crate::progress::{Progress, Step};
use crate::shell::{Result, at, cargo, output, root, succeeds};
use crate::stamp::Stamp;

pub const TARGET: &str = "wasm32-unknown-unknown";
const PACKAGES: [&str; 2] = ["zablab-wasm", "zablab-explain-wasm"];
/// The profile in the workspace's `Cargo.toml`.
const PROFILE: &str = "wasm";
/// The compiler of Debian's package `rustc-web`.
pub const DEBIAN_RUSTC: &str = "/usr/bin/rustc";
/// Separate target directories, so that these builds do not wait for each other's locks.
const MODULE_TARGET_DIR: &str = "target/wasm";
const BINDGEN_TARGET_DIR: &str = "target/bindgen";
/// The directory from which the web UI imports the WebAssembly module.
const BINDINGS_DIR: &str = "www/src/engine/wasm";
/// A WebAssembly linker that is new enough for `rustc-web`.
const DEBIAN_LINKER: &str = "/usr/bin/wasm-ld-19";
const BUILD_STD: &str = "-Zbuild-std=std,panic_abort";
/// Selects SHA-2 without unrolled loops. The lab hashes only passwords with it.
const COMPACT_SHA2: &str = "--cfg=sha2_backend_soft=\"compact\"";

/// The compiled modules.
pub struct Module([PathBuf; 2]);

/// Builds the modules and their bindings, for the tests.
pub fn build() -> Result {
    let progress = Progress::new();
    compile(&progress)?.generate_bindings(&progress)
}

/// Returns the path of a file that is rewritten with the bindings.
pub fn stamp_path() -> PathBuf {
    root().join(BINDINGS_DIR).join("stamp")
}

/// Compiles the module and wasm-bindgen in parallel.
pub fn compile(progress: &Progress) -> Result<Module> {
    std::thread::scope(|scope| {
        let bindgen = scope.spawn(|| progress.step(Step::Bindgen, || compile_bindgen(progress)));
        let module = progress.step(Step::Module, || compile_module(progress));
        bindgen.join().expect("the thread does not panic").and(module)
    })
}

fn compile_module(progress: &Progress) -> Result<Module> {
    for package in PACKAGES {
        let mut build = wasm_cargo_command()?;
        build.args(["--package", package, "--lib", "--crate-type", "cdylib"]);
        progress.run(Step::Module, &mut build)?;
    }
    let directory = root().join(MODULE_TARGET_DIR).join(TARGET).join(PROFILE);
    Ok(Module(PACKAGES.map(|name| directory.join(name.replace('-', "_") + ".wasm"))))
}

fn compile_bindgen(progress: &Progress) -> Result {
    let mut build = cargo();
    build.args(["build", "--locked", "--manifest-path", "xtask/bindgen/Cargo.toml"]);
    progress.run(Step::Bindgen, build.args(["--target-dir", BINDGEN_TARGET_DIR]))
}

impl Module {
    /// Writes the module and its bindings into the page's sources, unless they are up to date.
    pub fn generate_bindings(&self, progress: &Progress) -> Result {
        let Module(modules) = self;
        let directory = root().join(BINDINGS_DIR);
        Stamp::new(stamp_path(), modules, "").run_if_outdated(|| {
            if directory.exists() {
                fs::remove_dir_all(&directory).map_err(at(&directory))?;
            }
            let bindgen =
                root().join(BINDGEN_TARGET_DIR).join(format!("debug/bindgen{EXE_SUFFIX}"));
            for module in modules {
                progress.run(Step::Bundle, Command::new(&bindgen).args([module, &directory]))?;
            }
            Ok(())
        })
    }
}

/// `cargo rustc` for the module, with a compiler that has the target's standard library.
fn wasm_cargo_command() -> Result<Command> {
    let mut cargo = cargo();
    cargo.args(["rustc", "--locked", "--profile", PROFILE]);
    cargo.args(["--target", TARGET, "--target-dir", MODULE_TARGET_DIR]);
    // Override any compiler flags that are meant for the host target.
    cargo.env("CARGO_ENCODED_RUSTFLAGS", COMPACT_SHA2);

    if !has_target() {
        if !has_source(DEBIAN_RUSTC) {
            apt(&["rustc-web", "rust-web-src"], "Rust's standard library for WebAssembly")
                .map_err(|error| format!("`rustup target add {TARGET}` failed. {error}"))?;
        }
        cargo.env("RUSTC", DEBIAN_RUSTC).env("RUSTC_BOOTSTRAP", "1").arg(BUILD_STD);
        cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_LINKER", linker()?);
    }
    Ok(cargo)
}

/// Whether the target's standard library is installed. Adds it with rustup if it is missing.
pub fn has_target() -> bool {
    let directory =
        output(Command::new("rustc").args(["--print", "target-libdir", "--target", TARGET]));
    directory.is_ok_and(|directory| Path::new(directory.trim()).exists())
        || succeeds(Command::new("rustup").args(["target", "add", TARGET]))
}

/// Returns whether the compiler's standard library sources are installed.
pub fn has_source(rustc: &str) -> bool {
    sysroot(rustc).is_ok_and(|it| it.join("lib/rustlib/src/rust/library/core/Cargo.toml").exists())
}

/// Finds a WebAssembly linker for Debian's compiler, which does not bundle one.
fn linker() -> Result<PathBuf> {
    let host = output(Command::new("rustc").args(["--print", "host-tuple"]))?;
    let bundled = sysroot("rustc")?.join("lib/rustlib").join(host.trim()).join("bin/rust-lld");
    if bundled.exists() {
        return Ok(bundled);
    }
    if !Path::new(DEBIAN_LINKER).exists() {
        apt(&["lld-19"], "a linker for WebAssembly")?;
    }
    Ok(DEBIAN_LINKER.into())
}

fn sysroot(rustc: &str) -> Result<PathBuf> {
    let sysroot = output(Command::new(rustc).args(["--print", "sysroot"]))?;
    Ok(sysroot.trim().into())
}
