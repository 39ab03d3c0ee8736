//! Identifies the settings that grant access or weaken security.
//!
//! This server accepts some spellings that ZooKeeper ignores or reads differently, such as a line
//! with the prefix `zookeeper.` or a trailing comment. It never does so for these settings, so a
//! file that protects a ZooKeeper server also protects this one.

use super::table::{self, JAAS_FILE, ValueKind};

/// Keys that grant access with any value. A key that ends in a dot matches as a prefix.
const GRANT: [&str; 12] = [
    "4lw.commands.whitelist",
    "DigestAuthenticationProvider.superDigest",
    "SASLAuthenticationProvider.superPassword",
    "X509AuthenticationProvider.superUser",
    "authProvider.",
    JAAS_FILE,
    "letAnySaslUserDoX",
    "sasl.serverconfig",
    "ssl.quorum.trustStore.location",
    "ssl.trustStore.location",
    "superUser",
    "superUser.",
];

/// Boolean keys that grant access or skip a check when true.
const GRANT_IF_TRUE: [&str; 10] = [
    "DigestAuthenticationProvider.enabled",
    "admin.snapshot.enabled",
    "allowSaslFailedClients",
    "client.portUnification",
    "portUnification",
    "quorumListenOnAllIPs",
    "reconfigEnabled",
    "snapshot.trust.empty",
    "ssl.allowReverseDnsLookup",
    "ssl.quorum.allowReverseDnsLookup",
];

/// Keys that can tighten security beyond the default, excluding [`ValueKind::Guard`] booleans.
const RESTRICT: [&str; 7] = [
    "DigestAuthenticationProvider.enabled",
    "admin.serverAddress",
    "audit.enable",
    "ssl.ciphersuites",
    "ssl.enabledProtocols",
    "ssl.quorum.ciphersuites",
    "ssl.quorum.enabledProtocols",
];

/// Access-granting keys that only set up a feature, without naming a super user or skipping a
/// check.
const FEATURES: [&str; 7] = [
    "4lw.commands.whitelist",
    "authProvider.",
    JAAS_FILE,
    "reconfigEnabled",
    "sasl.serverconfig",
    "ssl.quorum.trustStore.location",
    "ssl.trustStore.location",
];

/// Boolean values that clearly mean "off".
const OFF: [&str; 5] = ["", "0", "false", "no", "off"];

/// Returns whether the setting grants access that the server would otherwise deny.
pub(super) fn grants_access(key: &str, value: &str) -> bool {
    match key {
        "skipACL" => !is_false_value(value),
        "ssl.clientAuth" | "ssl.quorum.clientAuth" => !value.eq_ignore_ascii_case("need"),
        _ if GRANT_IF_TRUE.contains(&key) => value.eq_ignore_ascii_case("true"),
        _ => is_listed(&GRANT, key),
    }
}

/// Returns whether the key is applied even if its file has CRLF line endings, a byte-order mark or
/// UTF-16 encoding.
pub(super) fn is_feature_key(key: &str) -> bool {
    is_listed(&FEATURES, key)
}

fn is_listed(list: &[&str], key: &str) -> bool {
    list.iter().any(|known| *known == key || (known.ends_with('.') && key.starts_with(known)))
}

/// Returns whether the setting grants access or disables a security check.
pub(super) fn weakens_security(key: &str, value: &str) -> bool {
    grants_access(key, value) || (is_security_flag(key) && is_false_value(value))
}

/// Returns whether ignoring the key could weaken security.
pub(super) fn restricts_access(key: &str) -> bool {
    is_security_flag(key) || RESTRICT.contains(&key)
}

pub(super) fn is_security_flag(key: &str) -> bool {
    table::find(key).is_some_and(|row| row.form == ValueKind::Guard)
}

pub(super) fn is_false_value(value: &str) -> bool {
    OFF.iter().any(|off| value.eq_ignore_ascii_case(off))
}

#[cfg(test)]
mod tests;
