//! Servers among themselves: TLS, SASL, and their addresses.

mod sockets;
mod strangers;
pub mod trio;

use super::tools::root;
use trio::{IDS, Trio};

/// ZooKeeper's way to switch TLS on while an ensemble serves; each step is a rolling restart.
const TLS_STEPS: [&str; 3] =
    ["portUnification=true\n", "sslQuorum=true\n", "portUnification=false\n"];
/// The same for SASL.
const SASL_STEPS: [&str; 3] = [
    "quorum.auth.enableSasl=true\n",
    "quorum.auth.learnerRequireSasl=true\n",
    "quorum.auth.serverRequireSasl=true\n",
];

/// The lines that name two of the stores among the vectors.
pub fn stores(key_store: &str, trust_store: &str) -> String {
    let lines = [("keyStore", key_store), ("trustStore", trust_store)].map(|(key, name)| {
        let path = root().join("tests/vectors/stores").join(name);
        format!("ssl.quorum.{key}.location={}\nssl.quorum.{key}.password=secret\n", path.display())
    });
    lines.concat()
}

/// As in ZooKeeper's guide: JKS, signed by itself, and the host is its common name.
pub fn tls() -> String {
    stores("java8.jks", "members.jks") + &TLS_STEPS.concat()
}

pub fn sasl(trio: &Trio) -> String {
    trio.jaas("secret") + &SASL_STEPS.concat()
}

pub fn change_over(new_trio: impl Fn() -> Trio) {
    for steps in [TLS_STEPS, SASL_STEPS] {
        let mut trio = new_trio();
        let mut lines = stores("java17.p12", "members.jks") + &trio.jaas("secret");
        trio.start(&lines);
        for step in steps {
            lines += step;
            for id in IDS {
                trio.kill(id);
                trio.write(trio.leader(), 1);
                trio.serve(id, &lines);
            }
        }
        trio.assert_agreed();
    }
}

#[test]
fn protection_is_switched_on_by_rolling_restarts() {
    change_over(Trio::new);
}
