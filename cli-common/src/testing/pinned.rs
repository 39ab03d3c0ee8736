//! Compares what a test has produced with the file that pins it. `REWRITE=1` updates the file.
//!
//! The tests of the core and of the log reader, which do not depend on this crate, include this
//! file by its path.

use std::fs::{self, File};
use std::io::{Read, Seek, Write};
use std::path::Path;

/// Returns true if this run updates the pinned outputs, instead of checking them.
pub fn is_rewriting() -> bool {
    std::env::var_os("REWRITE").is_some_and(|value| value == "1")
}

/// Checks that a file has exactly this text.
#[track_caller]
pub fn check_file(path: impl AsRef<Path>, fresh: &str) {
    check(path.as_ref(), |_| fresh.to_owned());
}

/// Checks the text between the line `## HEADING` of a file and the next such line.
#[track_caller]
pub fn check_section(path: impl AsRef<Path>, heading: &str, fresh: &str) {
    check(path.as_ref(), |stored| {
        let heading = format!("\n## {heading}\n");
        let (before, rest) = stored.split_once(&heading).unwrap_or((stored, ""));
        let after = rest.find("\n## ").map_or("", |at| &rest[at..]);
        format!("{before}{heading}{fresh}{after}")
    });
}

/// `update` returns the text that the file should have, given the one that it has.
#[track_caller]
fn check(path: &Path, update: impl FnOnce(&str) -> String) {
    if is_rewriting() {
        let result = rewrite(path, update);
        return result.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    }

    let stored = fs::read_to_string(path).unwrap_or_default();
    let fresh = update(&stored);
    let same = stored.lines().zip(fresh.lines()).take_while(|(old, new)| old == new).count();
    assert!(
        stored == fresh,
        "{}:{} is out of date. If that is intended, run this test with REWRITE=1.\n- {}\n+ {}",
        path.display(),
        same + 1,
        stored.lines().nth(same).unwrap_or_default(),
        fresh.lines().nth(same).unwrap_or_default(),
    );
}

fn rewrite(path: &Path, update: impl FnOnce(&str) -> String) -> std::io::Result<()> {
    let mut file =
        File::options().read(true).write(true).create(true).truncate(false).open(path)?;
    // Tests in other processes rewrite the other sections.
    file.lock()?;
    let mut stored = String::new();
    file.read_to_string(&mut stored)?;

    let fresh = update(&stored);
    if fresh != stored {
        file.set_len(0)?;
        file.rewind()?;
        file.write_all(fresh.as_bytes())?;
    }
    Ok(())
}
