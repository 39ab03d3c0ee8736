//! How client requests were handled in revisions 1 to 3 and with [`LoadControl::Eager`], which only
//! stored runs and recordings use.
//!
//! Each condition here is false in a real server.

use super::WaitReason;
use crate::config::{LoadControl, Revision};
use crate::limits::CLIENT_OUTSTANDING_MAX;
use crate::request::read::estimate_reply_size;
use crate::tree::Database;

/// A closed connection's writes and syncs were forgotten, although the leader executed them.
pub(super) fn forgets_abandoned_requests(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// A session expired while the server was not reading its pings.
pub(super) fn expires_paused_sessions(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// A session's requests were answered until its expiry had been applied.
pub(super) fn answers_expired_sessions(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// The reads behind a write were all answered at once. To limit them, [`queued_reply_size`] counted
/// toward the size of each.
pub(super) fn estimates_queued_replies(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// Returns the size that the reply to a queued read would have now, or 0 for any other request.
pub(super) fn queued_reply_size(wait_reason: &WaitReason, database: &Database) -> u64 {
    match wait_reason {
        WaitReason::EarlierRequests(Ok(request)) => estimate_reply_size(request, database),
        WaitReason::EarlierRequests(Err(_)) | WaitReason::Commit | WaitReason::Sync(_) => 0,
    }
}

/// Returns the limit on one connection's outstanding requests, which was one of the fixed limits.
pub(super) fn connection_limit(load: LoadControl) -> u64 {
    if load == LoadControl::Eager { CLIENT_OUTSTANDING_MAX as u64 } else { u64::MAX }
}

/// A large write waited behind all busy connections, even if it was its session's only request.
pub(super) fn queues_large_writes(load: LoadControl) -> bool {
    load == LoadControl::Eager
}

/// A commit sent all its watch events, and each client that it unblocked got a whole work budget.
pub(super) fn sends_all_at_commit(load: LoadControl) -> bool {
    load == LoadControl::Eager
}
