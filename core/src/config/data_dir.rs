//! Configuration of data directory creation and autopurge. Source: ZooKeeper's
//! `DatadirCleanupManager` and `FileTxnSnapLog`.

use alloc::format;
use alloc::string::String;

use super::ConfigError;
use super::keys::ConfigReader;
use crate::limits::SNAPSHOTS_KEPT_MIN;

/// Settings for purging old snapshots and transaction logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct PurgeConfig {
    /// The number of snapshots to retain (`autopurge.snapRetainCount`).
    pub keep: usize,
    /// The hours between purges (`autopurge.purgeInterval`), or `None` if autopurge is disabled.
    pub interval_hours: Option<u32>,
}

impl ConfigReader {
    /// Reads the autopurge settings. As in ZooKeeper, a retain count below the minimum is raised to
    /// it.
    pub(super) fn purge_config(&mut self) -> Result<PurgeConfig, ConfigError> {
        let all = i64::from(i32::MIN)..=i64::from(i32::MAX);
        let given = self.read_integer("autopurge.snapRetainCount", all.clone())?;
        let keep = given.map_or(SNAPSHOTS_KEPT_MIN, |count| usize::try_from(count).unwrap_or(0));
        if keep < SNAPSHOTS_KEPT_MIN {
            self.warn(format!("autopurge.snapRetainCount was raised to {SNAPSHOTS_KEPT_MIN}"));
        }
        let hours = self.read_integer("autopurge.purgeInterval", all)?.unwrap_or(0);
        Ok(PurgeConfig {
            keep: keep.max(SNAPSHOTS_KEPT_MIN),
            interval_hours: u32::try_from(hours).ok().filter(|hours| *hours > 0),
        })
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
        assert_eq!(usual.purge, PurgeConfig { keep: 3, interval_hours: None });
        assert!(usual.creates_dirs);
        for off in ["0", "-1"] {
            let off = parse(&alloc::format!("autopurge.purgeInterval={off}\n"));
            assert_eq!(off.purge.interval_hours, None);
        }
        let own = parse("autopurge.purgeInterval=24\nautopurge.snapRetainCount=10\n");
        assert_eq!(own.purge, PurgeConfig { keep: 10, interval_hours: Some(24) });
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
