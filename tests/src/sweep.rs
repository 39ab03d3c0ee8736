//! The extent of long sweeps. CI runs short versions, and `cargo xtask test all` the whole ones.
//!
//! The tests of the core and the simulator include this file by its path.

use std::ops::Range;

/// The short version of a sweep has one of this many parts.
const PARTS: u64 = 5;

/// Whether this run is one of the two parts of CI: `cargo xtask test` or `cargo xtask test rest`.
#[allow(clippy::disallowed_methods, reason = "the variable only selects the cases")]
pub fn is_short() -> bool {
    std::env::var_os("ZABLAB_TEST_PART").is_some_and(|part| part != "whole")
}

/// Whether a sweep over the scripts of `lessons/` includes the one at `path`. The short version
/// leaves out the longest, which takes far longer than any other.
#[allow(dead_code, reason = "the tests of the core play no scripts")]
pub fn includes_script(path: impl AsRef<std::path::Path>) -> bool {
    !is_short() || !path.as_ref().ends_with("simple-lock-50-clients.txt")
}

/// Returns the number of cases to run: `whole`, or a fifth of it in the short version.
pub fn cases(whole: u64) -> u64 {
    if is_short() { whole.div_ceil(PARTS) } else { whole }
}

/// Returns the seeds to run: all below `whole`, or the fifth of them that CI's rotation selects.
#[allow(clippy::disallowed_methods, reason = "the variable only selects the cases")]
pub fn seeds(whole: u64) -> Range<u64> {
    let rotation = std::env::var("ZABLAB_TEST_ROTATION").ok().and_then(|it| it.parse().ok());
    let count = cases(whole);
    let first = (rotation.unwrap_or(0) % PARTS * count).min(whole - count);
    first..first + count
}
