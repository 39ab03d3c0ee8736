//! Times as a log states them, in milliseconds since the year 0. They have no time zone.
//!
//! A time without a year is in [`UNKNOWN_YEAR`], and one without a date is in the year 0.

use jiff::SignedDuration;
use jiff::civil::{Date, DateTime};

pub(crate) const DAY_MS: i64 = 86_400_000;
/// A leap year, so that it has every date.
pub(crate) const UNKNOWN_YEAR: i16 = 4;

/// Returns the number of a day, if the calendar has it.
pub(crate) fn days(year: i16, month: i8, day: i8) -> Option<i64> {
    Some(Date::new(year, month, day).ok()?.duration_since(Date::ZERO).as_hours() / 24)
}

fn civil(time: i64) -> DateTime {
    DateTime::ZERO.saturating_add(SignedDuration::from_millis(time))
}

pub(crate) fn has_year(time: i64) -> bool {
    civil(time).year() >= 1000
}

/// Returns `HH:MM:SS.mmm`.
pub(crate) fn time_of_day(time: i64) -> String {
    format!("{:.3}", civil(time).time())
}

/// Returns as much of an ISO 8601 timestamp as the log states. An unknown year is written as `-`.
pub(crate) fn timestamp(time: i64) -> String {
    let at = civil(time);
    if has_year(time) {
        format!("{at:.3}")
    } else if at.year() >= UNKNOWN_YEAR {
        format!("--{:02}-{:02}T{}", at.month(), at.day(), time_of_day(time))
    } else {
        time_of_day(time)
    }
}

/// Returns a timestamp for use in a sentence, without its milliseconds.
pub(crate) fn readable(time: i64) -> String {
    let text = timestamp(time).replace('T', " ");
    text[..text.len() - ".000".len()].trim_start_matches('-').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_have_what_the_log_states() {
        let at = |year, month, day| {
            timestamp(days(year, month, day).expect("a valid date") * DAY_MS + 3_723_004)
        };
        assert_eq!(days(2023, 2, 29), None);
        assert_eq!(at(2024, 2, 29), "2024-02-29T01:02:03.004");
        assert_eq!(at(2030, 12, 31), "2030-12-31T01:02:03.004");
        assert_eq!(at(2031, 1, 1), "2031-01-01T01:02:03.004");
        assert_eq!(at(UNKNOWN_YEAR, 1, 2), "--01-02T01:02:03.004");
        assert_eq!(timestamp(DAY_MS + 3_723_004), "01:02:03.004");
    }
}
