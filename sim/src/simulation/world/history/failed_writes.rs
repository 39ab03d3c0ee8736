//! Remembers the writes that a fault has interrupted, and what became of them.

use zablab_core::client::CallId;
use zablab_core::limits::JUTE_MAX_BUFFER;
use zablab_core::types::{MonoTime, Xid};
use zablab_core::wire::client::{ErrorCode, Request, encode_request};

use crate::simulation::client::Call;
use crate::simulation::ids::ClientId;

/// A long pipeline fails as a whole, and only its first writes can become the ending.
const PER_FAILURE_MAX: usize = 32;
/// Beyond this many writes, the oldest is forgotten.
const KEPT_MAX: usize = 8 * PER_FAILURE_MAX;

#[derive(Clone, Debug)]
pub(crate) struct FailedWrite {
    pub(crate) client: ClientId,
    pub(crate) call: CallId,
    pub(crate) request: Request,
    pub(crate) error: i32,
    pub(crate) failed_at: MonoTime,
    /// True if a server closes the connection instead of reading so large a request.
    pub(crate) is_oversized: bool,
    /// `None` while the outcome is unknown.
    pub(crate) is_applied: Option<bool>,
    /// True if its client has been killed, after which the write is no longer followed.
    pub(crate) is_orphaned: bool,
    /// When the write took effect, if that was after the error.
    pub(crate) applied_at: Option<MonoTime>,
    /// The result code of the client's next identical request that the ensemble has answered.
    pub(crate) retry: Option<i32>,
    pub(crate) retried_at: Option<MonoTime>,
    /// True if the client has written to the same path since.
    is_superseded: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct FailedWrites {
    pub(crate) all: Vec<FailedWrite>,
    /// The outcomes that became certain while the client was still waiting.
    early_outcomes: Vec<(CallId, bool)>,
}

impl FailedWrites {
    pub(crate) fn on_settled(&mut self, call: CallId, is_applied: bool, now: MonoTime) {
        match self.all.iter_mut().find(|write| write.call == call) {
            Some(write) => {
                write.is_applied = Some(is_applied);
                write.applied_at = is_applied.then_some(now);
            }
            None => self.early_outcomes.push((call, is_applied)),
        }
    }

    pub(crate) fn on_returned(&mut self, client: ClientId, call: &Call, code: i32, now: MonoTime) {
        let is_applied = match ErrorCode::from_wire(code) {
            Some(ErrorCode::ConnectionLoss) => {
                self.early_outcomes.iter().find(|(id, _)| *id == call.id).map(|(_, it)| *it)
            }
            Some(ErrorCode::SessionExpired | ErrorCode::NotReadOnly) => Some(false),
            _ => return self.on_answered(client, call, code, now),
        };
        let together = self.all.iter().filter(|it| it.client == client && it.failed_at == now);
        if together.count() == PER_FAILURE_MAX {
            return;
        }
        if self.all.len() == KEPT_MAX {
            self.all.remove(0);
        }
        self.all.push(FailedWrite {
            client,
            call: call.id,
            request: call.request.clone(),
            error: code,
            failed_at: now,
            is_oversized: is_oversized(&call.request),
            is_applied,
            is_orphaned: false,
            applied_at: None,
            retry: None,
            retried_at: None,
            is_superseded: false,
        });
    }

    pub(crate) fn on_killed(&mut self, client: ClientId) {
        for write in self.all.iter_mut().filter(|it| it.client == client) {
            write.is_orphaned = true;
        }
    }

    fn on_answered(&mut self, client: ClientId, call: &Call, code: i32, now: MonoTime) {
        for write in &mut self.all {
            // After another write to the path, an identical request is not a retry.
            if write.client != client || write.is_superseded {
                continue;
            }
            if write.request == call.request && call.called >= write.failed_at {
                write.retry.get_or_insert(code);
                write.retried_at.get_or_insert(now);
            }
            write.is_superseded = code == 0 && write.request.path() == call.request.path();
        }
    }
}

fn is_oversized(request: &Request) -> bool {
    // The limit does not include the frame's length field.
    encode_request(Xid::default(), request).len() > JUTE_MAX_BUFFER + size_of::<u32>()
}
