//! Finds an error that precedes its stack trace, as on the JVM, in Node.js and in Rust.

use super::error::{Error, indentation};

/// What JUnit 5 prints before the error of a test.
const JUNIT5_PREFIX: &str = "    => ";
/// What Java prints before an uncaught exception.
const JAVA_PREFIX: &str = "Exception in thread \"main\" ";
/// What Java and Node.js print before a wrapped error.
const ORIGIN_PREFIXES: [&str; 4] = ["Caused by:", "[cause]:", "cause:", "Cause:"];
/// The most lines of a message above its stack trace.
const MESSAGE_LINES_MAX: usize = 40;

/// Returns the error of the last test that JUnit, Maven, Gradle, Jest or `node --test` reports.
pub fn runner_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    after_heading(lines, is_junit4_heading)
        .or_else(|| with_prefix(lines, JUNIT5_PREFIX))
        .or_else(|| after_heading(lines, is_maven_heading))
        .or_else(|| after_heading(lines, is_gradle_heading))
        .or_else(|| after_heading(lines, is_jest_heading))
        .or_else(|| tap_error(lines))
}

/// Returns the error that ended a Java, Node.js or Rust program.
pub fn uncaught_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    with_prefix(lines, JAVA_PREFIX).or_else(|| node_error(lines)).or_else(|| rust_panic(lines))
}

/// Returns the last error that has a stack trace, from any runtime.
pub fn last_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let mut end = lines.len();
    loop {
        let last_frame = lines[..end].iter().rposition(|line| is_frame(line))?;
        let above = lines[..last_frame].iter().rposition(|line| !is_frame(line))?;
        let message = lines[..=above].iter().rev().take(MESSAGE_LINES_MAX);
        let distance = message.take_while(|line| !is_frame(line)).position(|it| names_error(it));
        let index = above - distance.unwrap_or_default();

        let line = lines[index].trim_start();
        if origin(line).is_none() && !line.starts_with("Suppressed:") && !line.starts_with("...") {
            return Some(error_at(lines, index, line));
        }
        end = index;
    }
}

fn is_junit4_heading(line: &str) -> bool {
    line.starts_with("1) ") && line.ends_with(')')
}

fn is_maven_heading(line: &str) -> bool {
    line.ends_with("<<< FAILURE!") || line.ends_with("<<< ERROR!")
}

fn is_gradle_heading(line: &str) -> bool {
    line.contains(" > ") && line.ends_with(" FAILED")
}

fn is_jest_heading(line: &str) -> bool {
    line.starts_with("  ● ") && line != "  ● Console"
}

fn is_frame(line: &str) -> bool {
    indentation(line) > 0 && line.trim_start().starts_with("at ")
}

/// Returns whether a line starts with the type of an error, such as `TypeError: x`.
fn names_error(line: &str) -> bool {
    let line = origin(line).unwrap_or(line).trim_start();
    let name = line.split([':', ' ']).next().unwrap_or_default();
    name.ends_with("Error") || name.ends_with("Exception")
}

fn origin(line: &str) -> Option<&str> {
    ORIGIN_PREFIXES.iter().find_map(|prefix| line.trim_start().strip_prefix(prefix))
}

fn after_heading<'a>(lines: &[&'a str], is_heading: fn(&str) -> bool) -> Option<Error<'a>> {
    let index = lines.iter().rposition(|line| is_heading(line))? + 1;
    Some(error_at(lines, index, lines.get(index)?))
}

fn with_prefix<'a>(lines: &[&'a str], prefix: &str) -> Option<Error<'a>> {
    let index = lines.iter().rposition(|line| line.starts_with(prefix))?;
    Some(error_at(lines, index, &lines[index][prefix.len()..]))
}

/// Node.js marks the source of an uncaught error with carets, and ends with its own version.
fn node_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let end = lines.iter().rposition(|line| line.starts_with("Node.js v"))?;
    let is_marker = |line: &&str| line.trim().chars().all(|c| c == '^');
    let index = lines[..end].iter().rposition(is_marker)? + 1;

    // An object without a stack is printed with one property on each line.
    let rest = &lines[index..end];
    if rest.first()?.ends_with('{') && !rest.iter().any(|line| is_frame(line)) {
        let words: Vec<&str> = rest.iter().map(|line| line.trim()).collect();
        return Some(Error::with_frames(&words.join(" "), Vec::new()));
    }
    Some(error_at(&lines[..end], index, lines[index]))
}

/// Returns the field `error` of the last failed test in TAP. A suite only counts its tests.
fn tap_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let verdict = lines.iter().position(|line| line.trim_start().starts_with("not ok "))?;
    let is_error =
        |line: &&str| line.trim_start().starts_with("error: ") && !line.contains("subtest");
    let index = verdict + lines[verdict..].iter().rposition(is_error)?;
    let message = match lines[index].trim().strip_prefix("error: ")? {
        "|-" => lines.get(index + 1)?,
        quoted => quoted.trim_matches(['\'', '"']),
    };

    let stack = lines[index..].iter().skip_while(|line| line.trim() != "stack: |-");
    let frames = stack.copied().take_while(|line| line.trim() != "...").collect();
    Some(Error::with_frames(message, frames))
}

fn rust_panic<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let heading = lines.iter().rposition(|line| line.contains(" panicked at "))?;
    Some(Error::with_frames(lines.get(heading + 1)?, vec![lines[heading]]))
}

/// Reads the stack trace and the wrapped errors that follow the message in `lines[index]`.
fn error_at<'a>(lines: &[&'a str], index: usize, message: &str) -> Error<'a> {
    let mut error = Error::with_frames(message, vec![lines[index]]);

    // A message may have several lines.
    let rest = &lines[index + 1..];
    let start = rest.iter().take(MESSAGE_LINES_MAX).position(|it| indentation(it) > 0);
    for line in &rest[start.unwrap_or_default()..] {
        if let Some(message) = origin(line) {
            error.origins.push(message.trim().to_owned());
        } else if indentation(line) == 0 {
            break;
        } else if error.origins.is_empty() && is_frame(line) {
            error.frames.push(line);
        }
    }
    error
}
