//! Servers among themselves, ours and ZooKeeper's: TLS, SASL, and their addresses.

mod sockets;
mod strangers;
mod trio;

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
/// Which servers are Java's. 3 leads first, and then one of the other program.
const MIXES: [&[u16]; 2] = [&[3], &[1, 2]];

/// The lines that name two of the stores among the vectors.
fn stores(key_store: &str, trust_store: &str) -> String {
    let lines = [("keyStore", key_store), ("trustStore", trust_store)].map(|(key, name)| {
        let path = root().join("tests/vectors/stores").join(name);
        format!("ssl.quorum.{key}.location={}\nssl.quorum.{key}.password=secret\n", path.display())
    });
    lines.concat()
}

/// As in ZooKeeper's guide: JKS, signed by itself, and the host is its common name.
fn tls() -> String {
    stores("java8.jks", "members.jks") + &TLS_STEPS.concat()
}

fn sasl(trio: &Trio) -> String {
    trio.jaas("secret") + &SASL_STEPS.concat()
}

/// An election, DIFF and SNAP; then the same under another leader, for the one before.
fn live_together(trio: &mut Trio, lines: &str) {
    trio.start(lines);
    for id in [1, 3] {
        // More than a leader keeps in memory is a SNAP.
        for (missed, way) in [(3, "zk_diff_count"), (510, "zk_snap_count")] {
            trio.write(id, 1);
            trio.kill(id);
            let leader = trio.leader();
            let before = trio.metric(leader, way);
            trio.write(leader, missed);
            trio.serve(id, lines);
            assert!(trio.metric(leader, way) > before, "{way} from {leader} to {id}");
            trio.assert_agreed();
        }
    }
}

fn change_over(java: &[u16]) {
    for steps in [TLS_STEPS, SASL_STEPS] {
        let mut trio = Trio::new(java);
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
fn a_java_server_leads_and_follows_with_tls_and_sasl() {
    let mut trio = Trio::new(&[3]);
    let lines = tls() + &sasl(&trio);
    live_together(&mut trio, &lines);
}

#[test]
fn protection_is_switched_on_by_rolling_restarts() {
    change_over(&[]);
}

#[test]
#[ignore = "starts Java 28 times"]
fn each_mix_lives_with_each_protection() {
    let signed = stores("openssl.p12", "java17-trust.p12")
        + "sslQuorum=true\nssl.quorum.protocol=TLSv1.3\n\
           ssl.quorum.ciphersuites=TLS_AES_128_GCM_SHA256\n";
    for java in MIXES {
        for (tls, has_sasl) in [(&*tls(), false), (&signed, false), ("", true), (&tls(), true)] {
            let mut trio = Trio::new(java);
            let lines = if has_sasl { sasl(&trio) + tls } else { tls.to_owned() };
            live_together(&mut trio, &lines);
        }
    }
}

#[test]
#[ignore = "starts Java 24 times"]
fn each_mix_changes_over_by_rolling_restarts() {
    MIXES.into_iter().for_each(change_over);
}

#[test]
#[ignore = "starts Java 7 times"]
fn each_mix_lives_at_several_addresses() {
    for java in MIXES {
        let mut trio = Trio::new(java);
        let servers = IDS.map(|id| trio.line(id, &["127.0.0.2", "127.0.0.1"])).concat();
        let lines = servers + "multiAddress.enabled=true\n" + &sasl(&trio);
        live_together(&mut trio, &lines);
    }
}
