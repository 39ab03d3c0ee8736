//! Tracks session timeouts and owners. The leader tracks global sessions, and each server tracks
//! its own local sessions.
//!
//! Only the leader expires global sessions. Expiry times are rounded up to buckets of one tick so
//! that sessions expire in batches. Source: ZooKeeper's `SessionTrackerImpl` and `ExpiryQueue`.

use alloc::vec::Vec;

use crate::sorted::SortedMap;
use crate::tree::PageMap;
use crate::types::{ConnId, MonoTime, ServerId, SessionId};
use crate::wire::client::ErrorCode;
use crate::wire::quorum::RevalidateRequest;

/// Tracks the expiry time and owning server of each session.
#[derive(Clone, Debug, Hash)]
pub struct SessionTracker {
    tick_ms: u64,
    /// Extra time added to each timeout, in milliseconds, to allow for delayed session touches.
    grace_ms: u64,
    /// The time that has not counted toward timeouts, in milliseconds.
    excluded_ms: u64,
    sessions: PageMap<SessionId, TrackedSession>,
    /// Sessions grouped by expiry time, in milliseconds since startup without `excluded_ms`.
    buckets: SortedMap<u64, PageMap<SessionId, ()>>,
}

#[derive(Clone, Debug, Hash)]
struct TrackedSession {
    timeout_ms: i32,
    bucket: u64,
    owner: Option<SessionOwner>,
    /// Whether a closeSession is pending, in which case further requests are rejected.
    closing: bool,
}

/// The server that a session's client is connected to.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) struct SessionOwner {
    pub(crate) server: ServerId,
    /// That server's connection to the leader, if it is a learner. ZooKeeper's owner is likewise a
    /// `LearnerHandler`, so a request that was delayed on a learner's earlier connection cannot
    /// follow the client's newer requests.
    pub(crate) via: Option<ConnId>,
}

impl SessionTracker {
    /// Creates a tracker in which every known session gets its full timeout, so that an election
    /// does not cause sessions to expire.
    pub(crate) fn new(
        tick_ms: u32,
        known: impl Iterator<Item = (SessionId, i32)>,
        now: MonoTime,
    ) -> SessionTracker {
        SessionTracker::with_grace_period(tick_ms, 0, known, now)
    }

    /// Creates a tracker for session touches that other servers report up to `grace_ms` late.
    pub(crate) fn with_grace_period(
        tick_ms: u32,
        grace_ms: u64,
        known: impl Iterator<Item = (SessionId, i32)>,
        now: MonoTime,
    ) -> SessionTracker {
        let mut tracker = SessionTracker {
            tick_ms: u64::from(tick_ms.max(1)),
            grace_ms,
            excluded_ms: 0,
            sessions: PageMap::new(),
            buckets: SortedMap::new(),
        };
        for (session, timeout_ms) in known {
            tracker.add(session, timeout_ms, now);
        }
        tracker
    }

    /// Starts tracking a new session.
    pub(crate) fn add(&mut self, session: SessionId, timeout_ms: i32, now: MonoTime) {
        self.remove(session);
        let bucket = self.expiry_bucket(timeout_ms, now);
        let tracked = TrackedSession { timeout_ms, bucket, owner: None, closing: false };
        self.sessions.insert(session, tracked);
        self.buckets.entry(bucket).or_default().insert(session, ());
    }

    /// Extends a session's expiry time and sets its timeout to `timeout_ms`.
    pub(crate) fn touch(&mut self, session: SessionId, timeout_ms: i32, now: MonoTime) {
        let bucket = self.expiry_bucket(timeout_ms, now);
        let Some(tracked) = self.sessions.get_mut(&session) else { return };
        if tracked.closing {
            return;
        }

        tracked.timeout_ms = timeout_ms;
        let old = tracked.bucket;
        if old == bucket {
            return;
        }

        tracked.bucket = bucket;
        self.remove_from_bucket(session, old);
        self.buckets.entry(bucket).or_default().insert(session, ());
    }

    /// Extends a session's expiry time using its current timeout.
    pub(crate) fn refresh(&mut self, session: SessionId, now: MonoTime) {
        if let Some(timeout_ms) = self.sessions.get(&session).map(|tracked| tracked.timeout_ms) {
            self.touch(session, timeout_ms, now);
        }
    }

    /// Stops tracking a session.
    pub(crate) fn remove(&mut self, session: SessionId) {
        if let Some(tracked) = self.sessions.remove(&session) {
            self.remove_from_bucket(session, tracked.bucket);
        }
    }

    /// Removes all sessions.
    pub(crate) fn clear(&mut self) {
        self.sessions.clear();
        self.buckets.clear();
    }

    /// Returns whether the session is tracked, even if it is closing.
    pub(crate) fn contains(&self, session: SessionId) -> bool {
        self.sessions.contains_key(&session)
    }

    /// Returns the number of tracked sessions.
    pub(crate) fn count(&self) -> usize {
        self.sessions.len()
    }

    /// Returns whether the session is tracked and not closing.
    pub(crate) fn is_alive(&self, session: SessionId) -> bool {
        self.sessions.get(&session).is_some_and(|tracked| !tracked.closing)
    }

    /// Touches a session whose client reconnected to `owner`. Returns whether the session is alive.
    pub(crate) fn revalidate(
        &mut self,
        request: &RevalidateRequest,
        owner: SessionOwner,
        now: MonoTime,
    ) -> bool {
        let tracked = self.sessions.get_mut(&request.session).filter(|tracked| !tracked.closing);
        let Some(tracked) = tracked else { return false };
        tracked.owner = Some(owner);
        self.touch(request.session, request.timeout_ms, now);
        true
    }

    /// Checks that the session may send requests through `owner`. The first request sets the owner.
    ///
    /// # Errors
    /// Returns `SessionExpired` if the session is not alive, or `SessionMoved` if another server
    /// owns it.
    pub(crate) fn check(
        &mut self,
        session: SessionId,
        owner: SessionOwner,
    ) -> Result<(), ErrorCode> {
        let tracked = self.sessions.get_mut(&session).filter(|tracked| !tracked.closing);
        let tracked = tracked.ok_or(ErrorCode::SessionExpired)?;
        if *tracked.owner.get_or_insert(owner) == owner {
            Ok(())
        } else {
            Err(ErrorCode::SessionMoved)
        }
    }

    /// Marks a session as closing once its closeSession has been proposed.
    pub(crate) fn set_closing(&mut self, session: SessionId) {
        if let Some(tracked) = self.sessions.get_mut(&session) {
            tracked.closing = true;
            let bucket = tracked.bucket;
            self.remove_from_bucket(session, bucket);
        }
    }

    /// Returns the earliest time at which a session may expire.
    pub(crate) fn deadline(&self) -> Option<MonoTime> {
        self.buckets.keys().next().map(|ms| MonoTime((ms + self.excluded_ms) * 1000))
    }

    /// Postpones the expiry of every session.
    pub(crate) fn postpone(&mut self, ms: u64) {
        self.excluded_ms += ms;
    }

    /// Returns the expired sessions. They remain tracked as closing until the close is committed.
    pub(crate) fn expire(&mut self, now: MonoTime) -> Vec<SessionId> {
        let mut expired = Vec::new();
        while self.deadline().is_some_and(|first| first <= now)
            && let Some((_, due)) = self.buckets.pop_first()
        {
            expired.extend(due.iter().map(|(session, ())| *session));
        }
        for session in &expired {
            if let Some(tracked) = self.sessions.get_mut(session) {
                tracked.closing = true;
            }
        }
        expired
    }

    /// Returns the session's expiry time, in milliseconds since startup.
    pub(crate) fn expires_at_ms(&self, session: SessionId) -> Option<u64> {
        let tracked = self.sessions.get(&session).filter(|tracked| !tracked.closing)?;
        Some(tracked.bucket + self.excluded_ms)
    }

    fn expiry_bucket(&self, timeout_ms: i32, now: MonoTime) -> u64 {
        let timeout_ms = u64::try_from(timeout_ms).unwrap_or(0) + self.grace_ms;
        ((now.as_ms() - self.excluded_ms + timeout_ms) / self.tick_ms + 1) * self.tick_ms
    }

    fn remove_from_bucket(&mut self, session: SessionId, bucket: u64) {
        if let Some(sessions) = self.buckets.get_mut(&bucket) {
            sessions.remove(&session);
            if sessions.is_empty() {
                self.buckets.remove(&bucket);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const S: SessionId = SessionId(7);
    const ONE: ServerId = ServerId(1);
    const TWO: ServerId = ServerId(2);

    fn owner(server: ServerId) -> SessionOwner {
        SessionOwner { server, via: None }
    }

    fn at_ms(ms: u64) -> MonoTime {
        MonoTime(ms * 1000)
    }

    #[test]
    fn a_session_expires_in_the_bucket_after_its_timeout() {
        let mut tracker = SessionTracker::new(2000, [(S, 4000)].into_iter(), at_ms(500));
        assert_eq!(tracker.deadline(), Some(at_ms(6000)));
        assert!(tracker.expire(at_ms(5999)).is_empty());
        tracker.refresh(S, at_ms(3000));
        assert!(tracker.expire(at_ms(6000)).is_empty());
        assert_eq!(tracker.expire(at_ms(8000)), [S]);
        assert!(!tracker.is_alive(S));
        assert_eq!(tracker.deadline(), None);
    }

    #[test]
    fn grace_period_delays_expiry() {
        let known = [(S, 4000)].into_iter();
        let mut tracker = SessionTracker::with_grace_period(2000, 250, known, at_ms(1900));
        assert!(tracker.expire(at_ms(6000)).is_empty());
        assert_eq!(tracker.expire(at_ms(8000)), [S]);
    }

    #[test]
    fn a_moved_session_is_refused_through_its_old_server() {
        let mut tracker = SessionTracker::new(2000, [(S, 4000)].into_iter(), at_ms(0));
        assert_eq!(tracker.check(S, owner(ONE)), Ok(()));
        let moved = RevalidateRequest { session: S, timeout_ms: 4000 };
        assert!(tracker.revalidate(&moved, owner(TWO), at_ms(0)));
        assert_eq!(tracker.check(S, owner(ONE)), Err(ErrorCode::SessionMoved));
        assert_eq!(tracker.check(S, owner(TWO)), Ok(()));
    }

    #[test]
    fn closing_session_rejects_requests() {
        let mut tracker = SessionTracker::new(2000, [(S, 4000)].into_iter(), at_ms(0));
        tracker.set_closing(S);
        assert_eq!(tracker.check(S, owner(ONE)), Err(ErrorCode::SessionExpired));
        tracker.touch(S, 4000, at_ms(1000));
        assert_eq!(tracker.deadline(), None);
    }
}
