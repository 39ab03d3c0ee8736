//! `cargo xtask test --name NAME`: runs a few tests with as little compilation as possible.
//!
//! It finds the tests in the sources, so that cargo builds only their targets. Those builds use the
//! incremental `dev` profile.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::part::Part;
use super::plan;
use super::task::{Context, Options};
use crate::page::{self, Edition};
use crate::progress::Progress;
use crate::shell::{Result, cargo, root};
use crate::wasm::{self, Profile};
use crate::{binary, install, stamp};

/// A program that contains tests.
#[derive(PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Target {
    /// A package's directory, and cargo's options for one of its targets.
    Rust(PathBuf, Vec<String>),
    Node,
    Browser,
}

/// Runs the Rust tests whose path contains `name`, and the page's test files whose name does.
pub fn run(name: &str) -> Result {
    let files = stamp::repository_files().ok_or("`--name` needs a clone of the repository")?;
    let targets: BTreeSet<Target> = files.iter().filter_map(|it| target_of(it, name)).collect();
    if targets.is_empty() {
        return Err(format!("no Rust test and no test file of the page is named '{name}'"));
    }

    let commands = targets.iter().map(|target| command_for(target, name));
    let commands = commands.collect::<Result<Vec<_>>>()?;
    let options = Options { page: Edition::Local, part: Part::Whole, rotation: 0 };
    let mut context = Context::new("test", options);
    context.run_tests(commands)
}

/// Returns the target that `file` belongs to, if that file has a matching test.
fn target_of(file: &Path, name: &str) -> Option<Target> {
    let relative = file.strip_prefix(root()).ok()?;
    let file_name = file.file_name()?.to_str()?;
    if file_name.strip_suffix(".test.ts").is_some_and(|stem| stem.contains(name)) {
        return Some(if relative.starts_with("www") { Target::Node } else { Target::Browser });
    }
    if !file_name.ends_with(".rs") || !has_test(relative, &fs::read_to_string(file).ok()?, name) {
        return None;
    }

    let package = file.ancestors().find(|dir| dir.join("Cargo.toml").exists())?;
    let parts: Vec<&str> =
        file.strip_prefix(package).ok()?.iter().flat_map(|it| it.to_str()).collect();
    let options = match parts[..] {
        ["src", "bin", program, ..] => vec!["--bin", program.trim_end_matches(".rs")],
        ["src", ..] if package.join("src/lib.rs").exists() => vec!["--lib"],
        ["src", ..] => vec!["--bins"],
        ["process", ..] => vec!["--test", "process"],
        ["integration", "lessons.rs" | "lessons", ..] => vec!["--test", "lessons"],
        ["integration", ..] => vec!["--test", "integration"],
        _ => vec!["--test", "*"],
    };
    Some(Target::Rust(package.to_owned(), options.into_iter().map(str::to_owned).collect()))
}

/// Returns whether the module at `path` has a test whose own path contains `name`.
fn has_test(path: &Path, text: &str, name: &str) -> bool {
    let module = path.with_extension("").to_string_lossy().replace(['/', '\\'], "::");
    let module = module.trim_end_matches("::mod");
    let after_attributes = text.split("#[test]").skip(1);
    let mut tests = after_attributes.filter_map(|it| it.split_once("fn ")?.1.split('(').next());
    tests.any(|test| {
        format!("{module}::{test}").contains(name)
            || format!("{module}::tests::{test}").contains(name)
    })
}

/// Builds what the target needs, and returns the command that runs its matching tests.
fn command_for(target: &Target, name: &str) -> Result<Command> {
    let mut command = match target {
        Target::Rust(package, options) => {
            let mut test = cargo();
            test.args(["test", "--locked", "--manifest-path"]).arg(package.join("Cargo.toml"));
            test.args(options);
            test
        }
        Target::Node => {
            page::ensure_npm_packages()?;
            wasm::build(Profile::Incremental)?;
            plan::npm("test")
        }
        Target::Browser => {
            page::ensure_npm_packages()?;
            install::install_chromium()?;
            let mut test = plan::npm("test:browser");
            test.env("ZABLAB_PAGE", page::build_edition(&Progress::new(), Edition::Local)?);
            test.env("ZABLAB", binary::build("zablab")?);
            test
        }
    };
    command.args(["--", name]);
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn options(file: &str, name: &str) -> Option<String> {
        match target_of(&root().join(file), name)? {
            Target::Rust(_, options) => Some(options.join(" ")),
            other => Some(format!("{other:?}")),
        }
    }

    #[test]
    fn a_test_is_found_by_its_name_or_its_module() {
        for (file, name, expected) in [
            ("xtask/src/test/named.rs", "is_found_by_its_name", "--bins"),
            ("core/src/wire/frame.rs", "wire::frame::tests", "--lib"),
            ("sim/tests/harms.rs", "harms::", "--test *"),
            ("tests/process/overload.rs", "overload::memory", "--test process"),
            ("www/tests/stage/quorum.test.ts", "quorum", "Node"),
            ("tests/browser/door.test.ts", "door", "Browser"),
        ] {
            assert_eq!(options(file, name).as_deref(), Some(expected), "{file}");
        }
        assert_eq!(options("xtask/src/test/named.rs", "command_for"), None);
    }
}
