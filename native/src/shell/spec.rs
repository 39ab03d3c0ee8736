//! Syntax descriptions of the shell's commands.

use std::ops::RangeInclusive;

use super::trouble::Trouble;
use super::words::Flag;

/// The name, syntax and help text of a command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Spec {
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
pub const fn spec(name: &'static str, usage: &'static str, about: &'static str) -> Spec {
    Spec { name, usage, about, flags: &[], words: 0..=0 }
}

impl Spec {
    /// Returns the one-line usage text.
    pub fn line(&self) -> String {
        [self.name, " ", self.usage].concat().trim_end().to_owned()
    }

    /// Returns a usage error for this command.
    pub fn misused(&self) -> Trouble {
        Trouble::Usage(self.line())
    }

    /// Returns the command's full help text.
    pub fn help(&self) -> String {
        let mut lines = vec![self.line(), format!("    {}", self.about)];
        lines.extend(self.flags.iter().map(|flag| {
            let name = match flag.value {
                Some(value) => format!("-{} {value}", flag.name),
                None => format!("-{}", flag.name),
            };
            format!("    {name:<14} {}", flag.about)
        }));
        lines.join("\n")
    }

    /// Parses the integer value of option `flag`.
    ///
    /// # Errors
    /// Fails if `text` is not an integer or is out of range.
    pub fn number<N: std::str::FromStr>(&self, flag: &str, text: &str) -> Result<N, Trouble> {
        let wrong = |_| Trouble::Usage(format!("{} -{flag}: invalid number '{text}'", self.name));
        text.parse().map_err(wrong)
    }
}
