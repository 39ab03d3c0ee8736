//! Keeps this repository's tests from running revision 1 only because a script names no revision.
//!
//! Users' scripts and tests are not affected, and release builds do not contain the check.
//! `www/tests/support/revision-guard.ts` applies the same rule to the tests of the page.

use std::env;

use crate::script::parsing::error::{Found, SyntaxError};
use crate::script::syntax::ast::Script;

/// The comment with which a test asks for the default, for example to open a released script.
const OPT_OUT: &str = "# default revision";

/// Fails if a test has parsed `text` into a script that names no revision.
pub(super) fn require_revision(text: &str, script: &Script) -> Result<(), SyntaxError> {
    let is_explicit = script.revision().is_some() || text.contains(OPT_OUT);
    if !cfg!(debug_assertions) || is_explicit || !is_under_test() {
        return Ok(());
    }

    let expected = format!("`zablab script 2`, `given revision` or `{OPT_OUT}` in a test");
    Err(SyntaxError::new(1, 1, expected, Found::Nothing))
}

fn is_under_test() -> bool {
    // `cargo xtask test` sets this variable, which also reaches the programs that tests start.
    if env::var_os("ZABLAB_TEST_PART").is_some() {
        return true;
    }

    // Plain `cargo test` names the package, and runs its test binaries from `out`.
    let package = env::var_os("CARGO_PKG_NAME").unwrap_or_default();
    let executable = env::current_exe().unwrap_or_default();
    package.to_string_lossy().starts_with("zablab-")
        && executable.parent().is_some_and(|directory| directory.ends_with("out"))
}
