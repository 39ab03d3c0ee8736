//! Finds and starts Apache ZooKeeper.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Debian's ZooKeeper. Its manifest names the libraries that it needs, except for a logger.
const DEBIAN_JARS: [&str; 2] =
    ["/usr/share/java/zookeeper.jar", "/usr/share/java/slf4j-simple.jar"];
/// A JVM lives for seconds here, so its optimizing compiler costs more than it saves, and much of
/// its time would go into verifying the bytecode of released libraries.
pub const JVM_FLAGS: [&str; 5] = [
    "-XX:TieredStopAtLevel=1",
    "-XX:+UseSerialGC",
    "-XX:-UsePerfData",
    "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-BytecodeVerificationRemote",
];
/// The prefixes of the `zoo.cfg` keys that ZooKeeper knows only as system properties of that name.
const PLAIN_PROPERTIES: [&str; 2] = ["java.security.", "znode.container."];
/// The prefixes of the keys that ZooKeeper may use before it has read all of `zoo.cfg`.
const EARLY_PROPERTIES: [&str; 5] = [
    "DigestAuthenticationProvider.",
    "extendedTypesEnabled",
    "fastleader.",
    "fips-mode",
    "multiAddress.",
];
const LOG_TIMES: [&str; 2] = [
    "-Dorg.slf4j.simpleLogger.showDateTime=true",
    "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
];
const MAIN_CLASS: &str = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

/// How to start a ZooKeeper server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ZooKeeper {
    /// `java` with this class path.
    ClassPath(String),
    /// A script that takes a `zoo.cfg` and `exec`s the server, so that signals reach the JVM.
    Launcher(PathBuf),
}

impl ZooKeeper {
    /// Returns the class path in `ZK_JARS`, or else Debian's package.
    ///
    /// # Errors
    /// Fails if neither exists.
    pub fn installed() -> Result<ZooKeeper, String> {
        match std::env::var("ZK_JARS") {
            Ok(class_path) => Ok(ZooKeeper::ClassPath(class_path)),
            Err(_) if Path::new(DEBIAN_JARS[0]).exists() => {
                Ok(ZooKeeper::ClassPath(DEBIAN_JARS.join(":")))
            }
            Err(_) => {
                Err("ZooKeeper is not installed: use --zookeeper IDS=PATH or --reference PATH"
                    .to_owned())
            }
        }
    }

    /// Returns the installation at `path`: a release, a directory of jars or a script.
    ///
    /// # Errors
    /// Fails if the path does not exist.
    pub fn at(path: &Path) -> Result<ZooKeeper, String> {
        let path = path
            .canonicalize()
            .map_err(|error| format!("cannot find ZooKeeper at {}: {error}", path.display()))?;
        if !path.is_dir() {
            return Ok(ZooKeeper::Launcher(path));
        }
        let home = path.display();
        Ok(ZooKeeper::ClassPath(format!("{home}/*:{home}/lib/*:{home}/conf:{home}")))
    }

    /// Returns the command that runs a server on the `zoo.cfg` at `config` in the foreground.
    pub(crate) fn command(&self, config: &Path) -> io::Result<Command> {
        let mut command = match self {
            ZooKeeper::Launcher(script) => Command::new(script),
            ZooKeeper::ClassPath(class_path) => {
                let mut java = java();
                java.args(fs::read_to_string(config)?.lines().filter_map(system_property));
                java.args(LOG_TIMES).args(["-Xmx512m", "-cp", class_path, MAIN_CLASS]);
                java
            }
        };
        command.arg(config);
        Ok(command)
    }
}

/// Returns a `java` command for a short-lived program.
pub fn java() -> Command {
    let mut java = Command::new("java");
    java.args(JVM_FLAGS);
    java
}

/// Returns the JVM option that ZooKeeper needs in addition to this line of `zoo.cfg`, if any.
fn system_property(line: &str) -> Option<String> {
    if PLAIN_PROPERTIES.iter().any(|prefix| line.starts_with(prefix)) {
        return Some(format!("-D{line}"));
    }
    if EARLY_PROPERTIES.iter().any(|prefix| line.starts_with(prefix)) {
        return Some(format!("-Dzookeeper.{line}"));
    }
    None
}
