//! Finds an error in Python's tracebacks, and in pytest's reports.
//!
//! Python chains an exception to the one that was being handled. That does not make it a wrapper:
//! a retry in an `except` block may fail for a reason of its own, which is a finding.

use super::error::{Error, indentation};

const TRACEBACK: &str = "Traceback (most recent call last)";
/// The line between an exception and the one that `raise ... from` has wrapped it in.
const CAUSE: &str = "The above exception was";
/// The line between an exception and one that was raised before it had been handled.
const CONTEXT: &str = "During handling of the above";
/// The lines that precede a traceback which did not end the program.
const NOISE: [&str; 7] = [
    "Exception ignored ",
    "Exception in thread ",
    "Error in atexit",
    "Error in sys.exitfunc",
    "future: <",
    "handle: <",
    "task: <",
];

/// One exception of a chain.
struct Link<'a> {
    error: Error<'a>,
    /// Whether the exception only passes on the previous one, or has hidden it during clean-up.
    stands_for_previous: bool,
}

/// Returns the last exception of a chain, with those that it stands for.
fn last_of(mut chain: Vec<Link<'_>>) -> Option<Error<'_>> {
    let Link { mut error, mut stands_for_previous } = chain.pop()?;
    while stands_for_previous && let Some(previous) = chain.pop() {
        error.origins.push(previous.error.message);
        stands_for_previous = previous.stands_for_previous;
    }
    Some(error)
}

/// Returns the error of the last test that pytest reports, or its own internal error.
pub fn pytest_error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let internal = without_prefix(lines, "INTERNALERROR> ");
    if !internal.is_empty() {
        return error(&internal);
    }

    let report = last_report(lines);
    // testtools puts a whole traceback into its message.
    let marked = without_prefix(report, "E   ");
    if marked.iter().any(|line| line.contains(TRACEBACK)) {
        return error(&marked);
    }
    if !marked.is_empty() {
        return last_of(pytest_chain(report));
    }

    // `--tb=native` has plain tracebacks, and `--tb=no` only the summary.
    let summary = lines.iter().rfind(|line| line.starts_with("FAILED ") && line.contains("::"))?;
    let message = summary.split_once(" - ").map_or(*summary, |(_, message)| message);
    error(report).or_else(|| Some(Error::with_frames(message, Vec::new())))
}

fn without_prefix<'a>(lines: &[&'a str], prefix: &str) -> Vec<&'a str> {
    lines.iter().filter_map(|line| line.strip_prefix(prefix)).collect()
}

/// Returns pytest's report of the last test, without the output that it has captured.
fn last_report<'l, 'a>(lines: &'l [&'a str]) -> &'l [&'a str] {
    // A long name leaves one underscore on each side. `_ _ _` separates frames.
    let is_heading =
        |line: &&str| line.starts_with('_') && line.ends_with('_') && !line.starts_with("_ _ ");
    let report = &lines[lines.iter().rposition(is_heading).unwrap_or_default()..];
    let is_captured = |line: &&str| line.starts_with('-') && line.contains("- Captured ");
    &report[..report.iter().position(is_captured).unwrap_or(report.len())]
}

fn pytest_chain<'a>(report: &[&'a str]) -> Vec<Link<'a>> {
    let mut chain = Vec::new();
    let is_joint = |line: &str| line.starts_with(CAUSE) || line.starts_with(CONTEXT);
    for part in report.chunk_by(|_, next| !is_joint(next)) {
        // The message is the first line of the last block that pytest marks with `E`.
        let block = part.iter().rev().skip_while(|line| !line.starts_with("E  "));
        let Some(message) = block.map_while(|line| line.strip_prefix("E  ")).last() else {
            continue;
        };

        let is_frame = |line: &&str| {
            let first_word = line.split(' ').next().unwrap_or_default();
            first_word.contains(".py:")
        };
        let frames = part.iter().rev().copied().filter(is_frame).collect();
        let stands_for_previous = part[0].starts_with(CAUSE) || source_passes_on(part);
        chain.push(Link { error: Error::with_frames(message, frames), stands_for_previous });
    }
    chain
}

/// Returns whether pytest marks a statement that cleans up, or that an `except` block raises.
fn source_passes_on(part: &[&str]) -> bool {
    let mut marked = part.iter().enumerate().filter(|(_, line)| line.starts_with('>'));
    marked.any(|(index, line)| {
        let statement = line[1..].trim_start();
        let depth = line.len() - statement.len();
        let header = part[..index].iter().rfind(|line| indentation(line) < depth);
        let header = header.map_or("", |header| header.trim());
        header == "finally:"
            || is_with(statement)
            || header.starts_with("except") && statement.starts_with("raise ")
    })
}

fn is_with(statement: &str) -> bool {
    statement.starts_with("with ") || statement.starts_with("async with ")
}

/// Returns the error of the last traceback. Those of other threads and of the interpreter's
/// shutdown count only if there is no other.
pub fn error<'a>(lines: &[&'a str]) -> Option<Error<'a>> {
    let lines: Vec<&str> = lines.iter().map(|line| without_group_margin(line)).collect();
    let mut fatal = Vec::new();
    let mut noise = Vec::new();
    let mut is_noise = false;
    for (index, line) in lines.iter().enumerate() {
        if !line.contains(TRACEBACK) {
            continue;
        }
        let before = if index > 0 { lines[index - 1] } else { "" };
        let is_chained = before.starts_with(CAUSE) || before.starts_with(CONTEXT);
        is_noise = NOISE.iter().any(|start| before.starts_with(start)) || is_noise && is_chained;

        let rest = &lines[index + 1..];
        let Some(end) = rest.iter().position(|line| !line.starts_with(' ')) else { continue };
        let stack = &rest[..end];
        let frames = stack.iter().rev().copied().filter(|line| is_frame(line)).collect();
        let error = Error::with_frames(&message(&rest[end..]), frames);

        let chain: &mut Vec<Link<'a>> = if is_noise { &mut noise } else { &mut fatal };
        let stands_for_previous = before.starts_with(CAUSE)
            || is_chained && chain.last().is_some_and(|it| is_raised_by_handler(stack, &it.error));
        chain.push(Link { error, stands_for_previous });
    }
    last_of(fatal).or_else(|| last_of(noise))
}

/// Returns the first line, and the values that it announces, as in testtools' `MismatchError: !=:`.
fn message(lines: &[&str]) -> String {
    let mut message = lines[0].to_owned();
    if message.ends_with(':') {
        for line in lines[1..].iter().take_while(|line| line.contains(" = ")) {
            message.push(' ');
            message.push_str(line);
        }
    }
    message
}

fn is_frame(line: &str) -> bool {
    line.starts_with("  File \"")
}

/// Removes the margin with which Python prints the tracebacks of an exception group.
fn without_group_margin(line: &str) -> &str {
    line.trim_start().strip_prefix("| ").unwrap_or(line)
}

/// Returns whether the function that caught `previous` has itself raised the exception of `stack`.
fn is_raised_by_handler(stack: &[&str], previous: &Error<'_>) -> bool {
    fn function(frame: &str) -> Option<(&str, &str)> {
        Some((frame.split_once(", line ")?.0, frame.rsplit_once(", in ")?.1))
    }

    let Some(innermost) = stack.iter().rposition(|line| is_frame(line)) else { return false };
    let statement = stack.get(innermost + 1).map_or("", |line| line.trim_start());
    // A traceback begins at the function that caught its exception.
    let handler = previous.frames.last().and_then(|frame| function(frame));
    statement.starts_with("raise ") && handler == function(stack[innermost])
}
