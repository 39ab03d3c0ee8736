//! The properties of a `zoo.cfg`, taken one by one by whoever knows their meaning. What is left in
//! the end is warned about.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::RangeInclusive;

use super::ConfigError;
use super::properties::{self, Property};
use crate::sorted::SortedMap;

/// The keys that are Java system properties, which a file may also write with `zookeeper.` before.
const SYSTEM_PROPERTIES: [&str; 30] = [
    "4lw.commands.whitelist",
    "DigestAuthenticationProvider.enabled",
    "DigestAuthenticationProvider.superDigest",
    "X509AuthenticationProvider.superUser",
    "admin.enableServer",
    "allowSaslFailedClients",
    "client.portUnification",
    "commitLogCount",
    "datadir.autocreate",
    "db.autocreate",
    "emulate353TTLNodes",
    "enforce.auth.enabled",
    "enforce.auth.schemes",
    "enforceQuota",
    "extendedTypesEnabled",
    "nio.sessionlessCnxnTimeout",
    "preAllocSize",
    "readonlymode.enabled",
    "sasl.serverconfig",
    "sessionRequireClientSASLAuth",
    "skipACL",
    "snapCount",
    "snapSizeLimitInKb",
    "snapshot.compression.method",
    "snapshot.trust.empty",
    "snapshotSizeFactor",
    "superUser",
    "znode.container.checkIntervalMs",
    "znode.container.maxNeverUsedIntervalMs",
    "znode.container.maxPerMinute",
];
/// Groups of such keys.
const SYSTEM_PREFIXES: [&str; 3] = ["authProvider.", "ssl.", "superUser."];

/// The properties not yet taken, and the warnings so far.
pub(super) struct Keys {
    pub(super) properties: SortedMap<String, Property>,
    warnings: Vec<String>,
}

impl Keys {
    pub(super) fn parse(text: &str) -> Result<Keys, ConfigError> {
        let mut keys = Keys { properties: SortedMap::new(), warnings: Vec::new() };
        for mut property in properties::parse(text)? {
            if let Some(plain) = property.key.strip_prefix("zookeeper.")
                && (SYSTEM_PROPERTIES.contains(&plain)
                    || SYSTEM_PREFIXES.iter().any(|prefix| plain.starts_with(prefix)))
            {
                property.key = plain.to_string();
            }
            let Property { ref key, line, .. } = property;
            let key = key.clone();
            if let Some(earlier) = keys.properties.insert(key, property) {
                let Property { key, line: earlier, .. } = earlier;
                keys.warn(format!("line {line}: {key} replaces that of line {earlier}"));
            }
        }
        Ok(keys)
    }

    pub(super) fn warn(&mut self, warning: String) {
        self.warnings.push(warning);
    }

    /// A warning that begins with where the property stands, and its key.
    pub(super) fn warn_of(&mut self, property: &Property, what: &str) {
        self.warn(format!("line {}: {} {what}", property.line, property.key));
    }

    pub(super) fn take(&mut self, key: &str) -> Option<Property> {
        self.properties.remove(key)
    }

    pub(super) fn required(&mut self, key: &'static str) -> Result<String, ConfigError> {
        let given = self.take(key).filter(|property| !property.value.is_empty());
        given.map(|property| property.value).ok_or(ConfigError::Missing { key })
    }

    pub(super) fn integer(
        &mut self,
        key: &str,
        range: RangeInclusive<i64>,
    ) -> Result<Option<i64>, ConfigError> {
        let Some(property) = self.take(key) else { return Ok(None) };
        let number: i64 = property.value.parse().map_err(|_| property.bad("a whole number"))?;
        if range.contains(&number) {
            Ok(Some(number))
        } else if number < *range.start() {
            Err(property.bad("a greater number"))
        } else {
            Err(property.bad("a smaller number"))
        }
    }

    pub(super) fn boolean(&mut self, key: &str, default: bool) -> Result<bool, ConfigError> {
        let Some(property) = self.take(key) else { return Ok(default) };
        if property.value.eq_ignore_ascii_case("true") {
            Ok(true)
        } else if property.value.eq_ignore_ascii_case("false") {
            Ok(false)
        } else {
            Err(property.bad("true or false"))
        }
    }

    /// Everything that nobody took is not known here.
    pub(super) fn into_warnings(mut self) -> Vec<String> {
        let mut unknown: Vec<(u32, String)> =
            self.properties.into_iter().map(|(key, property)| (property.line, key)).collect();
        unknown.sort_unstable();
        for (line, key) in unknown {
            self.warnings.push(format!("line {line}: {key} is not known here and is ignored"));
        }
        self.warnings
    }
}
