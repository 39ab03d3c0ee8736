//! The `zablab` binary, which contains three products:
//!
//! - [`server`] is the ZooKeeper server: sockets, files and clocks around `zablab-core`.
//! - [`tools`] are the commands for operators and users, such as `start`, `dump` and `cli`.
//! - [`ensemble`] runs a local ensemble, injects faults into it and tests clients against it.
//!
//! Each imports only those above it, and the helpers in [`common`].
#![forbid(unsafe_code)]
// These macros panic if the output fails.
#![warn(clippy::print_stdout, clippy::print_stderr)]
#![cfg_attr(test, allow(clippy::disallowed_methods))]

#[macro_use]
extern crate zablab_cli;

mod cli;
mod common;
mod ensemble;
mod server;
mod tools;

use std::process::ExitCode;

use clap::Parser;
use mimalloc::MiMalloc;

use crate::common::failure::Failure;
use crate::server::logging;

/// Many allocations are freed on a different thread, which is slow with the system allocator.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

fn main() -> ExitCode {
    let cli = cli::Cli::parse();
    if !cli.is_server() {
        logging::init_for_tool(cli.log);
    } else if let Err(error) = logging::init_for_server(cli.log, cli.log_file()) {
        eprint_line!("zablab: cannot write the log: {error}");
        return ExitCode::FAILURE;
    }

    let has_log_file = cli.log_file().is_some();
    let result = match (cli::run(cli), zablab_cli::output::failure()) {
        (Err(failure), _) if !failure.message.is_empty() => Err(failure),
        (_, Some(lost)) => Err(Failure::general(lost)),
        (result, None) => result,
    };
    let message = result.as_ref().err().map(|it| &it.message).filter(|it| !it.is_empty());
    if has_log_file && let Some(message) = message {
        // Standard error may point to a rotated log file by now.
        tracing::error!("{message}");
    }

    logging::flush();
    if let Some(message) = message {
        logging::print_last_line(format!("zablab: {message}"));
    }
    result.map_or_else(|failure| ExitCode::from(failure.code), |()| ExitCode::SUCCESS)
}
