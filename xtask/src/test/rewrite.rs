//! `cargo xtask rewrite`: records what the product now says, in the files that pin it.

use std::path::PathBuf;

use super::plan::npm;
use super::rust::workspace;
use crate::files::{files_below, read};
use crate::page;
use crate::shell::{Result, root, run};
use crate::wasm::{self, Profile};

/// Parts of the names of the Rust tests that compare with a file.
const RUST_TESTS: [&str; 2] = ["pinned", "invariants::tests"];
/// The end of the names of Vitest's matchers that compare with a file.
const RECORDING_MATCHER: &str = "Snapshot(";

pub fn rewrite() -> Result {
    let mut rust_tests = workspace("test");
    rust_tests.args(["--tests", "--no-fail-fast", "--"]).args(RUST_TESTS);
    run(rust_tests.env("REWRITE", "1"))?;

    page::require_node_and_npm()?;
    page::ensure_npm_packages()?;
    wasm::build(Profile::Lab)?;
    run(npm("test").args(["--", "--update=all"]).args(page_tests()?))
}

/// Returns the page's test files that have recorded outputs.
fn page_tests() -> Result<Vec<PathBuf>> {
    let mut tests = Vec::new();
    for file in files_below(&root().join("www/tests"))? {
        if file.to_string_lossy().ends_with(".test.ts") && read(&file)?.contains(RECORDING_MATCHER)
        {
            tests.push(file);
        }
    }
    Ok(tests)
}
