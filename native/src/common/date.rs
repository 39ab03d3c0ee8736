//! Formats dates as `zkCli.sh` does, in the local time zone.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use zablab_core::types::WallMs;

/// Formats a time in the form `Sun Nov 22 21:19:21 UTC 2026`.
pub fn format_date(at: WallMs) -> String {
    format_in_zone(at, TimeZone::system())
}

fn format_in_zone(at: WallMs, zone: TimeZone) -> String {
    match Timestamp::from_millisecond(at.0) {
        Ok(time) => time.to_zoned_datetime(zone).strftime("%a %b %d %H:%M:%S %Z %Y").to_string(),
        // The time is beyond the year 9999. Timestamps come from the leader and are not validated.
        Err(_) => format!("{} ms", at.0),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_dates_like_java() {
        let utc = |ms| format_in_zone(WallMs(ms), TimeZone::UTC);
        assert_eq!(utc(0), "Thu Jan 01 00:00:00 UTC 1970");
        assert_eq!(utc(1_795_382_361_999), "Sun Nov 22 21:19:21 UTC 2026");
        assert_eq!(utc(i64::MAX), format!("{} ms", i64::MAX));
        let zone = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").expect("a zone");
        assert_eq!(format_in_zone(WallMs(0), zone), "Thu Jan 01 01:00:00 CET 1970");
    }
}
