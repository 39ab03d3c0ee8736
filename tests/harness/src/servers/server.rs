//! The process of one server.

use std::fs::{self, File};
use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::{Command, ExitStatus, Stdio};
use std::time::Duration;

use crate::child::ChildProcess;
use crate::cpu_limit::limit_cpu;
use crate::periodic::Periodic;
use crate::slow_disk::delay_fsyncs;
use crate::zookeeper::ZooKeeper;

/// The timeout for a graceful shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(60);
const LOG: &str = "server.log";

/// The program that a server runs.
#[derive(Clone, Debug)]
pub enum Program {
    /// This `zablab` binary.
    Zablab(PathBuf),
    /// This installation of Apache ZooKeeper.
    ZooKeeper(ZooKeeper),
}

/// A server that exited on its own.
#[derive(Debug)]
pub struct Exit {
    /// The server.
    pub id: u16,
    /// The exit code, or `None` after a signal.
    pub code: Option<i32>,
    /// The last line of the server's log.
    pub line: String,
}

pub(super) struct Server {
    pub program: Program,
    pub launcher: Option<Command>,
    pub folder: PathBuf,
    /// The parent of the data directory.
    pub disk: PathBuf,
    pub address: SocketAddr,
    /// The process that delays the server's fsyncs. It is dropped first, because it can keep a
    /// killed server from exiting.
    tracer: Option<ChildProcess>,
    cpu_limit: Option<Periodic>,
    pub process: Option<ChildProcess>,
    pub is_paused: bool,
    pub stop_status: Option<ExitStatus>,
    /// The length of the log before the last start.
    log_offset: usize,
}

impl Server {
    pub(crate) fn new(program: Program, folder: PathBuf, address: SocketAddr) -> Server {
        Server {
            program,
            launcher: None,
            disk: folder.clone(),
            folder,
            address,
            tracer: None,
            cpu_limit: None,
            process: None,
            is_paused: false,
            stop_status: None,
            log_offset: 0,
        }
    }

    /// Starts a process in place of the previous one, if any.
    pub(crate) fn start(&mut self) -> io::Result<()> {
        self.kill();
        let log = File::options().create(true).append(true).open(self.folder.join(LOG))?;
        self.log_offset = log.metadata()?.len() as usize;

        let mut command = self.command()?;
        // Zablab exits when this pipe closes, so it cannot outlive the test.
        command.stdin(Stdio::piped()).stdout(log.try_clone()?).stderr(log);
        self.process = Some(ChildProcess::spawn(&mut command)?);
        Ok(())
    }

    fn command(&self) -> io::Result<Command> {
        let config = self.folder.join("zoo.cfg");
        let serve = match &self.program {
            Program::ZooKeeper(zookeeper) => zookeeper.command(&config)?,
            Program::Zablab(binary) => {
                let mut serve = Command::new(binary);
                serve.args(["serve", "--exit-with-parent"]).arg(config);
                serve
            }
        };
        let Some(launcher) = &self.launcher else { return Ok(serve) };

        let mut command = Command::new(launcher.get_program());
        command.envs(launcher.get_envs().filter_map(|(name, value)| Some((name, value?))));
        command.args(launcher.get_args()).arg(serve.get_program()).args(serve.get_args());
        Ok(command)
    }

    pub(crate) fn kill(&mut self) {
        self.tracer = None;
        self.cpu_limit = None;
        self.process = None;
        self.is_paused = false;
    }

    pub(crate) fn stop(&mut self) {
        self.cpu_limit = None;
        if let Some(process) = &mut self.process {
            self.stop_status = process.terminate(SHUTDOWN_TIMEOUT);
        }
        self.kill();
    }

    pub(crate) fn set_paused(&mut self, is_paused: bool) {
        if let Some(process) = &mut self.process {
            if is_paused {
                process.pause();
            } else {
                process.signal("CONT");
            }
            self.is_paused = is_paused;
        }
    }

    pub(crate) fn set_fsync_delay(&mut self, delay: Duration) -> io::Result<()> {
        self.tracer = None;
        if let Some(process) = &self.process
            && !delay.is_zero()
        {
            self.tracer = Some(delay_fsyncs(process.id(), delay)?);
        }
        Ok(())
    }

    pub(crate) fn limit_cpu(&mut self, percent: Option<u32>) -> io::Result<()> {
        self.cpu_limit = None;
        if let (Some(process), Some(percent)) = (&self.process, percent) {
            self.cpu_limit = Some(limit_cpu(process.id(), percent)?);
        }
        Ok(())
    }

    pub(crate) fn take_exit(&mut self, id: u16) -> Option<Exit> {
        let status = self.process.as_mut()?.status()?;
        self.kill();
        let line = self.log().lines().last().unwrap_or_default().to_owned();
        Some(Exit { id, code: status.code(), line })
    }

    pub(crate) fn log(&self) -> String {
        let log = fs::read(self.folder.join(LOG)).unwrap_or_default();
        String::from_utf8_lossy(log.get(self.log_offset..).unwrap_or_default()).into_owned()
    }
}
