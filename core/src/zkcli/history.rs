//! The numbered command history, and the built-in commands that only print.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::command::{Builtin, Command, all};
use super::error::CliError;
use super::output::CommandOutput;
use super::words::split;
use crate::VERSION;

/// The number of previous commands that `history` shows.
const HISTORY_SHOWN: usize = 10;

/// All command lines so far, including the current one, indexed by command number.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct History {
    lines: Vec<String>,
}

impl History {
    /// Returns the number that the next command gets.
    pub fn next_number(&self) -> usize {
        self.lines.len()
    }

    /// Records and parses a command line. `redo` yields the earlier command. `warn` is called with
    /// a warning if the syntax is deprecated.
    ///
    /// # Errors
    /// Returns [`CliError::Usage`] if the line is not a valid command.
    pub fn enter_line(&mut self, line: &str, warn: impl FnMut(&str)) -> Result<Command, CliError> {
        self.lines.push(line.into());
        self.parse(&split(line).map_err(CliError::Usage)?, warn)
    }

    /// Like [`History::enter_line`], for a line that is already split into words.
    ///
    /// # Errors
    /// Returns [`CliError::Usage`] if the words are not a valid command.
    pub fn enter_words(
        &mut self,
        words: &[String],
        warn: impl FnMut(&str),
    ) -> Result<Command, CliError> {
        self.lines.push(words.join(" "));
        self.parse(words, warn)
    }

    fn parse(&mut self, words: &[String], mut warn: impl FnMut(&str)) -> Result<Command, CliError> {
        match Command::parse(words, &mut warn)? {
            Command::Builtin(Builtin::Redo(number)) => self.redo(number, warn),
            command => Ok(command),
        }
    }

    /// Returns the command with this number, which replaces the `redo` in the history.
    fn redo(&mut self, number: usize, warn: impl FnOnce(&str)) -> Result<Command, CliError> {
        let current = self.lines.len() - 1;
        let out_of_range = || CliError::Usage("Command index out of range".into());
        let line = self.lines[..current].get(number).cloned().ok_or_else(out_of_range)?;
        let command = Command::parse(&split(&line).map_err(CliError::Usage)?, warn)?;
        if matches!(command, Command::Builtin(Builtin::Redo(_))) {
            return Err(CliError::Usage("No redoing redos".into()));
        }
        self.lines[current] = line;
        Ok(command)
    }

    /// Returns the output of a built-in command. The caller performs its effect, if it has one.
    ///
    /// # Errors
    /// Fails if `help` names an unknown command.
    pub fn builtin_output(
        &self,
        builtin: &Builtin,
        prints_watches: bool,
    ) -> Result<CommandOutput, CliError> {
        Ok(match builtin {
            Builtin::Version => {
                CommandOutput::Text("version", format!("ZooKeeper CLI version: zablab {VERSION}"))
            }
            Builtin::History => {
                let first = self.lines.len().saturating_sub(HISTORY_SHOWN + 1);
                let shown = self.lines.iter().enumerate().skip(first);
                let lines = shown.map(|(number, line)| format!("{number} - {line}")).collect();
                CommandOutput::Lines("history", lines)
            }
            Builtin::PrintWatches(None) => {
                let state = if prints_watches { "on" } else { "off" };
                CommandOutput::Text("printwatches", format!("printwatches is {state}"))
            }
            Builtin::Help(None) => {
                let lines = all().iter().map(|spec| format!("\t{}", spec.usage_line())).collect();
                CommandOutput::Lines("help", lines)
            }
            Builtin::Help(Some(name)) => {
                let spec = all().into_iter().find(|spec| spec.name == name);
                let unknown = || CliError::UnknownCommand(name.into());
                CommandOutput::Text("help", spec.ok_or_else(unknown)?.help())
            }
            Builtin::Redo(_)
            | Builtin::PrintWatches(Some(_))
            | Builtin::Connect(_)
            | Builtin::Close
            | Builtin::Quit => CommandOutput::Done,
        })
    }
}
