//! Completes the disk IO of the simulated servers, and injects faults into their files.

use zablab_core::config::Ensemble;
use zablab_core::injected_bugs::Bug;
use zablab_core::process::Input;
use zablab_core::reason::{Diagnostic, Reason};
use zablab_core::types::{ServerId, WriteSeq};

use super::World;
use crate::simulation::disk::DiskFull;
use crate::simulation::fault::{CorruptionTarget, Fault, ServerSet};
use crate::simulation::ids::Host;
use crate::simulation::io::{ActiveIo, BatchKind};
use crate::simulation::trace::EventKind;
use crate::simulation::{io, sim_config};

impl World {
    /// Completes the write batch or read in progress on a server's disk.
    pub(super) fn complete_io(&mut self, sid: ServerId) {
        if self.is_paxos(sid) {
            return self.complete_paxos_io(sid);
        }
        self.unblock_disk(sid);
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        // Clear the entry so that the next operation gets its own latency.
        self.event_queue.replace(&mut node.io_done, None);
        let Some(running) = node.running.server_mut() else { return };

        match running.io.busy() {
            None => {}
            Some(ActiveIo::Writes { first, through, what }) => {
                self.complete_writes(sid, first, through, what)
            }
            Some(ActiveIo::Reload(ticket)) => match running.io.finish_reload(&mut node.disk) {
                Ok(recovered) => {
                    self.checker.on_reload(sid, &recovered);
                    let recovered = Box::new(recovered);
                    self.handle_server_input(sid, Input::Reloaded { ticket, recovered });
                }
                Err(why) => self.reject_disk_op(sid, ticket, why.diagnostic()),
            },
            Some(ActiveIo::ReadLog(part)) => {
                let found = running.io.finish_read();
                if self.lasting_faults.contains(Fault::HoldReads { server: sid }) {
                    running.io.held_reads.push_back((part.conn, found));
                    return self.mark_dirty(Host::Server(sid));
                }
                self.handle_server_input(sid, Input::LogRead { conn: part.conn, part: found });
            }
        }
    }

    /// Completes the batch of writes from `first` to `through`, or fails it.
    fn complete_writes(
        &mut self,
        sid: ServerId,
        first: WriteSeq,
        through: WriteSeq,
        what: BatchKind,
    ) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some(running) = node.running.server_mut() else { return };
        let synced = EventKind::DiskSynced { through: running.joiner_writes.renumber(through) };
        let not_synced = EventKind::DiskFailed { ticket: running.joiner_writes.renumber(first) };

        let failed = if std::mem::take(&mut node.sync_fails) {
            running.io.abandon_batch();
            self.fail_sync(sid, self.reports_failure(what));
            Some(Reason::SyncFailed)
        } else {
            running.io.finish(&mut node.disk).err().map(|DiskFull| Reason::DiskFull)
        };
        let Some(reason) = failed else {
            self.checker.on_durable(sid, through);
            self.record(Some(Host::Server(sid)), synced);
            return self.handle_server_input(sid, Input::Persisted { through });
        };

        self.record(Some(Host::Server(sid)), not_synced);
        if self.reports_failure(what) {
            let error = reason.message(&[]);
            return self.handle_server_input(sid, Input::PersistFailed { ticket: first, error });
        }

        // An injected bug ignores the error, so the server takes the writes for durable.
        if let Some(node) = self.nodes.get_mut(&sid) {
            node.disk.has_ignored_failure = true;
        }
        self.checker.on_failed(sid, through);
        self.handle_server_input(sid, Input::Persisted { through });
    }

    /// Completes a server's background snapshot.
    pub(super) fn complete_snapshot(&mut self, sid: ServerId) {
        self.end_background_snapshot(sid);
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        self.event_queue.replace(&mut node.snapshot_done, None);
        let Some(running) = node.running.server_mut() else { return };
        let Some((zxid, written)) = running.io.finish_snapshot(&mut node.disk) else { return };
        match written {
            Ok(()) => {
                self.record(Some(Host::Server(sid)), EventKind::SnapshotWritten { zxid });
                self.handle_server_input(sid, Input::SnapshotDone { zxid });
            }
            Err(full) => {
                let error = full.to_string();
                self.handle_server_input(sid, Input::SnapshotFailed { zxid, error });
            }
        }
    }

    /// Returns true if a failure of this kind of batch is reported to the server, which then halts.
    fn reports_failure(&self, batch: BatchKind) -> bool {
        match batch {
            BatchKind::Epochs => !self.bugs.has(Bug::EpochWriteErrorIgnored),
            BatchKind::Records => !self.bugs.has(Bug::FsyncErrorIgnored),
            BatchKind::Truncate => !self.bugs.has(Bug::TruncateErrorIgnored),
            BatchKind::Config | BatchKind::InstallSnapshot => true,
        }
    }

    /// Sets the free space on a server's disk. `None` means unlimited.
    pub(super) fn set_free_space(&mut self, sid: ServerId, room: Option<u64>) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        node.disk.set_free_space(room);
        self.mark_changed(Host::Server(sid));
    }

    /// Corrupts one byte on a server's disk.
    pub(super) fn flip_byte(&mut self, sid: ServerId, of: CorruptionTarget, at: u32) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let Some((file, at)) = io::locate_byte(&node.disk, of, at) else { return };
        if node.disk.flip_byte(&file, at) {
            self.checker.on_damaged(sid);
            self.mark_changed(Host::Server(sid));
        }
    }

    /// Changes a server's `myid`, provided that the new id belongs to a configured server.
    pub(super) fn set_myid(&mut self, sid: ServerId, says: ServerId) {
        if self.config.standalone || !self.config.servers.contains_key(&says) {
            return;
        }
        if let Some(node) = self.nodes.get_mut(&sid) {
            node.membership.me = says;
        }
    }

    /// Replaces the server list that a server reads at its next start. With reconfiguration
    /// enabled, the dynamic configuration file takes precedence.
    pub(super) fn set_zoo_cfg(&mut self, sid: ServerId, names: ServerSet) {
        if self.config.standalone {
            return;
        }

        let servers = self.config.servers.iter().filter(|(sid, _)| names.contains(**sid));
        let lines =
            servers.map(|(sid, server)| (*sid, sim_config::server_entry(*sid, server.role)));
        let ensemble = Ensemble { servers: lines.collect(), ..Ensemble::default() };
        if let Some(node) = self.nodes.get_mut(&sid) {
            node.membership.ensemble = Some(ensemble);
        }
    }

    /// Backs up the durable state of a server's disk.
    pub(super) fn back_up_disk(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        node.backup = Some(node.disk.durable_copy());
    }

    /// Restores a stopped server's disk from its backup.
    pub(super) fn restore_disk(&mut self, sid: ServerId) {
        let Some(node) = self.nodes.get_mut(&sid).filter(|node| !node.is_up()) else { return };
        let Some(copy) = node.backup.clone() else { return };
        node.disk = copy;
        self.checker.on_replaced(sid);
        self.history.logs.servers.remove(&sid);
        self.mark_changed(Host::Server(sid));
    }

    pub(super) fn reject_disk_op(&mut self, sid: ServerId, ticket: WriteSeq, why: Diagnostic) {
        self.record(Some(Host::Server(sid)), EventKind::DiskRefused { ticket, why: why.clone() });
        self.handle_server_input(sid, Input::PersistFailed { ticket, error: why });
    }
}
