//! The fixture for the service commands, such as `zablab start`, and for a data directory.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

use crate::commands::{run_cli, zablab};
use crate::files::TempDir;
use crate::ports::free_ports;
use crate::servers::base_config;

/// A standalone server that runs in the background through `zablab start`.
pub struct Standalone {
    /// The directory that holds `zoo.cfg` and `data`.
    pub folder: TempDir,
    /// The client port.
    pub port: u16,
}

impl Standalone {
    /// Creates a stopped server with the extra `zoo.cfg` lines in `more`.
    pub fn new(more: &str) -> Standalone {
        Standalone::on(free_ports(1), more)
    }

    /// Like [`Standalone::new`], on the given client port.
    pub fn on(port: u16, more: &str) -> Standalone {
        let folder = TempDir::new();
        let data = folder.path().join("data");
        fs::create_dir(&data).expect("directory is created");
        let text = format!("tickTime=2000\n{}{more}", base_config(&data, port));
        let standalone = Standalone { folder, port };
        fs::write(standalone.config(), text).expect("directory is writable");
        standalone
    }

    /// Returns the path of the server's `zoo.cfg`.
    pub fn config(&self) -> PathBuf {
        self.folder.path().join("zoo.cfg")
    }

    /// Returns the command that runs `zablab NAME` on the server's `zoo.cfg`.
    pub fn command(&self, name: &str) -> Command {
        let mut command = Command::new(zablab());
        command.arg(name).arg(self.config());
        command
    }

    fn run(&self, name: &str) -> Output {
        self.command(name).output().expect("the binary starts")
    }

    /// Pipes `commands` into `zablab cli` and returns its output.
    pub fn cli(&self, commands: &str) -> String {
        run_cli(self.port, commands)
    }

    /// Runs a service command, asserts its exit code, and returns its standard output.
    pub fn expect(&self, command: &str, code: i32) -> String {
        let output = self.run(command);
        let printed = String::from_utf8_lossy(&output.stdout).into_owned();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "{command}: {printed}{errors}");
        printed
    }
}

impl Drop for Standalone {
    fn drop(&mut self) {
        self.run("stop");
    }
}
