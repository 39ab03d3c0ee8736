//! Configuration of data directory creation and autopurge. Source: ZooKeeper's
//! `DatadirCleanupManager` and `FileTxnSnapLog`.

use alloc::format;
use alloc::string::String;

use super::ConfigError;
use super::keys::ConfigReader;
use crate::limits::SNAPSHOTS_KEPT_MIN;

const INTERVAL_FORM: &str = "an integer of hours, or one with the unit ms, s, m, h or d";

/// Settings for purging old snapshots and transaction logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct PurgeConfig {
    /// The number of snapshots to retain (`autopurge.snapRetainCount`).
    pub keep: usize,
    /// The time between purges (`autopurge.purgeInterval`), or `None` if autopurge is disabled.
    pub interval_ms: Option<u64>,
}

impl ConfigReader {
    /// Reads the autopurge settings. As in ZooKeeper, a retain count below the minimum is raised to
    /// it.
    pub(super) fn purge_config(&mut self) -> Result<PurgeConfig, ConfigError> {
        let all = i64::from(i32::MIN)..=i64::from(i32::MAX);
        let given = self.read_integer("autopurge.snapRetainCount", all)?;
        let keep = given.map_or(SNAPSHOTS_KEPT_MIN, |count| usize::try_from(count).unwrap_or(0));
        if keep < SNAPSHOTS_KEPT_MIN {
            self.warn(format!("autopurge.snapRetainCount was raised to {SNAPSHOTS_KEPT_MIN}"));
        }
        let interval_ms = self.purge_interval_ms()?;
        Ok(PurgeConfig { keep: keep.max(SNAPSHOTS_KEPT_MIN), interval_ms })
    }

    /// Reads a number of hours, or one with a unit as in ZooKeeper 3.10's `Time.parseTimeInterval`.
    fn purge_interval_ms(&mut self) -> Result<Option<u64>, ConfigError> {
        let Some(property) = self.take("autopurge.purgeInterval") else { return Ok(None) };
        let invalid = || property.invalid_value(INTERVAL_FORM);

        let number = property.value.trim_end_matches(char::is_alphabetic);
        let unit_ms = match &property.value[number.len()..] {
            "ms" | "MS" => 1,
            "s" | "S" => 1000,
            "m" | "M" => 60_000,
            "h" | "H" | "" => 3_600_000,
            "d" | "D" => 86_400_000,
            _ => return Err(invalid()),
        };
        let count: i32 = number.parse().map_err(|_| invalid())?;
        Ok(if count > 0 { Some(u64::from(count.unsigned_abs()) * unit_ms) } else { None })
    }

    pub(super) fn data_log_dir(&mut self) -> Option<String> {
        let property = self.take("dataLogDir")?;
        if property.value.is_empty() {
            self.warn_about(&property, "is empty, so logs are written to the working directory");
        }
        Some(property.value)
    }
}

#[cfg(test)]
mod tests {
    use super::PurgeConfig;
    use crate::config::zoo_cfg::tests::parse_standalone as parse;

    #[test]
    fn nothing_is_purged_unless_an_interval_is_given() {
        let usual = parse("");
        assert_eq!(usual.purge, PurgeConfig { keep: 3, interval_ms: None });
        assert!(usual.creates_dirs);
        for off in ["0", "-1", "0m", "-5s"] {
            let off = parse(&alloc::format!("autopurge.purgeInterval={off}\n"));
            assert_eq!(off.purge.interval_ms, None);
        }
        let own = parse("autopurge.purgeInterval=24\nautopurge.snapRetainCount=10\n");
        assert_eq!(own.purge, PurgeConfig { keep: 10, interval_ms: Some(24 * 3_600_000) });
        assert_eq!(own.warnings, [""; 0]);
        assert!(!parse("zookeeper.datadir.autocreate=false\n").creates_dirs);
    }

    #[test]
    fn retains_at_least_three_snapshots() {
        for few in ["2", "0", "-5"] {
            let few = parse(&alloc::format!("autopurge.snapRetainCount={few}\n"));
            assert_eq!(few.purge.keep, 3);
            assert_eq!(few.warnings, ["autopurge.snapRetainCount was raised to 3"]);
        }
    }
}
