//! `zablab up`: a local ensemble of real server processes.
//!
//! Writes the configurations, starts the servers, and serves the lab and the control routes of
//! [`crate::ensemble::live`]. A server that exits is reported and not restarted.

mod args;
pub(super) mod layout;
mod setting;
pub(super) mod test_command;
mod voters;

use std::convert::Infallible;
use std::fmt;
use std::io::{self, Write};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio::runtime::Builder;
use tokio::sync::mpsc;
use tokio::time::Instant;
use tracing::level_filters::LevelFilter;
use tracing::subscriber::{NoSubscriber, with_default};
use zablab_cli::output;
use zablab_core::config::{HostPort, LISTEN_BACKLOG};

pub use self::args::UpArgs;
use self::layout::{Layout, Member};
use super::interrupt::Interrupt;
use super::ports;
use crate::common::failure::Failure;
use crate::common::{descriptors, shell_words, threads};
use crate::ensemble::fault::{CONTROL_VARIABLE, DEFAULT_DATA};
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::supervisor::ProcessEvent;
use crate::ensemble::live::{HOST, Live, Options, ServerSpec, files, wait};
use crate::ensemble::web;
use crate::ensemble::web::page::{self, Page};
use crate::server::admin::client;
use crate::server::attach::info::AttachInfo;
use crate::server::attach::protocol::encode;
use crate::server::net::{self, BoundPort};
use crate::server::storage;

/// How long the servers may take to start serving clients.
const START_TIMEOUT: Duration = Duration::from_secs(60);

/// Runs an ensemble until it is interrupted, or until the command in `args` has ended.
///
/// # Errors
/// The arguments are invalid, a port or data directory is in use, the data belongs to other voters,
/// or a server does not start. A command that fails passes on its exit code.
pub fn up(args: &UpArgs, log: LevelFilter) -> Result<(), Failure> {
    test_command::check_arguments(args).map_err(Failure::config)?;
    let layout = Layout::new(args)?;
    let members = &layout.members;
    let options = Options {
        servers: members.iter().map(Member::spec).collect(),
        data: layout.data.clone(),
        http_port: layout.http_port,
        tick_ms: args.tick_ms(),
        log,
        records: !args.no_record,
    };

    members.iter().try_for_each(require_unused)?;
    voters::require_unchanged(&layout.data, members)?;
    files::require_replaceable(&layout.data)?;

    // Suppress the message about the raised file limit, which is meant for server logs.
    with_default(NoSubscriber::new(), descriptors::raise_limit);
    let runtime = threads::build_runtime(&mut Builder::new_multi_thread())?;
    let result = runtime.block_on(run(args, members, options));
    runtime.shutdown_background();
    result
}

fn require_unused(member: &Member) -> Result<(), Failure> {
    let directory = member.dir.display();
    let is_served = || client::is_serving(&member.spec().client);
    if let Some(pid) = storage::wait_for_release(&member.data_dir(), is_served) {
        return Err(Failure::data(format!("{directory} is in use by process {pid}")));
    }
    match AttachInfo::read(&member.data_dir()) {
        Some(_) => Err(Failure::data(format!("{directory} is in use by another `zablab up`"))),
        None => Ok(()),
    }
}

async fn run(args: &UpArgs, members: &[Member], options: Options) -> Result<(), Failure> {
    let mut interrupted = Interrupt::new().map_err(Failure::general)?;
    let page_listener = bind(options.http_port, "the page").await?;
    for member in members {
        for (port, purpose) in member.ports() {
            bind(port, &format!("the {purpose} port of server {}", member.id)).await?;
        }
    }
    let page = Page::find(args.page.as_deref()).map_err(Failure::config)?;
    let has_page = page.is_some();
    layout::write(members).map_err(Failure::general)?;

    let (live, mut events) = Live::open(options).await?;
    // The lab does not depend on the servers, so it is served during the first election.
    tokio::spawn(web::serve(page_listener, page, Arc::clone(&live)));
    let result = tokio::select! {
        result = supervise(args, &live, has_page, &mut events) => result,
        signal = interrupted.wait() => if args.command.is_empty() {
            Ok(())
        } else {
            Err(test_command::ended_by(signal.as_raw()))
        },
    };

    let result = match result {
        Ok(()) if !args.command.is_empty() => tokio::select! {
            biased;
            never = report_events(args, &live, &mut events) => match never {},
            result = test_command::run(args, &live, &mut interrupted) => result,
        },
        result => result,
    };

    let unfired = live.faults().rules.unfired();
    for (rule, reason) in &unfired {
        print_line(args, format_args!("warning: the rule '{rule}' never fired: {reason}"));
    }

    live.close().await;
    result
}

/// Starts the servers. Returns when they are ready if there is a command, and otherwise reports
/// each later start and exit.
async fn supervise(
    args: &UpArgs,
    live: &Live,
    has_page: bool,
    events: &mut mpsc::UnboundedReceiver<ProcessEvent>,
) -> Result<(), Failure> {
    start_servers(args, live).await.map_err(|error| start_failure(args, &error))?;
    if has_page {
        print_line(args, format_args!("live {}", live.api.live_url()));
    } else {
        print_line(
            args,
            format_args!(
                "the web UI is unavailable, serving only the server list: {}",
                page::MISSING_REASON
            ),
        );
        print_line(args, format_args!("{}", page::MISSING_ADVICE));
    }
    // A command inherits the variable, and `zablab fault` finds the default directory by itself.
    if args.command.is_empty() && (args.temporary || args.data != Path::new(DEFAULT_DATA)) {
        let path = shell_words::quote(&live.control_path().to_string_lossy());
        print_line(args, format_args!("for `zablab fault`: export {CONTROL_VARIABLE}={path}"));
    }
    print_line(args, format_args!("ready {}", live.api.url()));
    if args.json {
        output::print(format_args!("{}", encode(&live.control_info())));
        // Without this line, nobody can use the ensemble.
        if let Some(lost) = output::failure() {
            return Err(Failure::general(lost));
        }
    }

    if !args.command.is_empty() {
        return Ok(());
    }
    // People open the last address, and only this one has the token for the real servers.
    if has_page && !args.json {
        print_line(
            args,
            format_args!("open {} for the lab and these servers", live.api.live_url()),
        );
    }
    match report_events(args, live, events).await {}
}

/// Prints each later start and exit of a server, and the early end of a recording.
async fn report_events(
    args: &UpArgs,
    live: &Live,
    events: &mut mpsc::UnboundedReceiver<ProcessEvent>,
) -> Infallible {
    // The stream may be closed.
    let warn = |notice: &str| drop(writeln!(io::stderr(), "{notice}"));
    tokio::select! {
        never = live.report_recording_ends(warn) => never,
        never = report_processes(args, live, events) => never,
    }
}

async fn report_processes(
    args: &UpArgs,
    live: &Live,
    events: &mut mpsc::UnboundedReceiver<ProcessEvent>,
) -> Infallible {
    // The first start of each server has been printed already.
    let mut first_starts = 0..live.servers().len();
    let mut has_changed = false;
    loop {
        let event = tokio::select! {
            biased;
            Some(event) = events.recv() => event,
            () = report_recovery(args, live), if has_changed => {
                has_changed = false;
                continue;
            }
            else => std::future::pending().await,
        };
        let (id, pid, what) = match event {
            ProcessEvent::Started { .. } if first_starts.next().is_some() => continue,
            ProcessEvent::Started { id, pid } => (id, pid, "started".into()),
            ProcessEvent::Ended(exit) => (exit.id, exit.pid, format!("ended: {}", exit.reason())),
        };
        print_line(args, format_args!("server {id} (pid {pid}) {what}"));
        // A command or a program that reads JSON asks for the state itself.
        has_changed = args.command.is_empty() && !args.json;
    }
}

/// Prints which server leads once the ensemble has recovered, or why it does not recover.
async fn report_recovery(args: &UpArgs, live: &Live) {
    let outcome = wait::wait(live, Instant::now() + START_TIMEOUT).await;
    print_line(args, format_args!("{}", outcome.unwrap_or_else(|error| error.message)));
}

/// Omits the reference to a server's log if the log is deleted before the user can read it.
fn start_failure(args: &UpArgs, error: &ApiError) -> Failure {
    if args.temporary { Failure::general(&error.message) } else { Failure::general(error) }
}

/// Starts the servers, waits until all of them serve clients, and prints a line for each one.
async fn start_servers(args: &UpArgs, live: &Live) -> Result<(), ApiError> {
    for server in live.servers() {
        live.supervisor.spawn(server.id)?;
    }
    let deadline = Instant::now() + START_TIMEOUT;
    for ServerSpec { id, client, log, .. } in live.servers() {
        let server = live.supervisor.wait_until_serving(*id, deadline).await?;
        let mode = server.mode().unwrap_or_default();
        let pid = server.pid.unwrap_or_default();
        print_line(
            args,
            format_args!("server {id}: {mode:<10} pid {pid:<7} {client} {}", log.display()),
        );
    }
    Ok(())
}

/// Prints a line, to standard error if standard output is reserved for JSON or for the command.
/// Ignores a closed stream, so that the servers keep running.
fn print_line(args: &UpArgs, line: fmt::Arguments<'_>) {
    if args.json || !args.command.is_empty() {
        eprint_line!("{line}");
    } else {
        print_line!("{line}");
    }
}

/// Binds a port, with an error that names the port and its purpose.
pub(super) async fn bind(port: u16, purpose: &str) -> Result<BoundPort, Failure> {
    let cannot_listen =
        |error| Failure::general(format!("cannot listen on {HOST}:{port} ({purpose}): {error}"));
    ports::require_no_listener(port).map_err(cannot_listen)?;
    let bound = net::bind(&HostPort { host: HOST.into(), port }, LISTEN_BACKLOG).await;
    bound.map_err(cannot_listen)
}
