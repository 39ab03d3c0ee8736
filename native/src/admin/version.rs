//! What the server says that it is.

/// The release of Apache ZooKeeper whose behaviour and formats are followed, then this server's.
pub const VERSION: &str = concat!("3.9.0-zablab-", env!("CARGO_PKG_VERSION"));
/// What only our own servers have in their version.
pub const BRAND: &str = "-zablab-";
/// When that version was made. It is a constant, so that the same source stays the same program.
const BUILT: &str = "2026-11-23 00:00 UTC";

/// The version as reports have it; clients look for the date behind it.
pub fn full_version() -> String {
    format!("{VERSION}, built on {BUILT}")
}
