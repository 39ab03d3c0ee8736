//! Encodes an unknown command in the released [`CliError`], which cannot gain a variant for it.

use alloc::format;

use crate::zkcli::CliError;

/// The wording of `zkCli.sh`.
const PREFIX: &str = "Command not found ";

impl CliError {
    pub(crate) fn unknown_command(name: &str) -> CliError {
        CliError::Usage(format!("{PREFIX}{name}"))
    }

    pub(crate) fn is_unknown_command(&self) -> bool {
        matches!(self, CliError::Usage(message) if message.starts_with(PREFIX))
    }
}
