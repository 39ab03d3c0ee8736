//! The directory and the ports of `zablab up --temporary`.

use std::fs::{self, DirBuilder};
use std::hash::{BuildHasher, RandomState};
use std::io;
use std::net::TcpListener;
use std::ops::Range;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

use crate::ensemble::live::HOST;
use crate::ensemble::ports::require_free;

/// The ports to choose from. They are below the default ephemeral range, so outgoing connections
/// cannot take them.
const PORTS: Range<u16> = 10_240..20_480;
/// The number of ports in a block, including its lock. One block suffices for six servers.
const BLOCK_LEN: u16 = 20;
/// The search starts at one of the first blocks, so that a client left over from an earlier run is
/// unlikely to reach the next ensemble.
const START_BLOCKS: u32 = 64;

/// A new directory with mode 0700, which is removed when dropped.
#[derive(Debug)]
pub struct PrivateDir(PathBuf);

impl PrivateDir {
    /// Creates a directory with a random name in the system's temporary directory.
    ///
    /// # Errors
    /// Fails if the directory cannot be created. An existing directory is never reused.
    pub fn create() -> Result<PrivateDir, String> {
        let name = format!("zablab-{:016x}", RandomState::new().hash_one(std::process::id()));
        let parent = std::env::temp_dir();
        let create = || {
            let path = std::path::absolute(parent.join(name))?;
            DirBuilder::new().mode(0o700).create(&path).map(|()| PrivateDir(path))
        };
        create().map_err(|error: io::Error| {
            format!("cannot create a temporary directory in {}: {error}", parent.display())
        })
    }

    /// Returns the absolute path of the directory.
    pub fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for PrivateDir {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_dir_all(&self.0) {
            tracing::warn!("cannot remove {}: {error}", self.0.display());
        }
    }
}

/// Free ports that no other temporary ensemble takes until this value is dropped.
///
/// The ports cannot simply stay bound: a server opens its quorum port only when it becomes the
/// leader, and a killed server must refuse connections. Instead, a listener on the first port of a
/// block locks the whole block. Unlike a lock file, it works across users and leaves no trace.
#[derive(Debug)]
pub struct ReservedPorts {
    /// The ports, in ascending order.
    pub numbers: Vec<u16>,
    _locks: Vec<TcpListener>,
}

impl ReservedPorts {
    /// Reserves `count` ports on the loopback interface, and none of those in `excluded`.
    ///
    /// # Errors
    /// Fails if too few blocks are free.
    pub fn reserve(count: usize, excluded: &[u16]) -> Result<ReservedPorts, String> {
        let start = (std::process::id() % START_BLOCKS) as usize;
        let blocks = PORTS.step_by(BLOCK_LEN.into());

        let mut numbers = Vec::new();
        let mut locks = Vec::new();
        let mut reason = "all are taken".to_owned();
        for first in blocks.clone().skip(start).chain(blocks.take(start)) {
            if excluded.iter().any(|port| (first..first + BLOCK_LEN).contains(port)) {
                continue;
            }

            let ports = (first + 1..first + BLOCK_LEN).take(count - numbers.len());
            let lock = TcpListener::bind((HOST, first)).and_then(|lock| {
                ports.clone().try_for_each(require_free)?;
                Ok(lock)
            });
            match lock {
                Ok(lock) => {
                    locks.push(lock);
                    numbers.extend(ports);
                }
                Err(error) => reason = error.to_string(),
            }
            if numbers.len() == count {
                numbers.sort_unstable();
                return Ok(ReservedPorts { numbers, _locks: locks });
            }
        }

        let first = PORTS.start;
        let last = PORTS.end - 1;
        Err(format!("cannot find {count} free ports between {first} and {last}: {reason}"))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn concurrent_reservations_share_no_port() {
        let reserve = |count| {
            crate::common::threads::start_or_exit("test", move || {
                ReservedPorts::reserve(count, &[])
            })
        };
        let threads: Vec<_> = (10..30).map(reserve).collect();
        let join = |thread: std::thread::JoinHandle<_>| thread.join().expect("no panic");
        let reserved: Result<Vec<ReservedPorts>, String> = threads.into_iter().map(join).collect();
        let reserved = reserved.expect("enough free ports");
        let ports: BTreeSet<u16> = reserved.iter().flat_map(|it| it.numbers.clone()).collect();
        assert_eq!(ports.len(), (10..30).sum::<usize>());

        let taken = reserved[0].numbers[0];
        let _other_program = TcpListener::bind((HOST, taken)).expect("a reserved port is free");
        drop(reserved);
        let again = ReservedPorts::reserve(ports.len() * 2, &[]).expect("enough free ports");
        assert!(!again.numbers.contains(&taken));
    }

    #[test]
    fn excluded_ports_are_not_reserved() {
        let excluded = ReservedPorts::reserve(10, &[]).expect("enough free ports").numbers;
        let reserved = ReservedPorts::reserve(10, &excluded).expect("enough free ports");
        assert!(reserved.numbers.iter().all(|port| !excluded.contains(port)));
    }

    #[test]
    fn directory_is_private_and_removed() {
        let dir = PrivateDir::create().expect("a writable temporary directory");
        let path = dir.path().to_owned();
        fs::write(path.join("file"), "").expect("write failed");
        assert_eq!(path.metadata().expect("it exists").permissions().mode() & 0o777, 0o700);
        drop(dir);
        assert!(!path.exists());
    }
}
