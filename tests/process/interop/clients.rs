//! Helpers that run kazoo scripts and `zkCli.sh` to completion.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use zablab_harness::finish;

use super::commands;

const CLI_TIMEOUT: Duration = Duration::from_secs(60);

/// Runs a kazoo script from `tests/process/clients`, which makes its own assertions, and returns
/// its output.
pub fn kazoo(script: &str, arguments: &[&str], limit: Duration) -> String {
    let mut command = commands::python(script);
    command.args(arguments);
    finish(&mut command, "", limit)
}

/// Pipes `commands` into `zkCli.sh` and returns its output.
pub fn zk_cli(hosts: &str, commands: &[&str]) -> String {
    run_with_commands(commands::zk_cli(), hosts, commands)
}

/// Runs `zkCli.sh` over TLS with the certificate `name` from `folder`; see
/// [`Certificates`](crate::certificates::Certificates).
pub fn zk_cli_as(name: &str, folder: &Path, hosts: &str, commands: &[&str]) -> String {
    let mut command = commands::zk_cli_with_netty();
    let folder = folder.display();
    let properties = [
        "client.secure=true".to_owned(),
        "clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty".to_owned(),
        format!("ssl.keyStore.location={folder}/{name}.pem"),
        format!("ssl.trustStore.location={folder}/root.crt"),
        "ssl.trustStore.type=PEM".to_owned(),
    ];
    let options = properties.map(|property| format!("-Dzookeeper.{property}")).join(" ");
    command.env("JAVA_TOOL_OPTIONS", options);
    run_with_commands(command, hosts, commands)
}

fn run_with_commands(mut command: Command, hosts: &str, commands: &[&str]) -> String {
    command.args(["-waitforconnection", "-server", hosts]);
    let mut input = commands.join("\n");
    input.push_str("\nquit\n");
    finish(&mut command, &input, CLI_TIMEOUT)
}
