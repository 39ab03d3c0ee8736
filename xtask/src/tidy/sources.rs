//! Checks individual files: length, line width, panicking shortcuts, local paths and unused files.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::{Problem, platform, revisions, unreached_tests};
use crate::files::{files_below, read};
use crate::shell::Result;

/// The maximum number of lines in a source file.
const LINES_MAX: usize = 800;
/// The files that are exempt from the length limit: generated ones, and a table that defines one
/// enum and therefore cannot be split.
const UNLIMITED: &[&str] = &[
    "core/src/injected_bugs/table.rs",
    "www/src/engine/bug-definitions.ts",
    "www/src/engine/types.ts",
    "www/src/i18n/placeholders.d.ts",
];
/// The maximum line width. rustfmt does not enforce it for comments.
const COLUMNS_MAX: usize = 100;
/// The extensions of the files to check.
const TEXT_EXTENSIONS: &[&str] =
    &["rs", "toml", "md", "txt", "ts", "svelte", "js", "py", "html", "css", "json"];
/// Crates that handle user data, in which every possible panic needs a stated reason.
const PRODUCTION: &[&str] = &["cli-common", "core", "explain", "native", "sim"];

/// Returns the problems of all files under `root`.
pub fn check(root: &Path) -> Result<Vec<Problem>> {
    let files = files_below(root)?;
    let paths: Vec<PathBuf> =
        files.iter().flat_map(|file| file.strip_prefix(root)).map(Path::to_owned).collect();
    let reachable = reachable_files(root, &paths)?;

    let mut problems = Vec::new();
    for path in paths {
        let extension = path.extension().unwrap_or_default().to_string_lossy().into_owned();
        if !TEXT_EXTENSIONS.contains(&extension.as_str()) {
            continue;
        }
        let Ok(text) = read(&root.join(&path)) else { continue };
        let mut report = |line, message: &str| {
            problems.push(Problem { path: path.clone(), line, message: message.to_owned() });
        };

        check_local_paths(root, &text, &mut report);
        if extension != "md" {
            unreached_tests::check(&path, &text, &mut report);
        }
        let is_unlimited = UNLIMITED.iter().any(|name| path == Path::new(name));
        if ["rs", "ts", "svelte", "css"].contains(&extension.as_str()) && !is_unlimited {
            check_length(&text, &mut report);
        }
        if extension == "rs" {
            check_width(&text, &mut report);
            platform::check(&path, &text, &mut report);
            revisions::check(&path, &text, &mut report);
            if is_production(&path) {
                check_panics(&text, &mut report);
            }
            if !reachable.contains(&path) {
                report(0, "no `mod` declaration refers to this file");
            }
        }
    }
    Ok(problems)
}

fn check_length(text: &str, report: &mut impl FnMut(usize, &str)) {
    let lines = text.lines().count();
    if lines > LINES_MAX {
        report(0, &format!("{lines} lines, the limit is {LINES_MAX}"));
    }
}

fn check_width(text: &str, report: &mut impl FnMut(usize, &str)) {
    for (line, content) in (1..).zip(text.lines()) {
        let columns = content.chars().count();
        // Lines with string literals are exempt, because they cannot always be wrapped.
        if columns > COLUMNS_MAX && !content.contains('"') {
            report(line, &format!("{columns} columns, the limit is {COLUMNS_MAX}"));
        }
    }
}

/// Reports `unwrap` and placeholder macros outside tests.
fn check_panics(text: &str, report: &mut impl FnMut(usize, &str)) {
    let shortcuts = [".unwrap()", "todo!(", "dbg!(", "unimplemented!("];
    let mut previous = "";
    for (line, content) in (1..).zip(text.lines()) {
        if previous.trim() == "#[cfg(test)]"
            && content.starts_with("mod ")
            && !content.ends_with(';')
        {
            // The test module is always last in a file.
            return;
        }
        previous = content;
        let code = content.split("//").next().unwrap_or(content);
        for shortcut in shortcuts.iter().filter(|shortcut| code.contains(*shortcut)) {
            report(line, &format!("{shortcut} outside tests; handle the error, or use `expect`"));
        }
    }
}

/// Reports absolute paths into the home directory or the workspace, which work only locally.
fn check_local_paths(root: &Path, text: &str, report: &mut impl FnMut(usize, &str)) {
    let home = std::env::var("HOME").unwrap_or_default();
    let root = root.to_string_lossy().into_owned();
    let dirs = [home, root].map(|dir| dir + "/");
    for (line, content) in (1..).zip(text.lines()) {
        for dir in dirs.iter().filter(|dir| dir.len() > 2) {
            if content.contains(dir.as_str()) {
                report(line, &format!("machine-specific absolute path {dir}"));
            }
        }
    }
}

fn is_production(path: &Path) -> bool {
    let test =
        path.ends_with("tests.rs") || path.components().any(|part| part.as_os_str() == "tests");
    !test && PRODUCTION.iter().any(|dir| path.starts_with(dir))
}

/// Returns the Rust files that are reachable from a crate root through `mod` declarations.
fn reachable_files(root: &Path, paths: &[PathBuf]) -> Result<BTreeSet<PathBuf>> {
    let mut reachable = BTreeSet::new();
    let mut waiting: Vec<PathBuf> =
        paths.iter().filter(|path| is_crate_root(path)).cloned().collect();
    while let Some(path) = waiting.pop() {
        let text = read(&root.join(&path))?;
        let dir = module_dir(&path);
        let beside = declared_modules(&text).map(|name| dir.join(format!("{name}.rs")));
        let inside = declared_modules(&text).map(|name| dir.join(name).join("mod.rs"));
        let given = path_attributes(&text).map(|given| path.with_file_name("").join(given));
        let found = beside.chain(inside).chain(given).filter(|file| paths.contains(file));
        waiting.extend(found.filter(|file| !reachable.contains(file)));
        reachable.insert(path);
    }
    Ok(reachable)
}

/// Returns whether `path` is the root file of a cargo target.
fn is_crate_root(path: &Path) -> bool {
    let parts: Vec<_> = path.iter().map(|part| part.to_string_lossy()).collect();
    match parts.iter().map(AsRef::as_ref).collect::<Vec<&str>>()[..] {
        [_, "src", "lib.rs" | "main.rs"] | [_, "build.rs"] => true,
        [.., "benches", _, "main.rs"] | ["native", "tests", "embedded_page", "lib.rs"] => true,
        [_, "src", "bin", _, "main.rs"] | ["tests", "process", "main.rs"] => true,
        ["tests", "process", "clients", _, "src", "main.rs"] => true,
        ["xtask" | "tests", _, "src", "main.rs"] | [_, "tests" | "examples", _, "main.rs"] => true,
        ["wasm" | "tests", _, "src", "lib.rs"] | ["xtask", _, "src", "bin", _] => true,
        // Other integration tests run only if they are modules of `main.rs`.
        [_, "tests", file] => ["main.rs", "watch_memory.rs"].contains(&file),
        ["tests", "integration", file] => ["main.rs", "lessons.rs"].contains(&file),
        [_, "src", "bin", file]
        | [_, "benches" | "examples", file]
        | [_, "fuzz", "fuzz_targets", file] => file.ends_with(".rs"),
        _ => false,
    }
}

/// Returns the directory of the submodules that this file declares.
fn module_dir(path: &Path) -> PathBuf {
    let dir = path.parent().unwrap_or(Path::new(""));
    if is_crate_root(path) || path.ends_with("mod.rs") {
        dir.to_owned()
    } else {
        path.with_extension("")
    }
}

/// Returns the names in `mod name;` declarations.
fn declared_modules(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter_map(|line| {
        let declaration = line.trim().strip_suffix(';')?;
        let (visibility, name) = match declaration.strip_prefix("mod ") {
            Some(name) => ("", name),
            None => declaration.split_once(" mod ")?,
        };
        let visible = visibility.is_empty() || visibility.starts_with("pub");
        let is_name = name.chars().all(|c| c.is_alphanumeric() || c == '_');
        if visible && is_name { Some(name) } else { None }
    })
}

/// Returns the paths in `#[path = "…"]` attributes.
fn path_attributes(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter_map(|line| line.trim().strip_prefix("#[path = \"")?.strip_suffix("\"]"))
}

#[cfg(test)]
mod tests {
    use super::*;

    type Check = fn(&str, &mut dyn FnMut(usize, &str));

    fn problems(check: Check, text: &str) -> Vec<(usize, String)> {
        let mut found = Vec::new();
        check(text, &mut |line, message| found.push((line, message.to_owned())));
        found
    }

    #[test]
    fn reports_long_files_and_wide_lines() {
        let check: Check = |text, mut report| {
            check_length(text, &mut report);
            check_width(text, &mut report);
        };
        let wide = format!("a\n{}\n", "ä".repeat(101));
        assert_eq!(problems(check, &wide), [(2, "101 columns, the limit is 100".into())]);
        assert_eq!(problems(check, &"a\n".repeat(800)), []);
        assert_eq!(
            problems(check, &"a\n".repeat(801)),
            [(0, "801 lines, the limit is 800".into())]
        );
    }

    #[test]
    fn reports_panics_only_outside_tests() {
        let check: Check = |text, mut report| check_panics(text, &mut report);
        let text = "let a = b.unwrap(); // why\n// c.unwrap()\n#[cfg(test)]\nmod tests {\n\
                    d.unwrap();\n}\n";
        let lines: Vec<usize> = problems(check, text).into_iter().map(|(line, _)| line).collect();
        assert_eq!(lines, [1]);
        let module_elsewhere = "#[cfg(test)]\nmod tests;\nfn f() { todo!() }\n";
        assert_eq!(problems(check, module_elsewhere).len(), 1);
    }

    #[test]
    fn parses_module_declarations() {
        let text = "mod a;\npub mod b;\n    pub(crate) mod c;\nmod d {\n// mod e;\nuse f;\n";
        assert_eq!(declared_modules(text).collect::<Vec<_>>(), ["a", "b", "c"]);
    }

    #[test]
    fn finds_the_submodule_directory() {
        assert_eq!(module_dir(Path::new("core/src/lib.rs")), Path::new("core/src"));
        assert_eq!(module_dir(Path::new("core/src/tree/mod.rs")), Path::new("core/src/tree"));
        assert_eq!(module_dir(Path::new("core/src/peer.rs")), Path::new("core/src/peer"));
        assert_eq!(module_dir(Path::new("core/tests/main.rs")), Path::new("core/tests"));
        assert_eq!(module_dir(Path::new("sim/src/bin/a/main.rs")), Path::new("sim/src/bin/a"));
    }
}
