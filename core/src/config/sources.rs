//! The inputs to configuration loading, and the error returned when it fails.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use core::net::IpAddr;

use super::{ConfigError, DynamicConfig};

/// The files and options from which a server configuration is built.
#[derive(Clone, Debug, Default)]
pub struct Sources<'a> {
    /// The text of `zoo.cfg`.
    pub zoo_cfg: &'a str,
    /// The contents of `myid` in `dataDir`, if the file exists.
    pub myid: Option<&'a str>,
    /// The contents of the dynamic configuration files, if any.
    pub dynamic: Option<DynamicConfig>,
    /// The `-D` options in command-line order. A later option overrides an earlier one.
    pub options: &'a [JavaOption],
    /// Resolved addresses for the hosts in [`ConfigError::TwoClientAddresses`], used to check
    /// whether they are the same machine.
    pub addresses: Vec<(String, IpAddr)>,
}

/// A `-Dname=value` option that ZooKeeper's scripts would pass to Java.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct JavaOption {
    /// The property name, without `-D`.
    pub name: String,
    /// The value, or `None` if it cannot be determined without running the script. A trailing line
    /// feed marks an option that appears in a script but that a shell would not pass.
    pub value: Option<String>,
}

/// A configuration error together with the preceding warnings, which often explain its cause.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConfigLoadError {
    /// The first error found.
    pub error: Box<ConfigError>,
    /// The warnings collected before the error.
    pub warnings: Vec<String>,
}

impl From<ConfigError> for ConfigLoadError {
    fn from(error: ConfigError) -> ConfigLoadError {
        ConfigLoadError { error: Box::new(error), warnings: Vec::new() }
    }
}

impl fmt::Display for ConfigLoadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.error)?;
        if let Some(slip) = self.error.hint() {
            write!(f, " ({slip})")?;
        }
        self.warnings.iter().try_for_each(|warning| write!(f, "\n  warning: {warning}"))
    }
}
