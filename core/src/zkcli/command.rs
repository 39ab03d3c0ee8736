//! The shell's command table, parsing and dispatch.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::calls::CliSession;
use super::error::CliError;
use super::output::CommandOutput;
use super::quota::QuotaCommand;
use super::read::ReadCommand;
use super::reconfig::ReconfigCommand;
use super::spec::{CommandSpec, spec};
use super::watch::WatchCommand;
use super::words::{Arguments, parse_arguments};
use super::write::WriteCommand;
use super::{deprecated, quota, read, reconfig, watch, write};

/// A parsed command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Command {
    /// A command that reads znodes.
    Read(ReadCommand),
    /// A command that modifies znodes.
    Write(WriteCommand),
    /// A command that manages quotas.
    Quota(QuotaCommand),
    /// A command that adds or removes watches.
    Watch(WatchCommand),
    /// The command that reconfigures the ensemble.
    Reconfig(ReconfigCommand),
    /// A command built into the shell.
    Builtin(Builtin),
}

/// A built-in command that the shell handles locally.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Builtin {
    /// Shows recent commands.
    History,
    /// Reruns the command with this history index.
    Redo(usize),
    /// Shows or sets whether watch events are printed.
    PrintWatches(Option<bool>),
    /// Closes the session and opens a new one, optionally with a new connect string.
    Connect(Option<String>),
    /// Closes the session.
    Close,
    /// Closes the session and exits.
    Quit,
    /// Prints the client's version.
    Version,
    /// Lists all commands, or describes one.
    Help(Option<String>),
}

const BUILTIN_SPECS: &[CommandSpec] = &[
    spec("close", "", "close the session"),
    CommandSpec { words: 0..=1, ..spec("connect", "[host:port]", "open a new session") },
    spec("exit", "", "close the session and exit"),
    CommandSpec { words: 0..=1, ..spec("help", "[command]", "list or describe commands") },
    spec("history", "", "show recent commands"),
    CommandSpec {
        words: 0..=1,
        ..spec("printwatches", "on|off", "toggle printing of watch events")
    },
    spec("quit", "", "close the session and exit"),
    CommandSpec { words: 1..=1, ..spec("redo", "cmdno", "rerun a command from the history") },
    spec("version", "", "print the client version"),
];

/// Returns all commands, sorted by name.
pub(crate) fn all() -> Vec<&'static CommandSpec> {
    let groups =
        [BUILTIN_SPECS, read::SPECS, write::SPECS, quota::SPECS, watch::SPECS, reconfig::SPECS];
    let mut all: Vec<&CommandSpec> = groups.into_iter().flatten().collect();
    crate::sorted::sort_by(&mut all, |a, b| a.name < b.name);
    all
}

impl Command {
    /// Parses a command from its words. `warn` is called with a warning if the syntax is
    /// deprecated.
    ///
    /// # Errors
    /// Returns [`CliError::Usage`] if the command is unknown or its arguments are invalid.
    pub fn parse(words: &[String], warn: impl FnOnce(&str)) -> Result<Command, CliError> {
        let [name, rest @ ..] = words else {
            return Err(CliError::Usage("No command entered".into()));
        };
        let all = all();
        let spec = all.iter().find(|spec| spec.name == deprecated::current_name(name));
        let unknown = || CliError::UnknownCommand(name.into());
        let spec = spec.ok_or_else(unknown)?;

        let mut arguments = parse_arguments(rest, spec.flags).map_err(CliError::Usage)?;
        if let Some(text) = deprecated::rewrite_deprecated(name, spec, &mut arguments) {
            warn(&text);
        }
        if !spec.words.contains(&arguments.words.len()) {
            return Err(spec.usage_error());
        }

        if let Some(command) = read::parse(spec, &arguments) {
            return Ok(Command::Read(command));
        }
        if let Some(command) = write::parse(spec, &arguments)? {
            return Ok(Command::Write(command));
        }
        if let Some(command) = quota::parse(spec, &arguments)? {
            return Ok(Command::Quota(command));
        }
        if let Some(command) = watch::parse(spec, &arguments)? {
            return Ok(Command::Watch(command));
        }
        if let Some(command) = reconfig::parse(spec, &arguments)? {
            return Ok(Command::Reconfig(command));
        }
        parse_builtin(spec, &arguments).map(Command::Builtin)
    }
}

fn parse_builtin(spec: &CommandSpec, arguments: &Arguments) -> Result<Builtin, CliError> {
    let first = arguments.words.first();
    Ok(match spec.name {
        "close" => Builtin::Close,
        "connect" => Builtin::Connect(first.cloned()),
        "help" => Builtin::Help(first.cloned()),
        "history" => Builtin::History,
        "printwatches" => Builtin::PrintWatches(match first.map(String::as_str) {
            None => None,
            Some("on") => Some(true),
            Some("off") => Some(false),
            Some(_) => return Err(spec.usage_error()),
        }),
        "quit" | "exit" => Builtin::Quit,
        "redo" => Builtin::Redo(arguments.word(0).parse().map_err(|_| {
            CliError::Usage(format!("invalid command number '{}'", arguments.word(0)))
        })?),
        "version" => Builtin::Version,
        name => unreachable!("no parser for command {name}"),
    })
}

impl Command {
    /// Executes the command against the server. Returns `None` for a built-in command.
    ///
    /// # Errors
    /// Fails if a request fails.
    pub async fn run(
        &self,
        connection: &impl CliSession,
    ) -> Option<Result<CommandOutput, CliError>> {
        Some(match self {
            Command::Read(command) => command.run(connection).await,
            Command::Write(command) => command.run(connection).await,
            Command::Quota(command) => command.run(connection).await,
            Command::Watch(command) => command.run(connection).await,
            Command::Reconfig(command) => command.run(connection).await,
            Command::Builtin(_) => return None,
        })
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::super::output::DataFormat;
    use super::super::words::split;
    use super::*;

    pub(crate) fn parse(line: &str) -> Result<Command, CliError> {
        Command::parse(&split(line).expect("unbalanced quotes"), |_| {})
    }

    fn parse_error(line: &str) -> String {
        let trouble = parse(line).expect_err("parsing should fail");
        assert_eq!(trouble.exit_code(), 2, "{line}");
        trouble.to_string()
    }

    #[test]
    fn every_command_has_a_parser_and_a_help() {
        for spec in all() {
            let words: Vec<String> = core::iter::once(spec.name.to_owned())
                .chain((0..*spec.words.start()).map(|_| "/a".to_owned()))
                .collect();
            // Some commands also need an option or a number; this only checks that a parser exists.
            let _ = Command::parse(&words, |_| {});
            assert!(spec.help().starts_with(&spec.usage_line()), "{}", spec.name);
            let too_many = [words, vec!["/b".to_owned(); 8]].concat();
            assert!(Command::parse(&too_many, |_| {}).is_err(), "{}", spec.name);
        }
        let names: Vec<&str> = all().iter().map(|spec| spec.name).collect();
        let mut once = names.clone();
        once.dedup();
        assert_eq!(names, once);
    }

    #[test]
    fn parses_commands() {
        let get = ReadCommand::Get {
            path: "/a".into(),
            watch: true,
            stat: true,
            form: DataFormat::Base64,
        };
        assert_eq!(parse("get -sw /a -b"), Ok(Command::Read(get)));
        let delete = WriteCommand::Delete { path: "/a".into(), version: 3 };
        assert_eq!(parse("delete /a -v 3"), Ok(Command::Write(delete)));
        assert_eq!(parse("redo 4"), Ok(Command::Builtin(Builtin::Redo(4))));
        assert_eq!(
            parse("printwatches off"),
            Ok(Command::Builtin(Builtin::PrintWatches(Some(false))))
        );
        assert_eq!(parse("connect"), Ok(Command::Builtin(Builtin::Connect(None))));
    }

    #[test]
    fn parses_deprecated_syntax() {
        for (older, today) in [
            ("get /a watch", "get -w /a"),
            ("ls / true", "ls -w /"),
            ("stat /a 1", "stat -w /a"),
            ("ls2 /a watch", "ls -s -w /a"),
            ("rmr /a", "deleteall /a"),
            ("delete /a 0", "delete -v 0 /a"),
            ("set /a x 7", "set -v 7 /a x"),
            ("setAcl /a world:anyone:r 2", "setAcl -v 2 /a world:anyone:r"),
        ] {
            let (words, mut said) = (split(older).expect("unbalanced quotes"), String::new());
            let command = Command::parse(&words, |remark| said.push_str(remark));
            assert_eq!(command.expect(older), parse(today).expect(today));
            assert!(said.contains("has been deprecated"), "{older}: {said}");
        }
        for line in ["get /a /b", "delete /a /b", "delete -v 1 /a 2", "ls / watch more"] {
            parse_error(line);
        }
    }

    #[test]
    fn rejects_invalid_commands() {
        assert_eq!(parse_error(""), "No command entered");
        assert_eq!(parse_error("frobnicate"), "Command not found frobnicate");
        assert_eq!(parse_error("ls"), "ls [-s] [-w] [-R] path");
        assert_eq!(parse_error("ls -z /a"), "Unrecognized option: -z");
        assert_eq!(parse_error("set /a two words"), "set [-s] [-v version] [-b] path data");
        assert_eq!(parse_error("delete -v x /a"), "delete -v: invalid number 'x'");
        assert_eq!(parse_error("redo x"), "invalid command number 'x'");
    }
}
