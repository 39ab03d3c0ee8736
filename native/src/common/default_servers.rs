//! The servers that a client command uses if its arguments name none.

use std::env::{self, VarError};

use zablab_core::client::ConnectString;

/// The environment variable with the connect string, which `up` and `explore` set for a command.
pub(crate) const SERVERS_VARIABLE: &str = "ZABLAB_SERVERS";
/// The default of `zkCli.sh`.
const LOCAL_SERVER: &str = "localhost:2181";

/// Returns the connect string in the environment, or the local server if there is none.
///
/// # Errors
/// Fails if the variable is invalid, because the local server may belong to another ensemble.
pub(crate) fn default_servers() -> Result<String, String> {
    from_variable(env::var(SERVERS_VARIABLE))
}

fn from_variable(value: Result<String, VarError>) -> Result<String, String> {
    match value {
        Ok(servers) if !servers.is_empty() => match ConnectString::parse(&servers) {
            Ok(_) => Ok(servers),
            Err(error) => Err(format!("{SERVERS_VARIABLE}: {error}")),
        },
        Ok(_) | Err(VarError::NotPresent) => Ok(LOCAL_SERVER.into()),
        Err(VarError::NotUnicode(_)) => Err(format!("{SERVERS_VARIABLE}: invalid UTF-8")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn empty_variable_counts_as_unset() {
        for value in [Ok(String::new()), Err(VarError::NotPresent)] {
            assert_eq!(from_variable(value).as_deref(), Ok(LOCAL_SERVER));
        }
    }
}
