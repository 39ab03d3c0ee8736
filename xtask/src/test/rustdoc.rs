//! Checks that the documentation of the core and the simulator builds without warnings.
//!
//! `cargo doc` would check every dependency again, whereas the doctests use the libraries that are
//! already compiled. So `xtask` stands in for rustdoc in `cargo test --doc`, and generates the
//! documentation with the arguments that were meant for the doctests.

use std::env;
use std::process::{Command, ExitCode};

use super::rust;
use super::task::Context;
use crate::files::empty_dir;
use crate::shell::{Result, root, run};

const LIBRARIES: [&str; 2] = ["zablab_core", "zablab_sim"];
const OUTPUT_DIR: &str = "target/rustdoc";

pub fn check(context: &mut Context) -> Result {
    let directory = root().join(OUTPUT_DIR);
    empty_dir(&directory)?;

    let xtask = env::current_exe().expect("the system knows the path of this executable");
    context.run(rust::workspace("test").arg("--doc").env("RUSTDOC", xtask))?;

    match LIBRARIES.iter().find(|name| !directory.join(name).join("index.html").exists()) {
        Some(name) => Err(format!("rustdoc did not document {name}")),
        None => Ok(()),
    }
}

/// Runs rustdoc if cargo started this process in its place. Returns `None` otherwise.
pub fn run_if_rustdoc() -> Option<ExitCode> {
    if env::var_os("RUSTDOC")? != env::current_exe().ok()? {
        return None;
    }

    let arguments: Vec<String> = env::args().skip(1).filter(|it| it != "--test").collect();
    if !arguments.iter().any(|argument| LIBRARIES.contains(&argument.as_str())) {
        return Some(ExitCode::SUCCESS);
    }

    let mut rustdoc = Command::new("rustdoc");
    rustdoc.args(arguments).args(["--deny=warnings", "--out-dir"]).arg(root().join(OUTPUT_DIR));
    if let Err(error) = run(&mut rustdoc) {
        eprintln!("{error}");
        return Some(ExitCode::FAILURE);
    }
    Some(ExitCode::SUCCESS)
}
