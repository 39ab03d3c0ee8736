//! The keys that say how ports are opened and other servers are called.
//!
//! Source: Java's `QuorumCnxManager`, `ServerCnxnFactory`, `MultipleAddresses`.

use super::keys::Keys;
use super::{ConfigError, Membership, Rules};

/// Connections that may wait to be accepted, unless `clientPortListenBacklog` says otherwise.
pub const LISTEN_BACKLOG: i32 = 1024;
/// For how many seconds a port is tried, unless `electionPortBindRetry` says otherwise.
pub const BIND_RETRY_S: u32 = 3;
/// `multiAddress.reachabilityCheckTimeoutMs` when it is not given.
const HEAD_START_MS: u32 = 1000;

/// What a driver needs to know of its sockets beside their addresses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sockets {
    /// Whether the ports for servers listen on every address of the machine, whichever the own line
    /// names (`quorumListenOnAllIPs`).
    pub listens_on_all: bool,
    /// For how many seconds the election port is tried; `None` for ever (`electionPortBindRetry`,
    /// which counts tries that are a second apart).
    pub election_bind_retry_s: Option<u32>,
    /// How long one address of a server is called alone before the next one is called too, in ms
    /// (`multiAddress.reachabilityCheckTimeoutMs`).
    pub head_start_ms: u32,
    /// Connections on each client port, if there is a limit (`maxCnxns`).
    pub max_cnxns: Option<u32>,
    /// Clients that may wait to be accepted (`clientPortListenBacklog`).
    pub client_backlog: i32,
    /// Whether the system probes idle connections between servers (`tcpKeepAlive`).
    pub server_keep_alive: bool,
    /// The same for those of clients (`clientTcpKeepAlive`).
    pub client_keep_alive: bool,
}

impl Keys {
    pub(super) fn sockets(&mut self) -> Result<Sockets, ConfigError> {
        let retries = self.unless_negative("electionPortBindRetry")?.unwrap_or(BIND_RETRY_S);
        let head_start = self.unless_negative("multiAddress.reachabilityCheckTimeoutMs")?;
        let backlog = self.unless_negative("clientPortListenBacklog")?.filter(|count| *count > 0);
        Ok(Sockets {
            listens_on_all: self.boolean("quorumListenOnAllIPs", false)?,
            election_bind_retry_s: (retries > 0).then_some(retries),
            head_start_ms: head_start.unwrap_or(HEAD_START_MS),
            max_cnxns: self.unless_negative("maxCnxns")?.filter(|count| *count > 0),
            client_backlog: backlog.map_or(LISTEN_BACKLOG, u32::cast_signed),
            server_keep_alive: self.boolean("tcpKeepAlive", false)?,
            client_keep_alive: self.boolean("clientTcpKeepAlive", false)?,
        })
    }

    /// As in Java, a number below 0 asks for the default.
    fn unless_negative(&mut self, key: &str) -> Result<Option<u32>, ConfigError> {
        let given = self.integer(key, i64::MIN..=i64::from(i32::MAX))?;
        Ok(given.and_then(|number| u32::try_from(number).ok()))
    }
}

/// Several addresses need their switch: a Java server without it cannot read such a line.
pub(super) fn check_addresses(membership: &Membership, rules: Rules) -> Result<(), ConfigError> {
    match membership.ensemble.as_ref().and_then(|ensemble| ensemble.with_several_addresses()) {
        Some(sid) if !rules.multi_address => Err(ConfigError::SeveralAddresses { sid }),
        Some(_) | None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ServerConfig;

    fn sockets(lines: &str) -> Sockets {
        let config = ServerConfig::parse(&format!("dataDir=/d\nclientPort=1\n{lines}"), None);
        config.expect(lines).sockets
    }

    #[test]
    fn each_key_has_its_value() {
        let lines = "quorumListenOnAllIPs=true\nelectionPortBindRetry=0\nmaxCnxns=7\n\
            multiAddress.reachabilityCheckTimeoutMs=50\nclientPortListenBacklog=9\n\
            tcpKeepAlive=true\nclientTcpKeepAlive=true\n";
        let expected = Sockets {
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
    fn a_negative_number_asks_for_the_default() {
        let usual = sockets("");
        assert_eq!((usual.election_bind_retry_s, usual.max_cnxns), (Some(3), None));
        let lines = "electionPortBindRetry=-1\nmaxCnxns=-1\nclientPortListenBacklog=-1\n";
        assert_eq!(sockets(lines), usual);
    }

    #[test]
    fn several_addresses_need_their_switch() {
        let text = "dataDir=/d\nclientPort=1\ninitLimit=1\nsyncLimit=1\n\
            server.1=a:2:3\nserver.2=b:2:3|c:2:3\n";
        let error = ServerConfig::parse(text, Some("1")).expect_err("it is off").to_string();
        assert_eq!(error, "server.2 has several addresses, which needs multiAddress.enabled=true");
        ServerConfig::parse(&format!("{text}multiAddress.enabled=true"), Some("1")).expect("on");
    }
}
