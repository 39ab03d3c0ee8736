//! Lets `xtask` stand in for rustc and rustdoc, to do what cargo's profiles cannot express.

use std::env;
use std::path::Path;
use std::process::{Command, ExitCode};

/// Set when cargo is to run `xtask` as rustdoc. The value is the output directory.
pub const RUSTDOC_OUTPUT: &str = "ZABLAB_RUSTDOC_OUTPUT";
/// The crates whose documentation must build without warnings.
const DOCUMENTED: [&str; 2] = ["zablab_core", "zablab_sim"];

/// Runs the wrapped tool if cargo started this process as a wrapper. Returns `None` otherwise.
pub fn run_if_wrapper() -> Option<ExitCode> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let mut command = if Path::new(arguments.first()?).file_stem()? == "rustc" {
        compiler(&arguments)
    } else {
        let output = env::var_os(RUSTDOC_OUTPUT)?;
        if !arguments.iter().any(|argument| DOCUMENTED.contains(&argument.as_str())) {
            return Some(ExitCode::SUCCESS);
        }
        let mut rustdoc = Command::new("rustdoc");
        rustdoc.args(without_test_options(&arguments)).arg("--deny=warnings").arg("-o").arg(output);
        rustdoc
    };
    let error = crate::os::exec(&mut command);
    eprintln!("cannot run {}: {error}", command.get_program().display());
    Some(ExitCode::FAILURE)
}

/// Compiles with Clippy. A separate `cargo clippy` would check every crate again, which takes half
/// as long as the build.
fn compiler(arguments: &[String]) -> Command {
    let mut clippy = Command::new("clippy-driver");
    clippy.args(arguments);
    // A crate's unit tests compile the whole crate a second time, and optimizing that takes longer
    // than the tests run. Integration tests link the optimized library.
    let has = |suffix: &str| arguments.iter().any(|argument| Path::new(argument).ends_with(suffix));
    let is_unit_test = has("--test") && (has("lib.rs") || has("main.rs"));
    // The server's own code mostly waits for IO in the tests. Its hot paths are in the core.
    if is_unit_test || has("native/src/main.rs") {
        clippy.arg("-Copt-level=0");
    }
    clippy
}

/// Turns cargo's arguments for doctests into arguments that build the documentation. They refer to
/// the libraries that are already built, whereas `cargo doc` would check all dependencies again.
fn without_test_options(arguments: &[String]) -> Vec<&str> {
    let mut kept = Vec::new();
    let mut arguments = arguments.iter().map(String::as_str);
    while let Some(argument) = arguments.next() {
        match argument {
            "--test" => {}
            "--test-args" | "--test-run-directory" => _ = arguments.next(),
            _ => kept.push(argument),
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn only_unit_tests_and_the_server_are_unoptimized() {
        let is_unoptimized =
            |line| compiler(&words(line)).get_args().any(|it| it == "-Copt-level=0");
        assert!(is_unoptimized("rustc core/src/lib.rs --test"));
        assert!(is_unoptimized("rustc native/src/main.rs --crate-type bin"));
        assert!(!is_unoptimized("rustc core/src/lib.rs --crate-type lib"));
        assert!(!is_unoptimized("rustc core/tests/server.rs --test"));
    }

    #[test]
    fn removes_test_options_with_their_values() {
        let arguments =
            words("--test lib.rs --test-args --quiet --test-run-directory core -L deps");
        assert_eq!(without_test_options(&arguments), ["lib.rs", "-L", "deps"]);
    }
}
