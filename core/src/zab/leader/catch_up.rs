//! A learner that lacks much gets its history in parts, each when the one before it has left.
//!
//! Until it is near the end nothing new is sent to it: what is proposed meanwhile it gets in its
//! turn, from the window or from the log. So neither side holds more than a few parts, and the
//! connection's queue never overflows, however long the history is or however slow the learner.
//! Unlike Java, which queues all that is new behind a DIFF or SNAP.

use super::bring_up::committed_records;
use super::learners::{Awaits, CatchUp, Learners, Progress, Target};
use crate::process::Effect;
use crate::server::Turn;
use crate::storage::{LogPart, LogWanted};
use crate::trace::Refusal;
use crate::txn::LogRecord;
use crate::types::{ConnId, Zxid};
use crate::zab::packet;

impl Learners {
    /// The learner has been sent the header of a DIFF; its last transaction is the first of `part`.
    pub(super) fn begin_parts(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        part: &LogPart,
        before: u64,
    ) {
        let last = part.records.first().map_or(Zxid::ZERO, LogRecord::zxid);
        let catch_up = CatchUp { last, place: None, sent: before, awaits: Awaits::Log };
        self.set_catch_up(conn, catch_up);
        self.send_part(turn, target, conn, Some(part));
    }

    /// A SNAP up to `last` is on its way; the rest comes behind it.
    pub(super) fn await_snapshot(&mut self, conn: ConnId, last: Zxid, before: u64) {
        let awaits = Awaits::Snapshot;
        self.set_catch_up(conn, CatchUp { last, place: None, sent: before, awaits });
    }

    /// Bytes to a learner left, up to `through` of all. One that takes something is alive, though
    /// it says nothing.
    pub(super) fn on_drained(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        through: u64,
    ) {
        let Some(handler) = self.by.get_mut(&conn) else { return };
        match handler.progress {
            Progress::CatchingUp(catch_up) => {
                handler.last_heard = turn.now.mono;
                if catch_up.awaits == Awaits::Sent && through >= catch_up.sent {
                    self.go_on(turn, target, conn, catch_up);
                }
            }
            Progress::Synchronizing => handler.last_heard = turn.now.mono,
            Progress::Connected
            | Progress::Doubted { .. }
            | Progress::Informed
            | Progress::Promised { .. }
            | Progress::Reading { .. }
            | Progress::Ready => {}
        }
    }

    /// A part of a SNAP's body left, or with `whole` the rest of it.
    pub(super) fn on_snapshot_sent(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        whole: bool,
    ) {
        let Some(handler) = self.by.get_mut(&conn) else { return };
        handler.last_heard = turn.now.mono;
        if let Progress::CatchingUp(catch_up) = handler.progress
            && catch_up.awaits == Awaits::Snapshot
            && whole
        {
            self.go_on(turn, target, conn, catch_up);
        }
    }

    /// The next part. If the window has it, it is the last one, and everything new follows.
    fn go_on(&mut self, turn: &mut Turn, target: &Target, conn: ConnId, catch_up: CatchUp) {
        let CatchUp { last, place, .. } = catch_up;
        // The first transaction of an epoch does not say what is before it.
        let is_next = |first: Zxid| first.epoch() == last.epoch() && first.follows(last);
        let reaches_back = |first: &LogRecord| first.zxid() <= last || is_next(first.zxid());
        if last >= turn.store.database().last_zxid
            || turn.store.history().applied().front().is_some_and(reaches_back)
        {
            let records = committed_records(turn, target);
            let next = records.partition_point(|record| record.zxid() <= last);
            return self.send_rest(turn, target, conn, &records[next..]);
        }
        self.set_catch_up(conn, CatchUp { awaits: Awaits::Log, ..catch_up });
        let len = turn.config.history_part;
        let wanted = LogWanted { from: last, place, len, limit: None };
        turn.push(Effect::ReadLog { conn, wanted });
    }

    /// Sends what is committed of a part of the log, which begins with what the learner has.
    pub(super) fn send_part(
        &mut self,
        turn: &mut Turn,
        target: &Target,
        conn: ConnId,
        part: Option<&LogPart>,
    ) {
        let Some(handler) = self.by.get(&conn) else { return };
        let Progress::CatchingUp(mut catch_up) = handler.progress else { return };
        let new = part.map(|part| &part.records[1..]).unwrap_or_default();
        let new = &new[..new.partition_point(|record| record.zxid() <= target.committed)];
        let (Some(last), Some(part)) = (new.last(), part) else {
            // The log has lost what comes next: a snapshot has replaced it, or somebody removed it.
            // The learner calls again, and gets the whole tree.
            return self.refuse(turn, conn, Refusal::TooSlow);
        };
        for record in new {
            for packet in [packet::proposal(record), packet::commit(record.zxid())] {
                catch_up.sent += handler.send(turn, conn, &packet);
            }
        }
        catch_up.last = last.zxid();
        let is_whole = new.len() + 1 == part.records.len();
        catch_up.place = is_whole.then_some(part.last);
        catch_up.awaits = Awaits::Sent;
        self.set_catch_up(conn, catch_up);
    }

    fn set_catch_up(&mut self, conn: ConnId, catch_up: CatchUp) {
        if let Some(handler) = self.by.get_mut(&conn) {
            handler.progress = Progress::CatchingUp(catch_up);
        }
    }
}
