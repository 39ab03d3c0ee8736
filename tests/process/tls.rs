//! TLS: `zablab cli`, invalid stores and certificate renewal.

use std::fs;
use std::time::Duration;

use zablab_harness::{
    Ensemble, Standalone, capture, cli_command, free_ports, root, run_to_failure, wait_until,
};

use super::certificates::Certificates;

const TIMEOUT: Duration = Duration::from_secs(120);

pub fn issue_test_certificates() -> Certificates {
    let certificates = Certificates::new();
    for name in ["server", "bob", "boss"] {
        certificates.add(name);
    }
    certificates
}

/// Covers a certificate in one or two files, no certificate, and an untrusted server.
#[test]
fn cli_connects_over_tls() {
    let (certificates, untrusted) = (issue_test_certificates(), Certificates::new());
    let secure = free_ports(1);
    let lines = certificates.server_lines() + &format!("secureClientPort={secure}\n");
    let ensemble = Ensemble::configured(1, &lines);
    let file = |name: &str| certificates.path().join(name).display().to_string();
    let ask = |ca: &Certificates, options: &[String], words: &[&str]| {
        let ca = ca.path().join("root.crt").display().to_string();
        let mut client = cli_command(&format!("localhost:{secure}"));
        let output = capture(client.args(["--tls", "--ca", &ca]).args(options).args(words));
        (output.code, output.stdout + &output.stderr)
    };
    let bob = ["--cert".into(), file("bob.crt"), "--key".into(), file("bob.key")];
    let boss = ["--cert".into(), file("boss.pem")];
    let large = "x".repeat(100_000);
    let made = ask(&certificates, &bob, &["create", "/bob", &large, "auth::cdrwa"]);
    assert_eq!(made, (Some(0), "Created /bob\n".into()));
    assert_eq!(ask(&certificates, &bob, &["get", "/bob"]), (Some(0), large + "\n"));
    let (code, said) = ask(&certificates, &boss, &["get", "/bob"]);
    assert_eq!((code, said.as_str()), (Some(1), "Insufficient permission : /bob\n"));
    let (_, said) = ask(&certificates, &boss, &["whoami"]);
    assert!(said.contains("x509: CN=boss,O=Zablab"), "{said}");
    let (code, said) = ask(&certificates, &[], &["ls", "/"]);
    assert_eq!(code, Some(3), "a certificate should be required: {said}");
    let (code, said) = ask(&untrusted, &bob, &["ls", "/"]);
    assert_eq!(code, Some(3), "{said}");
    // The other root CA has the same name but a different key.
    assert!(said.contains("invalid peer certificate: bad signature"), "{said}");
    let (code, said) = ask(&certificates, &["--cert".into(), file("bob.crt")], &["ls", "/"]);
    assert_eq!(code, Some(2), "{said}");
    assert!(said.contains("bob.crt: no private key found"), "{said}");
    let mut plain = cli_command(&ensemble.all_hosts());
    plain.args(["--cert", &file("bob.pem"), "ls", "/"]);
    assert!(run_to_failure(&mut plain, TIMEOUT).contains("--tls"), "a certificate needs TLS");
}

#[test]
fn a_server_without_its_certificate_does_not_start() {
    let certificates = issue_test_certificates();
    let start = |lines: &str| {
        let server = Standalone::new(&format!("secureClientPort={}\n{lines}", free_ports(1)));
        run_to_failure(&mut server.command("serve"), TIMEOUT)
    };
    let said = start(&certificates.server_lines().replace("server.pem", "server.crt"));
    assert!(said.contains("server.crt: no private key found"), "{said}");
    let said = start(&certificates.server_lines().replace("root.crt", "no.crt"));
    assert!(said.contains("no.crt: No such file or directory"), "{said}");
    let jks = root().join("tests/vectors/stores/java8.jks");
    let said = start(&format!("ssl.keyStore.location={}\nssl.clientAuth=none\n", jks.display()));
    assert!(said.contains("java8.jks: the password is wrong or missing"), "{said}");
}

/// The key store and trust store are replaced with those of another root CA while the server runs.
#[test]
fn renewed_certificates_are_used_without_a_restart() {
    let (old, new) = (issue_test_certificates(), issue_test_certificates());
    let lines = old.server_lines() + "client.portUnification=true\nclient.certReload=true\n";
    let ensemble = Ensemble::configured(1, &lines);
    let is_served = |certificates: &Certificates| {
        let mut client = cli_command(&ensemble.all_hosts());
        client.args(["--tls", "--ca", "root.crt", "--cert", "bob.pem", "ls", "/"]);
        capture(client.current_dir(certificates.path())).code == Some(0)
    };
    assert!(is_served(&old));
    for name in ["server.pem", "root.crt"] {
        fs::copy(new.path().join(name), old.path().join(name)).expect("directory is writable");
    }
    assert!(wait_until(TIMEOUT, || is_served(&new)), "new certificates are loaded");
    assert!(!is_served(&old), "the old root CA should no longer be trusted");
}

/// Returns three servers that use TLS between them, and reload their stores.
fn ensemble_with_quorum_tls(certificates: &Certificates) -> Ensemble {
    let stores = certificates.server_lines().replace("ssl.", "ssl.quorum.");
    Ensemble::configured(3, &format!("sslQuorum=true\nsslQuorumReloadCertFiles=true\n{stores}"))
}

#[test]
fn missing_stores_are_logged_and_do_not_prevent_a_failover() {
    let certificates = issue_test_certificates();
    let mut ensemble = ensemble_with_quorum_tls(&certificates);
    let leader = ensemble.leader();
    let others: Vec<u16> = ensemble.ids().filter(|id| *id != leader).collect();
    let rename = |from: &str, to: &str| {
        let [from, to] = [from, to].map(|name| certificates.path().join(name));
        fs::rename(from, to).expect("directory is writable");
    };

    rename("root.crt", "root.old");
    rename("server.pem", "server.old");
    for &id in &others {
        ensemble.wait_for_line(id, "keeping the previous trusted certificates");
        ensemble.wait_for_line(id, "keeping the previous key and certificate");
    }
    ensemble.crash(leader);
    let leader = ensemble.leader_among(&others);

    rename("root.old", "root.crt");
    ensemble.wait_for_line(leader, "ssl.quorum.trustStore is valid again");
    assert_eq!(ensemble.log(leader).matches("keeping the previous trusted").count(), 1);
}

#[test]
fn servers_warn_about_a_reloaded_trust_store_that_would_prevent_a_failover() {
    let certificates = issue_test_certificates();
    let ensemble = ensemble_with_quorum_tls(&certificates);
    let leader = ensemble.leader();
    let root = certificates.path().join("root.crt");
    let original = fs::read(&root).expect("the file exists");

    fs::copy(Certificates::new().path().join("root.crt"), &root).expect("directory is writable");
    ensemble.wait_for_line(leader, "peers that use this trust store will reject the certificate");
    fs::write(&root, original).expect("directory is writable");
    ensemble.wait_for_line(leader, "the warnings about TLS between servers no longer apply");
}
