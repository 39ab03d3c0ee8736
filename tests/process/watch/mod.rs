//! Tests of `zablab status` and `zablab watch` with a list of servers.

mod gateway;
mod status;

use std::fs;
use std::process::Command;

use zablab_harness::{Standalone, TempDir, zablab};

/// ZooKeeper's default.
const ONLY_SRVR: &str = "4lw.commands.whitelist=srvr\n";
const LOGIN_MODULE: &str = "org.apache.zookeeper.server.auth.DigestLoginModule";

fn command(arguments: &[&str]) -> Command {
    let mut command = Command::new(zablab());
    command.args(arguments);
    command
}

/// Returns a stopped server whose only user is `bob`, with the password `secret`.
fn server_with_user(folder: &TempDir) -> Standalone {
    let users = folder.path().join("server.conf");
    let text = format!("Server {{ {LOGIN_MODULE} required user_bob=\"secret\"; }};");
    fs::write(&users, text).expect("the directory is writable");
    Standalone::new(&format!("java.security.auth.login.config={}\n", users.display()))
}

/// Makes a command log in as `bob`.
fn log_in<'a>(command: &'a mut Command, folder: &TempDir, password: &str) -> &'a mut Command {
    let jaas = folder.path().join(password);
    let options = format!("username=\"bob\" password=\"{password}\"");
    fs::write(&jaas, format!("Client {{ {LOGIN_MODULE} required {options}; }};"))
        .expect("the directory is writable");
    command.env("CLIENT_JVMFLAGS", format!("-Djava.security.auth.login.config={}", jaas.display()))
}
