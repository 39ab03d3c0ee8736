//! The rules that wait until a connection withholds or delays a message.

use std::collections::BTreeMap;

use tokio::sync::oneshot;

use super::log::Link;
use crate::server::attach::filter::DelayedMessage;

/// What a rule waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Awaited {
    WithheldReply,
    Delayed(DelayedMessage),
}

/// The waiting rules by index. Dropping a sender wakes its rule.
#[derive(Debug, Default)]
pub(crate) struct AwaitedMessages(BTreeMap<usize, (Link, Awaited, oneshot::Sender<()>)>);

impl AwaitedMessages {
    /// Returns a receiver that completes when the rule's wait is over.
    pub(super) fn add(&mut self, rule: usize, link: Link, what: Awaited) -> oneshot::Receiver<()> {
        let (sender, receiver) = oneshot::channel();
        self.0.insert(rule, (link, what, sender));
        receiver
    }

    /// Ends the wait of one rule.
    pub(crate) fn wake(&mut self, rule: usize) {
        self.0.remove(&rule);
    }

    /// Handles the report that a connection has withheld a reply.
    pub(crate) fn on_withheld(&mut self, link: Link) {
        self.0.retain(|_, (at, what, _)| (*at, *what) != (link, Awaited::WithheldReply));
    }

    /// Handles the report that a delay has begun on a connection. The report does not say which,
    /// but an awaited reply is about to be sent, whereas a notification may never be.
    pub(crate) fn on_stalled(&mut self, link: Link) {
        let reply = (link, Awaited::Delayed(DelayedMessage::Reply));
        let notification = (link, Awaited::Delayed(DelayedMessage::Notification));
        let oldest = self.0.iter().find(|(_, (at, what, _))| (*at, *what) == reply);
        match oldest.map(|(rule, _)| *rule) {
            Some(rule) => self.wake(rule),
            None => self.0.retain(|_, (at, what, _)| (*at, *what) != notification),
        }
    }
}
