//! Other processes on this machine, as Linux's `/proc` describes them.
//!
//! Only root can see the open files of another user's process. Where `/proc` gives no answer, the
//! queries here find nothing, so a negative result is never proof.

use std::ffi::OsStr;
use std::fmt;
use std::fs;
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use rustix::io::Errno;
use rustix::process::{Pid, Signal, kill_process};

/// The state of a listening socket in `/proc/net/tcp`.
const TCP_LISTEN: &str = "0A";
/// Set in the mode of a link in `/proc/PID/fd` if the file is open for writing.
const OPEN_FOR_WRITING: u32 = 0o200;
// Positions in `/proc/PID/stat`, counted from the field after the command name.
const STAT_STATE: usize = 0;
const STAT_PARENT: usize = 1;
const STAT_THREADS: usize = 17;
const STAT_START_TIME: usize = 19;

/// A process id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Process(pub u32);

impl Process {
    /// All visible processes.
    pub fn all() -> impl Iterator<Item = Process> {
        let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
        entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok().map(Process))
    }

    /// Whether `/proc` shows that there is no such process.
    pub fn is_absent(self) -> bool {
        Path::new("/proc/self").exists() && !self.entry("stat").exists()
    }

    /// The start time in clock ticks, which distinguishes processes that share a reused pid. `None`
    /// once all threads have exited.
    pub fn start_time(self) -> Option<u64> {
        let stat = self.stat()?;
        let is_zombie = stat.get(STAT_STATE)? == "Z" && stat.get(STAT_THREADS)? == "1";
        stat.get(STAT_START_TIME).filter(|_| !is_zombie)?.parse().ok()
    }

    /// The parent process.
    pub fn parent(self) -> Option<Process> {
        self.stat()?.get(STAT_PARENT)?.parse().ok().map(Process)
    }

    /// The id of the user that the process runs as.
    pub fn user(self) -> Option<u32> {
        let status = fs::read_to_string(self.entry("status")).ok()?;
        let ids = status.lines().find_map(|line| line.strip_prefix("Uid:"))?;
        ids.split_whitespace().nth(1)?.parse().ok()
    }

    /// The command line.
    pub fn arguments(self) -> Vec<PathBuf> {
        let line = fs::read(self.entry("cmdline")).unwrap_or_default();
        let words = line.split(|byte| *byte == 0).filter(|word| !word.is_empty());
        words.map(|word| OsStr::from_bytes(word).into()).collect()
    }

    /// A path by which we reach the file that the process knows as `path`. The process may have
    /// another working directory, or run in a container.
    pub fn resolve(self, path: &Path) -> Option<PathBuf> {
        let (base, rest) = match path.strip_prefix("/") {
            Ok(rest) => (self.entry("root"), rest),
            Err(_) => (self.entry("cwd"), path),
        };
        if base.is_dir() {
            return Some(base.join(rest));
        }
        // Another user's process: outside a container, its absolute paths are ours.
        let status = fs::read_to_string(self.entry("status")).ok()?;
        let pids = status.lines().find_map(|line| line.strip_prefix("NSpid:"))?;
        (path.is_absolute() && pids.split_whitespace().count() == 1).then(|| path.to_owned())
    }

    /// The first of `files`, which are canonical paths, that the process has open for writing.
    ///
    /// # Errors
    /// The open files of the process are not visible.
    pub fn find_written(self, files: &[PathBuf]) -> io::Result<Option<&PathBuf>> {
        Ok(self.descriptors()?.find_map(|(link, target)| {
            // Names are compared first: `stat` on an unrelated file can block on a dead mount.
            let name = target.file_name().filter(|_| target.is_absolute())?;
            link.symlink_metadata().ok().filter(|link| link.mode() & OPEN_FOR_WRITING != 0)?;
            files.iter().find(|file| file.file_name() == Some(name) && is_same_file(file, &link))
        }))
    }

    /// Whether the process listens on this TCP port.
    ///
    /// # Errors
    /// The open files of the process are not visible.
    pub fn listens_on(self, port: u16) -> io::Result<bool> {
        let tables = ["net/tcp", "net/tcp6"].map(|name| fs::read_to_string(self.entry(name)));
        let suffix = format!(":{port:04X}");
        let socket = |line: &str| match line.split_whitespace().collect::<Vec<_>>()[..] {
            [_, local, _, TCP_LISTEN, _, _, _, _, _, inode, ..] if local.ends_with(&suffix) => {
                Some(PathBuf::from(format!("socket:[{inode}]")))
            }
            _ => None,
        };
        let sockets: Vec<_> =
            tables.iter().flatten().flat_map(|table| table.lines()).filter_map(socket).collect();
        Ok(self.descriptors()?.any(|(_, target)| sockets.contains(&target)))
    }

    /// Sends a signal. A process that has already exited is not an error.
    ///
    /// # Errors
    /// The pid is invalid, or belongs to another user.
    pub fn signal(self, signal: Signal) -> Result<(), String> {
        let pid = i32::try_from(self.0).ok().and_then(Pid::from_raw);
        match kill_process(pid.ok_or_else(|| format!("invalid pid {}", self.0))?, signal) {
            Ok(()) | Err(Errno::SRCH) => Ok(()),
            Err(error) => Err(format!("cannot signal {self}: {error}")),
        }
    }

    /// Each open descriptor: its link in `/proc`, and the link's target.
    fn descriptors(self) -> io::Result<impl Iterator<Item = (PathBuf, PathBuf)>> {
        let links = fs::read_dir(self.entry("fd"))?.flatten().map(|entry| entry.path());
        Ok(links.filter_map(|link| link.read_link().ok().map(|target| (link, target))))
    }

    fn stat(self) -> Option<Vec<String>> {
        let stat = fs::read(self.entry("stat")).ok()?;
        let stat = String::from_utf8_lossy(&stat);
        // The command name is in parentheses and may contain any character.
        Some(stat.rsplit_once(')')?.1.split_whitespace().map(String::from).collect())
    }

    fn entry(self, name: &str) -> PathBuf {
        PathBuf::from(format!("/proc/{}/{name}", self.0))
    }
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "process {}", self.0)
    }
}

/// Whether both paths lead to one existing file or directory.
pub fn is_same_file(a: &Path, b: &Path) -> bool {
    let identity = |path: &Path| path.metadata().ok().map(|file| (file.dev(), file.ino()));
    identity(a).is_some_and(|a| Some(a) == identity(b))
}
