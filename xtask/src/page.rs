//! Builds the page: static files that any web server can host under any path.

use std::path::PathBuf;
use std::process::Command;

use crate::os;
use crate::progress::{Progress, Step};
use crate::shell::{Result, output, root, run, succeeds};
use crate::stamp::{self, Stamp};
use crate::wasm;

/// The browser that most tests use.
pub const CHROMIUM: &str = "/usr/bin/chromium-headless-shell";
/// The second browser in which the single file is tested.
pub const FIREFOX: &str = "/usr/bin/firefox-esr";
/// The whole page as one file, beside `index.html`.
pub const SINGLE_FILE: &str = "zablab.html";
/// The oldest Node version that Vite supports.
const NODE_MIN: (u32, u32) = (20, 19);

/// A build of the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Edition {
    /// With a compressed copy of each file.
    Published,
    /// Without those copies, which take longer than the rest and are of no use over loopback.
    Local,
}

/// `cargo xtask page`: builds the page and prints its directory.
pub fn page() -> Result {
    let directory = build()?;
    eprintln!("to use the lab without a server, open {}", directory.join(SINGLE_FILE).display());
    println!("{}", directory.display());
    Ok(())
}

/// `cargo xtask size`: prints the sizes of the built page, and fails if one exceeds its budget.
pub fn check_size() -> Result {
    run(Command::new("node").arg("tools/size.js").current_dir(www_dir()))
}

/// Builds the page for publishing, in `www/dist`.
pub fn build() -> Result<PathBuf> {
    build_with(&Progress::new(), Edition::Published)
}

/// Builds the page for `cargo xtask lab` and `up`.
pub fn build_for_lab(progress: &Progress) -> Result<PathBuf> {
    build_with(progress, Edition::Local)
}

/// The lab's build has its own directory, so that it is never embedded or published by mistake.
pub fn output_dir(edition: Edition) -> PathBuf {
    match edition {
        Edition::Published => www_dir().join("dist"),
        Edition::Local => root().join("target/lab/page"),
    }
}

fn build_with(progress: &Progress, edition: Edition) -> Result<PathBuf> {
    // Check that Node.js is installed before compiling anything.
    progress.step(Step::Packages, require_node_and_npm)?;
    progress.with_heartbeat(|| {
        let module = std::thread::scope(|scope| {
            let installing = scope.spawn(|| install_packages(progress, "--omit=dev"));
            let module = wasm::compile(progress);
            installing.join().expect("the thread does not panic").and(module)
        })?;
        progress.step(Step::Bundle, || {
            module.generate_bindings(progress)?;
            bundle_with(edition, |bundler| progress.run(Step::Bundle, bundler))
        })
    })?;
    Ok(output_dir(edition))
}

/// Bundles the web UI with the most recently built WebAssembly module.
pub fn bundle(edition: Edition) -> Result {
    bundle_with(edition, run)
}

/// Runs the bundler with `run`. The local edition is kept if no source has changed.
fn bundle_with(edition: Edition, run: impl FnOnce(&mut Command) -> Result) -> Result {
    let bundle = || run(&mut bundler_command(edition));
    // The page includes and quotes files from all over the repository.
    let (Edition::Local, Some(mut files)) = (edition, stamp::repository_files()) else {
        return bundle();
    };
    files.push(wasm::stamp_path());
    let settings = std::env::var("VITE_SOURCE_URL").unwrap_or_default();
    Stamp::new(output_dir(edition).join(".stamp"), &files, &settings).run_if_outdated(bundle)
}

fn bundler_command(edition: Edition) -> Command {
    let mut npm = npm();
    npm.args(["run", "--silent", "build", "--", "--logLevel", "warn"]);
    if edition == Edition::Local {
        npm.args(["--mode", "lab", "--emptyOutDir", "--outDir", "../target/lab/page"]);
    }
    npm
}

/// Installs the npm packages, unless those of the lock file are already installed.
pub fn ensure_npm_packages() -> Result {
    install_packages(&Progress::new(), "--include=dev")
}

/// `selection` is the npm flag that includes or omits the test and lint tools.
fn install_packages(progress: &Progress, selection: &str) -> Result {
    progress.step(Step::Packages, || {
        if succeeds(
            Command::new("node").args(["tools/installed.js", selection]).current_dir(www_dir()),
        ) {
            return Ok(());
        }
        let install = ["ci", selection, "--no-audit", "--no-fund", "--loglevel=error"];
        progress.run(Step::Packages, npm().args(install))
    })
}

/// An npm command that runs in `www`, without colors, because its output is parsed.
pub fn npm() -> Command {
    let mut npm = Command::new(os::NPM);
    npm.current_dir(www_dir()).env("NO_COLOR", "1").env_remove("FORCE_COLOR");
    npm
}

fn www_dir() -> PathBuf {
    root().join("www")
}

/// Checks for Node and npm. They are not installed automatically: Debian's Node is too old.
pub fn require_node_and_npm() -> Result {
    let (major, minor) = NODE_MIN;
    let found = output(Command::new("node").arg("--version")).unwrap_or_default();
    let problem = match parse_version(&found) {
        None => "Node was not found".to_owned(),
        Some(version) if version < NODE_MIN => format!("found {}", found.trim()),
        Some(_) if !succeeds(npm().arg("--version")) => "npm was not found".to_owned(),
        Some(_) => return Ok(()),
    };
    Err(format!(
        "building the web UI requires Node {major}.{minor} or newer with npm ({problem}): \
         https://nodejs.org/"
    ))
}

/// The major and minor version in the output of `node --version`.
fn parse_version(text: &str) -> Option<(u32, u32)> {
    let mut numbers = text.trim().strip_prefix('v')?.split('.');
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_compared_as_numbers() {
        assert_eq!(parse_version("v20.19.2\n"), Some((20, 19)));
        assert!(parse_version("v22.1.0") > Some(NODE_MIN));
        assert!(parse_version("v20.9.0") < Some(NODE_MIN));
        assert_eq!(parse_version("node: not found"), None);
    }
}
