//! The variables of `zkServer.sh` and `zkEnv.sh` that locate files. They come from the environment,
//! and from the shell scripts in the configuration directory, which take precedence.

use std::env;
use std::path::{Path, PathBuf};

use crate::common::failure::Failure;
use crate::common::file_system::{is_known_to_exist, may_exist};
use crate::common::process::is_same_file;
use crate::server::config_file::{self, Variable};

/// The argument that selects a server's configuration file.
#[derive(Debug, clap::Args)]
pub struct ConfigArgs {
    /// The configuration file. A bare name is also looked up in $ZOOCFGDIR. Default: $ZOOCFG or
    /// zoo.cfg, in $ZOOCFGDIR.
    pub config: Option<PathBuf>,
}

impl ConfigArgs {
    /// Returns the path of the configuration file.
    pub fn path(&self) -> Result<PathBuf, Failure> {
        find_config(self.config.as_deref())
    }
}

const CONFIG_FILE: &str = "zoo.cfg";
const PID_FILE: &str = "zookeeper_server.pid";
const LOG_FILE: &str = "zablab.log";

/// The values of the script variables, with defaults applied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptVariables {
    /// The log directory: `ZOO_LOG_DIR`, or `dataDir` by default.
    pub log_dir: PathBuf,
    /// The log file of a background server: `ZOO_LOG_FILE` in [`ScriptVariables::log_dir`].
    pub log_file: PathBuf,
    /// The pid file: `ZOOPIDFILE`, or [`default_pid_file`] by default.
    pub pid_file: PathBuf,
    /// Whether `ZOO_DATADIR_AUTOCREATE_DISABLE` is set.
    pub disables_autocreate: bool,
    /// A warning for each variable that is set but cannot be honored.
    pub warnings: Vec<String>,
}

impl ScriptVariables {
    /// Reads the variables for this `zoo.cfg`.
    pub fn read(zoo_cfg: &Path, data_dir: &Path) -> ScriptVariables {
        let lookup = config_file::script_variables(zoo_cfg);
        let mut warnings = Vec::new();
        let mut path = |name| match lookup(name) {
            Variable::Unset => None,
            Variable::Known(value) => Some(PathBuf::from(value)),
            Variable::Unknown => {
                warnings.push(format!("ignoring an assignment: {}", dynamic_value_message(name)));
                from_environment(name)
            }
        };

        let log_dir = path("ZOO_LOG_DIR").unwrap_or_else(|| data_dir.to_owned());
        let log_file = log_dir.join(path("ZOO_LOG_FILE").unwrap_or_else(|| LOG_FILE.into()));
        let pid_file = path("ZOOPIDFILE").unwrap_or_else(|| default_pid_file(data_dir));

        if lookup("JMXPORT") != Variable::Unset {
            warnings.push(
                "ignoring JMXPORT: JMX is not supported; see docs/reference/monitoring.md".into(),
            );
        }
        let disables_autocreate = lookup("ZOO_DATADIR_AUTOCREATE_DISABLE") != Variable::Unset;
        ScriptVariables { log_dir, log_file, pid_file, disables_autocreate, warnings }
    }
}

/// Returns the pid file to use when `ZOOPIDFILE` is not set.
pub fn default_pid_file(data_dir: &Path) -> PathBuf {
    data_dir.join(PID_FILE)
}

/// Resolves a command's optional argument to a configuration file. A bare file name is also looked
/// up in `ZOOCFGDIR`. Without an argument, the name is `ZOOCFG` or `zoo.cfg`.
///
/// # Errors
/// Fails if no file is specified or a bare name is ambiguous.
pub fn find_config(argument: Option<&Path>) -> Result<PathBuf, Failure> {
    let Some(dir) = from_environment("ZOOCFGDIR") else {
        let path = argument.map(Path::to_owned).or_else(|| from_environment("ZOOCFG"));
        let missing = "no configuration file: pass its path, or set ZOOCFGDIR or ZOOCFG";
        return path.ok_or_else(|| Failure::config(missing));
    };
    let Some(name) = argument else {
        return match config_file::script_variables(&dir.join(CONFIG_FILE))("ZOOCFG") {
            Variable::Unset => Ok(dir.join(CONFIG_FILE)),
            Variable::Known(name) => Ok(dir.join(name)),
            Variable::Unknown => Err(Failure::config(dynamic_value_message("ZOOCFG"))),
        };
    };

    let in_dir = dir.join(name);
    if name.components().count() > 1 || (is_known_to_exist(name) && !may_exist(&in_dir)) {
        return Ok(name.to_owned());
    }
    if is_known_to_exist(name) && !is_same_file(name, &in_dir) {
        let name = name.display();
        let in_dir = in_dir.display();
        return Err(Failure::config(format!("{name} is ambiguous: pass ./{name} or {in_dir}")));
    }
    Ok(in_dir)
}

fn from_environment(name: &str) -> Option<PathBuf> {
    env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from)
}

fn dynamic_value_message(name: &str) -> String {
    format!(
        "cannot determine {name} without running the script that sets it; assign it a literal value"
    )
}
