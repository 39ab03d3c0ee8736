//! `start`, `stop`, `restart` and `status`, with the output and exit codes of `zkServer.sh`.
//!
//! Unlike the script, these commands do not trust the pid file alone, because pids are reused. A
//! process is the server only if it also holds the lock or uses the data.

use std::fmt::Display;
use std::fs;
use std::io::{self, BufRead, BufReader, ErrorKind, Read};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use rustix::process::Signal;
use tokio::runtime::Runtime;
use tracing::level_filters::LevelFilter;
use tracing::warn;
use zablab_cli::output;
use zablab_core::config::BIND_RETRY_S;

use crate::common::failure::Failure;
use crate::common::file_system::{is_known_to_exist, may_exist};
use crate::common::process::Process;
use crate::common::threads;
use crate::common::version::VERSION_MARKER;
use crate::server::admin::{client, local};
use crate::server::in_use::{self, Port};
use crate::server::preflight::{self, Preflight, Purpose};
use crate::server::script_variables::{ScriptVariables, default_pid_file};
use crate::server::{ANNOUNCEMENT, config_file, logging, storage};
use crate::tools::data_dir::DataDir;

const NOT_RUNNING: &str = "Error contacting service. It is probably not running.";
/// How long `start` waits for the server to open its ports. A server that is still loading its data
/// after this time is considered started.
const START_TIMEOUT: Duration = Duration::from_secs(30);
/// How long `stop` waits after SIGTERM, and again after SIGKILL.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Starts a server in the background.
///
/// # Errors
/// Fails if a server is already running or the new server does not start.
pub fn start(config_path: &Path, log: LevelFilter) -> Result<(), Failure> {
    eprint_line!("Using config: {}", config_path.display());
    let config = config_file::load(config_path)?;
    output::print(format_args!("Starting zookeeper ... "));

    let dirs = preflight::data_dirs(&config);
    let is_served = || client::is_serving(&config.membership.client_addr);
    if let Some(pid) = storage::wait_for_release(dirs[0], is_served) {
        print_line!("already running as process {pid}.");
        return Err(Failure::already_reported());
    }

    launch(config_path, log).map_err(|failure| {
        match in_use::data_users(&dirs).first() {
            Some(user) => print_line!("already running as {}.", user.process),
            None => print_line!("FAILED TO START"),
        }
        Failure::general(failure.message)
    })?;
    print_line!("STARTED");
    Ok(())
}

/// Stops the server named in the pid file, whether it is Zablab or ZooKeeper.
///
/// # Errors
/// Fails if a server may still be running, in which case the pid file is kept. It is not an error
/// if no server is running.
pub fn stop(config_path: &Path) -> Result<(), Failure> {
    eprint_line!("Using config: {}", config_path.display());
    let server = Server::locate(config_path)?;
    output::print(format_args!("Stopping zookeeper ... "));
    let had_pid_file = server.stop().inspect_err(|_| print_line!("FAILED TO STOP"))?;
    if had_pid_file {
        print_line!("STOPPED");
    } else {
        print_line!("no zookeeper to stop (could not find file {})", server.pid_file.display());
    }
    Ok(())
}

/// Runs [`stop`], then [`start`]. If the server would fail to start again, it is left running.
///
/// # Errors
/// Fails if the preflight checks, `stop` or `start` fail.
pub fn restart(config_path: &Path, log: LevelFilter) -> Result<(), Failure> {
    let Preflight { config, .. } = preflight::check(config_path, Purpose::Start)?;
    preflight::require_valid_certificates(config_path, &config)?;

    let server = Server::locate(config_path)?;
    if let Some(running) =
        in_use::read_pid_file(&server.pid_file)?.filter(|process| server.matches_process(*process))
    {
        let users = in_use::data_users(&server.dirs());
        if let Some(other) = users.iter().find(|user| user.process != running) {
            return Err(Failure::general(other));
        }
        let is_own =
            |port: &Port| port.is_bound() && running.listens_on(port.addr.port).unwrap_or(true);
        Port::all(&config).iter().filter(|port| !is_own(port)).try_for_each(Port::check)?;
        preflight::require_recoverable(&config)?;
    }

    stop(config_path)?;
    start(config_path, log)
}

/// Prints the mode of the server.
///
/// # Errors
/// Fails if no server is serving clients, or if ZooKeeper is serving and Zablab could not start in
/// its place.
pub fn status(config_path: &Path) -> Result<(), Failure> {
    eprint_line!("Using config: {}", config_path.display());
    let dir = DataDir::from_config(config_path)?;
    let runtime = build_runtime()?;

    let ask_holder = |pid| runtime.block_on(local::query_status(&dir.data, pid));
    let Some(report) = storage::holder_pid(&dir.data).and_then(ask_holder) else {
        return status_by_port(config_path, &dir, &runtime);
    };

    print_line!("{report}");
    if client::parse_mode(&report).is_none() {
        print_line!("{NOT_RUNNING}");
        return Err(Failure::general("the server is running but serves no clients; see its log"));
    }
    Ok(())
}

/// Prints a shell command that runs the server in the foreground.
///
/// # Errors
/// Fails if the path of the current executable cannot be determined.
pub fn print_command(config_path: &Path) -> Result<(), Failure> {
    let quote = |path: &Path| format!("'{}'", path.to_string_lossy().replace('\'', r"'\''"));
    let program = std::env::current_exe().map_err(Failure::general)?;
    print_line!("{} serve {}", quote(&program), quote(config_path));
    Ok(())
}

/// Queries the status through the client port. Used for a stopped server, for ZooKeeper, and for
/// another user's server.
fn status_by_port(config_path: &Path, dir: &DataDir, runtime: &Runtime) -> Result<(), Failure> {
    let config = config_file::load(config_path)?;
    let addr = client::connect_address(&config.membership.client_addr);
    print_line!("{}", local::format_client_port(&config, &addr));

    let is_tls_only = local::is_tls_only(&config);
    let is_other_zookeeper = in_use::is_other_zookeeper(addr.port, &[&dir.data, &dir.logs]);
    let can_ask = !is_tls_only && !is_other_zookeeper;
    let answer = if can_ask {
        runtime.block_on(client::send_command(&addr, "srvr")).unwrap_or_default()
    } else {
        String::new()
    };

    let is_zablab = answer.contains(VERSION_MARKER);
    let is_other = is_other_zookeeper || (is_zablab && storage::is_free(&dir.data));
    let check = || preflight::check(config_path, Purpose::Report).map(drop);
    if !is_other && let Some(mode) = client::parse_mode(&answer) {
        print_line!("Mode: {mode}");
        return if is_zablab { Ok(()) } else { check().map_err(startup_check_error) };
    }

    let holder = storage::holder_pid(&dir.data);
    let user = match holder {
        Some(pid) => Some(format!("{} is locked by process {pid}", dir.data.display())),
        None => in_use::data_users(&[&dir.data, &dir.logs]).first().map(ToString::to_string),
    };
    let mut notes = Vec::new();
    if is_tls_only && (user.is_some() || Port::all(&config).iter().any(Port::is_bound)) {
        notes.push("cannot query the server: its client port accepts only TLS".to_owned());
        notes.extend(user);
    } else {
        print_line!("{NOT_RUNNING}");
        notes.extend(
            user.map(|user| format!("{user}, but that process is not serving clients on {addr}")),
        );
    }

    if is_other {
        notes.push(format!(
            "the server on {addr} is not using the data directory {}",
            dir.data.display()
        ));
    }
    if holder.is_none() {
        notes.extend(storage::require_no_divergence(&dir.disk()).err());
        let ports = Port::all(&config);
        let check_ports = |()| ports.iter().filter(|it| !it.is_bound()).try_for_each(Port::check);
        notes.extend(
            check().and_then(check_ports).err().map(|failure| startup_check_error(failure).message),
        );
    }
    Err(Failure::general(notes.join("; ")))
}

fn startup_check_error(failure: Failure) -> Failure {
    Failure { message: format!("Zablab would not start: {}", failure.message), ..failure }
}

/// The information needed to identify a running server. The rest of its configuration may have
/// become invalid, for example after a reconfiguration removed the server.
struct Server {
    dir: DataDir,
    pid_file: PathBuf,
    /// The server's ports; empty if the configuration is invalid.
    ports: Vec<Port>,
}

impl Server {
    fn locate(config_path: &Path) -> Result<Server, Failure> {
        let dir = DataDir::from_config(config_path)?;
        let named = ScriptVariables::read(config_path, &dir.data).pid_file;
        // The server may have been started without `ZOOPIDFILE`.
        let default = Some(default_pid_file(&dir.data));
        let pid_file =
            default.filter(|file| !may_exist(&named) && is_known_to_exist(file)).unwrap_or(named);
        let ports = config_file::load(config_path).map(|config| Port::all(&config));
        Ok(Server { dir, pid_file, ports: ports.unwrap_or_default() })
    }

    fn dirs(&self) -> [&Path; 2] {
        [&self.dir.data, &self.dir.logs]
    }

    /// Returns whether `process` holds the data directory lock. The pid in the lock file is not
    /// sufficient because it may come from a container's pid namespace.
    fn is_locked_by(&self, process: Process) -> bool {
        let lock: Vec<_> = storage::lock_path(&self.dir.data).canonicalize().into_iter().collect();
        storage::holder_pid(&self.dir.data) == Some(process.0)
            && process
                .find_open_for_writing(&lock)
                .map_or(!process.is_absent(), |file| file.is_some())
    }

    /// Returns whether `process` is this server.
    fn matches_process(&self, process: Process) -> bool {
        self.is_locked_by(process)
            || in_use::data_users(&self.dirs()).iter().any(|user| user.process == process)
    }

    /// Stops the server and returns whether a pid file existed.
    fn stop(&self) -> Result<bool, Failure> {
        let running =
            in_use::read_pid_file(&self.pid_file)?.filter(|process| self.matches_process(*process));
        if let Some(process) = running {
            self.terminate(process)?;
        }

        if let Some(pid) = storage::holder_pid(&self.dir.data) {
            let dir = self.dir.data.display();
            return Err(self.still_running_error(format!("{dir} is locked by process {pid}")));
        }
        if let Some(user) = in_use::data_users(&self.dirs()).first() {
            return Err(self.still_running_error(user));
        }
        if running.is_none() {
            in_use::check_pid_file_process(&self.pid_file)
                .map_err(|failure| Failure::general(failure.message))?;
            if let Some(port) =
                self.ports.iter().find(|port| !port.is_optional() && port.is_bound())
                && !in_use::is_other_zookeeper(port.addr.port, &self.dirs())
                && !self.is_other_zablab()
            {
                return Err(
                    self.still_running_error(format!("a process is listening on {}", port.addr))
                );
            }
        }

        match fs::remove_file(&self.pid_file) {
            Ok(()) => Ok(true),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
            Err(error) => Err(file_error("remove", &self.pid_file, &error)),
        }
    }

    /// Returns whether a Zablab server responds on the client port. If it does not hold the lock,
    /// it uses a different data directory.
    fn is_other_zablab(&self) -> bool {
        let (Some(port), Ok(runtime)) = (self.ports.first(), build_runtime()) else { return false };
        let answer =
            runtime.block_on(client::send_command(&client::connect_address(&port.addr), "srvr"));
        answer.is_ok_and(|answer| answer.contains(VERSION_MARKER))
    }

    fn still_running_error(&self, evidence: impl Display) -> Failure {
        Failure::general(format!(
            "{evidence}, but it does not match the pid file {}; stop that process manually",
            self.pid_file.display()
        ))
    }

    fn terminate(&self, process: Process) -> Result<(), Failure> {
        let started = process.start_time();
        let is_running = || match started {
            Some(_) => process.start_time() == started,
            None => self.is_locked_by(process),
        };
        // A paused process handles SIGTERM only after SIGCONT.
        for signals in [&[Signal::TERM, Signal::CONT][..], &[Signal::KILL]] {
            for signal in signals {
                process.signal(*signal).map_err(Failure::general)?;
            }
            let deadline = Instant::now() + STOP_TIMEOUT;
            while Instant::now() < deadline {
                if !is_running() {
                    return Ok(());
                }
                sleep(POLL_INTERVAL);
            }
        }
        Err(Failure::general(format!("{process} is still running after SIGKILL")))
    }
}

fn build_runtime() -> Result<Runtime, Failure> {
    threads::build_runtime(&mut tokio::runtime::Builder::new_current_thread())
}

fn file_error(verb: &str, path: &Path, error: &io::Error) -> Failure {
    Failure::general(format!("cannot {verb} {}: {error}", path.display()))
}

/// Starts the server process. Runs the preflight checks first, so that a rejected start does not
/// create a log file.
fn launch(config_path: &Path, level: LevelFilter) -> Result<(), Failure> {
    let Preflight { config, variables, .. } = preflight::check(config_path, Purpose::Start)?;
    for warning in &variables.warnings {
        warn!("{warning}");
    }

    in_use::require_no_other_server(&config, &variables.pid_file)?;
    // Skip ports with a non-default bind retry time; the server waits for those itself.
    let ports = Port::all(&config);
    let mut ports = ports.iter().filter(|port| port.retry_s == Some(BIND_RETRY_S));
    ports.try_for_each(Port::require_free)?;

    let ScriptVariables { log_file, pid_file, .. } = &variables;
    for dir in [log_file, pid_file].into_iter().filter_map(|file| file.parent()) {
        let created = storage::create_dirs(&Path::new(".").join(dir));
        created.map_err(|error| file_error("create", dir, &error))?;
    }

    let mut server = spawn(config_path, log_file, level)?;
    wait_for_ready_line(&mut server)
        .map_err(|reason| Failure::general(format!("{reason} (log: {})", log_file.display())))?;

    // Create the file with the directory's owner. The write below reports any error.
    let _ = storage::create_public(pid_file);
    fs::write(pid_file, server.id().to_string()).map_err(|error| {
        // Kill the server, because `stop` cannot find it without a pid file.
        let _ = server.kill().and_then(|()| server.wait());
        file_error("write", pid_file, &error)
    })
}

/// Spawns the server in its own process group so that it does not receive terminal signals.
fn spawn(config_path: &Path, log_file: &Path, level: LevelFilter) -> Result<Child, Failure> {
    // Capture output that bypasses the logger, such as a panic message.
    let errors = logging::open_for_append(log_file);
    let errors = errors.map_err(|error| file_error("write", log_file, &error))?;
    let program = std::env::current_exe().map_err(Failure::general)?;
    Command::new(&program)
        .args(["--log", &level.to_string(), "serve", "--announce", "--announce-failure"])
        .arg("--log-file")
        .args([log_file, config_path])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(errors)
        .process_group(0)
        .spawn()
        .map_err(|error| file_error("run", &program, &error))
}

/// Waits until the server reports that its ports are open or that it failed to start. The failure
/// is reported through a pipe because the log may be on a full disk.
fn wait_for_ready_line(server: &mut Child) -> Result<(), String> {
    let mut stdout = BufReader::new(server.stdout.take().expect("stdout is piped"));
    let (sender, announced) = mpsc::channel();
    threads::start_or_exit("start", move || {
        let mut text = String::new();
        if stdout.read_line(&mut text).is_ok() && text.trim_end() != ANNOUNCEMENT {
            let _ = stdout.read_to_string(&mut text);
        }
        // The send fails if the receiver has already timed out.
        let _ = sender.send(text);
    });
    match announced.recv_timeout(START_TIMEOUT).as_deref().map(str::trim_end) {
        Ok(ANNOUNCEMENT) | Err(_) => Ok(()),
        Ok("") => {
            let status = server.wait().map_err(|error| error.to_string())?;
            Err(format!("the server exited with {status}"))
        }
        Ok(reason) => Err(reason.to_owned()),
    }
}
