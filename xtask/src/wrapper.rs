//! Lets `xtask` stand in for rustc and rustdoc, to do what cargo's profiles cannot express.

use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use crate::shell::succeeds;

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

/// Generates the page's types. Only the simulator's unit tests do that, and in its library, which
/// is optimized, the generators would take a seventh of the compile time.
const TYPESCRIPT_FEATURE: [&str; 2] = ["--cfg", "feature=\"ts\""];

/// Returns the path of this executable.
pub fn path() -> PathBuf {
    env::current_exe().expect("the system knows the path of this executable")
}

/// Makes cargo compile the workspace's crates through the wrapper, if `command` runs cargo.
pub fn enable(command: &mut Command) -> &mut Command {
    command.env("RUSTC_WORKSPACE_WRAPPER", path())
}

/// Runs the wrapped tool if cargo started this process as a wrapper. Returns `None` otherwise.
pub fn run_if_wrapper() -> Option<ExitCode> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let mut command = if Path::new(arguments.first()?).file_stem()? == "rustc" {
        // The tests install Clippy. Other commands work without it.
        compiler(&arguments, || succeeds(Command::new("clippy-driver").arg("--version")))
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
fn compiler(arguments: &[String], has_clippy: fn() -> bool) -> Command {
    let source = arguments.iter().find(|argument| argument.ends_with(".rs"));
    let src_depth = source.and_then(|file| Path::new(file).iter().position(|part| part == "src"));
    let is_test = arguments.iter().any(|argument| argument == "--test");
    // Clippy sees the code of a top-level crate when its unit tests are compiled.
    let is_linted = is_test || src_depth != Some(1);

    let mut arguments = arguments.to_vec();
    if !is_test
        && source.is_some_and(|file| Path::new(file) == Path::new("sim/src/lib.rs"))
        && let Some(at) = arguments.windows(2).position(|pair| pair == TYPESCRIPT_FEATURE)
    {
        arguments.drain(at..at + 2);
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

    #[test]
    fn only_the_simulators_library_is_compiled_without_its_typescript_generators() {
        let has_feature = |target: &str| {
            let command =
                compiler(&words(&format!("rustc {target} --cfg feature=\"ts\"")), || true);
            command.get_args().any(|it| it == TYPESCRIPT_FEATURE[1])
        };
        assert!(!has_feature("sim/src/lib.rs"));
        assert!(has_feature("sim/src/lib.rs --test"));
        assert!(has_feature("core/src/lib.rs"));
    }

    #[test]
    fn removes_test_options_with_their_values() {
        let arguments =
            words("--test lib.rs --test-args --quiet --test-run-directory core -L deps");
        assert_eq!(without_test_options(&arguments), ["lib.rs", "-L", "deps"]);
    }
}
