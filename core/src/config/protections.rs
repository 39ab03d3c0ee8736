//! Which settings grant an identity or remove a protection.
//!
//! This server accepts some spellings that ZooKeeper ignores or reads differently, such as a line
//! with the prefix `zookeeper.` or a trailing comment. It never does so for these settings, so a
//! file that protects a ZooKeeper server also protects this one.

use super::table::{self, Form, JAAS_FILE};

/// Keys that grant access with any value. A key that ends in a dot stands for its family.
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

/// Switches that grant access, or skip a check, when they are on.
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

/// Keys other than [`Form::Guard`] switches whose default protects less than some of their values.
const RESTRICT: [&str; 7] = [
    "DigestAuthenticationProvider.enabled",
    "admin.serverAddress",
    "audit.enable",
    "ssl.ciphersuites",
    "ssl.enabledProtocols",
    "ssl.quorum.ciphersuites",
    "ssl.quorum.enabledProtocols",
];

/// Granting keys that set up a feature, and neither name a super user nor skip a check.
const FEATURES: [&str; 7] = [
    "4lw.commands.whitelist",
    "authProvider.",
    JAAS_FILE,
    "reconfigEnabled",
    "sasl.serverconfig",
    "ssl.quorum.trustStore.location",
    "ssl.trustStore.location",
];

/// Values of a switch that are clearly meant as "off".
const OFF: [&str; 5] = ["", "0", "false", "no", "off"];

/// Whether the setting grants access that the server would otherwise refuse.
pub(super) fn grants(key: &str, value: &str) -> bool {
    match key {
        "skipACL" => !is_off(value),
        "ssl.clientAuth" | "ssl.quorum.clientAuth" => !value.eq_ignore_ascii_case("need"),
        _ if GRANT_IF_TRUE.contains(&key) => value.eq_ignore_ascii_case("true"),
        _ => is_listed(&GRANT, key),
    }
}

/// Whether the key counts however an editor has saved its file: with CRLF, a byte-order mark or
/// in UTF-16.
pub(super) fn is_feature(key: &str) -> bool {
    is_listed(&FEATURES, key)
}

fn is_listed(list: &[&str], key: &str) -> bool {
    list.iter().any(|known| *known == key || (known.ends_with('.') && key.starts_with(known)))
}

/// Whether the setting grants access or turns a protection off.
pub(super) fn weakens(key: &str, value: &str) -> bool {
    grants(key, value) || (is_guard(key) && is_off(value))
}

/// Whether ignoring the key could lose a protection.
pub(super) fn restricts(key: &str) -> bool {
    is_guard(key) || RESTRICT.contains(&key)
}

pub(super) fn is_guard(key: &str) -> bool {
    table::find(key).is_some_and(|row| row.form == Form::Guard)
}

pub(super) fn is_off(value: &str) -> bool {
    OFF.iter().any(|off| value.eq_ignore_ascii_case(off))
}

#[cfg(test)]
mod tests;
