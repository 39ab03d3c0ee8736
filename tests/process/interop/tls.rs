//! Tests kazoo and `zkCli.sh` over TLS with client certificates.

use std::time::Duration;

use zablab_harness::{Ensemble, four_letter, free_ports};

use super::clients::{kazoo, zk_cli_as};
use crate::certificates::Certificates;
use crate::tls::issue_test_certificates;

const TIMEOUT: Duration = Duration::from_secs(120);
const SUPER: &str = "X509AuthenticationProvider.superUser=CN=boss,O=Zablab\n";

/// All three servers use port unification. The client's identity is forwarded to the leader with
/// each write.
#[test]
fn kazoo_authenticates_with_certificate() {
    let certificates = issue_test_certificates();
    let (untrusted, folder) = (Certificates::new(), certificates.path().display().to_string());
    untrusted.add("bob");
    let lines = certificates.server_lines() + "client.portUnification=true\n" + SUPER;
    let ensemble = Ensemble::configured(3, &lines);
    let untrusted = untrusted.path().display().to_string();
    kazoo("tls.py", &["unified", &ensemble.all_hosts(), &folder, &untrusted], TIMEOUT);
    let plain = four_letter(ensemble.port(1), "srvr").expect("plain text is served as well");
    assert!(plain.contains("\nMode: "), "{plain}");
}

/// The dedicated TLS port rejects plaintext and keeps working.
#[test]
fn secure_port_accepts_only_tls() {
    let certificates = issue_test_certificates();
    let secure = free_ports(1);
    let lines = certificates.server_lines() + &format!("secureClientPort={secure}\n") + SUPER;
    let ensemble = Ensemble::configured(1, &lines);
    let folder = certificates.path().display().to_string();
    let hosts = format!("127.0.0.1:{secure}");
    kazoo("tls.py", &["secure", &hosts, &folder, &ensemble.all_hosts()], TIMEOUT);
    let commands = ["whoami", "create /bob x auth::cdrwa", "getAcl /bob"];
    let said = zk_cli_as("bob", certificates.path(), &hosts, &commands);
    assert!(said.contains("x509: CN=bob,O=Zablab"), "{said}");
    assert!(said.contains("'x509,'CN=bob%2CO=Zablab\n: cdrwa"), "{said}");
}
