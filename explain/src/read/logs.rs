//! The constants by which lines are assigned to the servers' logs.

/// Holds the lines that may come from different servers. Each of them is explained on its own.
pub(crate) const MIXED_LOG: u32 = 0;
/// Threads write their lines slightly out of order.
pub(super) const DISORDER_MS: i64 = 2000;
pub(super) const LOGS_MAX: usize = 40;
