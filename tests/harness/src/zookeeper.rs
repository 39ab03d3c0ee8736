//! Apache ZooKeeper as an ensemble member (`--zookeeper`) or as the reference (`--reference`).

use std::path::{Path, PathBuf};
use std::process::Command;

/// Debian's ZooKeeper. Its manifest names the libraries that it needs, except for a logger.
const DEBIAN_JARS: [&str; 2] =
    ["/usr/share/java/zookeeper.jar", "/usr/share/java/slf4j-simple.jar"];
/// Servers restart every few seconds, so start-up time matters more than peak speed.
const JVM_OPTIONS: [&str; 4] =
    ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"];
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
    /// Parses `IDS[=PATH]` into the server ids and their installation.
    ///
    /// # Errors
    /// Fails if an id is invalid or ZooKeeper is not found at the path.
    pub fn parse(value: &str) -> Result<(Vec<u16>, ZooKeeper), String> {
        let (ids, path) = value.split_once('=').map_or((value, None), |(a, b)| (a, Some(b)));
        let parse = |id: &str| id.parse().map_err(|_| format!("invalid server id '{id}'"));
        let ids = ids.split(',').map(parse).collect::<Result<_, _>>()?;
        Ok((ids, path.map_or_else(ZooKeeper::installed, |path| ZooKeeper::at(Path::new(path)))?))
    }

    /// Returns the class path in `ZK_JARS`, as the process tests do, or else Debian's package.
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

    /// Returns the command that runs a server in the foreground. The caller appends the `zoo.cfg`
    /// path.
    pub fn command(&self) -> Command {
        match self {
            ZooKeeper::Launcher(script) => Command::new(script),
            ZooKeeper::ClassPath(class_path) => {
                let mut java = Command::new("java");
                java.args(JVM_OPTIONS).args(LOG_TIMES).args(["-cp", class_path, MAIN_CLASS]);
                java
            }
        }
    }
}
