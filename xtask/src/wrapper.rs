//! Lets `xtask` stand in for rustc in the workspace's crates, for what cargo cannot express.
//!
//! A profile applies to all targets of a package, but only the libraries need to be optimized or
//! spared a second lint. Optimizing the tests would double or triple the time to compile them, and
//! a separate `cargo clippy` would check every crate again.

use std::env;
use std::path::Path;
use std::process::{Command, ExitCode};

use crate::shell::succeeds;

/// Makes cargo compile the workspace's crates through the wrapper, if `command` runs cargo.
pub fn enable(command: &mut Command) -> &mut Command {
    let xtask = env::current_exe().expect("the system knows the path of this executable");
    command.env("RUSTC_WORKSPACE_WRAPPER", xtask)
}

/// Runs the compiler if cargo started this process as a wrapper. Returns `None` otherwise.
pub fn run_if_wrapper() -> Option<ExitCode> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    if Path::new(arguments.first()?).file_stem()? != "rustc" {
        return None;
    }

    // The tests install Clippy. Other commands work without it.
    let has_clippy = || succeeds(Command::new("clippy-driver").arg("--version"));
    let mut command = compiler(&arguments, has_clippy);
    let error = crate::os::exec(&mut command);
    eprintln!("cannot run {}: {error}", command.get_program().display());
    Some(ExitCode::FAILURE)
}

/// Returns the command that compiles and lints one target.
fn compiler(arguments: &[String], has_clippy: fn() -> bool) -> Command {
    let source = arguments.iter().find(|argument| argument.ends_with(".rs"));
    let src_depth = source.and_then(|file| Path::new(file).iter().position(|part| part == "src"));
    let is_test = arguments.iter().any(|argument| argument == "--test");
    // Clippy sees the code of a top-level crate when its unit tests are compiled.
    let is_linted = is_test || src_depth != Some(1);

    let mut arguments = arguments.to_vec();
    if !is_test && source.is_some_and(|file| Path::new(file) == Path::new("sim/src/lib.rs")) {
        remove_typescript_feature(&mut arguments);
    }

    let mut command;
    if is_linted && has_clippy() {
        command = Command::new("clippy-driver");
        command.args(arguments);
    } else {
        command = Command::new(&arguments[0]);
        command.args(&arguments[1..]);
    }

    // The work of a test is in the libraries that it links, or takes less time than optimizing.
    let is_test_driver = source.is_some_and(|file| Path::new(file).starts_with("tests/src/bin"));
    if is_test || is_test_driver || src_depth.is_none() {
        command.arg("-Copt-level=0");
    }
    command
}

/// The generator of the page's types takes a fifth of the simulator's compile time, and only a unit
/// test calls it.
fn remove_typescript_feature(arguments: &mut Vec<String>) {
    if let Some(index) = arguments.windows(2).position(|pair| pair == ["--cfg", "feature=\"ts\""]) {
        arguments.drain(index..index + 2);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn the_simulator_generates_types_only_in_its_unit_tests() {
        let has_feature = |target| {
            let line = format!("rustc {target} --cfg feature=\"ts\"");
            compiler(&words(&line), || true).get_args().any(|it| it == "--cfg")
        };
        assert!(!has_feature("sim/src/lib.rs"));
        assert!(has_feature("sim/src/lib.rs --test"));
        assert!(has_feature("core/src/lib.rs"));
    }

    #[test]
    fn every_crate_is_linted_once_and_only_libraries_are_optimized() {
        let treatment = |line| {
            let command = compiler(&words(line), || true);
            let is_unoptimized = command.get_args().any(|it| it == "-Copt-level=0");
            (command.get_program() == "clippy-driver", is_unoptimized)
        };
        assert_eq!(treatment("rustc core/src/lib.rs --crate-type lib"), (false, false));
        assert_eq!(treatment("rustc core/src/lib.rs --test"), (true, true));
        assert_eq!(treatment("rustc core/tests/main.rs --test"), (true, true));
        assert_eq!(treatment("rustc tests/src/bin/soak/main.rs"), (false, true));
        assert_eq!(treatment("rustc sim/examples/leader_crash.rs"), (true, true));
        assert_eq!(treatment("rustc wasm/explain/src/lib.rs --crate-type lib"), (true, false));
        assert_eq!(compiler(&words("rustc native/build.rs"), || false).get_program(), "rustc");
    }
}
