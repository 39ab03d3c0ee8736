//! Tests of `zablab cli` with the TLS and SASL settings of `zkCli.sh`.

use std::fs;
use std::process::Command;

use zablab_harness::{Finished, Standalone, TempDir, capture, free_ports, zablab};

/// Runs the client with these `CLIENT_JVMFLAGS`, and returns its exit code and output.
fn cli(port: u16, flags: &str, words: &[&str]) -> Finished {
    let mut cli = Command::new(zablab());
    cli.env("CLIENT_JVMFLAGS", flags).args(["cli", "-server", &format!("localhost:{port}")]);
    capture(cli.args(words))
}

#[test]
fn the_client_logs_in_with_sasl_or_fails() {
    let folder = TempDir::new();
    let (jaas, module) =
        (folder.path().join("jaas.conf"), "org.apache.zookeeper.server.auth.DigestLoginModule");
    let text = format!(
        "Server {{ {module} required user_bob=\"secret\"; }};\n\
         Client {{ {module} required username=\"bob\" password=\"${{password}}\"; }};"
    );
    fs::write(&jaas, &text).expect("the directory is writable");
    let users = folder.path().join("server.conf");
    fs::write(&users, text.lines().next().expect("first line")).expect("the directory is writable");
    let server =
        Standalone::started(&format!("java.security.auth.login.config={}\n", users.display()));
    let whoami = |more: &str| {
        let flags = format!("-Djava.security.auth.login.config={} {more}", jaas.display());
        cli(server.port, &flags, &["whoami"])
    };
    whoami("-Dpassword=secret").expect(0, "sasl: bob");
    whoami("-Dpassword=wrong").expect(3, "SASL authentication failed");
    whoami("-Dpassword=secret -Dzookeeper.sasl.clientconfig=Other").expect(2, "no section Other");
    whoami("-Dzookeeper.sasl.client=false").expect(0, "ip: 127.0.0.1");
}

#[test]
fn client_connects_with_tls_or_fails_with_hint() {
    let (certificates, secure) = (super::tls::issue_test_certificates(), free_ports(1));
    let lines = format!("secureClientPort={secure}\nsecureClientPortAddress=127.0.0.1\n");
    let server = Standalone::started(&(certificates.server_lines() + &lines));
    let file = |name: &str| certificates.path().join(name).display().to_string();
    let stores = format!(
        "zookeeper.ssl.trustStore.location={}\nzookeeper.ssl.keyStore.location={}\n",
        file("root.crt"),
        file("bob.pem")
    );
    fs::write(file("client.properties"), stores).expect("the directory is writable");
    let words = ["-client-configuration", &file("client.properties"), "whoami"];
    let flags = "-Dzookeeper.client.secure=true";
    cli(secure, flags, &words).expect(0, "x509: CN=bob");
    cli(secure, "", &["whoami"]).expect(3, "this port needs TLS");
    cli(server.port, flags, &words).expect(3, "may not be a TLS port");
    cli(server.port, flags, &["whoami"]).expect(2, "trustStore.location is missing");
}
