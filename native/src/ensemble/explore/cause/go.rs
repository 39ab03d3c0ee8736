//! Finds an error in the output of a Go program or of `go test`.

use super::error::{Error, indentation};

/// Returns the panic that ended the program, or else the error of the last failed test.
pub fn error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    panic(lines).or_else(|| test_error(lines))
}

fn panic<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let is_panic = |line: &&str| line.starts_with("panic: ") || line.starts_with("fatal error: ");
    let index = lines.iter().rposition(is_panic)?;
    let message = lines[index].split(" [recovered").next()?;

    // The goroutine that panicked comes first. Each of its functions is followed by its file.
    let is_heading = |line: &str| line.starts_with("goroutine ");
    let stack = lines[index..].iter().skip_while(|line| !is_heading(line)).skip(1);
    let stack = stack.take_while(|line| !is_heading(line) && !line.starts_with("created by "));
    let frames = stack.copied().filter(|line| line.starts_with('\t')).collect();
    Some(Error::with_frames(message, frames))
}

/// A test's messages follow its verdict or, with `-v`, precede it. `t.Fatal` writes the last one.
fn test_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let verdict = lines.iter().rposition(|line| line.trim_start().starts_with("--- FAIL: "))?;
    let indented = lines[verdict + 1..].iter().take_while(|line| indentation(line) > 0).count();
    let start = lines[..verdict].iter().rposition(|line| line.starts_with("=== RUN"));
    let output = &lines[start.unwrap_or(verdict)..=verdict + indented];

    let is_message = |line: &&str| {
        let first_word = line.split_whitespace().next().unwrap_or_default();
        indentation(line) > 0 && first_word.contains(".go:") && first_word.ends_with(':')
    };
    let Some(index) = output.iter().rposition(is_message) else {
        if indented == 0 {
            return None;
        }
        let line = lines.get(verdict + 1)?;
        return Some(Error::with_frames(line, Vec::new()));
    };

    let line = output[index];
    let message = testify_message(&output[index + 1..]);
    Some(Error::with_frames(message.as_deref().unwrap_or(line), vec![line]))
}

/// Returns the field `Error` of a testify assertion, whose value may continue on the next line.
fn testify_message(lines: &[&str]) -> Option<String> {
    let mut lines = lines.iter().map(|line| line.trim());
    let first = lines.find_map(|line| line.strip_prefix("Error:"))?.trim();
    match lines.next() {
        Some(rest) if first.ends_with(':') => Some(format!("{first} {rest}")),
        _ => Some(first.to_owned()),
    }
}
