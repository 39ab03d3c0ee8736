//! Startup checks that load everything `serve` needs without modifying any file.
//!
//! Every command that starts a server, or reports whether one would start, calls [`run`]. For data
//! recovery, see [`crate::server::storage::open`].

use std::io::{self, ErrorKind};
use std::os::unix::fs::MetadataExt;
use std::path::{self, Path};

use rustix::fs::Access;
use rustix::process::geteuid;
use tokio::runtime::{Builder, Handle};
use tracing::subscriber::{NoSubscriber, with_default};
use tracing::warn;
use zablab_core::config::ServerConfig;

use crate::common::descriptors;
use crate::common::failure::Failure;
use crate::common::file_system::{nearest_dir, require_access};
use crate::server::config_file::{self, config_error};
use crate::server::logging::AuditLog;
use crate::server::net::{self, Acceptor, Network};
use crate::server::script_variables::ScriptVariables;
use crate::server::storage::{self, Disk, VERSION_DIR};

/// The reason for running the checks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Purpose {
    /// This process becomes the server.
    Serve,
    /// This process starts a server in the background, with a log file and a pid file.
    Start,
    /// This process only reports, and may run as a different user than the server.
    Report,
}

/// Everything a server needs to start, except its data.
#[derive(Debug)]
pub struct Preflight {
    /// The configuration, including `myid`, dynamic files, JVM options and the JAAS file.
    pub config: ServerConfig,
    /// The network setup, with its key stores and trust stores loaded.
    pub network: Network,
    pub variables: ScriptVariables,
}

/// Loads and checks everything. TLS handshakes of the resulting network run on `handshakes`.
///
/// # Errors
/// Returns the first problem that would prevent the server from starting.
pub fn run(path: &Path, purpose: Purpose, handshakes: Handle) -> Result<Preflight, Failure> {
    let mut config = config_file::load(path)?;
    let variables = ScriptVariables::read(path, Path::new(&config.data_dir));
    config.creates_dirs &= !variables.disables_autocreate;
    if purpose == Purpose::Serve {
        for warning in config.warnings.iter().chain(&variables.warnings) {
            warn!("{warning}");
        }
        handshakes.spawn(net::warn_if_on_loopback(&config));
    }

    let descriptors = match purpose {
        Purpose::Serve => descriptors::raise_limit(),
        Purpose::Start | Purpose::Report => {
            with_default(NoSubscriber::new(), descriptors::raise_limit)
        }
    };
    let network = Network::load(&config, descriptors, handshakes);
    let network = network.map_err(|error| config_error(path, error))?;

    if purpose != Purpose::Serve {
        check_admin_server(&config);
    }
    if purpose == Purpose::Report {
        require_valid_certificates(path, &config)?;
    }

    let [data_dir, log_dir] = data_dirs(&config);
    let owner = data_dir.metadata().map(|dir| dir.uid());
    let is_other_user = owner.is_ok_and(|owner| owner != geteuid().as_raw());
    let has_server_permissions = purpose != Purpose::Report || !is_other_user;

    let disk = Disk::at(data_dir, log_dir);
    if let Err(error) = storage::check_layout(&disk)
        && (has_server_permissions || error.source.kind() != ErrorKind::PermissionDenied)
    {
        return Err(Failure::data(error));
    }
    if !config.creates_dirs {
        data_dirs(&config).into_iter().try_for_each(require_initialized)?;
    }
    if has_server_permissions {
        check_destinations(&config, &variables, purpose)?;
    }
    if purpose == Purpose::Start {
        disk.list_without_creating().map_err(Failure::data)?;
    }

    Ok(Preflight { config, network, variables })
}

/// Calls [`run`] with a temporary runtime, for commands that do not serve.
///
/// # Errors
/// Returns the first problem that would prevent the server from starting.
#[expect(clippy::disallowed_methods, reason = "this runtime starts no thread")]
pub fn check(path: &Path, purpose: Purpose) -> Result<Preflight, Failure> {
    let runtime = Builder::new_current_thread().enable_all().build().map_err(Failure::general)?;
    run(path, purpose, runtime.handle().clone())
}

/// Checks the certificates' validity periods. A starting server only warns about an expired
/// certificate, but a check made before stopping a running server must fail.
///
/// # Errors
/// Fails if a certificate needed for handshakes is outside its validity period.
pub fn require_valid_certificates(path: &Path, config: &ServerConfig) -> Result<(), Failure> {
    let client = config.tls.iter().map(|tls| &tls.context);
    let mut contexts = client.chain(config.quorum_tls.iter().map(|tls| &tls.context));
    contexts.try_for_each(net::require_valid_dates).map_err(|error| config_error(path, error))
}

/// Checks that the data can be recovered, because a running server may hold the only intact copy in
/// memory.
///
/// # Errors
/// Fails if recovery would reject the data.
pub fn require_recoverable(config: &ServerConfig) -> Result<(), Failure> {
    let [data_dir, log_dir] = data_dirs(config);
    let disk = Disk::at(data_dir, log_dir);
    let standalone = config.membership.ensemble.is_none();
    storage::inspect_live(&disk, config.files, standalone).map(drop).map_err(Failure::data)
}

/// Returns `dataDir` and `dataLogDir`.
pub fn data_dirs(config: &ServerConfig) -> [&Path; 2] {
    [&config.data_dir, &config.data_log_dir].map(Path::new)
}

/// Warns if the AdminServer would not start. As in `serve`, this is not fatal.
fn check_admin_server(config: &ServerConfig) {
    let https = config.monitoring.admin_server.as_ref().and_then(|admin| admin.https.as_ref());
    if let Some(Err(error)) = https.map(|https| Acceptor::load(&https.context)) {
        warn!("the AdminServer would not start: {error}");
    }
}

/// Fails if the data directory is missing. Without `datadir.autocreate`, that may indicate an
/// unmounted disk.
fn require_initialized(dir: &Path) -> Result<(), Failure> {
    let dir = dir.join(VERSION_DIR);
    if dir.is_dir() {
        return Ok(());
    }
    if let Some(cause) = storage::missing_dir_cause(&dir) {
        return Err(Failure::data(format!("cannot find {}: {cause}", dir.display())));
    }
    let cause = "datadir.autocreate=false or ZOO_DATADIR_AUTOCREATE_DISABLE forbids creating it";
    Err(Failure::data(format!("{} is missing, and {cause}", dir.display())))
}

/// Checks that the server has write access to every path it uses.
fn check_destinations(
    config: &ServerConfig,
    variables: &ScriptVariables,
    purpose: Purpose,
) -> Result<(), Failure> {
    let unwritable = |path: &Path, error| format!("cannot write {}: {error}", path.display());
    let dir = |path: &Path| check_dir(path).map_err(|error| unwritable(path, error));
    let file = |path: &Path| check_file(path).map_err(|error| unwritable(path, error));

    for data_dir in data_dirs(config) {
        dir(&data_dir.join(VERSION_DIR)).map_err(Failure::data)?;
        file(&storage::lock_path(data_dir)).map_err(Failure::data)?;
    }

    if config.audits {
        let checked = file(&AuditLog::path(&variables.log_dir));
        checked.map_err(|error| Failure::config(format!("audit.enable: {error}")))?;
    }
    if let Some(config_dir) = Path::new(&config.membership.file).parent()
        && config_file::needs_backup(config)?
    {
        dir(config_dir).map_err(|error| Failure::config(format!("reconfigEnabled: {error}")))?;
    }
    if purpose == Purpose::Start {
        file(&variables.log_file).and(file(&variables.pid_file)).map_err(Failure::general)?;
    }
    Ok(())
}

/// Checks that the file can be written, or created together with its directories.
fn check_file(path: &Path) -> io::Result<()> {
    let path = path::absolute(path)?;
    match (require_access(&path, Access::WRITE_OK), path.parent()) {
        (Err(error), Some(parent)) if error.kind() == ErrorKind::NotFound => check_dir(parent),
        (Ok(()), _) if path.is_dir() => Err(ErrorKind::IsADirectory.into()),
        (outcome, _) => outcome,
    }
}

/// Checks that files can be created in the directory, which may itself have to be created.
fn check_dir(path: &Path) -> io::Result<()> {
    require_access(&nearest_dir(path)?, Access::WRITE_OK)
}
