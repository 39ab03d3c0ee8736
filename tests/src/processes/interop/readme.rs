//! Runs the commands and the Python code of the README, in order, as a reader would.
//!
//! They run in an empty directory that links to `lessons`. Only ports, process ids and the paths of
//! the binaries and of third-party tools are replaced.

use std::collections::BTreeMap;
use std::fs;
use std::io::BufReader;
use std::os::unix::fs::symlink;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use super::commands::{kazoo_python, zk_cli};
use crate::processes::ensemble::{STARTUP_TIMEOUT, parse_server_line, signal, spawn_line_reader};
use crate::processes::tools::{
    TempDir, build, finish, four_letter, free_ports, mode, root, wait_for, zablab,
};

const COMMAND_TIMEOUT: Duration = Duration::from_secs(300);
/// The client ports and process ids of servers 1 to 3 in the README's sample output.
const SAMPLE: [(&str, &str); 3] = [("2181", "4101"), ("2182", "4102"), ("2183", "4103")];
/// The README's placeholder for a configuration of the reader's own.
const OWN_CONFIG: &str = "path/to/zoo.cfg";

/// A command or code block in the README that the reader is meant to run.
#[derive(PartialEq, Debug)]
enum Step {
    /// A line that starts with `$`, and the lines typed into that command.
    Shell {
        command: String,
        input: String,
    },
    Python(String),
}

fn steps(readme: &str) -> Vec<Step> {
    let text = fs::read_to_string(root().join(readme)).expect("the README exists");
    let mut steps = Vec::new();
    for block in text.split("```").skip(1).step_by(2) {
        match block.split_once('\n').expect("a block has lines") {
            ("python", code) => steps.push(Step::Python(code.to_owned())),
            ("console", lines) => {
                for command in format!("\n{lines}").split("\n$ ").skip(1) {
                    let (command, input) = command.split_once('\n').unwrap_or((command, ""));
                    steps.push(Step::Shell { command: command.into(), input: input.into() });
                }
            }
            ("text" | "sh", _) => {}
            (language, _) => panic!("{readme}: cannot run a block of type '{language}'"),
        }
    }
    steps
}

/// Replaces `cargo zablab…` and an installed `zablab…` with the binaries under test.
fn with_binaries(line: &str) -> String {
    let plain = line.strip_prefix("cargo ").or(line.strip_prefix("target/ci/")).unwrap_or(line);
    if plain.starts_with("zablab-sim ") {
        build(&["--workspace", "--bin", "zablab-sim"]);
    }
    if plain.starts_with("zablab") { format!("bin/{plain}") } else { line.to_owned() }
}

/// A foreground command that the reader leaves running in its own terminal.
struct Terminal(Child);

impl Drop for Terminal {
    fn drop(&mut self) {
        signal("TERM", self.0.id());
        let _ = self.0.wait();
    }
}

/// The simulated reader's machine. Fields are dropped in order, so servers stop before their files
/// are deleted.
struct Reader {
    terminals: Vec<Terminal>,
    /// The ports of servers 1 to 3, then the HTTP port and the port in [`OWN_CONFIG`].
    first_port: u16,
    /// The actual process ids, keyed by those in the sample output.
    pids: BTreeMap<&'static str, u32>,
    /// All Python code so far. Later blocks use the client of the first one.
    python: String,
    directory: TempDir,
}

impl Reader {
    fn new() -> Reader {
        let (directory, first_port) = (TempDir::new(), free_ports(5));
        let path = directory.path();
        fs::create_dir_all(path.join("path/to")).expect("the directory is writable");
        symlink(root().join("lessons"), path.join("lessons")).expect("a new link");
        let binaries = zablab().parent().expect("the binary is in a directory");
        symlink(binaries, path.join("bin")).expect("a new link");
        let config = format!(
            "tickTime=2000\ndataDir={}\nclientPort={}\nclientPortAddress=127.0.0.1\n",
            path.join("own-data").display(),
            first_port + 4
        );
        fs::write(path.join(OWN_CONFIG), config).expect("the directory is writable");
        let (terminals, pids) = (Vec::new(), BTreeMap::new());
        Reader { terminals, first_port, pids, python: String::new(), directory }
    }

    fn with_ports(&self, text: &str) -> String {
        (self.first_port..).zip(SAMPLE).fold(text.to_owned(), |text, (port, (sample, _))| {
            text.replace(&format!(":{sample}"), &format!(":{port}"))
        })
    }

    fn shell(&self, line: &str) -> Command {
        let mut shell = Command::new("sh");
        shell.args(["-c", line]).current_dir(self.directory.path());
        shell
    }

    fn run_python(&mut self, code: &str) {
        self.python += &self.with_ports(code);
        finish(kazoo_python(), &format!("{}zk.stop()\n", self.python), COMMAND_TIMEOUT);
    }

    fn run_shell(&mut self, line: &str, input: &str) {
        let line = &with_binaries(line);
        // The default port may belong to a server that this test did not start.
        let explicit = line.replacen(" cli ", " cli --server 127.0.0.1:2181 ", 1);
        let line = self.with_ports(if line.contains("--server") { line } else { &explicit });
        let words: Vec<&str> = line.split(' ').collect();
        match words[..] {
            ["cargo", "xtask", "up"] | ["bin/zablab", "up"] => self.up(),
            // Downloads and builds. This test itself is part of `cargo xtask test`.
            ["cargo", "xtask", "lab" | "page" | "test", ..]
            | ["cargo", "build" | "install", ..]
            | ["git", "clone", ..]
            | ["cd", _]
            | ["curl", .., "|", "sh"] => {}
            ["kill", "-9", sample] => {
                signal("KILL", self.pids[sample]);
                let server = SAMPLE.iter().position(|(_, pid)| *pid == sample).expect("a server");
                let port = self.first_port + server as u16;
                let is_gone = || four_letter(port, "srvr").is_none().then_some(());
                wait_for(STARTUP_TIMEOUT, is_gone).expect("killed server should stop responding");
            }
            [program, ref arguments @ ..] if program.ends_with("/zkCli.sh") => {
                let mut cli = zk_cli();
                cli.args(arguments);
                let printed = finish(cli, input, COMMAND_TIMEOUT);
                assert!(printed.contains("type:NodeDataChanged"), "{printed}");
            }
            [_, "serve", config] => self.serve(&line, config),
            [_, "fuzz", .., "--bug", _] | [_, "replay", _] => {
                // These commands are meant to show an invariant violation, which gives exit code 1.
                let printed =
                    finish(self.shell(&format!("{line}; [ $? = 1 ]")), "", COMMAND_TIMEOUT);
                assert!(printed.contains(" at step "), "{line}: {printed}");
            }
            _ => _ = finish(self.shell(&line), input, COMMAND_TIMEOUT),
        }
    }

    /// `cargo xtask up` builds the page and the server, and then becomes `zablab up`. The README
    /// offers both commands as alternatives, so only the first one starts an ensemble.
    fn up(&mut self) {
        if !self.pids.is_empty() {
            return;
        }
        let (port, http) = (self.first_port, self.first_port + 3);
        let line = format!("exec bin/zablab up --client-port {port} --http {http}");
        let mut up = self.shell(&line).stdout(Stdio::piped()).spawn().expect("sh starts");
        let lines = spawn_line_reader(BufReader::new(up.stdout.take().expect("stdout is piped")));
        self.terminals.push(Terminal(up));
        loop {
            let line = lines.recv_timeout(STARTUP_TIMEOUT).expect("up becomes ready");
            if let Some((id, pid)) = parse_server_line(&line) {
                self.pids.insert(SAMPLE[usize::from(id) - 1].1, pid);
            } else if line == format!("ready http://127.0.0.1:{http}/") {
                return;
            }
        }
    }

    fn serve(&mut self, line: &str, config: &str) {
        let mut serve = self.shell(&format!("exec {line}"));
        let terminal = Terminal(serve.stderr(Stdio::null()).spawn().expect("sh starts"));
        let text = fs::read_to_string(self.directory.path().join(config)).expect("file exists");
        let port = text.lines().find_map(|line| line.strip_prefix("clientPort=")?.parse().ok());
        let port = port.expect("the configuration has a clientPort");
        wait_for(STARTUP_TIMEOUT, || mode(port)).unwrap_or_else(|| panic!("{line} did not start"));
        // The reader ends this one with Ctrl-C before trying `start` on the same file.
        if config != OWN_CONFIG {
            self.terminals.push(terminal);
        }
    }
}

impl Drop for Reader {
    fn drop(&mut self) {
        // A failure between `start` and `stop` would leave a daemon behind.
        let _ = self.shell(&format!("bin/zablab stop {OWN_CONFIG}")).output();
    }
}

#[test]
fn every_command_of_the_readme_works() {
    let steps = steps("README.md");
    assert!(steps.len() >= 20, "the README's code blocks were not found: {steps:?}");
    let mut reader = Reader::new();
    for step in steps {
        match step {
            Step::Shell { command, input } => reader.run_shell(&command, &input),
            Step::Python(code) => reader.run_python(&code),
        }
    }
}

#[test]
fn the_chinese_readme_has_the_same_commands() {
    assert_eq!(steps("README.zh-CN.md"), steps("README.md"));
}
