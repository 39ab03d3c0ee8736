//! The clients whose sessions are compared.

use std::fmt;
use std::time::Duration;

use super::SERVERS;

/// A client that owns an ephemeral znode. Its name, such as `s1`, is the initial of its timeout and
/// its home server. When its session has ended, a later step may open another one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Owner {
    timeout: Timeout,
    /// The server to which the client is connected when a fault begins.
    pub(super) home: u16,
}

/// The session timeouts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Timeout {
    Short,
    Medium,
    Long,
}

impl Owner {
    /// Returns a client for each timeout and server.
    pub(super) fn all() -> Vec<Owner> {
        let timeouts = [Timeout::Short, Timeout::Medium, Timeout::Long];
        timeouts
            .into_iter()
            .flat_map(|timeout| SERVERS.map(|home| Owner { timeout, home }))
            .collect()
    }

    /// Returns the session timeout.
    pub fn timeout(self) -> Duration {
        Duration::from_secs(match self.timeout {
            Timeout::Short => 4,
            Timeout::Medium => 10,
            Timeout::Long => 30,
        })
    }

    /// Returns a number that no other client has, not even a writer.
    pub fn number(self) -> u32 {
        100 + 10 * self.timeout as u32 + u32::from(self.home)
    }

    /// Returns the path of the client's ephemeral znode.
    pub(super) fn path(self) -> String {
        format!("/{self}")
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let initial = match self.timeout {
            Timeout::Short => 's',
            Timeout::Medium => 'm',
            Timeout::Long => 'l',
        };
        write!(f, "{initial}{}", self.home)
    }
}
