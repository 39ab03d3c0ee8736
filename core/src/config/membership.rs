//! One server's view of the ensemble membership.

use alloc::string::String;

use super::{Ensemble, HostPort, ServerEntry};
use crate::quorum::Quorums;
use crate::types::ServerId;

/// The ensemble membership, loaded at startup and updated by reconfiguration.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Membership {
    /// This server's id, or 0 when standalone.
    pub me: ServerId,
    /// The active configuration, or `None` when standalone. A server that is not listed in it
    /// follows the leader without voting.
    pub ensemble: Option<Ensemble>,
    /// The last proposed configuration, if it is newer than the active one
    /// (`zoo.cfg.dynamic.next`).
    pub next: Option<Ensemble>,
    /// This server's own entry, even if the ensemble no longer lists it. `None` when standalone.
    pub own: Option<ServerEntry>,
    /// The address of the client port.
    pub client_addr: HostPort,
    /// The path of `zoo.cfg`, which is also the prefix of the dynamic file paths.
    pub file: String,
}

impl Membership {
    /// Returns the joint quorums of the active and proposed configurations. Empty when standalone.
    pub fn quorums(&self) -> Quorums {
        let Some(current) = &self.ensemble else { return Quorums::default() };
        match &self.next {
            Some(next) => current.quorums().with_next(next.quorums()),
            None => current.quorums(),
        }
    }
}
