//! Connects clients to an ensemble.

use std::net::SocketAddr;

use super::Ensemble;
use crate::commands::run_cli;
use crate::raw_session::{RawSession, Timeouts};

impl Ensemble {
    /// Returns the client address of server `id`.
    pub fn address(&self, id: u16) -> SocketAddr {
        self.servers.address(id)
    }

    /// Returns the connect string for the servers `ids`.
    pub fn hosts(&self, ids: impl IntoIterator<Item = u16>) -> String {
        self.servers.hosts(ids)
    }

    /// Returns the connect string for all members.
    pub fn all_hosts(&self) -> String {
        self.hosts(self.ids())
    }

    /// Creates a session on server `id`, which must be serving.
    #[track_caller]
    pub fn connect(&self, id: u16) -> RawSession {
        RawSession::open(self.address(id), Timeouts::DEFAULT).expect("the server is serving")
    }

    /// Pipes `commands` into a `zablab cli` on server `id`, and returns its output.
    pub fn cli(&self, id: u16, commands: &str) -> String {
        run_cli(self.port(id), commands)
    }

    /// Creates `count` znodes through server `id`.
    pub fn write(&mut self, id: u16, count: usize) {
        self.cli(id, &format!("create -s /n- {}\n", "x".repeat(500)).repeat(count));
        self.written += count;
    }

    /// Asserts that every server that the test runs has all the znodes of [`Ensemble::write`].
    #[track_caller]
    pub fn assert_all_replicated(&self) {
        let running = self.servers.running();
        assert!(!running.is_empty(), "the test runs no server");
        for id in running {
            let listed = self.cli(id, "sync /\nls /\n");
            assert_eq!(listed.matches("n-0").count(), self.written, "server {id}");
        }
    }
}
