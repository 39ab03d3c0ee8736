//! Tests with ZooKeeper's Netty client, the only Java client transport that supports TLS. It sends
//! requests before its session is established, including when it reconnects with watches and
//! credentials.

use std::process::Stdio;
use std::time::Duration;

use zablab_harness::{ChildProcess, Ensemble, root};

use super::commands;
use crate::certificates::Certificates;

const TIMEOUT: Duration = Duration::from_secs(120);

#[test]
fn netty_session_survives_leader_failover() {
    check_session_survives_failover(Ensemble::start(3), &[]);
}

/// Clients must present a certificate, and the servers also use TLS between themselves.
#[test]
fn tls_session_survives_leader_failover() {
    let certificates = Certificates::new();
    certificates.add("server");
    certificates.add("bob");
    let stores = certificates.server_lines();
    let lines = format!(
        "{stores}{}sslQuorum=true\nclient.portUnification=true\n\
         enforce.auth.enabled=true\nenforce.auth.schemes=x509\n",
        stores.replace("ssl.", "ssl.quorum.")
    );
    let own = stores.replace("server.pem", "bob.pem") + "client.secure=true";
    check_session_survives_failover(
        Ensemble::configured(3, &lines),
        &own.lines().collect::<Vec<_>>(),
    );
}

fn check_session_survives_failover(mut ensemble: Ensemble, properties: &[&str]) {
    let mut java = commands::java_with_netty();
    java.args(properties.iter().map(|property| format!("-Dzookeeper.{property}")));
    java.arg("-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty");
    java.arg(root().join("tests/process/clients/Netty.java")).arg(ensemble.all_hosts());
    java.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut client = ChildProcess::start(&mut java);
    assert_eq!(client.lines().recv_timeout(TIMEOUT).as_deref(), Ok("ready"));
    ensemble.crash(ensemble.leader());
    client.send("\n");
    client.finish(TIMEOUT);
}
