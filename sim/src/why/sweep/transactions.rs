//! Finds the request or transaction that a step of a window belongs to.

use zablab_core::trace::Event;
use zablab_core::types::{SessionId, Xid, Zxid};
use zablab_core::wire::client::OpCode;

use crate::frames::sentence::SentenceArg;
use crate::frames::{MessageCategory, MessageFrame};
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::why::wording::Phrase;

/// What is known of a request, or of the transaction that it has become.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Transaction {
    request: Option<(SessionId, Xid)>,
    op: Option<SentenceArg>,
    zxid: Option<Zxid>,
}

impl Transaction {
    pub(super) fn of_operation(op: SentenceArg) -> Transaction {
        Transaction { op: Some(op), ..Transaction::default() }
    }

    pub(super) fn phrase(&self) -> Option<Phrase> {
        let zxid = self.zxid.map(SentenceArg::Zxid);
        Some(match (zxid, self.op.clone()) {
            (Some(zxid), Some(op)) => {
                Phrase::new("moment.transaction").with("zxid", zxid).with("op", op)
            }
            (Some(zxid), None) => Phrase::new("moment.zxid").with("zxid", zxid),
            (None, Some(op)) => Phrase::new("moment.operation").with("op", op),
            (None, None) => return None,
        })
    }
}

/// The requests and transactions of a window, so far.
#[derive(Debug, Default)]
pub(super) struct Transactions(Vec<Transaction>);

impl Transactions {
    /// Returns true if the window has nothing but its client's one request.
    pub(super) fn are_one_request(&self) -> bool {
        match &self.0[..] {
            [] => true,
            [only] => only.request.is_some() && only.op != Some(create_session()),
            _ => false,
        }
    }

    pub(super) fn observe(&mut self, events: &[TraceEvent]) {
        for event in events {
            match &event.what {
                EventKind::Core(Event::Requested { session, xid, op, path }) if xid.0 >= 0 => {
                    let path = path.as_ref().map(ToString::to_string);
                    self.add_request(*session, *xid, SentenceArg::Op { code: *op, path });
                }
                EventKind::Core(Event::Proposed { zxid, op, session, cxid }) => {
                    let op = SentenceArg::Op { code: *op, path: None };
                    self.add_request(*session, *cxid, op).zxid = Some(*zxid);
                }
                _ => {}
            }
        }
    }

    /// `events` are those of the step that has sent the message.
    pub(super) fn of_message(
        &mut self,
        message: &MessageFrame,
        events: &[TraceEvent],
    ) -> Option<Transaction> {
        match (message.family, message.kind.as_str()) {
            _ if message.acknowledges.is_some() => None,
            (MessageCategory::Broadcast, "REQUEST") => self.of_forwarded(message),
            (MessageCategory::Broadcast, "SYNC" | "REVALIDATE") => None,
            (MessageCategory::Broadcast, _) if message.paxos.is_none() => {
                Some(self.of_zxid(message.zxid?))
            }
            (MessageCategory::Client, "connectResponse") => None,
            (MessageCategory::Client, _) if message.reply => self.of_reply(events),
            _ => None,
        }
    }

    /// Returns the last transaction that a step has made durable.
    pub(super) fn of_fsync(&self, events: &[TraceEvent]) -> Option<Transaction> {
        events.iter().find_map(|event| match event.what {
            EventKind::Core(Event::Synced { last_logged, .. }) => {
                self.0.iter().find(|it| it.zxid == Some(last_logged)).cloned()
            }
            _ => None,
        })
    }

    fn of_zxid(&mut self, zxid: Zxid) -> Transaction {
        if let Some(known) = self.0.iter().find(|it| it.zxid == Some(zxid)) {
            return known.clone();
        }
        // It was proposed before the window.
        let earlier = Transaction { zxid: Some(zxid), ..Transaction::default() };
        self.0.push(earlier.clone());
        earlier
    }

    fn of_forwarded(&self, message: &MessageFrame) -> Option<Transaction> {
        let has = |name: &str, value: &str| {
            message.fields.iter().any(|field| field.name == name && field.value == value)
        };
        if has("type", "session") {
            return Some(Transaction::of_operation(create_session()));
        }
        let is_forwarded = |(session, xid): (SessionId, Xid)| {
            has("sessionId", &session.to_string()) && has("cxid", &xid.to_string())
        };
        self.0.iter().find(|it| it.request.is_some_and(is_forwarded)).cloned()
    }

    fn of_reply(&self, events: &[TraceEvent]) -> Option<Transaction> {
        events.iter().find_map(|event| match event.what {
            EventKind::Core(Event::Replied { session, xid, .. }) => {
                self.0.iter().find(|it| it.request == Some((session, xid))).cloned()
            }
            _ => None,
        })
    }

    fn add_request(&mut self, session: SessionId, xid: Xid, op: SentenceArg) -> &mut Transaction {
        let request = Some((session, xid));
        let known = self.0.iter().position(|it| it.request == request && it.zxid.is_none());
        let index = known.unwrap_or(self.0.len());
        if known.is_none() {
            self.0.push(Transaction { request, op: Some(op), zxid: None });
        }
        &mut self.0[index]
    }
}

fn create_session() -> SentenceArg {
    SentenceArg::Op { code: OpCode::CreateSession.to_wire(), path: None }
}
