//! The keys that say where clients connect, and which four-letter words are answered there.
//!
//! Source: Java's `QuorumPeerConfig.setupClientPort`, `FourLetterCommands.isEnabled`.

use alloc::format;
use alloc::string::{String, ToString};
use core::net::IpAddr;

use super::ensemble::ANY_ADDRESS;
use super::keys::Keys;
use super::{ConfigError, HostPort, Whitelist};
use crate::sorted::SortedSet;
use crate::types::ServerId;

impl Keys {
    /// `address:port`, if the file has a port other than 0.
    pub(super) fn port_and_address(
        &mut self,
        key: &'static str,
        address_key: &str,
    ) -> Result<Option<HostPort>, ConfigError> {
        let address = self.take(address_key);
        let Some(property) = self.take(key) else {
            return if address.is_some() { Err(ConfigError::Missing { key }) } else { Ok(None) };
        };
        let port = property.value.parse().map_err(|_| property.bad("0 to 65535"))?;
        if port == 0 {
            self.warn_of(&property, "is 0, which opens no port");
            return Ok(None);
        }
        let is_of_host = |c: char| c.is_alphanumeric() || ".-_:%[]".contains(c);
        let host = match &address {
            None => ANY_ADDRESS,
            // As Java's `InetAddress.getByName`.
            Some(given) if given.value.is_empty() => "127.0.0.1",
            Some(given) if given.value.chars().all(is_of_host) => &given.value,
            Some(given) => return Err(given.bad("the name or address of one host")),
        };
        let bare = host.strip_prefix('[').and_then(|host| host.strip_suffix(']'));
        Ok(Some(HostPort { host: bare.unwrap_or(host).to_string(), port }))
    }

    /// Whatever the list says, `status` needs `srvr`, and clients that look for a server that
    /// writes need `isro`.
    pub(super) fn whitelist(&mut self, read_only_mode: bool) -> Whitelist {
        let mut words = SortedSet::from([String::from("srvr")]);
        words.extend(read_only_mode.then(|| String::from("isro")));
        if let Some(property) = self.take("4lw.commands.whitelist") {
            for word in property.value.split(',').map(str::trim).filter(|word| !word.is_empty()) {
                if word == "*" {
                    return Whitelist::All;
                }
                if word.len() != 4 || !word.bytes().all(|byte| byte.is_ascii_lowercase()) {
                    let form = "words have four small letters, and commas between them";
                    self.warn_of(&property, &format!("allows nothing by {word:?}: {form}"));
                }
                words.insert(word.to_string());
            }
        }
        Whitelist::Words(words)
    }
}

/// The server's line wins, but only where the file says nothing else.
pub(super) fn agreed_client_addr(
    me: ServerId,
    fixed: Option<HostPort>,
    entry: Option<HostPort>,
    addresses: &[(String, IpAddr)],
) -> Result<HostPort, ConfigError> {
    match (fixed, entry) {
        (None, None) => Err(ConfigError::Missing { key: "clientPort" }),
        (Some(addr), None) | (None, Some(addr)) => Ok(addr),
        (Some(fixed), Some(entry)) => {
            let mut of_fixed = addresses.iter().filter(|(host, _)| *host == fixed.host);
            let is_one_host = fixed.host == entry.host
                || of_fixed.any(|(_, address)| addresses.contains(&(entry.host.clone(), *address)));
            if fixed.port == entry.port && (fixed.is_wildcard() || is_one_host) {
                Ok(entry)
            } else {
                Err(ConfigError::TwoClientAddresses { me, fixed, entry })
            }
        }
    }
}
