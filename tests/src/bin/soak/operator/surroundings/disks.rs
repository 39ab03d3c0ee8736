//! A server's disk, which is a small tmpfs that can be filled or made read-only.

use std::fs;
use std::io;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use zablab_harness::{Fault, copy_directory, txnlog};

use super::commands::{self, command};
use super::steps::Linked;

const SIZE: &str = "size=24m";
/// The free bytes on a fairly full disk.
const CROWDED_FREE_LEN: u64 = 3 << 20;
/// The bytes by which the logs grow before a disk becomes fairly full.
pub const GROWN_LOG_LEN: u64 = 2 * CROWDED_FREE_LEN;
/// Takes all free space.
pub const FILL_DISK: Fault = Fault::FillDisk { free_len: 0 };
/// Leaves too little space for a second copy of a grown log.
pub const CROWD_DISK: Fault = Fault::FillDisk { free_len: CROWDED_FREE_LEN };

/// The disk of one server.
pub struct Disk {
    /// The server's directory, which has its `zoo.cfg` and the mount point.
    folder: PathBuf,
    /// The parent of the data directory.
    pub mount_point: PathBuf,
    /// Whether [`FILL_DISK`] is in effect.
    pub is_full: bool,
    is_read_only: bool,
    /// The number of files that were replaced by links.
    link_count: usize,
}

impl Disk {
    /// Mounts an empty disk for the server whose directory is `folder`.
    ///
    /// # Errors
    /// Fails if the disk cannot be mounted.
    pub fn mount(folder: &Path) -> io::Result<Disk> {
        let mount_point = folder.join("disk");
        fs::create_dir_all(&mount_point)?;
        commands::run(
            command("mount").args(["-t", "tmpfs", "-o", SIZE, "tmpfs"]).arg(&mount_point),
        )?;

        let folder = folder.to_owned();
        Ok(Disk { folder, mount_point, is_full: false, is_read_only: false, link_count: 0 })
    }

    /// Returns the value of `dataDir`.
    fn data_dir(&self) -> PathBuf {
        self.mount_point.join("data")
    }

    /// Returns true if the disk is completely full or read-only.
    pub fn rejects_writes(&self) -> bool {
        self.is_full || self.is_read_only
    }

    /// Makes the disk read-only.
    ///
    /// # Errors
    /// Fails if a file is open for writing.
    pub fn make_read_only(&mut self) -> io::Result<()> {
        self.is_read_only = true;
        self.remount("remount,ro")
    }

    /// Makes the disk writable. The caller frees its space.
    ///
    /// # Errors
    /// Fails if the disk cannot be changed.
    pub fn repair(&mut self) -> io::Result<()> {
        if self.is_read_only {
            self.remount("remount,rw")?;
        }
        self.is_full = false;
        self.is_read_only = false;
        Ok(())
    }

    /// Moves files to another directory, and leaves symbolic links in their place.
    ///
    /// # Errors
    /// Fails if a file is missing.
    pub fn link(&mut self, linked: Linked) -> io::Result<()> {
        let root = &self.mount_point;
        let paths = match linked {
            Linked::Config => vec![self.folder.join("zoo.cfg")],
            Linked::MyId => vec![self.data_dir().join("myid")],
            Linked::DataDir => vec![self.data_dir()],
            Linked::Version2 => vec![txnlog::directory(root)],
            Linked::LogsAndSnapshots => {
                [txnlog::files(root, "log.")?, txnlog::files(root, "snapshot.")?].concat()
            }
        };

        // A file can only be moved within its file system.
        let parent = if linked == Linked::Config { &self.folder } else { root };
        for path in paths {
            self.link_count += 1;
            let target = parent.join(format!("linked-{}/target", self.link_count));
            target.parent().map_or(Ok(()), fs::create_dir)?;
            fs::rename(&path, &target)?;
            symlink(target, path)?;
        }
        Ok(())
    }

    /// Copies `version-2` with hard links, as `cp -al` does.
    ///
    /// # Errors
    /// Fails if a backup exists.
    pub fn back_up(&self) -> io::Result<()> {
        let mut cp = command("cp");
        cp.arg("-al").arg(txnlog::directory(&self.mount_point).join("."));
        commands::run(cp.arg(self.mount_point.join("backup"))).map(drop)
    }

    /// Replaces `version-2` with a copy of the backup.
    ///
    /// # Errors
    /// Fails if there is no backup.
    pub fn restore(&self) -> io::Result<()> {
        let directory = txnlog::directory(&self.mount_point);
        fs::rename(&directory, self.mount_point.join("before-restore"))?;
        copy_directory(&self.mount_point.join("backup"), &directory)
    }

    /// Copies the data to the server's directory, because the disk ends with the sandbox.
    ///
    /// # Errors
    /// Fails if the files cannot be copied.
    pub fn save_data(&self) -> io::Result<()> {
        copy_directory(&self.data_dir(), &self.folder.join("data"))
    }

    fn remount(&self, options: &str) -> io::Result<()> {
        // The current options contain user ids that are invalid in the user namespace.
        let mut mount = command("mount");
        mount.args(["--options-mode", "ignore", "-o", options]).arg(&self.mount_point);
        commands::run(&mut mount).map(drop)
    }
}
