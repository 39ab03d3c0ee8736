//! `start`, `stop`, `restart` and `status`: what `zkServer.sh` does, in its words and exit codes.
//!
//! Unlike the script, a process is not taken for our server because its number is in the pid
//! file: a running server holds the lock of its data directory, and the lock names its process.

use std::fs::{self, OpenOptions};
use std::io::{self, BufRead, BufReader, Write};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use rustix::io::Errno;
use rustix::process::{Pid, Signal, kill_process};
use tokio::runtime::Runtime;
use tracing::level_filters::LevelFilter;
use zablab_core::config::ServerConfig;

use crate::admin::version::BRAND;
use crate::admin::{ask, local};
use crate::config_file::{self, refused};
use crate::failure::Failure;
use crate::{logging, storage, text};

const PID_FILE: &str = "zookeeper_server.pid";
const NOT_RUNNING: &str = "Error contacting service. It is probably not running.";
const LOG_FILE: &str = "zablab.log";
/// How long `start` waits for the server to open its ports. One that still reads its data then is
/// trusted to come up.
const START_FOR: Duration = Duration::from_secs(30);
/// How long `stop` waits until the process has ended before it kills, and after that.
const STOP_FOR: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(50);

/// Starts a server in the background.
///
/// # Errors
/// It runs already, or it does not come up.
pub fn start(config_path: &Path, log: LevelFilter) -> Result<(), Failure> {
    let config = load(config_path)?;
    say("Starting zookeeper ... ")?;
    let data_dir = Path::new(&config.data_dir);
    let is_served = || ask::is_served(&config.membership.client_addr);
    if let Some(pid) = storage::lasting_holder(data_dir, is_served) {
        println!("already running as process {pid}.");
        return Err(Failure::said());
    }
    let log_path = logging::folder(&config.data_dir).join(LOG_FILE);
    match spawn(config_path, &config, &log_path, log).and_then(|server| see_up(server, data_dir)) {
        Ok(()) => {
            println!("STARTED");
            Ok(())
        }
        Err(error) => {
            println!("FAILED TO START");
            Err(Failure::general(format!("{error} (see {})", log_path.display())))
        }
    }
}

/// Stops the server that `start` started.
///
/// # Errors
/// Only if the process cannot be signalled; nothing to stop is no error.
pub fn stop(config_path: &Path) -> Result<(), Failure> {
    let data_dir = &data_dir(config_path)?;
    say("Stopping zookeeper ... ")?;
    let pid_path = data_dir.join(PID_FILE);
    let Ok(pid) = fs::read_to_string(&pid_path) else {
        println!("no zookeeper to stop (could not find file {})", pid_path.display());
        return Ok(());
    };
    let running = || storage::holder(data_dir).filter(|holder| holder.to_string() == pid.trim());
    let ends = || {
        let give_up = Instant::now() + STOP_FOR;
        while running().is_some() && Instant::now() < give_up {
            sleep(PAUSE);
        }
        running().is_none()
    };
    if let Some(pid) = running() {
        signal(pid, Signal::TERM).map_err(Failure::general)?;
        if !ends() {
            signal(pid, Signal::KILL).map_err(Failure::general)?;
            if !ends() {
                println!("FAILED TO STOP");
                return Err(Failure::general(format!("process {pid} does not end")));
            }
        }
    }
    fs::remove_file(&pid_path).map_err(Failure::general)?;
    if let Some(pid) = storage::holder(data_dir) {
        println!("FAILED TO STOP");
        let whose = "which `zablab start` did not start";
        return Err(Failure::general(format!(
            "process {pid} uses {}, {whose}",
            data_dir.display()
        )));
    }
    println!("STOPPED");
    Ok(())
}

/// [`stop`], then [`start`].
///
/// # Errors
/// Those of both.
pub fn restart(config_path: &Path, log: LevelFilter) -> Result<(), Failure> {
    // A server that could not start again is better left running.
    config_file::load(config_path)?;
    stop(config_path)?;
    start(config_path, log)
}

/// Prints the mode of the server.
///
/// # Errors
/// It serves nobody.
pub fn status(config_path: &Path) -> Result<(), Failure> {
    let data_dir = &data_dir(config_path)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(Failure::general)?;
    let ask_holder = |pid| runtime.block_on(local::ask(data_dir, pid));
    let Some(report) = storage::holder(data_dir).and_then(ask_holder) else {
        return status_by_port(&config_file::load(config_path)?, &runtime);
    };
    println!("{report}");
    if ask::mode_in(&report).is_none() {
        println!("{NOT_RUNNING}");
        return Err(Failure::general("the server runs but serves no clients; its log says why"));
    }
    Ok(())
}

/// For a server that does not tell us itself: ZooKeeper's own, or that of another user.
fn status_by_port(config: &ServerConfig, runtime: &Runtime) -> Result<(), Failure> {
    let addr = ask::reachable(&config.membership.client_addr);
    let port = addr.port;
    println!("{}", local::port_line(config, &addr));
    if local::is_tls_only(config) {
        let why = "no server of this user runs on the data, and the client port takes only TLS";
        return Err(Failure::general(why));
    }
    let answer = runtime.block_on(ask::ask(&addr, "srvr")).unwrap_or_default();
    // One of ours holds its data directory while it runs; of ZooKeeper's own nobody can tell.
    let data_dir = Path::new(&config.data_dir);
    let is_another = answer.contains(BRAND) && storage::is_free(data_dir);
    if let Some(mode) = ask::mode_in(&answer).filter(|_| !is_another) {
        println!("Mode: {mode}");
        return Ok(());
    }
    println!("{NOT_RUNNING}");
    if is_another {
        let data_dir = data_dir.display();
        let why = format!("the server on port {port} is another one: nobody uses {data_dir}");
        return Err(Failure::general(why));
    }
    Err(Failure::said())
}

fn load(config_path: &Path) -> Result<ServerConfig, Failure> {
    eprintln!("Using config: {}", config_path.display());
    config_file::load(config_path)
}

/// All that is needed to find a server that runs. The rest of its files may be such that it could
/// not start again, as after a reconfiguration has removed it.
fn data_dir(config_path: &Path) -> Result<PathBuf, Failure> {
    eprintln!("Using config: {}", config_path.display());
    let zoo_cfg = text::read(config_path).map_err(|error| refused(config_path, error))?;
    let data_dir = ServerConfig::data_dir_of(&zoo_cfg);
    data_dir.map(PathBuf::from).map_err(|error| refused(config_path, error))
}

/// Without a line's end, so it must be pushed out.
fn say(words: &str) -> Result<(), Failure> {
    print!("{words}");
    io::stdout().flush().map_err(Failure::general)
}

/// The server in a process group of its own, so that the terminal's signals do not reach it.
fn spawn(
    config_path: &Path,
    config: &ServerConfig,
    log_path: &Path,
    level: LevelFilter,
) -> io::Result<Child> {
    if config.creates_dirs {
        fs::create_dir_all(&config.data_dir)?;
    }
    // What does not go through the log, such as a panic.
    let errors = OpenOptions::new().create(true).append(true).open(log_path)?;
    Command::new(std::env::current_exe()?)
        .args(["--log", &level.to_string(), "serve", "--announce", "--log-file"])
        .args([log_path, config_path])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(errors)
        .process_group(0)
        .spawn()
}

/// Waits until the server has said itself that its ports are open, and writes down its number. That
/// a port is open says nothing: it may be another process that has it.
fn see_up(mut server: Child, data_dir: &Path) -> io::Result<()> {
    let stdout = server.stdout.take().expect("a pipe was asked for");
    let (sender, announced) = mpsc::channel();
    thread::spawn(move || {
        let read = BufReader::new(stdout).read_line(&mut String::new());
        // Nobody listens any more if it took too long.
        let _ = sender.send(matches!(read, Ok(1..)));
    });
    let up = match announced.recv_timeout(START_FOR) {
        Ok(listens) => listens,
        Err(RecvTimeoutError::Timeout) => matches!(server.try_wait(), Ok(None)),
        Err(RecvTimeoutError::Disconnected) => false,
    };
    if !up {
        return Err(io::Error::other("the server has ended"));
    }
    fs::write(data_dir.join(PID_FILE), server.id().to_string()).inspect_err(|_| {
        // Without its number nobody could stop it.
        let _ = server.kill();
    })
}

fn signal(pid: u32, signal: Signal) -> Result<(), String> {
    let process = i32::try_from(pid).ok().and_then(Pid::from_raw);
    match kill_process(process.ok_or_else(|| format!("{pid} is no process"))?, signal) {
        // It may just have ended by itself.
        Ok(()) | Err(Errno::SRCH) => Ok(()),
        Err(error) => Err(format!("cannot signal process {pid}: {error}")),
    }
}
