//! `zablab cli`: a client that runs one command, a script on standard input, or an interactive
//! prompt.
//!
//! Session management is in the core's [`zablab_core::client::Session`], and the commands are in
//! [`zablab_core::zkcli`]. This module connects them to sockets and the terminal.

mod args;
mod complete;
pub mod connection;
mod console;
mod handshake;
pub mod json;
mod prompt;
pub mod security;

use std::io::{self, IsTerminal};
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use tokio::signal;
use tokio::time::{sleep, timeout};
use zablab_core::client::ConnectString;
use zablab_core::zkcli::output::{CommandOutput, format_prompt};
use zablab_core::zkcli::pasted::{CommandLine, read_commands};
use zablab_core::zkcli::{Builtin, CliError, Command, History, split};

pub use self::args::{ClientArgs, HELP};
use self::complete::Completion;
use self::connection::{Connection, SessionOptions};
use self::console::Console;
use self::prompt::{Prompt, ReadResult};
use crate::common::failure::Failure;
use crate::common::threads;

/// How long to wait for the initial connection before showing the prompt.
const INITIAL_CONNECT_WAIT: Duration = Duration::from_millis(500);
/// The interval at which the session state is polled while connecting.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
const NOT_UTF8: &str = "Skipped a command that is not UTF-8; save the input as UTF-8";

/// The options of the command-line client.
#[derive(Clone, Debug)]
struct ShellOptions {
    /// The connect string.
    server: String,
    /// The options of the current session.
    session: SessionOptions,
    /// Whether to print JSON.
    json: bool,
    /// The command to run, or empty to read commands from the prompt or standard input.
    words: Vec<String>,
}

/// The current session, which the `connect` command replaces.
#[derive(Clone, Debug)]
struct CurrentSession(Arc<RwLock<Arc<Connection>>>);

impl CurrentSession {
    fn get(&self) -> Arc<Connection> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn set(&self, connection: Connection) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(connection);
    }
}

/// Runs the client.
///
/// # Errors
/// Fails if the arguments are invalid, the terminal cannot be used, or the last command failed.
pub fn run_client(args: ClientArgs) -> Result<(), Failure> {
    let options = args.into_options().map_err(Failure::config)?;
    match run(options).map_err(Failure::config)? {
        0 => Ok(()),
        code => Err(Failure { code, message: String::new() }),
    }
}

/// Runs the shell and returns its exit code.
fn run(setup: ShellOptions) -> Result<u8, String> {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    let runtime = threads::build_runtime(builder.worker_threads(1));
    let runtime = runtime.map_err(|failure| failure.message)?;

    let code = runtime.block_on(async {
        let mut shell = Shell::new(setup);
        let code = shell.run().await;
        shell.current.get().close().await;
        code
    });
    // Do not wait for the input thread, which may block on the terminal forever.
    runtime.shutdown_background();
    code
}

/// The outcome of one command line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Outcome {
    code: u8,
    quits: bool,
}

struct Shell {
    setup: ShellOptions,
    is_interactive: bool,
    screen: Arc<Console>,
    current: CurrentSession,
    history: History,
}

impl Shell {
    fn new(setup: ShellOptions) -> Shell {
        let is_one = !setup.words.is_empty();
        let out = io::stdout().is_terminal();
        let is_interactive = !is_one && out && io::stdin().is_terminal();
        // A script with text output sees connection loss as command errors, so omit state events.
        let prints_states = !is_one && (is_interactive || setup.json);
        let screen = Arc::new(Console::new(setup.json, prints_states, out));

        let connection = open(&setup.session, &screen);
        let current = CurrentSession(Arc::new(RwLock::new(Arc::new(connection))));
        Shell { setup, is_interactive, screen, current, history: History::default() }
    }

    async fn run(&mut self) -> Result<u8, String> {
        if let Some(command) = pasted_arguments(&self.setup.words) {
            return Ok(self.enter(&command).await.code);
        }
        if !self.setup.words.is_empty() {
            let warn = |text: &str| self.screen.print_stderr(text);
            let command = self.history.enter_words(&self.setup.words, warn);
            return Ok(self.execute(command).await.code);
        }

        let mut prompt = if self.is_interactive {
            self.print_welcome().await?;
            let runtime = tokio::runtime::Handle::current();
            let completion = Completion { current: self.current.clone(), runtime };
            let editor = Prompt::editor(completion, &self.screen);
            editor.map_err(|error| format!("cannot initialize the terminal: {error}"))?
        } else {
            Prompt::stdin()
        };

        let mut code = 0;
        'input: loop {
            let (text, is_utf8) = match prompt.next(self.prompt()).await {
                ReadResult::End => break,
                ReadResult::Interrupted => continue,
                ReadResult::Failed(error) => return Err(format!("cannot read the input: {error}")),
                ReadResult::Line(text) => (text, true),
                ReadResult::Undecoded(text) => (text, false),
            };
            for command in read_commands(&text) {
                // Running the command would store damaged data. A damaged comment has been dropped.
                let ended = if is_utf8 || !command.line.contains(char::REPLACEMENT_CHARACTER) {
                    self.enter(&command).await
                } else {
                    self.report_error(&CliError::Usage(NOT_UTF8.to_owned()))
                };
                // As in `zkCli.sh`, `quit` keeps the exit code of the command before it.
                if ended.quits {
                    break 'input;
                }
                code = ended.code;
            }
        }
        Ok(if self.is_interactive { 0 } else { code })
    }

    /// Waits for the initial connection and prints the welcome message.
    async fn print_welcome(&self) -> Result<(), String> {
        let server = &self.setup.server;
        self.screen.print_stderr(&format!("Connecting to {server}"));
        let max_wait = if self.setup.session.wait_for_connection {
            Duration::from_millis(self.setup.session.timeout_ms.into())
        } else {
            INITIAL_CONNECT_WAIT
        };

        if !self.connects_within(max_wait).await && self.setup.session.wait_for_connection {
            return Err(format!("cannot connect to {server}"));
        }
        self.screen.print_stderr("Type help to list commands, Tab to complete, Ctrl-D to exit.");
        Ok(())
    }

    async fn connects_within(&self, max_wait: Duration) -> bool {
        let connection = self.current.get();
        let connected = timeout(max_wait, async {
            while !connection.is_connected() {
                sleep(POLL_INTERVAL).await;
            }
        });
        connected.await.is_ok()
    }

    fn prompt(&self) -> String {
        format_prompt(&self.setup.server, self.current.get().state(), self.history.next_number())
    }

    async fn enter(&mut self, entered: &CommandLine) -> Outcome {
        let command = self.history.enter_line(&entered.line, |text| self.screen.print_stderr(text));
        let outcome = self.execute(command).await;
        if let Some(note) = entered.note {
            self.screen.print_stderr(&note.to_string());
        }
        outcome
    }

    async fn execute(&mut self, parsed: Result<Command, CliError>) -> Outcome {
        let command = match parsed {
            Ok(command) => command,
            Err(error) => return self.report_error(&error),
        };
        let connection = self.current.get();
        let result = match &command {
            Command::Builtin(Builtin::Quit) => return Outcome { code: 0, quits: true },
            Command::Builtin(own) => self.run_builtin(own).await,
            _ if !connection.is_alive() => Err(CliError::NotConnected),
            asking => self.run_interruptible(asking, &connection).await,
        };
        match result {
            Ok(answer) => {
                self.screen.print_output(&answer);
                Outcome { code: 0, quits: false }
            }
            Err(error) => self.report_error(&error),
        }
    }

    fn report_error(&self, trouble: &CliError) -> Outcome {
        self.screen.print_error(trouble);
        Outcome { code: trouble.exit_code(), quits: false }
    }

    /// Runs a command. At an interactive prompt, Ctrl-C cancels the wait instead of exiting.
    async fn run_interruptible(
        &self,
        command: &Command,
        connection: &Connection,
    ) -> Result<CommandOutput, CliError> {
        let interrupted = async {
            if self.is_interactive { signal::ctrl_c().await } else { std::future::pending().await }
        };
        tokio::select! {
            result = command.run(connection) => result.unwrap_or(Ok(CommandOutput::Done)),
            _ = interrupted => {
                Err(CliError::Failed("Interrupted; the outcome is unknown".into()))
            }
        }
    }

    async fn run_builtin(&mut self, builtin: &Builtin) -> Result<CommandOutput, CliError> {
        match builtin {
            Builtin::PrintWatches(Some(enabled)) => self.screen.set_prints_watches(*enabled),
            Builtin::Close => self.current.get().close().await,
            Builtin::Connect(server) => {
                let server = server.clone().unwrap_or_else(|| self.setup.server.clone());
                let hosts = ConnectString::parse(&server);
                let hosts = hosts.map_err(|error| CliError::Usage(error.to_string()))?;
                self.current.get().close().await;
                self.setup.server = server;
                self.setup.session.hosts = hosts;
                self.current.set(open(&self.setup.session, &self.screen));
                // Wait briefly so that the next prompt shows the connected state.
                self.connects_within(INITIAL_CONNECT_WAIT).await;
            }
            _ => {}
        }
        self.history.builtin_output(builtin, self.screen.prints_watches())
    }
}

/// Reads the program's arguments as a pasted line if they have characters outside ASCII, and if
/// joining them loses no quoting.
fn pasted_arguments(words: &[String]) -> Option<CommandLine> {
    let line = words.join(" ");
    let is_lossless = !line.contains(['\r', '\n']) && split(&line).is_ok_and(|it| it == words);
    if !is_lossless || line.is_ascii() {
        return None;
    }
    read_commands(&line).pop()
}

fn open(options: &SessionOptions, screen: &Arc<Console>) -> Connection {
    let screen = Arc::clone(screen);
    Connection::open(options.clone(), move |notice| screen.print_notification(&notice))
}
