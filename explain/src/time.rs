//! Times as a log states them, in milliseconds since the year 0. They have no time zone.
//!
//! A time without a year is in [`UNKNOWN_YEAR`], and one without a date is in the year 0.

pub(crate) const DAY_MS: i64 = 86_400_000;
/// A leap year, so that it has every date.
pub(crate) const UNKNOWN_YEAR: i64 = 4;

/// Returns the number of a day. Years begin in March here, which puts a leap day last.
pub(crate) fn days(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = if month <= 2 { (year - 1, month + 9) } else { (year, month - 3) };
    year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day
}

/// Returns the year, month and day.
fn calendar_date(time: i64) -> (i64, i64, i64) {
    let day = time.div_euclid(DAY_MS);
    let mut year = day * 400 / 146_097 + 1;
    while days(year, 1, 1) > day {
        year -= 1;
    }

    let month = (1..=12).rfind(|month| days(year, *month, 1) <= day).unwrap_or(1);
    (year, month, day - days(year, month, 0))
}

pub(crate) fn has_year(time: i64) -> bool {
    time >= days(1000, 1, 1) * DAY_MS
}

/// Returns `HH:MM:SS.mmm`.
pub(crate) fn time_of_day(time: i64) -> String {
    let seconds = time.rem_euclid(DAY_MS) / 1000;
    let ms = time.rem_euclid(1000);
    format!("{:02}:{:02}:{:02}.{ms:03}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

/// Returns as much of an ISO 8601 timestamp as the log states. An unknown year is written as `-`.
pub(crate) fn timestamp(time: i64) -> String {
    let (year, month, day) = calendar_date(time);
    let clock = time_of_day(time);
    if has_year(time) {
        format!("{year}-{month:02}-{day:02}T{clock}")
    } else if year >= UNKNOWN_YEAR {
        format!("--{month:02}-{day:02}T{clock}")
    } else {
        clock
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
        let at = |year, month, day| timestamp(days(year, month, day) * DAY_MS + 3_723_004);
        assert_eq!(at(2024, 2, 29), "2024-02-29T01:02:03.004");
        assert_eq!(at(2030, 12, 31), "2030-12-31T01:02:03.004");
        assert_eq!(at(2031, 1, 1), "2031-01-01T01:02:03.004");
        assert_eq!(at(UNKNOWN_YEAR, 1, 2), "--01-02T01:02:03.004");
        assert_eq!(timestamp(DAY_MS + 3_723_004), "01:02:03.004");
    }
}
