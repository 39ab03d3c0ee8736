//! Tests of server-to-server connections: TLS, SASL, addresses and member lists.

pub mod member_lists;
mod names;
pub mod sockets;
mod unauthenticated;

use std::fs;

use zablab_harness::{Ensemble, root};

pub const IDS: [u16; 3] = [1, 2, 3];
/// Generous limits for busy machines, small logs, and no DIFF from the log.
const SETTINGS: &str =
    "tickTime=500\ninitLimit=40\nsyncLimit=20\nsnapshotSizeFactor=-1\npreAllocSize=1024\n";
/// ZooKeeper's procedure for enabling quorum TLS without downtime. Each step is a rolling restart.
const TLS_STEPS: [&str; 3] =
    ["portUnification=true\n", "sslQuorum=true\n", "portUnification=false\n"];
/// ZooKeeper's procedure for enabling quorum SASL without downtime.
const SASL_STEPS: [&str; 3] = [
    "quorum.auth.enableSasl=true\n",
    "quorum.auth.learnerRequireSasl=true\n",
    "quorum.auth.serverRequireSasl=true\n",
];

/// Returns three stopped servers, for a test that starts each with lines of its own.
pub fn three_servers() -> Ensemble {
    Ensemble::stopped(3, SETTINGS)
}

/// Writes a JAAS file with `password` for both sides, and returns the `zoo.cfg` line for it.
fn jaas(trio: &Ensemble, password: &str) -> String {
    let module = "org.apache.zookeeper.server.auth.DigestLoginModule required";
    let text = format!(
        "QuorumServer {{ {module} user_zk=\"{password}\"; }};\n\
         QuorumLearner {{ {module} username=\"zk\" password=\"{password}\"; }};\n"
    );
    let path = trio.dir().join(format!("{password}.conf"));
    fs::write(&path, text).expect("directory is writable");
    format!("java.security.auth.login.config={}\n", path.display())
}

/// Returns the `zoo.cfg` lines for a key store and a trust store from the test vectors.
pub fn stores(key_store: &str, trust_store: &str) -> String {
    let lines = [("keyStore", key_store), ("trustStore", trust_store)].map(|(key, name)| {
        let path = root().join("tests/vectors/stores").join(name);
        format!("ssl.quorum.{key}.location={}\nssl.quorum.{key}.password=secret\n", path.display())
    });
    lines.concat()
}

/// Returns a TLS config as in ZooKeeper's guide: a self-signed JKS with the host as common name.
pub fn tls() -> String {
    stores("java8.jks", "members.jks") + &TLS_STEPS.concat()
}

pub fn sasl(trio: &Ensemble) -> String {
    jaas(trio, "secret") + &SASL_STEPS.concat()
}

pub fn enable_security_by_rolling_restart(new_trio: impl Fn() -> Ensemble) {
    for steps in [TLS_STEPS, SASL_STEPS] {
        let mut trio = new_trio();
        let mut lines = stores("java17.p12", "members.jks") + &jaas(&trio, "secret");
        trio.start_in_order(&lines);
        for step in steps {
            lines += step;
            for id in IDS {
                trio.crash(id);
                trio.write(trio.wait_until_all_serve(), 1);
                trio.serve_with(id, &lines);
            }
        }
        trio.assert_all_replicated();
    }
}

#[test]
fn rolling_restart_enables_tls_and_sasl() {
    enable_security_by_rolling_restart(three_servers);
}
