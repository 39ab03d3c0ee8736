//! Finds the source lines of an error in its stack trace.

/// The number of stack frames that identify a failure. An assertion is often in a shared helper.
const FRAMES_MAX: usize = 3;
const EXTENSIONS: [&str; 14] =
    ["py", "java", "kt", "scala", "go", "rs", "c", "cc", "cpp", "js", "cjs", "mjs", "ts", "rb"];
/// Parts of the frames of runtimes and test runners.
const RUNTIMES: [&str; 10] = [
    "-packages/",
    "/lib/python",
    "node_modules",
    "/pkg/mod/",
    "/src/runtime/",
    "/src/testing/",
    "java.base/",
    "org.junit.",
    "org.hamcrest.",
    "org.apache.maven.",
];
/// Parts of the frames of client libraries.
const CLIENTS: [&str; 4] = ["kazoo/", "aiozk/", "org.apache.zookeeper.", "org.apache.curator."];

/// Returns the location of an error, such as "util.py:3, from test.py:12".
pub fn describe(stack: &[&str]) -> Option<String> {
    let own = stack.iter().filter(|line| !is_library(line));
    let mut frames: Vec<String> = own.filter_map(|line| frame(line)).collect();
    frames.dedup();
    frames.truncate(FRAMES_MAX);
    if frames.is_empty() { None } else { Some(frames.join(", from ")) }
}

/// Returns whether an error was raised in a client library, or in a runtime that it has called.
pub fn is_in_client(stack: &[&str]) -> bool {
    let mut inner = stack.iter().take_while(|line| is_library(line));
    inner.any(|line| CLIENTS.iter().any(|client| line.contains(client)))
}

fn is_library(line: &str) -> bool {
    let starts = RUNTIMES.iter().chain(&CLIENTS).filter_map(|library| line.rfind(library));
    let Some(start) = starts.max() else { return false };
    // A library's own tests are in its directory.
    !line[start..].contains("/tests/") && !line[start..].contains("/test/")
}

/// Returns the first `file:line` in a line, without directories, which may differ between runs.
fn frame(line: &str) -> Option<String> {
    line.replace("\", line ", ":").split([' ', '/', '"', '(', ')', ',']).find_map(|word| {
        let mut parts = word.split(':');
        let file = parts.next()?;
        let number = parts.next()?.parse::<u32>().ok()?;
        let (_, extension) = file.rsplit_once('.')?;
        if EXTENSIONS.contains(&extension) { Some(format!("{file}:{number}")) } else { None }
    })
}
