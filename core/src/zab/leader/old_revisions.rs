//! What a leader did differently before revision 4, or in the first revision of the safer
//! defaults. Only stored runs and recordings use it.
//!
//! Each condition here is false in a real server. The differing timeouts are in the table behind
//! `Config::deadlines`.

mod admission;
mod timer;

use crate::limits::LOG_DIFF_BYTES_MIN;
use crate::server::Context;
use crate::types::Zxid;

fn is_before_revision_4(ctx: &Context) -> bool {
    !ctx.config.revision.matches_zookeeper()
}

/// A leader kept pinging its learners while no quorum answered.
pub(super) fn pings_without_quorum(ctx: &Context) -> bool {
    ctx.config.has_first_defaults_revision()
}

/// With `sync.quorum`, each sync had an empty transaction of its own.
pub(super) fn proposes_for_each_sync(ctx: &Context) -> bool {
    ctx.config.has_first_defaults_revision()
}

/// A reconnecting learner waited for its backoff, and for its previous connection to end.
pub(super) fn delays_admission(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// A learner's protocol error delayed its next admission.
pub(super) fn backs_off_from_learners(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// An observer's acceptedEpoch did not raise the new epoch.
pub(super) fn ignores_observer_epochs(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// If one ACK committed several proposals, a learner's sync was answered only after all of them.
pub(super) fn answers_syncs_after_last_commit(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// A session belonged to a learner, on whichever of its connections a request arrived.
pub(super) fn owns_sessions_by_server_id(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// No learner was synchronized until the leader's currentEpoch was durable.
pub(super) fn waits_for_own_epoch_write(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// The choice of DIFF, TRUNC or SNAP used the last applied zxid, even after `(e,0)`.
pub(super) fn syncs_without_epoch_start(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// A learner received SNAP after its first failed TRUNC, instead of its second.
pub(super) fn tries_trunc_once(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// A DIFF from the log was limited by the size of the tree's data, see [`log_size_limit`].
pub(super) fn limits_diff_by_data_size(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// Returns the size limit for a DIFF from the log, or `None` if the log was not used.
pub(super) fn log_size_limit(ctx: &Context, peer_last: Zxid) -> Option<u64> {
    let data_size = ctx.store.database().tree.data_size();
    let limit = data_size.saturating_mul(ctx.config.log_diff_percent.into()) / 100;
    if limit < LOG_DIFF_BYTES_MIN || peer_last.counter() == 0 {
        return None;
    }
    Some(limit)
}

/// A learner that kept reading after NEWLEADER was sent did not time out.
pub(super) fn counts_reads_after_new_leader(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// A new leader took no snapshot.
pub(super) fn skips_initial_snapshot(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// The wait for a proposal's ACK could begin before the learner had acknowledged NEWLEADER.
pub(super) fn times_acks_during_sync(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// Revisions 2 and 3 restarted such a wait at the ACK of NEWLEADER.
pub(super) fn restarts_ack_timeout_after_sync(ctx: &Context) -> bool {
    matches!(ctx.config.revision.number(), 2 | 3)
}

/// After an ACK, the leader awaited the very next proposal, with a full syncLimit from then on.
pub(super) fn times_every_ack(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// A half tick had other steps, see `Leader::on_half_tick_before_revision_4`.
pub(super) fn checks_quorum_after_timeouts(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}

/// A leader that a reconfiguration had replaced did not wait for its learners to disconnect.
pub(super) fn steps_down_before_learners(ctx: &Context) -> bool {
    is_before_revision_4(ctx)
}
