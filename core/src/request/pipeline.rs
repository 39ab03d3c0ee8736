//! The leader's write pipeline, which turns requests into transactions.
//!
//! Requests are validated against `prepared`, the tree with all proposed transactions applied,
//! whether committed or not. Each request therefore sees the effects of earlier ones, and the
//! digest after each transaction is available. Source: ZooKeeper's `PrepRequestProcessor`, whose
//! `outstandingChanges` corresponds to `prepared`.

mod bugs;

use alloc::vec::Vec;

use crate::config::FeatureFlags;
use crate::injected_bugs::{Bug, Bugs};
use crate::limits::CLOSE_SESSION_PATHS_BYTES_MAX;
use crate::process::{Effect, Output};
use crate::request::prep::{PrepContext, prep};
use crate::request::reaper::Reaper;
use crate::request::reconfig::EnsembleState;
use crate::request::sessions::{SessionOwner, SessionTracker};
use crate::request::{Origin, Request};
use crate::trace::Event;
use crate::tree::{Database, QuotaViolation};
use crate::txn::{LogRecord, Txn, TxnHeader};
use crate::types::{ConnId, MonoTime, Now, Path, ServerId, SessionId, Xid, Zxid};
use crate::wire::client::{self, ErrorCode, OpCode};
use crate::wire::txn;

/// The size of the large requests after which the prepared tree drops the applied values.
const SWEEP_BYTES: usize = 4 << 20;
/// The size from which a request is large. The prepared tree itself limits the number of values.
const LARGE_REQUEST_MIN: usize = 4 << 10;

/// A request's outcome in the session tracker; see [`Pipeline::check_session`].
pub(crate) type SessionCheck = Result<SessionKind, ErrorCode>;

/// Who tracks the session of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(crate) enum SessionKind {
    /// The leader, which also stands for a request without a session.
    Global,
    /// Only the server that the client is connected to.
    Local,
}

/// Converts write requests into transactions, in zxid order.
#[derive(Clone, Debug, Hash)]
pub struct Pipeline {
    /// The state including uncommitted transactions. Its znodes are readable only inside
    /// [`Pipeline::with_overlay`].
    prepared: Database,
    /// The size of the large requests since the last sweep; see [`SWEEP_BYTES`].
    unswept_bytes: usize,
    last_proposed: Zxid,
    features: FeatureFlags,
    /// This server's id if local sessions are enabled, in which case a valid session may be missing
    /// from the tracker.
    local_sessions: Option<ServerId>,
    reaper: Reaper,
    /// The tracker of global sessions.
    pub sessions: SessionTracker,
    /// The maximum total length of the paths listed in a closeSession transaction, in bytes.
    max_close_session_bytes: usize,
    /// The `jute.maxbuffer` that ZooKeeper followers are assumed to have.
    jute_max_buffer: Option<usize>,
    /// A leader-local sequence counter that replaces the parent's cversion. Set only by bug
    /// injection.
    next_sequence: Option<i32>,
}

impl Pipeline {
    /// Creates a pipeline that continues after zxid `last`. `database` must contain all
    /// transactions up to `last`.
    pub(crate) fn new(
        mut database: Database,
        last: Zxid,
        sessions: SessionTracker,
        features: FeatureFlags,
        reaper: Reaper,
    ) -> Pipeline {
        database.tree.detach_base();
        Pipeline {
            prepared: database,
            unswept_bytes: 0,
            last_proposed: last,
            features,
            local_sessions: None,
            reaper,
            sessions,
            max_close_session_bytes: CLOSE_SESSION_PATHS_BYTES_MAX,
            jute_max_buffer: None,
            next_sequence: None,
        }
    }

    /// Enables support for local sessions. `me` is the leader's server id.
    pub(crate) fn with_local_sessions(mut self, me: ServerId) -> Pipeline {
        self.local_sessions = Some(me);
        self
    }

    /// Limits transactions to what a ZooKeeper follower with this `jute.maxbuffer` can read.
    pub(crate) fn with_jute_max_buffer(mut self, jute_max_buffer: usize) -> Pipeline {
        self.jute_max_buffer = Some(jute_max_buffer);
        self
    }

    /// Injects those of the server's bugs that affect the pipeline.
    pub(crate) fn with_bugs(mut self, bugs: Bugs) -> Pipeline {
        if bugs.has(Bug::OversizedCloseSession) {
            self.max_close_session_bytes = usize::MAX;
        }
        self.next_sequence = if bugs.has(Bug::LocalSequenceCounter) { Some(0) } else { None };
        self
    }

    /// Returns the zxid of the last proposed transaction.
    pub(crate) fn last_proposed(&self) -> Zxid {
        self.last_proposed
    }

    /// Returns whether the epoch's zxid counter is exhausted (ZOOKEEPER-1277).
    pub(crate) fn is_zxid_exhausted(&self) -> bool {
        self.last_proposed.counter() >= Zxid::COUNTER_MAX
    }

    /// Returns the earliest time at which a session, container or TTL znode may expire.
    pub(crate) fn deadline(&self) -> Option<MonoTime> {
        let reaping = self.reaper.deadline(&self.prepared.tree);
        self.sessions.deadline().into_iter().chain(reaping).min()
    }

    /// Returns the delete request for the next expired container or TTL znode. Call this
    /// repeatedly, submitting each request, until it returns `None`.
    pub(crate) fn next_reap_request(&mut self, now: Now, applied: &Database) -> Option<Request> {
        let due = self.with_overlay(applied, |it| it.reaper.take_due(now, &it.prepared.tree));
        due.map(Request::delete_container)
    }

    /// Returns whether the znode that a request of [`Pipeline::next_reap_request`] deletes is still
    /// expired.
    pub(crate) fn is_still_due(&mut self, now: Now, request: &Request, applied: &Database) -> bool {
        let Ok(client::Request::DeleteContainer { path }) = decode(request) else { return false };
        self.with_overlay(applied, |it| it.reaper.is_due(now, &it.prepared.tree, &path))
    }

    /// Converts a request into a transaction. A failed request also consumes a zxid. Must not be
    /// called once the counter [is exhausted](Pipeline::is_zxid_exhausted).
    pub(crate) fn prepare(
        &mut self,
        now: Now,
        request: &Request,
        applied: &Database,
        members: Option<EnsembleState<'_>>,
        out: &mut Output<Effect>,
    ) -> LogRecord {
        let session = self.check_session(now, request, None);
        self.prepare_checked(now, request, session, applied, members, out)
    }

    /// The first half of [`Pipeline::prepare`], which has every use of the session tracker: checks
    /// the session of a request that a learner may have forwarded on `via`, or opens or closes it.
    pub(crate) fn check_session(
        &mut self,
        now: Now,
        request: &Request,
        via: Option<ConnId>,
    ) -> SessionCheck {
        let op = request.op;
        let kind = match request.origin {
            Origin::Expiry | Origin::Reaper => SessionKind::Global,
            Origin::ClientOf(_) if op == OpCode::CreateSession => SessionKind::Global,
            // Clients may not send deleteContainer, even if their server forwarded it.
            Origin::ClientOf(_) if op == OpCode::DeleteContainer => {
                return Err(ErrorCode::Unimplemented);
            }
            Origin::ClientOf(server) => self.session_kind(request, SessionOwner { server, via })?,
        };

        if op == OpCode::CloseSession {
            self.sessions.set_closing(request.session);
        } else if op == OpCode::CreateSession
            && let client::Request::CreateSession { timeout_ms } = decode(request)?
        {
            // Track the session now, not on apply: a follower may apply it first, and the client's
            // next request may arrive before this server has persisted the session.
            self.sessions.add(request.session, timeout_ms, now.mono);
        }
        Ok(kind)
    }

    /// The second half of [`Pipeline::prepare`], which uses only the prepared tree.
    pub(crate) fn prepare_checked(
        &mut self,
        now: Now,
        request: &Request,
        session: SessionCheck,
        applied: &Database,
        members: Option<EnsembleState<'_>>,
        out: &mut Output<Effect>,
    ) -> LogRecord {
        if request.body.len() >= LARGE_REQUEST_MIN {
            self.unswept_bytes += request.body.len();
        }

        let zxid = Zxid(self.last_proposed.0 + 1);
        let header =
            TxnHeader { session: request.session, cxid: request.cxid, zxid, time: now.wall };
        self.with_overlay(applied, |pipeline| {
            let mut quota_violations = Vec::new();
            let txn = session
                .and_then(|kind| {
                    pipeline.build_txn(request, kind, &header, members, &mut quota_violations)
                })
                .unwrap_or_else(|code| Txn::Error(code.to_wire()));
            for exceeded in quota_violations {
                out.milestone(Event::QuotaExceeded(exceeded));
            }
            pipeline.record(header, txn)
        })
    }

    /// Runs `work` with the prepared tree, which stores only modified znodes, overlaid on
    /// `applied`.
    fn with_overlay<T>(&mut self, applied: &Database, work: impl FnOnce(&mut Pipeline) -> T) -> T {
        if self.unswept_bytes >= SWEEP_BYTES {
            self.prepared.tree.sweep_overlay(applied.last_zxid);
            self.unswept_bytes = 0;
        }

        let next = Zxid(self.last_proposed.0 + 1);
        self.prepared.tree.attach_base(&applied.tree, applied.last_zxid, next);
        let done = work(self);
        self.prepared.tree.detach_base();
        done
    }

    /// Creates a no-op transaction, whose commit confirms that this server is still the leader.
    /// Must not be called once the counter [is exhausted](Pipeline::is_zxid_exhausted).
    pub(crate) fn prepare_noop(&mut self, now: Now) -> LogRecord {
        let zxid = Zxid(self.last_proposed.0 + 1);
        let header = TxnHeader { session: SessionId(0), cxid: Xid(0), zxid, time: now.wall };
        self.record(header, Txn::Error(ErrorCode::Ok.to_wire()))
    }

    fn record(&mut self, header: TxnHeader, txn: Txn) -> LogRecord {
        self.last_proposed = header.zxid;
        self.prepared.apply_with(&header, &txn, false);
        let digest = match txn {
            // Omit the digest, because ZooKeeper would misparse it as the absent list of ephemeral
            // paths.
            Txn::Error(_) | Txn::CloseSession { paths: None } => None,
            Txn::CreateSession { .. }
            | Txn::CloseSession { .. }
            | Txn::Create(_)
            | Txn::Delete { .. }
            | Txn::SetData { .. }
            | Txn::SetAcl { .. }
            | Txn::Check { .. }
            | Txn::Multi(_) => Some(self.prepared.tree.digest()),
        };
        let encoded = txn::encode(&header, &txn, digest);
        LogRecord { header, txn: txn::with_values_from(txn, &encoded), digest, encoded }
    }

    fn build_txn(
        &mut self,
        request: &Request,
        kind: SessionKind,
        header: &TxnHeader,
        members: Option<EnsembleState<'_>>,
        quota_violations: &mut Vec<QuotaViolation>,
    ) -> Result<Txn, ErrorCode> {
        let mut decoded = decode(request)?;
        self.inject_local_sequence_counter(&mut decoded);

        let context = PrepContext {
            header: *header,
            auth: &request.auth,
            features: self.features,
            is_local: kind == SessionKind::Local,
            members,
        };
        let mut txn = prep(&decoded, &context, &self.prepared, quota_violations);

        // A ZooKeeper follower disconnects on packets larger than twice `jute.maxbuffer`. If a
        // follower forwarded a request above this server's limit, the followers' limit must be
        // higher.
        let is_too_long = self
            .jute_max_buffer
            .is_some_and(|max| txn::encoded_len(&txn) > 2 * max.max(request.body.len()).max(1024));
        if is_too_long && matches!(txn, Txn::Create(_) | Txn::SetAcl { .. } | Txn::Multi(_)) {
            // A transaction can exceed the limit only through the expansion of `auth` ACL entries.
            return Err(ErrorCode::InvalidAcl);
        }
        if let Txn::CloseSession { paths } = &mut txn {
            // Without the list of ephemeral paths, each server looks up the ephemerals in its own
            // tree, as before 3.6.
            let len = |paths: &Vec<Path>| paths.iter().map(|path| path.len()).sum::<usize>();
            paths.take_if(|paths| is_too_long || len(paths) > self.max_close_session_bytes);
        }
        Ok(txn)
    }

    /// Returns the kind of a request's session. An untracked session is assumed to be local, unless
    /// this server created it and another server forwarded the request: then it is an expired
    /// global session (ZOOKEEPER-1147).
    ///
    /// # Errors
    /// See [`SessionTracker::check`].
    fn session_kind(&mut self, request: &Request, owner: SessionOwner) -> SessionCheck {
        let Request { session, op, .. } = request;
        let may_be =
            self.local_sessions.is_some_and(|me| owner.server == me || !session.is_created_by(me));
        if may_be && *op != OpCode::CloseSession && !self.sessions.contains(*session) {
            return Ok(SessionKind::Local);
        }
        self.sessions.check(*session, owner).map(|()| SessionKind::Global)
    }
}

fn decode(request: &Request) -> Result<client::Request, ErrorCode> {
    client::Request::decode(request.op.to_wire(), request.body.clone()).map_err(|it| it.code())
}

#[cfg(test)]
mod tests {
    use alloc::format;

    use super::*;
    use crate::limits::JUTE_MAX_BUFFER;
    use crate::tree::{AclKey, Znode};
    use crate::types::{Epoch, MonoTime, WallMs};
    use crate::wire::frame::FrameBuffer;
    use crate::wire::quorum::{PacketKind, QuorumPacket};

    const SESSION: SessionId = SessionId(7);
    const NOW: Now = Now { mono: MonoTime(0), wall: WallMs(0) };

    /// Builds a tree in which one session's ephemeral paths together exceed the packet size limit.
    fn with_long_ephemerals() -> Database {
        let mut database = Database::initial();
        database.sessions.insert(SESSION, 4000);
        for number in 0..3 {
            let path = format!("/{number}{}", "x".repeat(CLOSE_SESSION_PATHS_BYTES_MAX * 9 / 10));
            let znode = Znode::new(None, AclKey::OPEN, Zxid(1), WallMs(0), SESSION.0);
            database.tree.insert_loaded(path.into(), znode).expect("the parent exists");
        }
        database
    }

    /// Expires the session. Returns the PROPOSAL as a follower decodes it, and the number of
    /// remaining ephemerals.
    fn end_session(bugs: Bugs) -> (Option<QuorumPacket>, u64) {
        let sessions = SessionTracker::new(2000, [(SESSION, 4000)].into_iter(), NOW.mono);
        let last = Zxid::new(Epoch(1), 1);
        let reaper = Reaper::new(crate::config::ReaperConfig::default(), MonoTime(0));
        let applied = with_long_ephemerals();
        let pipeline =
            Pipeline::new(applied.clone(), last, sessions, FeatureFlags::default(), reaper);
        let mut pipeline = pipeline.with_bugs(bugs);
        let record = pipeline.prepare(
            NOW,
            &Request::expire_session(SESSION),
            &applied,
            None,
            &mut Output::new(false),
        );
        let (kind, zxid) = (PacketKind::Proposal, record.zxid());
        let packet = QuorumPacket { kind, zxid, data: Some(record.encoded), auth: None };
        let mut stream = FrameBuffer::default();
        stream.push(packet.encode());
        let read = QuorumPacket::decode(&mut stream).ok().flatten();
        (read, pipeline.prepared.tree.ephemeral_count())
    }

    /// ZOOKEEPER-4306: with the path list, no ZooKeeper server could read the packet, even after a
    /// restart, unless its `jute.maxbuffer` was raised.
    #[test]
    fn close_session_txn_fits_in_a_packet() {
        let (read, left) = end_session(Bugs::NONE);
        let read = read.expect("the packet is decodable");
        let record =
            txn::decode(read.data.expect("a PROPOSAL has a record")).expect("valid record");
        assert_eq!((record.txn, left), (Txn::CloseSession { paths: None }, 0));
        let (read, left) = end_session(Bugs::NONE.with(Bug::OversizedCloseSession));
        let data = read.and_then(|read| read.data).expect("Zablab can decode the packet");
        assert!(data.len() > 2 * JUTE_MAX_BUFFER && left == 0, "{} bytes", data.len());
    }
}
