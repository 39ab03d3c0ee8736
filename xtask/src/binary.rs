//! Building a program of this workspace, and finding it.

use std::path::PathBuf;
use std::process::Command;

use crate::shell::{Result, cargo, run_lines};

/// Builds the program and says where it is.
pub fn build(name: &str) -> Result<String> {
    build_with(cargo(), name)
}

/// The same by a cargo that has its environment already.
///
/// Profile and packages are those of the tests: with other ones, cargo would compile shared
/// dependencies again.
pub fn build_with(mut build: Command, name: &str) -> Result<String> {
    build.args(["build", "--locked", "--profile", "ci", "--workspace", "--bin", name]);
    built_by(build, name)
}

/// Builds the server alone, which is soonest: the core then lacks all that only the simulator and
/// the page need.
pub fn server() -> Result<String> {
    let mut build = cargo();
    build.args(["build", "--locked", "--profile", "ci", "--package", "zablab"]);
    built_by(build, "zablab")
}

/// Builds the server as it is released, with these features.
pub fn release(features: &str) -> Result<PathBuf> {
    let mut build = cargo();
    build.args(["build", "--locked", "--release", "--package", "zablab", "--features", features]);
    built_by(build, "zablab").map(PathBuf::from)
}

/// Runs a cargo that builds one program, and says where that is.
pub fn built_by(mut build: Command, name: &str) -> Result<String> {
    let mut executable = None;
    build.arg("--message-format=json-render-diagnostics");
    run_lines(&mut build, |message| executable = executable_of(message).or(executable.take()))?;
    executable.ok_or_else(|| format!("cargo did not say where {name} is"))
}

/// The path in one of cargo's messages, if it is about a binary.
fn executable_of(message: &str) -> Option<String> {
    let (_, path) = message.split_once("\"executable\":\"")?;
    let (path, _) = path.split_once('"')?;
    Some(path.replace("\\\\", "\\"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_binary_has_an_executable() {
        let binary = r#"{"reason":"compiler-artifact","executable":"/a b/zablab","fresh":true}"#;
        assert_eq!(executable_of(binary).as_deref(), Some("/a b/zablab"));
        let library = r#"{"reason":"compiler-artifact","executable":null,"fresh":true}"#;
        assert_eq!(executable_of(library), None);
    }
}
