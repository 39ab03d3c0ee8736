//! Plants the mistakes of `sim/tests/planted.txt` in a copy of the workspace. Each has a run-time
//! switch, so that one build serves them all.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::binary::build_executable;
use crate::shell::{Result, at, cargo, git, output, root};

/// The environment variable with the index of the active mistake.
pub const SWITCH: &str = "ZABLAB_PLANTED";

pub struct Mistake {
    pub name: String,
    /// Each edit's file, old text and new text.
    edits: Vec<[String; 3]>,
}

pub fn load() -> Result<Vec<Mistake>> {
    let text = read("sim/tests/planted.txt")?;
    let blocks = text.split("\n\n").filter(|block| !block.starts_with('#'));
    blocks.map(|block| parse(block).ok_or(format!("invalid mistake:\n{block}"))).collect()
}

fn read(file: &str) -> Result<String> {
    let path = root().join(file);
    Ok(fs::read_to_string(&path).map_err(at(&path))?.replace("\r\n", "\n"))
}

fn parse(block: &str) -> Option<Mistake> {
    let lines: Vec<&str> = block.lines().collect();
    let (name, _description) = lines.first()?.split_once(": ")?;
    let edits = lines[1..].chunks(3).map(|edit| {
        let field = |index: usize, prefix| edit.get(index)?.strip_prefix(prefix).map(str::to_owned);
        Some([field(0, "@ ")?, field(1, "- ")?, field(2, "+ ")?])
    });
    Some(Mistake { name: name.to_owned(), edits: edits.collect::<Option<_>>()? })
}

/// Returns the new content of each file that changes.
fn plant(mistakes: &[Mistake]) -> Result<BTreeMap<&str, String>> {
    let switch = format!(
        "extern crate std as planted_std;
         static MISTAKE: planted_std::sync::LazyLock<Option<usize>> =
             planted_std::sync::LazyLock::new(|| planted_std::env::var({SWITCH:?}).ok()?.parse().ok());"
    );
    let mut files = BTreeMap::from([("core/src/lib.rs", read("core/src/lib.rs")? + &switch)]);
    for (index, Mistake { name, edits }) in mistakes.iter().enumerate() {
        for [file, old, new] in edits {
            let text = files.remove(file.as_str()).map_or_else(|| read(file), Ok)?;
            let count = text.matches(old).count();
            if count != 1 {
                return Err(format!("cannot plant {name}: {file} has '{old}' {count} times"));
            }
            let new = new.replace("PLANTED", &format!("crate::MISTAKE.eq(&Some({index}))"));
            files.insert(file, text.replace(old, &new));
        }
    }
    Ok(files)
}

/// Builds `zablab-sim` with the mistakes in `directory`, and returns its path.
pub fn build_simulator(mistakes: &[Mistake], directory: &Path) -> Result<String> {
    let mut changed = plant(mistakes)?;
    let files = output(git().args(["ls-files", "-z"]))?;
    for file in files.split_terminator('\0') {
        let source = root().join(file);
        let copy = directory.join(file);
        let content = match changed.remove(file) {
            Some(text) => text.into_bytes(),
            None => fs::read(&source).map_err(at(&source))?,
        };
        // Cargo would compile a rewritten file again.
        if !fs::read(&copy).is_ok_and(|old| old == content) {
            fs::create_dir_all(copy.parent().unwrap_or(directory)).map_err(at(&copy))?;
            fs::write(&copy, content).map_err(at(&copy))?;
        }
    }

    let mut build = cargo();
    build.current_dir(directory).env("CARGO_TARGET_DIR", directory.join("target"));
    build.args(["build", "--locked", "--profile", "ci", "--package", "zablab-sim"]);
    build_executable(build, "zablab-sim")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_mistake_still_applies_to_the_core() -> Result {
        let mistakes = load()?;
        let planted: String = plant(&mistakes)?.into_values().collect();
        for (index, mistake) in mistakes.iter().enumerate() {
            assert!(planted.contains(&format!("MISTAKE.eq(&Some({index}))")), "{}", mistake.name);
        }
        Ok(())
    }
}
