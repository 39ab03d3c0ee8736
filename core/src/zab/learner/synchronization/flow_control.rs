//! Bounds a learner's memory while it receives a long history: logs the history in chunks, and
//! stops reading from the leader while the disk is behind. Zab itself does not require this.

use alloc::collections::VecDeque;

use super::Synchronization;
use crate::limits::HISTORY_CHUNKS_MAX;
use crate::process::Effect;
use crate::server::Context;
use crate::trace::SyncMode;
use crate::txn::LogRecord;
use crate::types::WriteSeq;
use crate::zab::learner::LeaderConnection;

/// The amount of received history that is not durable yet.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct FlowControl {
    /// The total size of the committed transactions that are not logged yet, in bytes.
    buffered_bytes: u64,
    /// The last write of each logged chunk that is not durable yet.
    pending_chunks: VecDeque<WriteSeq>,
}

impl Synchronization {
    /// Buffers a committed transaction until NEWLEADER, or until its chunk is full.
    pub(super) fn buffer_committed(
        &mut self,
        ctx: &mut Context,
        leader: LeaderConnection,
        record: LogRecord,
    ) {
        self.flow.buffered_bytes += record.encoded.len() as u64;
        self.committed.push(record);
        self.flush_chunk_if_full(ctx, leader);
    }

    /// Flushes the buffered commits once they fill a chunk, to bound memory use. After SNAP they
    /// are applied to the received snapshot, otherwise appended to the log. Logging a prefix of the
    /// committed history early is safe under any future leader, because only currentEpoch asserts
    /// that the history is complete, and it is written last.
    fn flush_chunk_if_full(&mut self, ctx: &mut Context, leader: LeaderConnection) {
        if self.flow.buffered_bytes < ctx.config.history_part {
            return;
        }

        self.flow.buffered_bytes = 0;
        if self.mode == Some(SyncMode::Snap) {
            let records = core::mem::take(&mut self.committed);
            if let Some(state) = &mut self.snapshot {
                for record in records {
                    state.apply(&record.header, &record.txn);
                }
            }
            return;
        }

        self.log_committed(ctx);
        self.flow.pending_chunks.push_back(ctx.store.last_issued());
        if self.flow.pending_chunks.len() == HISTORY_CHUNKS_MAX {
            // The disk is slower than the network, so the leader must wait.
            ctx.push(Effect::PauseReads { conn: leader.conn });
        }
    }

    /// Applies the durable chunks to the tree, which is not serving clients, and resumes reading.
    /// Returns whether reads from the leader were paused.
    pub(in crate::zab::learner) fn apply_durable_chunks(
        &mut self,
        ctx: &mut Context,
        leader: LeaderConnection,
    ) -> bool {
        if self.flow.pending_chunks.is_empty() || self.reloading.is_some() {
            return false;
        }

        let was_paused = self.flow.pending_chunks.len() >= HISTORY_CHUNKS_MAX;
        self.flow.pending_chunks.retain(|ticket| !ctx.store.is_durable(*ticket));
        ctx.store.apply_durable();
        if was_paused && self.flow.pending_chunks.len() < HISTORY_CHUNKS_MAX {
            ctx.push(Effect::ResumeReads { conn: leader.conn });
        }
        was_paused
    }

    /// Resumes reading from the leader if the chunks had paused it. No chunk follows NEWLEADER, so
    /// reads stay on.
    pub(super) fn resume_reads(&self, ctx: &mut Context, leader: LeaderConnection) {
        if self.flow.pending_chunks.len() >= HISTORY_CHUNKS_MAX {
            ctx.push(Effect::ResumeReads { conn: leader.conn });
        }
    }
}
