//! Builds and tests the WebAssembly modules of the simulator and the log reader.
//!
//! The standard library for the target comes from rustup. Where rustup cannot download it, Debian's
//! `rustc-web` compiles it from source.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::apt::{self, apt};
use crate::progress::{Progress, Step};
use crate::shell::{Result, cargo, output, root, run, succeeds};
use crate::stamp::Stamp;

pub const TARGET: &str = "wasm32-unknown-unknown";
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
/// The name of a program in `xtask/bindgen`, and of the feature that it needs.
const TEST_RUNNER: &str = "test-runner";

/// A WebAssembly module of the page.
#[derive(Clone, Copy)]
pub enum Module {
    Simulator,
    LogReader,
}

/// Builds both modules and their bindings, for the tests.
pub fn build() -> Result {
    let progress = Progress::new();
    build_simulator(&progress)?;
    build_log_reader(&progress)
}

/// Compiles the simulator and wasm-bindgen in parallel, and generates the bindings.
pub fn build_simulator(progress: &Progress) -> Result {
    std::thread::scope(|scope| {
        let bindgen = scope.spawn(|| progress.step(Step::Bindgen, || compile_bindgen(progress)));
        progress.step(Step::Simulator, || {
            Module::Simulator.compile(progress)?;
            bindgen.join().expect("the thread does not panic")?;
            Module::Simulator.generate_bindings(progress)
        })
    })
}

/// Compiles the log reader and generates its bindings. [`build_simulator`] must have run.
pub fn build_log_reader(progress: &Progress) -> Result {
    progress.step(Step::LogReader, || {
        Module::LogReader.compile(progress)?;
        Module::LogReader.generate_bindings(progress)
    })
}

impl Module {
    /// Returns the path of a file that is written after the bindings.
    pub fn stamp_path(self) -> PathBuf {
        root().join(BINDINGS_DIR).join(format!("{}.stamp", self.package()))
    }

    fn package(self) -> &'static str {
        match self {
            Module::Simulator => "zablab-wasm",
            Module::LogReader => "zablab-explain-wasm",
        }
    }

    fn step(self) -> Step {
        match self {
            Module::Simulator => Step::Simulator,
            Module::LogReader => Step::LogReader,
        }
    }

    fn compile(self, progress: &Progress) -> Result {
        let mut build = wasm_cargo("rustc")?;
        build.args(["--package", self.package(), "--lib", "--crate-type", "cdylib"]);
        progress.run(self.step(), &mut build)
    }

    /// Writes the module and its bindings into the page's sources, unless they are up to date.
    fn generate_bindings(self, progress: &Progress) -> Result {
        let file = self.package().replace('-', "_") + ".wasm";
        let module = root().join(MODULE_TARGET_DIR).join(TARGET).join(PROFILE).join(file);
        Stamp::new(self.stamp_path(), std::slice::from_ref(&module), "").run_if_outdated(|| {
            let mut bindgen = Command::new(tool_path("bindgen"));
            progress.run(self.step(), bindgen.arg(&module).arg(root().join(BINDINGS_DIR)))
        })
    }
}

/// Compiles the test runner of wasm-bindgen.
pub fn build_test_runner() -> Result {
    let mut build = tool_build_command();
    run(build.args(["--quiet", "--features", TEST_RUNNER, "--bin", TEST_RUNNER]))
}

/// Returns the command that runs the tests of `zablab-wasm` as WebAssembly, in Node. They share the
/// module's profile, and thus its compiled libraries.
pub fn test_command() -> Result<Command> {
    let mut test = wasm_cargo("test")?;
    test.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", tool_path(TEST_RUNNER));
    test.args(["--package", Module::Simulator.package(), "--lib"]);
    // The libraries are already optimized. Optimizing them again at link time would not pay off.
    test.arg(format!("--config=profile.{PROFILE}.package.zablab-wasm.opt-level=0"));
    Ok(test)
}

fn compile_bindgen(progress: &Progress) -> Result {
    progress.run(Step::Bindgen, &mut tool_build_command())
}

/// Returns `cargo build` for the tools in `xtask/bindgen`.
fn tool_build_command() -> Command {
    let mut build = cargo();
    build.args(["build", "--locked", "--manifest-path", "xtask/bindgen/Cargo.toml"]);
    build.args(["--target-dir", BINDGEN_TARGET_DIR]);
    build
}

fn tool_path(name: &str) -> PathBuf {
    root().join(BINDGEN_TARGET_DIR).join(format!("debug/{name}{EXE_SUFFIX}"))
}

/// Returns a cargo command for WebAssembly, with a compiler that has the target's standard library.
fn wasm_cargo(subcommand: &str) -> Result<Command> {
    let mut cargo = cargo();
    cargo.args([subcommand, "--locked", "--profile", PROFILE]);
    cargo.args(["--target", TARGET, "--target-dir", MODULE_TARGET_DIR]);
    // Override any compiler flags that are meant for the host target.
    cargo.env("CARGO_ENCODED_RUSTFLAGS", "");

    if !has_target() {
        if !has_source(DEBIAN_RUSTC) {
            install_debian_compiler()?;
        }
        cargo.env("RUSTC", DEBIAN_RUSTC).env("RUSTC_BOOTSTRAP", "1").arg(BUILD_STD);
        cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_LINKER", linker()?);
    }
    Ok(cargo)
}

/// Installs `rustc-web`, or else says how this machine can get the target's standard library.
fn install_debian_compiler() -> Result {
    let missing = format!("Rust's standard library for {TARGET}");
    let advice = target_advice(succeeds(Command::new("rustup").arg("--version")));
    if !apt::is_available() {
        return Err(format!("{missing} is missing. {advice}"));
    }
    apt(&["rustc-web", "rust-web-src"], &missing).map_err(|error| format!("{error}\n{advice}"))
}

fn target_advice(has_rustup: bool) -> String {
    if has_rustup {
        return format!("`rustup target add {TARGET}` failed; run it to see why.");
    }
    "Install Rust with rustup (https://rustup.rs/) and run this command again, or install your \
     system's Rust package for that target."
        .to_owned()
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
