//! The library of the tests that run real server processes. `tests/process/README.md` has a map.
//!
//! [`Servers`] configures and starts Zablab and ZooKeeper servers, and injects each [`Fault`]. It
//! returns errors, which a long run reports. The fixtures for a `#[test]` panic instead.
#![warn(unreachable_pub)]

mod child;
mod commands;
mod control;
mod cpu_limit;
mod ensemble;
mod fault;
mod files;
mod four_letter_words;
mod network;
mod periodic;
mod ports;
pub mod power;
mod raw_session;
pub mod requests;
mod servers;
mod slow_disk;
mod standalone;
pub mod txnlog;
mod up;
mod wait;
mod zookeeper;

pub use child::{ChildProcess, is_running, memory_kib, signal, spawn_line_reader};
pub use commands::{
    Finished, build, capture, cli, cli_command, finish, root, run_cli, run_to_failure, zablab,
};
pub use control::Control;
pub use ensemble::Ensemble;
pub use fault::{Direction, Fault};
pub use files::{TempDir, contents, copy_directory, data_files};
pub use four_letter_words::{Mode, four_letter, mode, probe_mode};
pub use network::{ClosedLink, Network};
pub use periodic::Periodic;
pub use ports::{Ports, free_ports, loopback};
pub use raw_session::{RawSession, Reply, Session, Timeouts, is_timeout, open_socket, read_frame};
pub use servers::{Exit, Program, Servers};
pub use standalone::Standalone;
pub use up::Up;
pub use wait::{
    STARTUP_TIMEOUT, SetOnDrop, lock_ignoring_poison, wait_for, wait_for_line, wait_until,
};
pub use zookeeper::{JVM_FLAGS, ZooKeeper, java};
