//! Compiles the workspace's tests and examples without optimization.
//!
//! A profile applies to all targets of a package, but only the libraries need to be optimized.
//! Optimizing their tests would double or triple the time to compile them, so `xtask` stands in
//! for rustc and lowers the level.

use std::env;
use std::path::Path;
use std::process::{Command, ExitCode};

/// Makes cargo compile the workspace's crates through the wrapper, if `command` runs cargo.
pub fn enable(command: &mut Command) -> &mut Command {
    let xtask = env::current_exe().expect("the system knows the path of this executable");
    command.env("RUSTC_WORKSPACE_WRAPPER", xtask)
}

/// Runs the compiler if cargo started this process as a wrapper. Returns `None` otherwise.
pub fn run_if_wrapper() -> Option<ExitCode> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (rustc, arguments) = arguments.split_first()?;
    if Path::new(rustc).file_stem()? != "rustc" {
        return None;
    }

    let mut command = Command::new(rustc);
    command.args(arguments);
    if !is_product(arguments) {
        command.arg("-Copt-level=0");
    }
    let error = crate::os::exec(&mut command);
    eprintln!("cannot run {rustc}: {error}");
    Some(ExitCode::FAILURE)
}

/// Returns whether rustc's arguments compile a library or a program from a `src` directory.
fn is_product(arguments: &[String]) -> bool {
    let source = arguments.iter().find(|argument| argument.ends_with(".rs"));
    let is_in_src = source.is_some_and(|file| Path::new(file).iter().any(|part| part == "src"));
    is_in_src && !arguments.iter().any(|argument| argument == "--test")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_libraries_and_programs_keep_their_optimization() {
        for (line, expected) in [
            ("core/src/lib.rs --crate-type lib", true),
            ("sim/src/bin/zablab-sim/main.rs --crate-type bin", true),
            ("core/src/lib.rs --test", false),
            ("core/tests/main.rs --test", false),
            ("sim/examples/leader_crash.rs --crate-type bin", false),
        ] {
            let arguments: Vec<String> = line.split(' ').map(str::to_owned).collect();
            assert_eq!(is_product(&arguments), expected, "{line}");
        }
    }
}
