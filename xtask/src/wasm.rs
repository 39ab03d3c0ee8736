//! Builds and tests the WebAssembly modules of the simulator and the log reader.
//!
//! The standard library for the target comes from rustup. Where rustup cannot download it, Debian's
//! `rustc-web` compiles it from source.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::apt::{self, apt};
use crate::progress::{Progress, Step};
use crate::shell::{Result, cargo, output, root, rustc_print, succeeds};
use crate::stamp::Stamp;
use crate::{bindgen, files};

pub const TARGET: &str = "wasm32-unknown-unknown";
/// The compiler of Debian's package `rustc-web`.
pub const DEBIAN_RUSTC: &str = "/usr/bin/rustc";
/// A separate target directory, so that other builds do not wait for its lock.
const MODULE_TARGET_DIR: &str = "target/wasm";
/// The directory from which the web UI imports the WebAssembly module.
const BINDINGS_DIR: &str = "www/src/engine/wasm";
/// A WebAssembly linker that is new enough for `rustc-web`.
const DEBIAN_LINKER: &str = "/usr/bin/wasm-ld-19";
const BUILD_STD: &str = "-Zbuild-std=std,panic_abort";

/// A WebAssembly module of the page.
#[derive(Clone, Copy)]
pub enum Module {
    Simulator,
    LogReader,
}

/// How the modules are compiled. The workspace's `Cargo.toml` defines the profiles.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Profile {
    Published,
    /// For the shortest first build.
    Lab,
    /// For the shortest build after an edit.
    Incremental,
}

impl Profile {
    fn name(self) -> &'static str {
        match self {
            Profile::Published => "wasm",
            Profile::Lab | Profile::Incremental => "lab",
        }
    }
}

/// Builds both modules and their bindings.
pub fn build(profile: Profile) -> Result {
    build_with(&Progress::new(), profile, &Module::ALL)
}

/// Compiles the modules and wasm-bindgen in parallel, and generates the bindings.
pub fn build_with(progress: &Progress, profile: Profile, modules: &[Module]) -> Result {
    // `cargo xtask up` may be completing its draft.
    let _lock = files::lock("modules")?;
    std::thread::scope(|scope| {
        let generator = scope.spawn(|| progress.step(Step::Bindgen, || bindgen::build(progress)));
        progress.step(Step::Modules, || {
            compile(progress, profile, modules)?;
            generator.join().expect("the thread does not panic")?;
            modules.iter().try_for_each(|module| module.generate_bindings(progress, profile))
        })
    })
}

fn compile(progress: &Progress, profile: Profile, modules: &[Module]) -> Result {
    if profile != Profile::Published {
        let mut build = wasm_cargo("build", profile)?;
        return progress.run(Step::Modules, build.args(packages(modules)));
    }

    // Cargo optimizes at link time only if a package builds no Rust library besides.
    modules.iter().try_for_each(|module| {
        let mut build = wasm_cargo("rustc", profile)?;
        build.args(["--package", module.package(), "--lib", "--crate-type", "cdylib"]);
        progress.run(Step::Modules, &mut build)
    })
}

/// Returns cargo's options that select `modules`.
fn packages(modules: &[Module]) -> impl Iterator<Item = &'static str> {
    modules.iter().flat_map(|module| ["--package", module.package()])
}

impl Module {
    pub const ALL: [Module; 2] = [Module::Simulator, Module::LogReader];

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

    /// Writes the module and its bindings into the page's sources, unless they are up to date.
    fn generate_bindings(self, progress: &Progress, profile: Profile) -> Result {
        let file = self.package().replace('-', "_") + ".wasm";
        let module = root().join(MODULE_TARGET_DIR).join(TARGET).join(profile.name()).join(file);
        Stamp::new(self.stamp_path(), std::slice::from_ref(&module), "").run_if_outdated(|| {
            let mut generate = bindgen::command(&module, &root().join(BINDINGS_DIR));
            progress.run(Step::Modules, &mut generate)
        })
    }
}

/// Returns the command that runs the tests of `zablab-wasm` as WebAssembly, in Node. They share the
/// module's profile, and thus its compiled libraries.
pub fn test_command(profile: Profile) -> Result<Command> {
    let mut test = wasm_cargo("test", profile)?;
    test.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", bindgen::test_runner());
    test.args(packages(&[Module::Simulator])).arg("--lib");
    // The libraries are already optimized. Optimizing them again at link time would not pay off.
    test.arg(format!("--config=profile.{}.package.zablab-wasm.opt-level=0", profile.name()));
    Ok(test)
}

/// Returns a cargo command for WebAssembly, with a compiler that has the target's standard library.
fn wasm_cargo(subcommand: &str, profile: Profile) -> Result<Command> {
    let mut cargo = cargo();
    cargo.args([subcommand, "--locked", "--profile", profile.name()]);
    cargo.args(["--target", TARGET, "--target-dir", MODULE_TARGET_DIR]);
    if profile == Profile::Incremental {
        cargo.arg("--config=profile.lab.incremental=true");
    }
    // Override any compiler flags that are meant for the host target.
    cargo.env("CARGO_ENCODED_RUSTFLAGS", "");

    if !has_target() {
        if !has_source(DEBIAN_RUSTC) {
            install_debian_compiler()?;
        }
        cargo.env("RUSTC", DEBIAN_RUSTC).env("RUSTC_BOOTSTRAP", "1").arg(BUILD_STD);
        // Debian's compiler follows a new release only after some months.
        cargo.arg("--ignore-rust-version");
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
    let manifest = "lib/rustlib/src/rust/library/core/Cargo.toml";
    rustc_print(rustc, "sysroot").is_ok_and(|sysroot| Path::new(&sysroot).join(manifest).exists())
}

/// Finds a WebAssembly linker for Debian's compiler, which does not bundle one.
fn linker() -> Result<PathBuf> {
    let host = rustc_print("rustc", "host-tuple")?;
    let sysroot = rustc_print("rustc", "sysroot")?;
    let bundled = Path::new(&sysroot).join("lib/rustlib").join(host).join("bin/rust-lld");
    if bundled.exists() {
        return Ok(bundled);
    }
    if !Path::new(DEBIAN_LINKER).exists() {
        apt(&["lld-19"], "a linker for WebAssembly")?;
    }
    Ok(DEBIAN_LINKER.into())
}
