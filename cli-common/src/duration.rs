//! The grammar of every duration on a command line: a number and an optional unit.

use std::time::Duration;

use clap::builder::{StringValueParser, TypedValueParser, ValueParser};
use zablab_core::text::pasted::to_ascii;
use zablab_core::text::quantity;

/// A unit of time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// `us`
    Microseconds,
    /// `ms`
    Milliseconds,
    /// `s`
    Seconds,
    /// `m`
    Minutes,
    /// `h`
    Hours,
}

impl Unit {
    pub(crate) const ALL: [Unit; 5] =
        [Unit::Microseconds, Unit::Milliseconds, Unit::Seconds, Unit::Minutes, Unit::Hours];

    fn suffix(self) -> &'static str {
        match self {
            Unit::Microseconds => "us",
            Unit::Milliseconds => "ms",
            Unit::Seconds => "s",
            Unit::Minutes => "m",
            Unit::Hours => "h",
        }
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Unit::Microseconds => "microseconds",
            Unit::Milliseconds => "milliseconds",
            Unit::Seconds => "seconds",
            Unit::Minutes => "minutes",
            Unit::Hours => "hours",
        }
    }

    fn micros(self) -> u128 {
        match self {
            Unit::Microseconds => 1,
            Unit::Milliseconds => 1000,
            Unit::Seconds => 1_000_000,
            Unit::Minutes => 60_000_000,
            Unit::Hours => 3_600_000_000,
        }
    }
}

/// Parses the value of one duration option, such as `400ms`, `1.5m` or `30`. It can be given to
/// clap as a `value_parser`.
#[derive(Clone, Copy, Debug)]
pub struct DurationParser {
    bare_unit: Unit,
    resolution: Unit,
    min: Duration,
    max: Duration,
}

impl DurationParser {
    /// Creates a parser that reads a bare number in `bare_unit`. It accepts from 1 µs to 136 years,
    /// which can be added to any `Instant` without overflow.
    pub const fn new(bare_unit: Unit) -> DurationParser {
        DurationParser {
            bare_unit,
            resolution: Unit::Microseconds,
            min: Duration::from_micros(1),
            max: Duration::from_secs(u32::MAX as u64),
        }
    }

    /// Sets the shortest accepted duration.
    pub const fn at_least(self, min: Duration) -> DurationParser {
        DurationParser { min, ..self }
    }

    /// Sets the longest accepted duration.
    pub const fn at_most(self, max: Duration) -> DurationParser {
        DurationParser { max, ..self }
    }

    /// Accepts only whole multiples of this unit.
    pub const fn in_whole(self, resolution: Unit) -> DurationParser {
        DurationParser { resolution, ..self }
    }

    /// Parses a duration, and rounds it to microseconds.
    ///
    /// # Errors
    /// Fails if the text is malformed, negative, out of range or finer than the resolution.
    pub fn parse(&self, text: &str) -> Result<Duration, String> {
        let micros = self.parse_micros(text)?;

        if micros > self.max.as_micros() {
            return Err(format!("expected a duration of at most {}", format_duration(self.max)));
        }
        if micros < self.min.as_micros() {
            return Err(format!("expected a duration of at least {}", format_duration(self.min)));
        }
        if !micros.is_multiple_of(self.resolution.micros()) {
            return Err(self.resolution_error());
        }
        Ok(Duration::from_nanos_u128(micros * 1000))
    }

    /// Saturates if the number is too large.
    fn parse_micros(&self, text: &str) -> Result<u128, String> {
        let text: String = text.trim().chars().map(to_ascii).collect();
        match quantity::duration_us(&text, Some(self.bare_unit.micros())) {
            Ok((micros, "")) => Ok(micros),
            Err(quantity::Error::Negative) => Err("a duration cannot be negative".to_owned()),
            _ => Err(self.syntax_error()),
        }
    }

    pub(crate) fn syntax_error(&self) -> String {
        let units = Unit::ALL.map(Unit::suffix).join(", ");
        let bare = self.bare_unit.name();
        format!(
            "expected a duration such as 30s or 400ms (units: {units}; a bare number means {bare})"
        )
    }

    fn resolution_error(&self) -> String {
        format!("expected a duration in whole {}", self.resolution.name())
    }
}

impl From<DurationParser> for ValueParser {
    fn from(parser: DurationParser) -> ValueParser {
        StringValueParser::new().try_map(move |text| parser.parse(&text)).into()
    }
}

/// Formats a duration as an option's value, in seconds or the largest smaller unit that is exact.
pub fn format_duration(duration: Duration) -> String {
    let micros = duration.as_micros();
    let unit = [Unit::Seconds, Unit::Milliseconds]
        .into_iter()
        .find(|unit| micros.is_multiple_of(unit.micros()))
        .unwrap_or(Unit::Microseconds);
    format!("{}{}", micros / unit.micros(), unit.suffix())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECONDS: DurationParser = DurationParser::new(Unit::Seconds);

    #[test]
    fn parses_and_formats_every_unit() {
        for (text, micros, formatted) in [
            ("0.1us", 1, "1us"),
            ("7us", 7, "7us"),
            ("400ms", 400_000, "400ms"),
            ("1.001s", 1_001_000, "1001ms"),
            ("1.5m", 90_000_000, "90s"),
            ("2h", 7_200_000_000, "7200s"),
            ("1m30s", 90_000_000, "90s"),
            ("５ S", 5_000_000, "5s"),
            ("+3", 3_000_000, "3s"),
            (".5", 500_000, "500ms"),
            ("1e-3", 1000, "1ms"),
            ("0.30000000000000004", 300_000, "300ms"),
        ] {
            let duration = Duration::from_micros(micros);
            assert_eq!(SECONDS.parse(text), Ok(duration), "{text}");
            assert_eq!(format_duration(duration), formatted);
        }
    }

    #[test]
    fn the_limits_are_inclusive() {
        let max = Duration::from_secs(u64::MAX);
        let parser = SECONDS.at_least(Duration::ZERO).at_most(max);
        assert_eq!(parser.parse("0"), Ok(Duration::ZERO));
        assert_eq!(parser.parse(&u64::MAX.to_string()), Ok(max));
    }

    #[test]
    fn errors_name_the_cause() {
        for text in ["", "s", "soon", "nan", "5d", "5ns", "30s1m", "1,5s"] {
            assert_eq!(SECONDS.parse(text), Err(SECONDS.syntax_error()), "{text}");
        }

        for (text, cause) in [
            ("-1", "cannot be negative"),
            ("-0.5ms", "cannot be negative"),
            ("0", "at least 1us"),
            ("0.1us", "whole milliseconds"),
            ("1500us", "whole milliseconds"),
            ("4294967296", "at most 4294967295s"),
            (&format!("{}h", u128::MAX), "at most"),
            (&"9".repeat(400), "at most"),
        ] {
            let error = SECONDS.in_whole(Unit::Milliseconds).parse(text).expect_err(text);
            assert!(error.contains(cause), "{text}: {error}");
        }
    }
}
