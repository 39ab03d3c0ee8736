//! Commands that run ZooKeeper and third-party clients.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use zablab_harness::{JVM_FLAGS, Program, ZooKeeper, java, root};

/// Returns a command that runs ZooKeeper's command-line client.
///
/// Uses the class path in `ZK_JARS` if it is set, and Debian's script otherwise.
///
/// # Panics
/// Panics if neither is available, because a skipped test would look like a passing one.
pub fn zk_cli() -> Command {
    let script = Path::new("/usr/share/zookeeper/bin/zkCli.sh");
    let mut command = match std::env::var_os("ZK_JARS") {
        Some(class_path) => {
            let mut java = java();
            java.arg("-cp").arg(class_path).arg("org.apache.zookeeper.ZooKeeperMain");
            java
        }
        None => {
            let java = Path::new("/usr/bin/java").exists();
            assert!(
                java && script.exists(),
                "Java or zkCli.sh is missing; install them with: \
                 apt-get install -y --no-install-recommends default-jre-headless zookeeper"
            );
            let mut script = Command::new(script);
            script.env("CLIENT_JVMFLAGS", JVM_FLAGS.join(" "));
            script
        }
    };
    command.stdin(Stdio::piped());
    command
}

/// The jars that a ZooKeeper server needs, as packaged by Debian.
const SERVER_JARS: [&str; 18] = [
    "zookeeper.jar",
    "zookeeper-jute.jar",
    "slf4j-api.jar",
    "slf4j-nop.jar",
    "netty-all.jar",
    "commons-cli.jar",
    "snappy-java.jar",
    "metrics-core.jar",
    "jetty9-util.jar",
    "jetty9-server.jar",
    "jetty9-servlet.jar",
    "jetty9-http.jar",
    "jetty9-io.jar",
    "jetty9-security.jar",
    "servlet-api.jar",
    "jackson-core.jar",
    "jackson-databind.jar",
    "jackson-annotations.jar",
];

/// Returns the ZooKeeper server of these tests, which logs nothing.
pub fn zookeeper() -> Program {
    Program::ZooKeeper(ZooKeeper::ClassPath(class_path()))
}

/// The jars that Apache Curator needs in addition to ZooKeeper's.
const CURATOR_JARS: [&str; 4] =
    ["curator-recipes.jar", "curator-framework.jar", "curator-client.jar", "guava.jar"];

/// Returns a `java` command with Apache Curator on the class path. The caller appends a source
/// file.
///
/// # Panics
/// Panics if Curator or the Java compiler is not installed.
pub fn curator() -> Command {
    let jar = |name: &&str| format!("/usr/share/java/{name}");
    let jars: Vec<String> = CURATOR_JARS.iter().chain(&SERVER_JARS).map(jar).collect();
    assert!(
        Path::new(&jars[0]).exists() && Path::new("/usr/bin/javac").exists(),
        "Curator or the Java compiler is missing; install them with: \
         apt-get install -y --no-install-recommends default-jdk-headless libcurator-recipes-java"
    );
    let mut java = java();
    java.arg("-cp").arg(jars.join(":"));
    java
}

/// Returns a command that runs a Python script from `tests/process/clients` with kazoo available.
///
/// # Panics
/// Panics if the Python environment is missing.
pub fn python(script: &str) -> Command {
    let mut command = kazoo_python();
    command.arg(root().join("tests/process/clients").join(script));
    command
}

/// Returns a command that runs a Python interpreter with kazoo installed.
///
/// # Panics
/// Panics if the Python environment is missing.
pub fn kazoo_python() -> Command {
    let own = root().join("target/venv/bin/python");
    let python = std::env::var_os("KAZOO_PYTHON").map_or(own, PathBuf::from);
    assert!(
        python.exists(),
        "{} is missing; make it with: python3 -m venv target/venv && \
         target/venv/bin/pip install kazoo==2.11.0 pure-sasl==0.6.2 pytest==9.2.0 ./native/python",
        python.display()
    );
    Command::new(python)
}

/// Returns a command that runs the binary built from `tests/process/clients/tokio_client`.
///
/// # Panics
/// Panics if the binary has not been built.
pub fn tokio_client() -> Command {
    let program = root().join("target/tokio_client/debug/tokio_client");
    assert!(
        program.exists(),
        "{} is missing; build it with: cargo build --target-dir target/tokio_client \
         --manifest-path tests/process/clients/tokio_client/Cargo.toml",
        program.display()
    );
    Command::new(program)
}

/// The additional jars that ZooKeeper's client needs for TLS. Debian's `netty-all` is empty.
const NETTY_JARS: [&str; 8] = [
    "netty-buffer.jar",
    "netty-codec.jar",
    "netty-common.jar",
    "netty-handler.jar",
    "netty-resolver.jar",
    "netty-transport.jar",
    "netty-transport-native-epoll.jar",
    "netty-transport-native-unix-common.jar",
];

/// Returns a `java` command with ZooKeeper and Netty on the class path. The caller appends a class
/// name or a source file.
pub fn java_with_netty() -> Command {
    let mut java = java();
    java.arg("-cp").arg(class_path());
    java
}

/// Returns `ZK_JARS`, or else the class path of Debian's ZooKeeper with Netty.
///
/// # Panics
/// Panics if they are not installed.
fn class_path() -> String {
    if let Ok(class_path) = std::env::var("ZK_JARS") {
        return class_path;
    }

    let jar = |name: &&str| format!("/usr/share/java/{name}");
    for required in [SERVER_JARS[0], NETTY_JARS[0]] {
        assert!(
            Path::new(&jar(&required)).exists(),
            "{required} is missing; install it with: \
             apt-get install -y --no-install-recommends default-jdk-headless zookeeper"
        );
    }
    NETTY_JARS.iter().chain(&SERVER_JARS).map(jar).collect::<Vec<_>>().join(":")
}

/// Returns a command that runs ZooKeeper's command-line client with TLS support.
pub fn zk_cli_with_netty() -> Command {
    let mut java = java_with_netty();
    java.arg("org.apache.zookeeper.ZooKeeperMain");
    java
}
