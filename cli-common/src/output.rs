//! Writes to standard output and standard error without panicking.
//!
//! A command finishes its work even if its output fails, and `main` then reports that failure.

use std::fmt::Arguments;
use std::io::{self, ErrorKind, Write};
use std::sync::OnceLock;

static FAILURE: OnceLock<String> = OnceLock::new();

/// Like `println!`, but see [`print`] for errors.
#[macro_export]
macro_rules! print_line {
    ($($argument:tt)*) => {
        $crate::output::print(format_args!("{}\n", format_args!($($argument)*)))
    };
}

/// Like `eprintln!`, but ignores errors, which have nowhere to be reported.
#[macro_export]
macro_rules! eprint_line {
    ($($argument:tt)*) => {
        $crate::output::eprint_line(format_args!($($argument)*))
    };
}

/// Writes to standard output. An error becomes the [`failure`], apart from a closed pipe, as after
/// `| head`.
pub fn print(text: Arguments<'_>) {
    let mut out = io::stdout().lock();
    if let Err(error) = out.write_fmt(text).and_then(|()| out.flush())
        && error.kind() != ErrorKind::BrokenPipe
    {
        FAILURE.get_or_init(|| format!("cannot write to standard output: {error}"));
    }
}

/// Writes a line to standard error.
pub fn eprint_line(line: Arguments<'_>) {
    let _ = writeln!(io::stderr(), "{line}");
}

/// Returns the message for the first output that was lost.
pub fn failure() -> Option<&'static str> {
    FAILURE.get().map(String::as_str)
}
