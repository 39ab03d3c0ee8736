//! What a learner did differently before revision 4 and with [`LoadControl::Eager`], which only
//! stored runs and recordings use.
//!
//! Each condition here is false in a real server. The differing timeouts are in the table behind
//! `Config::deadlines`.

use crate::config::LoadControl;
use crate::limits::{LEARNER_CONNECT_TRIES, LEARNER_RETRY_MS};
use crate::server::Context;
use crate::types::MonoTime;

fn is_before_revision_4(ctx: &Context) -> bool {
    !ctx.config.revision.matches_zookeeper()
}

/// A connection that the leader had accepted and then closed was retried, see [`retry_deadline`].
pub(super) fn retries_closed_connection(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// Returns when those retries end, if initLimit ends at `until`.
pub(super) fn retry_deadline(ctx: &Context, until: MonoTime) -> MonoTime {
    let all_retries_ms = u64::from(LEARNER_CONNECT_TRIES) * LEARNER_RETRY_MS;
    until.min(ctx.now.mono.plus_ms(all_retries_ms))
}

/// A TRUNC to a zxid before the oldest snapshot failed even if that snapshot was at `(e,0)`.
pub(super) fn distrusts_epoch_start_snapshot(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// The old tree stayed in memory until its replacement was complete.
pub(super) fn keeps_replaced_tree(ctx: &Context) -> bool {
    ctx.config.load == LoadControl::Eager
}
