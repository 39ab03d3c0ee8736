//! The disks of real servers. The recording says when each operation completed.

use zablab_core::process::Input;
use zablab_core::storage::LogChunk;
use zablab_core::types::{ConnId, ServerId, WriteSeq};

use super::Mismatch;
use crate::simulation::disk::Disk;
use crate::simulation::ids::Host;
use crate::simulation::io::IoQueue;
use crate::simulation::step::Step;
use crate::simulation::trace::EventKind;
use crate::simulation::world::World;

const NOT_REQUESTED: Mismatch = "completed a disk operation that the replay has not requested";

impl World {
    /// Starts the next disk operation of a real process, so that its disk is shown as busy.
    pub(super) fn begin_recorded_io(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        if let Some(running) = node.running.server_mut() {
            running.io.begin_first_job(&mut node.disk);
        }
    }

    /// Completes the disk operation that an input reports.
    pub(super) fn before_disk_input(
        &mut self,
        server: ServerId,
        input: &Input,
    ) -> Result<Step, Mismatch> {
        let host = Some(Host::Server(server));
        let (io, disk) = self.interrupt_io(server)?;
        match *input {
            // A repetition only shows that the disk is still working.
            Input::Persisted { through } if io.is_before_pending_writes(through) => {}
            Input::Persisted { through } => {
                io.finish_writes_through(disk, through).ok_or(NOT_REQUESTED)?;
                self.checker.on_durable(server, through);
                self.record(host, EventKind::DiskSynced { through });
            }
            Input::PersistFailed { ticket, .. } => {
                self.record(host, EventKind::DiskFailed { ticket });
            }
            Input::SnapshotDone { zxid } => {
                io.write_queued_snapshot(disk, zxid).ok_or(NOT_REQUESTED)?;
                self.record(host, EventKind::SnapshotWritten { zxid });
                return Ok(Step::CompleteSnapshot { server });
            }
            Input::SnapshotFailed { zxid, .. } => {
                io.take_queued_snapshot(zxid).ok_or(NOT_REQUESTED)?;
                return Ok(Step::CompleteSnapshot { server });
            }
            Input::LogRead { conn, ref part } => {
                self.finish_log_read(server, conn, part.as_ref()).ok_or(NOT_REQUESTED)?;
            }
            _ => return Err(NOT_REQUESTED),
        }
        Ok(Step::CompleteIo { server })
    }

    pub(super) fn complete_reload(
        &mut self,
        server: ServerId,
        ticket: WriteSeq,
    ) -> Result<Step, Mismatch> {
        let (io, disk) = self.interrupt_io(server)?;
        let recovered = io.finish_reload_of(disk, ticket).ok_or(NOT_REQUESTED)?;
        self.checker.on_reload(server, &recovered);
        let recovered = Box::new(recovered);
        self.handle_server_input(server, Input::Reloaded { ticket, recovered });
        Ok(Step::CompleteIo { server })
    }

    /// Cancels the scheduled completion of a server's disk operation, and returns its disk.
    fn interrupt_io(&mut self, sid: ServerId) -> Result<(&mut IoQueue, &mut Disk), Mismatch> {
        let node = self.nodes.get_mut(&sid).ok_or(NOT_REQUESTED)?;
        self.event_queue.replace(&mut node.io_done, None);
        let running = node.running.server_mut().ok_or(NOT_REQUESTED)?;
        Ok((&mut running.io, &mut node.disk))
    }

    fn finish_log_read(
        &mut self,
        sid: ServerId,
        conn: ConnId,
        chunk: Option<&LogChunk>,
    ) -> Option<()> {
        let reads = &mut self.recording_mut().processes.get_mut(&sid)?.log_reads;
        let read = reads.remove(reads.iter().position(|read| read.conn == conn)?);
        let Some(chunk) = chunk else { return Some(()) };
        let is_ascending = chunk.records.is_sorted_by(|a, b| a.zxid() < b.zxid());
        if is_ascending && chunk.records.first()?.zxid() == read.wanted.from {
            Some(())
        } else {
            None
        }
    }
}
