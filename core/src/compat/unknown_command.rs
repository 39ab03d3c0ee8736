//! Encodes an unknown command in the released [`CliError`], which cannot gain a variant for it.

use alloc::format;

use crate::zkcli::CliError;

/// The wording of `zkCli.sh`.
const PREFIX: &str = "Command not found ";

impl CliError {
    pub(crate) fn unknown_command(name: &str) -> CliError {
        CliError::Usage(format!("{PREFIX}{name}"))
    }

    /// Other messages can begin with a typed argument, and thus with the prefix. They continue with
    /// several words.
    pub(crate) fn is_unknown_command(&self) -> bool {
        let CliError::Usage(message) = self else { return false };
        message.strip_prefix(PREFIX).is_some_and(|name| !name.contains(' '))
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::String;
    use alloc::vec::Vec;

    use crate::zkcli::Command;

    fn is_unknown(words: &[&str]) -> bool {
        let words: Vec<String> = words.iter().map(|word| (*word).into()).collect();
        Command::parse(&words, |_| {}).is_err_and(|error| error.is_unknown_command())
    }

    #[test]
    fn an_argument_is_not_taken_for_an_unknown_command() {
        assert!(is_unknown(&["list", "/"]));
        assert!(!is_unknown(&["set", "-b", "/a", "Command not found %"]));
        assert!(!is_unknown(&["create", "/a", "d", "Command not found x"]));
    }
}
