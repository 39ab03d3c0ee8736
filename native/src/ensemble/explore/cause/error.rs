//! An error in a command's output, in any language.

/// An error, with its stack and the errors that led to it.
#[derive(Debug)]
pub struct Error<'a> {
    pub message: String,
    /// The lines that may name a stack frame, innermost first.
    pub frames: Vec<&'a str>,
    /// The messages of the errors that this one wraps, outermost first.
    pub origins: Vec<String>,
}

impl<'a> Error<'a> {
    /// Creates an error that wraps no other.
    pub fn with_frames(message: &str, frames: Vec<&'a str>) -> Error<'a> {
        Error { message: message.trim().to_owned(), frames, origins: Vec::new() }
    }
}

/// Returns the width of a line's indentation, in bytes.
pub fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
