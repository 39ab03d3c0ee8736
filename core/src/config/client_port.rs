//! Configuration of the client port and the four-letter word whitelist.
//!
//! Source: Java's `QuorumPeerConfig.setupClientPort` and `setupSecureClientPort`, and
//! `FourLetterCommands.isEnabled`.

use alloc::format;
use alloc::string::{String, ToString};
use core::net::IpAddr;

use super::ensemble::{ANY_ADDRESS, parse_sid, split_secure_client};
use super::keys::ConfigReader;
use super::properties::{Property, java_trim};
use super::{ConfigError, HostPort, Whitelist, host};
use crate::sorted::SortedSet;
use crate::types::ServerId;

/// A server that rewrites its member list would lose the secure port.
pub(super) const SECURE_PORT_IS_STATIC: &str = "the secure client port of ZooKeeper 3.10 is not \
    supported with reconfigEnabled or dynamicConfigFile; move it to secureClientPort";

impl ConfigReader {
    /// Reads the address of the TLS-only port from `secureClientPort` or from the line of server
    /// `me`. If both are set they must agree. Must be called before the `server.N` lines are taken.
    pub(super) fn secure_client_addr(
        &mut self,
        me: Option<ServerId>,
        has_reconfig: bool,
        addresses: &[(String, IpAddr)],
    ) -> Result<Option<HostPort>, ConfigError> {
        let fixed = self.port_and_address("secureClientPort", "secureClientPortAddress")?;

        let mut listed = None;
        for property in self.properties.values() {
            let Some((sid, secure)) = property.secure_client() else { continue };
            if has_reconfig {
                return Err(property.unsupported(SECURE_PORT_IS_STATIC));
            }
            if secure.port == 0 {
                return Err(property.invalid_value("a secure client port from 1 to 65535"));
            }
            if Some(sid) != me {
                continue;
            }
            if fixed.as_ref().is_some_and(|fixed| !is_same_address(fixed, &secure, addresses)) {
                return Err(property.invalid_value("the same secure address as secureClientPort"));
            }
            listed = Some(secure);
        }
        Ok(listed.or(fixed))
    }

    /// Reads a port and its bind address. Returns `None` if the port is unset or 0.
    pub(super) fn port_and_address(
        &mut self,
        key: &'static str,
        address_key: &str,
    ) -> Result<Option<HostPort>, ConfigError> {
        let address = self.take(address_key);
        let Some(property) = self.take(key) else {
            return if address.is_some() { Err(ConfigError::Missing { key }) } else { Ok(None) };
        };

        let port = property.value.parse().map_err(|_| property.invalid_value("0 to 65535"))?;
        if port == 0 {
            self.warn_about(&property, "is 0, so the port is disabled");
            return Ok(None);
        }

        let host = match &address {
            None => ANY_ADDRESS.to_string(),
            // An empty host means loopback, as in Java's `InetAddress.getByName`.
            Some(given) if given.value.is_empty() => "127.0.0.1".to_string(),
            Some(given) => given.host()?,
        };
        Ok(Some(HostPort { host, port }))
    }

    /// Reads the whitelist. Always allows `srvr`, which `status` needs, and in read-only mode
    /// `isro`, which clients use to find a read-write server.
    pub(super) fn whitelist(&mut self, read_only_mode: bool) -> Whitelist {
        let mut words = SortedSet::from([String::from("srvr")]);
        if read_only_mode {
            words.insert(String::from("isro"));
        }

        if let Some(property) = self.take("4lw.commands.whitelist") {
            for word in property.value.split(',').map(java_trim).filter(|word| !word.is_empty()) {
                if word == "*" {
                    return Whitelist::All;
                }
                if word.len() != 4 || !word.bytes().all(|byte| byte.is_ascii_lowercase()) {
                    let form = "expected comma-separated commands of four lowercase letters";
                    self.warn_about(&property, &format!("has invalid entry {word:?}: {form}"));
                }
                words.insert(word.to_string());
            }
        }
        Whitelist::Words(words)
    }
}

impl Property {
    /// Returns the id and the secure client address of a `server.N` line that has one.
    pub(super) fn secure_client(&self) -> Option<(ServerId, HostPort)> {
        let sid = parse_sid(self.key.strip_prefix("server.")?)?;
        let (_, secure) = split_secure_client(&self.value).ok()?;
        Some((sid, secure?))
    }

    /// Parses the value as a host name or IP address, removing any brackets.
    pub(super) fn host(&self) -> Result<String, ConfigError> {
        let bare = self.value.strip_prefix('[').and_then(|host| host.strip_suffix(']'));
        let bare = bare.unwrap_or(&self.value);
        let is_valid = bare.chars().all(|c| c.is_alphanumeric() || ".-_:%".contains(c));
        let host = if is_valid { host::normalize(bare) } else { None };
        host.ok_or_else(|| self.invalid_value("a host name or IP address"))
    }
}

/// Reconciles `clientPort` with the client address in the `server.N` line. If both are set they
/// must agree, and the `server.N` address is used.
pub(super) fn resolve_client_addr(
    me: ServerId,
    fixed: Option<HostPort>,
    entry: Option<HostPort>,
    addresses: &[(String, IpAddr)],
) -> Result<HostPort, ConfigError> {
    match (fixed, entry) {
        (None, None) => Err(ConfigError::Missing { key: "clientPort" }),
        (Some(addr), None) | (None, Some(addr)) => Ok(addr),
        (Some(fixed), Some(entry)) if is_same_address(&fixed, &entry, addresses) => Ok(entry),
        (Some(fixed), Some(entry)) => Err(ConfigError::TwoClientAddresses { me, fixed, entry }),
    }
}

/// Returns whether the address from a port's own keys includes the one in the `server.N` line.
fn is_same_address(fixed: &HostPort, entry: &HostPort, addresses: &[(String, IpAddr)]) -> bool {
    let mut of_fixed = addresses.iter().filter(|(host, _)| *host == fixed.host);
    let is_one_host = fixed.host == entry.host
        || of_fixed.any(|(_, address)| addresses.contains(&(entry.host.clone(), *address)));
    fixed.port == entry.port && (fixed.is_wildcard() || is_one_host)
}
