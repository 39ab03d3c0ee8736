//! Command errors, with the messages of `zkCli.sh` and their exit codes.
//!
//! Source: `CliWrapperException`, `KeeperException.getCodeMessage`, `PathUtils.validatePath`.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use core::fmt;

use crate::client::CallError;
use crate::wire::client::ErrorCode;

/// The error of a failed shell command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CliError {
    /// There is no command of this name.
    UnknownCommand(String),
    /// The command's arguments are invalid.
    Usage(String),
    /// The server rejected the request.
    Refused {
        /// See [`ErrorCode`].
        code: i32,
        /// The path of the affected znode.
        path: Option<String>,
    },
    /// No server was reachable, or the session has ended.
    Lost {
        /// See [`ErrorCode`].
        code: ErrorCode,
        /// The path of the affected znode.
        path: Option<String>,
    },
    /// The session was closed.
    NotConnected,
    /// Any other failure, with its message.
    Failed(String),
}

impl CliError {
    /// Converts the error of a call for the znode at `path`.
    pub fn from_call_error(error: CallError, path: Option<&str>) -> CliError {
        let about = || path.map(str::to_owned);
        match error {
            CallError::Refused { code } => CliError::Refused { code, path: about() },
            CallError::ConnectionLoss => {
                CliError::Lost { code: ErrorCode::ConnectionLoss, path: about() }
            }
            CallError::SessionExpired => {
                CliError::Lost { code: ErrorCode::SessionExpired, path: about() }
            }
            CallError::AuthFailed => CliError::Lost { code: ErrorCode::AuthFailed, path: about() },
            CallError::Closed => CliError::NotConnected,
            CallError::BadPath => CliError::Usage(invalid_path_message(path.unwrap_or_default())),
            error => CliError::Failed(error.to_string()),
        }
    }

    /// Returns the process exit code for this error.
    pub fn exit_code(&self) -> u8 {
        match self {
            CliError::Refused { .. } | CliError::Failed(_) => 1,
            CliError::UnknownCommand(_) | CliError::Usage(_) => 2,
            CliError::Lost { .. } | CliError::NotConnected => 3,
        }
    }
}

impl fmt::Display for CliError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CliError::UnknownCommand(name) => write!(f, "Command not found {name}"),
            CliError::Usage(message) | CliError::Failed(message) => f.write_str(message),
            CliError::NotConnected => f.write_str("Not connected"),
            CliError::Lost { code, path } => write_keeper_error(code.to_wire(), path.as_deref(), f),
            CliError::Refused { code, path } => write_keeper_error(*code, path.as_deref(), f),
        }
    }
}

fn write_keeper_error(code: i32, path: Option<&str>, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let known = ErrorCode::from_wire(code);
    let words = match known {
        Some(ErrorCode::NoNode) => "Node does not exist: ",
        Some(ErrorCode::NoChildrenForEphemerals) => "Ephemerals cannot have children: ",
        Some(ErrorCode::NodeExists) => "Node already exists: ",
        Some(ErrorCode::NotEmpty) => "Node not empty: ",
        Some(ErrorCode::NotReadOnly) => "Not a read-only call: ",
        Some(ErrorCode::InvalidAcl) => "Acl is not valid : ",
        Some(ErrorCode::NoAuth) => "Insufficient permission : ",
        Some(ErrorCode::BadArguments) => "Arguments are not valid : ",
        Some(ErrorCode::BadVersion) => "version No is not valid : ",
        Some(ErrorCode::QuotaExceeded) => "Quota has exceeded : ",
        Some(ErrorCode::ReconfigInProgress) => {
            return f.write_str(
                "Another reconfiguration is in progress -- \
                 concurrent reconfigs not supported (yet)",
            );
        }
        Some(ErrorCode::NewConfigNoQuorum) => {
            return f.write_str(
                "No quorum of new config is connected and up-to-date with the leader of last \
                 committed config - try invoking reconfiguration after new servers are connected \
                 and synced",
            );
        }
        _ => {
            write!(f, "KeeperErrorCode = ")?;
            match known.and_then(code_message) {
                Some(short) => f.write_str(short)?,
                None => write!(f, "Unknown error {code}")?,
            }
            if let Some(path) = path {
                write!(f, " for {path}")?;
            }
            return Ok(());
        }
    };
    write!(f, "{words}{}", path.unwrap_or("null"))
}

/// Returns ZooKeeper's message for an error code.
fn code_message(code: ErrorCode) -> Option<&'static str> {
    Some(match code {
        ErrorCode::Ok => "ok",
        ErrorCode::SystemError => "SystemError",
        ErrorCode::RuntimeInconsistency => "RuntimeInconsistency",
        ErrorCode::DataInconsistency => "DataInconsistency",
        ErrorCode::ConnectionLoss => "ConnectionLoss",
        ErrorCode::MarshallingError => "MarshallingError",
        ErrorCode::Unimplemented => "Unimplemented",
        ErrorCode::OperationTimeout => "OperationTimeout",
        ErrorCode::ApiError => "APIError",
        ErrorCode::SessionExpired => "Session expired",
        ErrorCode::InvalidCallback => "Invalid callback",
        ErrorCode::AuthFailed => "AuthFailed",
        ErrorCode::SessionMoved => "Session moved",
        ErrorCode::EphemeralOnLocalSession => "Ephemeral node on local session",
        ErrorCode::NoWatcher => "No such watcher",
        ErrorCode::ReconfigDisabled => "Reconfig is disabled",
        ErrorCode::SessionClosedRequireSaslAuth => {
            "Session closed because client failed to authenticate"
        }
        ErrorCode::ThrottledOp => "Op throttled due to high load",
        _ => return None,
    })
}

/// Explains why a path is invalid, using the messages of `PathUtils.validatePath`.
fn invalid_path_message(path: &str) -> String {
    if path.is_empty() {
        return "Path length must be > 0".into();
    }
    if !path.starts_with('/') {
        return "Path must start with / character".into();
    }
    if path.ends_with('/') {
        return "Path must not end with / character".into();
    }

    let why = path[1..].split('/').find_map(|name| match name {
        "" => Some("empty node name specified"),
        "." | ".." => Some("relative paths not allowed"),
        _ => None,
    });
    let why = why.unwrap_or("invalid character");
    format!("Invalid path string \"{}\" caused by {why}", path.escape_debug())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write_keeper_error(code: i32) -> CliError {
        CliError::from_call_error(CallError::Refused { code }, Some("/a"))
    }

    #[test]
    fn errors_are_named_as_in_zk_cli() {
        for (code, expected) in [
            (-101, "Node does not exist: /a"),
            (-110, "Node already exists: /a"),
            (-111, "Node not empty: /a"),
            (-108, "Ephemerals cannot have children: /a"),
            (-103, "version No is not valid : /a"),
            (-102, "Insufficient permission : /a"),
            (-121, "KeeperErrorCode = No such watcher for /a"),
            (-6, "KeeperErrorCode = Unimplemented for /a"),
            (-999, "KeeperErrorCode = Unknown error -999 for /a"),
        ] {
            assert_eq!(write_keeper_error(code).to_string(), expected);
            assert_eq!(write_keeper_error(code).exit_code(), 1);
        }
        let lost = CliError::from_call_error(CallError::ConnectionLoss, Some("/a"));
        assert_eq!(lost.to_string(), "KeeperErrorCode = ConnectionLoss for /a");
        assert_eq!(lost.exit_code(), 3);
    }

    #[test]
    fn explains_invalid_paths() {
        let text = |path| CliError::from_call_error(CallError::BadPath, Some(path)).to_string();
        assert_eq!(text("a"), "Path must start with / character");
        assert_eq!(text("/a/"), "Path must not end with / character");
        assert_eq!(text(""), "Path length must be > 0");
        let empty = "Invalid path string \"/a//b\" caused by empty node name specified";
        assert_eq!(text("/a//b"), empty);
        assert!(text("/a/../b").ends_with("relative paths not allowed"));
        assert!(text("/a\u{1}").ends_with("invalid character"));
    }
}
