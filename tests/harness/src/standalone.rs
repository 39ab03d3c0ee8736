//! The fixture for the service commands, such as `zablab start`, and for a data directory.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::commands::{capture, run_cli, zablab};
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

    /// Like [`Standalone::new`], and starts the server.
    pub fn started(more: &str) -> Standalone {
        let server = Standalone::new(more);
        server.expect("start", 0);
        server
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

    /// Returns a path below [`Standalone::folder`].
    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Returns the path of the server's `zoo.cfg`.
    pub fn config(&self) -> PathBuf {
        self.path("zoo.cfg")
    }

    /// Appends `lines` to the server's `zoo.cfg`. A later line overrides an earlier one.
    pub fn append_config(&self, lines: &str) {
        let text = fs::read_to_string(self.config()).expect("file exists");
        fs::write(self.config(), text + lines).expect("file is writable");
    }

    /// Returns the command that runs `zablab NAME` on the server's `zoo.cfg`.
    pub fn command(&self, name: &str) -> Command {
        let mut command = Command::new(zablab());
        command.arg(name).arg(self.config());
        command
    }

    /// Pipes `commands` into `zablab cli` and returns its output.
    pub fn cli(&self, commands: &str) -> String {
        run_cli(self.port, commands)
    }

    /// Runs a service command, asserts its exit code, and returns its standard output.
    pub fn expect(&self, command: &str, code: i32) -> String {
        let output = capture(&mut self.command(command));
        assert_eq!(output.code, Some(code), "{command}: {}{}", output.stdout, output.stderr);
        output.stdout
    }
}

impl Drop for Standalone {
    fn drop(&mut self) {
        capture(&mut self.command("stop"));
    }
}
