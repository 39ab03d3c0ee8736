//! Tests of `zablab cli` with the TLS and SASL settings of `zkCli.sh`.

use std::fs;
use std::process::Command;

use zablab_harness::{Standalone, TempDir, free_ports, zablab};

/// Runs the client with these `CLIENT_JVMFLAGS`, and returns its exit code and output.
fn cli(port: u16, flags: &str, words: &[&str]) -> (Option<i32>, String) {
    let mut cli = Command::new(zablab());
    cli.env("CLIENT_JVMFLAGS", flags).args(["cli", "-server", &format!("localhost:{port}")]);
    let output = cli.args(words).output().expect("the binary starts");
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into())
}

#[track_caller]
fn assert_exit((code, said): (Option<i32>, String), expected: i32, text: &str) {
    assert!(code == Some(expected) && said.contains(text), "{code:?}: {said}");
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
    let server = Standalone::new(&format!("java.security.auth.login.config={}\n", users.display()));
    server.expect("start", 0);
    let whoami = |more: &str| {
        let flags = format!("-Djava.security.auth.login.config={} {more}", jaas.display());
        cli(server.port, &flags, &["whoami"])
    };
    assert_exit(whoami("-Dpassword=secret"), 0, "sasl: bob");
    assert_exit(whoami("-Dpassword=wrong"), 3, "SASL authentication failed");
    assert_exit(
        whoami("-Dpassword=secret -Dzookeeper.sasl.clientconfig=Other"),
        2,
        "no section Other",
    );
    assert_exit(whoami("-Dzookeeper.sasl.client=false"), 0, "ip: 127.0.0.1");
}

#[test]
fn client_connects_with_tls_or_fails_with_hint() {
    let (certificates, secure) = (super::tls::issue_test_certificates(), free_ports(1));
    let lines = format!("secureClientPort={secure}\nsecureClientPortAddress=127.0.0.1\n");
    let server = Standalone::new(&(certificates.server_lines() + &lines));
    server.expect("start", 0);
    let file = |name: &str| certificates.path().join(name).display().to_string();
    let stores = format!(
        "zookeeper.ssl.trustStore.location={}\nzookeeper.ssl.keyStore.location={}\n",
        file("root.crt"),
        file("bob.pem")
    );
    fs::write(file("client.properties"), stores).expect("the directory is writable");
    let words = ["-client-configuration", &file("client.properties"), "whoami"];
    let flags = "-Dzookeeper.client.secure=true";
    assert_exit(cli(secure, flags, &words), 0, "x509: CN=bob");
    assert_exit(cli(secure, "", &["whoami"]), 3, "this port needs TLS");
    assert_exit(cli(server.port, flags, &words), 3, "may not be a TLS port");
    assert_exit(cli(server.port, flags, &["whoami"]), 2, "trustStore.location is missing");
}
