//! Codes for the reasons that the lab explains, and their English messages.
//!
//! A [`Diagnostic`] has both. Its text is for people, and code that depends on its meaning reads
//! its [`Reason`].
//!
//! A message can be reworded here, as long as its values keep their order.

use alloc::string::{String, ToString};
use core::fmt::{self, Display};

/// Defines [`Reason`] from each code and its message. `{}` stands for a value.
macro_rules! reasons {
    ($($code:ident = $template:literal,)*) => {
        /// Why a server refused a client, halted, or repaired its storage.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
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

            /// Returns the message, in which `{}` stands for a value.
            pub fn template(self) -> &'static str {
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
    NoContact = "cannot confirm the session without recent contact with a quorum",
    RequestTooLarge = "invalid frame length {}: the maximum is {} (see jute.maxbuffer)",
    // Halts and their causes.
    CounterExhausted = "the zxid counter of this epoch is exhausted",
    WriteFailed = "disk write {} failed and cannot be retried: {}",
    PaxosWriteFailed = "write {} failed: {}",
    DiskFull = "no space left on the disk",
    SyncFailed = "the sync failed",
    OutOfOrder = "cannot append transaction {}: its zxid does not come after {}",
    Diverged = "{}. It has stopped, and its snapshots and logs are unchanged. To keep this server's \
        history: stop the other servers, move their version-2 directories away, remove the file \
        version-2/diverged from this server's dataDir, and start this server first. To keep the \
        leader's history: move this server's version-2 directories away, and start it again",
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
    pub fn message(self, values: &[&dyn Display]) -> Diagnostic {
        let mut parts = self.template().split("{}");
        let first = parts.next().unwrap_or_default().to_string();
        let text =
            parts.zip(values).fold(first, |text, (part, value)| text + &value.to_string() + part);
        Diagnostic { reason: Some(self), text }
    }

    /// Returns the message that `subject` has failed with `cause`. It takes the code of the cause,
    /// if that has one.
    pub fn caused_by(self, subject: &dyn Display, cause: &Diagnostic) -> Diagnostic {
        let Diagnostic { reason, text } = self.message(&[subject, cause]);
        Diagnostic { reason: cause.reason.or(reason), text }
    }
}

/// An English message, with its code if it has one. It is displayed and serialized as its text.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(transparent))]
pub struct Diagnostic {
    /// The code of the message.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub reason: Option<Reason>,
    /// The message.
    pub text: String,
}

impl From<String> for Diagnostic {
    fn from(text: String) -> Diagnostic {
        Diagnostic { reason: None, text }
    }
}

impl From<&str> for Diagnostic {
    fn from(text: &str) -> Diagnostic {
        Diagnostic::from(text.to_string())
    }
}

impl Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}
