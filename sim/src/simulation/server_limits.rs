//! The settings of `zoo.cfg` that make a server queue its requests, or delete expired znodes.

use zablab_core::config::{LoadLimits, ReaperConfig};

/// The limits that a run sets for all its servers. `None` stands for ZooKeeper's default.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct ServerLimits {
    /// `globalOutstandingLimit`
    pub(crate) outstanding: Option<u32>,
    /// `maxBatchSize`
    pub(crate) batch_size: Option<u32>,
    /// `znode.container.checkIntervalMs`
    pub(crate) container_check_ms: Option<u64>,
}

impl ServerLimits {
    /// Returns the limits on the load, unless both have their defaults.
    pub(crate) fn load(self) -> Option<LoadLimits> {
        let mut zoo_cfg = String::new();
        if let Some(limit) = self.outstanding {
            zoo_cfg += &format!("globalOutstandingLimit={limit}\n");
        }
        if let Some(size) = self.batch_size {
            zoo_cfg += &format!("maxBatchSize={size}\n");
        }

        if zoo_cfg.is_empty() {
            return None;
        }
        Some(LoadLimits::read(&zoo_cfg, &[]).expect("the lines are valid"))
    }

    pub(crate) fn reaping(self) -> ReaperConfig {
        let default = ReaperConfig::default();
        let check_interval_ms = self.container_check_ms.unwrap_or(default.check_interval_ms);
        ReaperConfig { check_interval_ms, ..default }
    }
}
