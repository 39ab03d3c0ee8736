//! Checks the dependencies between the workspace crates (docs/develop/architecture.md).

use std::path::PathBuf;

use super::Problem;
use crate::shell::{Result, cargo, output};

/// Each workspace crate, its directory, and the workspace crates that it may depend on, including
/// dev-dependencies. The server and the simulator must not depend on each other.
const ALLOWED: &[(&str, &str, &[&str])] = &[
    ("zablab-cli", "cli-common", &["zablab-core"]),
    ("zablab-core", "core", &[]),
    ("zablab-explain", "explain", &[]),
    ("zablab-explain-wasm", "wasm/explain", &["zablab-explain"]),
    ("zablab-sim", "sim", &["zablab-cli", "zablab-core", "zablab-explain"]),
    ("zablab", "native", &["zablab-cli", "zablab-core", "zablab-explain"]),
    ("zablab-wasm", "wasm", &["zablab-cli", "zablab-core", "zablab-explain", "zablab-sim"]),
    (
        "zablab-tests",
        "tests",
        &["zablab-cli", "zablab-core", "zablab-explain", "zablab-harness", "zablab-sim"],
    ),
    ("zablab-harness", "tests/harness", &["zablab-core"]),
    ("zablab-bench", "tests/bench", &["zablab-core"]),
    ("zablab-spec", "tests/spec", &["zablab-cli", "zablab-core", "zablab-explain", "zablab-sim"]),
    ("xtask", "xtask", &[]),
];

/// Returns a problem for each dependency that [`ALLOWED`] does not list.
pub fn check() -> Result<Vec<Problem>> {
    let mut problems = Vec::new();
    for member in workspace_members()? {
        let Some((_, dir, allowed)) = ALLOWED.iter().find(|(name, ..)| *name == member) else {
            let message = format!("{member} is missing from xtask/src/tidy/crates.rs");
            problems.push(Problem { path: PathBuf::from("Cargo.toml"), line: 0, message });
            continue;
        };
        for dependency in dependencies(&member)? {
            let is_member = ALLOWED.iter().any(|(name, ..)| *name == dependency);
            if is_member && !allowed.contains(&dependency.as_str()) {
                let path = PathBuf::from(dir).join("Cargo.toml");
                let message = format!("{member} must not depend on {dependency}");
                problems.push(Problem { path, line: 0, message });
            }
        }
    }
    Ok(problems)
}

fn workspace_members() -> Result<Vec<String>> {
    run_cargo_tree(&["--workspace", "--depth", "0"])
}

/// Returns a crate's transitive dependencies of all kinds.
fn dependencies(member: &str) -> Result<Vec<String>> {
    let mut names = run_cargo_tree(&["--package", member, "--edges", "all", "--target", "all"])?;
    names.retain(|name| name != member);
    Ok(names)
}

/// Runs `cargo tree` and returns the package names.
fn run_cargo_tree(arguments: &[&str]) -> Result<Vec<String>> {
    let mut command = cargo();
    command.args(["tree", "--quiet", "--locked", "--prefix", "none", "--format", "{p}"]);
    let text = output(command.args(arguments))?;
    let names = text.lines().filter_map(|line| line.split_whitespace().next());
    Ok(names.map(str::to_owned).collect())
}
