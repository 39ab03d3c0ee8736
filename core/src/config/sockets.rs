//! Configuration of listening sockets and connections to other servers.
//!
//! Source: Java's `QuorumCnxManager`, `ServerCnxnFactory`, `MultipleAddresses`.

use super::keys::ConfigReader;
use super::{ConfigError, FeatureFlags, Membership};

/// The default listen backlog (`clientPortListenBacklog`).
pub const LISTEN_BACKLOG: i32 = 1024;
/// The default time to retry binding a port, in seconds (`electionPortBindRetry`).
pub const BIND_RETRY_S: u32 = 3;
/// The default for `multiAddress.reachabilityCheckTimeoutMs`.
const HEAD_START_MS: u32 = 1000;

/// Socket options for the driver.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SocketConfig {
    /// Whether the quorum and election ports bind to all interfaces instead of the configured
    /// address (`quorumListenOnAllIPs`).
    pub listens_on_all: bool,
    /// How many seconds to retry binding the election port, or `None` for no limit
    /// (`electionPortBindRetry`, with one attempt per second).
    pub election_bind_retry_s: Option<u32>,
    /// How long to wait for one address of a peer before also trying the next, in milliseconds
    /// (`multiAddress.reachabilityCheckTimeoutMs`).
    pub head_start_ms: u32,
    /// The maximum number of connections per client port, if any (`maxCnxns`).
    pub max_cnxns: Option<u32>,
    /// The listen backlog of the client port (`clientPortListenBacklog`).
    pub client_backlog: i32,
    /// Whether TCP keepalive is enabled between servers (`tcpKeepAlive`).
    pub server_keep_alive: bool,
    /// Whether TCP keepalive is enabled for clients (`clientTcpKeepAlive`).
    pub client_keep_alive: bool,
}

impl ConfigReader {
    pub(super) fn sockets(&mut self) -> Result<SocketConfig, ConfigError> {
        let retries = self.read_non_negative("electionPortBindRetry")?.unwrap_or(BIND_RETRY_S);
        let head_start = self.read_non_negative("multiAddress.reachabilityCheckTimeoutMs")?;
        let backlog = self.read_non_negative("clientPortListenBacklog")?.filter(|count| *count > 0);
        Ok(SocketConfig {
            listens_on_all: self.read_boolean("quorumListenOnAllIPs", false)?,
            election_bind_retry_s: if retries > 0 { Some(retries) } else { None },
            head_start_ms: head_start.unwrap_or(HEAD_START_MS),
            max_cnxns: self.read_non_negative("maxCnxns")?.filter(|count| *count > 0),
            client_backlog: backlog.map_or(LISTEN_BACKLOG, u32::cast_signed),
            server_keep_alive: self.read_boolean("tcpKeepAlive", false)?,
            client_keep_alive: self.read_boolean("clientTcpKeepAlive", false)?,
        })
    }

    /// Reads a non-negative integer. As in ZooKeeper, a negative value selects the default.
    fn read_non_negative(&mut self, key: &str) -> Result<Option<u32>, ConfigError> {
        let given = self.read_integer(key, i64::MIN..=i64::from(i32::MAX))?;
        Ok(given.and_then(|number| u32::try_from(number).ok()))
    }
}

/// Rejects multiple addresses unless `multiAddress.enabled` is set, because ZooKeeper cannot parse
/// them without it.
pub(super) fn check_addresses(
    membership: &Membership,
    features: FeatureFlags,
) -> Result<(), ConfigError> {
    match membership.ensemble.as_ref().and_then(|ensemble| ensemble.first_multi_address_server()) {
        Some(sid) if !features.multi_address => Err(ConfigError::SeveralAddresses { sid }),
        Some(_) | None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ServerConfig;

    fn sockets(lines: &str) -> SocketConfig {
        let config = ServerConfig::parse(&format!("dataDir=/d\nclientPort=1\n{lines}"), None);
        config.expect(lines).sockets
    }

    #[test]
    fn reads_all_socket_keys() {
        let lines = "quorumListenOnAllIPs=true\nelectionPortBindRetry=0\nmaxCnxns=7\n\
            multiAddress.reachabilityCheckTimeoutMs=50\nclientPortListenBacklog=9\n\
            tcpKeepAlive=true\nclientTcpKeepAlive=true\n";
        let expected = SocketConfig {
            listens_on_all: true,
            election_bind_retry_s: None,
            head_start_ms: 50,
            max_cnxns: Some(7),
            client_backlog: 9,
            server_keep_alive: true,
            client_keep_alive: true,
        };
        assert_eq!(sockets(lines), expected);
    }

    #[test]
    fn negative_values_select_the_default() {
        let usual = sockets("");
        assert_eq!((usual.election_bind_retry_s, usual.max_cnxns), (Some(3), None));
        let lines = "electionPortBindRetry=-1\nmaxCnxns=-1\nclientPortListenBacklog=-1\n";
        assert_eq!(sockets(lines), usual);
    }

    #[test]
    fn multiple_addresses_must_be_enabled() {
        let text = "dataDir=/d\nclientPort=1\ninitLimit=1\nsyncLimit=1\n\
            server.1=a:2:3\nserver.2=b:2:3|c:2:3\n";
        let error = ServerConfig::parse(text, Some("1")).expect_err("disabled").to_string();
        assert_eq!(error, "server.2 has several addresses, which needs multiAddress.enabled=true");
        ServerConfig::parse(&format!("{text}multiAddress.enabled=true"), Some("1")).expect("on");
    }
}
