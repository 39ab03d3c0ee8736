//! `cargo xtask up`: server and page are built, then the server becomes this process.

use std::os::unix::process::CommandExt;
use std::process::Command;

use crate::shell::Result;
use crate::{binary, page};

/// Builds server and page, and runs `zablab up` with `arguments`. Returns only if that fails.
pub fn up(arguments: &[String]) -> Result {
    let executable = binary::server()?;
    let mut up = Command::new(&executable);
    up.arg("up").args(arguments);
    if !arguments.iter().any(|argument| argument.starts_with("--page")) {
        // Servers need nothing but Rust.
        match page::tools() {
            Ok(()) if page::is_built() => _ = up.arg("--page").arg(page::build()?),
            Ok(()) => _ = up.arg("--page").arg(page::build_meanwhile()?),
            Err(missing) => println!("{missing}"),
        }
    }
    let error = up.exec();
    Err(format!("{executable}: {error}"))
}
