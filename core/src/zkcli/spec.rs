//! Syntax descriptions of the shell's commands.

use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::{format, vec};
use core::ops::RangeInclusive;

use super::error::CliError;
use super::words::{Arguments, Flag};

/// The name, syntax and help text of a command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct CommandSpec {
    /// The command name.
    pub name: &'static str,
    /// The argument synopsis, as `zkCli.sh` prints it.
    pub usage: &'static str,
    /// A short description of the command.
    pub about: &'static str,
    /// The command's options.
    pub flags: &'static [Flag],
    /// The allowed number of positional arguments.
    pub words: RangeInclusive<usize>,
}

/// Creates the spec of a command with no options or arguments.
pub(crate) const fn spec(
    name: &'static str,
    usage: &'static str,
    about: &'static str,
) -> CommandSpec {
    CommandSpec { name, usage, about, flags: &[], words: 0..=0 }
}

impl CommandSpec {
    /// Returns the one-line usage text.
    pub(crate) fn usage_line(&self) -> String {
        [self.name, " ", self.usage].concat().trim_end().to_owned()
    }

    /// Returns a usage error for this command.
    pub(crate) fn usage_error(&self) -> CliError {
        CliError::Usage(self.usage_line())
    }

    /// Returns the command's full help text.
    pub(crate) fn help(&self) -> String {
        let mut lines = vec![self.usage_line(), format!("    {}", self.about)];
        lines.extend(self.flags.iter().map(|flag| {
            let name = match flag.value {
                Some(value) => format!("-{} {value}", flag.name),
                None => format!("-{}", flag.name),
            };
            format!("    {name:<14} {}", flag.about)
        }));
        lines.join("\n")
    }

    /// Parses the integer value of option `flag`, if it is given.
    ///
    /// # Errors
    /// Fails if the value is not an integer or is out of range.
    pub(crate) fn number<N: core::str::FromStr>(
        &self,
        arguments: &Arguments,
        flag: &str,
    ) -> Result<Option<N>, CliError> {
        let Some(text) = arguments.value(flag) else { return Ok(None) };
        let wrong = |_| CliError::Usage(format!("{} -{flag}: invalid number '{text}'", self.name));
        text.parse().map(Some).map_err(wrong)
    }
}
