//! `zablab up`: a local ensemble of real server processes.
//!
//! Writes the configurations and starts the servers. Each server holds one end of a pipe and exits
//! when the other end closes, so none outlives this process, even if it is killed. A server that
//! exits is reported and not restarted.

use std::fmt;
use std::fs::OpenOptions;
use std::io::{self, Write};
use std::path::Path;
use std::process::{ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, ChildStdin, Command};
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout};
use tracing::level_filters::LevelFilter;
use tracing::subscriber::{NoSubscriber, with_default};
use zablab_core::config::{HostPort, LISTEN_BACKLOG};

use super::UpArgs;
use super::layout::{self, HOST, Member};
use crate::admin::client;
use crate::admin::http::{self, ServerLink};
use crate::admin::page::{self, Page};
use crate::failure::Failure;
use crate::net::{self, BoundPort};
use crate::{descriptors, storage};

/// How long the servers may take to start serving clients.
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// How long servers may take to exit before they are killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(8);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Runs an ensemble until it is interrupted.
///
/// # Errors
/// The arguments are invalid, a port or data directory is in use, or a server does not start.
pub fn up(args: &UpArgs, log: LevelFilter) -> Result<(), Failure> {
    let members = layout::members(args).map_err(Failure::config)?;
    for member in &members {
        let is_served = || client::is_serving(&client_addr(member));
        if let Some(pid) = storage::wait_for_release(&member.data_dir(), is_served) {
            let directory = member.dir.display();
            return Err(Failure::data(format!("{directory} is in use by process {pid}")));
        }
    }
    // Suppress the message about the raised file limit, which is meant for server logs.
    with_default(NoSubscriber::new(), descriptors::raise_limit);
    let runtime = tokio::runtime::Runtime::new().map_err(Failure::general)?;
    let result = runtime.block_on(run(args, members, log));
    runtime.shutdown_background();
    result
}

async fn run(args: &UpArgs, members: Vec<Member>, log: LevelFilter) -> Result<(), Failure> {
    let mut interrupted = Interrupt::new().map_err(Failure::general)?;
    let page_listener = bind(args.http, "the page").await?;
    for member in &members {
        for (port, purpose) in member.ports() {
            bind(port, &format!("the {purpose} port of server {}", member.id)).await?;
        }
    }
    let page = Page::find(args.page.as_deref()).map_err(Failure::config)?;
    layout::write(&members).map_err(Failure::general)?;

    let mut servers = Servers::start(&members, log)?;
    let result = tokio::select! {
        result = supervise(&mut servers, &members, page, page_listener) => result,
        () = interrupted.wait() => Ok(()),
    };
    servers.stop().await;
    result
}

async fn supervise(
    servers: &mut Servers,
    members: &[Member],
    page: Option<Page>,
    listener: BoundPort,
) -> Result<(), Failure> {
    let (port, has_page) = (listener.number(), page.is_some());
    // The lab does not depend on the servers, so it is served during the first election.
    tokio::spawn(http::serve(listener, page, servers.server_links(members)));
    servers.wait_until_serving().await?;
    if !has_page {
        print_line(format_args!(
            "the web UI is unavailable, serving only the server list: {}",
            page::MISSING_REASON
        ));
    }
    print_line(format_args!("ready http://{HOST}:{port}/"));
    loop {
        let Some(Exit { id, pid, status }) = servers.exits.recv().await else {
            // All servers have exited, but the web UI stays available.
            return std::future::pending().await;
        };
        print_line(format_args!("server {id} (pid {pid}) ended: {status}"));
    }
}

/// The server processes and their exit notifications.
struct Servers {
    processes: Vec<Process>,
    exits: mpsc::UnboundedReceiver<Exit>,
}

struct Process {
    member: Member,
    pid: u32,
    /// The process exits when this pipe is closed.
    stdin: ChildStdin,
    /// Whether the server has announced its ports. Before that, a response on those ports may come
    /// from another process.
    listens: Arc<AtomicBool>,
    watcher: tokio::task::JoinHandle<()>,
}

struct Exit {
    id: u16,
    pid: u32,
    status: ExitStatus,
}

impl Servers {
    fn start(members: &[Member], log: LevelFilter) -> Result<Servers, Failure> {
        let (sender, exits) = mpsc::unbounded_channel();
        let mut processes = Vec::new();
        for member in members {
            let mut child = spawn(member, log).map_err(|error| {
                Failure::general(format!("cannot start server {}: {error}", member.id))
            })?;
            let pid = child.id().expect("the child has not been awaited");
            let stdin = child.stdin.take().expect("stdin is piped");
            let stdout = child.stdout.take().expect("stdout is piped");
            let listens = Arc::new(AtomicBool::new(false));
            let announced = Arc::clone(&listens);
            tokio::spawn(async move {
                let read = BufReader::new(stdout).read_line(&mut String::new()).await;
                announced.store(matches!(read, Ok(1..)), Ordering::Relaxed);
            });
            let (id, sender) = (member.id, sender.clone());
            let watcher = tokio::spawn(async move {
                if let Ok(status) = child.wait().await {
                    // The send fails if the receiver was dropped during shutdown.
                    let _ = sender.send(Exit { id, pid, status });
                }
            });
            processes.push(Process { member: member.clone(), pid, stdin, listens, watcher });
        }
        Ok(Servers { processes, exits })
    }

    /// Waits until every server serves clients, and prints a line for each one.
    async fn wait_until_serving(&mut self) -> Result<(), Failure> {
        let deadline = Instant::now() + START_TIMEOUT;
        let mut waiting: Vec<&Process> = self.processes.iter().collect();
        while let Some(process) = waiting.first() {
            if let Ok(Exit { id, status, .. }) = self.exits.try_recv() {
                let log_path = self.processes[usize::from(id) - 1].member.log_path();
                let reason = last_line(&log_path);
                return Err(Failure::general(format!(
                    "server {id} exited ({status}): {reason} (see {})",
                    log_path.display()
                )));
            }
            if process.listens.load(Ordering::Relaxed)
                && let Some(mode) = client::query_mode(&client_addr(&process.member)).await
            {
                let Process { member, pid, .. } = process;
                let (id, port, log) = (member.id, member.client_port, member.log_path());
                let log = log.display();
                print_line(format_args!(
                    "server {id}: {mode:<10} pid {pid:<7} {HOST}:{port} {log}"
                ));
                waiting.remove(0);
                continue;
            }
            if Instant::now() > deadline {
                let (id, log) = (process.member.id, process.member.log_path());
                let (seconds, log) = (START_TIMEOUT.as_secs(), log.display());
                let reason = format!("server {id} is not serving after {seconds} s (see {log})");
                return Err(Failure::general(reason));
            }
            sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }

    fn server_links(&self, members: &[Member]) -> Vec<ServerLink> {
        let pids = self.processes.iter().map(|process| process.pid);
        let link = |(member, pid): (&Member, u32)| ServerLink {
            id: member.id,
            pid,
            client: client_addr(member),
            log: member.log_path(),
        };
        members.iter().zip(pids).map(link).collect()
    }

    /// Asks all servers to exit, and kills those that are still running after the timeout.
    async fn stop(self) {
        let mut watchers = Vec::new();
        for process in self.processes {
            drop(process.stdin);
            watchers.push(process.watcher);
        }
        let all = async {
            for watcher in &mut watchers {
                let _ = watcher.await;
            }
        };
        if timeout(STOP_TIMEOUT, all).await.is_err() {
            // Aborting a task drops its child, which kills the process.
            for watcher in &watchers {
                watcher.abort();
            }
        }
    }
}

fn spawn(member: &Member, log: LevelFilter) -> io::Result<Child> {
    // Captures output that bypasses the logger, such as a panic message.
    let errors = OpenOptions::new().create(true).append(true).open(member.log_path())?;
    Command::new(std::env::current_exe()?)
        .args(["--log", &log.to_string(), "serve", "--exit-with-parent", "--announce"])
        .arg("--log-file")
        .args([member.log_path(), member.config_path()])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(errors)
        .kill_on_drop(true)
        .spawn()
}

/// Prints a line, ignoring a closed standard output so that the servers keep running.
fn print_line(line: fmt::Arguments<'_>) {
    let _ = writeln!(io::stdout(), "{line}");
}

/// Binds a port, with an error that names the port and its purpose.
async fn bind(port: u16, purpose: &str) -> Result<BoundPort, Failure> {
    let bound = net::bind(&HostPort { host: HOST.into(), port }, LISTEN_BACKLOG).await;
    bound.map_err(|error| {
        Failure::general(format!("cannot listen on {HOST}:{port} ({purpose}): {error}"))
    })
}

fn client_addr(member: &Member) -> HostPort {
    HostPort { host: HOST.into(), port: member.client_port }
}

fn last_line(path: &Path) -> String {
    let text = std::fs::read_to_string(path).unwrap_or_default();
    text.lines().last().unwrap_or("the log is empty").to_owned()
}

/// SIGINT and SIGTERM.
struct Interrupt {
    interrupt: Signal,
    terminate: Signal,
}

impl Interrupt {
    fn new() -> io::Result<Interrupt> {
        let interrupt = signal(SignalKind::interrupt())?;
        Ok(Interrupt { interrupt, terminate: signal(SignalKind::terminate())? })
    }

    async fn wait(&mut self) {
        tokio::select! {
            _ = self.interrupt.recv() => {}
            _ = self.terminate.recv() => {}
        }
    }
}
