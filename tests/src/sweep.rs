//! The extent of long sweeps. CI runs short versions, and `cargo xtask test all` the whole ones.
//!
//! Only a whole sweep can be required to reach every rare case.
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
pub fn seeds(whole: u64) -> Range<u64> {
    window(whole, PARTS)
}

/// Like [`seeds`], but selects a twentieth, for a sweep whose runs are many and slow.
#[allow(dead_code, reason = "the tests of the core have no such sweep")]
pub fn few_seeds(whole: u64) -> Range<u64> {
    window(whole, 4 * PARTS)
}

/// Whether a sweep over a list includes the case at `index`. The short version has every fifth.
#[allow(dead_code, reason = "the tests of the core sweep no list")]
pub fn includes(index: usize) -> bool {
    !is_short() || index as u64 % PARTS == rotation() % PARTS
}

/// Returns a few slow cases of one check: all, or the one that CI's rotation selects.
#[allow(dead_code, reason = "only the tests of real servers have such cases")]
pub fn one_of<Case>(cases: &[Case]) -> &[Case] {
    let index = rotation() as usize % cases.len();
    if is_short() { &cases[index..=index] } else { cases }
}

fn window(whole: u64, parts: u64) -> Range<u64> {
    if !is_short() {
        return 0..whole;
    }
    let count = whole.div_ceil(parts);
    let first = (rotation() % parts * count).min(whole - count);
    first..first + count
}

#[allow(clippy::disallowed_methods, reason = "the variable only selects the cases")]
fn rotation() -> u64 {
    std::env::var("ZABLAB_TEST_ROTATION").ok().and_then(|it| it.parse().ok()).unwrap_or(0)
}
