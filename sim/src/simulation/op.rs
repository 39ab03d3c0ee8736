//! The operations of a simulated client.

use serde::{Deserialize, Serialize, Serializer};
use zablab_core::client::ReconnectTrait;
use zablab_core::recipes::RecipeCommand;
use zablab_core::types::ServerId;
use zablab_core::wire::client::Request;

/// An operation that a simulated client can perform.
#[derive(Clone, PartialEq, Eq, Debug, Hash, Serialize, Deserialize)]
pub enum ClientOp {
    /// Connects by trying the servers in order, repeatedly. A live session is resumed with its
    /// original server list; otherwise a new session starts.
    Connect {
        /// The servers to try. Must not be empty.
        servers: Vec<ServerId>,
        /// The requested session timeout in ms. Must be positive.
        timeout_ms: u32,
        /// Whether the client accepts a read-only server.
        #[serde(default, skip_serializing_if = "is_false")]
        read_only: bool,
    },
    /// Closes the connection but keeps the session. The client does not reconnect until the next
    /// `Connect`.
    Disconnect,
    /// Closes the connection, and resumes the session at a server.
    MoveTo(ServerId),
    /// Closes the session.
    Close,
    /// Runs a recipe operation, such as acquiring a lock.
    Recipe(RecipeCommand),
    /// Sends a request. Must not be one that the session sends internally.
    Request(Request),
    /// Enters a line in the client's zkCli console; see [`crate::simulation::console`].
    Cli(String),
    /// Changes how the client behaves when it reconnects.
    #[serde(rename = "Cli", serialize_with = "serialize_trait", skip_deserializing)]
    OnReconnect(ReconnectTrait),
}

impl ClientOp {
    /// Returns true if the client gives up its connection, and keeps its session.
    pub(crate) fn ends_connection(&self) -> bool {
        matches!(self, ClientOp::Disconnect | ClientOp::MoveTo(_))
    }
}

/// A trace has the operation as a console line, on which stored hashes depend.
fn serialize_trait<S: Serializer>(added: &ReconnectTrait, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_str(&format!("on-reconnect\n{}", added.name()))
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_false(flag: &bool) -> bool {
    !flag
}
