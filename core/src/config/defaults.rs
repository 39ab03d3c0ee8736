//! The settings whose defaults differ between the real server and ZooKeeper.
//!
//! Each is on by default in the real server. Off gives ZooKeeper's behavior, which the lab teaches.
//! `docs/develop/decisions/0015-departures.md` gives the reasons and the costs.

use alloc::format;
use alloc::string::String;
use core::fmt;
use core::str::FromStr;

use super::keys::ConfigReader;
use super::{Config, ConfigError, DefaultsRevision};

/// The key that selects a set of defaults in `zoo.cfg`.
const DEFAULTS_KEY: &str = "defaults";
/// The only one of the settings that ZooKeeper has.
const ENFORCE_QUOTA: &str = "enforceQuota";

/// The key of a setting, and its place in the configuration.
type Setting = (&'static str, fn(&mut Config) -> &mut bool);

const SETTINGS: [Setting; 10] = [
    ("election.wait_if_empty", |it| &mut it.precautions.waits_if_empty),
    ("sync.keep_standalone_data", |it| &mut it.precautions.keeps_standalone_data),
    ("sync.keep_committed", |it| &mut it.precautions.keeps_committed),
    ("sync.check_digests", |it| &mut it.precautions.checks_digests),
    ("sync.back_off", |it| &mut it.precautions.backs_off),
    ("sync.quorum", |it| &mut it.precautions.sync_quorum),
    ("session.sync_on_resume", |it| &mut it.precautions.syncs_on_resume),
    ("session.require_contact", |it| &mut it.precautions.requires_contact),
    ("session.secret_passwords", |it| &mut it.precautions.hides_passwords),
    (ENFORCE_QUOTA, |it| &mut it.features.enforce_quota),
];

/// A set of default values.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum Defaults {
    /// ZooKeeper's values, which simulated servers have.
    ZooKeeper,
    /// The real server's values.
    Zablab,
}

/// The rules with which a server waits, refuses or disconnects where ZooKeeper would lose data or
/// give a wrong answer. None of them changes which history wins an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash, Default)]
pub struct Precautions {
    /// Whether an empty voter that has seen a history waits for the votes of all other voters.
    pub waits_if_empty: bool,
    /// Whether a former standalone server or sole voter stops unless its leader has its znodes.
    pub keeps_standalone_data: bool,
    /// Whether a learner stops before it discards a change that it knows to be committed.
    pub keeps_committed: bool,
    /// Whether a learner compares its tree with its leader's if their digests differ.
    pub checks_digests: bool,
    /// Whether a learner waits before it connects again to a leader whose epoch it has refused.
    pub backs_off: bool,
    /// Whether the leader confirms its leadership with a quorum before answering a sync. Otherwise
    /// a deposed leader may still answer (ZOOKEEPER-1675).
    pub sync_quorum: bool,
    /// Whether a sync precedes the first write of a resumed session.
    pub syncs_on_resume: bool,
    /// Whether a server that has lost contact disconnects the clients whose sessions may expire,
    /// and a leader's own pause does not count toward session timeouts.
    pub requires_contact: bool,
    /// Whether the driver gives a standalone server a secret for its session passwords.
    pub hides_passwords: bool,
    /// The form of these rules and of `enforceQuota`. No key of `zoo.cfg` changes it.
    pub revision: DefaultsRevision,
}

impl Defaults {
    /// Gives all of the settings their value in this set.
    pub fn apply_to(self, config: &mut Config) {
        for (_, setting) in SETTINGS {
            *setting(config) = self == Defaults::Zablab;
        }
    }

    /// Returns the line of a `zoo.cfg` that selects this set.
    pub(crate) fn to_line(self) -> String {
        format!("{DEFAULTS_KEY}={self}\n")
    }
}

impl FromStr for Defaults {
    type Err = &'static str;

    fn from_str(word: &str) -> Result<Defaults, &'static str> {
        match word {
            "zookeeper" => Ok(Defaults::ZooKeeper),
            "zablab" => Ok(Defaults::Zablab),
            _ => Err("expected zablab or zookeeper"),
        }
    }
}

impl fmt::Display for Defaults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Defaults::ZooKeeper => "zookeeper",
            Defaults::Zablab => "zablab",
        })
    }
}

/// Returns the lines of a `zoo.cfg` that give each of the settings its value in `config`.
pub(crate) fn setting_lines(config: &Config) -> String {
    let mut config = config.clone();
    SETTINGS.iter().map(|(key, setting)| format!("{key}={}\n", setting(&mut config))).collect()
}

impl ConfigReader {
    /// Applies the selected set of defaults, and then the keys of the single settings.
    pub(super) fn read_precautions(&mut self, config: &mut Config) -> Result<(), ConfigError> {
        let defaults = match self.take(DEFAULTS_KEY) {
            Some(it) => it.value.parse().map_err(|_| it.invalid_value("zablab or zookeeper"))?,
            None => Defaults::Zablab,
        };
        defaults.apply_to(config);

        for (key, setting) in SETTINGS {
            let value = setting(config);
            *value = match key {
                ENFORCE_QUOTA => self.read_boolean(key, *value)?,
                _ => self.read_switch(key)?.unwrap_or(*value),
            };
        }
        Ok(())
    }

    /// Unlike for ZooKeeper's booleans, a misspelled value is an error.
    fn read_switch(&mut self, key: &str) -> Result<Option<bool>, ConfigError> {
        let Some(property) = self.take(key) else { return Ok(None) };
        match property.value.as_str() {
            "on" | "true" => Ok(Some(true)),
            "off" | "false" => Ok(Some(false)),
            _ => Err(property.invalid_value("on or off")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ServerConfig;

    fn parse(lines: &str) -> Result<Config, ConfigError> {
        Ok(ServerConfig::parse(&format!("dataDir=/d\nclientPort=1\n{lines}"), None)?.core)
    }

    fn keys_that_are_on(lines: &str) -> Vec<&'static str> {
        let mut config = parse(lines).expect("a valid configuration");
        SETTINGS.iter().filter(|(_, it)| *it(&mut config)).map(|(key, _)| *key).collect()
    }

    #[test]
    fn a_key_overrides_the_selected_set() {
        assert_eq!(keys_that_are_on("").len(), SETTINGS.len());
        assert_eq!(keys_that_are_on("defaults=zookeeper"), [""; 0]);
        for (key, _) in SETTINGS {
            assert_eq!(keys_that_are_on(&format!("{key}=true\ndefaults=zookeeper")), [key]);
            assert!(!keys_that_are_on(&format!("{key}=false")).contains(&key));
        }
    }

    #[test]
    fn a_misspelled_value_is_an_error() {
        for line in ["defaults=zk", "election.wait_if_empty=no"] {
            assert!(matches!(parse(line), Err(ConfigError::BadValue { .. })), "{line}");
        }
    }

    #[test]
    fn only_an_explicit_autocreate_skips_the_wait() {
        let waits = |line| parse(line).expect("a valid configuration").precautions.waits_if_empty;
        assert_eq!(
            ["", "db.autocreate=false", "db.autocreate=true"].map(waits),
            [true, true, false]
        );
    }
}
