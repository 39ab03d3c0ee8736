//! The settings of `zoo.cfg` that make a server queue its requests, or delete expired znodes.

use zablab_core::config::{LoadControl, LoadLimits, ReaperConfig, Revision};

use crate::simulation::old_revisions;

/// The limits that a run sets for all its servers. `None` stands for ZooKeeper's default.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ServerLimits {
    /// `globalOutstandingLimit`
    pub(crate) outstanding: Option<u32>,
    /// `maxBatchSize`
    pub(crate) batch_size: Option<u32>,
    /// `znode.container.checkIntervalMs`
    pub(crate) container_check_ms: Option<u64>,
}

impl ServerLimits {
    /// Returns how the servers limit their load.
    pub(crate) fn load(self, revision: Revision) -> LoadControl {
        let has_limit = self.outstanding.is_some() || self.batch_size.is_some();
        if !has_limit && old_revisions::has_eager_load(revision) {
            return LoadControl::Eager;
        }
        let (outstanding, batch_size) =
            (self.outstanding.map(i64::from), self.batch_size.map(i64::from));
        LoadControl::Limited(LoadLimits::new(outstanding, batch_size))
    }

    pub(crate) fn reaper(self) -> ReaperConfig {
        let default = ReaperConfig::default();
        let check_interval_ms = self.container_check_ms.unwrap_or(default.check_interval_ms);
        ReaperConfig { check_interval_ms, ..default }
    }
}
