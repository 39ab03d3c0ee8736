//! Commands that run ZooKeeper and third-party clients.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::processes::tools::root;

/// ZooKeeper's own command line.
///
/// Debian's script, or with `ZK_JARS` (a class path) whatever ZooKeeper that names.
///
/// # Panics
/// If neither is there: a test that skips itself would look like one that passes.
pub fn zk_cli() -> Command {
    let script = Path::new("/usr/share/zookeeper/bin/zkCli.sh");
    let mut command = match std::env::var_os("ZK_JARS") {
        Some(class_path) => {
            let mut java = Command::new("java");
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
            Command::new(script)
        }
    };
    command.stdin(Stdio::piped());
    command
}

/// What a server of ZooKeeper needs besides it, as Debian has it.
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

/// ZooKeeper's own server with these properties; its `zoo.cfg` is to be added.
///
/// # Panics
/// If there is none.
pub fn java_server(properties: &[String]) -> Command {
    let class_path = std::env::var("ZK_JARS").unwrap_or_else(|_| {
        let jars = SERVER_JARS.map(|jar| format!("/usr/share/java/{jar}"));
        assert!(
            Path::new(&jars[0]).exists(),
            "ZooKeeper is missing; install it with: \
             apt-get install -y --no-install-recommends default-jre-headless zookeeper"
        );
        jars.join(":")
    });
    let mut java = Command::new("java");
    java.arg("-Xmx512m").args(properties).arg("-cp").arg(class_path);
    java.arg("org.apache.zookeeper.server.quorum.QuorumPeerMain");
    java
}

/// What Apache Curator needs besides ZooKeeper.
const CURATOR_JARS: [&str; 4] =
    ["curator-recipes.jar", "curator-framework.jar", "curator-client.jar", "guava.jar"];

/// Java with Apache Curator; a program in one source file is to be added.
///
/// # Panics
/// If it is not there.
pub fn curator() -> Command {
    let jar = |name: &&str| format!("/usr/share/java/{name}");
    let jars: Vec<String> = CURATOR_JARS.iter().chain(&SERVER_JARS).map(jar).collect();
    assert!(
        Path::new(&jars[0]).exists() && Path::new("/usr/bin/javac").exists(),
        "Curator or the Java compiler is missing; install them with: \
         apt-get install -y --no-install-recommends default-jdk-headless libcurator-recipes-java"
    );
    let mut java = Command::new("java");
    java.arg("-cp").arg(jars.join(":"));
    java
}

/// A script of `tests/process` in a Python that has kazoo.
///
/// # Panics
/// If there is none.
pub fn python(script: &str) -> Command {
    let mut command = kazoo_python();
    command.arg(root().join("tests/process").join(script));
    command
}

/// A Python interpreter that has kazoo.
///
/// # Panics
/// If there is none.
pub fn kazoo_python() -> Command {
    let own = root().join("target/venv/bin/python");
    let python = std::env::var_os("KAZOO_PYTHON").map_or(own, PathBuf::from);
    assert!(
        python.exists(),
        "{} is missing; make it with: python3 -m venv target/venv && \
         target/venv/bin/pip install kazoo==2.11.0 pure-sasl==0.6.2",
        python.display()
    );
    Command::new(python)
}

/// The program in `tests/process/tokio_client`.
///
/// # Panics
/// If it was not built.
pub fn tokio_client() -> Command {
    let program = root().join("target/tokio_client/debug/tokio_client");
    assert!(
        program.exists(),
        "{} is missing; build it with: cargo build --target-dir target/tokio_client \
         --manifest-path tests/process/tokio_client/Cargo.toml",
        program.display()
    );
    Command::new(program)
}

/// What ZooKeeper's client needs besides its server's jars to speak TLS; Debian's `netty-all` is
/// empty.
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

/// Java with ZooKeeper's client and what it needs for TLS; a class, or a program in one source
/// file, is to be added.
///
/// # Panics
/// If it is not there.
pub fn java_with_netty() -> Command {
    let class_path = std::env::var("ZK_JARS").unwrap_or_else(|_| {
        let jar = |name: &&str| format!("/usr/share/java/{name}");
        let jars: Vec<String> = NETTY_JARS.iter().chain(&SERVER_JARS).map(jar).collect();
        assert!(
            Path::new(&jars[0]).exists(),
            "netty is missing; install it with: \
             apt-get install -y --no-install-recommends default-jdk-headless zookeeper"
        );
        jars.join(":")
    });
    let mut java = Command::new("java");
    java.arg("-cp").arg(class_path);
    java
}

/// ZooKeeper's own command line, with what it needs for TLS.
pub fn zk_cli_with_netty() -> Command {
    let mut java = java_with_netty();
    java.arg("org.apache.zookeeper.ZooKeeperMain");
    java
}
