//! Codes for the reasons that the lab explains, and their English messages.
//!
//! An event has only the message, which is for the log. Code that depends on its meaning gets the
//! code from the source of the message: the `Endpoint` for a refusal or a halt, and the
//! `RecoverySummary` for a damaged file.
//!
//! A message can be reworded here, as long as its values keep their order.

use alloc::string::{String, ToString};
use core::fmt::Display;

/// Defines [`Reason`] from each code and its message. `{}` stands for a value.
macro_rules! reasons {
    ($($code:ident = $template:literal,)*) => {
        /// Why a server refused a client, halted, or repaired its storage.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
        #[non_exhaustive]
        pub enum Reason {
            $(#[doc = concat!("`", $template, "`")] $code,)*
        }

        impl Reason {
            /// Every reason.
            pub const ALL: &[Reason] = &[$(Reason::$code),*];

            /// Returns the name of the code, such as `NoLeader`.
            pub fn name(self) -> &'static str {
                match self { $(Reason::$code => stringify!($code),)* }
            }

            pub(crate) fn template(self) -> &'static str {
                match self { $(Reason::$code => $template,)* }
            }
        }
    };
}

reasons! {
    // Refused clients.
    NotServing = "not serving",
    TooManyConnections = "too many connections from this address",
    MalformedConnect = "malformed connect request",
    ReadOnly = "the server is read-only and the client does not allow that mode",
    ClientAhead = "the client has seen a later zxid",
    SessionEnded = "the session has expired or was closed",
    NoLeader = "cannot validate the session without a leader",
    RequestTooLarge = "invalid frame length {}: the maximum is {} (see jute.maxbuffer)",
    // Halts and their causes.
    CounterExhausted = "the zxid counter of this epoch is exhausted",
    WriteFailed = "disk write {} failed and cannot be retried: {}",
    PaxosWriteFailed = "write {} failed: {}",
    DiskFull = "no space left on the disk",
    SyncFailed = "the sync failed",
    OutOfOrder = "cannot append transaction {}: its zxid does not come after {}",
    // A failed login, whose message quotes the client.
    LoginFailed = "{} from {} failed: {}",
    // Recovery.
    EmptyDisk = "no data found; starting with an empty database",
    DigestMismatch = "the tree digest at {} does not match the digest in the log",
    SnapshotSkipped = "{} is damaged and was skipped: {}",
    TornRecord = "{} ends with an incomplete record ({}); truncated at byte {}",
}

impl Reason {
    /// Returns the message with these values.
    pub fn message(self, values: &[&dyn Display]) -> String {
        let mut parts = self.template().split("{}");
        let first = parts.next().unwrap_or_default().to_string();
        parts.zip(values).fold(first, |text, (part, value)| text + &value.to_string() + part)
    }
}
