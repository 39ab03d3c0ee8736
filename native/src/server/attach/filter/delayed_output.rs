//! The output of a connection that delays hold back.
//!
//! Each delay holds one message and all after it, so the end of one delay releases only the
//! messages before the next one's.

use zablab_core::types::Xid;
use zablab_core::wire::message::Message;

use super::{SendVerdict, is_reply_to};

/// The delays of one connection, and their messages.
#[derive(Debug, Default)]
pub(super) struct DelayedOutput {
    delays: Vec<Delay>,
    /// The core's backpressure limits their size.
    messages: Vec<Message>,
}

#[derive(Debug)]
struct Delay {
    rule: usize,
    /// The xid of the first message to hold.
    xid: Xid,
    /// The index of that message, once the core has sent it.
    first: Option<usize>,
}

impl DelayedOutput {
    /// Holds the next message with this xid, and all after it, on behalf of a rule.
    pub(super) fn add_delay(&mut self, rule: usize, xid: Xid) {
        self.delays.push(Delay { rule, xid, first: None });
    }

    /// Ends the delay of a rule.
    pub(super) fn end_delay(&mut self, rule: usize) {
        self.delays.retain(|delay| delay.rule != rule);
    }

    /// Keeps a message if a delay begins with it, or if it would pass a delayed one.
    pub(super) fn intercept(&mut self, message: &Message) -> SendVerdict {
        let mut is_first = false;
        for delay in &mut self.delays {
            if delay.first.is_none() && is_reply_to(message, delay.xid) {
                delay.first = Some(self.messages.len());
                is_first = true;
            }
        }

        if !is_first && self.messages.is_empty() {
            return SendVerdict::Send;
        }
        self.messages.push(message.clone());
        SendVerdict::Delay { is_first }
    }

    /// Removes and returns the messages that no delay holds any longer.
    pub(super) fn release(&mut self) -> Vec<Message> {
        let held_from = self.delays.iter().filter_map(|delay| delay.first).min();
        let count = held_from.unwrap_or(self.messages.len());
        for first in self.delays.iter_mut().filter_map(|delay| delay.first.as_mut()) {
            *first -= count;
        }
        self.messages.drain(..count).collect()
    }
}
