//! Executes faults.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::MetadataExt;
use std::time::Duration;

use zablab_core::prng::Prng;

use super::Servers;
use crate::fault::{Direction, Fault};
use crate::files::copy_directory;
use crate::network::Network;
use crate::power::{self, Tear};

/// How long a follower keeps writing before its simulated power failure.
const LAST_WRITES: Duration = Duration::from_millis(150);
/// The file that fills a disk, in the data directory.
const FILLER: &str = "filler";
/// The copy of the data directory, in the server's directory.
const BACKUP: &str = "backup";

impl Servers {
    /// Applies `fault` to the servers `ids`. A signal for a stopped server has no effect, because
    /// a server may exit on its own at any time.
    ///
    /// # Errors
    /// Fails if a requirement of the fault is not met, or a process or file cannot be created.
    pub fn inject(&mut self, fault: Fault, ids: &[u16]) -> io::Result<()> {
        self.execute(fault, ids).map_err(|error| {
            io::Error::new(error.kind(), format!("cannot inject {fault} on {ids:?}: {error}"))
        })
    }

    /// Gives the running server `id` this `percent` of one core, or ends its limit. A server with a
    /// limit cannot be paused.
    ///
    /// # Errors
    /// Fails without `/proc`.
    pub fn limit_cpu(&mut self, id: u16, percent: Option<u32>) -> io::Result<()> {
        self.server_mut(id).limit_cpu(percent)
    }

    /// Returns the number of logs that have lost records through [`Fault::PowerOff`].
    pub fn torn_logs(&self) -> u64 {
        self.torn_logs
    }

    fn execute(&mut self, fault: Fault, ids: &[u16]) -> io::Result<()> {
        let mut each = ids.iter().copied();
        match fault {
            Fault::Start => each.try_for_each(|id| self.server_mut(id).start())?,
            Fault::Stop => each.for_each(|id| self.server_mut(id).stop()),
            Fault::Crash => self.crash(ids),
            Fault::PowerOff { seed } => each.try_for_each(|id| self.power_off(id, seed))?,
            Fault::Pause => each.for_each(|id| self.server_mut(id).set_paused(true)),
            Fault::Resume => each.for_each(|id| self.server_mut(id).set_paused(false)),
            Fault::Isolate => {
                self.network()?.block(ids, &[Direction::Incoming, Direction::Outgoing]);
            }
            Fault::Partition => self.network()?.partition(ids),
            Fault::PartitionOneWay(direction) => self.network()?.block(ids, &[direction]),
            Fault::Firewall(direction) => self.network()?.drop_packets(ids, direction),
            Fault::Heal => self.network()?.block(ids, &[]),
            Fault::Reset => self.network()?.reset(ids),
            Fault::Wipe => each.try_for_each(|id| self.wipe(id))?,
            Fault::SlowDisk(delay) => {
                each.try_for_each(|id| self.server_mut(id).set_fsync_delay(delay))?;
            }
            Fault::FillDisk { free_len } => each.try_for_each(|id| self.fill_disk(id, free_len))?,
            Fault::FreeDisk => each.try_for_each(|id| self.free_disk(id))?,
            Fault::BackupDisk => each.try_for_each(|id| self.back_up(id))?,
            Fault::RestoreDisk => each.try_for_each(|id| self.restore(id))?,
        }
        Ok(())
    }

    fn network(&self) -> io::Result<&Network> {
        self.network.as_ref().ok_or_else(|| io::Error::other("the servers have no proxies"))
    }

    fn crash(&mut self, ids: &[u16]) {
        // Pausing first keeps the servers from electing a leader between the kills.
        for id in ids.iter().skip(1) {
            self.server_mut(*id).set_paused(true);
        }
        for id in ids {
            self.server_mut(*id).kill();
        }
    }

    fn power_off(&mut self, id: u16, seed: u64) -> io::Result<()> {
        let disk = self.server(id).disk.clone();
        self.execute(Fault::PartitionOneWay(Direction::Outgoing), &[id])?;
        let synced = power::log_end(&disk)?;
        std::thread::sleep(LAST_WRITES);
        for fault in [Fault::Crash, Fault::Reset, Fault::Heal] {
            self.execute(fault, &[id])?;
        }

        let Some(synced) = synced else { return Ok(()) };
        let mut prng = Prng::new(seed);
        let tear = prng.pick(&[Tear::Truncation, Tear::ZeroedTail]);
        if power::tear_log(&disk, &synced, tear, &mut prng)? {
            self.torn_logs += 1;
        }
        Ok(())
    }

    fn wipe(&self, id: u16) -> io::Result<()> {
        if self.pid(id).is_some() {
            return Err(io::Error::other(format!("server {id} is running")));
        }

        // The directory itself is kept, because it may be a mount point.
        for entry in fs::read_dir(self.data_dir(id))? {
            let path = entry?.path();
            if path.is_dir() {
                fs::remove_dir_all(path)?;
            } else if !path.ends_with("myid") {
                fs::remove_file(path)?;
            }
        }
        Ok(())
    }

    fn fill_disk(&self, id: u16, free_len: u64) -> io::Result<()> {
        // Otherwise the test would fill the machine's disk.
        if self.data_dir(id).metadata()?.dev() == self.folder(id).metadata()?.dev() {
            return Err(io::Error::other(format!("server {id} has no disk of its own")));
        }

        let mut filler = File::create(self.data_dir(id).join(FILLER))?;
        match io::copy(&mut io::repeat(1), &mut filler) {
            Err(error) if error.kind() != ErrorKind::StorageFull => Err(error),
            _ => filler.set_len(filler.metadata()?.len().saturating_sub(free_len)),
        }
    }

    fn free_disk(&self, id: u16) -> io::Result<()> {
        let filler = self.data_dir(id).join(FILLER);
        if filler.exists() {
            fs::remove_file(filler)?;
        }
        Ok(())
    }

    fn back_up(&self, id: u16) -> io::Result<()> {
        copy_directory(&self.data_dir(id), &self.folder(id).join(BACKUP))
    }

    fn restore(&self, id: u16) -> io::Result<()> {
        self.wipe(id)?;
        copy_directory(&self.folder(id).join(BACKUP), &self.data_dir(id))
    }
}
