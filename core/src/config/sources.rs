//! What a driver has found for the start of a server, and what it is told if that will not do.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use core::net::IpAddr;

use super::{ConfigError, Dynamic};

/// Everything that a configuration is made from.
#[derive(Clone, Debug, Default)]
pub struct Sources<'a> {
    /// The text of `zoo.cfg`.
    pub zoo_cfg: &'a str,
    /// That of the `myid` in its `dataDir`, if the file exists.
    pub myid: Option<&'a str>,
    /// What the dynamic files say, if there are any.
    pub dynamic: Option<Dynamic>,
    /// In the order in which Java would get them: of two with one name the later one counts.
    pub options: &'a [JavaOption],
    /// The addresses of the hosts in [`ConfigError::TwoClientAddresses`], which may be one host.
    pub addresses: Vec<(String, IpAddr)>,
}

/// One `-Dname=value` that ZooKeeper's scripts would give to Java.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct JavaOption {
    /// Without `-D`.
    pub name: String,
    /// `None` if only running a script would tell it, or whether the option is given at all.
    /// A final line feed marks an option that is in a script, but that a shell would not pass.
    pub value: Option<String>,
}

/// Why a configuration is refused, with the warnings up to there: one of them is often the cause.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Refusal {
    /// The first thing that is wrong.
    pub error: Box<ConfigError>,
    /// One sentence each.
    pub warnings: Vec<String>,
}

impl From<ConfigError> for Refusal {
    fn from(error: ConfigError) -> Refusal {
        Refusal { error: Box::new(error), warnings: Vec::new() }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.error)?;
        if let Some(slip) = self.error.slip() {
            write!(f, " ({slip})")?;
        }
        self.warnings.iter().try_for_each(|warning| write!(f, "\n  warning: {warning}"))
    }
}
