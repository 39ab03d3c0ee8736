//! Checks that the packages that the project is required to be built with are in use.

use std::path::Path;

use super::Problem;
use crate::files::{read, rust_files};
use crate::shell::Result;

/// Each required package, and the crate that uses it. `wasm/README.md` says what for.
const REQUIRED: [(&str, &str); 7] = [
    ("wasm-bindgen", "wasm"),
    ("web-sys", "wasm"),
    ("js-sys", "wasm"),
    ("serde", "sim"),
    ("serde-wasm-bindgen", "wasm"),
    ("console_error_panic_hook", "wasm"),
    ("wasm-bindgen-test", "wasm"),
];

/// Returns a problem for each required package that no code of its crate refers to. The compiler
/// then demands the dependency, and warns of an unused import or function.
pub fn check(root: &Path) -> Result<Vec<Problem>> {
    let mut problems = Vec::new();
    for (package, dir) in REQUIRED {
        if !is_used_in(&root.join(dir).join("src"), package)? {
            let message = format!("the required package {package} is unused; see wasm/README.md");
            problems.push(Problem { path: Path::new(dir).join("Cargo.toml"), line: 0, message });
        }
    }
    Ok(problems)
}

fn is_used_in(path: &Path, package: &str) -> Result<bool> {
    for file in rust_files(path)? {
        if refers_to(&read(&file)?, package) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns whether a path outside the comments begins with the package's crate.
fn refers_to(source: &str, package: &str) -> bool {
    let prefix = format!("{}::", package.replace('-', "_"));
    let code = source.lines().filter_map(|line| line.split("//").next());
    let is_outside_path = |c: char| !c.is_alphanumeric() && c != '_' && c != ':';
    code.flat_map(|line| line.split(is_outside_path)).any(|path| path.starts_with(&prefix))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_path_in_the_code_uses_a_package() {
        assert!(refers_to("use web_sys::Performance;", "web-sys"));
        assert!(refers_to("    f(&js_sys::global())", "js-sys"));
        assert!(!refers_to("// use web_sys::Performance;", "web-sys"));
        assert!(!refers_to("use web_sys as _;", "web-sys"));
        assert!(!refers_to("serde_wasm_bindgen::from_value(it)", "wasm-bindgen"));
    }
}
