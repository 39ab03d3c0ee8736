//! How client requests were handled in revisions 1 to 3, which only stored runs and recordings use.
//!
//! Each condition here is false in a real server.

use crate::config::Revision;

/// A closed connection's writes and syncs were forgotten, although the leader executed them.
pub(super) fn forgets_abandoned_requests(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}

/// A session expired while the server was not reading its pings.
pub(super) fn expires_paused_sessions(revision: Revision) -> bool {
    !revision.matches_zookeeper()
}
