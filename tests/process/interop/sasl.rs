//! Tests SASL authentication with third-party clients.

use std::fs;
use std::time::Duration;

use zablab_harness::{Ensemble, TempDir};

use super::clients::kazoo;

const TIMEOUT: Duration = Duration::from_secs(120);
const JAAS: &str = "Server {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n  \
    user_bob=\"bobsecret\" user_boss=\"bosssecret\";\n};\n";

/// kazoo authenticates as the users of a JAAS file, using the same exchange as with ZooKeeper.
#[test]
fn kazoo_authenticates_with_sasl() {
    let folder = TempDir::new();
    let jaas = folder.path().join("jaas.conf");
    fs::write(&jaas, JAAS).expect("directory is writable");
    let lines = format!(
        "java.security.auth.login.config={}\nsuperUser=boss\n\
         authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n",
        jaas.display()
    );
    let ensemble = Ensemble::configured(3, &lines);
    kazoo("sasl.py", &[&ensemble.all_hosts()], TIMEOUT);
}
