//! Client request processing, from the incoming frame to the reply.
//!
//! [`clients`] orders each connection's requests and [`read`] answers reads from the tree. On the
//! leader, [`pipeline`], [`prep`] and [`reconfig`] turn writes into transactions. [`acl`] handles
//! authorization, [`sasl`] authentication, and [`sessions`] session expiry.

pub mod acl;
#[cfg(feature = "audit")]
pub mod audit;
pub mod clients;
pub mod distinguished_name;
pub mod passwords;
pub mod pipeline;
pub mod prep;
pub mod read;
pub mod reaper;
pub mod reconfig;
pub mod sasl;
pub mod session_passwords;
pub mod sessions;
pub mod syncs;

use alloc::vec::Vec;
use bytes::Bytes;

use crate::txn::Id;
use crate::types::{Path, ServerId, SessionId, Xid};
use crate::wire::client::{self, OpCode};
use crate::wire::message::Message;
use crate::wire::quorum::{PacketKind, QuorumPacket, RequestData};

/// A request for the leader, with its body still encoded as the client sent it.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Request {
    /// The session that issued the request.
    pub session: SessionId,
    /// The client's xid for the request.
    pub cxid: Xid,
    /// The operation code.
    pub op: OpCode,
    /// The encoded request body.
    pub body: Bytes,
    /// The identities of the client's connection.
    pub auth: Vec<Id>,
    /// The source of the request.
    pub origin: Origin,
}

/// The source of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum Origin {
    /// A client connected to the given server.
    ClientOf(ServerId),
    /// The leader, closing an expired session.
    Expiry,
    /// The leader, deleting an expired container or TTL znode.
    Reaper,
}

impl Request {
    /// Creates the request that closes an expired session.
    pub(crate) fn expire_session(session: SessionId) -> Request {
        Request {
            session,
            cxid: Xid(0),
            op: OpCode::CloseSession,
            body: Bytes::new(),
            auth: Vec::new(),
            origin: Origin::Expiry,
        }
    }

    /// Creates the request that deletes an expired container or TTL znode.
    pub(crate) fn delete_container(path: Path) -> Request {
        Request {
            session: SessionId(0),
            cxid: Xid(0),
            op: OpCode::DeleteContainer,
            body: client::Request::DeleteContainer { path }.encode(),
            auth: Vec::new(),
            origin: Origin::Reaper,
        }
    }

    /// Decodes a REQUEST packet from learner `sid`, or returns `None` if it is malformed. An
    /// unknown operation becomes [`OpCode::Error`], which fails with `Unimplemented`.
    pub(crate) fn from_packet(packet: &QuorumPacket, sid: ServerId) -> Option<Request> {
        let data = packet.require_data().and_then(RequestData::decode).ok()?;
        Some(Request {
            session: data.session,
            cxid: data.cxid,
            op: OpCode::from_wire(data.op).unwrap_or(OpCode::Error),
            body: data.body,
            auth: packet.auth.clone().unwrap_or_default(),
            origin: Origin::ClientOf(sid),
        })
    }

    /// Encodes the request as a REQUEST packet for the leader.
    pub fn to_packet(&self) -> QuorumPacket {
        QuorumPacket {
            kind: PacketKind::Request,
            zxid: QuorumPacket::NO_ZXID,
            data: Some(self.to_data().encode()),
            auth: Some(self.auth.clone()),
        }
    }

    /// Returns the encoding of [`Request::to_packet`], without building the packet.
    pub(crate) fn to_message(&self) -> Message {
        self.to_data().to_message(&self.auth)
    }

    fn to_data(&self) -> RequestData {
        let Request { session, cxid, op, .. } = *self;
        RequestData { session, cxid, op: op.to_wire(), body: self.body.clone() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::ZERO_COPY_BYTES_MIN;

    #[test]
    fn forwarded_message_equals_encoded_packet() {
        let ip = Id { scheme: "ip".into(), id: "10.0.0.1".into() };
        for len in [0, 5, ZERO_COPY_BYTES_MIN - 1, ZERO_COPY_BYTES_MIN] {
            for auth in [vec![], vec![ip.clone(), ip.clone()]] {
                let body = Bytes::from(vec![7; len]);
                let request = Request { body, auth, ..Request::expire_session(SessionId(9)) };
                assert_eq!(request.to_message().into_bytes(), request.to_packet().encode());
            }
        }
    }
}
