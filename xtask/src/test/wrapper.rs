//! Lets `xtask` stand in for rustc and rustdoc, to do what cargo's profiles cannot express.

use std::env;
use std::path::Path;
use std::process::{Command, ExitCode};

/// Set when cargo is to run `xtask` as rustdoc. The value is the output directory.
pub const RUSTDOC_OUTPUT: &str = "ZABLAB_RUSTDOC_OUTPUT";
/// The crates whose documentation must build without warnings.
const DOCUMENTED: [&str; 2] = ["zablab_core", "zablab_sim"];
/// Keeps `debug_assert!` and overflow checks, but omits the standard library's checks of its own
/// unsafe code. Those slow down the build and the simulator, and safe code cannot violate them.
const CHECKS: [&str; 4] = [
    "-Cdebug-assertions=off",
    "-Coverflow-checks=on",
    "--cfg=debug_assertions",
    "--allow=explicit_builtin_cfgs_in_flags",
];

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

/// Compiles and lints one target. A separate `cargo clippy` would check every crate again.
fn compiler(arguments: &[String]) -> Command {
    // Clippy sees the code of a library or binary when its unit tests are compiled.
    let is_in_src = arguments.iter().any(|it| Path::new(it).iter().nth(1) == Some("src".as_ref()));
    let is_test = arguments.iter().any(|argument| argument == "--test");
    let mut command;
    if is_in_src && !is_test {
        command = Command::new(&arguments[0]);
        command.args(&arguments[1..]).arg("--deny=warnings");
    } else {
        command = Command::new("clippy-driver");
        // The work of a test is in the libraries that it links, or takes less time than optimizing.
        command.args(arguments).arg("-Copt-level=0");
    }
    command.args(CHECKS);
    command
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
    fn every_crate_is_linted_once_and_only_libraries_are_optimized() {
        let treatment = |line| {
            let command = compiler(&words(line));
            let is_unoptimized = command.get_args().any(|it| it == "-Copt-level=0");
            (command.get_program() == "clippy-driver", is_unoptimized)
        };
        assert_eq!(treatment("rustc core/src/lib.rs --crate-type lib"), (false, false));
        assert_eq!(treatment("rustc core/src/lib.rs --test"), (true, true));
        assert_eq!(treatment("rustc core/tests/main.rs --test"), (true, true));
        assert_eq!(treatment("rustc sim/examples/leader_crash.rs"), (true, true));
    }

    #[test]
    fn removes_test_options_with_their_values() {
        let arguments =
            words("--test lib.rs --test-args --quiet --test-run-directory core -L deps");
        assert_eq!(without_test_options(&arguments), ["lib.rs", "-L", "deps"]);
    }
}
