//! Builds and runs the workspace's binaries.

use std::process::Command;

use crate::shell::{Result, cargo};
use crate::{artifacts, os, wrapper};

/// `cargo zablab` and `cargo zablab-sim`: builds a binary if needed, and runs it.
pub fn run(arguments: &[String]) -> Result {
    let (name, arguments) = match arguments {
        [name, rest @ ..] if name == "zablab" || name == "zablab-sim" => (name, rest),
        _ => return Err("usage: cargo xtask run zablab|zablab-sim [ARGUMENT...]".into()),
    };
    let executable = build(name)?;
    let error = os::exec(Command::new(&executable).args(arguments));
    Err(format!("cannot run {executable}: {error}"))
}

/// Builds the binary `name`, and returns its path. Prints nothing if the binary is up to date, and
/// leaves standard input unread.
pub fn build(name: &str) -> Result<String> {
    build_with(cargo(), name, |line| eprintln!("{line}"))
}

/// Like [`build`], with the given `cargo` command, and passes its messages to `print`.
pub fn build_with(mut build: Command, name: &str, print: impl Fn(&str)) -> Result<String> {
    if name == "zablab" {
        os::require_server_support()?;
    }

    // With the features and the compiler of the tests, every crate is compiled only once.
    wrapper::enable(&mut build);
    build.args(["build", "--locked", "--profile", "ci", "--workspace", "--bin", name]);

    executable_of(build, name, |line| {
        if !line.trim_start().starts_with("Finished ") {
            print(line);
        }
    })
}

/// Builds the server for release, and returns its path.
pub fn release() -> Result<std::path::PathBuf> {
    let mut build = cargo();
    build.args(["build", "--locked", "--release", "--package", "zablab"]);
    build_executable(build, "zablab").map(Into::into)
}

/// Runs a cargo command that builds one executable, and returns the executable's path.
pub fn build_executable(build: Command, name: &str) -> Result<String> {
    executable_of(build, name, |line| eprintln!("{line}"))
}

fn executable_of(mut build: Command, name: &str, print: impl Fn(&str)) -> Result<String> {
    let executables = artifacts::build(&mut build, print)?;
    let last = executables.last().ok_or(format!("cargo reported no executable for {name}"))?;
    Ok(last.path.to_string_lossy().into_owned())
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;
    use crate::shell::output;
    use crate::wasm;

    /// The targets for which the server is released. Dependencies differ between targets, so the
    /// tests name each, and have the same result on every host.
    const SERVER_TARGETS: [&str; 4] = [
        "x86_64-unknown-linux-gnu",
        "aarch64-unknown-linux-gnu",
        "x86_64-apple-darwin",
        "aarch64-apple-darwin",
    ];

    /// The names of the enabled features, by package.
    type Features = BTreeMap<String, BTreeSet<String>>;

    /// Returns the features of each package that is linked into the selected ones for `target`.
    fn features(target: &str, selection: &str, edges: &str) -> Result<Features> {
        let mut tree = cargo();
        tree.args(["tree", "--locked", "--prefix=none", "--target", target, selection]);
        tree.arg(format!("--edges={edges},no-proc-macro"));
        let printed = output(tree.arg("--format={p}|{f}|"))?;
        let parse = |line: &str| {
            let mut parts = line.split('|');
            // `ts` only generates the page's types.
            let package = parts.next()?.to_owned();
            let names = parts.next()?.split(',').filter(|it| !["", "ts"].contains(it));
            Some((package, names.map(str::to_owned).collect()))
        };
        Ok(printed.lines().filter_map(parse).collect())
    }

    /// Packages and `cargo install` build the server alone. In the workspace, another package could
    /// enable a feature that the server needs but does not ask for.
    #[test]
    fn the_server_has_the_same_features_alone_and_in_the_workspace() -> Result {
        for target in SERVER_TARGETS {
            let alone = features(target, "--package=zablab", "normal")?;
            let workspace = features(target, "--workspace", "normal")?;
            assert!(alone.keys().any(|package| package.starts_with("zablab-core ")));
            for (package, names) in &alone {
                // `default` only enables other features.
                let added = workspace[package].difference(names).find(|name| *name != "default");
                assert_eq!(added, None, "{package} for {target}");
            }
        }
        Ok(())
    }

    /// `cargo xtask up` and the process tests build programs without the development dependencies.
    /// If those enabled another feature, the programs and all between would be compiled twice.
    #[test]
    fn the_programs_have_the_same_features_with_and_without_the_tests() -> Result {
        for target in SERVER_TARGETS {
            let without_tests = features(target, "--workspace", "normal")?;
            let with_tests = features(target, "--workspace", "normal,dev")?;
            for program in ["--package=zablab", "--package=zablab-tests"] {
                for package in features(target, program, "normal")?.keys() {
                    let expected = without_tests.get(package);
                    assert_eq!(with_tests.get(package), expected, "{package} for {target}");
                }
            }
        }
        Ok(())
    }

    /// The draft of the lab has only the simulator's module, which must not be compiled again.
    #[test]
    fn the_simulators_module_has_the_same_features_with_and_without_the_log_reader() -> Result {
        let tree = |packages: &[&str]| {
            let mut tree = cargo();
            tree.args(["tree", "--locked", "--prefix=none", "--no-dedupe", "--format={p}|{f}"]);
            output(tree.args(["--edges=normal,build", "--target", wasm::TARGET]).args(packages))
        };
        let both = tree(&["--package=zablab-wasm", "--package=zablab-explain-wasm"])?;
        for package in tree(&["--package=zablab-wasm"])?.lines() {
            assert!(both.lines().any(|line| line == package), "{package}");
        }
        Ok(())
    }
}
