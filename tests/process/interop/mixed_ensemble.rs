//! Ensembles of Zablab and ZooKeeper servers, with quorum TLS, SASL, multiple addresses and
//! changing member lists.

use zablab_harness::Ensemble;

use super::commands::zookeeper;
use crate::peers::member_lists;
use crate::peers::{IDS, enable_security_by_rolling_restart, sasl, stores, three_servers, tls};

/// The ids of the ZooKeeper servers in each mix. Server 3 leads first, then a server of the other
/// implementation.
const MIXES: [&[u16]; 2] = [&[3], &[1, 2]];

/// Returns three stopped servers, of which those in `java` are ZooKeeper.
pub fn mixed(java: &[u16]) -> Ensemble {
    let mut trio = three_servers();
    for id in java {
        trio.set_program(*id, zookeeper());
    }
    trio
}

/// Tests DIFF and SNAP synchronization, first for a follower and then for the former leader.
fn check_diff_and_snap_sync(trio: &mut Ensemble, lines: &str) {
    trio.start_in_order(lines);
    for id in [1, 3] {
        // Missing more transactions than `committedLog` holds forces a SNAP.
        for (missed, way) in [(3, "zk_diff_count"), (510, "zk_snap_count")] {
            trio.write(id, 1);
            trio.crash(id);
            let leader = trio.wait_until_all_serve();
            let before = trio.metric(leader, way);
            trio.write(leader, missed);
            trio.serve_with(id, lines);
            assert!(trio.metric(leader, way) > before, "{way} from {leader} to {id}");
            trio.assert_all_replicated();
        }
    }
}

#[test]
fn a_java_server_leads_and_follows_with_tls_and_sasl() {
    let mut trio = mixed(&[3]);
    let lines = tls() + &sasl(&trio);
    check_diff_and_snap_sync(&mut trio, &lines);
}

#[test]
#[ignore = "starts Java 28 times"]
fn each_mix_works_with_tls_and_sasl() {
    let signed = stores("openssl.p12", "java17-trust.p12")
        + "sslQuorum=true\nssl.quorum.protocol=TLSv1.3\n\
           ssl.quorum.ciphersuites=TLS_AES_128_GCM_SHA256\n";
    for java in MIXES {
        for (tls, has_sasl) in [(&*tls(), false), (&signed, false), ("", true), (&tls(), true)] {
            let mut trio = mixed(java);
            let lines = if has_sasl { sasl(&trio) + tls } else { tls.to_owned() };
            check_diff_and_snap_sync(&mut trio, &lines);
        }
    }
}

#[test]
#[ignore = "starts Java 24 times"]
fn each_mix_enables_security_by_rolling_restart() {
    for java in MIXES {
        enable_security_by_rolling_restart(|| mixed(java));
    }
}

#[test]
#[ignore = "starts Java 7 times"]
fn each_mix_works_with_multiple_addresses() {
    for java in MIXES {
        let mut trio = mixed(java);
        let servers = IDS.map(|id| trio.line(id, &["127.0.0.2", "127.0.0.1"])).concat();
        let lines = servers + "multiAddress.enabled=true\n" + &sasl(&trio);
        check_diff_and_snap_sync(&mut trio, &lines);
    }
}

/// The last mix has no Zablab server, and shows that ZooKeeper passes the same steps.
#[test]
#[ignore = "starts Java about 90 times"]
fn each_mix_changes_its_members_by_rolling_restart() {
    for java in [&[3, 4][..], &[1, 2, 5], &[1, 2, 3, 4, 5]] {
        member_lists::grow_to_five(mixed(java));
        member_lists::add_an_observer(mixed(java));
        member_lists::move_servers(mixed(java));
    }
}
