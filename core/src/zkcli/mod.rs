//! The commands of `zkCli.sh`: their syntax, requests, output and completion.
//!
//! `zablab cli` and the lab's console both use this module. Each supplies a [`CliSession`], reads
//! the command lines and displays the output.

mod calls;
mod command;
mod complete;
mod deprecated;
mod error;
mod history;
pub mod output;
mod passwords;
pub mod pasted;
mod quota;
mod read;
mod reconfig;
mod spec;
pub mod transcript;
mod watch;
mod words;
mod write;

pub use calls::{CliSession, Root};
pub use command::{Builtin, Command};
pub use complete::{Candidates, PathPrefix, complete};
pub use error::CliError;
pub use history::History;
pub use passwords::hide_passwords;
pub use words::split;
