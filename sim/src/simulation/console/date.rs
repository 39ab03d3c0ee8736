//! Formats simulated times as `zkCli.sh` does. Simulated clocks are always in UTC.

use jiff::SignedDuration;
use jiff::civil::datetime;
use zablab_core::types::WallMs;

/// Formats a time in the form `Thu Jan 01 00:00:00 UTC 2026`.
pub(super) fn format_utc(at: WallMs) -> String {
    let time = datetime(1970, 1, 1, 0, 0, 0, 0).saturating_add(SignedDuration::from_millis(at.0));
    time.strftime("%a %b %d %H:%M:%S UTC %Y").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_dates_like_java() {
        for (ms, expected) in [
            (0, "Thu Jan 01 00:00:00 UTC 1970"),
            (1_767_225_599_999, "Wed Dec 31 23:59:59 UTC 2025"),
            (1_795_382_361_999, "Sun Nov 22 21:19:21 UTC 2026"),
            (1_709_164_800_000, "Thu Feb 29 00:00:00 UTC 2024"),
        ] {
            assert_eq!(format_utc(WallMs(ms)), expected);
        }
    }
}
