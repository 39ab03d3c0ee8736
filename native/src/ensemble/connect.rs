//! The options with which `up` and `explore` fit a test that was not written for Zablab.
//!
//! Such a test takes its connect string from a variable or an argument of its own, or has a fixed
//! address.

use std::ffi::{OsStr, OsString};
use std::fmt;
use std::os::unix::ffi::{OsStrExt, OsStringExt};
use std::str::FromStr;

use clap::Args;
use tokio::process::Command;

use super::fault::CONTROL_VARIABLE;
use crate::common::default_servers::SERVERS_VARIABLE;

/// The variables that every command gets, and that `--env` therefore cannot set.
const RESERVED_VARIABLES: [&str; 3] = [SERVERS_VARIABLE, CONTROL_VARIABLE, "PATH"];
const PLACEHOLDER: &str = "{servers}";
/// Stands for the literal text of the placeholder.
const ESCAPED_PLACEHOLDER: &str = "{{servers}}";
/// Belongs to the shell in `sh -c SCRIPT`.
const SHELL_VARIABLE: &str = "${servers}";

/// How the command finds the ensemble.
#[derive(Debug, Default, Args)]
pub struct ConnectArgs {
    /// Set a variable for the command, such as 'ZK_URL=zookeeper://{servers}'. The connect string
    /// replaces {servers}, here and in the command's arguments. Can be repeated.
    #[arg(long, value_name = "NAME=VALUE", requires = "command")]
    pub env: Vec<Variable>,
    /// Client port of server 1; further servers use consecutive ports. Default: free ports, or 2181
    /// for `up` without --temporary.
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    pub client_port: Option<u16>,
}

impl ConnectArgs {
    /// Returns the command that `words` describe, with the connect string `servers` in its
    /// arguments and its environment.
    ///
    /// # Panics
    /// Panics if `words` is empty.
    pub fn command(&self, words: &[OsString], servers: &str) -> Command {
        let (program, arguments) = words.split_first().expect("the caller has a command");
        let mut command = Command::new(program);
        command.args(arguments.iter().map(|argument| substitute(argument, servers)));

        command.env(SERVERS_VARIABLE, servers);
        for Variable { name, value } in &self.env {
            command.env(name, substitute(value.as_ref(), servers));
        }
        command
    }
}

/// The value of one `--env` option. It prints as it was written.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Variable {
    name: String,
    value: String,
}

impl FromStr for Variable {
    type Err = String;

    fn from_str(text: &str) -> Result<Variable, String> {
        let Some((name, value)) = text.split_once('=').filter(|(name, _)| !name.is_empty()) else {
            return Err(format!("expected NAME=VALUE, such as 'ZK_HOSTS={PLACEHOLDER}'"));
        };
        if RESERVED_VARIABLES.contains(&name) {
            return Err(format!("zablab sets {name} itself"));
        }
        Ok(Variable { name: name.into(), value: value.into() })
    }
}

impl fmt::Display for Variable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", self.name, self.value)
    }
}

/// Replaces each placeholder with `servers`. An argument need not be valid UTF-8.
fn substitute(text: &OsStr, servers: &str) -> OsString {
    let replacements = [
        (SHELL_VARIABLE, SHELL_VARIABLE),
        (ESCAPED_PLACEHOLDER, PLACEHOLDER),
        (PLACEHOLDER, servers),
    ];

    let mut result = Vec::new();
    let mut rest = text.as_bytes();
    while let Some(first) = rest.first() {
        let found = replacements.iter().find(|(pattern, _)| rest.starts_with(pattern.as_bytes()));
        if let Some((pattern, replacement)) = found {
            result.extend(replacement.as_bytes());
            rest = &rest[pattern.len()..];
        } else {
            result.push(*first);
            rest = &rest[1..];
        }
    }
    OsString::from_vec(result)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replaces_only_the_placeholder() {
        for (text, expected) in [
            (&b"{servers}"[..], &b"a:1,b:2"[..]),
            (b"zk://{servers}/app?also={servers}", b"zk://a:1,b:2/app?also=a:1,b:2"),
            (br#"{"zk":{"hosts":"{servers}"}}"#, br#"{"zk":{"hosts":"a:1,b:2"}}"#),
            (b"\xff{servers}", b"\xffa:1,b:2"),
            (b"{{servers}}", b"{servers}"),
            (b"${servers} {server} {} {servers", b"${servers} {server} {} {servers"),
        ] {
            assert_eq!(substitute(OsStr::from_bytes(text), "a:1,b:2"), OsStr::from_bytes(expected));
        }
    }

    #[test]
    fn parses_variables() {
        for text in ["ZK={servers}", "OPTIONS=-Dzk={servers}", "EMPTY="] {
            assert_eq!(text.parse::<Variable>().map(|it| it.to_string()), Ok(text.into()));
        }
        for invalid in ["", "ZK", "={servers}", "PATH=/bin", "ZABLAB_CONTROL=x"] {
            assert!(invalid.parse::<Variable>().is_err(), "{invalid}");
        }
    }
}
