//! The settings that limit how much work a server takes on at once.
//!
//! Source: ZooKeeper's `ZooKeeperServer.getGlobalOutstandingLimit` and
//! `SyncRequestProcessor.shouldFlush`.

use alloc::format;
use alloc::string::String;

use super::keys::ConfigReader;
use super::{ConfigError, Membership};
use crate::limits::{GLOBAL_OUTSTANDING_LIMIT, MAX_BATCH_SIZE};

const OUTSTANDING_KEY: &str = "globalOutstandingLimit";
const BATCH_KEY: &str = "maxBatchSize";
/// The largest value of either key, which no server can reach.
const UNLIMITED: usize = i32::MAX as usize;

/// The limits on outstanding requests and on the batches of the transaction log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct LoadLimits {
    global_outstanding_limit: usize,
    max_batch_size: usize,
}

impl Default for LoadLimits {
    fn default() -> LoadLimits {
        LoadLimits {
            global_outstanding_limit: GLOBAL_OUTSTANDING_LIMIT,
            max_batch_size: MAX_BATCH_SIZE,
        }
    }
}

/// How a server limits the work that it takes on at once.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum LoadControl {
    /// The server applies these limits, and divides long work among its inputs.
    Limited(LoadLimits),
    /// The variant of the protocol up to release 0.4.0, which only stored runs and recordings use.
    /// The server has fixed limits, does all the work that they admit at once, and keeps its old
    /// tree until a SNAP is complete.
    Eager,
}

impl Default for LoadControl {
    fn default() -> LoadControl {
        LoadControl::Limited(LoadLimits::default())
    }
}

impl LoadControl {
    /// Returns the limits of `zoo.cfg`, unless the server ignores them.
    pub fn limits(self) -> Option<LoadLimits> {
        match self {
            LoadControl::Limited(limits) => Some(limits),
            LoadControl::Eager => None,
        }
    }
}

impl LoadLimits {
    /// Creates the limits of `globalOutstandingLimit` and `maxBatchSize`. `None` selects a default.
    pub fn new(outstanding: Option<i64>, batch_size: Option<i64>) -> LoadLimits {
        let mut limits = LoadLimits::default();
        if let Some(limit) = outstanding {
            limits.global_outstanding_limit = usize::try_from(limit).unwrap_or(0);
        }
        if let Some(size) = batch_size {
            limits.max_batch_size = if size > 0 { size as usize } else { UNLIMITED };
        }
        limits
    }

    /// Returns the lines of a `zoo.cfg` that select these limits.
    pub(crate) fn to_lines(self) -> String {
        let LoadLimits { global_outstanding_limit, max_batch_size } = self;
        format!("{OUTSTANDING_KEY}={global_outstanding_limit}\n{BATCH_KEY}={max_batch_size}\n")
    }

    /// Returns the most transactions that one fsync covers (`maxBatchSize`). It is at least 1.
    pub fn max_batch_size(self) -> usize {
        self.max_batch_size
    }

    /// Returns this server's share of `globalOutstandingLimit`. Each voter divides the limit by the
    /// number of followers, while an observer or a standalone server has all of it.
    pub(crate) fn outstanding_limit(self, membership: &Membership) -> usize {
        let followers = match &membership.ensemble {
            Some(ensemble) if ensemble.is_voter(membership.me) => ensemble.voters().count() - 1,
            Some(_) | None => 0,
        };
        (self.global_outstanding_limit / followers.max(1)).max(1)
    }
}

impl ConfigReader {
    pub(super) fn load_limits(&mut self) -> Result<LoadLimits, ConfigError> {
        let outstanding = self.read_integer(OUTSTANDING_KEY, i64::MIN..=i64::MAX)?;
        let batch_size = self.read_integer(BATCH_KEY, i64::MIN..=i64::MAX)?;
        Ok(LoadLimits::new(outstanding, batch_size))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ServerConfig;

    fn read(lines: &str) -> LoadLimits {
        let mut reader = ConfigReader::with_options(lines, &[]).expect("valid lines");
        reader.load_limits().expect("valid values")
    }

    /// Returns the share of server `me`. Server 9 is an observer.
    fn share(lines: &str, voters: u32, me: &str) -> usize {
        let mut zoo_cfg = String::from(
            "dataDir=/d\nclientPort=1\ninitLimit=1\nsyncLimit=1\nstandaloneEnabled=false\n\
             server.9=h9:2:3:observer\n",
        );
        zoo_cfg.extend((1..=voters).map(|sid| format!("server.{sid}=h{sid}:2:3\n")));
        let config = ServerConfig::parse(&zoo_cfg, Some(me)).expect("a valid zoo.cfg");
        read(lines).outstanding_limit(&config.membership)
    }

    #[test]
    fn voters_divide_the_limit_by_the_number_of_followers() {
        let shares = [1, 2, 3, 5, 7].map(|voters| share("", voters, "1"));
        assert_eq!(shares, [1000, 1000, 500, 250, 166]);
        assert_eq!(share("", 5, "9"), 1000);
        assert_eq!(share("globalOutstandingLimit=40", 5, "1"), 10);
    }

    #[test]
    fn no_value_stops_all_work() {
        for value in ["0", "-1"] {
            assert_eq!(share(&format!("globalOutstandingLimit={value}"), 3, "1"), 1);
            assert_eq!(read(&format!("maxBatchSize={value}")).max_batch_size(), UNLIMITED);
        }
        assert_eq!(read("globalOutstandingLimit=x\nmaxBatchSize=9999999999"), read(""));
    }

    #[test]
    fn printed_limits_are_read_back() {
        for lines in ["", "globalOutstandingLimit=-1\nmaxBatchSize=0", "maxBatchSize=0x10"] {
            assert_eq!(read(&read(lines).to_lines()), read(lines));
        }
    }
}
