//! The arguments of `zablab cli`, including the single-dash options of `zkCli.sh`.

use std::time::Duration;

use clap::Args;
use zablab_core::client::ConnectString;

use super::ShellOptions;
use super::connection::SessionOptions;
use super::security::SecurityArgs;
use crate::common::default_servers::default_servers;
use crate::common::session_timeout;

const ZK_CLI_OPTIONS: [&str; 5] =
    ["-server", "-timeout", "-r", "-waitforconnection", "-client-configuration"];

/// The text after the options in `zablab cli --help`.
pub const HELP: &str = "\
The commands are those of zkCli.sh; `zablab cli help` lists them. Its options -server, -timeout,
-r, -waitforconnection and -client-configuration are accepted directly before the command.

As with zkCli.sh, -D options in CLIENT_JVMFLAGS and JVMFLAGS enable TLS (zookeeper.client.secure,
zookeeper.ssl.*) and SASL DIGEST-MD5 (java.security.auth.login.config).

Without a command, a prompt is shown on a terminal; otherwise each input line is run as a
command, and a failed command does not stop the following ones.

With --json, each command prints a one-line object: {\"result\": ...} or {\"error\": ...}; watches
print {\"event\": ...}. Non-UTF-8 data is base64-encoded, as indicated by \"encoding\".

The exit code is that of the last command other than quit: 0 success, 1 server error,
2 invalid arguments, 3 no connection.";

/// Arguments of `cli`.
#[derive(Debug, Args)]
pub struct ClientArgs {
    /// Connect string, with an optional chroot path: host:port,host:port/path.
    /// Default: $ZABLAB_SERVERS, or localhost:2181.
    #[arg(long, value_name = "HOSTS")]
    pub server: Option<String>,
    /// Requested session timeout. A bare number means milliseconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "30s", value_parser = session_timeout::PARSER)]
    pub timeout: Duration,
    /// Allow connecting to a read-only server when no read-write server is available.
    #[arg(long)]
    pub read_only: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
    /// Wait up to the session timeout for a connection instead of failing after trying each server
    /// once.
    #[arg(long)]
    pub wait_for_connection: bool,
    #[command(flatten)]
    pub security: SecurityArgs,
    /// A zkCli.sh command and its arguments.
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    pub command: Vec<String>,
}

impl ClientArgs {
    /// Loads the TLS and SASL settings that the arguments and the environment select.
    pub(super) fn into_options(mut self) -> Result<ShellOptions, String> {
        self.take_zk_cli_options()?;

        let security = self.security.load()?;
        let server = self.server.map_or_else(default_servers, Ok)?;
        let session = SessionOptions {
            hosts: ConnectString::parse(&server).map_err(|error| error.to_string())?,
            timeout_ms: session_timeout::to_millis(self.timeout).unsigned_abs(),
            read_only: self.read_only,
            refuses_writes: false,
            wait_for_connection: self.wait_for_connection,
            security,
        };
        Ok(ShellOptions { server, session, json: self.json, words: self.command })
    }

    /// Parses and removes the single-dash `zkCli.sh` options at the start of the command.
    fn take_zk_cli_options(&mut self) -> Result<(), String> {
        let mut words = std::mem::take(&mut self.command).into_iter().peekable();
        while let Some(option) = words.next_if(|word| ZK_CLI_OPTIONS.contains(&word.as_str())) {
            match option.as_str() {
                "-server" => self.server = Some(words.next().ok_or("-server requires host:port")?),
                "-timeout" => {
                    let value = words.next().ok_or("-timeout requires a duration")?;
                    self.timeout = session_timeout::PARSER
                        .parse(&value)
                        .map_err(|error| format!("invalid -timeout '{value}': {error}"))?;
                }
                "-client-configuration" => {
                    let file = words.next().ok_or("-client-configuration requires a file")?;
                    self.security.client_configuration = Some(file.into());
                }
                "-r" => self.read_only = true,
                _ => self.wait_for_connection = true,
            }
        }
        self.command = words.collect();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use clap::{Command, FromArgMatches};

    use super::*;

    #[test]
    fn both_timeout_options_take_the_same_durations() {
        for option in ["--timeout", "-timeout"] {
            for value in ["5000", "5s"] {
                let command = ClientArgs::augment_args(Command::new("cli"));
                let matches = command.get_matches_from(["cli", option, value]);
                let mut args = ClientArgs::from_arg_matches(&matches).expect("valid arguments");

                assert_eq!(args.take_zk_cli_options(), Ok(()));
                assert_eq!(args.timeout, Duration::from_secs(5), "{option} {value}");
            }
        }
    }
}
