//! `zablab bench`: benchmarks any server that implements the ZooKeeper client protocol.
//!
//! A run creates a root znode, executes a workload under it, and deletes the znodes afterwards. The
//! workloads are in `load`, `sessions`, `fanout` and `failover`.

mod args;
mod connection;
mod failover;
mod fanout;
mod load;
mod meter;
mod pool;
mod report;
mod run;
mod servers;
mod sessions;
mod usage;
mod znodes;

pub use args::{BenchArgs, HELP};

use std::collections::BTreeSet;
use std::io::{self, IsTerminal, Write};
use std::sync::Arc;
use std::time::Duration;

use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};
use tokio::time::sleep;
use tracing::subscriber::{NoSubscriber, with_default};
use zablab_core::client::ConnectString;
use zablab_core::types::Path;
use zablab_core::wire::client::{CreateMode, Response};

use crate::common::default_servers::default_servers;
use crate::common::descriptors;
use crate::common::failure::Failure;
use crate::common::{session_timeout, threads};
use args::Workload;
use connection::{Connection, Error};
use pool::{Client, NextAction, UNMEASURED_DEPTH};
use report::Report;
use run::{Run, print_status};
use servers::Servers;
use usage::Usage;
use znodes::{Op, Znodes};

/// The exit code when no session can be established; the same as for `zablab cli`.
const NO_SERVER: u8 = 3;
/// The conventional exit code after Ctrl-C.
const INTERRUPTED: u8 = 130;
const PROGRESS_INTERVAL: Duration = Duration::from_millis(250);

/// Runs the command.
///
/// # Errors
/// Fails if the benchmark cannot start, encounters errors, or is interrupted.
pub fn bench(args: &BenchArgs) -> Result<(), Failure> {
    // Suppress the log output of `raise_limit`, which is intended for servers.
    with_default(NoSubscriber::new(), descriptors::raise_limit);
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    let runtime = threads::build_runtime(builder.worker_threads(args.threads.into()))?;
    runtime.block_on(run_benchmark(args))
}

async fn run_benchmark(args: &BenchArgs) -> Result<(), Failure> {
    let (run, mut signals) = prepare(args).await?;
    let mut report = Report::default();
    let is_interrupted =
        supervise(&run, &mut signals, run_workload(&run, args, &mut report)).await?;

    if is_interrupted {
        report.add("interrupted", true);
    }
    report.errors(&run.meter().errors);
    let text = if args.json { report.json() } else { report.table() };
    let printed = io::stdout().write_all(text.as_bytes());
    printed.map_err(|error| Failure::general(format!("cannot print the report: {error}")))?;

    match run.meter().error_count() {
        0 if is_interrupted => Err(Failure { code: INTERRUPTED, message: String::new() }),
        0 => Ok(()),
        _ => Err(Failure::general("errors occurred, so the results are not valid")),
    }
}

async fn prepare(args: &BenchArgs) -> Result<(Arc<Run>, UnboundedReceiver<()>), Failure> {
    let server = args.server.clone().map_or_else(default_servers, Ok).map_err(Failure::config)?;
    let hosts = ConnectString::parse(&server);
    let hosts = hosts.map_err(|error| Failure::config(format!("--server: {error}")))?;
    let pids = Vec::from_iter(BTreeSet::from_iter(args.pids.iter().copied()));
    if let Some(pid) = pids.iter().find(|pid| Usage::for_processes(&[**pid]).is_none()) {
        return Err(Failure::config(format!("--pids: no running process {pid} in /proc")));
    }

    let timeout_ms = session_timeout::to_millis(args.timeout);
    let servers = Servers { addresses: hosts.servers, timeout_ms };
    let found = servers.open_any(Duration::ZERO).await;
    let connection =
        found.map_err(|error| Failure { code: NO_SERVER, message: error.to_string() })?;

    // Before this point there is nothing to clean up, so the default signal handling is fine.
    let signals = listen_for_signals().map_err(Failure::general)?;
    let parent = hosts.chroot.path();
    let root = create_root(connection, parent).await;
    let root =
        root.map_err(|why| Failure::general(format!("cannot create a znode in {parent}: {why}")))?;

    let children = match &args.workload {
        Workload::Tree(tree) if !tree.flat => Some(tree.children),
        _ => None,
    };
    let znodes = Znodes::new(root, children, args.size);
    Ok((Arc::new(Run::new(servers, znodes, args.connections as usize, pids)), signals))
}

fn listen_for_signals() -> io::Result<UnboundedReceiver<()>> {
    let (sender, signals) = unbounded_channel();
    for kind in [SignalKind::interrupt(), SignalKind::terminate()] {
        let mut signal = signal(kind)?;
        let sender = sender.clone();
        tokio::spawn(
            async move { while signal.recv().await.is_some() && sender.send(()).is_ok() {} },
        );
    }
    Ok(signals)
}

/// Creates the run's root znode. It is sequential, so it cannot contain existing data.
async fn create_root(mut connection: Connection, parent: &str) -> Result<Path, Error> {
    let name = format!("{}/zablab-bench-", parent.trim_end_matches('/'));
    let request = znodes::create(name.as_str().into(), None, CreateMode::PersistentSequential);
    let root = connection.call(&request).await.and_then(|response| match response {
        Response::Create { path } if path.starts_with(&name) => Ok(path),
        _ => Err(connection.protocol_error("create returned an unexpected path")),
    });
    // Return the created path even if closing the session fails.
    let _ = connection.close().await;
    root
}

/// Shows progress and handles signals until `work` completes. Returns whether it was interrupted.
async fn supervise(
    run: &Run,
    signals: &mut UnboundedReceiver<()>,
    work: impl Future<Output = ()>,
) -> Result<bool, Failure> {
    let mut work = std::pin::pin!(work);
    let mut is_interrupted = false;
    loop {
        tokio::select! {
            () = &mut work => break,
            () = sleep(PROGRESS_INTERVAL), if io::stderr().is_terminal() => {
                // Release the meter's lock before writing to a possibly slow terminal.
                let line = run.meter().progress();
                print_status(&line);
            }
            _ = signals.recv() => {
                if std::mem::replace(&mut is_interrupted, true) {
                    print_status("");
                    let message = format!("{} was not deleted", run.znodes.root);
                    return Err(Failure { code: INTERRUPTED, message });
                }
                print_status("Stopping; interrupt again to quit immediately.\n");
                run.stop();
            }
        }
    }
    print_status("");
    Ok(is_interrupted)
}

async fn run_workload(run: &Arc<Run>, args: &BenchArgs, report: &mut Report) {
    report.add("workload", args.workload.name());
    report.add("servers", run.servers.addresses.len());
    report.add("connections", args.connections);
    report.add("size", args.size);

    match &args.workload {
        Workload::Get(access) => load::run_access_workload(run, access, 100, report).await,
        Workload::Set(access) => load::run_access_workload(run, access, 0, report).await,
        Workload::Mixed { access, reads } => {
            load::run_access_workload(run, access, *reads, report).await
        }
        Workload::Create(pace) => load::create(run, pace, report).await,
        Workload::Tree(tree) => load::run_tree_workload(run, tree, report).await,
        Workload::Sessions { count, hold } => {
            sessions::run_session_workload(run, *count, *hold, report).await
        }
        Workload::Fanout { rounds } => {
            fanout::fanout(run, *rounds, report).await.unwrap_or_else(|error| run.fail(error));
        }
        Workload::Failover(failover_args) => failover::failover(run, failover_args, report).await,
    }

    if args.keep {
        report.add("kept", &*run.znodes.root);
    } else if let Err(error) = delete_znodes(run).await {
        run.count_error(format!("cannot delete {}: {error}", run.znodes.root));
    }
}

/// Deletes the run's znodes, children first, through any available server.
async fn delete_znodes(run: &Arc<Run>) -> Result<(), Error> {
    run.meter().begin_phase("removing");
    let connection = run.servers.open_any(run.servers.timeout()).await?;
    // A session's writes are applied in order, and children have higher indexes than their parents.
    let mut all = (0..run.znodes.count()).rev();
    let deletes =
        |now| all.next().map_or(NextAction::Done, |znode| NextAction::Send(Op::Delete, znode, now));
    let mut client = Client::new(run.clone(), connection).drive(UNMEASURED_DEPTH, deletes).await?;

    let deleted = client.connection.call(&znodes::delete(run.znodes.root.clone())).await;
    client.connection.close().await.unwrap_or_else(|error| run.count_error(error));
    deleted.map(drop).or_else(|error| if error.is_no_node() { Ok(()) } else { Err(error) })
}
