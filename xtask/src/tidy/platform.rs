//! Keeps platform-specific APIs out of the crates that must build on Linux, macOS and Windows.

use std::path::Path;

/// The directories of the portable crates.
const PORTABLE: [&str; 6] = ["cli-common", "core", "explain", "sim", "wasm", "xtask"];
/// The module for platform-specific code, and this file, which lists the patterns.
const EXEMPT: [&str; 2] = ["xtask/src/os.rs", "xtask/src/tidy/platform.rs"];
const PATHS: [&str; 8] =
    ["std::os", "os::unix", "os::windows", "os::linux", "os::fd", "rustix::", "libc::", "nix::"];
const SHELLS: [&str; 4] = ["\"sh\"", "\"bash\"", "/sh\"", "/bash\""];

/// Reports each line of a portable Rust file that uses a platform API or starts a Unix shell.
pub fn check(path: &Path, text: &str, report: &mut impl FnMut(usize, &str)) {
    let is_portable = PORTABLE.iter().any(|dir| path.starts_with(dir));
    if !is_portable || EXEMPT.iter().any(|exempt| path == Path::new(exempt)) {
        return;
    }
    for (line, content) in (1..).zip(text.lines()) {
        let code = content.split("// ").next().unwrap_or(content);
        let api = PATHS.iter().find(|api| contains_path(code, api));
        if let Some(found) = api.or(SHELLS.iter().find(|shell| code.contains(*shell))) {
            report(line, &format!("{found} is platform-specific; use it only in {}", EXEMPT[0]));
        }
    }
}

/// Returns whether `code` contains `path`, and not merely the end of a longer name.
fn contains_path(code: &str, path: &str) -> bool {
    let is_name = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(path).any(|(start, _)| !code[..start].ends_with(is_name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_reported(path: &str, text: &str) -> bool {
        let mut reported = false;
        check(Path::new(path), text, &mut |_, _| reported = true);
        reported
    }

    #[test]
    fn reports_platform_apis_only_in_portable_code() {
        for text in [
            "use std::os::fd::AsRawFd;",
            "use std::{fs, os::unix::process::CommandExt};",
            "rustix::process::getpid();",
            "unsafe { libc::getpid() };",
            "use nix::unistd;",
            "Command::new(\"sh\").arg(\"-c\");",
            "Command::new(\"/bin/sh\");",
        ] {
            assert!(is_reported("sim/src/a.rs", text), "{text}");
            assert!(!is_reported("native/src/a.rs", text), "{text}");
            assert!(!is_reported("xtask/src/os.rs", text), "{text}");
        }
    }

    #[test]
    fn accepts_similar_names_and_comments() {
        for text in ["os::exec(command);", "paxos::unix();", "phoenix::rise();", "// libc::open"] {
            assert!(!is_reported("xtask/src/a.rs", text), "{text}");
        }
    }
}
