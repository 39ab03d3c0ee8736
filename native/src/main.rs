//! The `zablab` binary: the server and its command-line tools.
//!
//! All protocol logic is in `zablab-core`. This crate provides sockets, files, clocks and process
//! management, and `driver` connects the two.
#![forbid(unsafe_code)]

mod admin;
mod bench;
mod cli;
mod config_file;
mod counters;
mod data_dir;
mod date;
mod descriptors;
mod driver;
mod dump;
mod event_logger;
mod failure;
mod file_system;
mod in_use;
mod inbox;
mod live;
mod logging;
mod net;
mod preflight;
mod process;
mod script_variables;
mod shell;
mod status;
mod storage;
mod systemd;
#[cfg(test)]
mod testing;
mod text;
mod version;

use std::process::ExitCode;

use clap::Parser;
use mimalloc::MiMalloc;

/// Many allocations are freed on a different thread, which is slow with the system allocator.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

fn main() -> ExitCode {
    let cli = cli::Cli::parse();
    if !cli.is_server() {
        logging::init_for_tool(cli.log);
    } else if let Err(error) = logging::init_for_server(cli.log, cli.log_file()) {
        eprintln!("zablab: cannot write the log: {error}");
        return ExitCode::FAILURE;
    }
    let has_log_file = cli.log_file().is_some();
    let result = cli::run(cli);
    let message = result.as_ref().err().map(|it| &it.message).filter(|it| !it.is_empty());
    if let Some(message) = message.filter(|_| has_log_file) {
        // Standard error may point to a rotated log file by now.
        tracing::error!("{message}");
    }
    logging::flush();
    if let Some(message) = message {
        logging::print_last_line(format!("zablab: {message}"));
    }
    result.map_or_else(|failure| ExitCode::from(failure.code), |()| ExitCode::SUCCESS)
}
