//! Reports session activity from a learner to the leader, which is responsible for expiry.

use alloc::vec::Vec;

use super::Link;
use crate::server::Turn;
use crate::server::handover::{Signs, Untold};
use crate::types::{Mono, SessionId, Zxid};
use crate::wire::quorum::PingData;
use crate::zab::packet;

/// The session touches that a learner has sent, or has yet to send, to the leader.
#[derive(Clone, Debug, Hash)]
pub(super) struct SignsOfLife {
    /// Touches not yet sent to the leader.
    new: Signs,
    /// Touches sent since `sent_since`; `sent_before` holds those of the previous interval. Both
    /// may be lost if the connection fails.
    told: Signs,
    told_since: Mono,
    told_before: Signs,
}

impl SignsOfLife {
    /// Creates the tracker with the touches that the previous leader may have missed.
    pub(super) fn begin(turn: &mut Turn) -> SignsOfLife {
        let untold = core::mem::take(&mut turn.handover.untold);
        SignsOfLife {
            new: untold.still_at(turn.now.mono, turn.config.tick_time_ms),
            told: Signs::new(),
            told_since: turn.now.mono,
            told_before: Signs::new(),
        }
    }

    /// Saves the touches that may have been lost with the connection, to send them to the next
    /// leader.
    pub(super) fn leave_untold(&mut self, turn: &mut Turn) {
        if turn.policy.tells_signs_of_life_at_once {
            let mut signs = core::mem::take(&mut self.told_before);
            for (session, timeout_ms) in self.told.iter().chain(self.new.iter()) {
                signs.insert(*session, *timeout_ms);
            }
            turn.handover.untold = Untold { since: self.told_since, signs };
        }
    }

    /// Records a session touch. It is sent immediately, or with the next ping if the session was
    /// reported recently. This guarantees a client its full timeout after the last reply, even if
    /// this server crashes right after replying.
    pub(super) fn add(
        &mut self,
        turn: &mut Turn,
        leader: Link,
        session: SessionId,
        timeout_ms: i32,
    ) {
        if turn.now.mono >= self.told_since.plus_ms(turn.config.sign_lag_ms()) {
            self.told_before = core::mem::take(&mut self.told);
            self.told_since = turn.now.mono;
        }
        let is_news = self.told.insert(session, timeout_ms).is_none();
        if is_news && turn.policy.tells_signs_of_life_at_once {
            let touched = Vec::from([(session, timeout_ms)]);
            leader.send(turn, &packet::pong(Zxid::ZERO, PingData { touched }));
        } else {
            self.new.insert(session, timeout_ms);
        }
    }

    /// Sends the pending touches without waiting for a ping.
    pub(super) fn tell_new(&mut self, turn: &mut Turn, leader: Link) {
        if !self.new.is_empty() {
            leader.send(turn, &packet::pong(Zxid::ZERO, self.take_new()));
        }
    }

    /// Takes the pending touches for a ping reply.
    pub(super) fn take_new(&mut self) -> PingData {
        let new = core::mem::take(&mut self.new);
        PingData { touched: new.iter().map(|(session, ms)| (*session, *ms)).collect() }
    }
}
