//! Inspects other processes on this machine through Linux's `/proc`.
//!
//! Only root can see the open files of another user's process. These queries find nothing when
//! `/proc` is unavailable or unreadable, so a negative result is not conclusive.

use crate::common::file_system::{is_known_to_exist, may_exist};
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
    /// Returns all visible processes.
    pub fn all() -> impl Iterator<Item = Process> {
        let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
        entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok().map(Process))
    }

    /// Returns the process that holds a `flock` on `file`.
    pub fn holding_lock(file: &fs::File) -> Option<Process> {
        // Only the inode is compared, because btrfs and overlayfs report another device here.
        let inode = format!(":{}", file.metadata().ok()?.ino());
        let holder = |line: &str| match line.split_whitespace().collect::<Vec<_>>()[..] {
            [_, "FLOCK", _, _, pid, id, ..] if id.ends_with(&inode) => pid.parse().ok(),
            _ => None,
        };
        let locks = fs::read_to_string("/proc/locks").ok()?;
        locks.lines().filter_map(holder).find(|pid| *pid != 0).map(Process)
    }

    /// Returns whether `/proc` confirms that the process has `path` open for writing.
    pub fn writes_to(self, path: &Path) -> bool {
        let files = Vec::from_iter(path.canonicalize());
        self.find_open_for_writing(&files).is_ok_and(|found| found.is_some())
    }

    /// Returns whether `/proc` confirms that this process does not exist.
    pub fn is_absent(self) -> bool {
        is_known_to_exist(Path::new("/proc/self")) && !may_exist(&self.entry("stat"))
    }

    /// Returns the start time in clock ticks, which distinguishes processes with a reused pid, or
    /// `None` once all threads have exited.
    pub fn start_time(self) -> Option<u64> {
        let stat = self.stat()?;
        let is_zombie = stat.get(STAT_STATE)? == "Z" && stat.get(STAT_THREADS)? == "1";
        if is_zombie {
            return None;
        }
        stat.get(STAT_START_TIME)?.parse().ok()
    }

    /// Returns whether a signal such as SIGSTOP or a debugger has stopped the process.
    pub fn is_stopped(self) -> Option<bool> {
        Some(self.stat()?.get(STAT_STATE)?.eq_ignore_ascii_case("T"))
    }

    /// Returns whether a thread of the process or of a descendant is running, or is waiting for a
    /// core or a disk.
    pub fn is_busy(self) -> bool {
        let mut threads = fs::read_dir(self.entry("task")).into_iter().flatten().flatten();
        threads.any(|thread| {
            let stat = fs::read(thread.path().join("stat")).unwrap_or_default();
            let stat = String::from_utf8_lossy(&stat);
            if stat.rsplit_once(')').is_some_and(|it| it.1.trim_start().starts_with(['R', 'D'])) {
                return true;
            }
            let children = fs::read_to_string(thread.path().join("children")).unwrap_or_default();
            children.split_whitespace().flat_map(str::parse).any(|pid| Process(pid).is_busy())
        })
    }

    /// Returns the parent process.
    pub fn parent(self) -> Option<Process> {
        self.stat()?.get(STAT_PARENT)?.parse().ok().map(Process)
    }

    /// Returns the effective user id of the process.
    pub fn user(self) -> Option<u32> {
        let status = fs::read_to_string(self.entry("status")).ok()?;
        let ids = status.lines().find_map(|line| line.strip_prefix("Uid:"))?;
        ids.split_whitespace().nth(1)?.parse().ok()
    }

    /// Returns whether the process ignores a signal.
    pub fn ignores(self, signal: Signal) -> Option<bool> {
        let status = fs::read_to_string(self.entry("status")).ok()?;
        let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"))?;
        let mask = u128::from_str_radix(mask.trim(), 16).ok()?;
        Some(mask & (1 << (signal.as_raw() - 1)) != 0)
    }

    /// Returns the command-line arguments.
    pub fn arguments(self) -> Vec<PathBuf> {
        let line = fs::read(self.entry("cmdline")).unwrap_or_default();
        let words = line.split(|byte| *byte == 0).filter(|word| !word.is_empty());
        words.map(|word| OsStr::from_bytes(word).into()).collect()
    }

    /// Returns whether the process was started with this `NAME=VALUE` in its environment.
    pub fn has_variable(self, assignment: &[u8]) -> bool {
        let variables = fs::read(self.entry("environ")).unwrap_or_default();
        variables.split(|byte| *byte == 0).any(|variable| variable == assignment)
    }

    /// Translates `path`, as the process sees it, to a path usable by this process. The process may
    /// have a different working directory or run in a container.
    pub fn resolve(self, path: &Path) -> Option<PathBuf> {
        let (base, rest) = match path.strip_prefix("/") {
            Ok(rest) => (self.entry("root"), rest),
            Err(_) => (self.entry("cwd"), path),
        };
        if base.is_dir() {
            return Some(base.join(rest));
        }

        // The process belongs to another user. Assume that it shares this root directory.
        let status = fs::read_to_string(self.entry("status")).ok()?;
        let pids = status.lines().find_map(|line| line.strip_prefix("NSpid:"))?;
        let shares_pid_namespace = pids.split_whitespace().count() == 1;
        if path.is_absolute() && shares_pid_namespace { Some(path.to_owned()) } else { None }
    }

    /// Returns the first of `files`, which must be canonical paths, that the process has open for
    /// writing.
    ///
    /// # Errors
    /// Fails if the process's open files are not visible.
    pub fn find_open_for_writing(self, files: &[PathBuf]) -> io::Result<Option<&PathBuf>> {
        // A new data directory has no files, and reading all descriptors would delay its startup.
        if files.is_empty() {
            return Ok(None);
        }

        Ok(self.descriptors()?.find_map(|(link, target)| {
            if !target.is_absolute() || link.symlink_metadata().ok()?.mode() & OPEN_FOR_WRITING == 0
            {
                return None;
            }
            // Names are compared first: `stat` on an unrelated file can block on a dead mount.
            let name = target.file_name()?;
            files.iter().find(|file| file.file_name() == Some(name) && is_same_file(file, &link))
        }))
    }

    /// Returns whether the process is listening on this TCP port.
    ///
    /// # Errors
    /// Fails if the process's open files are not visible.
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
    /// Fails if the pid is invalid or belongs to another user.
    pub fn signal(self, signal: Signal) -> Result<(), String> {
        let pid = i32::try_from(self.0).ok().and_then(Pid::from_raw);
        match kill_process(pid.ok_or_else(|| format!("invalid pid {}", self.0))?, signal) {
            Ok(()) | Err(Errno::SRCH) => Ok(()),
            Err(error) => Err(format!("cannot signal {self}: {error}")),
        }
    }

    /// Returns the `/proc` link and its target for each open file descriptor.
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

/// Returns whether both paths refer to the same existing file or directory.
pub fn is_same_file(a: &Path, b: &Path) -> bool {
    let identity = |path: &Path| path.metadata().ok().map(|file| (file.dev(), file.ino()));
    identity(a).is_some_and(|a| Some(a) == identity(b))
}
