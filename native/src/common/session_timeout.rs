//! The `--timeout` option of the commands that open client sessions.

use std::time::Duration;

use zablab_cli::{DurationParser, Unit};

/// Accepts the session timeouts that a connect request can hold.
pub const PARSER: DurationParser = DurationParser::new(Unit::Milliseconds)
    .in_whole(Unit::Milliseconds)
    .at_least(Duration::from_millis(1))
    .at_most(Duration::from_millis(i32::MAX as u64));

/// Converts a result of [`PARSER`] to the value in a connect request.
pub fn to_millis(timeout: Duration) -> i32 {
    timeout.as_millis().try_into().expect("the parser limits the session timeout")
}
