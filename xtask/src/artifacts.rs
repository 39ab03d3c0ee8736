//! The executables that cargo reports in its JSON messages.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::shell::{Result, run_merged};

/// What an executable is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    Binary,
    Example,
    Tests,
    Benchmark,
}

/// An executable of the workspace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Executable {
    pub kind: Kind,
    /// The name of the cargo target.
    pub name: String,
    pub package_dir: PathBuf,
    pub path: PathBuf,
}

/// Runs a cargo command that compiles, and returns its executables. `print` gets its other output.
pub fn build(cargo: &mut Command, mut print: impl FnMut(&str)) -> Result<Vec<Executable>> {
    let mut executables = Vec::new();
    cargo.arg("--message-format=json-render-diagnostics");
    run_merged(cargo, |line| match jzon::parse(line) {
        Ok(message) if message.is_object() => executables.extend(Executable::of(&message)),
        Ok(_) | Err(_) => print(line),
    })?;
    Ok(executables)
}

impl Executable {
    /// Returns `None` for libraries and for other messages.
    fn of(message: &jzon::JsonValue) -> Option<Executable> {
        let target = &message["target"];
        let kind = match target["kind"][0].as_str()? {
            "bench" => Kind::Benchmark,
            _ if message["profile"]["test"] == true => Kind::Tests,
            "example" => Kind::Example,
            _ => Kind::Binary,
        };
        Some(Executable {
            kind,
            name: target["name"].as_str()?.to_owned(),
            package_dir: Path::new(message["manifest_path"].as_str()?).parent()?.to_owned(),
            path: message["executable"].as_str()?.into(),
        })
    }

    /// Returns a command that runs the executable in its package directory, as cargo does.
    pub fn command(&self) -> Command {
        let mut command = Command::new(&self.path);
        command.current_dir(&self.package_dir).env("CARGO_MANIFEST_DIR", &self.package_dir);
        command
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kind(target: &str, is_test: bool, executable: Option<&str>) -> Option<Kind> {
        let message = jzon::object! {
            manifest_path: "/a \"b\"/Cargo.toml",
            target: { kind: [target], name: "a", test: true },
            profile: { test: is_test },
            executable: executable,
        };
        let found = Executable::of(&message)?;
        assert_eq!((found.name.as_str(), found.package_dir.to_str()), ("a", Some("/a \"b\"")));
        Some(found.kind)
    }

    #[test]
    fn classifies_executables() {
        assert_eq!(kind("bin", false, Some("/a")), Some(Kind::Binary));
        assert_eq!(kind("bin", true, Some("/a")), Some(Kind::Tests));
        assert_eq!(kind("lib", true, Some("/a")), Some(Kind::Tests));
        assert_eq!(kind("example", false, Some("/a")), Some(Kind::Example));
        assert_eq!(kind("bench", true, Some("/a")), Some(Kind::Benchmark));
        assert_eq!(kind("lib", false, None), None);
    }
}
