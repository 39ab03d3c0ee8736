//! The steps of a sequence, and their text in a transcript.

use std::fmt;

use zablab_core::wire::client::Request;
use zablab_harness::Fault;
use zablab_sim::ClientId;

/// An action after which the ensemble settles. The servers of one step act simultaneously.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// Applies a fault or its repair to these servers.
    Inject(Fault, Vec<u16>),
    /// Separates these servers from the others. The write reaches its server directly afterwards,
    /// so that a leader logs it without a quorum.
    Partition(Vec<u16>, Option<Write>),
    /// Ends the partition.
    Heal,
    /// Sends requests and waits for their replies.
    Write(Write),
}

/// The requests of a client, which first opens a session unless it has one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// The client.
    pub client: ClientId,
    /// The servers that the client tries. They are the same in all writes of one session.
    pub servers: Vec<u16>,
    /// The requests, in order.
    pub requests: Vec<Request>,
}

/// Joins server ids or names with commas.
pub(super) fn list(items: impl IntoIterator<Item: fmt::Display>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(",")
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            // The stored transcripts have this name.
            Step::Inject(Fault::Crash, ids) => write!(f, "kill {}", list(ids)),
            Step::Inject(fault, ids) => write!(f, "{fault} {}", list(ids)),
            Step::Partition(ids, None) => write!(f, "partition {}", list(ids)),
            Step::Partition(ids, Some(write)) => write!(f, "partition {} and {write}", list(ids)),
            Step::Heal => write!(f, "heal"),
            Step::Write(write) => write.fmt(f),
        }
    }
}

impl fmt::Display for Write {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.requests.len() {
            0 => write!(f, "connect to {}", list(&self.servers)),
            count => write!(f, "write {count} at {}", list(&self.servers)),
        }
    }
}
