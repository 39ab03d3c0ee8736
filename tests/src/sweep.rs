//! The extent of long sweeps. CI runs short versions, and the nightly workflow the whole ones.
//!
//! The tests of the core and the simulator include this file by its path.

/// Whether this run is one of the two parts of CI: `cargo xtask test` or `cargo xtask test rest`.
#[allow(clippy::disallowed_methods, reason = "the variable only selects the cases")]
pub fn is_short() -> bool {
    std::env::var_os("ZABLAB_TEST_PART").is_some_and(|part| part != "whole")
}

/// Returns the number of cases to run: `whole`, or a fifth of it in the short version.
pub fn cases(whole: u64) -> u64 {
    if is_short() { whole.div_ceil(5) } else { whole }
}
