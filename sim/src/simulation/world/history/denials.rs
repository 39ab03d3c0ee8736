//! Remembers the requests that a server has denied, until their clients get what they wanted.

use zablab_core::types::MonoTime;
use zablab_core::wire::client::{ErrorCode, OpCode, Request};

use crate::simulation::ids::ClientId;

const KEPT_MAX: usize = 32;

#[derive(Clone, Debug)]
pub(crate) struct Denial {
    pub(crate) client: ClientId,
    pub(crate) request: Request,
    pub(crate) error: ErrorCode,
    pub(crate) at: MonoTime,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Denials {
    /// Oldest first.
    pub(crate) all: Vec<Denial>,
}

impl Denials {
    pub(crate) fn on_returned(
        &mut self,
        client: ClientId,
        request: &Request,
        code: i32,
        now: MonoTime,
    ) {
        let Some(error) = ErrorCode::from_wire(code) else { return };
        self.all.retain(|it| it.client != client || !it.is_superseded_by(request, error));
        if is_denial(request.op(), error) && self.all.len() < KEPT_MAX {
            self.all.push(Denial { client, request: request.clone(), error, at: now });
        }
    }

    /// A recipe uses new znode names in each attempt, so its success counts for all of them.
    pub(crate) fn on_acquired(&mut self, client: ClientId, path: &str) {
        let is_child = |it: &str| it.rsplit_once('/').is_some_and(|(parent, _)| parent == path);
        self.all
            .retain(|it| it.client != client || !it.request.path().is_some_and(|it| is_child(it)));
    }
}

impl Denial {
    fn is_superseded_by(&self, request: &Request, result: ErrorCode) -> bool {
        let is_retry = self.request.op() == request.op() && self.request.path() == request.path();
        let has_new_session = self.error == ErrorCode::AuthFailed && result == ErrorCode::Ok;
        is_retry || has_new_session
    }
}

/// An error that only reports the state of the data, such as NONODE, is an ordinary answer.
fn is_denial(op: OpCode, error: ErrorCode) -> bool {
    match error {
        ErrorCode::NoAuth
        | ErrorCode::QuotaExceeded
        | ErrorCode::ReconfigDisabled
        | ErrorCode::ReconfigInProgress
        | ErrorCode::NewConfigNoQuorum => true,
        // The client's later requests fail with the same code, but never reach a server.
        ErrorCode::AuthFailed => op == OpCode::Auth,
        ErrorCode::BadArguments => op == OpCode::Reconfig,
        _ => false,
    }
}
