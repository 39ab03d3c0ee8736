//! Encodes a failed listener in the released [`Input`](crate::process::Input), which cannot gain a
//! variant for it.

use crate::types::ConnId;

impl ConnId {
    /// Stands for the listening socket of the quorum port. A driver that cannot open that port
    /// reports this id in an [`Input::ConnDown`](crate::process::Input::ConnDown). No connection
    /// has it, because outgoing ones are numbered from 1.
    pub const QUORUM_LISTENER: ConnId = ConnId::outgoing(0);
}
